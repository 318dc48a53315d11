package org.logdiff.cli.output.key;

import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.logdiff.format.Bytes;

/**
 * What stands for a key that is shown, and in what a user types. Anyone who has the key can compute
 * it, so it does not protect a key that can be guessed.
 */
public final class KeyDigest {
  /** What a digest begins with. */
  public static final String ALGORITHM = "sha256:";

  public static final int HASH_BYTES = 32;

  private static final ThreadLocal<MessageDigest> SHA_256 =
      ThreadLocal.withInitial(KeyDigest::newDigest);

  private KeyDigest() {}

  /** {@value #ALGORITHM} and 64 hexadecimal digits. */
  public static String of(Bytes key) {
    return ALGORITHM + HexFormat.of().formatHex(hash(key));
  }

  /** {@value #HASH_BYTES} bytes. */
  public static byte[] hash(Bytes key) {
    return SHA_256.get().digest(key.toArray());
  }

  /**
   * The hash of a key that lies in an array.
   *
   * @param hash takes {@value #HASH_BYTES} bytes
   */
  public static void hash(byte[] array, int at, int length, byte[] hash) {
    MessageDigest digest = SHA_256.get();
    digest.update(array, at, length);
    try {
      digest.digest(hash, 0, HASH_BYTES);
    } catch (DigestException e) {
      throw new IllegalArgumentException(e); // too small an array
    }
  }

  static void hash(byte[] salt, byte[] array, int at, int length, byte[] hash) {
    SHA_256.get().update(salt);
    hash(array, at, length, hash);
  }

  private static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java platform has it
    }
  }
}
