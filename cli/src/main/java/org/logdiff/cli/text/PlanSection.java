package org.logdiff.cli.text;

import java.io.IOException;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.console.Paint.Style;

/** What to do about a partition as a whole, with commands to paste. */
final class PlanSection {
  private final Page page;

  private final SharedPlans plans = new SharedPlans();

  PlanSection(Page page) {
    this.page = page;
  }

  void render(PartitionReport report, OverallRemedy remedy) throws IOException {
    String partition = report.partition();
    page.blank();
    page.heading(0, Style.STRONG, "What to do about " + partition);
    page.paragraph(2, remedy.truth());
    String same = plans.toldBefore(report, remedy).orElse(null);
    if (same != null) {
      page.paragraph(
          2,
          "The steps are those for "
              + same
              + " above, with "
              + partition
              + " and its topic in its place.");
      return;
    }
    for (OverallRemedy.Action action : remedy.actions()) {
      page.blank();
      page.heading(2, Style.STRONG, action.title());
      int number = 1;
      for (OverallRemedy.Step step : action.steps()) {
        page.item(4, number++ + ". ", step.text());
        if (step.command() != null) {
          page.command(7, step.command());
        }
      }
      page.item(4, "Risk: ", action.risk());
    }
  }
}
