package org.logdiff.cli.risk;

import java.io.IOException;
import java.util.Comparator;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.SummaryText;

/** What is about to be lost, for people: one screen, or that and each partition. */
public final class RiskRenderer {
  private static final Comparator<PartitionRisk> WORST_FIRST =
      Comparator.comparing((PartitionRisk risk) -> risk.errorsElsewhere() == 0)
          .thenComparing(PartitionRisk::answer)
          .thenComparingLong(risk ->
              risk.atRisk().stream()
                  .mapToLong(RecordAtRisk::earliestRemovalMs)
                  .min()
                  .orElse(Long.MAX_VALUE));

  private final Paint paint;
  private final Printable printable;
  private final KeyDisclosure keys;
  private final TextLength detail;

  public RiskRenderer(Paint paint, Printable printable, KeyDisclosure keys, TextLength detail) {
    this.paint = paint;
    this.printable = printable;
    this.keys = keys;
    this.detail = detail;
  }

  public void render(Result<RiskReport> result, Appendable out) throws IOException {
    RiskReport report = result.report();
    Page page = new Page(out, paint, printable);
    SummaryText screen = new SummaryText(page, detail);
    screen.render(RiskSummary.of(result, detail), result.plan());
    if (detail != TextLength.VERBOSE) {
      return;
    }
    page.blank();
    RiskSection sections = new RiskSection(page, new KeyLine(printable, keys), report.atMs());
    boolean several = report.partitions().size() > 1;
    for (PartitionRisk partition : report.partitions().stream().sorted(WORST_FIRST).toList()) {
      if (several && hasNothingToTell(partition)) {
        sections.renderInShort(partition);
      } else {
        sections.renderInFull(partition);
      }
    }
    new NotExaminedSection(page).render(report.notExamined());
    screen.failures(report.failures());
  }

  private static boolean hasNothingToTell(PartitionRisk partition) {
    return partition.answer() == PartitionRisk.Answer.NOT_AT_RISK
        && partition.errorsElsewhere() == 0
        && partition.kept().isEmpty()
        && partition.findings().isEmpty();
  }
}
