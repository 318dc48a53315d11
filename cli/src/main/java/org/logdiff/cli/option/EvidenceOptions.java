package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.key.KeyDisclosure;
import org.logdiff.cli.key.Salt;
import org.logdiff.cli.redact.HiddenNames;
import org.logdiff.cli.redact.Redaction;
import org.logdiff.format.Bytes;
import picocli.CommandLine.Option;

/** What evidence holds and what is kept out of it. */
public final class EvidenceOptions {
  @Option(
      names = "--show-values",
      description =
          "Give the bytes of exhibits in the JSON, keys and values with them, so that a reader can"
              + " verify them; else only their hashes.")
  private boolean showValues;

  @Option(
      names = "--manifest",
      description =
          "Give the SHA-256 of all files examined in the JSON, for which they are read once more.")
  private boolean manifest;

  @Option(
      names = "--known",
      paramLabel = "FILE",
      description =
          "Leave out findings whose fingerprints are in FILE, one on each line: they are counted,"
              + " and do not set the exit status. A line may go on: until 2027-01-31 # reason")
  private String known;

  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description =
          "Make all hashes of keys and bytes with the secret in FILE, at least 16 bytes, so that"
              + " nobody can check a guess without it.")
  private String salt;

  @Option(
      names = "--redact-topics",
      description = "With --redact: replace the names of topics too.")
  private boolean redactTopics;

  @Option(
      names = "--reveal",
      paramLabel = "HASH",
      description =
          "Show the key behind a hash in a document; one that was made with --redact needs it here"
              + " too.")
  private String reveal;

  public boolean showsValues() {
    return showValues;
  }

  public boolean wantsManifest() {
    return manifest;
  }

  public boolean redacts() {
    return salt != null;
  }

  /** What does not go together; null if all does. */
  public String contradiction(boolean showsKeys) {
    if (salt == null) {
      return redactTopics ? "--redact-topics goes with --redact FILE" : null;
    }
    return showValues || showsKeys
        ? "--redact hides what --show-" + (showValues ? "values" : "keys") + " shows"
        : null;
  }

  /**
   * Reads the files that options name.
   *
   * @throws IOException if one cannot be read or is not what it should be; the message names it
   */
  public Settings settings(boolean showsKeys, Consumer<String> remarks) throws IOException {
    Optional<Salt> secret =
        salt == null
            ? Optional.empty()
            : Optional.of(read("--redact", salt, file -> Salt.read(file, remarks)));
    return new Settings(
        new KeyDisclosure(showsKeys, Optional.ofNullable(reveal), secret),
        known == null
            ? Set.of()
            : read(
                "--known",
                known,
                file -> KnownFindings.read(file, LocalDate.now(ZoneOffset.UTC), remarks)),
        secret,
        redactTopics);
  }

  private interface Reader<T> {
    T read(Path file) throws IOException;
  }

  private static <T> T read(String option, String file, Reader<T> reader) throws IOException {
    try {
      return reader.read(Path.of(file));
    } catch (InvalidPathException e) {
      throw new IOException(option + ": '" + file + "' is no path", e);
    } catch (IOException e) {
      throw new IOException(option + " " + file + ": " + OutputFile.reason(e), e);
    }
  }

  /**
   * What the options say, with the files read.
   *
   * @param known fingerprints
   */
  public record Settings(
      KeyDisclosure keys, Set<String> known, Optional<Salt> salt, boolean redactsTopics) {
    /** The report without what is known. */
    public ComparisonReport unknownOf(ComparisonReport report) {
      return known.isEmpty() ? report : report.without(known);
    }

    /** What is to be said if a key was asked for by its hash and no finding is about it. */
    public Optional<String> unrevealed(ComparisonReport report) {
      boolean isThere =
          report.partitions().stream()
                  .flatMap(partition -> partition.findings().stream())
                  .anyMatch(finding -> finding.key() != null && keys.reveals(finding.key().bytes()))
              || report.partitions().stream()
                  .flatMap(partition -> partition.background().impacts().stream())
                  .flatMap(impact -> impact.statement().names().stream())
                  .anyMatch(name -> keys.reveals(Bytes.ofUtf8(name.value())));
      return keys.revealed()
          .filter(hash -> !isThere)
          .map(hash -> "--reveal " + hash + ": no finding shown is about a key with this hash")
          .map(
              complaint ->
                  salt.isEmpty() && keys.revealed().get().startsWith(Salt.PREFIX)
                      ? complaint + "; it was made with --redact FILE, which is needed here too"
                      : complaint);
    }

    /** What takes out of a report of this request what strangers may not see. */
    public Redaction redaction(ComparisonRequest request) {
      return salt.isEmpty()
          ? Redaction.NONE
          : new Redaction(salt.get(), HiddenNames.of(request, salt.get(), redactsTopics));
    }
  }
}
