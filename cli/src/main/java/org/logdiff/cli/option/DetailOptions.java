package org.logdiff.cli.option;

import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.TextLength;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** How much the text shows: the same for every command that gives a verdict. */
public final class DetailOptions {
  @Option(names = "--plan", description = "Show the plan in full, with its checks and commands.")
  private boolean plan;

  @Option(
      names = {"-v", "--verbose"},
      description = "Show the proof and the full plan, not just one screen.")
  private boolean verbose;

  @Option(
      names = {"-q", "--quiet"},
      description = "Show only the verdict.")
  private boolean quiet;

  /** An option overrides {@code LOGDIFF_VERBOSE}. */
  public TextLength given(CommandLine command, Console console) {
    if (quiet && (verbose || plan)) {
      throw new ParameterException(
          command, "--quiet cannot be combined with " + (verbose ? "--verbose" : "--plan"));
    }
    if (verbose) {
      return TextLength.VERBOSE;
    } else if (plan) {
      return TextLength.PLAN;
    } else if (quiet) {
      return TextLength.QUIET;
    }
    return console.variable("LOGDIFF_VERBOSE").equals("1")
        ? TextLength.VERBOSE
        : TextLength.SUMMARY;
  }
}
