package org.logdiff.cli.risk;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.report.UnreadTombstones;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** The consumer groups that are about to miss a tombstone. */
final class GroupWords {
  private static final int MOST_GROUPS = 3;

  private record Behind(String partition, UnreadTombstones unread) {}

  private GroupWords() {}

  /**
   * Names each group once, with its most urgent partition. The replicas need most of the screen.
   */
  static Optional<Paragraph> paragraph(RiskReport report) {
    Map<String, String> groups = new LinkedHashMap<>();
    report.partitions().stream()
        .flatMap(risk ->
            risk.unreadTombstones().stream().map(each -> new Behind(risk.partition(), each)))
        .sorted(Comparator.comparingLong(each -> each.unread().earliestRemovalMs()))
        .forEach(each -> groups.putIfAbsent(each.unread().group(), brief(each, report.atMs())));
    String names = Words.some(List.copyOf(groups.values()), MOST_GROUPS);
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Paragraph(
                groups.size() == 1
                    ? "Group "
                        + names
                        + " has not read a tombstone that compaction will remove. That matters only if the group stores keys."
                    : "Groups "
                        + names
                        + " have not read tombstones that compaction will remove. That matters only if a group stores keys."));
  }

  private static String brief(Behind behind, long atMs) {
    long leftMs = behind.unread().earliestRemovalMs() - atMs;
    return "%s (%s, %s left)"
        .formatted(
            behind.unread().group(),
            behind.partition(),
            leftMs <= 0 ? "no time" : Figures.duration(leftMs));
  }

  static String sentence(String partition, UnreadTombstones unread, long atMs) {
    long ms = unread.earliestRemovalMs();
    return "Group %s is at offset %d of %s, before %s. The one at offset %d can be compacted away %s."
        .formatted(
            unread.group(),
            unread.committedOffset(),
            partition,
            Figures.count(unread.count(), "tombstone"),
            unread.offset(),
            ms <= atMs
                ? "at any moment"
                : "in " + Figures.duration(ms - atMs) + ", from " + Times.readable(ms));
  }
}
