package org.logdiff.cli.output.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.logdiff.cli.file.InputFile;

/**
 * A secret of the user's. What is hashed with it (HMAC-SHA256) can be told apart and recognised by
 * who has the secret, and guessed by nobody else.
 */
public final class Salt {
  /** Before a digest. */
  public static final String PREFIX = "hmac-sha256:";

  /** Fewer could be tried out. */
  private static final int FEWEST_BYTES = 16;

  private static final int LONGEST_FILE_BYTES = 1 << 20;
  private static final String ALGORITHM = "HmacSHA256";

  private final SecretKeySpec secret;

  /** A naming that hashes with a secret. */
  public interface Holder {
    Salt salt();
  }

  private Salt(byte[] secret) {
    this.secret = new SecretKeySpec(secret, ALGORITHM);
  }

  /**
   * Reads the file that holds the secret. Every byte counts, so that hashes that were handed out
   * stay the same.
   *
   * @param warnings takes what may set this secret apart from a copy of it
   * @throws IOException if it cannot be read, or holds too little
   */
  public static Salt read(Path file, Consumer<String> warnings) throws IOException {
    byte[] secret = InputFile.readAll(file, LONGEST_FILE_BYTES);
    if (secret.length < FEWEST_BYTES) {
      throw new IOException(
          "%d bytes are too short for a secret; create one of at least %d: head -c 32 /dev/urandom > FILE"
              .formatted(secret.length, FEWEST_BYTES));
    }
    int last = secret[secret.length - 1];
    if ("\n\r \t".indexOf(last) >= 0) {
      warnings.accept(
          "--redact %s: the secret ends with a %s, which is part of it; a copy without that gives other hashes"
              .formatted(file, last == '\n' || last == '\r' ? "newline" : "blank"));
    }
    return new Salt(secret);
  }

  /** 64 hexadecimal digits. */
  public String digest(byte[] bytes) {
    return HexFormat.of().formatHex(hash().apply(bytes));
  }

  /** Gives 32 bytes; for one thread. */
  public UnaryOperator<byte[]> hash() {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      return mac::doFinal;
    } catch (NoSuchAlgorithmException | InvalidKeyException e) {
      throw new IllegalStateException(e); // every Java platform has it
    }
  }

  public String digest(String text) {
    return digest(text.getBytes(StandardCharsets.UTF_8));
  }
}
