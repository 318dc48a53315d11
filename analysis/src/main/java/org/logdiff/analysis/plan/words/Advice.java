package org.logdiff.analysis.plan.words;

import java.util.List;

/**
 * An action in words.
 *
 * @param title an imperative sentence without its full stop
 * @param instructions in order
 * @param risk what it costs, or what can go wrong; null for nothing
 */
public record Advice(String title, List<Instruction> instructions, String risk) {
  public Advice {
    instructions = List.copyOf(instructions);
  }

  /**
   * @param text whole sentences; it ends with a colon if commands follow
   */
  public record Instruction(String text, List<Command> commands) {
    public Instruction {
      commands = List.copyOf(commands);
    }
  }
}
