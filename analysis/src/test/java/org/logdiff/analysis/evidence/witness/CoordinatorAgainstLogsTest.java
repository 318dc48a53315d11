package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.ModelBatch;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/** What the coordinator's log can and cannot hold against a replica. */
class CoordinatorAgainstLogsTest {
  private static final int HISTORIES = Integer.getInteger("logdiff.histories", 150);

  /** Three transactions are committed, at 1, 4 and 7, and the fourth times out. */
  private static final String TIMED_OUT =
      """
      replicas 3 | p1: protocol 1 | p1: begin a=1 commit | p1: begin b=1 x=1 commit
      p1: begin c=1 x=2 commit | wait 5000 | p1: begin d=1 | p1: fence | x=3
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "| roll | pass",
        "| roll | pass 1",
        "| roll | pass 1 2 | wait 5000 | y=1 | roll | pass 1",
        "| cut 3 | start 2",
        "| cut 3 | start 9",
        "| roll | pass | cut 3 | start 9"
      })
  void anOlderClientThatTimedOutLeavesItsCommitsAlone(String afterwards) {
    Aftermath aftermath = History.history(TIMED_OUT + afterwards).replay();
    Coordinator coordinator = new Coordinator(0).onNewBrokers().init();
    coordinator.after(lastMs(aftermath) - coordinator.nowMs() + 1000).begin("foo-0").fence();
    PartitionReport report = compare(aftermath, coordinator.written().subList(3, 4));
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
  }

  /** The coordinator's COMMIT came too late: an operator had aborted the transaction by hand. */
  @Test
  void theMarkerDirectlyAfterTheDataOverrulesTheCoordinator() {
    Aftermath aftermath = History.history("p1: protocol 1 | p1: begin a=1 abort | b=1").replay();
    PartitionReport report =
        compare(aftermath, new Coordinator(0).init().begin("foo-0").commit().written());
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
  }

  /**
   * The gap law holds even against a coordinator's log that has nothing to do with the partition.
   */
  @Test
  @Tag(Effort.SLOW)
  void aReplicaIsNeverSaidToHaveMissedWhatItHasNoGapFor() {
    AtomicInteger missed = new AtomicInteger();
    Histories.forEach(
        HistoryOptions.small().withTransactions(),
        0,
        HISTORIES,
        history -> {
          Aftermath aftermath = history.replay();
          Random random = new Random(history.text().hashCode());
          for (Finding finding : compare(aftermath, invented(random).written()).findings()) {
            if (finding.kind().id().matches("lost-(tombstone|.*-marker)")) {
              missed.incrementAndGet();
              assertTrue(hasGapFor(finding, aftermath), finding::summary);
            }
          }
        });
    assertTrue(missed.get() > HISTORIES / 10, missed::toString);
  }

  private static Coordinator invented(Random random) {
    Coordinator coordinator = new Coordinator(2).init();
    for (int epoch = 0; epoch < 12; epoch++) {
      coordinator.begin("foo-0").after(1);
      if (random.nextBoolean()) {
        coordinator.commit();
      } else {
        coordinator.abort();
      }
    }
    return coordinator;
  }

  private static boolean hasGapFor(Finding finding, Aftermath aftermath) {
    ReplicaState replica =
        aftermath.replica(Integer.parseInt(finding.replica().substring("kafka".length())));
    return finding.candidateOffsets().stream()
        .flatMapToLong(range -> LongStream.rangeClosed(range.first(), range.last()))
        .anyMatch(offset -> !replica.covers(offset) || !hasRecord(replica, offset));
  }

  private static boolean hasRecord(ReplicaState replica, long offset) {
    return replica.batches().stream()
        .anyMatch(batch ->
            (batch.marker().isPresent() && batch.baseOffset() == offset)
                || batch.records().stream().anyMatch(record -> record.offset() == offset));
  }

  private static long lastMs(Aftermath aftermath) {
    return aftermath.replica(3).batches().stream()
        .map(ModelBatch::header)
        .mapToLong(header -> header.maxTimestampMs())
        .max()
        .orElseThrow();
  }

  private static PartitionReport compare(Aftermath aftermath, List<Coordinator.Written> left) {
    InternalLog states = new InternalLog().states(left);
    return ComparedHistory.report(
        aftermath, logDirs -> logDirs.forEach(dir -> states.writeTo(dir, "__transaction_state-0")));
  }
}
