package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.transaction.InheritedLoss;
import org.logdiff.analysis.diagnosis.transaction.StableOffset;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/**
 * Whether a stuck replica had received the marker, and has opened the transaction again
 * (docs/internals/semantics.md, 5.2, row "ended but open"). After a crash a broker replays segments
 * on top of the producer snapshot before them, and a marker that its cleaner has removed since then
 * ends nothing. Source: {@code LogLoader.recoverSegment}, Kafka 4.4.0.
 */
enum ReopenedTransaction {
  /** The replica's own cleaner cannot have removed the marker, so the replica missed it. */
  RULED_OUT,
  /** The files fit a missed marker as well. */
  POSSIBLE,
  /** The replica's cleaner has passed the transaction, which it does only once that has ended. */
  SHOWN_BY_CLEANER,
  /** The replica had no outage in which it can have missed the marker. */
  SHOWN_BY_OUTAGES;

  static ReopenedTransaction of(InheritedLoss loss, Replica replica, Supplier<Outages> outages)
      throws IOException {
    // A cleaner keeps a marker while data of its transaction is left.
    if (loss.fate() != InheritedLoss.Fate.LOST
        || loss.open().hasData()
        || replica.cleanedTo().orElse(Long.MAX_VALUE) <= earliestMarker(loss)) {
      return RULED_OUT;
    }
    if (StableOffset.isPassedByCleaner(replica, loss.open().firstOffset())) {
      return SHOWN_BY_CLEANER;
    }
    return outages.get().isInSync(loss.replica(), loss.open().firstOffset())
        ? SHOWN_BY_OUTAGES
        : POSSIBLE;
  }

  private static long earliestMarker(InheritedLoss loss) {
    return loss.candidates().ranges().get(0).first();
  }

  boolean isShown() {
    return this == SHOWN_BY_CLEANER || this == SHOWN_BY_OUTAGES;
  }

  LifeEvent event() {
    return isShown() ? LifeEvent.CRASH_RECOVERY : LifeEvent.AWAY;
  }

  /** Both causes if the files fit both; otherwise none. */
  List<Reading> readings(FindingKind kind, String replica) {
    return this != POSSIBLE
        ? List.of()
        : List.of(
            new Reading(kind, List.of(replica + " never received the marker")),
            new Reading(
                    kind,
                    List.of(
                        replica
                            + " received the marker and compacted it away, and replayed that segment after a crash"))
                .by(LifeEvent.CRASH_RECOVERY, List.of()));
  }

  /** The last step of the proof: why the transaction is open although it has ended. */
  String reason(InheritedLoss loss, String replica) {
    String replayed =
        "after a crash it replayed a segment from which it had compacted the marker away";
    return switch (this) {
      case RULED_OUT ->
          loss.open().hasData()
              ? "Either it missed the marker or an old cleaner removed that"
              : "It never received the marker";
      case POSSIBLE -> "Either it missed the marker, or " + replayed;
      case SHOWN_BY_CLEANER ->
          "The cleaner of %s has passed the transaction, so the transaction had ended there, and %s"
              .formatted(replica, replayed);
      case SHOWN_BY_OUTAGES ->
          "It had no outage in which it can have missed the marker, so " + replayed;
    };
  }
}
