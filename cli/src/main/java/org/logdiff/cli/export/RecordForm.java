package org.logdiff.cli.export;

import java.util.List;
import java.util.Optional;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** A form in which records are exported. It writes a record unchanged, or not at all. */
public interface RecordForm {

  /**
   * Adds the record that a cursor stands on.
   *
   * @return why the form cannot carry it, and then nothing was added; null if it can
   */
  String append(RecordBatchHeader batch, RecordCursor record, ByteBuilder out);

  /** What the program that reads the records so far must be told. */
  default List<String> readerSettings() {
    return List.of();
  }

  /** Whether what it does with a record depends on those before it. */
  default boolean dependsOnEarlierRecords() {
    return false;
  }

  /** Says which topic the next records come from. */
  default void readFrom(Optional<KafkaUuid> topicId) {}
}
