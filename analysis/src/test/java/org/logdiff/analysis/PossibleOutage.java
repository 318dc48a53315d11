package org.logdiff.analysis;

import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.report.NotExamined;

/**
 * Two clean elections between the batches of an open transaction leave the same partition directory
 * as an outage in which a marker was skipped (decision 206).
 */
final class PossibleOutage {
  private PossibleOutage() {}

  /** Whether the verdict is open only because of transactions that really are of this kind. */
  static boolean isOnlyDoubt(Aftermath aftermath, List<NotExamined> notes) {
    List<String> subjects =
        aftermath.transactions().stream()
            .filter(transaction -> transaction.isOpen() && skipsLeaderEpoch(transaction))
            .map(each -> "the outcome of producer %d's records".formatted(each.producerId()))
            .toList();
    List<NotExamined> doubts = notes.stream().filter(NotExamined::leavesVerdictOpen).toList();
    return !doubts.isEmpty()
        && doubts.stream().allMatch(note -> subjects.stream().anyMatch(note.what()::startsWith));
  }

  private static boolean skipsLeaderEpoch(ModelTransaction transaction) {
    int[] epochs =
        transaction.batches().stream().mapToInt(batch -> batch.header().leaderEpoch()).toArray();
    return IntStream.range(1, epochs.length).anyMatch(i -> epochs[i] > epochs[i - 1] + 1);
  }
}
