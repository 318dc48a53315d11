package org.logdiff.cli.compare.html;

import java.io.IOException;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.summary.CoverageLines;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Phrases;

/** A verdict in one word. */
final class VerdictBadge {
  private VerdictBadge() {}

  static void write(HtmlWriter html, PartitionReport partition) throws IOException {
    html.element(
        "span",
        CoverageLines.verdict(partition),
        "class",
        "badge " + Phrases.name(partition.verdict()));
  }
}
