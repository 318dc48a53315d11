package org.logdiff.cli.clean;

import java.io.IOException;
import java.util.Map;
import org.logdiff.analysis.diagnosis.cleaner.BatchCase;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.KeptFor;
import org.logdiff.analysis.diagnosis.cleaner.ListedBatch;
import org.logdiff.analysis.diagnosis.cleaner.PassListener.BatchDecision;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** The decision on each batch and record, with its reason, a line each. */
final class CleaningDecisions {
  private static final int INDENT = 2;

  private final Page page;
  private final Map<Long, String> keys;

  CleaningDecisions(Page page, Map<Long, String> keys) {
    this.keys = keys;
    this.page = page;
  }

  /** Nothing if none are listed. */
  void render(CleaningReport report) throws IOException {
    if (report.listed().isEmpty()) {
      return;
    }
    page.blank();
    page.heading(0, Style.STRONG, "Decisions of pass 1");
    for (ListedBatch batch : report.listed()) {
      batch(batch.decision());
      for (ListedBatch.ListedRecord record : batch.records()) {
        record(record, report.hasExpired(record.offset()));
      }
    }
    if (report.notListed() > 0) {
      page.paragraph(
          INDENT,
          Figures.count(report.notListed(), "more record is", "more records are")
              + " not listed: raise --limit.");
    }
  }

  private void batch(BatchDecision decision) throws IOException {
    page.item(
        INDENT,
        decision.header().baseOffset() + "-" + decision.header().lastOffset() + " ",
        (decision.header().isControl() ? "control" : "data")
            + " batch: "
            + Phrases.name(decision.fate())
            + (decision.row() == BatchCase.B ? "" : " (" + decision.row().words() + ")")
            + (decision.keptFor() == KeptFor.NOTHING
                ? ""
                : "; kept because " + decision.keptFor().words()));
  }

  private void record(ListedBatch.ListedRecord record, boolean hasExpired) throws IOException {
    page.item(
        2 * INDENT,
        record.offset() + " ",
        (keys.containsKey(record.offset()) ? "key " + keys.get(record.offset()) + ", " : "")
            + (record.row().keeps() ? "kept: " : "removed: ")
            + record.row().words()
            + (record.latestOffset() > record.offset()
                ? " (offset " + record.latestOffset() + ")"
                : "")
            + (hasExpired && record.row().keeps() ? ", but retention deletes it" : ""));
  }
}
