package org.logdiff.brokers.campaign.markers;

import java.util.concurrent.Future;

/** A transactional producer of any release. It is public because two class loaders share it. */
public interface Client extends AutoCloseable {
  void init();

  void begin();

  Future<?> send(String topic, int partition, long timestampMs, String key, String value);

  /** Adds an offset of a group to the transaction. */
  void sendOffset(String group, String topic, int partition, long offset);

  void commit();

  void abort();

  /** As a crash, this does not end the transaction. */
  @Override
  void close();
}
