package org.logdiff.brokers.trial;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Shop;

/**
 * An outage in which groups are deleted, the groups and transactional ids of finished jobs expire,
 * and the other brokers compact all those tombstones away.
 */
final class LongOutage {
  /** The names of all groups and transactional ids that end in an outage begin with this. */
  static final String FINISHED = "finished-";

  private final ProductionCluster production;
  private final int broker;
  private final List<String> teams = new ArrayList<>();

  /** Creates the groups and ids. The caller then stops or kills the broker. */
  LongOutage(ProductionCluster production, int broker) throws Exception {
    this.production = production;
    this.broker = broker;
    for (int i = 0; i < 6; i++) {
      String job = FINISHED + "job-" + broker + i;
      teams.add(FINISHED + "team-" + broker + i);
      production.control.commitGroup(teams.get(i), Shop.INPUT, 0);
      production.control.commitGroup(job, Shop.INPUT, 0);
      production.control.fence(job);
    }
  }

  /** Lets the outage pass, and starts the broker. */
  void pass() throws Exception {
    production.control.deleteGroups(teams);
    ProductionCluster.await(
        "the finished jobs are compacted away",
        () -> {
          production.live(1);
          return !hasEntryOfJob();
        });
    production.start(broker);
    production.electPreferredLeaders();
  }

  private boolean hasEntryOfJob() throws Exception {
    for (TopicPartition partition : production.control.partitions().keySet()) {
      if (ProductionCluster.INTERNAL_TOPICS.contains(partition.topic())
          && production.logs(partition).stream()
              .flatMap(log -> log.batches().stream())
              .flatMap(batch -> batch.records().stream())
              .anyMatch(entry -> entry.key().contains(FINISHED + "job-" + broker))) {
        return true;
      }
    }
    return false;
  }
}
