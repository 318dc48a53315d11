package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.DuePass;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Step;

/**
 * Cleaners that do not do their work (docs/internals/semantics.md, 8). Time is told by the log
 * itself: what it holds last was written a day after what should have been cleaned. So copies of
 * any age give the same answer, and a log without traffic is never blamed.
 */
final class CleanerFindings {
  private final ExaminedPartition partition;
  private final List<ReplicaConfig> configs;
  private final CleanerTraces traces;
  private final StalledCleaner stalled;

  CleanerFindings(ExaminedPartition partition, List<ReplicaConfig> configs, CleanerTraces traces) {
    this.partition = partition;
    this.configs = configs;
    this.traces = traces;
    stalled = new StalledCleaner(partition, configs, traces);
  }

  List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (int r = 0; r < partition.replicas().size(); r++) {
      stalled.finding(r, List.of()).ifPresent(findings::add);
      addCheckpointBeyondLog(findings, r);
      addUnstamped(findings, r);
    }
    return findings;
  }

  private void addCheckpointBeyondLog(List<Finding> findings, int r) {
    Replica replica = partition.replicas().get(r);
    OptionalLong cleanedTo = replica.cleanedTo();
    if (cleanedTo.isEmpty() || cleanedTo.getAsLong() <= replica.logEndOffset()) {
      return;
    }
    findings.add(
        CleanerFinding.of(
            partition,
            FindingKind.CLEANER_CHECKPOINT_OUT_OF_RANGE,
            r,
            cleanedTo.getAsLong(),
            replica.name()
                + "'s cleaner checkpoint lies beyond the end of its log at "
                + replica.logEndOffset(),
            List.of(
                CleanerFinding.observed(
                    "the cleaner's checkpoint is "
                        + cleanedTo.getAsLong()
                        + ", the log ends at "
                        + replica.logEndOffset()),
                new Step(
                    Confidence.DERIVED,
                    "the next pass takes the whole log for dirty and begins at its start",
                    "2")),
            FindingDetail.NONE));
  }

  private void addUnstamped(List<Finding> findings, int r) {
    Replica replica = partition.replicas().get(r);
    long retentionMs = configs.get(r).longValue(ConfigKey.DELETE_RETENTION_MS);
    long ageMs = traces.latestMs(r) - traces.unstampedMs(r);
    if (traces.unstamped(r) == 0
        || ageMs < retentionMs
        || ageMs - retentionMs <= DuePass.PATIENCE_MS) {
      return;
    }
    long offset = traces.firstUnstampedOffset(r);
    findings.add(
        CleanerFinding.of(
            partition,
            FindingKind.LINGERING_TOMBSTONES,
            r,
            offset,
            replica.name()
                + " has "
                + traces.unstamped(r)
                + " tombstones that its cleaner has passed without setting a delete horizon",
            List.of(
                CleanerFinding.observed(
                    "they lie below the cleaner's checkpoint "
                        + replica.cleanedTo().orElseThrow()
                        + ", the first at "
                        + offset
                        + ", and their batches have no delete horizon"),
                CleanerFinding.observed(
                    "the latest of them was written at "
                        + Instant.ofEpochMilli(traces.unstampedMs(r))
                        + ", the log until "
                        + Instant.ofEpochMilli(traces.latestMs(r)))),
            FindingDetail.NONE));
  }
}
