package org.logdiff.analysis.inspect;

import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * One entry of a log: a record, a batch without any, or one whose records cannot be read.
 *
 * @param item an {@link Item.LogRecord}, an {@link Item.Batch} or an {@link Item.BatchTrouble}
 * @param batch that it is in; empty if that was not told
 */
public record LogEntry(Item item, Optional<Item.Batch> batch) {
  /** The {@code .log} file that it is in. */
  public Path file() {
    return item.file();
  }

  /** Of the record; of a batch without records its base offset. */
  public long offset() {
    return item instanceof Item.LogRecord record ? record.record().offset() : header().baseOffset();
  }

  /** Of the record; of a batch without records its last offset. */
  public long lastOffset() {
    return item instanceof Item.LogRecord record ? record.record().offset() : header().lastOffset();
  }

  public RecordKind kind() {
    if (item instanceof Item.LogRecord record) {
      return record.kind();
    }
    return item instanceof Item.Batch found && found.header().isEmpty()
        ? RecordKind.EMPTY
        : RecordKind.DAMAGED;
  }

  /** Whether there is a record at the offset, so that it is no gap. */
  public boolean isRecord() {
    return item instanceof Item.LogRecord;
  }

  /** Byte position of the batch in the file. */
  public long position() {
    if (item instanceof Item.LogRecord record) {
      return record.position();
    }
    return item instanceof Item.Batch found
        ? found.position()
        : ((Item.BatchTrouble) item).position();
  }

  /** The batch's header. */
  public RecordBatchHeader header() {
    if (item instanceof Item.LogRecord record) {
      return record.batch();
    }
    return item instanceof Item.Batch found ? found.header() : ((Item.BatchTrouble) item).header();
  }
}
