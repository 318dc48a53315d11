package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Two to three months of a {@link Workload} under Kafka's default retention, with a rolling restart
 * each week. One broker is killed in the last month, and stays down for days.
 */
public final class WorkloadHistory {
  private static final long DAY_MS = 86_400_000;
  private static final int REPLICAS = 3;

  /** Long enough for the others to remove a transaction's data, its producer and its marker. */
  private static final int OUTAGE_DAYS = 6;

  private final TopicConfig config = TopicConfig.standard().withDeleteRetentionMs(DAY_MS);
  private final Cluster cluster = new Cluster(config, REPLICAS);
  private final List<Event> events = new ArrayList<>();
  private final Workload workload;
  private final SplittableRandom random;

  private WorkloadHistory(Workload workload, long seed) {
    this.workload = workload;
    random = new SplittableRandom(~seed);
  }

  public static History generate(Workload workload, long seed) {
    return new WorkloadHistory(workload, seed).generate();
  }

  private History generate() {
    happen("brokers " + (random.nextInt(10) < 3 ? 3 : 4) + " | properties");
    live(random.nextInt(45, 60));
    int killed = random.nextInt(REPLICAS) + 1;
    happen(workload.beforeKill(cluster.nowMs()));
    happen("kill " + killed);
    happen(workload.afterKill(cluster.nowMs()));
    for (int day = 0; day < OUTAGE_DAYS; day++) {
      passDay();
    }
    bringBack(killed);
    happen(workload.afterReturn());
    live(random.nextInt(1, 26));
    // Weeks later, the coordinator's log has only the last entry of an id, or the id has expired.
    happen(random.nextBoolean() ? "coordinator compacted" : "coordinator elsewhere");
    return new History(config, REPLICAS, events);
  }

  private void live(int days) {
    for (int day = 0; day < days; day++) {
      if (day % 7 == 6) {
        restartOneByOne();
      }
      passDay();
    }
  }

  private void passDay() {
    happen(workload.daily(cluster.nowMs()));
    happen("expire | roll | pass | wait " + DAY_MS);
  }

  private void restartOneByOne() {
    boolean isBusy = random.nextBoolean();
    for (int nodeId = 1; nodeId <= REPLICAS; nodeId++) {
      if (isBusy || nodeId == 1) {
        happen(workload.daily(cluster.nowMs()));
      }
      happen("away " + nodeId + " | wait " + random.nextInt(20_000, 120_000));
      bringBack(nodeId);
    }
  }

  /** Broker 1 is the preferred leader. */
  private void bringBack(int nodeId) {
    happen("back " + nodeId + " | wait 300000 | leader 1");
  }

  private void happen(String steps) {
    for (Event event : History.history(config, steps).events()) {
      cluster.apply(event);
      events.add(event);
    }
  }
}
