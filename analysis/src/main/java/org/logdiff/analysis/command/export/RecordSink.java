package org.logdiff.analysis.command.export;

import java.util.Optional;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** Takes the exported records. For one thread. */
public interface RecordSink {
  /** The size of a record's key, value and headers. */
  static int sizeBytes(RecordCursor record) {
    return Math.max(0, record.keyLength())
        + Math.max(0, record.valueLength())
        + record.headersLength();
  }

  /**
   * A sink is given a large record only when all earlier records are flushed or in this same sink,
   * so it may write the record without holding it.
   */
  static boolean isLarge(RecordCursor record) {
    return sizeBytes(record) > 1 << 20;
  }

  /**
   * Takes the record that a cursor stands on.
   *
   * @return why it cannot be written unchanged; null if it was taken
   */
  String take(RecordBatchHeader batch, RecordCursor record);

  /** Says which topic the next records come from. The id is empty if the replica has none. */
  default void readFrom(Optional<KafkaUuid> topicId) {}

  /** Whether it should be flushed before it takes more. */
  default boolean isFull() {
    return false;
  }

  /** Passes on what it has taken. Sinks are flushed one at a time, in the order of the offsets. */
  default void flush() {}

  /** One for another thread; empty if what it does with a record depends on the earlier ones. */
  default Optional<RecordSink> another() {
    return Optional.empty();
  }

  /** False once nobody reads on. */
  default boolean wantsMore() {
    return true;
  }
}
