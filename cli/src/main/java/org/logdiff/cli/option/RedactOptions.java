package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Redaction;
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
   * Reads the secret, and begins the redaction of a report on these directories.
   *
   * @throws ParameterException if it cannot be read, or another option shows what this one hides
   */
  public Privacy given(CommandLine command, Console console, List<List<Path>> directories) {
    if (secretFile == null) {
      if (redactsTopics) {
        throw new ParameterException(command, "--redact-topics needs --redact FILE");
      }
      return new Privacy(Optional.empty(), Redaction.NONE);
    }
    for (String name :
        List.of(
            "--show-values",
            "--show-keys",
            "--remedy-script",
            "--keys",
            "--deleted-keys",
            "--plan-script",
            "--disputed-keys",
            "--decision-table")) {
      if (command.getParseResult().hasMatchedOption(name)) {
        throw new ParameterException(
            command,
            name + " needs the real names and keys, so it cannot be combined with --redact");
      }
    }
    try {
      Salt salt = Salt.read(secretFile, console::complain);
      return new Privacy(
          Optional.of(salt),
          Redaction.begin(salt, redactsTopics, console.brokerNames())
              .numbering(console.view(), directories));
    } catch (IOException e) {
      throw new ParameterException(command, "--redact " + secretFile + ": " + OutputFile.reason(e));
    }
  }

  /** What the options say, with the secret read. */
  public record Privacy(Optional<Salt> salt, Redaction redaction) {
    /**
     * The request, in which the findings with these fingerprints are apart from the others of their
     * loss.
     */
    public ComparisonRequest settingApart(
        Collection<String> fingerprints, ComparisonRequest request) {
      return request.withLosses(
          request
              .losses()
              .settingApart(
                  Set.copyOf(fingerprints),
                  plain -> salt.map(secret -> Redaction.fingerprint(secret, plain)).orElse(plain)));
    }
  }
}
