package org.logdiff.cli.output.html;

import java.io.IOException;
import java.util.Map;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.words.Advice;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.PlanWords;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.text.AskedKeyLines;

/** A plan on an HTML page, as a list of steps that unfold. */
public final class PlanList {
  private final HtmlWriter html;
  private final AskedKeyLines askedKeys;
  private final GivenInputs inputs;

  public PlanList(HtmlWriter html) {
    this(html, AskedKeyLines.NONE, GivenInputs.UNKNOWN);
  }

  public PlanList(HtmlWriter html, AskedKeyLines askedKeys, GivenInputs inputs) {
    this.inputs = inputs;
    this.askedKeys = askedKeys;
    this.html = html;
  }

  /** All titles fit the screen: only the first step with a command is unfolded. */
  public void write(Plan plan) throws IOException {
    html.begin("div", "class", "plan").element("h2", "What to do").begin("ol");
    boolean isOpen = true;
    for (Plan.Step step : plan.steps()) {
      html.begin("li");
      if (isOpen) {
        html.begin("details", "open", "open");
      } else {
        html.begin("details");
      }
      html.element(
          "summary",
          PlanWords.title(step) + askedKeys.of(step.actions().get(0)).map(": "::concat).orElse(""));
      for (Action action : step.inOrder()) {
        Advice advice = PlanWords.of(action);
        advice(step.inOrder().size() > 1 ? advice.title() : null, advice);
        isOpen &= advice.instructions().stream().allMatch(each -> each.commands().isEmpty());
      }
      for (Action action : step.alternatives()) {
        Advice advice = PlanWords.of(action);
        advice(
            "Or instead, "
                + PlanWords.asClause(advice.title())
                + askedKeys.of(action).map(": "::concat).orElse(""),
            advice);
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
    for (Advice.Instruction instruction : advice.inFull()) {
      html.element("p", instruction.text());
      for (Command command : instruction.commands()) {
        GivenInputs.Pasted pasted = inputs.in(command);
        html.element("pre", pasted.command().text(), "class", "command");
        if (pasted.note().isPresent()) {
          html.element("p", pasted.note().get());
        }
      }
    }
    if (advice.risk() != null) {
      html.begin("p").element("strong", "Risk: ").text(advice.risk()).end();
    }
  }
}
