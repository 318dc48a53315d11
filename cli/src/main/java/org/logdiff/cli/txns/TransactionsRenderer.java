package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.Seen;
import org.logdiff.analysis.transaction.listing.Totals;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.Symptom;
import org.logdiff.cli.output.text.Timeouts;
import org.logdiff.format.disk.EvidenceView;

/** The transactions of a replica for people. */
public final class TransactionsRenderer {
  private static final int INDENT = 2;

  private final EvidenceView view;
  private final Paint paint;
  private final Printable printable;
  private final TextLength detail;
  private final int mostEnded;

  /**
   * @param mostEnded how many of the transactions that have ended are listed, the last ones
   */
  public TransactionsRenderer(
      EvidenceView view, Paint paint, Printable printable, TextLength detail, int mostEnded) {
    this.view = view;
    this.paint = paint;
    this.printable = printable;
    this.detail = detail;
    this.mostEnded = mostEnded;
  }

  /**
   * @param filter that the report was asked for with
   */
  public void render(Result<TransactionsReport> result, TransactionFilter filter, Appendable out)
      throws IOException {
    TransactionsReport report = result.report();
    Page page = new Page(out, paint, printable);
    if (report.replica().isPresent()) {
      title(report, page);
    }
    if (report.replica().isPresent() && detail != TextLength.QUIET) {
      if (detail == TextLength.VERBOSE) {
        replica(report.replica().get(), page);
      }
      totals(report, page);
      new LostMarkerSection(report.fates().lostMarkers()).render(page, Math.max(1, mostEnded));
      new StuckLsoSection(page).render(report, detail);
      new TransactionRemarks(page).render(report, detail);
      transactions(report, filter, page);
      if (report.transactions().stream().anyMatch(TransactionsRenderer::mayHideMarker)) {
        page.paragraph(
            INDENT,
            "If this replica missed a marker, these outcomes are wrong. To check that, give txns the log dirs of all brokers.");
      }
      new TimeoutSection(page, FetchedReplica.isIn(view, report.replica().get().directory()))
          .render(report.fates().aborts(), detail == TextLength.VERBOSE ? mostEnded : 1);
      new PlanSection(page).render(result.plan(), detail);
    }
    new NotExaminedSection(page, "what is listed may be wrong")
        .render(report.notExamined(), detail);
  }

  private static void title(TransactionsReport report, Page page) throws IOException {
    ListedReplica replica = report.replica().orElseThrow();
    long open = report.totals().orElseThrow().open();
    String lost = new LostMarkerSection(report.fates().lostMarkers()).headline();
    page.heading(
        0,
        !lost.isEmpty() ? Style.BAD : open == 0 ? Style.STRONG : Style.WARNING,
        lost
            + report.partition().orElseThrow()
            + " on "
            + replica.name()
            + ": "
            + (open == 0
                ? "no transaction is open."
                : Figures.count(open, "transaction is open.", "transactions are open."))
            + consequence(report)
            + Timeouts.headline(report.fates().open()));
  }

  private static String consequence(TransactionsReport report) {
    if (report.standstill().isEmpty()) {
      return "";
    }
    ListedReplica replica = report.replica().orElseThrow();
    Optional<Outlook> stuck =
        report.fates().open().stream()
            .filter(Outlook::isStuck)
            .min(Comparator.comparing(Outlook::waiting));
    if (stuck.isEmpty()) {
      return " Consumers with read_committed wait at offset "
          + replica.lastStableOffset()
          + " until the oldest ends.";
    }
    Symptom symptom = Symptom.in(report.partition().orElseThrow(), Symptom.STUCK);
    return " The one at offset %d %s. If %s is the leader, %s."
        .formatted(
            stuck.get().data().firstOffset(),
            (stuck.get().isOnlyLikely() ? "most likely " : "") + prospect(stuck.get()),
            replica.name(),
            symptom.words());
  }

  private static String prospect(Outlook stuck) {
    if (stuck.waiting() == Outlook.Waiting.OVERDUE) {
      return "is overdue";
    }
    if (stuck.isJoined()) {
      return "will get the outcome of its producer's later transaction";
    }
    return stuck.waitsForIsr() ? "cannot end until the ISR is restored" : "will not end by itself";
  }

  private static void replica(ListedReplica replica, Page page) throws IOException {
    page.path(INDENT, "", replica.directory().toString());
    page.paragraph(
        INDENT,
        replica.nodeId().map(id -> "node.id " + id + ", ").orElse("")
            + (replica.remoteStartOffset().isPresent()
                ? "tiered storage, log start offset "
                    + replica.remoteStartOffset().getAsLong()
                    + ", local log start offset "
                : "log start offset ")
            + replica.logStartOffset()
            + ", last stable offset "
            + replica.lastStableOffset()
            + ", log end offset "
            + replica.logEndOffset()
            + (replica.storedHighWatermark().isPresent()
                ? ", checkpointed high watermark " + replica.storedHighWatermark().getAsLong()
                : "")
            + ", "
            + Figures.count(replica.bytes(), "byte"));
  }

  private void totals(TransactionsReport report, Page page) throws IOException {
    Totals totals = report.totals().orElseThrow();
    OptionalLong stop = report.replica().orElseThrow().consumersStopAt();
    page.paragraph(
        INDENT,
        "Transactions in the log: %d committed, %d aborted, %d open."
            .formatted(totals.committed(), totals.aborted(), totals.open()));
    if (detail == TextLength.VERBOSE) {
      page.paragraph(
          INDENT,
          "It also has %s without data and %s."
              .formatted(
                  Figures.count(totals.loneMarkers(), "transaction marker"),
                  Figures.count(
                      totals.emptyControlBatches(),
                      "empty control batch",
                      "empty control batches")));
      Seen all = totals.all();
      page.paragraph(
          INDENT,
          "With this replica as the leader, read_uncommitted consumers get %s and read_committed consumers %d."
              .formatted(Figures.count(all.readUncommitted(), "record"), all.readCommitted()));
    }
    if (stop.isPresent()) {
      page.paragraph(
          INDENT, "All consumers stop at offset " + stop.getAsLong() + ", which cannot be read.");
    }
  }

  private void transactions(TransactionsReport report, TransactionFilter filter, Page page)
      throws IOException {
    page.blank();
    String which = which(filter);
    List<ListedTransaction> all = report.transactions();
    long ended = all.stream().filter(each -> each.outcome() != Outcome.OPEN).count();
    // Those that have ended come first, by their ends.
    int skipped = (int) Math.max(0, ended - mostEnded);
    long notListed = report.notListed() + skipped;
    if (all.isEmpty() && notListed == 0) {
      page.paragraph(INDENT, "No transactions" + which + ".");
    }
    if (!all.isEmpty()) {
      new TransactionLines(page, all.subList(skipped, all.size()), report.fates(), detail).render();
    }
    if (notListed > 0) {
      page.paragraph(
          INDENT,
          "Not listed: "
              + Figures.count(
                  notListed, "transaction that ended earlier", "transactions that ended earlier")
              + which
              + ". --limit N lists more.");
    }
  }

  private static String which(TransactionFilter filter) {
    List<String> words = new ArrayList<>();
    if (filter.open() || filter.aborted()) {
      words.add(
          filter.open() && filter.aborted()
              ? "open or aborted"
              : filter.open() ? "open" : "aborted");
    }
    String outcome = words.isEmpty() ? "" : " that are " + words.get(0);
    return outcome
        + (filter.producerId().isPresent()
            ? " of producer " + filter.producerId().getAsLong()
            : "");
  }

  /** Whether some offset between its first record and its marker is none of its own records. */
  private static boolean mayHideMarker(ListedTransaction transaction) {
    return transaction
        .data()
        .flatMap(data ->
            transaction.end().filter(end -> end.offset() - data.firstOffset() > data.records()))
        .isPresent();
  }
}
