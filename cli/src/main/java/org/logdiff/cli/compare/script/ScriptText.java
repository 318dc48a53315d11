package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Wrapping;

/** The text for people in a script. */
final class ScriptText {
  static final int WIDTH = 98;

  private static final Printable ASCII = new Printable(false);

  private ScriptText() {}

  static String printable(String text) {
    return ASCII.text(text);
  }

  static List<String> wrapped(String text) {
    return Wrapping.of(text, WIDTH);
  }

  /** A step's number, with a letter for the part of this index if the step has several. */
  static String number(int step, int part, int parts) {
    return parts == 1
        ? Integer.toString(step)
        : step + "z".repeat(part / 26) + Character.toString('a' + part % 26);
  }

  /** A numbered title, for the top of a script. */
  static List<String> numbered(String number, String title) {
    List<String> lines = new ArrayList<>();
    String lead = "%3s. ".formatted(number);
    for (String line : Wrapping.of(title, WIDTH - lead.length())) {
      lines.add(lead + line);
      lead = " ".repeat(lead.length());
    }
    return lines;
  }

  /**
   * The instructions with their commands, and the risk.
   *
   * @param inputs has the statements that the commands repeat
   */
  static List<String> lines(Advice advice, GivenInputs inputs) {
    return lines(advice, inputs, instruction -> true);
  }

  /** The same without the instructions whose commands the program carries out itself. */
  static List<String> sentences(Advice advice) {
    return lines(advice, GivenInputs.UNKNOWN, instruction -> instruction.commands().isEmpty());
  }

  private static List<String> lines(
      Advice advice, GivenInputs inputs, Predicate<Advice.Instruction> isShown) {
    List<String> lines = new ArrayList<>();
    for (Advice.Instruction instruction : advice.inFull().stream().filter(isShown).toList()) {
      lines.addAll(Wrapping.of(instruction.text(), WIDTH - 2));
      for (Command command : instruction.commands()) {
        inputs.stating(command).lines(WIDTH - 6).forEach(line -> lines.add("    " + line));
      }
    }
    if (advice.risk() != null) {
      lines.addAll(Wrapping.of("Risk: " + advice.risk(), WIDTH - 2));
    }
    return lines;
  }
}
