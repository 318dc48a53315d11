package org.logdiff.cli.shell;

import picocli.CommandLine.Option;

/** A command of the shell that shows records, and so can show their keys. */
abstract class ShowingCommand extends SessionCommand {
  @Option(names = "--show-keys", description = "Show keys, for this command only.")
  private boolean showsKeys;

  ShowingCommand(Session session) {
    super(session);
  }

  @Override
  final Settings settings(Settings usual) {
    return new Settings(
        showsKeys || usual.showsKeys(), usual.showsValues(), usual.color(), usual.at());
  }
}
