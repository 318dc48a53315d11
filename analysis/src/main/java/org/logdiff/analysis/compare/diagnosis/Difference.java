package org.logdiff.analysis.compare.diagnosis;

import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.replica.key.ReplicaRange;

/**
 * A value that needs a story: one replica has it, and others that cover its offset lack it.
 *
 * @param judgement of the sieve
 * @param holder number of the replica that has it
 * @param losers of those that lack it; not empty
 */
public record Difference(
    KeyEvaluation key, KeyJudgement judgement, int holder, List<Integer> losers) {
  static Difference of(KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) {
    if (judgement.row() == KeyCase.G) {
      return new Difference(key, judgement, judgement.witness(), List.of(judgement.replica()));
    }
    List<Integer> witnesses = key.witnesses(judgement.offset(), reading);
    // One that ends before a later value knows nothing of the last tombstone.
    List<Integer> ofLatest =
        key.witnesses(key.highestOffset(reading), reading).stream()
            .filter(witnesses::contains)
            .toList();
    if (judgement.row() == KeyCase.D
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

  /** All that have it. */
  public IntStream holders() {
    return IntStream.range(0, Integer.SIZE).filter(value()::isOn);
  }

  /** The same, with one of the losers as the replica that shows the key deleted. */
  Difference witnessedBy(int loser) {
    return new Difference(
        key, new KeyJudgement(KeyCase.D, holder, loser, offset(), -1), holder, losers);
  }

  /** Whether the holder has lost a later value of the key itself. */
  boolean lacksLaterValue(ReplicaRange ofHolder) {
    return key.history.records().stream()
        .anyMatch(
            record ->
                record.offset() > offset()
                    && !record.isTombstone()
                    && !record.isTransactional()
                    && !record.isOn(holder)
                    && ofHolder.covers(record.offset()));
  }
}
