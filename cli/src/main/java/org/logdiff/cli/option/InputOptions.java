package org.logdiff.cli.option;

import java.util.List;
import java.util.Optional;
import org.logdiff.cli.file.OutputFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that name a file which a run reads, and which no output may replace. */
public final class InputOptions {
  private static final String KNOWN = "--known";
  private static final List<String> INPUTS =
      List.of(
          "--state",
          "--config",
          "--command-config",
          "--controller-config",
          "--redact",
          "--secret",
          "--schemas",
          KNOWN);

  /** The next run can read these reports as its known findings. */
  private static final List<String> REPORTS =
      List.of("--json", "--incident", "--report", "--markdown", "--junit");

  private InputOptions() {}

  /**
   * Says why an output must not be written. It goes by the arguments as they were typed, so it also
   * works for a command line that could not be parsed to its end.
   *
   * @param option the name of the output's option
   */
  public static Optional<String> objection(CommandSpec command, String option, String file) {
    for (String name : INPUTS) {
      OptionSpec input = command.findOption(name);
      if (input == null || file.equals("-") || (name.equals(KNOWN) && REPORTS.contains(option))) {
        continue;
      }
      if (input.originalStringValues().stream()
          .anyMatch(value -> OutputFile.at(file).isSameAs(OutputFile.at(value)))) {
        return Optional.of(
            "will not write %s to %s, because that is the file of %s"
                .formatted(option, file, name));
      }
    }
    return Optional.empty();
  }
}
