package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.List;

/** Advice in the making. */
final class AdviceBuilder {
  private final String title;
  private final List<Advice.Instruction> instructions = new ArrayList<>();

  AdviceBuilder(String title) {
    this.title = title;
  }

  AdviceBuilder say(String text, Command... commands) {
    return say(text, List.of(commands));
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

  Advice risk(String risk) {
    return new Advice(title, instructions, risk);
  }

  Advice build() {
    return risk(null);
  }
}
