package org.logdiff.cli.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The completion script for bash: commands, options, and values where there is a list of them. */
final class BashCompletion {
  private static final Set<String> FILES = Set.of("DIR", "PATH", "FILE");
  private static final String START =
      """
      # Completes logdiff in bash. Put it where bash-completion looks, or source it.
      _logdiff() {
        local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD-1]}
        local command= options= words=
        COMPREPLY=()
        if [ "$COMP_CWORD" -gt 1 ]; then
          command=${COMP_WORDS[1]}
        fi
      """;
  private static final String END =
      """
        if [ -z "$words" ] && [ "${word:0:1}" = - ]; then
          words=$options
        fi
        COMPREPLY=($(compgen -W "$words" -- "$word"))
        if [ "$COMP_CWORD" -eq 1 ] && [ "${word:0:1}" != - ]; then
          COMPREPLY+=($(compgen -d -S / -- "$word"))
          [[ ${COMPREPLY[0]-} == */ ]] && compopt -o nospace 2>/dev/null
        fi
        return 0
      }
      complete -o default -F _logdiff logdiff
      """;

  private final CommandLine program;

  BashCompletion(CommandLine program) {
    this.program = program;
  }

  String text() {
    StringBuilder script = new StringBuilder(START);
    script.append("  case $command in\n");
    program
        .getSubcommands()
        .forEach((name, command) -> command(script, name, command.getCommandSpec()));
    script.append("    *)\n      command=\n"); // the main job, whatever directory comes first
    options(script, program.getCommandSpec());
    script.append("      ;;\n  esac\n");
    values(script);
    script.append("  if [ \"$COMP_CWORD\" -eq 1 ] && [ \"${word:0:1}\" != - ]; then\n");
    script.append("    words='").append(String.join(" ", names())).append("'\n  fi\n");
    return script.append(END).toString();
  }

  private List<String> names() {
    return List.copyOf(program.getSubcommands().keySet());
  }

  private void command(StringBuilder script, String name, CommandSpec command) {
    script.append("    ").append(name).append(")\n");
    options(script, command);
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      List<String> words =
          parameter.paramLabel().equals("COMMAND")
              ? names()
              : CompletionWords.of(parameter.paramLabel());
      if (!words.isEmpty()) {
        script
            .append("      [ \"${word:0:1}\" = - ] || words='")
            .append(String.join(" ", words))
            .append("'\n");
      }
    }
    script.append("      ;;\n");
  }

  private static void options(StringBuilder script, CommandSpec command) {
    List<String> names = new ArrayList<>();
    for (OptionSpec option : command.options()) {
      names.add(option.longestName());
    }
    script.append("      options='").append(String.join(" ", names)).append("'\n");
  }

  /** What follows an option: words of a list, a file, or something that nobody can guess. */
  private void values(StringBuilder script) {
    Map<String, List<String>> byLabel = new TreeMap<>();
    collect("", program.getCommandSpec(), byLabel);
    program
        .getSubcommands()
        .forEach((name, command) -> collect(name, command.getCommandSpec(), byLabel));
    script.append("  case \"$command $before\" in\n");
    byLabel.forEach((label, options) -> {
      script.append("    ").append(String.join(" | ", options)).append(")\n");
      List<String> words = CompletionWords.of(label);
      if (!words.isEmpty()) {
        script.append("      words='").append(String.join(" ", words)).append("'\n");
      } else if (FILES.contains(label)) {
        script.append("      return\n");
      } else {
        script.append("      compopt +o default 2>/dev/null\n      return\n");
      }
      script.append("      ;;\n");
    });
    script.append("  esac\n");
  }

  private static void collect(String command, CommandSpec spec, Map<String, List<String>> byLabel) {
    for (OptionSpec option : spec.options()) {
      if (option.arity().max() > 0) {
        for (String name : option.names()) {
          byLabel
              .computeIfAbsent(option.paramLabel(), label -> new ArrayList<>())
              .add("'" + command + " " + name + "'");
        }
      }
    }
  }
}
