package org.logdiff.analysis.diagnosis.compare.evidence;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;

/**
 * What earlier runs saw of a partition's leaders and ISR, as evidence. It only ever rules causes
 * out, and only if the cause would have happened within the observed time.
 *
 * <p>They are used if the files leave a partition undecided, or imply a loss on a replica that was
 * observed in sync. The series begins at the last observation at which the offset was not yet
 * committed, or at which a comparison found all replicas in the ISR and consistent. Without one,
 * the first observation serves only if the logs have no offset for a lost record below its high
 * watermark, or, for elections, if its leader epoch is that of the offset.
 *
 * <p>A finding that rests on them assumes that {@code delete.retention.ms} was not lower between
 * two observations than at them.
 */
public final class Observations {
  /** An absence is named in a finding only if its beginning and its end are known this well. */
  private static final long MOST_BLUR_MS = 600_000;

  private enum Use {
    DATING,
    RULING_OUT,
    CONTRADICTING
  }

  private final Supplier<Optional<ObservedHistory>> source;
  private final Use use;
  private final Map<Integer, Optional<ObservedPast>> byFirstPeriod = new HashMap<>();
  private boolean isRead;
  private ObservedHistory history;

  private Observations(Supplier<Optional<ObservedHistory>> source, Use use) {
    this.source = source;
    this.use = use;
  }

  /**
   * Observations that date findings and decide nothing.
   *
   * @param source is asked only if the replicas differ
   */
  public static Observations of(Supplier<Optional<ObservedHistory>> source) {
    return new Observations(source, Use.DATING);
  }

  /** The same, but they also rule causes out. */
  public Observations rulingOut() {
    return new Observations(this::history, Use.RULING_OUT);
  }

  /** The same, once it is known that they rule out every cause that the files allow. */
  public Observations contradicting() {
    return new Observations(this::history, Use.CONTRADICTING);
  }

  boolean rulesOut() {
    return use == Use.RULING_OUT;
  }

  public boolean contradictEveryCause() {
    return use == Use.CONTRADICTING;
  }

  public synchronized Optional<ObservedHistory> history() {
    if (!isRead) {
      history = source.get().orElse(null);
      isRead = true;
    }
    return Optional.ofNullable(history);
  }

  /**
   * The observations that cover every time at which a replica can have missed a tombstone or a
   * marker from an offset on; empty if they do not.
   *
   * @param epoch the leader epoch of that offset or of a lower one; -1 if unknown
   * @param isCompleteBelow whether the logs show that nothing was missed from that offset up to
   *     another, which is the high watermark at the first observation
   */
  Optional<ObservedPast> ofMissesFrom(long offset, int epoch, LongPredicate isCompleteBelow) {
    return since(
        offset,
        epoch,
        first -> first.highWatermark() >= 0 && isCompleteBelow.test(first.highWatermark()));
  }

  /** The same for every election after an offset was written in a leader epoch. */
  Optional<ObservedPast> ofElectionsAfter(long offset, int epoch) {
    return rulesOut()
        ? since(offset, epoch, first -> first.leaderEpoch() <= epoch)
        : Optional.empty();
  }

  /**
   * @param isEarlyEnough asked of the first period if the offset was committed before it
   */
  private synchronized Optional<ObservedPast> since(
      long offset, int epoch, Predicate<ObservedPeriod> isEarlyEnough) {
    if (history().isEmpty()) {
      return Optional.empty();
    }
    List<ObservedPeriod> periods = history.periods();
    int first = firstPeriod(offset, epoch);
    return first < 0 && !isEarlyEnough.test(periods.get(0))
        ? Optional.empty()
        : byFirstPeriod.computeIfAbsent(
            Math.max(0, first), from -> ObservedPast.of(periods.subList(from, periods.size())));
  }

  /**
   * Whether an offset was committed before the observations began, and was never compared clean.
   */
  public boolean beginAfter(long offset) {
    return history().isPresent()
        && history.agreedAtMs() == ObservedPeriod.UNKNOWN
        && history.periods().get(0).highWatermark() > offset;
  }

  /**
   * The last period at whose beginning the offset was not committed yet, or in which the replicas
   * were compared clean; -1 if there is none.
   */
  private int firstPeriod(long offset, int epoch) {
    if (history().isEmpty()) {
      return -1;
    }
    List<ObservedPeriod> periods = history.periods();
    int agreed =
        history.agreedAtMs() == ObservedPeriod.UNKNOWN ? -1 : history.indexAt(history.agreedAtMs());
    // After an unclean election the high watermark can be lower than before.
    int uncommitted = -1;
    for (int i = 0; i < periods.size() && periods.get(i).highWatermark() <= offset; i++) {
      if (periods.get(i).highWatermark() != ObservedPeriod.UNKNOWN
          || periods.get(i).leaderEpoch() < epoch) {
        uncommitted = i;
      }
    }
    return Math.max(agreed, uncommitted);
  }

  /** Whether a node was seen outside the ISR for long enough, and late enough for an offset. */
  boolean wasSeenAway(int node, long offset, int epoch) {
    return history != null
        && !seenAbsences(node, Math.max(0, firstPeriod(offset, epoch))).isEmpty();
  }

  private List<ObservedAbsence> seenAbsences(int node, int first) {
    return first < 0
        ? List.of()
        : history.absences().stream()
            .filter(each -> each.node() == node)
            .filter(each -> each.isNewReplica() || each.mayHaveOutlastedRetention())
            .filter(each -> each.lastMs() >= history.periods().get(first).firstMs())
            .toList();
  }

  /**
   * The observed absences in which a node can have missed something above an offset. Each lasts
   * from the observation before it to the one after it. There are none unless the observations
   * cover all the time in question, and date each of these absences well.
   *
   * @param name of the broker
   */
  public List<ClusterWord.Absence> absences(int node, String name, long offset, int epoch) {
    List<ObservedAbsence> seen = seenAbsences(node, firstPeriod(offset, epoch));
    return seen.stream().allMatch(Observations::isWellDated)
        ? seen.stream().map(each -> absence(each, name)).toList()
        : List.of();
  }

  private static boolean isWellDated(ObservedAbsence absence) {
    return absence.earliestMs().isPresent()
        && absence.firstMs() - absence.sinceMs() <= MOST_BLUR_MS
        && absence.endedMs().orElse(absence.lastMs()) - absence.lastMs() <= MOST_BLUR_MS;
  }

  private static ClusterWord.Absence absence(ObservedAbsence seen, String name) {
    return new ClusterWord.Absence(
        name
            + (seen.isNewReplica() ? " was a new replica, catching up," : " was out of the ISR")
            + " at every observation after "
            + Instant.ofEpochMilli(seen.sinceMs())
            + (seen.isOver()
                ? " and before " + Instant.ofEpochMilli(seen.endedMs().getAsLong())
                : "")
            + ", by the state file",
        seen.sinceMs(),
        false,
        seen.isOver() ? seen.endedMs().getAsLong() : null,
        List.of(),
        seen.isNewReplica());
  }
}
