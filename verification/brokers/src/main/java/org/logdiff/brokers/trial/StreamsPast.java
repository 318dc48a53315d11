package org.logdiff.brokers.trial;

import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Orders;

/** The Streams applications of the {@link FrameworksTrial}, by what they have read on broker 2. */
enum StreamsPast {
  /** Broker 2 leads none of its partitions, so its team skips the restore. */
  SPARED(2),
  /** Its tasks have restored from broker 2. */
  RESTORED(2),
  /** Its restore waits at the stuck LSO of broker 2. */
  STUCK(2),
  /** It was first started while broker 2 led its input, and has processed the deleted orders. */
  PROCESSED(1),
  /** As {@link #PROCESSED}, but its table has no changelog, so the plan has it restore last. */
  OPTIMIZED(1),
  /** As {@link #RESTORED}, but its team restores after the write, against the plan. */
  LATE(1),
  /** As {@link #OPTIMIZED}, but its team restores before the write, against the plan. */
  EARLY(1),

  /** As {@link #RESTORED}, but its input allows no rebuild, so it is stopped for the write. */
  STOPPED(1),

  /**
   * It has never read broker 2, is stopped for that write, and restores from its input on broker 1.
   */
  CAREFUL(1),

  /** As {@link #CAREFUL}, but it restores while broker 2 leads, against the plan. */
  HASTY(1);

  final int instances;

  StreamsPast(int instances) {
    this.instances = instances;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  String input() {
    return Orders.TOPICS.get(
        switch (this) {
          case SPARED -> 1;
          case STOPPED, CAREFUL, HASTY -> 2;
          default -> 0;
        });
  }

  TopicPartition changelog(String store) {
    return new TopicPartition(id() + "-" + store + "-changelog", 0);
  }

  List<String> roles() {
    return List.of("active", "standby").subList(0, instances);
  }

  boolean isOptimized() {
    return this == OPTIMIZED || this == EARLY || this == CAREFUL || this == HASTY;
  }

  boolean followsPlan() {
    return this != LATE && this != EARLY && this != HASTY;
  }
}
