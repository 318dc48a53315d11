package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PartitionLists;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.analysis.advice.plan.words.PlanPath;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.QuestionWords;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;

/**
 * What to do: a line for each step, or its checks and commands. Only --verbose has the
 * alternatives.
 */
public final class PlanSection {
  private static final int INDENT = 2;
  private static final int MOST_COMMANDS = 2;
  private static final String BY_HAND =
      "What to do, in order (--plan adds the checks and commands)";
  private static final String BY_SCRIPT =
      "What to do, in order (--plan-script carries it out; --plan has the commands)";
  private static final String OTHER_WAYS = "Other ways";

  private final Page page;
  private final AskedKeyLines askedKeys;
  private PartitionLists lists = new PartitionLists(List.of());

  public PlanSection(Page page) {
    this(page, AskedKeyLines.NONE);
  }

  public PlanSection(Page page, AskedKeyLines askedKeys) {
    this.askedKeys = askedKeys;
    this.page = page;
  }

  /** Nothing if there is nothing to do. */
  public void render(Plan plan, TextLength detail) throws IOException {
    render(plan, lines(plan, detail), detail, Room.AMPLE, BY_HAND);
  }

  /** The same for only so many of the steps. */
  public void renderFirst(int count, Plan plan, TextLength detail) throws IOException {
    render(plan, lines(plan.steps().subList(0, count), detail), detail, Room.AMPLE, BY_HAND);
  }

  /** The titles of the steps that are printed. */
  public static List<PlanOutline.Line> lines(Plan plan, TextLength detail) {
    return lines(plan.steps(), detail);
  }

  private static List<PlanOutline.Line> lines(List<Plan.Step> steps, TextLength detail) {
    return switch (detail) {
      case QUIET -> List.of();
      case SUMMARY -> PlanOutline.of(onScreen(steps));
      case PLAN, VERBOSE -> PlanOutline.inFull(steps);
    };
  }

  /** For several partitions, the script takes far fewer commands than the way by hand. */
  void render(Plan plan, List<PlanOutline.Line> lines, TextLength detail, Causes causes)
      throws IOException {
    boolean offersScript = causes.sumsUpPartitions() && !page.isAtPrompt();
    render(plan, lines, detail, causes.room(), offersScript ? BY_SCRIPT : BY_HAND);
  }

  private void render(
      Plan plan, List<PlanOutline.Line> lines, TextLength detail, Room room, String heading)
      throws IOException {
    boolean isFull = detail != TextLength.SUMMARY;
    if (lines.isEmpty()) {
      return;
    }
    Optional<String> beforeStart = PlanWords.beforeAnyStart(plan);
    // A full screen makes room for that sentence, and the heading stands out without a blank line.
    if (beforeStart.isEmpty() || !room.isTight()) {
      page.blank();
    }
    page.heading(INDENT, Style.STRONG, isFull ? "What to do" : heading);
    List<Plan.Step> steps = lines.stream().map(PlanOutline.Line::step).toList();
    List<PlanPath.Contingency> contingencies = isFull ? PlanPath.contingencies(steps) : List.of();
    if (isFull) {
      preface(plan, detail, !contingencies.isEmpty());
    }
    if (beforeStart.isPresent()) {
      page.paragraph(INDENT, beforeStart.get());
    }
    for (PlanOutline.Line line : lines) {
      step(line, detail);
    }
    if (!isFull) {
      pauseInForce(plan, room);
    }
    contingencies(contingencies);
    if (detail == TextLength.VERBOSE) {
      alternatives(lines);
    }
    page.blank();
  }

  private void preface(Plan plan, TextLength detail, boolean hasContingencies) throws IOException {
    if (plan.actions().stream().anyMatch(PlanSection::isRebuild)) {
      page.paragraph(INDENT, "The comparison's --plan-script FILE writes these steps as a script.");
    }
    List<Advice> printed =
        (detail == TextLength.VERBOSE ? plan.actionsAndAlternatives() : plan.actions())
            .stream().map(PlanWords::of).toList();
    variables(PlanWords.variables(printed));
    lists(printed);
    if (hasContingencies) {
      page.paragraph(INDENT, "If a check fails, stop, and read below the last step.");
    }
  }

  private void step(PlanOutline.Line line, TextLength detail) throws IOException {
    boolean isFull = detail != TextLength.SUMMARY;
    Action first = line.step().actions().get(0);
    String lead = line.number() + ". ";
    int indent = INDENT + lead.length();
    if (isFull) {
      page.blank();
    }
    Optional<String> keys = isFull ? askedKeys.of(first) : askedKeys.onScreen(first);
    page.item(INDENT, lead, line.title() + (keys.isPresent() ? ":" : "."));
    if (keys.isPresent()) {
      page.spaced(indent, "", page.spelled(keys.get()));
    }
    if (!line.caution().isEmpty()) {
      page.paragraph(indent, line.caution());
    }
    if (isFull) {
      mainPath(line.step(), detail, indent);
    } else if (first.type() == ClusterAction.DECIDE) {
      answer(QuestionWords.inShort(first), indent);
    }
  }

  /** The question is of no use without the command that takes its answer. */
  private void answer(List<Advice.Instruction> question, int indent) throws IOException {
    for (Advice.Instruction instruction : question) {
      page.paragraph(indent, instruction.text());
      for (Command command : instruction.commands()) {
        page.command(indent + INDENT, command);
      }
    }
  }

  private void pauseInForce(Plan plan, Room room) throws IOException {
    Optional<Advice.Instruction> pause = PlanWords.pauseInForce(plan);
    if (pause.isEmpty()) {
      return;
    }
    // The command must wait for the rebuild, so a full screen does without it.
    if (room != Room.AMPLE && plan.actions().stream().anyMatch(PlanSection::isRebuild)) {
      page.paragraph(
          INDENT, "Compaction is still paused by an earlier plan of logdiff, so the logs grow.");
      return;
    }
    List<Command> commands = pause.get().commands();
    page.blank();
    page.paragraph(INDENT, pause.get().text());
    for (Command command : commands.subList(0, Math.min(MOST_COMMANDS, commands.size()))) {
      page.command(2 * INDENT, command);
    }
    if (commands.size() > MOST_COMMANDS) {
      page.heading(INDENT, Style.FAINT, "--plan has the commands for the other topics.");
    }
  }

  /** Steps that belong to no plan, in full. */
  public void render(List<Advice> steps) throws IOException {
    render("What to do", steps);
  }

  public void render(String heading, List<Advice> steps) throws IOException {
    if (steps.isEmpty()) {
      return;
    }
    page.blank();
    page.heading(INDENT, Style.STRONG, heading);
    variables(PlanWords.variables(steps));
    int number = 1;
    for (Advice step : steps) {
      String lead = number++ + ". ";
      page.blank();
      page.item(INDENT, lead, step.title() + ".");
      instructions(step.instructions(), step.risk(), INDENT + lead.length());
    }
    List<Advice.Instruction> undo =
        steps.stream().flatMap(step -> step.undo().stream()).distinct().toList();
    if (!undo.isEmpty()) {
      page.blank();
      page.heading(INDENT, Style.STRONG, "If a step turns out to be wrong");
      instructions(undo, null, INDENT);
    }
  }

  private static boolean isRebuild(Action action) {
    return action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
        || action.type() == ClusterAction.REBUILD_ON_DISK;
  }

  /** All steps, or none if they are only remarks on infos. */
  private static List<Plan.Step> onScreen(List<Plan.Step> steps) {
    return steps.stream()
            .anyMatch(step -> step.phase() != Phase.REMARKS || isForMoreThanInfos(step))
        ? steps
        : List.of();
  }

  private static boolean isForMoreThanInfos(Plan.Step step) {
    return step.actions().stream()
        .flatMap(action -> action.targets().stream())
        .flatMap(target -> target.findings().stream())
        .anyMatch(finding -> finding.severity() != Severity.INFO);
  }

  private void variables(Map<String, String> variables) throws IOException {
    if (!variables.isEmpty()) {
      page.paragraph(INDENT, "Set these shell variables:");
    }
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      page.item(2 * INDENT, variable.getKey() + ": ", variable.getValue());
    }
  }

  private void lists(List<Advice> steps) throws IOException {
    lists = new PartitionLists(steps);
    if (!lists.definitions().isEmpty()) {
      page.paragraph(
          INDENT,
          "The commands get their partitions from these functions. Paste them into each shell that you use:");
    }
    for (Command definition : lists.definitions()) {
      page.command(2 * INDENT, definition);
    }
  }

  private void mainPath(Plan.Step step, TextLength detail, int indent) throws IOException {
    Optional<String> otherWays = PlanPath.otherWays(step);
    if (otherWays.isPresent()) {
      page.paragraph(
          indent,
          (detail == TextLength.VERBOSE
                  ? "See \"" + OTHER_WAYS + "\" below to "
                  : "--verbose shows how to ")
              + otherWays.get()
              + ".");
    }
    for (PlanPath.Part part : PlanPath.of(step)) {
      if (part.title().isPresent()) {
        page.heading(indent, Style.STRONG, part.title().get() + ":");
      }
      logsNearby(part.action(), indent);
      instructions(part.instructions(), part.risk(), indent);
    }
  }

  private void contingencies(List<PlanPath.Contingency> all) throws IOException {
    if (!all.isEmpty()) {
      page.blank();
      page.heading(INDENT, Style.STRONG, PlanPath.CONTINGENCIES);
    }
    for (PlanPath.Contingency each : all) {
      page.instruction(INDENT, "- ", each.steps() + ": " + each.instruction().text());
      commands(each.instruction(), INDENT);
    }
  }

  private void alternatives(List<PlanOutline.Line> lines) throws IOException {
    if (lines.stream().anyMatch(line -> !line.step().alternatives().isEmpty())) {
      page.blank();
      page.heading(INDENT, Style.STRONG, OTHER_WAYS);
    }
    for (PlanOutline.Line line : lines) {
      for (Action action : line.step().alternatives()) {
        Advice advice = PlanWords.of(action);
        page.blank();
        page.heading(
            INDENT,
            Style.STRONG,
            "Instead of step "
                + line.number()
                + (line.step().precautions().isEmpty() ? ", " : ", but after its saves, ")
                + PlanWords.asClause(advice.title())
                + ":");
        Optional<String> keys = askedKeys.of(action);
        if (keys.isPresent()) {
          page.spaced(INDENT, "", page.spelled(keys.get()));
        }
        logsNearby(action, INDENT);
        instructions(advice.inFull(), advice.risk(), INDENT);
      }
    }
  }

  private void logsNearby(Action action, int indent) throws IOException {
    Optional<String> logs =
        action.type() == ClusterAction.DECIDE ? QuestionWords.logsNearby(action) : Optional.empty();
    if (logs.isPresent()) {
      page.item(indent, "- ", logs.get());
    }
  }

  private void commands(Advice.Instruction instruction, int indent) throws IOException {
    for (Command command : instruction.commands()) {
      page.terminalCommand(indent + INDENT, lists.shortened(command));
    }
  }

  private void instructions(List<Advice.Instruction> all, String risk, int indent)
      throws IOException {
    for (Advice.Instruction instruction : all) {
      page.instruction(indent, "- ", instruction.text());
      commands(instruction, indent);
    }
    if (risk != null) {
      page.instruction(indent, "Risk: ", risk);
    }
  }
}
