package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.internal.OffsetCommitRecord;

/**
 * A consumer group for which an open transaction in {@code __consumer_offsets} commits offsets.
 * Until the marker comes, the group coordinator answers UNSTABLE_OFFSET_COMMIT to every consumer
 * that asks for the group's offsets of these partitions (KIP-447).
 */
public record PendingOffsets(String group, List<String> partitions) {
  static final String TOPIC = "__consumer_offsets";

  /**
   * Reads the open transactions' records again.
   *
   * @return by producer id
   * @throws IOException if the disk fails
   */
  static Map<Long, List<PendingOffsets>> of(Replica replica, Map<Long, RunningTransaction> open)
      throws IOException {
    Map<Long, Map<String, SortedSet<TopicPartition>>> found = new HashMap<>();
    SegmentCursor batch = new SegmentCursor();
    RecordCursor records = new RecordCursor();
    for (Segment segment : segmentsOf(replica, open.values())) {
      batch.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        RunningTransaction own = kind == SpanKind.BATCH ? open.get(batch.producerId()) : null;
        if (own == null
            || batch.baseOffset() < own.firstOffset
            || batch.isControl()
            || !records.open(batch.array(), batch.at())) {
          continue;
        }
        Map<String, SortedSet<TopicPartition>> groups =
            found.computeIfAbsent(own.producerId, id -> new TreeMap<>());
        while (records.next()) {
          OffsetCommitRecord.decode(records)
              .value()
              .ifPresent(commit ->
                  groups
                      .computeIfAbsent(commit.group(), group -> new TreeSet<>())
                      .add(new TopicPartition(commit.topic(), commit.partition())));
        }
      }
    }
    Map<Long, List<PendingOffsets>> pending = new HashMap<>();
    found.forEach((id, groups) -> pending.put(id, listed(groups)));
    return pending;
  }

  private static List<Segment> segmentsOf(Replica replica, Collection<RunningTransaction> open) {
    long first = open.stream().mapToLong(each -> each.firstOffset).min().orElseThrow();
    long last = open.stream().mapToLong(each -> each.lastOffset).max().orElseThrow();
    return replica.segments().subList(replica.segmentOf(first), replica.segmentOf(last) + 1);
  }

  private static List<PendingOffsets> listed(Map<String, SortedSet<TopicPartition>> groups) {
    return groups.entrySet().stream()
        .map(each ->
            new PendingOffsets(
                each.getKey(), each.getValue().stream().map(Object::toString).toList()))
        .toList();
  }
}
