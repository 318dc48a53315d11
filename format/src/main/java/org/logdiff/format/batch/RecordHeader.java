package org.logdiff.format.batch;

import java.util.Optional;
import org.logdiff.format.Bytes;

/**
 * A header of a record.
 *
 * @param key UTF-8 in the format; kept as bytes, since nothing enforces it on disk
 * @param value empty for null
 */
public record RecordHeader(Bytes key, Optional<Bytes> value) {
  /** With the two lengths, which are zigzag varints. */
  public int storedBytes() {
    return withLength(key.length()) + value.map(bytes -> withLength(bytes.length())).orElse(1);
  }

  private static int withLength(int length) {
    return length + Math.ceilDiv(Integer.SIZE + 1 - Integer.numberOfLeadingZeros(length), 7);
  }
}
