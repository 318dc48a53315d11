package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.FirstDirty;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Step;

/**
 * Differences that are there because one replica's cleaner stands still: it still has what others
 * have cleaned away. Without a difference, or before cleaning is long overdue, nothing is told.
 */
public final class UncleanedDifferences {
  private final ExaminedPartition partition;
  private final List<ReplicaConfig> configs = new ArrayList<>();

  /**
   * @param configuration of which the last known values count
   */
  public UncleanedDifferences(ExaminedPartition partition, TopicConfiguration configuration) {
    this.partition = partition;
    for (Replica replica : partition.replicas()) {
      configs.add(configuration.last(replica.nodeId()));
    }
  }

  /**
   * One for each replica whose cleaner stands still before records that another lacks.
   *
   * @throws IOException if the medium fails
   */
  public List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();
    List<Integer> differing = new ArrayList<>();
    for (int r = 0; r < configs.size(); r++) {
      if (isCleaned(r) && lackedByOther(r).isPresent()) {
        differing.add(r);
      }
    }
    if (differing.isEmpty()) {
      return findings;
    }
    StalledCleaner stalled =
        new StalledCleaner(partition, configs, TimeIndexTimes.read(partition.replicas()));
    for (int r : differing) {
      stalled.finding(r, List.of(lackedByOther(r).orElseThrow())).ifPresent(findings::add);
    }
    return findings;
  }

  private boolean isCleaned(int r) {
    return configs.get(r).isCompacted();
  }

  /** What another replica lacks of what this one's cleaner has not cleaned. */
  private Optional<Step> lackedByOther(int r) {
    Replica replica = partition.replicas().get(r);
    int dirty = FirstDirty.segment(replica);
    long from = replica.segments().get(dirty).baseOffset();
    long to = replica.segments().get(replica.segments().size() - 1).baseOffset() - 1;
    for (int q = 0; q < configs.size(); q++) {
      OffsetRanges lacking = partition.lacking().get(q);
      boolean isCleaner = q != r && partition.replicas().get(q).cleanedTo().orElse(0) > from;
      if (isCleaner && lacking.intersects(from, to) && !isLacking(r, lacking, from, to)) {
        return Optional.of(
            CleanerFinding.observed(
                partition.replicas().get(q).name()
                    + ", cleaned to "
                    + partition.replicas().get(q).cleanedTo().getAsLong()
                    + ", lacks records that "
                    + replica.name()
                    + " has not cleaned yet, the first at "
                    + lacking.within(from, to, 1).get(0).first()));
      }
    }
    return Optional.empty();
  }

  /** Whether the first of them is not there either. */
  private boolean isLacking(int r, OffsetRanges lackedByOther, long from, long to) {
    long first = lackedByOther.within(from, to, 1).get(0).first();
    return partition.lacking().get(r).intersects(first, first);
  }
}
