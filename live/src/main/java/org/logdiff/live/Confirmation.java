package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Reads a partition again before its findings count. A fetch takes time: the reader may get a
 * value, and the cleaner may remove that value and then its tombstone before the reader is there.
 * Such a finding cannot come twice, because the next fetch no longer gets the value.
 *
 * <p>The whole partition is read again, as a new stretch beside an old one would have the same
 * race.
 */
public final class Confirmation {
  private static final int MOST_READS = 3;

  private final ClusterFetch fetch;
  private final Map<TopicPartition, List<Finding>> seen = new HashMap<>();

  private Confirmation(ClusterFetch fetch) {
    this.fetch = fetch;
  }

  /**
   * @param discarded the partitions that were taken out of the evidence after the last report
   */
  record Outcome(ComparisonReport lastReport, Set<TopicPartition> discarded) {}

  /** Compares at least the given partitions, which have been fetched anew. */
  interface Comparer {
    ComparisonReport compare(Set<TopicPartition> partitions) throws IOException;
  }

  /**
   * Leaves only partitions in a whole fetch whose errors were found in two reads.
   *
   * @param request without the fetched directories
   */
  public static void run(EvidenceView view, ClusterFetch fetch, ComparisonRequest request)
      throws IOException {
    run(
        fetch,
        Comparison.result(
                view,
                fetch.addedTo(request).withLosses(request.losses().forFirstRead()),
                fetch.progress())
            .report(),
        partitions ->
            Comparison.result(view, fetch.addedTo(narrowed(request, partitions)), fetch.progress())
                .report());
  }

  /**
   * The same for the partitions of a report.
   *
   * @param report of the first read
   */
  static Outcome run(ClusterFetch fetch, ComparisonReport report, Comparer comparer)
      throws IOException {
    Confirmation confirmation = new Confirmation(fetch);
    Map<TopicPartition, List<Finding>> news = confirmation.newsIn(report);
    ComparisonReport last = report;
    int mostReads = MOST_READS;
    for (int read = 2; read <= mostReads && !news.isEmpty(); read++) {
      if (news.values().stream().flatMap(List::stream).anyMatch(Confirmation::dependsOnThePast)
          && fetch.includeOlderMetadata()) {
        mostReads++; // the older records can change a finding, which then needs a second read
      }
      fetch.readAgain(news.keySet());
      last = comparer.compare(news.keySet());
      news = confirmation.newsIn(last);
    }
    Map<TopicPartition, String> unconfirmed = new TreeMap<>();
    news.forEach((partition, findings) -> {
      if (findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
        unconfirmed.put(
            partition,
            "served copies that differed from the other replicas in another way in each read; pause compaction of the topic, wait until no replica is catching up, and try again");
      }
    });
    if (!unconfirmed.isEmpty()) {
      fetch.discard(unconfirmed);
    }
    return new Outcome(last, unconfirmed.keySet());
  }

  /**
   * Past outages and elections show which replica is correct, and earlier settings distinguish a
   * purge from a raised retention.
   */
  private static boolean dependsOnThePast(Finding finding) {
    return KindMeaning.asksWhoIsCorrect(finding) || KindTable.lacksBeginning(finding);
  }

  /** By fetched partition, the errors and warnings that no earlier read has shown. */
  private Map<TopicPartition, List<Finding>> newsIn(ComparisonReport report) {
    Map<TopicPartition, List<Finding>> news = new TreeMap<>();
    for (PartitionReport each : report.partitions()) {
      TopicPartition partition = new TopicPartition(each.topic(), each.number());
      List<Finding> earlier = seen.computeIfAbsent(partition, p -> new ArrayList<>());
      List<Finding> findings =
          KeyLists.withNews(
              each.findings().stream().filter(f -> f.severity() != Severity.INFO).toList(),
              earlier);
      earlier.addAll(findings);
      if (!findings.isEmpty() && !fetch.replicasOf(partition).isEmpty()) {
        news.put(partition, findings);
      }
    }
    return news;
  }

  private static ComparisonRequest narrowed(
      ComparisonRequest request, Set<TopicPartition> partitions) {
    return ComparisonRequest.builder()
        .brokers(request.directories())
        .partitions(partitions.stream().map(Object::toString).toList())
        .threads(request.threads())
        .memoryBytes(request.memoryBytes())
        .listedFindings(request.listedFindings())
        .config(request.config())
        .ignoresIds(request.ignoresIds())
        .build()
        .withStatement(request.statement())
        .withItemized(request.itemized())
        .withBrokerNames(request.brokerNames())
        .withLosses(request.losses().forFirstRead());
  }
}
