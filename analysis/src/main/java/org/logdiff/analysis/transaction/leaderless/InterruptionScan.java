package org.logdiff.analysis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Marker;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Stretch;

/**
 * Collects the {@link InterruptedData} of a log from the batches that another pass reads anyway.
 * Each producer's batches must come in order, after the leader epochs in which they lie.
 */
public final class InterruptionScan {
  private final Offsets gaps;
  private final Offsets unreadable;
  private final NavigableMap<Long, Integer> leaderEpochs = new TreeMap<>();
  private final Map<Long, Producer> producers = new HashMap<>();
  private final List<InterruptedData> found = new ArrayList<>();
  private int latestLeaderEpoch = -1;
  private long latestChangeOffset = -1;

  /** Offsets of some kind. */
  public interface Offsets {
    /** Both bounds are exclusive. */
    boolean areBetween(long after, long before);
  }

  private static final class Producer {
    /** The open data, by producer epoch. */
    final List<Run> open = new ArrayList<>(1);

    Marker marker;

    /** How far that marker's epoch is above the epoch of its data; -1 if it had no data. */
    int bump = -1;

    Run latest() {
      return open.isEmpty() ? null : open.get(open.size() - 1);
    }
  }

  /** The offsets are those of the latest stretch. */
  private static final class Run {
    final List<Stretch> stretches = new ArrayList<>(0);
    short epoch;
    long previousOffset;
    long firstOffset;
    long lastOffset;
    long lastTimestampMs;
    boolean isLogWholeBefore;
    boolean mayHideMarker;
  }

  /**
   * @param gaps the offsets without a batch, from offset 0 on
   */
  public InterruptionScan(Offsets gaps, Offsets unreadable) {
    this.gaps = gaps;
    this.unreadable = unreadable;
  }

  /** Takes the leader epoch at an offset, and returns whether that epoch begins there. */
  public boolean leaderEpoch(long offset, int epoch) {
    if (epoch <= latestLeaderEpoch) {
      return false;
    }
    leaderEpochs.put(offset, epoch);
    latestLeaderEpoch = epoch;
    latestChangeOffset = offset;
    return true;
  }

  /** The lowest offset above another at which a leader epoch begins, or else the largest long. */
  long nextChangeAbove(long offset) {
    return offset >= latestChangeOffset ? Long.MAX_VALUE : leaderEpochs.higherKey(offset);
  }

  /** Takes a transactional batch. */
  public void batch(
      ProducerEvent.Kind kind,
      long producerId,
      short epoch,
      long first,
      long last,
      long timestampMs) {
    Producer producer = producers.computeIfAbsent(producerId, any -> new Producer());
    if (kind == ProducerEvent.Kind.DATA) {
      Run run = runFor(producer, epoch, first);
      run.lastOffset = Math.max(run.lastOffset, last);
      run.lastTimestampMs = timestampMs;
    } else if (kind.isEnd()) {
      end(
          producerId,
          producer,
          new Marker(first, epoch, timestampMs, kind == ProducerEvent.Kind.COMMIT));
    } else if (producer.marker == null || producer.marker.offset() != first) {
      producers.remove(producerId); // a marker was written here, and its type is unknown
    }
  }

  /** Lets a producer's open data go on up to an offset of the same leader epoch. */
  public void extend(long producerId, long lastOffset, long timestampMs) {
    Producer producer = producers.get(producerId);
    if (producer != null && producer.latest() != null) {
      producer.latest().lastOffset = lastOffset;
      producer.latest().lastTimestampMs = timestampMs;
    }
  }

  private Run runFor(Producer producer, short epoch, long offset) {
    Run latest = producer.latest();
    if (latest != null && latest.epoch == epoch) {
      if (nextChangeAbove(latest.lastOffset) <= offset) {
        endStretch(latest, offset, false);
        latest.previousOffset = latest.lastOffset;
        latest.firstOffset = offset;
      }
      return latest;
    }
    if (latest != null) {
      endStretch(latest, offset, false);
    }
    Run run = new Run();
    run.epoch = epoch;
    run.previousOffset = latest == null ? -1 : latest.lastOffset;
    run.firstOffset = offset;
    run.isLogWholeBefore =
        !gaps.areBetween(producer.marker == null ? -1 : producer.marker.offset(), offset);
    producer.open.add(run);
    return run;
  }

  private void endStretch(Run run, long nextOffset, boolean isAtLogEnd) {
    int epoch =
        Optional.ofNullable(leaderEpochs.floorEntry(run.lastOffset))
            .map(Map.Entry::getValue)
            .orElse(-1);
    NavigableMap<Long, Integer> later =
        leaderEpochs.subMap(run.lastOffset, false, Math.max(run.lastOffset, nextOffset), true);
    int laterEpoch = later.isEmpty() ? epoch : later.lastEntry().getValue();
    run.mayHideMarker |=
        epoch < 0
            || run.lastOffset < run.firstOffset
            || unreadable.areBetween(run.firstOffset, nextOffset);
    run.stretches.add(
        new Stretch(
            run.previousOffset,
            new OffsetRange(Math.min(run.firstOffset, run.lastOffset), run.lastOffset),
            run.lastTimestampMs,
            epoch,
            laterEpoch,
            laterEpoch - epoch > later.size(),
            isAtLogEnd,
            gaps.areBetween(run.lastOffset, nextOffset)));
  }

  private void end(long producerId, Producer producer, Marker marker) {
    Run latest = producer.latest();
    if (latest != null
        && (producer.open.size() > 1
            || !latest.stretches.isEmpty()
            || nextChangeAbove(latest.lastOffset) <= marker.offset())) {
      endStretch(latest, marker.offset(), false);
      collect(producerId, producer, marker);
    }
    producer.open.clear();
    producer.bump = latest == null ? -1 : marker.epoch() - latest.epoch;
    producer.marker = marker;
  }

  /**
   * @param marker null at the log end
   */
  private void collect(long producerId, Producer producer, Marker marker) {
    int bump = marker == null ? -1 : marker.epoch() - producer.latest().epoch;
    for (Run run : producer.open) {
      boolean isLatest = run == producer.latest();
      boolean showsProtocol2 =
          (producer.bump == 1
                  && (producer.marker.isCommit() || producer.marker.epoch() == run.epoch)
                  && bump != 0)
              || (bump == 1 && marker.isCommit() && (isLatest || producer.bump != 0));
      boolean hasOwnMarker = isLatest && bump == 1 && showsProtocol2;
      boolean isFenced = producer.marker != null && producer.marker.epoch() > run.epoch;
      if (!hasOwnMarker && !isFenced && !run.mayHideMarker) {
        found.add(
            new InterruptedData(
                producerId,
                run.epoch,
                List.copyOf(run.stretches),
                producer.marker,
                marker,
                // Brokers of Kafka 4.0.0 fenced with an ABORT two epochs above (KAFKA-19367).
                isLatest
                    ? marker != null && bump > (marker.isCommit() ? 1 : 2)
                    : producer.latest().epoch > run.epoch,
                showsProtocol2,
                run.isLogWholeBefore));
      }
    }
  }

  /** Whether any interrupted data has got a marker so far. */
  public boolean hasFoundAny() {
    return !found.isEmpty();
  }

  /** Ends the scan. A leader knows its epoch before it has appended a batch. */
  public List<InterruptedData> finish(Replica replica) {
    replica.leaderEpochs().entries().stream()
        .filter(entry -> entry.startOffset() == replica.logEndOffset())
        .forEach(entry -> leaderEpoch(entry.startOffset(), entry.epoch()));
    producers.forEach(
        (producerId, producer) -> {
          if (producer.latest() != null) {
            endStretch(producer.latest(), replica.logEndOffset(), true);
            collect(producerId, producer, null);
          }
        });
    return found.stream()
        .filter(data -> data.last().offsets().last() >= replica.logStartOffset())
        .sorted(Comparator.comparingLong(data -> data.last().offsets().last()))
        .toList();
  }
}
