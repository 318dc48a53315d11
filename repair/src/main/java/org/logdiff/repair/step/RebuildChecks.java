package org.logdiff.repair.step;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** What both ways of a rebuild check in the last look at the cluster. */
record RebuildChecks(Run run) {

  void checkSourceLeads(TopicPartition partition, Collection<Integer> sources) {
    PartitionState now = run.picture.of(partition);
    if (!sources.contains(now.leader())) {
      throw new Stop(
          "the leader of %s is %s, but only the brokers %s are known to be correct. Make one of them the leader, and run this again. If the replicas have changed otherwise, compare again for a new script."
              .formatted(partition, now.leaderInWords(), Lists.ids(sources)));
    }
  }

  void checkIsrWithout(int broker, TopicPartition partition) {
    int count = Lists.except(run.picture.of(partition).isr(), List.of(broker)).size();
    int least = run.picture.topics().get(partition.topic()).minInSyncReplicas();
    if (count < least) {
      throw new Stop(
          "without broker %s, %s has %s in-sync replicas, and min.insync.replicas is %s: producers with acks=all would fail. Bring another replica into the ISR, or lower min.insync.replicas meanwhile."
              .formatted(broker, partition, count, least));
    }
  }

  /** Stops for a broker that is down, or whose directories cannot all be seen. */
  Set<TopicPartition> directoriesOf(int broker) {
    Cluster.LogDirs logDirs =
        run.cluster()
            .logDirs(broker)
            .orElseThrow(() ->
                new Stop(
                    "broker %s is down, and a reassignment rebuilds only a running broker. Check it with logdiff start, start it, and run this again."
                        .formatted(broker)));
    if (logDirs.isAnyOffline()) {
      throw new Stop("a log dir of broker " + broker + " is offline. Repair that first.");
    }
    return logDirs.sizesInBytes().keySet();
  }

  String progress(Map<Integer, List<TopicPartition>> byBroker) {
    return byBroker.entrySet().stream()
        .map(each -> progress(each.getKey(), each.getValue()))
        .collect(Collectors.joining(" "));
  }

  /** How far a broker has got with its copies. The bytes need Describe on the cluster. */
  String progress(int broker, Collection<TopicPartition> partitions) {
    String inSync =
        "%s of %s in the ISR."
            .formatted(
                Lists.those(partitions, each -> run.picture.of(each).isr().contains(broker)).size(),
                Figures.count(partitions.size(), "replica is", "replicas are"));
    if (!run.cluster().allowed().contains(AclOperation.DESCRIBE)) {
      return inSync;
    }
    Map<Integer, Map<TopicPartition, Long>> sizes = new HashMap<>();
    Function<Integer, Map<TopicPartition, Long>> ask =
        id -> run.cluster().logDirs(id).map(Cluster.LogDirs::sizesInBytes).orElse(Map.of());
    long copied = 0;
    long all = 0;
    for (TopicPartition each : partitions) {
      copied += sizes.computeIfAbsent(broker, ask).getOrDefault(each, 0L);
      all += sizes.computeIfAbsent(run.picture.of(each).leader(), ask).getOrDefault(each, 0L);
    }
    return "%s Broker %s has %s, and the leaders have %s."
        .formatted(inSync, broker, Figures.bytes(copied), Figures.bytes(all));
  }
}
