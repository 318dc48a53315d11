package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/** The comparison's notes about an open transaction, the same for one replica and for several. */
public final class OpenDataNotes {
  private OpenDataNotes() {}

  /** Present if the evidence cannot distinguish late data from a lost COMMIT. */
  public static Optional<NotExamined> mayHaveLostMarker(String partition, Outlook outlook) {
    if (outlook.reason() != Outlook.Reason.MAY_BE_COMMITTED) {
      return Optional.empty();
    }
    OpenData data = outlook.data();
    return Optional.of(
        LostOnAll.question(
            partition,
            data.producerId(),
            new OffsetRange(data.firstOffset(), Math.max(data.firstOffset(), data.lastOffset())),
            "the data either came after its marker or lost the marker in a change of leader"
                + outlook.testimony().afterClause()));
  }

  /**
   * Present if the marker of a later transaction will decide the records.
   *
   * @param losses those of the partition, which may have asked already
   */
  public static Optional<NotExamined> joined(
      String partition, Outlook outlook, List<LostOnAll> losses) {
    OpenData data = outlook.data();
    boolean isAsked =
        losses.stream()
            .anyMatch(each ->
                each.producerId() == data.producerId()
                    && each.isOpen()
                    && each.question(partition).isPresent());
    if (!(outlook.isJoined() || outlook.mayBeJoined())
        || !outlook.lostOnAll().isEmpty()
        || isAsked) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
            null,
            "the outcome of producer %d's records from offset %d"
                .formatted(data.producerId(), data.firstOffset()),
            outlook.isJoined() || outlook.abortsAtMs() != null
                ? "the records may begin before the coordinator's current transaction, whose marker will decide them too"
                : "the first records may be of an earlier transaction, and the producer's next marker decides them all. An answer needs the producer's current entry in __transaction_state",
            true));
  }

  /** Nobody who looks at the records can see such a transaction. But it may simply be running. */
  public static NotExamined belowLogStart(Outlook outlook) {
    OpenData data = outlook.data();
    return new NotExamined(
        null,
        "whether the open transaction of producer %d will end".formatted(data.producerId()),
        "it begins at offset %d, below the log start, so read_committed consumers get nothing. Ask the running cluster with logdiff txns --open"
            .formatted(data.firstOffset()),
        outlook.isStuck()
            || outlook.isJoined()
            || outlook.reason() == Outlook.Reason.ENDED_AFTER_COPY
            || outlook.reason() == Outlook.Reason.ENTRY_OLDER);
  }
}
