package org.logdiff.cli.fleet;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.NotExamined;

/** The rows of a bundle, and what concerns its cluster as a whole. */
public record BundleResult(List<FleetRow> rows, List<NotExamined> notes, List<String> failures) {
  /** One of the things that could not be done; such a bundle is tried again. */
  public Optional<String> firstFailure() {
    return Stream.concat(failures.stream(), rows.stream().flatMap(row -> row.failures().stream()))
        .findFirst();
  }

  static BundleResult failed(Bundle bundle, String why) {
    return new BundleResult(
        bundle.partitions().stream()
            .map(name -> FleetRow.without(bundle.cluster(), name, List.of(), List.of(why)))
            .toList(),
        List.of(),
        bundle.partitions().isEmpty() ? List.of(why) : List.of());
  }
}
