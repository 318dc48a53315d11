package org.logdiff.cli.shell;

import picocli.CommandLine.Option;

/** A command of the shell that shows records, and so can show their keys and values. */
abstract class ShowingCommand extends SessionCommand {
  @Option(
      names = {"-k", "--show-keys"},
      description = "Show keys, for this command only.")
  private boolean showsKeys;

  @Option(names = "--show-values", description = "Show values, for this command only.")
  private boolean showsValues;

  ShowingCommand(ShellSession session) {
    super(session);
  }

  @Override
  final Settings settings(Settings usual) {
    return usual.showing(showsKeys || usual.showsKeys(), showsValues || usual.showsValues());
  }
}
