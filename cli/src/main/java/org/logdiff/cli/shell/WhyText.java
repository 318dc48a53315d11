package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.clean.ExplanationSection;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.cleaner.CleanerGrid;
import org.logdiff.cli.output.cleaner.CleanerGridText;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.Page;

/** Why an offset is there or is gone, replica by replica. */
public final class WhyText {
  private static final int FEW = 3;

  private final Page page;

  public WhyText(Appendable out, Paint paint, Printable printable) {
    this.page = new Page(out, paint, printable);
  }

  /** The decisions of all cleaners, side by side. */
  public void table(CleanerGrid grid) throws IOException {
    new CleanerGridText(page, grid).render();
  }

  /** What the rules of the cleaner say. */
  public void replica(String name, CleaningReport report) throws IOException {
    if (report.explanation().isPresent()) {
      new ExplanationSection(page).render(report, name);
    } else {
      page.blank();
      page.heading(0, Style.STRONG, name);
      page.paragraph(2, "Unknown: the log could not be read.");
    }
  }

  /** In place of the cleaners' decisions. */
  void ofFetchedReplicas() throws IOException {
    page.paragraph(
        0,
        "A running broker does not give out its segments and checkpoints, so the cleaners' decisions are known only from the brokers' log dirs.");
  }

  /** What the comparison found about it. */
  void findings(long offset, List<Comparisons.Numbered> findings) throws IOException {
    page.blank();
    page.heading(0, Style.STRONG, "The comparison");
    if (findings.isEmpty()) {
      page.paragraph(2, "found nothing about offset " + offset + ".");
    }
    // A lost tombstone can have been at any of thousands of offsets.
    List<Comparisons.Numbered> naming =
        findings.stream().filter(each -> Comparisons.names(each.finding(), offset)).toList();
    List<Comparisons.Numbered> listed =
        naming.isEmpty() ? findings.stream().limit(FEW).toList() : naming;
    for (Comparisons.Numbered numbered : listed) {
      page.item(
          2,
          numbered.label().toLowerCase(Locale.ROOT),
          FindingSection.title(numbered.finding())
              + ": "
              + FindingCertainty.summaryOf(numbered.finding()));
    }
    if (listed.size() < findings.size()) {
      page.paragraph(
          2,
          Figures.count(findings.size() - listed.size(), "more finding has", "more findings have")
              + " a range that includes this offset. 'findings' lists them.");
    }
  }
}
