package org.logdiff.cli.option;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.Bytes;
import picocli.CommandLine.Option;

/** What evidence holds and what is kept out of it. */
public final class EvidenceOptions {
  @Option(
      names = "--show-values",
      description =
          "Include the raw bytes of the evidence in the JSON, keys and values too, so that it can be verified without the files. Default: not even their hashes.")
  private boolean showValues;

  @Option(
      names = "--manifest",
      description =
          "Include the SHA-256 of every examined file in the JSON. Reads them once more. A small file can be guessed from its hash.")
  private boolean manifest;

  @Option(
      names = "--reveal",
      paramLabel = "HASH",
      description =
          "Show the key that has this hash, as inspect prints it. If the hash was made with --redact, pass that too.")
  private String reveal;

  public boolean showsValues() {
    return showValues;
  }

  public boolean wantsManifest() {
    return manifest;
  }

  /** How keys are shown. */
  public KeyDisclosure keys(boolean showsKeys, Optional<Salt> salt) {
    return new KeyDisclosure(showsKeys, Optional.ofNullable(reveal), salt).showingBytes(showValues);
  }

  /** What is to be said if a key was asked for by its hash and no finding is about it. */
  public Optional<String> unrevealed(ComparisonReport report, KeyDisclosure keys) {
    boolean isRevealed =
        reveal == null
            || report.partitions().stream()
                .flatMap(partition -> partition.findings().stream())
                .anyMatch(
                    finding -> FurtherKeys.keys(List.of(finding)).stream().anyMatch(keys::reveals))
            || report.partitions().stream()
                .flatMap(partition -> partition.background().impacts().stream())
                .flatMap(impact -> impact.statement().names().stream())
                .anyMatch(name -> keys.reveals(Bytes.ofUtf8(name.value())));
    if (isRevealed) {
      return Optional.empty();
    }
    return Optional.of(
        "--reveal "
            + reveal
            + ": no finding shown is about a key with this hash"
            + (keys.salt().isEmpty() && reveal.startsWith(Salt.PREFIX)
                ? "; it was made with --redact FILE, which is needed here too"
                : ""));
  }
}
