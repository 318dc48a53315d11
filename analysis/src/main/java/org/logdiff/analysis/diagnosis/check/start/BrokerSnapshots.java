package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.logdiff.format.Decoded;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * The producer snapshots while a broker loads a log. They decide how much of it is read for the
 * producers' state, and damage that is met there ends the process. Source: {@code
 * UnifiedLog.rebuildProducerState}, {@code ProducerStateManager}, Kafka 4.4.0.
 */
final class BrokerSnapshots {
  private final EvidenceView view;

  /** Null for one that the broker has just taken. */
  private final NavigableMap<Long, DirectoryEntry> snapshots = new TreeMap<>();

  private final Map<Long, BrokerProducers> taken = new HashMap<>();
  private final NavigableMap<Long, BrokerSegment> segments;

  /**
   * @param segments those that are loaded, at any time
   */
  BrokerSnapshots(EvidenceView view, BrokerFiles files, NavigableMap<Long, BrokerSegment> segments)
      throws LoadFailure {
    this.view = view;
    this.segments = segments;
    files
        .offsets(".snapshot")
        .forEach(
            offset -> snapshots.put(offset, files.of(LogFileName.Kind.PRODUCER_SNAPSHOT, offset)));
  }

  void take(long offset, BrokerProducers producers) {
    snapshots.put(offset, null);
    taken.put(offset, producers.copy());
  }

  /**
   * At the end of loading. After a clean stop, no snapshot at all means that there are no
   * producers.
   */
  void rebuildAtEnd(long logStart, long logEnd, boolean wasClean) throws IOException, LoadFailure {
    long latest = snapshots.isEmpty() ? -1 : snapshots.lastKey();
    snapshots
        .keySet()
        .removeIf(offset ->
            !segments.containsKey(offset)
                && (offset < latest || segments.higherKey(offset) != null));
    if (!wasClean || !snapshots.isEmpty()) {
      rebuild(logStart, logEnd);
    }
  }

  /** Reads the log from the latest intact snapshot up to an offset. */
  BrokerProducers rebuild(long logStart, long endOffset) throws IOException, LoadFailure {
    snapshots.keySet().removeIf(offset -> offset > endOffset || offset <= logStart);
    BrokerProducers producers = loadLatest();
    long from = snapshots.isEmpty() ? logStart : snapshots.lastKey();
    if (from < endOffset) {
      for (BrokerSegment segment :
          segments
              .subMap(Objects.requireNonNullElse(segments.floorKey(from), from), endOffset)
              .values()) {
        BrokerBatches.Batch end =
            segments.floorKey(endOffset) == segment.baseOffset ? segment.find(endOffset) : null;
        segment.read(
            Math.max(from, segment.baseOffset),
            end == null ? segment.sizeBytes() : end.position(),
            producers);
      }
      take(endOffset, producers);
    }
    return producers;
  }

  /** A damaged one is dropped, and the one before it is tried. */
  private BrokerProducers loadLatest() throws IOException {
    for (; !snapshots.isEmpty(); snapshots.pollLastEntry()) {
      DirectoryEntry file = snapshots.lastEntry().getValue();
      if (file == null) {
        return taken.get(snapshots.lastKey()).copy();
      }
      Decoded<ProducerSnapshot> read = ProducerSnapshot.read(view, file.path());
      if (read.damages().isEmpty()) {
        return BrokerProducers.of(read.value().orElseThrow(), file.path());
      }
    }
    return new BrokerProducers();
  }
}
