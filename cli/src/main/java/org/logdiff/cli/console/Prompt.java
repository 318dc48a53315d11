package org.logdiff.cli.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.Shell;

/**
 * The shell's prompt, for the hints that are printed there.
 *
 * @param commands the names that the shell knows
 * @param compares whether the shell has several brokers, so that {@code diff} needs no directories
 * @param directories the ways to name the shell's own directories
 */
public record Prompt(
    Collection<String> commands, boolean compares, Collection<String> directories) {
  /** A command on one line, as it is typed at the prompt; empty if the shell does not have it. */
  public Optional<String> typed(Command general, GivenInputs inputs) {
    String program = general.parts().get(0);
    String name = program.equals("logdiff") ? "diff" : program.replaceFirst("^logdiff ", "");
    GivenInputs.Pasted pasted = inputs.in(general);
    if (!commands.contains(name)) {
      return Optional.empty();
    }
    // Without directories, diff takes the current partition unless an option names others.
    boolean needsNoDirectories =
        name.equals("diff")
            && compares
            && directories.containsAll(inputs.directories())
            && general.parts().stream().anyMatch(part -> part.matches("-[pt] .*"));
    List<String> parts = new ArrayList<>(pasted.command().parts());
    parts.set(0, name);
    if (needsNoDirectories) {
      inputs.directories().stream().map(Shell::path).forEach(parts::remove);
      parts.removeAll(List.of(GivenInputs.OTHERS, Command.ALL_BROKERS));
    } else if (pasted.note().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(String.join(" ", parts));
  }
}
