package org.logdiff.cli.shell;

import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The {@code --json} of the shell's lists. It takes no file, because the shell has {@code >}. */
final class JsonOption {
  @Option(
      names = {"-j", "--json"},
      parameterConsumer = Dash.class,
      description = "Print one JSON object per line, for '| jq' or '> FILE'.")
  private boolean isGiven;

  boolean isGiven() {
    return isGiven;
  }

  /** Accepts {@code --json -}, as the other commands have it. */
  static final class Dash implements IParameterConsumer {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface has the Stack
    public void consumeParameters(Stack<String> rest, ArgSpec option, CommandSpec command) {
      String next = rest.isEmpty() ? "" : rest.peek();
      if (next.equals("-")) {
        rest.pop();
      } else if (next.matches("[^-].*\\.(nd)?jsonl?")) {
        throw new ParameterException(
            command.commandLine(), "--json takes no file here; write '--json > " + next + "'");
      }
      option.setValue(true);
    }
  }
}
