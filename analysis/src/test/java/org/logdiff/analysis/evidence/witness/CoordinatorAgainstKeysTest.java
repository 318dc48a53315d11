package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;

/** One lost tombstone is not reported as a lost ABORT, and the coordinator's log agrees. */
class CoordinatorAgainstKeysTest {

  /**
   * Replica 2 has k's value, committed at 3. Either it lost the tombstone, or an ABORT at 1 or 2,
   * which nobody has any more. It has lost the tombstone.
   */
  private static final Aftermath LOST_TOMBSTONE =
      History.history(
              """
              replicas 3 | p1: protocol 1 | p1: begin | p1: k=v | p1: j=v | p1: i=v | p1: commit
              wait 600000 | a=1 b=1 | p1: begin | p1: m=1 | p1: n=1 | p1: abort | j=w i=w a=2 b=2
              roll | pass | wait 3600000 | away 2 | k=- | clean 1 3 | back 2
              """)
          .replay();

  @Test
  void aCommittedTransactionIsNotTakenForAbortedWithOrWithoutTheCoordinator() {
    assertEquals(List.of("lost-tombstone"), found(new InternalLog()));
    long writtenMs = LOST_TOMBSTONE.replica(2).batches().get(0).header().maxTimestampMs();
    Coordinator coordinator = new Coordinator(1);
    coordinator
        .after(writtenMs - coordinator.nowMs() - 1000)
        .init()
        .begin("foo-0")
        .after(2000)
        .commit()
        .after(600_000)
        .begin("foo-0")
        .abort();
    assertEquals(List.of("lost-tombstone"), found(new InternalLog().states(coordinator.written())));
  }

  private static List<String> found(InternalLog states) {
    return ComparedHistory.report(
            LOST_TOMBSTONE,
            logDirs -> logDirs.forEach(dir -> states.writeTo(dir, "__transaction_state-0")))
        .findings()
        .stream()
        .map(finding -> finding.kind().id())
        .toList();
  }
}
