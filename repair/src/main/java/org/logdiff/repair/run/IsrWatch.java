package org.logdiff.repair.run;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.TopicState;

/**
 * Notices the replicas that leave or join an ISR. A replica can miss records or lose files while it
 * is away, so an earlier copy then no longer shows what it has. A run can wait at a question for
 * days, and Kafka gives a client no history of the ISR, so the watch asks in the background.
 */
public final class IsrWatch implements Closeable {
  private final Run run;
  private final Map<TopicPartition, Set<Integer>> isrs = new HashMap<>();
  private final Map<TopicPartition, Set<Integer>> changed = new HashMap<>();
  private Closeable background;

  IsrWatch(Run run) {
    this.run = run;
  }

  /** Begins anew for these partitions, with the last description of the cluster. */
  public synchronized void begin(Collection<TopicPartition> partitions) {
    for (TopicPartition partition : partitions) {
      isrs.put(partition, Set.copyOf(run.picture.today(partition).isr()));
      changed.put(partition, new HashSet<>());
    }
    if (background == null) {
      background = run.outside.watch(this::ask);
    }
  }

  /** Whether one of these brokers has left or joined the ISR, by the last description too. */
  public synchronized boolean hasChanged(TopicPartition partition, Collection<Integer> brokers) {
    note(run.picture.topics());
    return !isrs.containsKey(partition) || !Collections.disjoint(changed.get(partition), brokers);
  }

  private void ask() {
    try {
      note(run.cluster().describe(watchedTopics()));
    } catch (ClusterFailure | KafkaException _) {
      noteUnknown();
    }
  }

  private synchronized List<String> watchedTopics() {
    return Lists.topics(isrs.keySet());
  }

  private synchronized void noteUnknown() {
    isrs.forEach((partition, isr) -> changed.get(partition).addAll(isr));
  }

  private synchronized void note(Map<String, TopicState> topics) {
    isrs.forEach((partition, isr) -> {
      TopicState topic = topics.get(partition.topic());
      if (topic != null && topic.partitions().containsKey(partition)) {
        List<Integer> now = topic.partitions().get(partition).isr();
        changed.get(partition).addAll(Lists.except(isr, now));
        changed.get(partition).addAll(Lists.except(now, isr));
      }
    });
  }

  @Override
  public void close() throws IOException {
    if (background != null) {
      background.close();
    }
  }
}
