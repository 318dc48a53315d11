package org.logdiff.cli.output.key;

import java.security.SecureRandom;
import java.util.HexFormat;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.Bytes;

/**
 * What stands for hidden bytes in a listing. Equal bytes get the same digest within one run. The
 * salt is never stored, so nobody can test a guess.
 */
public final class ListingDigest {
  public static final String PREFIX = "salted:";

  private static final int TAG_BYTES = 4;
  private static final int SALT_BYTES = 16;
  private static final byte[] SALT = new byte[SALT_BYTES];

  static {
    new SecureRandom().nextBytes(SALT);
  }

  private ListingDigest() {}

  public static String of(Bytes bytes) {
    return PREFIX + HexFormat.of().formatHex(hash(bytes));
  }

  /** The size and the beginning of the digest, as in {@code 7 B #9f874818}. */
  public static String tagOf(Bytes bytes) {
    return Figures.bytes(bytes.length())
        + " #"
        + HexFormat.of().formatHex(hash(bytes), 0, TAG_BYTES);
  }

  /** As {@link KeyDigest#hash(byte[], int, int, byte[])}. */
  public static void hash(byte[] array, int at, int length, byte[] hash) {
    KeyDigest.hash(SALT, array, at, length, hash);
  }

  private static byte[] hash(Bytes bytes) {
    byte[] hash = new byte[KeyDigest.HASH_BYTES];
    hash(bytes.toArray(), 0, bytes.length(), hash);
    return hash;
  }
}
