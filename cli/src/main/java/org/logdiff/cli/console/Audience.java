package org.logdiff.cli.console;

import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * Who may read the reports of a command. Its other files are always private, apart from the
 * metrics, which an exporter reads as another user.
 */
public enum Audience {
  /** The reports have no key, no value and no hash of one, so the umask decides. */
  ANYONE,
  OWNER;

  /** Their reports are about single records, or repeat a key that was typed. */
  private static final Set<String> COMMANDS = Set.of("inspect", "key", "clean", "export", "shell");

  private static final List<String> OPTIONS =
      List.of("--show-keys", "--show-values", "--reveal", "--manifest");

  public static Audience of(ParseResult command) {
    return COMMANDS.contains(command.commandSpec().name())
            || OPTIONS.stream().anyMatch(command::hasMatchedOption)
        ? OWNER
        : ANYONE;
  }
}
