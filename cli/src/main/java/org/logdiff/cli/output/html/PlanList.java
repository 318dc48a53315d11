package org.logdiff.cli.output.html;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.analysis.advice.plan.words.PlanPath;
import org.logdiff.analysis.advice.plan.words.PlanWords;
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
    html.begin("div", "class", "plan").element("h2", "What to do");
    Optional<String> beforeStart = PlanWords.beforeAnyStart(plan);
    if (beforeStart.isPresent()) {
      html.element("p", beforeStart.get());
    }
    html.begin("ol");
    boolean isOpen = true;
    for (PlanOutline.Line line : PlanOutline.inFull(plan.steps())) {
      html.begin("li");
      if (isOpen) {
        html.begin("details", "open", "open");
      } else {
        html.begin("details");
      }
      html.begin("summary").text(line.title() + keysOf(line.step().actions().get(0)));
      if (!line.caution().isEmpty()) {
        html.text(". ").element("small", line.caution());
      }
      html.end();
      for (PlanPath.Part part : PlanPath.of(line.step())) {
        if (part.title().isPresent()) {
          html.element("h4", part.title().get());
        }
        instructions(part.instructions(), part.risk());
        isOpen &= part.instructions().stream().allMatch(each -> each.commands().isEmpty());
      }
      alternatives(line.step());
      html.end().endLine();
    }
    html.end();
    contingencies(PlanPath.contingencies(plan.steps()));
    html.begin("p", "class", "note")
        .text("Open a step for its checks and commands. A click selects a whole command.");
    for (Map.Entry<String, String> variable : PlanWords.variables(plan).entrySet()) {
      html.text(" ").element("code", variable.getKey()).text(": " + variable.getValue() + ".");
    }
    html.end().endLine();
  }

  private String keysOf(Action action) {
    return askedKeys.of(action).map(": "::concat).orElse("");
  }

  private void alternatives(Plan.Step step) throws IOException {
    Optional<String> ways = PlanPath.otherWays(step);
    if (ways.isEmpty()) {
      return;
    }
    html.begin("details").element("summary", "Or " + ways.get());
    for (Action action : step.alternatives()) {
      Advice advice = PlanWords.of(action);
      html.element("h4", advice.title() + keysOf(action));
      instructions(advice.inFull(), advice.risk());
    }
    html.end();
  }

  private void contingencies(List<PlanPath.Contingency> all) throws IOException {
    if (all.isEmpty()) {
      return;
    }
    html.begin("details").element("summary", PlanPath.CONTINGENCIES);
    for (PlanPath.Contingency each : all) {
      instruction(each.steps() + ": ", each.instruction());
    }
    html.endLine();
  }

  private void instructions(List<Advice.Instruction> all, String risk) throws IOException {
    for (Advice.Instruction instruction : all) {
      instruction("", instruction);
    }
    if (risk != null) {
      html.begin("p").element("strong", "Risk: ").text(risk).end();
    }
  }

  private void instruction(String lead, Advice.Instruction instruction) throws IOException {
    html.element("p", lead + instruction.text());
    for (Command command : instruction.commands()) {
      GivenInputs.Pasted pasted = inputs.in(command);
      html.element("pre", pasted.command().text(), "class", "command");
      if (pasted.note().isPresent()) {
        html.element("p", pasted.note().get());
      }
    }
  }
}
