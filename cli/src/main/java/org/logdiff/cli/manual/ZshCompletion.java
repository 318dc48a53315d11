package org.logdiff.cli.manual;

import java.util.List;
import java.util.Set;
import org.logdiff.analysis.evidence.words.PosixShell;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The completion script for zsh: a function for each command, by {@code _arguments}. */
final class ZshCompletion {
  private static final Set<String> FILES = Set.of("PATH", "FILE");

  private final CommandLine program;

  ZshCompletion(CommandLine program) {
    this.program = program;
  }

  String text() {
    StringBuilder script = new StringBuilder();
    script.append("#compdef ").append(program.getCommandName()).append("\n\n");
    script.append("_logdiff() {\n");
    script.append("  local -a commands\n");
    script.append("  commands=(\n");
    program
        .getSubcommands()
        .forEach((name, command) ->
            script
                .append("    ")
                .append(PosixShell.quoted(name + ":" + summary(command.getCommandSpec())))
                .append('\n'));
    script.append("  )\n");
    script.append("  case ${words[2]} in\n");
    program
        .getSubcommands()
        .forEach((name, command) -> {
          script.append("    ").append(name).append(")\n");
          script.append("      shift words\n      (( CURRENT-- ))\n");
          arguments(script, command.getCommandSpec(), "      ");
          script.append("      return\n      ;;\n");
        });
    script.append("  esac\n");
    script.append("  (( CURRENT == 2 )) && _describe command commands\n");
    arguments(script, program.getCommandSpec(), "  ");
    script.append("}\n\n_logdiff \"$@\"\n");
    return script.toString();
  }

  private void arguments(StringBuilder script, CommandSpec command, String indent) {
    script.append(indent).append("_arguments -S");
    for (OptionSpec option : command.options()) {
      for (String name : option.names()) {
        script
            .append(" \\\n")
            .append(indent)
            .append("  ")
            .append(PosixShell.quoted(option(option, name)));
      }
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      script.append(" \\\n").append(indent).append("  ").append(PosixShell.quoted(rest(parameter)));
    }
    script.append('\n');
  }

  private static String option(OptionSpec option, String name) {
    String text = "*" + name + "[" + escaped(String.join(" ", option.description())) + "]";
    return option.arity().max() == 0
        ? text
        : text + ":" + option.paramLabel() + ":" + action(option.paramLabel());
  }

  private String rest(PositionalParamSpec parameter) {
    String label = parameter.paramLabel();
    String action = label.equals("COMMAND") ? "(" + String.join(" ", names()) + ")" : action(label);
    boolean isOne = parameter.arity().max() == 1 && !parameter.index().isUnresolved();
    return (isOne && parameter.index().max() < 9 ? ":" : "*:") + label + ":" + action;
  }

  private List<String> names() {
    return List.copyOf(program.getSubcommands().keySet());
  }

  private static String action(String label) {
    if (label.equals("DIR")) {
      return "_files -/";
    } else if (FILES.contains(label)) {
      return "_files";
    }
    return CompletionWords.of(label).isEmpty()
        ? " "
        : "(" + String.join(" ", CompletionWords.of(label)) + ")";
  }

  private static String summary(CommandSpec command) {
    return escaped(ManualPage.description(command.usageMessage()));
  }

  private static String escaped(String text) {
    return text.replace("%n", " ").replaceAll("([\\[\\]:\\\\])", "\\\\$1");
  }
}
