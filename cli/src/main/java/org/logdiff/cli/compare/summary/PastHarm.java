package org.logdiff.cli.compare.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.LossWords;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;

/** Says in the first line whether a fault that is latent now has been served before. */
final class PastHarm {
  private PastHarm() {}

  /**
   * Sentences, each with a space before it.
   *
   * @param partitions the gravest first
   * @param namesPartitions false if the first line has named the only one
   */
  static String of(List<PartitionSummary> partitions, boolean namesPartitions) {
    String read =
        partitions.stream().flatMap(each -> read(each.report()).stream()).findFirst().orElse("");
    List<PlacedFinding> findings =
        partitions.stream().flatMap(each -> each.placedFindings().stream()).toList();
    List<Loss> led = formerLeaders(findings);
    if (led.isEmpty() || findings.stream().anyMatch(each -> each.isLoss() && each.isServedNow())) {
      return read;
    }
    Loss first = led.get(0);
    List<String> names =
        led.stream()
            .filter(loss -> loss.replica().equals(first.replica()))
            .map(Loss::partition)
            .distinct()
            .toList();
    return read
        + " "
        + first.replica()
        + " "
        + LossWords.led(
            first,
            first.ledMs().orElseThrow(),
            namesPartitions ? " of " + Phrases.partitions(names) : "");
  }

  /** The losses whose replicas have led since, and are not read now; the earliest first. */
  static List<Loss> formerLeaders(List<PlacedFinding> findings) {
    return findings.stream()
        .filter(each -> each.isLoss() && !each.isServedNow())
        .map(each -> new Loss(List.of(each)))
        .filter(loss -> loss.ledMs().isPresent())
        .sorted(Comparator.comparing(loss -> loss.ledMs().orElseThrow()))
        .toList();
  }

  private static Optional<String> read(PartitionReport report) {
    return Stream.ofNullable(report.background().readers())
        .flatMap(List::stream)
        .filter(reader -> reader.standing() == GroupStanding.Standing.HAS_READ)
        .findFirst()
        .map(any ->
            ReaderLines.isProvenRead(List.of(report))
                ? " Wrong data has already been read."
                : " Wrong data has probably been read.");
  }
}
