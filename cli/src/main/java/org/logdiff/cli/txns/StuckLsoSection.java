package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.SiblingStatement;
import org.logdiff.analysis.transaction.listing.Standstill;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Page;

/** Which transaction holds the last stable offset, what waits behind it, and how it ended. */
final class StuckLsoSection {
  private final Page page;

  StuckLsoSection(Page page) {
    this.page = page;
  }

  void render(TransactionsReport report, TextLength detail) throws IOException {
    if (report.standstill().isEmpty()) {
      return;
    }
    Standstill stuck = report.standstill().get();
    ListedReplica replica = report.replica().orElseThrow();
    page.blank();
    page.heading(
        2,
        Style.WARNING,
        "The last stable offset (LSO) is "
            + (isStuck(report) ? "stuck" : "held")
            + " at "
            + replica.lastStableOffset());
    page.item(2, "- ", waiting(stuck, replica, detail));
    List<Outlook> open = report.fates().open();
    int most = detail == TextLength.VERBOSE ? open.size() : FindingGroup.FEW;
    List<Outlook> shown =
        open.stream().sorted(Comparator.comparing(Outlook::waiting)).limit(most).toList();
    for (Outlook outlook : shown) {
      page.item(2, "- ", OutlookWords.holder(outlook) + " " + OutlookWords.waiting(outlook));
      if (detail == TextLength.VERBOSE) {
        coordinator(outlook, report);
      }
    }
    if (shown.size() < open.size()) {
      page.item(2, "- ", "and " + (open.size() - shown.size()) + " more: see --verbose.");
    }
    if (open.size() == report.totals().orElseThrow().open()) {
      Optional<String> release = OutlookWords.release(open);
      if (release.isPresent()) {
        page.item(2, "- ", release.get());
      }
    }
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
    if (open.stream().anyMatch(each -> each.isStuck() && !each.waitsForIsr())) {
      page.item(2, "- ", OutlookWords.EXPIRY);
    }
  }

  /** Whether a transaction is known, or likely, not to end by itself. */
  private static boolean isStuck(TransactionsReport report) {
    return report.fates().open().stream().anyMatch(Outlook::isStuck);
  }

  private static String waiting(Standstill stuck, ListedReplica replica, TextLength detail) {
    return Figures.count(stuck.records(), "record is", "records are")
        + " held back"
        + (detail == TextLength.VERBOSE
            ? " (%s, %s, %s, %s)"
                .formatted(
                    Figures.count(replica.logEndOffset() - replica.lastStableOffset(), "offset"),
                    Figures.count(stuck.batches(), "batch", "batches"),
                    Figures.count(stuck.bytes(), "byte"),
                    Figures.count(stuck.endedTransactions(), "completed transaction"))
            : "")
        + (stuck.nextStableOffset() == replica.logEndOffset()
            ? ", up to the log end."
            : ". When the oldest transaction ends, the next one holds the LSO at "
                + stuck.nextStableOffset()
                + ".");
  }

  private void coordinator(Outlook outlook, TransactionsReport report) throws IOException {
    for (CoordinatorStatement known : report.coordinator()) {
      if (known.producerId() == outlook.data().producerId()) {
        List<String> assumptions =
            known.outcome().map(CoordinatorOutcome::assumptions).orElse(List.of());
        page.paragraph(
            4,
            "The coordinator's log ends with the state %s at epoch %d, written at %s; the data has epoch %d.%s"
                .formatted(
                    known.lastEntry().status(),
                    known.lastEntry().producerEpoch(),
                    Times.readable(known.lastEntry().lastUpdateMs()),
                    outlook.data().epoch(),
                    assumptions.isEmpty() || outlook.reason() == Outlook.Reason.LATE_DATA
                        ? ""
                        : " The outcome assumes that "
                            + String.join("; that ", assumptions)
                            + "."));
      }
    }
  }
}
