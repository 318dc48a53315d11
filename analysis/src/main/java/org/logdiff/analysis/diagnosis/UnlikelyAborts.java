package org.logdiff.analysis.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.KeysOfParts;
import org.logdiff.analysis.evidence.OutcomeReading;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.PartitionTransactions;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Under the older protocol, a lost ABORT explains any value of a transaction that only some
 * replicas have. Finds those that the replicas' absences speak against.
 *
 * <p>One absence loses any number of tombstones, but only the ends of the transactions that were
 * open when it began. So if the ABORTs that keys speak for would take three absences or more, and
 * lost tombstones on the same replica explain those keys too, its own markers stand. So they do
 * where an ABORT that the other side missed is as likely, by the rule of {@link MissedAborts}.
 */
final class UnlikelyAborts {
  /**
   * From so many absences on, each of which would have cut a transaction, one that lost tombstones
   * is likelier.
   */
  private static final int TOO_MANY_ABSENCES = 3;

  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final KeysOfParts keys;

  private final OutcomeReading reading;

  UnlikelyAborts(PartitionEvidence evidence, OutcomeReading reading) {
    this.evidence = evidence;
    context = evidence.context();
    transactions = evidence.transactions();
    keys = evidence.details().orElseThrow().keysOfParts();

    this.reading = reading;
  }

  /**
   * @param aborted by offset: parts that their holders take for committed, and for whose ABORT only
   *     keys speak
   */
  List<TransactionPart> among(List<TransactionPart> aborted) {
    return Stream.concat(
            takingTooManyAbsences(aborted), aborted.stream().filter(this::isAsLikelyMissedByOthers))
        .distinct()
        .toList();
  }

  private boolean isAsLikelyMissedByOthers(TransactionPart part) {
    MissedAborts ofOthers = new MissedAborts(evidence, reading.with(part, true), List.of());
    List<Difference> differences = ifCommitted(part).toList();
    return !differences.isEmpty() && differences.stream().allMatch(ofOthers::isAsLikely);
  }

  private Stream<TransactionPart> takingTooManyAbsences(List<TransactionPart> aborted) {
    return aborted.stream()
        .filter(
            part ->
                !wasOpenAtAStop(part)
                    && ifCommitted(part)
                        .allMatch(difference -> (part.holders() & 1 << difference.holder()) != 0))
        .collect(Collectors.groupingBy(TransactionPart::holders))
        .values()
        .stream()
        .filter(parts -> absencesNeeded(parts) >= TOO_MANY_ABSENCES)
        .flatMap(List::stream);
  }

  /** One absence loses only the ends of the transactions that were open when it began. */
  private int absencesNeeded(List<TransactionPart> parts) {
    int needed = 0;
    long openUntil = -1;
    for (TransactionPart part : parts) {
      if (part.firstOffset() > openUntil) {
        needed++;
        openUntil = transactions.endOf(part).map(TransactionEnd::offset).orElse(part.nextOffset());
      }
    }
    return needed;
  }

  private Stream<Difference> ifCommitted(TransactionPart part) {
    OutcomeReading committed = reading.with(part, true);
    return keys.writtenIn(part).stream()
        .flatMap(
            key ->
                key.judge(committed).stream()
                    .map(judgement -> Difference.of(key, judgement, committed)));
  }

  private boolean wasOpenAtAStop(TransactionPart part) {
    return context.replicas().stream()
        .anyMatch(
            replica ->
                Optional.ofNullable(TakenForAborted.showingOpen(replica, part))
                    .filter(snapshot -> !replica.isSegmentBase(snapshot.offset()))
                    .isPresent());
  }
}
