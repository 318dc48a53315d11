package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;

/** What a partition's losses do to a coordinator, to Kafka Streams or to Kafka Connect. */
public final class ImpactSection {
  public static final String TITLE = "Effect on applications";
  private static final int MOST_SHOWN = 8;

  private ImpactSection() {}

  /** By replica, under words such as {@code If kafka2 becomes the leader}. */
  public static Map<String, List<Impact>> byLead(PartitionReport partition) {
    return partition.background().impacts().stream()
        .collect(
            Collectors.groupingBy(ImpactSection::lead, LinkedHashMap::new, Collectors.toList()));
  }

  private static String lead(Impact impact) {
    return impact.isLeader()
        ? impact.replica() + " is the leader now"
        : "If " + impact.replica() + " is the leader";
  }

  static void render(PartitionReport partition, KeyLine keys, boolean showsAll, Page page)
      throws IOException {
    Map<String, List<Impact>> byLead = byLead(partition);
    if (byLead.isEmpty()) {
      return;
    }
    page.heading(2, Paint.Style.STRONG, TITLE);
    for (Map.Entry<String, List<Impact>> replica : byLead.entrySet()) {
      page.paragraph(4, replica.getKey() + ":");
      List<Impact> all = replica.getValue();
      int shown = showsAll ? all.size() : Math.min(all.size(), MOST_SHOWN);
      for (Impact impact : all.subList(0, shown)) {
        page.item(4, "- ", keys.of(impact.statement()));
      }
      if (shown < all.size()) {
        page.item(4, "- ", "and " + (all.size() - shown) + " more: --all and --json list each.");
      }
    }
    if (partition.background().impacts().stream().anyMatch(i -> keys.hidesNames(i.statement()))) {
      page.paragraph(4, "--show-keys shows names instead of hashes.");
    }
    page.blank();
  }

  /** The gravest of a partition in one sentence or two. */
  static void renderBriefly(PartitionReport partition, KeyLine keys, Page page) throws IOException {
    for (Impact impact : partition.background().impacts().stream().limit(1).toList()) {
      page.paragraph(2, lead(impact) + ": " + keys.of(impact.statement()));
    }
  }
}
