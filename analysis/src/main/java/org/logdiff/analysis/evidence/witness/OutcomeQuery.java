package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome.Basis;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.DataInLog;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.format.TopicPartition;

/**
 * Asks the {@link TransactionAlignment} about some data, and states the answer with its entries and
 * its assumptions.
 *
 * <p>An answer by timestamps says how far the clocks of the producer and the coordinator may differ
 * before it changes. If no entry is missing, a COMMIT of the same epoch below the data rules out
 * its own transaction, however soon the data followed. Such an answer overrules the markers of
 * several replicas only if all of them had an outage, and never overrules an ABORT that leaves
 * nothing to explain. Even if the keys agree, it is only the most likely outcome.
 *
 * @param showsProtocol2 whether the producer's batches show transaction.version=2 at that epoch
 */
record OutcomeQuery(
    ProducerHistory history,
    DataInLog asked,
    TopicPartition partition,
    BooleanSupplier showsProtocol2) {
  /** Entries given as proof: those of a few transactions if very many ended alike. */
  private static final int LISTED_ENTRIES = 60;

  private static final String SENDING_TIMES = "the application does not set its own timestamps";
  private static final String ONE_PROTOCOL =
      "the producer did not switch to transaction.version=2 within this producer epoch";
  private static final String NO_LATE_BATCH =
      "no batch arrived after its own transaction marker, which can happen without"
          + " transaction verification (KAFKA-14402)";
  private static final String END_GIVEN =
      "no broker outside the given log dirs has later records in that partition of "
          + TransactionCoordinatorLog.TOPIC;
  private static final String NOT_REPLICATED =
      "the coordinator's record was replicated, although only one log dir has it and it is"
          + " above every checkpointed high watermark";

  Optional<CoordinatorOutcome> answer() {
    ProducerBatch data = asked.data();
    Match match =
        new TransactionAlignment(
                history.sequenceIn(partition),
                asked.batches(),
                asked.changes(),
                history.isEndKnown() && !mayBeOlderThanData() ? data.lastOffset() : -1)
            .of(data.offsets(), showsProtocol2);
    if (match.isVetoed()) {
      return Optional.empty();
    }
    List<LoggedTransaction> owners = match.owners();
    if (match.isCommit().isPresent()) {
      Basis basis =
          owners.size() > 1
              ? Basis.ALL_ENDED_ALIKE
              : match.isByEpoch() && followsRemoved(owners.get(0))
                  ? Basis.EPOCH_BUMP
                  : Basis.ONLY_TRANSACTION;
      return Optional.of(
          outcome(
              match,
              owners,
              basis,
              OptionalLong.empty(),
              basis == Basis.EPOCH_BUMP ? List.of(ONE_PROTOCOL) : List.of()));
    }
    // Under protocol 2, the marker of the data's epoch has ended the epoch before.
    boolean mayUseMarker =
        asked.markerBeforeMs() >= 0
            && owners.stream()
                .allMatch(each -> each.protocol() == LoggedTransaction.Protocol.OLDER);
    return ClockSkew.rank(owners, data.firstMs(), data.lastMs())
        .map(ranking -> likely(match, ranking, "producer and coordinator"))
        .or(() ->
            mayUseMarker
                ? ClockSkew.rankAfter(asked.markerBeforeMs(), owners, data.firstMs(), data.lastMs())
                    .map(ranking -> likely(match, ranking, "producer, leader and coordinator"))
                : Optional.empty());
  }

  private CoordinatorEntry lastEntry() {
    return history.entries().get(history.entries().size() - 1);
  }

  /** Copies that end together may all have been taken before the partition was. */
  private boolean mayBeOlderThanData() {
    long lastMs = asked.data().lastMs();
    return lastMs > lastEntry().lastUpdateMs()
        && lastMs > history.currentAsOfMs() - TransactionCoordinatorLog.DELIVERY_MS;
  }

  /** Whether only the protocol rules out an earlier transaction of the same epoch. */
  private boolean followsRemoved(LoggedTransaction owner) {
    List<LoggedTransaction> sequence = history.sequenceIn(partition);
    return !sequence
        .get(
            LoggedTransaction.firstWith(
                sequence, each -> each.highestEpoch() >= asked.data().epoch()))
        .equals(owner);
  }

  private CoordinatorOutcome likely(Match match, ClockSkew.Ranking ranking, String whose) {
    return outcome(
        match,
        ranking.fitting(),
        Basis.TIMES,
        OptionalLong.of(ranking.toleranceMs()),
        List.of(
            "the clocks of " + whose + " agree within " + ranking.toleranceMs() + " ms",
            SENDING_TIMES));
  }

  private CoordinatorOutcome outcome(
      Match match,
      List<LoggedTransaction> owners,
      Basis basis,
      OptionalLong toleranceMs,
      List<String> because) {
    List<CoordinatorTransaction> of =
        owners.stream().map(each -> history.transactions().get(each.index())).toList();
    List<String> assumptions = new ArrayList<>(because);
    if (asked.batches().size() > 1) {
      assumptions.addAll(match.assumptions());
    }
    if (!match.isByEpoch()) {
      assumptions.add(NO_LATE_BATCH);
    }
    if (history.isEndKnown()
        && lastEntry().producerId() == history.producerId()
        && lastEntry().producerEpoch() <= asked.data().epoch()) {
      assumptions.add(END_GIVEN);
    }
    if (of.stream()
        .anyMatch(each -> each.entries().stream().noneMatch(OutcomeQuery::isReplicatedEnd))) {
      assumptions.add(NOT_REPLICATED);
    }
    return new CoordinatorOutcome(
        owners.get(0).isCommit(),
        basis,
        toleranceMs,
        assumptions,
        of.size() == 1 ? of.get(0).markerTime() : Optional.empty(),
        of.stream().flatMap(each -> each.entries().stream()).limit(LISTED_ENTRIES).toList());
  }

  private static boolean isReplicatedEnd(CoordinatorEntry entry) {
    return (entry.isReplicated() || entry.sightings().size() > 1)
        && entry.status().isCommit().isPresent();
  }
}
