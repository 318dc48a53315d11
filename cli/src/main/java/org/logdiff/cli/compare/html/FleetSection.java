package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.AffectedTransaction;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TopicSummary;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Phrases;

/** Several partitions at a glance: findings by broker and topic. */
final class FleetSection {
  /** More do not fit on a phone. Those with most errors come first. */
  private static final int MOST_BROKERS = 5;

  private static final int MOST_TOPICS = 30;

  private FleetSection() {}

  static void write(HtmlWriter html, List<PartitionReport> unwell) throws IOException {
    html.begin("section");
    Map<String, List<Finding>> byBroker = new HashMap<>();
    for (PartitionReport partition : unwell) {
      for (ReplicaSummary replica : partition.replicas()) {
        against(replica.name(), partition)
            .forEach(
                finding ->
                    byBroker
                        .computeIfAbsent(replica.name(), any -> new ArrayList<>())
                        .add(finding));
      }
    }
    List<String> brokers =
        unwell.stream()
            .flatMap(partition -> partition.replicas().stream())
            .map(ReplicaSummary::name)
            .distinct()
            .sorted(
                Comparator.comparingLong(
                        (String name) -> -errors(byBroker.getOrDefault(name, List.of())))
                    .thenComparing(name -> !byBroker.containsKey(name)))
            .limit(MOST_BROKERS)
            .sorted()
            .toList();
    html.begin("table", "class", "matrix")
        .element("caption", "Findings by topic and broker (those with the most errors)")
        .begin("thead")
        .begin("tr")
        .element("th", "topic");
    for (String broker : brokers) {
      html.element("th", broker);
    }
    boolean hasUnassigned =
        unwell.stream()
            .flatMap(each -> each.findings().stream())
            .anyMatch(FleetSection::isUnassigned);
    if (hasUnassigned) {
      html.element("th", "no single broker");
    }
    html.end().end().begin("tbody");
    for (TopicSummary topic :
        TopicSummary.of(unwell).stream()
            .sorted(Comparator.comparingLong(each -> -errors(each.findings())))
            .limit(MOST_TOPICS)
            .toList()) {
      html.begin("tr").element("th", topic.topic());
      List<PartitionReport> partitions =
          unwell.stream().filter(each -> each.topic().equals(topic.topic())).toList();
      for (String broker : brokers) {
        cell(html, partitions.stream().flatMap(each -> against(broker, each)).toList());
      }
      if (hasUnassigned) {
        cell(html, topic.findings().stream().filter(FleetSection::isUnassigned).toList());
      }
      html.endLine();
    }
    html.end().end().endLine();
  }

  private static long errors(List<Finding> findings) {
    return FurtherKeys.count(findings, Severity.ERROR);
  }

  private static Stream<Finding> against(String broker, PartitionReport partition) {
    boolean hasReplica = partition.replicas().stream().anyMatch(each -> each.name().equals(broker));
    return partition.findings().stream()
        .filter(each -> broker.equals(each.replica()) || (hasReplica && isOnAllReplicas(each)));
  }

  private static boolean isOnAllReplicas(Finding finding) {
    return AffectedTransaction.of(finding)
        .filter(AffectedTransaction::isLostOnAllReplicas)
        .isPresent();
  }

  private static boolean isUnassigned(Finding finding) {
    return finding.replica() == null && !isOnAllReplicas(finding);
  }

  private static void cell(HtmlWriter html, List<Finding> findings) throws IOException {
    html.element(
        "td",
        findings.isEmpty() ? "none" : Phrases.tally(findings),
        "class",
        errors(findings) > 0 ? "bad" : "calm");
  }
}
