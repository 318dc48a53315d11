package org.logdiff.cli.txns;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.Remark;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Page;

/** What stands out about some transactions, in words. */
final class TransactionRemarks {
  /** More than anybody reads; the JSON has them all. */
  private static final int SHOWN = 20;

  private static final int INDENT = 2;

  private final Page page;

  TransactionRemarks(Page page) {
    this.page = page;
  }

  void render(TransactionsReport report, TextLength detail) throws IOException {
    int most = detail == TextLength.VERBOSE ? SHOWN : FindingGroup.FEW;
    long count = 0;
    for (ListedTransaction transaction : report.transactions()) {
      for (Remark remark : transaction.remarks()) {
        if (isTold(transaction, remark)) {
          if (count == 0) {
            page.blank();
            page.heading(INDENT, Style.STRONG, "What stands out");
          }
          if (count++ < most) {
            page.item(INDENT, "- ", subject(transaction) + ": " + words(transaction, remark) + ".");
          }
        }
      }
    }
    if (count > most) {
      page.item(
          INDENT,
          "- ",
          "and " + (count - most) + " more: see " + (most < SHOWN ? "--verbose" : "--json"));
    }
  }

  /**
   * Empty batches of a transaction that has ended are ordinary, and so is a transaction at the
   * epoch of the marker before it.
   */
  private static boolean isTold(ListedTransaction transaction, Remark remark) {
    return remark.kind() != Remark.Kind.SAME_EPOCH_AS_MARKER
        && (remark.kind() != Remark.Kind.ONLY_EMPTY_BATCHES
            || transaction.outcome() == Outcome.OPEN);
  }

  private static String subject(ListedTransaction transaction) {
    return "Producer "
        + transaction.producerId()
        + transaction.data().map(data -> ", from offset " + data.firstOffset()).orElse("");
  }

  private static String words(ListedTransaction transaction, Remark remark) {
    ListedTransaction.Data data = transaction.data().orElseThrow();
    long offset = remark.offset();
    return switch (remark.kind()) {
      case EMPTY_CONTROL_BATCH ->
          "this replica lacks the transaction marker at offset "
              + offset
              + ". Compaction has left only an empty control batch of that marker, and such a batch ends no transaction";
      case EPOCH_RAISED ->
          "the producer epoch rises at offset "
              + offset
              + " with no marker before it. Either a marker is missing and these are several"
              + " transactions, or the earlier data was appended after its own marker";
      case MARKER_OF_OTHER_EPOCH ->
          "its marker has producer epoch "
              + transaction.end().map(end -> Short.toString(end.producerEpoch())).orElse("-")
              + ", but its data has "
              + data.lastEpoch()
              + ". Either its own marker is missing and this one ended a later transaction, or a"
              + " 4.0.0 broker fenced the producer (KAFKA-19367)";
      case LATE_DATA ->
          "its producer epoch "
              + data.firstEpoch()
              + " is below that of the marker at offset "
              + offset
              + ". The data arrived after its transaction had ended, so no marker will follow";
      case SAME_EPOCH_AS_MARKER ->
          "the producer's marker at offset " + offset + " has the same epoch";
      case ABORTED_BUT_SERVED ->
          "aborted at offset "
              + offset
              + ", but the transaction index does not cover all of it: read_committed consumers get "
              + Figures.count(transaction.seen().readCommitted(), "aborted record");
      case COMMITTED_BUT_HIDDEN ->
          "committed at offset "
              + offset
              + ", but the transaction index lists it as aborted: read_committed consumers get "
              + Figures.count(transaction.seen().readCommitted(), "record")
              + " of "
              + data.records();
      case BEGAN_BELOW_LOG_START ->
          "a producer snapshot shows that it began below the log start offset. It stays open"
              + " although its first records are deleted";
      case ONLY_EMPTY_BATCHES -> "only empty batches of it are left, but they keep it open";
      case DAMAGE_WITHIN ->
          "the log is unreadable from offset " + offset + " on, and its marker may be in that part";
    };
  }
}
