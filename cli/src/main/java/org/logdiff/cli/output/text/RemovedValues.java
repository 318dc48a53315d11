package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.evidence.words.Figures;

/**
 * The committed values that the cleaners of wrong replicas have removed because of lost markers.
 *
 * @param findings those that have any
 */
public record RemovedValues(List<PlacedFinding> findings) {
  /** Empty if no such value is known. */
  public static Optional<RemovedValues> of(List<PlacedFinding> all) {
    List<PlacedFinding> own =
        all.stream().filter(each -> each.isLoss() && !offsets(each).isEmpty()).toList();
    return own.isEmpty() ? Optional.empty() : Optional.of(new RemovedValues(own));
  }

  private static List<Long> offsets(PlacedFinding placed) {
    return placed.finding().detail().loss().removedValues().offsets();
  }

  /** A value that several replicas have removed counts once. */
  public long count() {
    return findings.stream()
        .flatMap(each -> offsets(each).stream().map(offset -> List.of(each.partition(), offset)))
        .distinct()
        .count();
  }

  /** False if there may be more than {@link #count}. */
  public boolean isCountExact() {
    return PlacedFinding.count(findings) == findings.size()
        && findings.stream()
            .allMatch(each -> each.finding().detail().loss().removedValues().areAll());
  }

  /** False if they were removed for this reason only under the most likely cause. */
  public boolean isProven() {
    return PlacedFinding.areProven(findings)
        && findings.stream()
            .map(PlacedFinding::finding)
            .allMatch(each ->
                MissedKinds.choice(each).isEmpty() && !MissedKinds.isMissedOrLostWithSegment(each));
  }

  /** As in {@code probably removed 2 committed values}. */
  public String inWords() {
    return (isProven() ? "" : "probably ")
        + "removed "
        + (isCountExact() ? "" : "at least ")
        + Figures.count(count(), "committed value");
  }
}
