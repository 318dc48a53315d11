package org.logdiff.analysis.compare.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Under the older protocol, a lost ABORT explains any value of a transaction that only some
 * replicas have. Finds those that the replicas' absences speak against.
 *
 * <p>One absence loses any number of tombstones, but only the markers of the transactions that were
 * open when it began. So a replica's own COMMIT stands if the replica needs another explanation
 * anyway: it has lost tombstones whatever this outcome, or a marker in a later absence. Only a
 * transaction that was open when the replica stopped, and of which several values are gone from the
 * others, is taken for aborted even then.
 *
 * <p>Where several replicas have the data, lost tombstones alone do not let the COMMIT stand:
 * values that most replicas have would then suggest a missing segment on the correct one.
 *
 * <p>The COMMIT also stands where an ABORT that the other side missed is as likely, by the rule of
 * {@link AbortTraces}.
 */
final class UnlikelyAborts {
  /**
   * That so many values of one transaction, and all that are left, were deleted is a coincidence.
   */
  private static final int SEVERAL_VALUES = 3;

  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final KeysOfParts keys;

  private final AssumedOutcomes assumed;

  UnlikelyAborts(PartitionEvidence evidence, AssumedOutcomes assumed) {
    this.evidence = evidence;
    context = evidence.context();
    transactions = evidence.transactions();
    keys = evidence.details().orElseThrow().keysOfParts();

    this.assumed = assumed;
  }

  /**
   * @param aborted by offset: parts that their holders take for committed, and for whose ABORT only
   *     keys speak
   */
  List<TransactionPart> among(List<TransactionPart> aborted) {
    return Stream.concat(
            explainedByTombstones(aborted), aborted.stream().filter(this::isAsLikelyMissedByOthers))
        .distinct()
        .toList();
  }

  private boolean isAsLikelyMissedByOthers(TransactionPart part) {
    AbortTraces ofOthers = new AbortTraces(evidence, assumed.with(part, true));
    List<Difference> differences = ifCommitted(part).toList();
    return !differences.isEmpty() && differences.stream().allMatch(ofOthers::isAsLikely);
  }

  private Stream<TransactionPart> explainedByTombstones(List<TransactionPart> aborted) {
    int withLostTombstone = aborted.isEmpty() ? 0 : replicasWithLostTombstone();
    return aborted.stream()
        .collect(Collectors.groupingBy(TransactionPart::holders))
        .entrySet()
        .stream()
        .flatMap(
            group -> {
              List<TransactionPart> weak = group.getValue().stream().filter(this::isWeak).toList();
              return (Integer.bitCount(group.getKey()) == 1
                          && (group.getKey() & withLostTombstone) != 0)
                      || takeSeveralAbsences(weak, group.getValue())
                  ? weak.stream()
                  : Stream.empty();
            });
  }

  /** As a mask: those that keep a deleted value even with all these transactions aborted. */
  private int replicasWithLostTombstone() {
    return evidence.details().orElseThrow().keys().stream()
        .flatMap(key -> key.judge(assumed).stream())
        .filter(
            each ->
                each.row() == KeyCase.TOMBSTONE_ELSEWHERE
                    || each.row() == KeyCase.KEY_GONE_ELSEWHERE)
        .mapToInt(each -> 1 << each.replica())
        .reduce(0, (a, b) -> a | b);
  }

  /** Whether one of some transactions had ended before the last of all began. */
  private boolean takeSeveralAbsences(List<TransactionPart> some, List<TransactionPart> all) {
    long lastBegin = all.get(all.size() - 1).firstOffset();
    return some.stream()
        .anyMatch(
            part ->
                transactions.endOf(part).map(TransactionEnd::offset).orElse(part.nextOffset())
                    < lastBegin);
  }

  /** Whether tombstones that its holders missed explain a part's values about as well. */
  private boolean isWeak(TransactionPart part) {
    List<Difference> differences = ifCommitted(part).toList();
    return differences.stream().allMatch(each -> (part.holders() & 1 << each.holder()) != 0)
        && (!wasOpenAtAStop(context, part)
            || differences.stream().map(Difference::offset).distinct().count() < SEVERAL_VALUES);
  }

  private Stream<Difference> ifCommitted(TransactionPart part) {
    AssumedOutcomes committed = assumed.with(part, true);
    return keys.writtenIn(part).stream()
        .flatMap(
            key ->
                key.judge(committed).stream()
                    .map(judgement -> Difference.of(key, judgement, committed)));
  }

  /**
   * Whether a replica with a part's data wrote a producer snapshot at a stop that shows it open.
   */
  static boolean wasOpenAtAStop(PartitionContext context, TransactionPart part) {
    return IntStream.range(0, context.replicas().size())
        .filter(r -> (part.holders() & 1 << r) != 0)
        .mapToObj(context.replicas()::get)
        .anyMatch(
            replica ->
                Optional.ofNullable(TakenForAborted.showingOpen(replica, part))
                    .filter(snapshot -> !replica.isSegmentBase(snapshot.offset()))
                    .isPresent());
  }
}
