package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.cli.file.OutputFile;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Findings that somebody has already dealt with. */
public final class KnownOption {
  @Option(
      names = "--known",
      paramLabel = "FILE",
      description =
          "Leave out the findings in FILE: an earlier report in any format, or one fingerprint per"
              + " line, optionally followed by 'until 2027-01-31 # reason'. They are counted, and"
              + " do not set the exit status.")
  private Path file;

  /**
   * Their fingerprints; none without the option.
   *
   * @throws ParameterException if the file cannot be read, or is neither a list nor a report
   */
  public Set<String> given(CommandLine command, Consumer<String> remarks) {
    try {
      return file == null
          ? Set.of()
          : KnownFindings.read(file, LocalDate.now(ZoneOffset.UTC), remarks);
    } catch (IOException e) {
      String hint =
          e instanceof NoSuchFileException
              ? ". The option takes a file: a report of --json, or one fingerprint on each line"
              : "";
      throw new ParameterException(command, "--known " + file + ": " + OutputFile.reason(e) + hint);
    }
  }
}
