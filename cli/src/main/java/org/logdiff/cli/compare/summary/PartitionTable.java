package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Present;
import org.logdiff.cli.output.text.RemovedValues;

/** One line for each broken partition, the gravest first. The text and the page lay it out. */
public record PartitionTable(List<Line> lines) {
  private static final String PROBABLE = "?";

  /**
   * @param missing the tombstones, markers and committed values that the wrong replicas lack
   * @param otherFaults the ids of the other findings
   */
  public record Line(
      String partition,
      String wrong,
      String consumers,
      List<String> missing,
      List<String> otherFaults) {
    public List<String> cells() {
      return List.of(
          partition,
          wrong,
          consumers,
          Stream.concat(missing.stream(), otherFaults.stream()).collect(Collectors.joining(", ")));
    }
  }

  static PartitionTable of(List<PartitionSummary> gravestFirst) {
    return new PartitionTable(
        gravestFirst.stream()
            .filter(PartitionSummary::isBroken)
            .map(PartitionTable::line)
            .toList());
  }

  public List<String> headings() {
    boolean hasDoubt =
        lines.stream()
            .flatMap(line -> line.cells().stream())
            .anyMatch(cell -> cell.contains(PROBABLE));
    return List.of(
        "partition",
        "wrong",
        "consumers",
        (lines.stream().allMatch(line -> line.otherFaults.isEmpty())
                ? "missing"
                : "missing, or other fault")
            + (hasDoubt ? " (" + PROBABLE + " = probable)" : ""));
  }

  private static Line line(PartitionSummary partition) {
    List<PlacedFinding> losses = new ArrayList<>();
    List<PlacedFinding> others = new ArrayList<>();
    for (PlacedFinding placed : partition.graveFindings()) {
      (Loss.of(List.of(placed)).isPresent() ? losses : others).add(placed);
    }
    List<String> faults =
        others.stream()
            .map(
                each ->
                    each.finding().kind().id()
                        + mark(FindingCertainty.of(each.finding()) != FindingCertainty.PROBABLE))
            .distinct()
            .toList();
    return new Line(
        partition.name(),
        wrong(partition.assessment(), losses),
        consumers(partition, losses),
        missing(losses),
        losses.isEmpty() && faults.isEmpty() ? List.of("not fully examined") : faults);
  }

  private static String wrong(Assessment partition, List<PlacedFinding> losses) {
    if (losses.stream().anyMatch(each -> each.finding().replica() == null)) {
      return "all";
    }
    List<String> names = new ArrayList<>(partition.names(ReplicaState.WRONG));
    partition.names(ReplicaState.PROBABLY_WRONG).forEach(name -> names.add(name + PROBABLE));
    if (names.isEmpty()) { // a replica that is only behind is not wrong yet
      PlacedFinding.replicas(losses).forEach(name -> names.add(name + PROBABLE));
    }
    return names.isEmpty() ? "unknown" : String.join(", ", names);
  }

  private static String consumers(PartitionSummary partition, List<PlacedFinding> losses) {
    List<PlacedFinding> grave = partition.graveFindings();
    return switch (grave.isEmpty() ? Present.PERHAPS_AFFECTED : Present.of(grave)) {
      case STUCK -> "stuck now";
      case AFFECTED -> "affected now";
      case PROBABLY_AFFECTED -> "affected now" + PROBABLE;
      case PERHAPS_AFFECTED ->
          PastHarm.formerLeaders(losses).isEmpty() ? "unknown" : "unknown; it has led";
      case NOT_AFFECTED ->
          !PastHarm.formerLeaders(losses).isEmpty()
              ? "not now; it has led"
              : partition.assessment().placement().isOffline()
                  ? "no leader now"
                  : "not affected now";
    };
  }

  /** Markers come first, because they can block consumers. */
  private static List<String> missing(List<PlacedFinding> findings) {
    Map<Boolean, List<PlacedFinding>> byKind =
        findings.stream()
            .collect(Collectors.partitioningBy(each -> Lack.of(each.finding()).isMarker()));
    List<String> counts = new ArrayList<>(counted(byKind.get(true)));
    RemovedValues.of(findings)
        .ifPresent(
            values ->
                counts.add(
                    count(values.count(), values.isCountExact(), "value")
                        + mark(values.isProven())));
    counts.addAll(counted(byKind.get(false)));
    return counts;
  }

  /** The proven losses of one kind, and then the probable ones. */
  private static List<String> counted(List<PlacedFinding> findings) {
    Map<Boolean, List<PlacedFinding>> byProof =
        findings.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> FindingCertainty.of(each.finding()) == FindingCertainty.PROVEN));
    return Stream.of(true, false)
        .filter(isProven -> !byProof.get(isProven).isEmpty())
        .map(
            isProven -> {
              Loss loss = new Loss(byProof.get(isProven));
              String name =
                  !loss.kind().isMarker()
                      ? "tombstone"
                      : loss.kind().isKnownMarker() && !loss.isKindInDoubt()
                          ? loss.kind().name()
                          : "marker";
              return count(loss.count(), loss.isCountExact(), name) + mark(isProven);
            })
        .toList();
  }

  private static String count(long count, boolean isExact, String name) {
    return isExact ? Phrases.count(count, name, name + "s") : count + "+ " + name + "s";
  }

  private static String mark(boolean isProven) {
    return isProven ? "" : PROBABLE;
  }
}
