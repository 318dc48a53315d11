package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.SuspectKeyHistory;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyJudge;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * One key under suspicion with its history: what the table says of it, given how the transactions
 * without a proven outcome ended.
 */
public final class KeyEvaluation {
  /** More than are named: then any producer's can have been the one. */
  public static final int MISSED_ENDS = 4;

  public final SuspectKeyHistory history;

  /** For how many keys of its group this key stands when faults are counted, itself included. */
  public final int weight;

  private final List<ReplicaRange> ranges;
  private final TakenForCommitted taken;
  private final UnseenRecords unseen;
  private final Outages outages;

  /** For each record of the history; null for a record of no transaction. */
  private final TransactionPart[] parts;

  private final List<TransactionPart> unproven = new ArrayList<>(1);

  /** No assumed outcome changes these, and each round of the outcomes asks for them again. */
  private final List<MissedAborts> knownMissedAborts = new ArrayList<>(0);

  private record MissedAborts(int replica, long offset, int most, List<MissedEnd> ends) {}

  KeyEvaluation(
      SuspectKeyHistory history,
      int weight,
      List<ReplicaRange> ranges,
      TransactionLedger ledger,
      UnseenRecords unseen,
      Outages outages,
      TakenForCommitted taken) {
    this.outages = outages;
    this.history = history;
    this.weight = weight;
    this.ranges =
        ranges.stream().allMatch(range -> range.unknown().isEmpty())
            ? ranges
            : ranges.stream()
                .map(range ->
                    range.hidingOnly(hidden ->
                        unseen.mayHoldUnknownRecord(hidden)
                            || history.records().stream()
                                .anyMatch(record -> hidden.contains(record.offset()))))
                .toList();
    this.unseen = unseen;
    this.taken = taken;
    parts = new TransactionPart[history.records().size()];
    for (int i = 0; i < parts.length; i++) {
      KeyRecord record = history.records().get(i);
      TransactionPart part =
          record.isTransactional()
              ? ledger.partOf(record.producerId(), record.batchBaseOffset()).orElse(null)
              : null;
      parts[i] = part;
      if (part != null && part.outcome() == Outcomes.Outcome.UNPROVEN && !unproven.contains(part)) {
        unproven.add(part);
      }
    }
    unproven.sort(Comparator.comparingLong(TransactionPart::firstOffset));
  }

  /** The parts of transactions without a proven outcome in which this key occurs. */
  public List<TransactionPart> unprovenParts() {
    return unproven;
  }

  /** The producer of the key's record at an offset; null if it has none. */
  public Long producerAt(long offset) {
    KeyRecord record = history.at(offset);
    return record == null || record.producerId() < 0 ? null : record.producerId();
  }

  /** The part that a record belongs to; null for none. */
  public TransactionPart partOf(KeyRecord record) {
    for (int i = 0; record != null && i < parts.length; i++) {
      KeyRecord own = history.records().get(i);
      if (own.offset() == record.offset() && own.mask() == record.mask()) {
        return parts[i];
      }
    }
    return null;
  }

  /** The final states under a reading of the unproven transactions. */
  public long[] states(AssumedOutcomes reading) {
    long[] states = new long[ranges.size()];
    for (int i = 0; i < parts.length; i++) {
      KeyRecord record = history.records().get(i);
      if (record.isTransactional() && !counts(parts[i], reading)) {
        continue;
      }
      long state = KeyState.of(record.offset(), record.isTombstone());
      for (int r = 0; r < states.length; r++) {
        if (record.isOn(r) && ranges.get(r).covers(record.offset())) {
          states[r] = Math.max(states[r], state);
        }
      }
    }
    return states;
  }

  /**
   * The highest offset at which a replica has a record that counts under a reading; -1 for none.
   */
  public long highestOffset(AssumedOutcomes reading) {
    return Arrays.stream(states(reading)).map(KeyState::offset).max().orElse(-1);
  }

  /** What the table says under a reading. */
  public List<KeyJudgement> judge(AssumedOutcomes reading) {
    return new KeyJudge(ranges)
        .judge(states(reading), (replica, offset) -> isExcused(replica, offset, reading));
  }

  /**
   * What the table says under a reading if each replica that may have missed an ABORT has, and its
   * own cleaner was misled.
   *
   * @param most of these ABORTs that are looked for on each
   * @param used takes them, for each replica those of which it would have missed one
   */
  public List<KeyJudgement> judgeIfMisled(
      AssumedOutcomes reading, int most, Set<List<MissedEnd>> used) {
    return new KeyJudge(ranges)
        .judge(
            states(reading),
            (replica, offset) -> {
              if (isExcused(replica, offset, reading)) {
                return true;
              }
              List<MissedEnd> missed = missedAborts(replica, offset, most);
              if (!missed.isEmpty()) {
                used.add(missed);
              }
              return !missed.isEmpty();
            });
  }

  /**
   * What the table says under a reading if an aborted record has cost a value only where the
   * replica's cleaner has got to it.
   *
   * @param cleanedTo the offset up to which a replica is taken to be cleaned
   */
  public List<KeyJudgement> judgeIfCleanedTo(AssumedOutcomes reading, IntToLongFunction cleanedTo) {
    return new KeyJudge(ranges)
        .judge(
            states(reading),
            (replica, offset) ->
                ranges.get(replica).partsAtEnd()
                    || hasExcuse(
                        replica,
                        offset,
                        reading,
                        part -> part.firstOffset() < cleanedTo.applyAsLong(replica)));
  }

  /** What the table says under a reading if only an aborted record that a log shows excuses. */
  public List<KeyJudgement> judgeIfGapsHideNoAbortedRecord(AssumedOutcomes reading) {
    return new KeyJudge(ranges)
        .judge(
            states(reading),
            (replica, offset) ->
                ranges.get(replica).partsAtEnd()
                    || hasRecordAbove(offset, part -> taken.isOn(replica, part, reading)));
  }

  /** The replicas that show a value gone under a reading, and so that it was deleted. */
  public List<Integer> witnesses(long offset, AssumedOutcomes reading) {
    KeyJudge judge = new KeyJudge(ranges);
    long[] states = states(reading);
    return replicas(r ->
        !ranges.get(r).mayHide(offset, offset)
            && judge.isGone(r, offset, states, (x, at) -> isExcused(x, at, reading)));
  }

  /**
   * The replica that shows a value gone however the open transactions ended, if there is one; else
   * that of the judgement.
   */
  public int witnessOf(KeyJudgement judgement) {
    List<Integer> sure = witnesses(judgement.offset(), AssumedOutcomes.NONE);
    return sure.isEmpty() || sure.contains(judgement.witness()) ? judgement.witness() : sure.get(0);
  }

  /**
   * ABORTs that a replica may have missed, one for each producer, that can have cost it a value of
   * this key.
   *
   * @param most that are looked for
   */
  public List<MissedEnd> missedAborts(int replica, long offset, int most) {
    for (MissedAborts known : knownMissedAborts) {
      if (known.replica == replica && known.offset == offset && known.most == most) {
        return known.ends;
      }
    }
    List<MissedEnd> ends = findMissedAborts(replica, offset, most);
    knownMissedAborts.add(new MissedAborts(replica, offset, most, ends));
    return ends;
  }

  private List<MissedEnd> findMissedAborts(int replica, long offset, int most) {
    if (!mayHaveBeenMisled(replica, offset, outages.above(offset))) {
      return List.of();
    }
    return unseen.missedEnds(
        ProducerEvent.Kind.ABORT,
        replica,
        offset,
        history.records().stream()
            .filter(record -> !record.isOn(replica) && !isCommitted(record))
            .toList(),
        end -> mayHaveMisled(end, offset),
        most);
  }

  /** See {@link UnseenRecords#everyMissedAbort}. */
  public List<MissedEnd> everyMissedAbort(int replica, long offset) {
    return unseen.everyMissedAbort(replica, offset, end -> mayHaveMisled(end, offset));
  }

  private boolean mayHaveMisled(MissedEnd abort, long offset) {
    return mayHaveBeenMisled(abort.replica(), offset, missOf(abort, offset));
  }

  /**
   * Who can have missed a marker above a value, by its offset and its time. The marker's own time
   * is no bound, because a replica can lack the marker and stay in the ISR for
   * replica.lag.time.max.ms, which is unknown.
   */
  private Outages.Miss missOf(MissedEnd end, long offset) {
    return end.isEndGone()
        ? outages.above(offset, end.after() + 1, end.latestMs())
        : outages.above(offset, end.before(), -1);
  }

  /**
   * Whether the outages allow that a replica lacks a value because it missed a marker. Then so did
   * all that have nothing of the key from there on, and none whose last record is that value. A
   * replica whose log ends before the key's next record shows nothing about that marker.
   */
  public boolean mayHaveBeenMisled(int replica, long offset, Outages.Miss marker) {
    List<Integer> lacking =
        replicas(r ->
            ranges.get(r).covers(offset)
                && !ranges.get(r).mayHideAtOrAbove(offset)
                && !ranges.get(r).partsAtEnd()
                && lastOffsetOn(r) < offset);
    List<Integer> suspects = lacking.contains(replica) ? lacking : List.of(replica);
    KeyRecord value = history.at(offset);
    return !marker.rulesOut(suspects, replicas(r -> value != null && value.isOn(r)))
        && marker.mayBeLackedBy(
            suspects, replicas(r -> lastOffsetOn(r) == offset && !endsBeforeNextRecord(r, offset)));
  }

  private boolean endsBeforeNextRecord(int replica, long offset) {
    long next = Long.MAX_VALUE;
    for (KeyRecord record : history.records()) {
      if (record.offset() > offset) {
        next = Math.min(next, record.offset());
      }
    }
    return next != Long.MAX_VALUE && !ranges.get(replica).covers(next);
  }

  private long lastOffsetOn(int replica) {
    long last = -1;
    for (KeyRecord record : history.records()) {
      if (record.isOn(replica)) {
        last = Math.max(last, record.offset());
      }
    }
    return last;
  }

  private List<Integer> replicas(IntPredicate which) {
    List<Integer> found = new ArrayList<>(ranges.size());
    for (int r = 0; r < ranges.size(); r++) {
      if (which.test(r)) {
        found.add(r);
      }
    }
    return found;
  }

  /** COMMITs that a replica may have missed, and with one a tombstone of this key. */
  public List<MissedEnd> missedCommits(int replica, long offset) {
    return unseen.missedEnds(
        ProducerEvent.Kind.COMMIT,
        replica,
        offset,
        List.of(),
        end -> missOf(end, offset).presence(replica) != Presence.IN_SYNC,
        MISSED_ENDS);
  }

  /** The latest tombstone above a value that certainly counts, and that a replica lacks. */
  public Optional<KeyRecord> missedTombstone(int replica, long value) {
    return history.records().stream()
        .filter(record -> record.isTombstone() && record.offset() > value)
        .filter(record -> ranges.get(replica).covers(record.offset()) && !record.isOn(replica))
        .filter(record -> !record.isTransactional() || isProvenCommit(record))
        .reduce((earlier, later) -> later);
  }

  private boolean isProvenCommit(KeyRecord record) {
    TransactionPart part = partOf(record);
    return part != null && part.outcome() == Outcomes.Outcome.COMMITTED;
  }

  private boolean isCommitted(KeyRecord record) {
    TransactionPart part = partOf(record);
    return part == null || part.outcome() == Outcomes.Outcome.COMMITTED;
  }

  /**
   * Whether a replica that lacks a value is excused under a reading: by the row "superseded by
   * aborted data", or because its cleaner may have gone by what it has beyond a parting.
   */
  boolean isExcused(int replica, long offset, AssumedOutcomes reading) {
    return ranges.get(replica).partsAtEnd() || hasExcuse(replica, offset, reading, any -> true);
  }

  /**
   * Whether one of some aborted parts, which a replica takes for committed, can have cost it a
   * value.
   */
  private boolean hasExcuse(
      int replica, long offset, AssumedOutcomes reading, Predicate<TransactionPart> among) {
    return hasRecordAbove(offset, part -> taken.isOn(replica, part, reading) && among.test(part))
        || taken.isAnyHiding(replica, offset, reading, among);
  }

  /** Whether a replica takes an aborted part for committed, which can have cost it a value. */
  public boolean isExcusedBy(
      TransactionPart part, int replica, long offset, AssumedOutcomes reading) {
    return taken.isOn(replica, part, reading)
        && (hasRecordAbove(offset, part::equals) || taken.hidesRecord(part, replica, offset));
  }

  private boolean hasRecordAbove(long offset, Predicate<TransactionPart> in) {
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] != null && history.records().get(i).offset() > offset && in.test(parts[i])) {
        return true;
      }
    }
    return false;
  }

  private static boolean counts(TransactionPart part, AssumedOutcomes reading) {
    if (part == null) {
      return false;
    }
    return switch (part.outcome()) {
      case COMMITTED -> true;
      case ABORTED, OPEN -> false;
      case UNPROVEN -> reading.isCommitted(part);
    };
  }

  /** The evaluation of a key is made anew when it is needed again. */
  @Override
  public boolean equals(Object other) {
    return other instanceof KeyEvaluation key && history.number == key.history.number;
  }

  @Override
  public int hashCode() {
    return history.number;
  }

  @Override
  public String toString() {
    return history.records() + " " + Arrays.toString(states(AssumedOutcomes.NONE));
  }

  /** Whether damage can hide a later record of this key on a replica. */
  public boolean mayBeHiddenAbove(int replica, long offset) {
    return ranges.get(replica).mayHideAtOrAbove(offset + 1);
  }

  /** Whether a replica lacks a value that nothing it has supersedes for certain. */
  boolean lacksValue(int replica) {
    long own = KeyState.offset(states(AssumedOutcomes.NONE)[replica]);
    return history.records().stream()
        .anyMatch(record ->
            !record.isTombstone()
                && record.offset() > own
                && !record.isOn(replica)
                && ranges.get(replica).covers(record.offset()));
  }
}
