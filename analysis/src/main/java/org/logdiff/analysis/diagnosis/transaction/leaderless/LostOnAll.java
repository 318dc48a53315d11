package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.privacy.Shown;

/**
 * A transaction whose marker is in no replica's log, because the coordinator has skipped it or a
 * new leader has lacked it.
 *
 * @param transactionalId null if unknown
 * @param previousOffset the last offset of the producer's open data before; -1 if there is none
 * @param offsets from the transaction's first record to its last
 * @param isDataGone whether no batch is left, so that the offsets only bound the records
 * @param logStartOffset no consumer gets the records below it, even if a segment still has them
 * @param isCommit the transaction's true outcome; null if unknown
 * @param completedMs when the coordinator completed the transaction; null if unknown
 * @param nextMarker the later marker that has decided the records; null while they are open, and if
 *     it is unknown. Its offset is -1 if it is compacted away too
 * @param cause a sentence
 * @param provisos under which no marker is lost, or one of the other type
 * @param ifLogIsNewer what holds instead if the coordinator's log is known to be newer than the
 *     data; null if the same
 */
public record LostOnAll(
    long producerId,
    String transactionalId,
    long previousOffset,
    OffsetRange offsets,
    boolean isDataGone,
    long logStartOffset,
    Boolean isCommit,
    Long completedMs,
    InterruptedData.Marker nextMarker,
    Doubt doubt,
    LifeEvent event,
    String cause,
    Proof proof,
    Set<Proviso> provisos,
    LostOnAll ifLogIsNewer) {

  /** What remains to be shown. Of open data, {@code OutlookJudge} may have the evidence. */
  public enum Doubt {
    NONE,
    /** The marker may lie beyond the end of the copy. */
    MAY_STILL_COME,
    /** The producer has more open data of the same epoch, which may be of the same transaction. */
    MAY_HAVE_GONE_ON,
    /** The same, but the earlier data fits a transaction that ended in a change of leader. */
    MAY_HAVE_JOINED_NEXT,
    /** The entries are gone that would distinguish the loss from an older client's late data. */
    MAY_BE_LATE_DATA,
    /** The marker is lost only if the coordinator's log shows that one was due. */
    NO_SIGN_OF_LOSS,
    /** The next marker may be the transaction's own, or its own may be compacted away. */
    MAY_HAVE_HAD_MARKER,
    /**
     * The only given replica serves the right outcome, but may have missed a marker that others
     * got.
     */
    MAY_HAVE_MISSED_MARKER,
    /** The transaction may have added the partition, and written nothing. */
    MAY_HAVE_HAD_NO_DATA,
    /** The records are deleted, and no marker is known to have ended them before. */
    NEXT_MARKER_IS_UNKNOWN
  }

  /**
   * How the loss is known.
   *
   * @param assumesNoOtherReplica whether a further replica could show that compaction is the cause
   */
  public record Proof(
      List<Step> steps,
      List<String> assumptions,
      boolean assumesNoOtherReplica,
      List<Exhibit> exhibits,
      List<FindingDetail.Citation> citations,
      Testimony testimony) {}

  public boolean isProven() {
    return doubt == Doubt.NONE;
  }

  public LostOnAll withOutcome(Boolean outcome) {
    return with(outcome, provisos, ifLogIsNewer);
  }

  /** Whether the loss is only the most likely answer. */
  public boolean isOnlyLikely() {
    return !provisos.isEmpty();
  }

  public LostOnAll and(Set<Proviso> more) {
    return with(
        isCommit,
        Stream.concat(provisos.stream(), more.stream()).collect(Collectors.toUnmodifiableSet()),
        ifLogIsNewer);
  }

  public LostOnAll without(Predicate<Proviso> isRuledOut) {
    return with(
        isCommit,
        provisos.stream().filter(isRuledOut.negate()).collect(Collectors.toUnmodifiableSet()),
        ifLogIsNewer);
  }

  LostOnAll orIfLogIsNewer(LostOnAll other) {
    return with(isCommit, provisos, other);
  }

  private LostOnAll with(Boolean outcome, Set<Proviso> remaining, LostOnAll other) {
    return new LostOnAll(
        producerId,
        transactionalId,
        previousOffset,
        offsets,
        isDataGone,
        logStartOffset,
        outcome,
        completedMs,
        nextMarker,
        doubt,
        event,
        cause,
        proof,
        remaining,
        other);
  }

  /** Whether the loss that another replica shows is of the same transaction. */
  public boolean isSame(LostOnAll other) {
    return producerId == other.producerId && other.offsets.contains(offsets.last());
  }

  public boolean isOpen() {
    return nextMarker == null && !isDataGone;
  }

  /** Whether another loss of the producer is what this mere question about a gap asks for. */
  boolean isAnsweredBy(LostOnAll other) {
    return isDataGone
        && !isProven()
        && ((nextMarker == null && other.isOpen())
            || (other.isProven() && completedMs.equals(other.completedMs)));
  }

  /** Whether retention or DeleteRecords has passed all the records. */
  public boolean isBelowLogStart() {
    return offsets.last() < logStartOffset;
  }

  /** Whether only the log start offset, which keeps moving, bounds the transaction's offsets. */
  public boolean hasNoPlaceInLog() {
    return isDataGone && isBelowLogStart() && (nextMarker == null || nextMarker.offset() < 0);
  }

  /** Whether the later marker has the type of the lost one. */
  public boolean isHarmless() {
    return nextMarker != null && Boolean.valueOf(nextMarker.isCommit()).equals(isCommit);
  }

  /** The same, or only a veto leaves that open for a marker that this replica may have missed. */
  public boolean mayBeHarmless() {
    return isHarmless() || (doubt == Doubt.MAY_HAVE_MISSED_MARKER && proof.testimony().isVetoed());
  }

  /**
   * Whether a marker of the other type can have ended the records on some replica, before the next
   * marker that is still there.
   *
   * @param missing the offsets at which a log has no batch
   */
  public boolean mayHaveEndedIn(OffsetRanges missing) {
    return missing.intersects(offsets.last() + 1, nextMarker.offset());
  }

  /** The outcome by which every replica serves the records, and compacts them. */
  public Outcomes.Outcome served() {
    return isOpen()
        ? Outcomes.Outcome.OPEN
        : nextMarker.isCommit() ? Outcomes.Outcome.COMMITTED : Outcomes.Outcome.ABORTED;
  }

  /** The missing marker, as a clause. */
  public String summary() {
    return "all replicas lack the %s marker for %s, producer %d%s"
        .formatted(
            isCommit == null ? "COMMIT or ABORT" : type(isCommit),
            (isDataGone ? "records that are gone from " : "") + offsetsInWords(),
            producerId,
            Proviso.unless(provisos));
  }

  /** What read_committed consumers get, as a clause. */
  public String effect() {
    if (isDataGone) {
      return "a later %s%s %s its records within %s, which are gone from the log by now"
          .formatted(
              type(nextMarker.isCommit()),
              nextMarker.offset() < 0 ? "" : " at offset " + nextMarker.offset(),
              nextMarker.isCommit() ? "exposed" : "hid",
              offsetsInWords());
    }

    String records =
        "the "
            + (isCommit == null ? "" : isCommit ? "committed " : "aborted ")
            + (offsets.count() == 1 ? "record at " : "records at ")
            + offsetsInWords();
    if (isOpen()) {
      return "the last stable offset is stuck, and the producer's next "
          + (isCommit == null
              ? "marker would decide "
              : isCommit ? "ABORT would hide " : "COMMIT would expose ")
          + records;
    }
    return "a later %s at offset %d%s %s %s"
        .formatted(
            type(nextMarker.isCommit()),
            nextMarker.offset(),
            isCommit == null ? ", which may be the wrong type," : "",
            isBelowLogStart()
                ? (nextMarker.isCommit() ? "exposed" : "hid")
                : (nextMarker.isCommit() ? "gives consumers" : "hides"),
            records + (isBelowLogStart() ? ", now below the log start offset" : ""));
  }

  /**
   * Present if a later marker may have given the records the wrong outcome, and the files cannot
   * show that.
   */
  public Optional<NotExamined> question(String partition) {
    if (doubt == Doubt.MAY_HAVE_JOINED_NEXT) {
      return Optional.of(
          question(
              partition,
              producerId,
              offsets,
              "an earlier transaction may have ended while the partition had no leader (KAFKA-20734), and the producer now has one there. Consumers wait for the next marker. That marker, also the ABORT at a timeout, can give the earlier records the wrong outcome. Export those offsets now with "
                  + exportOptions()
                  + ", and run logdiff again after that marker"
                  + proof.testimony().afterClause()));
    }
    if (isOpen()
        || isProven()
        || (doubt == Doubt.MAY_HAVE_MISSED_MARKER && !proof.testimony().isVetoed())) {
      return Optional.empty();
    }
    String harm =
        nextMarker != null && nextMarker.isCommit()
            ? "aborted records may have been served"
            : "committed records may have been hidden";
    String why =
        switch (doubt) {
          case MAY_BE_LATE_DATA ->
              "its producer epoch ended without a marker in a change of leader, so %s. Give the log dirs of all brokers, with __transaction_state and the metadata log";
          case MAY_HAVE_HAD_NO_DATA ->
              "an ABORT was due while the partition had no leader (KAFKA-20734), so %s. The records are gone. Unless an operator wrote that marker, ask the application's team to check for duplicates";
          case NEXT_MARKER_IS_UNKNOWN ->
              "a COMMIT was due while the partition had no leader (KAFKA-20734), so %s until they were deleted. Unless an operator wrote that marker, ask the application's team to check for missing records";
          default ->
              "a transaction ended at about the time when the partition had no leader (KAFKA-20734), so %s. "
                  + (isDataGone
                      ? "The records are gone. "
                          + (proof.citations().isEmpty()
                              ? "Give the coordinator's server.log to logdiff compare with --broker-logs, to see whether it skipped the marker"
                              : "Unless an operator wrote that marker, ask the application's team to check for missing records")
                      : "Export those offsets with "
                          + exportOptions()
                          + ", and ask the application's team which records were committed");
        };
    return Optional.of(
        question(
            partition, producerId, offsets, why.formatted(harm) + proof.testimony().afterClause()));
  }

  /** A note that leaves the verdict open. */
  public static NotExamined question(
      String partition, long producerId, OffsetRange offsets, String why) {
    return new NotExamined(
        null,
        "whether %s lost a transaction marker of producer %d for %s"
            .formatted(Shown.partition(partition), producerId, inWords(offsets)),
        why,
        true);
  }

  private String exportOptions() {
    return (offsets.first() < logStartOffset ? "--with-deleted " : "")
        + "--isolation read_uncommitted";
  }

  private String offsetsInWords() {
    return inWords(offsets);
  }

  private static String inWords(OffsetRange offsets) {
    return offsets.count() == 1
        ? "offset " + offsets.first()
        : "offsets " + offsets.first() + "-" + offsets.last();
  }

  private static String type(boolean isCommit) {
    return isCommit ? "COMMIT" : "ABORT";
  }
}
