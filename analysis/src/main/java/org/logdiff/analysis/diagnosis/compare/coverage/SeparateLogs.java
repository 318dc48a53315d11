package org.logdiff.analysis.diagnosis.compare.coverage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.logdiff.analysis.diagnosis.assess.Divergence;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.privacy.Shown;

/**
 * Tells whether directories with different ids, compared all the same, are replicas of one log.
 * MirrorMaker and a topic that was created again write a log of their own, with other offsets: what
 * differs between two such logs is nobody's fault.
 */
public final class SeparateLogs {
  private final Map<Path, String> topicIds = new HashMap<>();
  private final Map<Path, String> clusterIds = new HashMap<>();

  /**
   * @param topicIds by source; one whose files do not say is missing
   */
  public SeparateLogs(List<ReplicaSource> sources, Map<ReplicaSource, String> topicIds) {
    topicIds.forEach((source, id) -> this.topicIds.put(source.directory(), id));
    for (ReplicaSource source : sources) {
      source
          .logDir()
          .meta()
          .flatMap(MetaProperties::clusterId)
          .ifPresent(id -> clusterIds.put(source.directory(), id));
    }
  }

  /** What to say in place of a report's findings; empty if they hold. */
  public Optional<NotExamined> insteadOf(PartitionDraft draft, List<Replica> replicas)
      throws IOException {
    List<Replica> ofTopics = largestOfEach(topicIds, replicas);
    List<Replica> ofClusters = largestOfEach(clusterIds, replicas);
    boolean hasOneTopicId = ofTopics.size() == 1 && topicIds.size() >= replicas.size();
    boolean areClusters = ofClusters.size() > 1;
    List<Replica> logs = areClusters ? ofClusters : ofTopics;
    if (draft.findings().isEmpty() || hasOneTopicId || logs.size() < 2) {
      return Optional.empty();
    }
    // A mirror's first batches may well be those of its source.
    boolean mayBeMirror =
        areClusters
            && draft.findings().stream()
                .anyMatch(f -> KindTable.of(f).divergence() != Divergence.NONE);
    for (Replica other : logs.subList(1, logs.size())) {
      if (mayBeMirror || !shareBatch(logs.get(0), other)) {
        String what = areClusters ? "clusters" : "topics";
        return Optional.of(
            new NotExamined(
                null,
                Shown.partition(draft.partition()),
                logs.get(0).name()
                    + " and "
                    + other.name()
                    + " have logs of two different "
                    + what
                    + " whose offsets do not match, as after MirrorMaker or when a topic was recreated."
                    + " They may have the same records but cannot be compared by offset; compare the"
                    + " replicas of each separately",
                true));
      }
    }
    return Optional.empty();
  }

  private static List<Replica> largestOfEach(Map<Path, String> ids, List<Replica> replicas) {
    Map<String, Replica> largest = new LinkedHashMap<>();
    for (Replica replica : replicas) {
      if (ids.containsKey(replica.directory())) {
        largest.merge(
            ids.get(replica.directory()),
            replica,
            BinaryOperator.maxBy(Comparator.comparingLong(Replica::originalBytes)));
      }
    }
    return List.copyOf(largest.values());
  }

  /** By what no cleaner changes in a header, as long as it keeps the batch's latest record. */
  private static boolean shareBatch(Replica one, Replica other) throws IOException {
    Headers a = new Headers(one);
    Headers b = new Headers(other);
    for (boolean hasMore = a.next() && b.next(); hasMore; ) {
      int order = Long.compare(a.cursor.lastOffset(), b.cursor.lastOffset());
      if (order == 0
          && a.cursor.producerId() == b.cursor.producerId()
          && a.cursor.partitionLeaderEpoch() == b.cursor.partitionLeaderEpoch()
          && a.cursor.maxTimestamp() == b.cursor.maxTimestamp()) {
        return true;
      }
      hasMore = order < 0 ? a.next() : b.next();
    }
    return false;
  }

  /** The batches of all segments of a replica. */
  private static final class Headers {
    private final SegmentCursor cursor = SegmentCursor.ofHeaders();
    private final Iterator<Segment> segments;
    private boolean isOpen;

    Headers(Replica replica) {
      segments = replica.segments().iterator();
    }

    boolean next() throws IOException {
      while (true) {
        SpanKind kind = isOpen ? cursor.next() : null;
        if (kind == SpanKind.BATCH) {
          return true;
        }
        if (kind == null) {
          if (!segments.hasNext()) {
            return false;
          }
          Segment segment = segments.next();
          cursor.open(segment.log(), segment.baseOffset());
          isOpen = true;
        }
      }
    }
  }
}
