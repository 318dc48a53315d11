package org.logdiff.cli.start;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.start.StartListener;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;

/**
 * Shows the progress of {@code start} while it reads the records, and warns early if that takes a
 * while.
 */
final class StartProgress implements StartListener {
  /** Less is read within a second or two, and the report then comes soon enough. */
  static final long LONG_READ_BYTES = 64 << 20;

  private final Console console;
  private final Set<String> known;
  private final boolean redacts;
  private final Set<String> warned = new HashSet<>();

  StartProgress(Console console, Set<String> known, boolean redacts) {

    this.console = console;
    this.known = known;
    this.redacts = redacts;
  }

  @Override
  public <T> T during(Function<Progress, T> step) {
    try (ProgressLine progress = console.progress()) {
      return step.apply(progress);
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
        .ifPresent(error ->
            console.advise(
                "DO NOT START %s: %s. logdiff now reads the remaining records, and then prints the plan."
                    .formatted(broker, redacts ? error.kind().id() : error.summary())));
  }
}
