package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.format.Bytes;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * The first bytes of a span that is no intact batch. If they are long enough for a header of magic
 * 2 and have that magic byte, they are parsed as one, although the fields may be nonsense.
 */
final class Remains {
  /** Name of bytes of which nobody knows what they are; there may be keys and values in them. */
  static final String UNKNOWN = "unknown";

  /** Name of what follows the header of a batch whose records cannot be told apart. */
  static final String RECORDS = "records";

  /** A header and the first records. */
  static final int MOST_BYTES = 512;

  private Remains() {}

  /**
   * The fields, from the start of the damaged range.
   *
   * @throws IOException if the medium fails
   */
  static List<FieldBytes> layout(ReadOnlyFile log, long position, long length) throws IOException {
    byte[] bytes = new byte[(int) Math.min(length, MOST_BYTES)];
    int read = log.read(bytes, 0, bytes.length, position);
    boolean hasHeader =
        read >= RecordBatchHeader.SIZE_BYTES
            && bytes[RecordBatchHeader.MAGIC_POSITION] == RecordBatchHeader.MAGIC;
    List<FieldBytes> fields =
        new ArrayList<>(hasHeader ? RecordBatchHeader.layout(bytes, 0) : List.of());
    int rest = hasHeader ? RecordBatchHeader.SIZE_BYTES : 0;
    if (read > rest) {
      fields.add(
          new FieldBytes(
              hasHeader ? RECORDS : UNKNOWN, rest, Bytes.copyOf(bytes, rest, read - rest)));
    }
    return fields;
  }
}
