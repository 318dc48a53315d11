package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.cli.compare.summary.IncidentHistory;
import org.logdiff.cli.compare.summary.LossRows;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PlanList;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Summary;

/** What a reader sees without scrolling: the present, the picture of the replicas, and the plan. */
final class FirstScreen {
  /** The sections below list all. */
  private static final int MOST_OPEN = 8;

  private final HtmlWriter html;
  private final AskedKeyLines askedKeys;
  private final GivenInputs inputs;

  FirstScreen(HtmlWriter html, AskedKeyLines askedKeys, GivenInputs inputs) {
    this.inputs = inputs;
    this.html = html;
    this.askedKeys = askedKeys;
  }

  /**
   * Writes it.
   *
   * @param pictured the first partition of the page; null for no picture
   */
  void write(
      Summary summary,
      LossRows losses,
      PartitionSummary pictured,
      FindingsByCause findings,
      IncidentHistory history,
      Plan plan)
      throws IOException {
    html.begin("section", "class", plan.steps().isEmpty() ? "opening" : "opening with-plan");
    html.begin("div", "class", "present");
    for (LossRows.OfReplica list : losses.lists()) {
      losses(list);
    }
    if (losses.rest().isPresent()) {
      html.note(losses.rest().get());
    }
    List<Summary.Paragraph> paragraphs = summary.paragraphs();
    // The first cause, and the single sentences after it, such as who has read it.
    int above = Math.min(1, paragraphs.size());
    while (above < paragraphs.size() && paragraphs.get(above).points().isEmpty()) {
      above++;
    }
    paragraphs(paragraphs.subList(0, above));
    if (pictured != null && pictured.report().outline() != null) {
      html.element("h2", "The replicas of " + pictured.name());
      new OutlineFigure(html, pictured.report(), findings.of(pictured)).draw();
    }
    HistorySection.write(html, history);
    html.endLine();
    if (!plan.steps().isEmpty()) {
      new PlanList(html, askedKeys, inputs).write(plan);
    }
    html.begin("div", "class", "present");
    paragraphs(paragraphs.subList(above, paragraphs.size()));
    if (!summary.notExamined().open().isEmpty()) {
      html.element("p", "Not examined, which leaves the verdict open:", "class", "warning");
      list(summary.notExamined().open().stream().limit(MOST_OPEN).toList());
    }
    Optional<String> certainty = summary.causes().certainty();
    String notes =
        summary.causes().rest().map(words -> words + " ").orElse("")
            + certainty.map(words -> "How sure: " + words + ". The proof is below.").orElse("");
    if (!notes.isEmpty()) {
      html.element("p", notes, "class", "note");
    }
    html.endLine().endLine();
  }

  private void losses(LossRows.OfReplica list) throws IOException {
    html.element("h2", list.heading()).begin("ul", "class", "losses");
    for (LossRows.Row row : list.rows()) {
      html.begin("li").element("strong", row.missing()).element("p", row.effect()).end();
    }
    html.endLine();
  }

  private void paragraphs(List<Summary.Paragraph> paragraphs) throws IOException {
    for (Summary.Paragraph paragraph : paragraphs) {
      html.prose("p", paragraph.text(), "class", Phrases.name(paragraph.style()));
      list(paragraph.points());
    }
  }

  private void list(List<String> points) throws IOException {
    if (!points.isEmpty()) {
      html.begin("ul");
      for (String point : points) {
        html.prose("li", point);
      }
      html.endLine();
    }
  }
}
