package org.logdiff.analysis.diagnosis.assess;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.logdiff.format.Bytes;

/**
 * Stands for a set of keys, in any order: the first 16 bytes of each key's SHA-256, added up as
 * unsigned numbers, without the carry beyond 16 bytes.
 */
public final class KeyListDigest {
  private long high;
  private long low;

  /**
   * @param keys without duplicates
   */
  public static String of(List<Bytes> keys) {
    KeyListDigest sum = new KeyListDigest();
    MessageDigest sha256 = Fingerprint.digest("SHA-256");
    for (Bytes key : keys) {
      ByteBuffer hash = ByteBuffer.wrap(sha256.digest(key.toArray()));
      sum.add(hash.getLong(), hash.getLong());
    }
    return sum.toString();
  }

  /** The digest of two lists together; null if that of either is unknown. */
  public static String sum(String one, String other) {
    if (one == null || other == null) {
      return null;
    }
    KeyListDigest sum = new KeyListDigest();
    for (String digest : List.of(one, other)) {
      sum.add(
          HexFormat.fromHexDigitsToLong(digest, 0, 16),
          HexFormat.fromHexDigitsToLong(digest, 16, 32));
    }
    return sum.toString();
  }

  /** Adds the first 16 bytes of a key's SHA-256. */
  public void add(long keyHigh, long keyLow) {
    low += keyLow;
    high += keyHigh + (Long.compareUnsigned(low, keyLow) < 0 ? 1 : 0);
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
