package org.logdiff.cli.clean;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.Explanation;
import org.logdiff.analysis.diagnosis.cleaner.OffsetPlace;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.index.AbortedTxn;

/** Why an offset within the log has no record, as far as the log still shows it. In words. */
final class AbsentRecord {
  private AbsentRecord() {}

  /** What the log has at an offset that no pass comes to. */
  static String orPresent(CleaningReport report) {
    Explanation explanation = report.explanation().orElseThrow();
    OffsetPlace place = explanation.place().orElseThrow();
    return switch (place.content()) {
      case VALUE -> "It holds a record with a value.";
      case TOMBSTONE -> "It holds a tombstone.";
      case CONTROL_RECORD -> "It holds a control record.";
      case UNREADABLE -> "The bytes at this offset cannot be read.";
      case NOTHING -> place.batch().isPresent() ? within(explanation) : withoutBatch(report);
    };
  }

  /** Of one that a batch covers. */
  static String within(Explanation explanation) {
    RecordBatchHeader batch = explanation.place().orElseThrow().batch().orElseThrow();
    String covered =
        "The batch " + batch.baseOffset() + "-" + batch.lastOffset() + " covers it, but ";
    if (batch.isControl()) {
      return covered
          + "is empty: its transaction marker was removed once no data of the transaction was left and its delete horizon had passed.";
    }
    if (batch.isTransactional() && isAborted(explanation, batch)) {
      return covered + "is empty: its transaction was aborted, so all its records were removed.";
    }
    if (batch.recordsCount() > 0 && !batch.isLegacy() && !batch.hasDeleteHorizon()) {
      return covered
          + "the record was compacted away: a later one had the same key. It was not an expired tombstone, since the batch has no delete horizon (unless a broker before 3.1, which sets none, removed it).";
    }
    return covered
        + "the record was compacted away: a later one had the same key, or it was an expired tombstone.";
  }

  private static boolean isAborted(Explanation explanation, RecordBatchHeader batch) {
    return explanation.abortedAround().stream()
        .anyMatch(aborted -> aborted.producerId() == batch.producerId());
  }

  /** Of one that no batch covers. */
  static String withoutBatch(CleaningReport report) {
    Explanation explanation = report.explanation().orElseThrow();
    OffsetPlace place = explanation.place().orElseThrow();
    if (place.content() == OffsetPlace.Content.UNREADABLE) {
      return "No readable batch covers it. It may be in the damaged part of the log.";
    }
    String missing =
        place.missingFrom() == place.missingTo()
            ? "Offset " + place.missingFrom() + " was compacted away"
            : "Offsets " + place.missingFrom() + "-" + place.missingTo() + " were compacted away";
    return missing
        + by(report, explanation.offset())
        + " Compaction removes older values of a key, aborted records, and expired tombstones and transaction markers."
        + explanation.abortedAround().stream().findFirst().map(AbsentRecord::aborted).orElse("");
  }

  private static String by(CleaningReport report, long offset) {
    Optional<Long> checkpoint = report.replica().orElseThrow().checkpoint();
    if (checkpoint.isEmpty()) {
      return ", probably on the leader before this replica fetched the log: no cleaner checkpoint was found here.";
    }
    return offset < checkpoint.get()
        ? ", here or on the leader."
        : " on the leader, before this replica fetched the log: the cleaner here has only reached offset "
            + checkpoint.get()
            + ".";
  }

  private static String aborted(AbortedTxn transaction) {
    return " Producer "
        + transaction.producerId()
        + " had an aborted transaction there, from offset "
        + transaction.firstOffset()
        + " to its ABORT marker at "
        + transaction.lastOffset()
        + ".";
  }
}
