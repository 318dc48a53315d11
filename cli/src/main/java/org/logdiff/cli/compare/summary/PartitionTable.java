package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Present;
import org.logdiff.cli.output.text.RemovedValues;

/**
 * One line for each broken partition: first those that affect consumers now, and then the gravest.
 * The text and the page lay it out.
 */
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
            .sorted(Comparator.comparing(PartitionTable::rank))
            .map(PartitionTable::line)
            .toList());
  }

  /** Where consumers may be spared, the gravity alone decides the order. */
  private static int rank(PartitionSummary partition) {
    return Math.min(present(partition).ordinal(), Present.PERHAPS_AFFECTED.ordinal());
  }

  private static Present present(PartitionSummary partition) {
    List<PlacedFinding> grave = partition.graveFindings();
    return grave.isEmpty() ? Present.PERHAPS_AFFECTED : Present.of(grave);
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
            .map(each ->
                each.finding().kind().id()
                    + mark(each.finding().certainty() != FindingCertainty.PROBABLE))
            .distinct()
            .toList();
    return new Line(
        partition.name(),
        wrong(partition.assessment(), losses, others),
        consumers(partition, losses),
        missing(losses),
        losses.isEmpty() && faults.isEmpty() ? List.of("not fully examined") : faults);
  }

  private static String wrong(
      Assessment partition, List<PlacedFinding> losses, List<PlacedFinding> others) {
    if (losses.stream().anyMatch(each -> each.finding().replica() == null)) {
      return "all";
    }
    Map<String, String> marks = new LinkedHashMap<>();
    partition.names(ReplicaState.WRONG).forEach(name -> marks.put(name, ""));
    others.stream()
        .map(PlacedFinding::finding)
        .filter(PartitionTable::blamesFilesAtStart)
        .forEach(
            each -> marks.putIfAbsent(each.replica(), mark(each.severity() == Severity.ERROR)));
    Stream.of(ReplicaState.PROBABLY_WRONG, ReplicaState.COPY_INCOMPLETE)
        .flatMap(state -> partition.names(state).stream())
        .forEach(name -> marks.putIfAbsent(name, PROBABLE));
    if (marks.isEmpty()) { // a replica that is only behind is not wrong yet
      PlacedFinding.replicas(losses).forEach(name -> marks.put(name, PROBABLE));
    }
    if (marks.isEmpty()) {
      return "unknown";
    }
    boolean isUndecided =
        others.stream().anyMatch(each -> each.finding().certainty() == FindingCertainty.UNDECIDED);
    return marks.entrySet().stream()
            .map(each -> each.getKey() + each.getValue())
            .collect(Collectors.joining(", "))
        + ((isUndecided || partition.isContradictory())
                && marks.size() < partition.replicas().size()
            ? ", maybe others"
            : "");
  }

  /** The start of a sound broker can be unsafe too, if it leads to the election of a short log. */
  private static boolean blamesFilesAtStart(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return finding.replica() != null
        && KindMeaning.of(finding) == KindMeaning.UNSAFE_TO_START
        && (hazard == null || !hazard.isOfElection());
  }

  private static String consumers(PartitionSummary partition, List<PlacedFinding> losses) {
    return switch (present(partition)) {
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
        .ifPresent(values ->
            counts.add(
                count(values.count(), values.isCountExact(), "value") + mark(values.isProven())));
    counts.addAll(counted(byKind.get(false)));
    return counts;
  }

  /** The proven losses of one kind, and then the probable ones. */
  private static List<String> counted(List<PlacedFinding> findings) {
    Map<Boolean, List<PlacedFinding>> byProof =
        findings.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> each.finding().certainty() == FindingCertainty.PROVEN));
    return Stream.of(true, false)
        .filter(isProven -> !byProof.get(isProven).isEmpty())
        .map(isProven -> {
          Loss loss = new Loss(byProof.get(isProven));
          String name =
              !loss.kind().isMarker()
                  ? "tombstone"
                  : loss.kind().isKnownMarker() && !loss.isKindInDoubt()
                      ? loss.kind().name()
                      : "marker";
          boolean mayBeMarker = !loss.kind().isMarker() && loss.isKindInDoubt();
          return count(loss.count(), loss.isCountExact(), name) + mark(isProven && !mayBeMarker);
        })
        .toList();
  }

  private static String count(long count, boolean isExact, String name) {
    return isExact ? Figures.count(count, name) : count + "+ " + name + "s";
  }

  private static String mark(boolean isProven) {
    return isProven ? "" : PROBABLE;
  }
}
