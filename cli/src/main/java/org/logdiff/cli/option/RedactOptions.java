package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.select.PartitionSelection;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.key.Salt;
import org.logdiff.cli.redact.HiddenNames;
import org.logdiff.cli.redact.Redaction;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** For a report that goes to somebody who must not learn keys and names. */
public final class RedactOptions {
  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description =
          "Leave out paths and host names, and hash keys with the secret in FILE (at least 16"
              + " bytes), so that nobody can test a guess without it.")
  private Path secretFile;

  @Option(names = "--redact-topics", description = "With --redact: replace topic names too.")
  private boolean redactsTopics;

  public boolean redacts() {
    return secretFile != null;
  }

  /**
   * Reads the secret.
   *
   * @throws ParameterException if it cannot be read, or another option shows what this one hides
   */
  public Privacy given(CommandLine command, Consumer<String> remarks) {
    if (secretFile == null) {
      if (redactsTopics) {
        throw new ParameterException(command, "--redact-topics needs --redact FILE");
      }
      return new Privacy(Optional.empty(), false);
    }
    for (String name :
        List.of(
            "--show-values",
            "--show-keys",
            "--remedy-script",
            "--keys",
            "--plan-script",
            "--disputed-keys")) {
      if (command.getParseResult().hasMatchedOption(name)) {
        throw new ParameterException(command, "--redact hides what " + name + " shows");
      }
    }
    try {
      return new Privacy(Optional.of(Salt.read(secretFile, remarks)), redactsTopics);
    } catch (IOException e) {
      throw new ParameterException(command, "--redact " + secretFile + ": " + OutputFile.reason(e));
    }
  }

  /** What the options say, with the secret read. */
  public record Privacy(Optional<Salt> salt, boolean redactsTopics) {
    /** For a report on these directories. */
    public Redaction redaction(List<List<Path>> directories, PartitionSelection selection) {
      return salt.isEmpty()
          ? Redaction.NONE
          : new Redaction(
              salt.get(), HiddenNames.of(directories, selection, salt.get(), redactsTopics));
    }
  }
}
