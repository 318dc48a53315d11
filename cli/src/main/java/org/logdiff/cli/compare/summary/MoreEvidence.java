package org.logdiff.cli.compare.summary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.WrittenTimes;

/** Names the files that were not given, and that can sharpen the answer about some losses. */
final class MoreEvidence {
  private MoreEvidence() {}

  /** Sentences; empty if no further file is known to help. */
  static Optional<String> about(List<PlacedFinding> losses, boolean hasPast) {
    return Stream.of(coordinatorLog(losses), history(losses).filter(any -> hasPast))
        .flatMap(Optional::stream)
        .reduce((one, other) -> one + " " + other);
  }

  /**
   * What can still show the outages of a running cluster. Only the controller serves the metadata
   * log, and the brokers' text logs can be older than that log.
   */
  static Optional<String> ofRunningCluster(List<PlacedFinding> findings) {
    return findings.stream()
        .filter(each -> each.finding().severity() == Severity.ERROR)
        .filter(each -> KindMeaning.asksWhoIsCorrect(each.finding()))
        .filter(each -> each.assessment().isFetched())
        .flatMap(each -> nextHistory(each).stream())
        .findFirst();
  }

  private static Optional<String> nextHistory(PlacedFinding placed) {
    Assessment partition = placed.assessment();
    boolean isKeyOpen = partition.silence().exists();
    if (lacksMetadataLog(partition)) {
      return isKeyOpen || partition.correct().isEmpty()
          ? Optional.of(
              "The controller's log may show the outage, and so decide more: add --bootstrap-controller.")
          : Optional.empty();
    }
    return isKeyOpen
            && placed.finding().certainty() != FindingCertainty.PROVEN
            && partition.facts().comparison().premises().brokerLogs() == null
        ? Optional.of(
            "The brokers' text logs may show the outage, and so decide more: add --broker-logs.")
        : Optional.empty();
  }

  private static boolean lacksMetadataLog(Assessment partition) {
    return partition.facts().comparison().coverage().unknown().stream()
        .anyMatch(each ->
            each.kind().equals(EvidenceKind.METADATA.id())
                && each.replicas().size() == partition.replicas().size());
  }

  private static Optional<String> coordinatorLog(List<PlacedFinding> losses) {
    List<Finding> unnamed =
        losses.stream()
            .filter(placed -> !placed.assessment().isFetched())
            .map(PlacedFinding::finding)
            .filter(finding -> finding.detail().marker().needsCoordinatorLog())
            .toList();
    boolean isKindOpen =
        unnamed.stream()
            .anyMatch(finding ->
                finding.kind() == FindingKind.LOST_END_MARKER
                    || MissedKinds.choice(finding).isPresent());
    return unnamed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "To learn the "
                + (isKindOpen ? "transaction's outcome" : "transactional id")
                + ", add all brokers' __transaction_state-*.");
  }

  /** A plan that ends with a question says itself where the history is. */
  private static Optional<String> history(List<PlacedFinding> losses) {
    return losses.stream()
        .filter(placed -> placed.assessment().question().isEmpty())
        .filter(placed -> placed.finding().timeline().stream().noneMatch(TimelineEntry::isAbsence))
        .filter(placed -> placed.assessment().facts().comparison().premises().brokerLogs() == null)
        .findFirst()
        .map(loss -> history(loss, losses));
  }

  /** The time is the one that the account of this broker's losses names. */
  private static String history(PlacedFinding loss, List<PlacedFinding> all) {
    Assessment partition = loss.assessment();
    List<Finding> own =
        all.stream()
            .map(PlacedFinding::finding)
            .filter(each -> each.replica().equals(loss.finding().replica()))
            .toList();
    String period =
        new WrittenTimes(own)
            .narrowest()
            .map(first -> " that reach back to " + Times.readable(first.fromMs()) + ".")
            .orElse(" that cover it.");
    if (!lacksMetadataLog(partition)) {
      return "To see when the outage was, add --broker-logs" + period;
    }
    return "To see when the outage was, add "
        + (partition.isFetched() ? "--bootstrap-controller" : "__cluster_metadata-0")
        + " or --broker-logs"
        + period;
  }
}
