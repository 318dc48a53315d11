package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.key.KeyCase;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.transaction.MissedEnd;

/**
 * Values that were not deleted, or perhaps not, although a replica lacks them (docs/semantics.md,
 * 5.1 d): another that has them was in the ISR ever since they were written, and would have
 * received the tombstone; or the one without them had removed them because of a later value, which
 * an unclean election then cut off. If it was away, it may also have missed an ABORT of which
 * nothing is left: its own cleaner then let an aborted record supersede the value.
 */
final class UndeletedValues {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final LostValueFindings lostValues;
  private final MisledCleanerFindings misledCleaners;
  private final OutcomeReading reading;
  private final CutOffTails cutOffTails;
  private final KeyFindings keyFindings;
  private final DisputedValues disputed;
  private final Set<UndeletedValue> values = new LinkedHashSet<>();

  /** What explains a loss: that a replica missed an ABORT of a producer. */
  private record Cause(int replica, long producerId) {}

  UndeletedValues(
      PartitionContext context,
      PartitionTransactions transactions,
      LostValueFindings lostValues,
      MisledCleanerFindings misledCleaners,
      OutcomeReading reading,
      CutOffTails cutOffTails,
      KeyFindings keyFindings) {
    this.keyFindings = keyFindings;
    this.context = context;
    this.transactions = transactions;
    this.lostValues = lostValues;
    this.misledCleaners = misledCleaners;
    this.reading = reading;
    this.cutOffTails = cutOffTails;
    this.disputed = new DisputedValues(context, transactions);
  }

  /**
   * Takes a judgement that a tombstone is gone, if there cannot have been one, or if it cannot be
   * told whether there was one.
   *
   * @return whether it was taken
   */
  boolean explains(KeyEvaluation key, KeyJudgement judgement) throws IOException {
    if (judgement.row() != KeyCase.D) {
      return false;
    }
    long offset = judgement.offset();
    List<Integer> losers = key.witnesses(offset, reading);
    OptionalInt holder = holder(key.history.at(offset), r -> context.receivedAllSince(r, offset));
    if (holder.isPresent()) {
      losers.forEach(
          loser ->
              values.add(
                  new UndeletedValue(
                      key, offset, loser, holder.getAsInt(), UndeletedValue.Why.IN_SYNC)));
      return true;
    }
    return isOfCutOffTail(key, judgement, losers) || mayBeOfMissedAbort(key, offset, losers);
  }

  private boolean isOfCutOffTail(KeyEvaluation key, KeyJudgement judgement, List<Integer> losers)
      throws IOException {
    int holder = judgement.replica();
    long offset = judgement.offset();
    CutOffTails.Sign sign = cutOffTails.sign(key.history.at(offset), losers);
    if (sign == CutOffTails.Sign.NONE || sign == CutOffTails.Sign.POSSIBLE) {
      return false;
    }
    if (sign == CutOffTails.Sign.AS_LIKELY) {
      Optional<Finding> deleted = keyFindings.finding(key, judgement, reading);
      if (deleted.isEmpty()) {
        return true;
      }
      disputed.add(
          key,
          offset,
          Stream.concat(
                  losers.stream().map(loser -> cutOff(context, loser)),
                  otherReadings(deleted.get()))
              .toList(),
          "Ask the application that wrote the key whether it was deleted. __cluster_metadata-0, or the controller's log, tells whether an election was unclean.");
    } else {
      losers.forEach(
          loser ->
              values.add(
                  new UndeletedValue(key, offset, loser, holder, UndeletedValue.Why.CUT_OFF)));
    }
    return true;
  }

  /** Those beside the lost tombstone itself, each with its replica named. */
  private static Stream<Reading> otherReadings(Finding deleted) {
    return deleted.readings().stream()
        .filter(other -> other.kind() != FindingKind.LOST_TOMBSTONE)
        .map(
            other ->
                new Reading(
                    other.kind(),
                    Objects.requireNonNullElse(other.replica(), deleted.replica()),
                    other.assumptions()));
  }

  /** By which a replica lacks a value wrongly, since what had superseded it was cut off. */
  static Reading cutOff(PartitionContext context, int loser) {
    String name = context.name(loser);
    return new Reading(
        FindingKind.UNEXPLAINED_LOSS,
        name,
        List.of(
            "a leader was elected uncleanly since: "
                + name
                + " had removed the value because of a later one, which was then cut off with its"
                + " tail"));
  }

  /**
   * Whether a replica that was away for long, by the metadata, may have missed an ABORT that
   * explains it, while one that has the value was away for a short time at most. Either may be
   * wrong: who was away shortly may have been made anew from another.
   */
  private boolean mayBeOfMissedAbort(KeyEvaluation key, long offset, List<Integer> losers) {
    KeyRecord value = key.history.at(offset);
    boolean haveAllSeemedNear =
        context.areAllGiven()
            && IntStream.range(0, context.replicas().size())
                .filter(value::isOn)
                .allMatch(r -> context.seemsNeverAwayForLongSince(r, value.timestamp()));
    OptionalInt holder =
        holder(value, r -> haveAllSeemedNear || context.seemsInSyncSince(r, value.timestamp()));
    Optional<MissedEnd> missed =
        losers.stream()
            .flatMap(loser -> missedAborts(key, offset, loser).stream().limit(1))
            .findFirst();
    if (holder.isEmpty() || missed.isEmpty()) {
      return false;
    }
    disputed.add(
        key,
        offset,
        List.of(misledCleaners.reading(missed.get())),
        "Ask the application that wrote the key whether it was deleted.");
    return true;
  }

  /**
   * One that has a value and would have received its tombstone. Not one whose log ends below a
   * place where that can have been: it may have been copied earlier than the others.
   */
  private OptionalInt holder(KeyRecord value, IntPredicate hasReceivedAll) {
    return IntStream.range(0, context.replicas().size())
        .filter(value::isOn)
        .filter(hasReceivedAll)
        .filter(r -> transactions.hasLostWithin(r, value.offset()))
        .findFirst();
  }

  List<Finding> findings() throws IOException {
    List<Finding> findings = disputed.findings();
    Map<Cause, Map<UndeletedValue, List<MissedEnd>>> misled = new LinkedHashMap<>();
    for (UndeletedValue value : values) {
      List<MissedEnd> aborts =
          value.why() == UndeletedValue.Why.CUT_OFF
              ? List.of()
              : missedAborts(value.key(), value.offset(), value.loser());
      if (aborts.isEmpty()) {
        findings.add(unexplained(value));
      } else {
        misled
            .computeIfAbsent(
                new Cause(value.loser(), aborts.get(0).producerId()), c -> new LinkedHashMap<>())
            .put(value, aborts);
      }
    }
    for (Map<UndeletedValue, List<MissedEnd>> lost : misled.values()) {
      findings.add(misledCleaners.finding(lost));
    }
    return findings;
  }

  private Finding unexplained(UndeletedValue value) throws IOException {
    return lostValues.finding(
        value.key(),
        new KeyJudgement(KeyCase.D, value.holder(), value.loser(), value.offset(), -1),
        value.loser(),
        value.holder(),
        List.of(value.neverDeleted(context)));
  }

  /** Those that a replica may have missed, of which others still have the aborted record first. */
  private List<MissedEnd> missedAborts(KeyEvaluation key, long offset, int loser) {
    return context.receivedAllSince(loser, offset)
        ? List.of()
        : key.missedAborts(loser, offset, KeyEvaluation.MISSED_ENDS).stream()
            .sorted(Comparator.comparingInt(MissedEnd::faults))
            .toList();
  }
}
