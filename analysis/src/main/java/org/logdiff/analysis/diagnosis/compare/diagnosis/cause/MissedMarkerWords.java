package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;

/** The words for a missed marker whose transaction has left no record on the replica. */
public final class MissedMarkerWords {
  public static final String NOT_LOST_WITHOUT_LEADER =
      "no marker was lost while the partition had no leader";

  private MissedMarkerWords() {}

  /**
   * The cause {@link SkippedMarker}, on a replica that has given the transaction the wrong outcome.
   */
  public static Reading lostWithoutLeader(String replica, boolean isCommit) {
    return new Reading(
            isCommit ? FindingKind.LOST_COMMIT_MARKER : FindingKind.LOST_ABORT_MARKER,
            replica,
            List.of(
                "all replicas lost %s marker while the partition had no leader (KAFKA-20734, or a power failure), and %s has not %s that transaction"
                    .formatted(
                        isCommit ? "a COMMIT" : "an ABORT",
                        replica,
                        isCommit ? "committed" : "aborted")))
        .by(LifeEvent.NO_LEADER, List.of());
  }

  /**
   * The tombstone was received, and went as aborted.
   *
   * @param commits of which one was missed, if so
   */
  public static Reading deletedByMissed(List<MissedEnd> commits) {
    return new Reading(
        FindingKind.LOST_COMMIT_MARKER,
        null,
        List.of(
            "the COMMIT of the tombstone's transaction was not received, and the cleaner removed it"
                + " as aborted: a transaction of "
                + oneOf(commits, "aborted", "; or of ")),
        faultsOf(commits));
  }

  /**
   * The replica took an aborted record for committed.
   *
   * @param aborts of which it missed one, if so; as many as are looked for stand for any
   */
  public static Reading misled(PartitionContext context, List<MissedEnd> aborts) {
    String replica = context.name(aborts.get(0).replica());
    return new Reading(
        FindingKind.LOST_ABORT_MARKER,
        replica,
        List.of(
            replica
                + " received a record of the key and not the ABORT of its transaction, and the"
                + " cleaner let it supersede the value: one from "
                + oneOf(aborts, "committed", "; or from ")),
        faultsOf(aborts));
  }

  /** The transactions of which one was ended otherwise on the replica, as many as are named. */
  private static String oneOf(List<MissedEnd> ends, String outcome, String or) {
    boolean isCut = ends.size() == KeyEvaluation.MISSED_ENDS;
    return ends.stream()
            .limit(KeyEvaluation.MISSED_ENDS - 1)
            .map(missed ->
                "producer "
                    + missed.producerId()
                    + " below "
                    + missed.before()
                    + ", which "
                    + (missed.wrongEndOffset() < 0
                        ? "a marker that has been removed since"
                        : "the marker at offset " + missed.wrongEndOffset())
                    + " "
                    + outcome
                    + " there instead")
            .collect(Collectors.joining(or))
        + (isCut ? "; or of another producer" : "");
  }

  /** The last of as many as are looked for stands for any producer's. */
  private static List<Fault> faultsOf(List<MissedEnd> ends) {
    return IntStream.range(0, ends.size())
        .mapToObj(i ->
            new Fault(
                LifeEvent.MISLED_CLEANER,
                i == KeyEvaluation.MISSED_ENDS - 1 ? null : ends.get(i).producerId(),
                List.of(
                    new OffsetRange(
                        Math.min(ends.get(i).after() + 1, ends.get(i).before()),
                        ends.get(i).before())),
                false,
                List.of()))
        .toList();
  }
}
