package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Page;

/** The markers that replicas lack, in the words of the comparison. */
record LostMarkerSection(List<LostMarker> lost) {

  /** A marker that all replicas lack is named once. */
  LostMarkerSection {
    Set<List<?>> named = new HashSet<>();
    lost =
        lost.stream()
            .filter(each ->
                !each.isOnAllReplicas()
                    || named.add(
                        List.of(
                            each.partition(),
                            each.data() == null ? each.summary() : each.data().last())))
            .toList();
  }

  /** A sentence for the first line, with a space after it; empty if no marker is lost. */
  String headline() {
    if (lost.isEmpty()) {
      return "";
    }
    if (lost.stream().noneMatch(each -> each.verdict() == Verdict.INCONSISTENT)) {
      return "Undetermined: "
          + Words.some(
              lost.stream().map(LostMarker::replica).distinct().sorted().toList(), FindingGroup.FEW)
          + " may lack "
          + Figures.count(lost.size(), "transaction marker")
          + ". ";
    }
    List<LostMarker> proven =
        lost.stream()
            .filter(each -> each.verdict() == Verdict.INCONSISTENT)
            .filter(each -> each.certainty().replica() == FindingCertainty.PROVEN)
            .toList();
    List<LostMarker> named = proven.isEmpty() ? lost : proven;
    List<String> brokers = named.stream().map(LostMarker::replica).distinct().sorted().toList();
    long onAll = named.stream().filter(LostMarker::isOnAllReplicas).count();
    return "INCONSISTENT: "
        + (onAll == 0
            ? Words.some(brokers, FindingGroup.FEW)
            : onAll == named.size() ? "all replicas" : "some or all replicas")
        + (proven.isEmpty() ? " probably" : "")
        + (onAll == 0 && brokers.size() == 1 ? " lacks " : " lack ")
        + Figures.count(named.size(), "transaction marker")
        + (named.size() < lost.size()
            ? ", and "
                + Figures.count(lost.size() - named.size(), "more is", "more are")
                + " probably missing"
            : "")
        + ". ";
  }

  void render(Page page, int most) throws IOException {
    render(page, most, false);
  }

  /**
   * @param isOfCluster whether the comparison would have no other partitions than the selected
   *     ones, although those can prove the outcome of a marker that all replicas lack
   */
  void render(Page page, int most, boolean isOfCluster) throws IOException {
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
                  ? (marker.certainty().replica() == FindingCertainty.PROVEN
                          ? ", so "
                          : ". Most likely, ")
                      + marker.effect()
                      + ". "
                      + marker.cause()
                  : "."));
    }
    if (lost.size() > most) {
      page.item(2, "- ", "and " + (lost.size() - most) + " more: --limit N lists them.");
    }
    List<String> partitions = lost.stream().map(LostMarker::partition).distinct().toList();
    page.offer(
        2,
        lost.stream().allMatch(LostMarker::isOnAllReplicas)
            ? "The comparison shows the affected keys, and any further steps:"
            : "The comparison has the proof and the repair:",
        Command.comparison()
            .and(
                partitions.size() == 1
                        && !(isOfCluster && lost.stream().anyMatch(LostMarker::isOnAllReplicas))
                    ? List.of("-p " + PosixShell.word(partitions.get(0)))
                    // Of a running cluster, the comparison otherwise fetches only the compacted
                    // topics.
                    : partitions.stream()
                        .map(each ->
                            "-t " + PosixShell.word(each.substring(0, each.lastIndexOf('-'))))
                        .distinct()
                        .toList()));
    page.blank();
  }
}
