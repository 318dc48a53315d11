package org.logdiff.brokers.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.application.Store;
import org.logdiff.brokers.cluster.ReplicaLog;

/** Where replicas or a store differ from the application's model. Nothing of logdiff is used. */
final class WrongData {
  private record Key(TopicPartition partition, String bytes) {}

  private final Set<String> partitions = new TreeSet<>();
  private final Set<Key> extra = new HashSet<>();
  private final Set<Key> missing = new HashSet<>();
  private final Set<Key> otherValue = new HashSet<>();
  private int openTransactions;

  private WrongData() {}

  static WrongData inStore(Store store, Shop shop) throws Exception {
    WrongData wrong = new WrongData();
    Map<TopicPartition, Map<String, String>> truth = shop.truth();
    store
        .catchUp()
        .forEach((partition, values) -> wrong.compare(partition, truth.get(partition), values));
    return wrong;
  }

  /**
   * Reads the files of idle brokers. In an internal topic, all replicas must be equal, and have no
   * entry of a group or a transactional id that has ended in an outage.
   */
  static WrongData inReplicas(ProductionCluster production) throws Exception {
    WrongData wrong = new WrongData();
    Map<TopicPartition, Map<String, String>> truth = production.shop.truth();
    for (TopicPartition partition : production.control.partitions().keySet()) {
      for (ReplicaLog log : production.logs(partition)) {
        Map<String, String> values = wrong.replay(partition, log);
        if (truth.putIfAbsent(partition, new HashMap<>(values)) == null) {
          truth.get(partition).keySet().removeIf(key -> key.contains(LongOutage.FINISHED));
        }
        wrong.compare(partition, truth.get(partition), values);
      }
    }
    return wrong;
  }

  /** The latest committed values, also behind an open transaction. */
  private Map<String, String> replay(TopicPartition partition, ReplicaLog log) {
    Map<Long, List<ReplicaLog.Entry>> open = new HashMap<>();
    List<ReplicaLog.Entry> committed = new ArrayList<>();
    for (ReplicaLog.Batch batch : log.batches()) {
      if (!batch.transactional()) {
        committed.addAll(batch.records());
      } else if (batch.control() == null) {
        open.computeIfAbsent(batch.producerId(), any -> new ArrayList<>()).addAll(batch.records());
      } else if (!batch.control().equals("EMPTY")) {
        List<ReplicaLog.Entry> ended = open.remove(batch.producerId());
        if (ended != null && batch.control().equals("COMMIT")) {
          committed.addAll(ended);
        }
      }
    }
    if (!open.isEmpty()) {
      openTransactions += open.size();
      partitions.add(partition.toString());
    }
    committed.sort(Comparator.comparingLong(ReplicaLog.Entry::offset));
    Map<String, String> values = new HashMap<>();
    committed.forEach(entry -> values.compute(entry.key(), (key, earlier) -> entry.value()));
    return values;
  }

  private void compare(
      TopicPartition partition, Map<String, String> truth, Map<String, String> values) {
    Set<String> keys = new HashSet<>(truth.keySet());
    keys.addAll(values.keySet());
    for (String key : keys) {
      if (!Objects.equals(truth.get(key), values.get(key))) {
        partitions.add(partition.toString());
        Set<Key> kind =
            !truth.containsKey(key) ? extra : values.containsKey(key) ? otherValue : missing;
        kind.add(new Key(partition, key));
      }
    }
  }

  /** All wrong keys, but for the deleted ones that are still there in some partitions. */
  List<Object> keysButExtraIn(Set<TopicPartition> excused) {
    List<Object> keys = new ArrayList<>(missing);
    keys.addAll(otherValue);
    extra.stream().filter(key -> !excused.contains(key.partition)).forEach(keys::add);
    return keys;
  }

  boolean isEmpty() {
    return partitions.isEmpty();
  }

  @Override
  public String toString() {
    return "%d keys that should not exist, %d missing keys, %d wrong values and %d open transactions, in %d partitions %s"
        .formatted(
            extra.size(),
            missing.size(),
            otherValue.size(),
            openTransactions,
            partitions.size(),
            partitions);
  }
}
