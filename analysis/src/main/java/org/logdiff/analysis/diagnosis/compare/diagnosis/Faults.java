package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;

/**
 * What must have gone wrong in Kafka if transactions had certain outcomes. Each event counts once.
 *
 * <p>A record that is at risk, is hidden by damage, or has yet to be fetched is no fault. A lost
 * marker counts as much as a lost tombstone, unless the replica's producer snapshot shows that the
 * transaction was open when the replica stopped.
 *
 * @param ruledOut markers and tombstones that a replica would have missed while it was in the ISR
 * @param markers that replicas would have missed
 * @param tombstones likewise
 * @param vanishedRecords that would have existed, although no file shows them
 * @param lostValues that no missed tombstone explains. Each takes two events, such as a missed
 *     ABORT and a vanished record of the key
 */
public record Faults(
    long ruledOut, long markers, long tombstones, long vanishedRecords, long lostValues) {
  static final Faults NONE = new Faults(0, 0, 0, 0, 0);
  static final Faults RULED_OUT = new Faults(1, 0, 0, 0, 0);
  static final Faults MISSED_MARKER = new Faults(0, 1, 0, 0, 0);
  static final Faults MISSED_TOMBSTONE = new Faults(0, 0, 1, 0, 0);
  static final Faults VANISHED_RECORD = new Faults(0, 0, 0, 1, 0);
  static final Faults LOST_VALUE = new Faults(0, 0, 0, 0, 1);

  long events() {
    return markers + tombstones + vanishedRecords + 2 * lostValues;
  }

  public boolean areNone() {
    return equals(NONE);
  }

  /** Any number of possible events is likelier than one that is ruled out. */
  public boolean areFewerThan(Faults other) {
    return ruledOut == other.ruledOut ? events() < other.events() : ruledOut < other.ruledOut;
  }

  public boolean differByOneFrom(Faults other) {
    return ruledOut == other.ruledOut && Math.abs(events() - other.events()) == 1;
  }

  Faults plus(Faults other) {
    return new Faults(
        ruledOut + other.ruledOut,
        markers + other.markers,
        tombstones + other.tombstones,
        vanishedRecords + other.vanishedRecords,
        lostValues + other.lostValues);
  }

  Faults minus(Faults other) {
    return plus(other.times(-1));
  }

  Faults times(long count) {
    return new Faults(
        ruledOut * count,
        markers * count,
        tombstones * count,
        vanishedRecords * count,
        lostValues * count);
  }

  /** As in "1 missed marker and 2 missed tombstones". */
  public String inWords() {
    if (ruledOut > 0) {
      return "a loss that the history of the ISR rules out";
    }
    return areNone()
        ? "no further fault"
        : Words.and(
            Stream.of(
                    counted(markers, "missed marker"),
                    counted(tombstones, "missed tombstone"),
                    counted(vanishedRecords, "vanished record"),
                    counted(lostValues, "lost value"))
                .flatMap(Optional::stream)
                .toList());
  }

  private static Optional<String> counted(long count, String noun) {
    return count == 0 ? Optional.empty() : Optional.of(Figures.count(count, noun));
  }
}
