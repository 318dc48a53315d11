package org.logdiff.cli.text;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.advice.Plans;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Remark;
import org.logdiff.analysis.transaction.listing.SiblingStatement;
import org.logdiff.analysis.transaction.listing.Standstill;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.format.internal.TransactionStatus;

/** Which transaction holds the last stable offset, what waits behind it, and how it ended. */
final class StuckLsoSection {
  private final Page page;

  StuckLsoSection(Page page) {
    this.page = page;
  }

  void render(TransactionsReport report, Detail detail) throws IOException {
    if (report.standstill().isEmpty()) {
      return;
    }
    Standstill stuck = report.standstill().get();
    ListedReplica replica = report.replica().orElseThrow();
    ListedTransaction transaction = stuck.transaction();
    page.blank();
    page.heading(
        2,
        Style.WARNING,
        "The last stable offset (LSO) is "
            + (isStuck(report) ? "stuck" : "held")
            + " at "
            + replica.lastStableOffset());
    page.item(2, "- ", holder(transaction));
    page.item(2, "- ", waiting(stuck, replica, detail));
    page.item(
        2,
        "- ",
        coordinator(
            transaction,
            report.coordinator().stream()
                .filter(statement -> statement.producerId() == transaction.producerId())
                .findFirst(),
            detail));
    if (report.sibling().isPresent()) {
      SiblingStatement sibling = report.sibling().get();
      page.item(
          2,
          "- ",
          sibling.text()
              + (sibling.assumptions().isEmpty()
                  ? "."
                  : ". It belongs to this transaction if "
                      + String.join(", and ", sibling.assumptions())
                      + "."));
    }
  }

  /** Whether it is known that the transaction will not end by itself. */
  static boolean isStuck(TransactionsReport report) {
    return report
        .standstill()
        .map(stuck -> Plans.detailOf(stuck.transaction(), report))
        .filter(known -> known.has(Fact.MARKER_WAS_WRITTEN) || known.has(Fact.DATA_CAME_LATE))
        .isPresent();
  }

  private static String holder(ListedTransaction transaction) {
    ListedTransaction.Data data = transaction.data().orElseThrow();
    return "Producer %d (epoch %d) has a transaction open since offset %d%s."
        .formatted(
            transaction.producerId(),
            data.lastEpoch(),
            data.firstOffset(),
            data.firstTimestampMs() < 0
                ? ""
                : ", written at " + Times.readable(data.firstTimestampMs()));
  }

  private static String waiting(Standstill stuck, ListedReplica replica, Detail detail) {
    return Phrases.count(stuck.records(), "record is", "records are")
        + " held back"
        + (detail == Detail.VERBOSE
            ? " (%s, %s, %s, %s)"
                .formatted(
                    Phrases.count(
                        replica.logEndOffset() - replica.lastStableOffset(), "offset", "offsets"),
                    Phrases.count(stuck.batches(), "batch", "batches"),
                    Phrases.count(stuck.bytes(), "byte", "bytes"),
                    Phrases.count(
                        stuck.endedTransactions(),
                        "completed transaction",
                        "completed transactions"))
            : "")
        + (stuck.nextStableOffset() == replica.logEndOffset()
            ? ", up to the log end."
            : ". After it, the next open transaction holds the LSO at "
                + stuck.nextStableOffset()
                + ".");
  }

  private static String coordinator(
      ListedTransaction transaction, Optional<CoordinatorStatement> statement, Detail detail) {
    if (statement.isEmpty()) {
      return "These log dirs have no __transaction_state entry for producer "
          + transaction.producerId()
          + ", so the coordinator's view is unknown.";
    }
    CoordinatorStatement known = statement.get();
    String who =
        "The transaction coordinator's log (transactional.id "
            + known.lastEntry().transactionalId()
            + ") ";
    if (known.outcome().isPresent()) {
      return who
          + (markerBeforeData(transaction, statement).isPresent()
              ? "says that the producer's last transaction was "
              : "says that it was ")
          + (known.outcome().get().isCommit() ? "committed" : "aborted")
          + known
              .outcome()
              .get()
              .markerTime()
              .map(time -> " at " + Times.readable(time.decidedMs()))
              .orElse("")
          + markerBeforeData(transaction, statement)
              .map(
                  offset ->
                      ". That marker is at offset "
                          + offset
                          + ", and this data arrived after it (KAFKA-12671), so no marker will come for it.")
              .orElse(
                  ". This replica lacks that marker"
                      + (known.outcome().get().assumptions().isEmpty()
                          ? "."
                          : detail != Detail.VERBOSE
                              ? ", under assumptions that --verbose lists."
                              : ". This assumes that "
                                  + String.join("; that ", known.outcome().get().assumptions())
                                  + "."));
    }
    return who
        + "ends with the state "
        + known.lastEntry().status()
        + " at epoch "
        + known.lastEntry().producerEpoch()
        + ", written at "
        + Times.readable(known.lastEntry().lastUpdateMs())
        + (known.isEpochOver(transaction)
            ? ". So this transaction has ended, and this replica lacks its marker. The entry does not show whether it was a COMMIT or an ABORT."
            : known.lastEntry().status() == TransactionStatus.ONGOING
                ? "."
                : ". The coordinator will not end this transaction.");
  }

  /** Where the end of a transaction is whose data came too late. */
  private static Optional<Long> markerBeforeData(
      ListedTransaction transaction, Optional<CoordinatorStatement> statement) {
    return transaction.remarks().stream()
        .filter(remark -> remark.kind() == Remark.Kind.LATE_DATA)
        .map(Remark::offset)
        .findFirst()
        .or(() -> statement.flatMap(CoordinatorStatement::markerBeforeData));
  }
}
