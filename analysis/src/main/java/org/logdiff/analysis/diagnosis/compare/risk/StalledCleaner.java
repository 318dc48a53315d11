package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.CleanerFacts;
import org.logdiff.analysis.diagnosis.assess.CleanerFacts.Obstacle;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.DuePass;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.FirstDirty;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.SegmentTimes;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UncleanableBatch;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.batch.SegmentCursor;

/**
 * A cleaner that stands still (docs/internals/semantics.md, 8): the log went on for more than a day
 * after a pass was due.
 */
final class StalledCleaner {
  private final ExaminedPartition partition;
  private final List<ReplicaConfig> configs;
  private final SegmentTimes times;

  /**
   * @param configs per replica
   */
  StalledCleaner(ExaminedPartition partition, List<ReplicaConfig> configs, SegmentTimes times) {
    this.partition = partition;
    this.configs = configs;
    this.times = times;
  }

  /**
   * The finding about a replica whose cleaner stands still.
   *
   * @param further what else shows it
   * @throws IOException if the medium fails
   */
  Optional<Finding> finding(int r, List<Step> further) throws IOException {
    Optional<DuePass> due = DuePass.missed(partition.replicas().get(r), r, configs.get(r), times);
    return due.isEmpty() ? Optional.empty() : Optional.of(finding(r, due.get(), further));
  }

  private Finding finding(int r, DuePass due, List<Step> further) throws IOException {
    Replica replica = partition.replicas().get(r);
    int first = FirstDirty.segment(replica);
    long base = replica.segments().get(first).baseOffset();
    long stable = partition.lastStableOffsets()[r];
    boolean isPinned = stable < replica.segments().get(first + 1).baseOffset();
    Optional<UncleanableBatch> obstacle =
        isPinned
            ? Optional.empty()
            : UncleanableBatch.of(replica, configs.get(r), new SegmentCursor());
    List<Step> steps = new ArrayList<>(traces(r, due));
    if (isPinned) {
      steps.add(
          CleanerFinding.observed(
              "a transaction is open since offset " + stable + ", and compaction cannot pass it"));
    }
    obstacle.ifPresent(found -> steps.add(CleanerFinding.observed(found.observation())));
    steps.addAll(further);
    return CleanerFinding.of(
        partition,
        FindingKind.STALLED_CLEANER,
        r,
        base,
        replica.name()
            + "'s cleaner is stuck at offset "
            + base
            + (isPinned ? ", before the transaction that is open since offset " + stable : ""),
        steps,
        FindingDetail.of(it ->
            it.cleaner =
                new CleanerFacts(
                    isPinned,
                    obstacle
                        .map(batch ->
                            batch.isDamaged() ? Obstacle.DAMAGED_BATCH : Obstacle.LARGE_BATCH)
                        .orElse(Obstacle.NONE))));
  }

  private List<Step> traces(int r, DuePass due) {
    Replica replica = partition.replicas().get(r);
    return List.of(
        CleanerFinding.observed(
            replica.cleanedTo().isPresent()
                ? "the cleaner's checkpoint is " + replica.cleanedTo().getAsLong()
                : "the cleaner has no checkpoint: it never finished a pass"),
        CleanerFinding.observed(
            due.dirtyBytes()
                + " bytes in "
                + due.closedSegments()
                + " closed segments are dirty, beside "
                + due.cleanBytes()
                + " clean ones: a ratio of "
                + Math.floor(due.dirtyRatio() * 100) / 100),
        CleanerFinding.observed(
            "so a pass was due from "
                + Instant.ofEpochMilli(due.sinceMs())
                + " on, by "
                + due.setting().key().kafkaName()
                + "="
                + due.setting().text()
                + " ("
                + due.setting().from()
                + "); the log was written until "
                + Instant.ofEpochMilli(times.latestMs(r))));
  }
}
