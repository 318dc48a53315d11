package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.words.Advice;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.PlanWords;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Summary;

/** What a reader sees without scrolling: the present, the picture of the replicas, and the plan. */
public final class FirstScreen {
  /** The sections below list all. */
  private static final int MOST_OPEN = 8;

  private final HtmlWriter html;

  public FirstScreen(HtmlWriter html) {
    this.html = html;
  }

  /**
   * Writes it.
   *
   * @param pictured the first partition of the page; null for no picture
   * @param numbers of that partition's findings on the page
   */
  void write(Summary summary, PartitionReport pictured, List<Integer> numbers, Plan plan)
      throws IOException {
    html.begin("section", "class", plan.steps().isEmpty() ? "opening" : "opening with-plan");
    html.begin("div", "class", "present");
    List<Summary.Paragraph> paragraphs = summary.paragraphs();
    // The first cause, and the single sentences after it, such as who has read it.
    int above = Math.min(1, paragraphs.size());
    while (above < paragraphs.size() && paragraphs.get(above).points().isEmpty()) {
      above++;
    }
    paragraphs(paragraphs.subList(0, above));
    if (pictured != null && pictured.outline() != null) {
      html.element("h2", "The replicas of " + pictured.partition());
      new OutlineFigure(html, pictured).draw(numbers);
    }
    html.endLine();
    if (!plan.steps().isEmpty()) {
      plan(plan);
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

  private void paragraphs(List<Summary.Paragraph> paragraphs) throws IOException {
    for (Summary.Paragraph paragraph : paragraphs) {
      html.element("p", paragraph.text(), "class", Phrases.name(paragraph.style()));
      list(paragraph.points());
    }
  }

  private void list(List<String> points) throws IOException {
    if (!points.isEmpty()) {
      html.begin("ul");
      for (String point : points) {
        html.element("li", point);
      }
      html.endLine();
    }
  }

  /** All titles fit the screen: only the first step with a command is unfolded. */
  public void plan(Plan plan) throws IOException {
    html.begin("div", "class", "plan").element("h2", "What to do").begin("ol");
    boolean isOpen = true;
    for (Plan.Step step : plan.steps()) {
      html.begin("li");
      if (isOpen) {
        html.begin("details", "open", "open");
      } else {
        html.begin("details");
      }
      html.element("summary", PlanWords.title(step));
      for (Action action : step.actions()) {
        Advice advice = PlanWords.of(action);
        advice(step.actions().size() > 1 ? advice.title() : null, advice);
        isOpen &= advice.instructions().stream().allMatch(each -> each.commands().isEmpty());
      }
      for (Action action : step.alternatives()) {
        Advice advice = PlanWords.of(action);
        advice("Or instead, " + PlanWords.asClause(advice.title()), advice);
      }
      html.end().endLine();
    }
    html.end();
    html.begin("p", "class", "note")
        .text("Open a step for its checks and commands. A click selects a whole command.");
    for (Map.Entry<String, String> variable : PlanWords.variables(plan).entrySet()) {
      html.text(" ").element("code", variable.getKey()).text(": " + variable.getValue() + ".");
    }
    html.end().endLine();
  }

  private void advice(String title, Advice advice) throws IOException {
    if (title != null) {
      html.element("h4", title);
    }
    for (Advice.Instruction instruction : advice.instructions()) {
      html.element("p", instruction.text());
      for (Command command : instruction.commands()) {
        html.element("pre", command.text(), "class", "command");
      }
    }
    if (advice.risk() != null) {
      html.begin("p").element("strong", "Risk: ").text(advice.risk()).end();
    }
  }
}
