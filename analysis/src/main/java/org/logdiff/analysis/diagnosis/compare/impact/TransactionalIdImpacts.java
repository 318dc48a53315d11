package org.logdiff.analysis.diagnosis.compare.impact;

import java.time.Instant;
import java.util.List;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.format.internal.TransactionLogRecord.State;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Tells what a transaction coordinator does with an id whose later records it lacks. Source: {@code
 * TransactionStateManager.loadTransactionsForTxnTopicPartition} and {@code timedOutTransactions},
 * Kafka 4.2.1.
 */
final class TransactionalIdImpacts {
  private static final int PARTITIONS_NAMED = 3;

  private TransactionalIdImpacts() {}

  static List<Impact> of(OwnerDifference difference) {
    State here = difference.wrong().transaction;
    State there = difference.sound().transaction;
    if (here == null ? there == null : here.equals(there)) {
      return List.of();
    }
    if (here == null) {
      return List.of(
          difference
              .loss()
              .impact(
                  Impact.Kind.TRANSACTIONAL_ID_DIFFERS,
                  NamedText.of(
                      "The transaction coordinator does not know transactional id ",
                      difference.name(),
                      ": its producer fails, and a transaction that is open gets no markers.")));
    }
    TransactionStatus status = here.status();
    boolean getsMarkers = status == TransactionStatus.ONGOING || status.isPrepare();
    return List.of(
        difference
            .loss()
            .impact(
                getsMarkers
                    ? Impact.Kind.TRANSACTION_RETURNS
                    : Impact.Kind.TRANSACTIONAL_ID_DIFFERS,
                NamedText.of(
                    there == null ? "The expired transactional id " : "Transactional id ",
                    difference.name(),
                    there == null ? " returns as " : " falls back to ",
                    "%s (producer id %d, epoch %d). "
                        .formatted(kafkaName(status), here.producerId(), here.producerEpoch()),
                    getsMarkers ? markers(here) : "The coordinator writes no markers for it.")));
  }

  private static NamedText markers(State state) {
    if (state.status().isPrepare()) {
      String kind = state.status().isCommit().orElseThrow() ? "COMMIT" : "ABORT";
      return NamedText.of(
          "The coordinator sends " + kind + " markers at once to ", partitions(state), ".");
    }
    // TransactionMetadata.isDistributedTwoPhaseCommitTxn
    if (state.timeoutMs() == Integer.MAX_VALUE) {
      return NamedText.of("It belongs to a two-phase commit, so it never times out.");
    }
    return NamedText.of(
        "Once it has timed out, at "
            + Instant.ofEpochMilli(state.startTimestampMs() + state.timeoutMs()),
        ", the coordinator sends ABORT markers to ",
        partitions(state),
        ".");
  }

  private static NamedText partitions(State state) {
    List<String> all = state.partitions().stream().map(Object::toString).sorted().toList();
    NamedText text = NamedText.of(all.isEmpty() ? "no partition" : "");
    for (int i = 0; i < Math.min(all.size(), PARTITIONS_NAMED); i++) {
      String joint = i == 0 ? "" : i == all.size() - 1 ? " and " : ", ";
      text = NamedText.of(text, joint, new Name(NamedText.Role.PARTITION, all.get(i)));
    }
    int more = all.size() - PARTITIONS_NAMED;
    return more > 0 ? NamedText.of(text, " and " + more + " more") : text;
  }

  /** As {@code kafka-transactions.sh} prints it. */
  private static String kafkaName(TransactionStatus status) {
    return switch (status) {
      case EMPTY -> "Empty";
      case ONGOING -> "Ongoing";
      case PREPARE_COMMIT -> "PrepareCommit";
      case PREPARE_ABORT -> "PrepareAbort";
      case COMPLETE_COMMIT -> "CompleteCommit";
      case COMPLETE_ABORT -> "CompleteAbort";
      case DEAD -> "Dead";
      case PREPARE_EPOCH_FENCE -> "PrepareEpochFence";
      case UNKNOWN -> "an unknown state";
    };
  }
}
