package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.Shell;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.transaction.health.LostMarker;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** The markers that replicas lack, in the words of the comparison. */
record LostMarkerSection(List<LostMarker> lost) {

  /** A marker that all replicas lack is named once. */
  LostMarkerSection {
    Set<List<?>> named = new HashSet<>();
    lost =
        lost.stream()
            .filter(
                each ->
                    !each.isOnAllReplicas()
                        || named.add(List.of(each.partition(), each.data().last())))
            .toList();
  }

  /** A sentence for the first line, with a space after it; empty if no marker is lost. */
  String headline() {
    if (lost.isEmpty()) {
      return "";
    }
    if (lost.stream().anyMatch(LostMarker::isOnAllReplicas)) {
      return "INCONSISTENT: "
          + (lost.stream().allMatch(LostMarker::isOnAllReplicas) ? "all" : "some or all")
          + " replicas lack "
          + Phrases.count(lost.size(), "transaction marker", "transaction markers")
          + ". ";
    }
    List<String> brokers = lost.stream().map(LostMarker::replica).distinct().sorted().toList();
    return "INCONSISTENT: "
        + Words.some(brokers, FindingGroup.FEW)
        + (lost.stream().allMatch(LostMarker::isCertain) ? "" : " probably")
        + (brokers.size() == 1 ? " lacks " : " lack ")
        + Phrases.count(lost.size(), "transaction marker", "transaction markers")
        + ". ";
  }

  void render(Page page, int most) throws IOException {
    if (lost.isEmpty()) {
      return;
    }
    page.blank();
    for (LostMarker marker : lost.stream().limit(most).toList()) {
      page.item(
          2,
          "- ",
          "In "
              + marker.partition()
              + ", "
              + marker.summary()
              + (marker.transactionalId() == null
                  ? ""
                  : " (transactional id " + marker.transactionalId() + ")")
              + (marker.isOnAllReplicas()
                  ? ", so " + marker.effect() + ". " + marker.cause()
                  : "."));
    }
    if (lost.size() > most) {
      page.item(2, "- ", "and " + (lost.size() - most) + " more: --limit N lists them.");
    }
    List<String> partitions = lost.stream().map(LostMarker::partition).distinct().toList();
    page.offer(
        2,
        "The comparison has the proof and the repair:",
        Command.comparison()
            .and(
                partitions.size() == 1
                    ? List.of("-p " + Shell.word(partitions.get(0)))
                    : List.of()));
    page.blank();
  }
}
