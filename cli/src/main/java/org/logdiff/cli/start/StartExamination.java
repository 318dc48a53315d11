package org.logdiff.cli.start;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.check.start.Examination;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;

/** Reads the records for {@code start}, with progress, and warns early if that takes a while. */
final class StartExamination implements Examination {
  /** Less is read within a second or two, and the report then comes soon enough. */
  static final long LONG_READ_BYTES = 64 << 20;

  private final Console console;
  private final Supplier<ComparisonReport> comparison;
  private final GivenConfig config;
  private final Set<String> known;
  private final boolean redacts;
  private final Set<String> warned = new HashSet<>();

  StartExamination(
      Console console,
      Supplier<ComparisonReport> comparison,
      GivenConfig config,
      Set<String> known,
      boolean redacts) {
    this.console = console;
    this.comparison = comparison;
    this.config = config;
    this.known = known;
    this.redacts = redacts;
  }

  @Override
  public ComparisonReport compare() {
    return comparison.get();
  }

  @Override
  public Map<Path, CheckedLog> read(
      List<Path> logDirs, List<ReplicaSource> logs, ClusterMetadataLog metadata) {
    try (ProgressLine progress = console.progress()) {
      return Checkup.ofLogsToServe(
          console.view(), logDirs, logs, metadata, config, console.brokerNames(), progress);
    }
  }

  /** With --redact, --known may name fingerprints that only the redacted report has. */
  @Override
  public void harmFound(String broker, List<Finding> errors, long bytesToRead) {
    if (bytesToRead < LONG_READ_BYTES || (redacts && !known.isEmpty())) {
      return;
    }
    Set<String> hidden = FindingGroup.knownAmong(errors, known);
    errors.stream()
        .filter(error -> !hidden.contains(error.fingerprint()))
        .findFirst()
        .filter(any -> warned.add(broker))
        .ifPresent(
            error ->
                console.advise(
                    "DO NOT START %s: %s. logdiff now reads the remaining records, and then prints the plan."
                        .formatted(broker, redacts ? error.kind().id() : error.summary())));
  }
}
