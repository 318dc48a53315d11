package org.logdiff.cli.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.start.LoadedLog;
import org.logdiff.analysis.start.StartReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.key.KeyDisclosure;

/** A replayed start for people: the answer, what goes wrong, then what else the broker changes. */
public final class StartRenderer {
  private final Paint paint;
  private final Printable printable;

  public StartRenderer(Paint paint, Printable printable) {
    this.paint = paint;
    this.printable = printable;
  }

  public void render(StartReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    FindingSection findings =
        new FindingSection(page, new KeyLine(printable, KeyDisclosure.of(false)));
    boolean isOpen =
        !report.failures().isEmpty()
            || report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
    for (StartReport.StartedBroker broker : report.brokers()) {
      page.blank();
      answer(broker, isOpen, page);
      for (Finding finding : broker.findings()) {
        findings.render(finding);
      }
      changes(broker.logs(), page);
    }
    new NotExaminedSection(page).render(report.notExamined());
  }

  private static void answer(StartReport.StartedBroker broker, boolean isOpen, Page page)
      throws IOException {
    String tally = broker.findings().isEmpty() ? "" : ", " + Phrases.tally(broker.findings());
    if (broker.findings().stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
      page.heading(0, Style.BAD, broker.name() + ": DO NOT START" + tally);
    } else {
      page.heading(
          0,
          isOpen ? Style.WARNING : Style.GOOD,
          broker.name() + (isOpen ? ": undetermined" : ": safe to start") + tally);
    }
    page.paragraph(
        2,
        broker.processStarts()
            ? "The process starts and loads " + Phrases.count(broker.logs().size(), "log.", "logs.")
            : "The process ends while it starts.");
    for (StartReport.StartedLogDir logDir : broker.logDirs()) {
      page.paragraph(
          2,
          logDir.path()
              + (logDir.wasCleanShutdown()
                  ? ": clean shutdown"
                  : ": no clean shutdown, so logs are recovered")
              + (logDir.goesOffline() ? "; goes offline" : ""));
    }
  }

  private static void changes(List<LoadedLog> logs, Page page) throws IOException {
    List<LoadedLog> changed = logs.stream().filter(log -> !changesOf(log).isEmpty()).toList();
    if (!changed.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, "What the start changes");
    }
    for (LoadedLog log : changed) {
      page.item(2, "- ", log.directory().getFileName() + ": " + String.join("; ", changesOf(log)));
    }
  }

  private static List<String> changesOf(LoadedLog log) {
    List<String> changes = new ArrayList<>();
    if (log.use() == LoadedLog.Use.RENAMED_TO_STRAY || log.use() == LoadedLog.Use.DELETED) {
      changes.add(Phrases.name(log.use()).replace('_', ' '));
    }
    if (log.segments().stream().anyMatch(segment -> segment.fate() != LoadedLog.Fate.KEPT)) {
      changes.add("truncated; the log ends at " + log.logEndOffset());
    }
    long expired = log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count();
    if (expired > 0) {
      changes.add(
          "retention deletes "
              + expired
              + " of "
              + Phrases.count(log.segments().size(), "segment", "segments")
              + " at once");
    }
    return changes;
  }
}
