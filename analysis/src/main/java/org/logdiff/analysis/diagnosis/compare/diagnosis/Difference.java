package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * A value that some replicas have, and that others lack although they cover its offset. The former
 * are the <i>holders</i>, and the latter are the <i>losers</i>, whichever side is wrong.
 *
 * @param judgement how the last records of the key differ
 * @param holder the number of the holder that this difference is about
 * @param losers their numbers; not empty
 */
public record Difference(
    KeyEvaluation key, KeyJudgement judgement, int holder, List<Integer> losers) {
  static Difference of(KeyEvaluation key, KeyJudgement judgement, AssumedOutcomes assumed) {
    if (judgement.row() == KeyCase.OLDER_VALUE) {
      return new Difference(key, judgement, judgement.witness(), List.of(judgement.replica()));
    }
    List<Integer> witnesses = key.witnesses(judgement.offset(), assumed);
    // One that ends before a later value knows nothing of the last tombstone.
    List<Integer> ofLatest =
        key.witnesses(key.highestOffset(assumed), assumed).stream()
            .filter(witnesses::contains)
            .toList();
    if (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE
        && !ofLatest.isEmpty()
        && !ofLatest.contains(judgement.witness())) {
      return new Difference(key, judgement, judgement.replica(), ofLatest)
          .witnessedBy(ofLatest.get(0));
    }
    return new Difference(
        key,
        judgement,
        judgement.replica(),
        witnesses.isEmpty() ? List.of(judgement.witness()) : witnesses);
  }

  public long offset() {
    return judgement.offset();
  }

  public KeyRecord value() {
    return key.history.at(offset());
  }

  /** Whether the losers have neither an older value of the key nor a later tombstone. */
  public boolean isKeyGone() {
    return judgement.row() == KeyCase.KEY_GONE_ELSEWHERE;
  }

  /** The key's transactional records above the value, on any replica. */
  public Stream<KeyRecord> laterTransactionalRecords() {
    return key.history.records().stream()
        .filter(record -> record.offset() > offset() && key.partOf(record) != null);
  }

  /**
   * A segment file that was copied from another log can have batches that fit between its
   * neighbours. Its other batches then lie outside its offsets, or overlap the next segment.
   */
  public boolean isOnlyInDamagedSegments(PartitionContext context) {
    return holders().allMatch(r -> isInDamagedSegment(r, offset(), context));
  }

  private static boolean isInDamagedSegment(int holder, long offset, PartitionContext context) {
    Replica replica = context.replicas().get(holder);
    int segment = replica.segmentOf(offset);
    long nextBaseOffset =
        segment + 1 < replica.segments().size()
            ? replica.segments().get(segment + 1).baseOffset()
            : replica.logEndOffset();
    return context
        .ranges()
        .get(holder)
        .mayHide(replica.segments().get(segment).baseOffset(), nextBaseOffset);
  }

  public IntStream holders() {
    return IntStream.range(0, Integer.SIZE).filter(value()::isOn);
  }

  /** The same, with one of the losers as the replica that shows the key deleted. */
  public Difference witnessedBy(int loser) {
    return new Difference(
        key,
        new KeyJudgement(KeyCase.KEY_GONE_ELSEWHERE, holder, loser, offset(), -1),
        holder,
        losers);
  }

  /** Whether the holder has lost a later value of the key itself. */
  public boolean lacksLaterValue(ReplicaRange ofHolder) {
    return key.history.records().stream()
        .anyMatch(record ->
            record.offset() > offset()
                && !record.isTombstone()
                && !record.isTransactional()
                && !record.isOn(holder)
                && ofHolder.covers(record.offset()));
  }
}
