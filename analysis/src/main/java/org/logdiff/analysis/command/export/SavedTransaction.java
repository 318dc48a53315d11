package org.logdiff.analysis.command.export;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.format.TopicPartition;

/**
 * The records of one producer in one partition that are to be saved.
 *
 * @param lastOffset inclusive; no marker up to this offset ends the records
 * @param reachesMarker whether the records go on after the last offset, up to the next marker
 */
public record SavedTransaction(
    TopicPartition partition,
    long producerId,
    long firstOffset,
    long lastOffset,
    boolean reachesMarker) {
  private static final Pattern FORM =
      Pattern.compile("(.+):(\\d{1,18}):(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");

  /** From an offset up to the producer's next marker. */
  public static SavedTransaction from(TopicPartition partition, long producerId, long firstOffset) {
    return new SavedTransaction(partition, producerId, firstOffset, firstOffset, true);
  }

  /** Reads {@code T-P:PRODUCER:FIRST[..LAST]}; empty if the text has another form. */
  public static Optional<SavedTransaction> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long producerId = Long.parseLong(parts.group(2));
    long first = Long.parseLong(parts.group(3));
    boolean reachesMarker = parts.group(4) == null;
    long last = reachesMarker ? first : Long.parseLong(parts.group(4));
    return TopicPartition.parse(parts.group(1))
        .filter(partition -> TopicPartition.isLegalTopic(partition.topic()) && first <= last)
        .map(partition -> new SavedTransaction(partition, producerId, first, last, reachesMarker));
  }

  /** Those that would share a file become one, which has the records of both. */
  public static SortedMap<TopicPartition, List<SavedTransaction>> byPartition(
      List<SavedTransaction> all) {
    Map<String, SavedTransaction> byName = new LinkedHashMap<>();
    all.forEach(each -> byName.merge(each.name(), each, SavedTransaction::joined));
    return byName.values().stream()
        .collect(
            Collectors.groupingBy(SavedTransaction::partition, TreeMap::new, Collectors.toList()));
  }

  private SavedTransaction joined(SavedTransaction other) {
    return new SavedTransaction(
        partition,
        producerId,
        firstOffset,
        Math.max(lastOffset, other.lastOffset),
        reachesMarker || other.reachesMarker);
  }

  /** No record above this offset is wanted. */
  public long highestOffset() {
    return reachesMarker ? Long.MAX_VALUE : lastOffset;
  }

  /** How the names of its files begin. */
  String name() {
    return partition + "." + producerId + "-" + firstOffset;
  }
}
