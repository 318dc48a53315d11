package org.logdiff.analysis.evidence.replica.slim;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/** How a slim copy hashes keys with a secret: for {@code collect}, and for a search in the copy. */
public record KeyHashing(UnaryOperator<byte[]> secret) {
  /** Two keys of one hash would be one key, so there must be none among billions. */
  private static final int KEY_BYTES = 16;

  private static final int CHECK_BYTES = 8;

  /** What stands in place of a key or a name. */
  public byte[] of(byte[] key) {
    return Arrays.copyOf(secret.apply(key), KEY_BYTES);
  }

  /** Tells secrets apart in the manifest. */
  public String secretCheck() {
    return HexFormat.of()
        .formatHex(of("logdiff collect".getBytes(StandardCharsets.UTF_8)), 0, CHECK_BYTES);
  }
}
