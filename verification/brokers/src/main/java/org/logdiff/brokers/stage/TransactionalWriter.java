package org.logdiff.brokers.stage;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A producer with a transactional id, of whichever client library. */
public interface TransactionalWriter {
  String transactionalId();

  /** From here on records belong to the transaction of this name. */
  void begin(String name) throws Exception;

  /** Writes records and waits for them; returns their offsets. */
  List<Long> write(TopicPartition partition, List<KeyValue> records) throws Exception;

  void commit() throws Exception;

  void abort() throws Exception;

  /** Ends the producer at once: an orderly close would abort the transaction that is open. */
  void abandon();
}
