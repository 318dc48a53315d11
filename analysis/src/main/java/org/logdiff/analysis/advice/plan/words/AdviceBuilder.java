package org.logdiff.analysis.advice.plan.words;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;

/** Advice in the making. */
final class AdviceBuilder {
  private final String title;
  private final List<Advice.Instruction> instructions = new ArrayList<>();
  private final List<Advice.Instruction> undo = new ArrayList<>();
  private final Map<Operation.Type, Integer> spelledOut = new EnumMap<>(Operation.Type.class);

  private Advice.ShortTitle shortTitle;

  AdviceBuilder(String title) {
    this.title = title;
  }

  AdviceBuilder(Title title) {
    this(title.whole());
    shortTitle = title.inShort().orElse(null);
  }

  AdviceBuilder say(String text, Command... commands) {
    return say(text, List.of(commands));
  }

  AdviceBuilder sayIf(boolean applies, String text, Command... commands) {
    return applies ? say(text, commands) : this;
  }

  /** Says nothing if the text is empty. */
  AdviceBuilder say(String text, List<Command> commands) {
    String stripped = text.strip();
    if (!stripped.isEmpty()) {
      boolean leadsOn = !commands.isEmpty() && stripped.endsWith(".");
      instructions.add(
          new Advice.Instruction(
              leadsOn ? stripped.substring(0, stripped.length() - 1) + ":" : stripped, commands));
    }
    return this;
  }

  /**
   * The instruction that was said last asks for these operations of the planner, before its
   * commands.
   */
  AdviceBuilder asking(Operation.Type... types) {
    for (Operation.Type type : types) {
      spelledOut.put(type, instructions.size() - 1);
    }
    return this;
  }

  /** Says what to do if a check or a command fails. The text begins with that condition. */
  AdviceBuilder ifFails(String text, Command... commands) {
    say(text, commands);
    instructions.add(instructions.remove(instructions.size() - 1).asContingency());
    return this;
  }

  AdviceBuilder ifFails(boolean applies, String text, Command... commands) {
    return applies ? ifFails(text, commands) : this;
  }

  /** The title for one line. The instructions must have whatever it leaves out. */
  AdviceBuilder inShort(String text) {
    return inShort(text, "");
  }

  /** The same, with sentences that every view prints below that line. */
  AdviceBuilder inShort(String text, String caution) {
    shortTitle = new Advice.ShortTitle(text, caution.strip());
    return this;
  }

  /** For a title whose every condition guards data: it stands in full below this line. */
  AdviceBuilder headed(String text) {
    return inShort(text, title + ".");
  }

  /** Says how the saved content is put back. */
  AdviceBuilder toUndo(String text, Command... commands) {
    say(text, commands);
    undo.add(instructions.remove(instructions.size() - 1));
    return this;
  }

  /** The simulation of a start, and then the start. Both arguments are sentences. */
  AdviceBuilder checkAndStart(String check, String start) {
    return checkAndStart(check, "", start);
  }

  /**
   * The same, with a sentence about the part of the simulation's plan that must not be followed.
   */
  AdviceBuilder checkAndStart(String check, String exception, String start) {
    return say(
            check
                + " Unless that ends with exit status 0, follow its plan before you start the broker. "
                + exception,
            HostCommands.SIMULATE_START)
        .asking(Operation.Type.SIMULATE_START)
        .say(start)
        .asking(Operation.Type.START);
  }

  /** The same for a start that waits until the simulation is green. */
  AdviceBuilder startWhenSafe(String check, List<Command> simulation) {
    return say(check, simulation)
        .asking(Operation.Type.SIMULATE_START)
        .say("Start the broker only when logdiff start ends with exit status 0.")
        .asking(Operation.Type.START_WHEN_SAFE);
  }

  /** The commands of the instruction that was said last run on these brokers' hosts. */
  AdviceBuilder on(Nodes hosts) {
    return placed(hosts, null);
  }

  /** The commands of the instruction that was said last are for this log dir. */
  AdviceBuilder in(Path logDir) {
    return placed(null, logDir);
  }

  private AdviceBuilder placed(Nodes hosts, Path logDir) {
    Advice.Instruction last = instructions.remove(instructions.size() - 1);
    instructions.add(new Advice.Instruction(last.text(), last.commands(), hosts, logDir));
    return this;
  }

  Advice risk(String risk) {
    return new Advice(title, instructions, risk, spelledOut, undo, shortTitle);
  }

  Advice build() {
    return risk(null);
  }
}
