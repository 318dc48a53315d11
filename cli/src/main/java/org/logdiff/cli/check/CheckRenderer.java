package org.logdiff.cli.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.ReplicaTable;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.Summary.Paragraph;
import org.logdiff.cli.output.text.SummaryText;

/** A check for people: one screen; or that, a line for each replica that is OK, and the proof. */
public final class CheckRenderer {
  private final Paint paint;
  private final Printable printable;
  private final TextLength detail;

  public CheckRenderer(Paint paint, Printable printable, TextLength detail) {
    this.paint = paint;
    this.printable = printable;
    this.detail = detail;
  }

  public void render(Result<CheckReport> result, Appendable out) throws IOException {
    CheckReport report = result.report();
    Page page = new Page(out, paint, printable);
    SummaryText screen = new SummaryText(page, detail);
    screen.render(summary(report), result.plan());
    if (detail == TextLength.VERBOSE) {
      page.blank();
      proof(report, page);
      screen.failures(report.failures());
    }
  }

  private static Summary summary(CheckReport report) {
    List<PlacedFinding> findings = new ArrayList<>();
    NotExaminedLines gaps = new NotExaminedLines().add(report.notExamined());
    report
        .logDirs()
        .forEach(logDir -> findings.addAll(PlacedFinding.of(null, logDir.findings(), null)));
    for (CheckedPartition partition : report.partitions()) {
      findings.addAll(PlacedFinding.of(partition.partition(), partition.findings(), null));
      gaps.add(partition.partition(), partition.notExamined());
    }
    Causes causes = new Causes(findings);
    List<Finding> all = findings.stream().map(PlacedFinding::finding).toList();
    boolean hasErrors = causes.errors() > 0;
    boolean isOpen = !gaps.open().isEmpty() || !report.failures().isEmpty();
    List<Paragraph> paragraphs = new ArrayList<>(causes.paragraphs(true, true));
    long unlisted =
        report.partitions().stream().mapToLong(CheckedPartition::findingsNotListed).sum();
    if (unlisted > 0) {
      paragraphs.add(
          new Paragraph(
              Figures.count(unlisted, "more finding is", "more findings are") + " not listed."));
    }
    String tally =
        Phrases.tally(all.stream().filter(each -> each.severity() != Severity.INFO).toList());
    return new Summary(
        hasErrors ? Style.BAD : isOpen || causes.hasErrorsOrWarnings() ? Style.WARNING : Style.GOOD,
        "Verdict: "
            + (hasErrors
                ? tally
                : (isOpen
                        ? "undetermined"
                        : NotExaminedLines.countKnown(report.notExamined())
                            ? "no new errors"
                            : "no errors")
                    + (tally.isEmpty() ? "" : ", " + tally))
            + "."
            + causes.consequence(),
        List.of(
            "Checked "
                + Figures.count(report.partitions().size(), "replica")
                + " ("
                + depth(report.level())
                + "), without comparing brokers."
                + (report.level() == CheckLevel.QUICK
                    ? " --quick does not verify the records' checksums, or look for values that outlive their tombstones."
                    : "")),
        paragraphs,
        causes,
        report.failures(),
        gaps);
  }

  private void proof(CheckReport report, Page page) throws IOException {
    FindingSection findings =
        new FindingSection(page, new KeyLine(printable, KeyDisclosure.of(false)));
    for (CheckedLogDir logDir : report.logDirs()) {
      if (!logDir.findings().isEmpty()) {
        page.blank();
        page.heading(
            0,
            style(logDir.findings()),
            "log dir " + logDir.name() + ": " + Phrases.tally(logDir.findings()));
        page.path(2, "", logDir.path().toString());
        for (Finding finding : logDir.findings()) {
          findings.render(finding);
        }
        page.blank();
      }
    }
    for (CheckedPartition partition : report.partitions()) {
      render(partition, page, findings);
    }
    new NotExaminedSection(page).render(report.notExamined());
    conclude(report, page);
  }

  private static void render(CheckedPartition partition, Page page, FindingSection findings)
      throws IOException {
    if (partition.findings().isEmpty()) {
      boolean isOpen = partition.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
      page.heading(
          0,
          isOpen ? Style.WARNING : Style.GOOD,
          title(partition) + (isOpen ? "undetermined" : "OK") + "; " + extent(partition.replica()));
      new NotExaminedSection(page).renderBelow(partition.notExamined());
      return;
    }
    page.blank();
    page.heading(
        0, style(partition.findings()), title(partition) + Phrases.tally(partition.findings()));
    if (partition.topicId() != null) {
      page.paragraph(2, "topic id " + partition.topicId());
    }
    page.blank();
    new ReplicaTable(page, List.of(partition.replica())).render();
    for (Finding finding : partition.findings()) {
      findings.render(finding);
    }
    if (partition.findingsNotListed() > 0) {
      page.blank();
      page.paragraph(
          0,
          Figures.count(partition.findingsNotListed(), "more finding is", "more findings are")
              + " not listed.");
    }
    new NotExaminedSection(page).render(partition.notExamined());
    page.blank();
  }

  private static String title(CheckedPartition partition) {
    return partition.partition()
        + (partition.replica() == null ? "" : " on " + partition.replica().name())
        + ": ";
  }

  private static String extent(ReplicaSummary replica) {
    if (replica == null) {
      return "could not be opened";
    }
    return (replica.logEndOffset() > replica.logStartOffset()
            ? (replica.remoteStartOffset() == null ? "offsets " : "local offsets ")
                + replica.logStartOffset()
                + " to "
                + (replica.logEndOffset() - 1)
            : "empty")
        + ", "
        + Figures.count(replica.segments(), "segment")
        + ", "
        + Figures.count(replica.bytes(), "byte");
  }

  private static Style style(List<Finding> findings) {
    return Phrases.style(
        findings.stream().map(Finding::severity).min(Severity::compareTo).orElse(Severity.INFO));
  }

  private static void conclude(CheckReport report, Page page) throws IOException {
    List<Finding> all = new ArrayList<>();
    report.logDirs().forEach(logDir -> all.addAll(logDir.findings()));
    report.partitions().forEach(partition -> all.addAll(partition.findings()));
    long withoutFindings = report.partitions().stream().filter(p -> p.findings().isEmpty()).count();
    page.blank();
    page.heading(
        0,
        all.isEmpty() ? Style.GOOD : style(all),
        Figures.count(report.partitions().size(), "replica")
            + " checked, "
            + depth(report.level())
            + ": "
            + withoutFindings
            + " without findings; "
            + (all.isEmpty() ? "no findings" : Phrases.tally(all))
            + ".");
  }

  private static String depth(CheckLevel level) {
    return switch (level) {
      case QUICK -> "headers and small files only";
      case NORMAL -> "every record";
      case DEEP -> "every record and the payloads of internal topics";
    };
  }
}
