package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Marker;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Remains;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Collects the {@link InterruptedData} of a log from the batches that another pass reads anyway.
 * Each producer's batches must come in order, after the leader epochs in which they lie.
 */
public final class InterruptionScan {
  /** A power of two. */
  private static final int RECENT = 1024;

  private final boolean collectsGaps;
  private final Offsets gaps;
  private final Offsets unreadable;
  private final NavigableMap<Long, Integer> leaderEpochs = new TreeMap<>();
  private final Map<Long, Producer> producers = new HashMap<>();
  private final Set<Long> withDeletedData = new HashSet<>();
  private final List<InterruptedData> found = new ArrayList<>();

  /** Most batches find their producer here, without boxing its id. */
  private final Producer[] recentProducers = new Producer[RECENT];

  private int latestLeaderEpoch = -1;
  private long latestChangeOffset = -1;

  /** Offsets of some kind. */
  public interface Offsets {
    /** Both bounds are exclusive. */
    boolean areBetween(long after, long before);
  }

  private static final class Producer {
    final long id;

    /** The open data of the latest producer epoch; null if nothing is open. */
    Run open;

    final RecentBatches recent;
    Marker marker;

    /** The last transaction, if one leader has written all of it; otherwise null. */
    Ended ended;

    /** How far that marker's epoch is above the epoch of its data; -1 if it had no data. */
    int bump = -1;

    long openFromOffset;

    /** The gap around an outage that lies right before the open data; or null. */
    Stretch gapBeforeOpen;

    Producer(long id, Offsets hidden) {
      this.id = id;
      recent = new RecentBatches(hidden);
    }
  }

  /**
   * @param marker null at the log end
   * @param bumpBefore see {@link Producer#bump}
   */
  private record Ended(Run latest, Marker markerBefore, int bumpBefore, Marker marker) {}

  /** The offsets are those of the latest stretch. */
  private static final class Run {
    /** Of an earlier producer epoch, with no marker since; or null. */
    Run earlier;

    List<Stretch> stretches = List.of();
    short epoch;
    long previousOffset;
    long firstOffset;
    long lastOffset;
    long lastTimestampMs;

    boolean mayHideMarker;
    boolean hasGapBeforeMarker;

    void add(Stretch stretch) {
      stretches = stretches.isEmpty() ? new ArrayList<>() : stretches;
      stretches.add(stretch);
    }

    List<Run> withEarlier() {
      List<Run> runs = new ArrayList<>();
      for (Run run = this; run != null; run = run.earlier) {
        runs.add(run);
      }
      Collections.reverse(runs);
      return runs;
    }

    OffsetRange offsets() {
      return new OffsetRange(Math.min(firstOffset, lastOffset), lastOffset);
    }
  }

  /**
   * @param collectsGaps whether to look for data that is gone, which needs {@link
   *     LeaderHistory#showsSkips}
   * @param gaps the offsets without a batch, from offset 0 on
   */
  public InterruptionScan(boolean collectsGaps, Offsets gaps, Offsets unreadable) {
    this.collectsGaps = collectsGaps;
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
  public void batch(ProducerEvent event) {
    long producerId = event.producerId();
    long first = event.firstOffset();
    Producer producer = producerOf(producerId);
    if (producer == null) {
      producer = new Producer(producerId, this::isHidden);
      producers.put(producerId, producer);
    }
    if (producer.recent.lastOffset() < latestChangeOffset) {
      collectAtChange(producerId, producer, first);
    }
    producer.recent.add(event, leaderEpochAt(first));
    if (event.kind() == ProducerEvent.Kind.DATA) {
      Run run = runFor(producer, event.producerEpoch(), first);
      run.lastOffset = Math.max(run.lastOffset, event.lastOffset());
      run.lastTimestampMs = event.lastTimestamp();
    } else if (event.kind().isEnd()) {
      end(
          producerId,
          producer,
          new Marker(
              first,
              event.producerEpoch(),
              event.lastTimestamp(),
              event.kind() == ProducerEvent.Kind.COMMIT));
    } else if (producer.marker == null || producer.marker.offset() != first) {
      // A marker was written here, and its type is unknown.
      producer.open = null;
      producer.marker = null;
      producer.gapBeforeOpen = null;
      producer.bump = -1;
    }
  }

  /** Null before the producer's first batch. */
  private Producer producerOf(long id) {
    int slot = (int) id & RECENT - 1;
    if (recentProducers[slot] == null || recentProducers[slot].id != id) {
      recentProducers[slot] = producers.get(id);
    }
    return recentProducers[slot];
  }

  private boolean isHidden(long after, long before) {
    return after + 1 < before
        && (gaps.areBetween(after, before) || unreadable.areBetween(after, before));
  }

  /** -1 below the first batch. */
  private int leaderEpochAt(long offset) {
    if (offset >= latestChangeOffset) {
      return latestLeaderEpoch;
    }
    Map.Entry<Long, Integer> entry = leaderEpochs.floorEntry(offset);
    return entry == null ? -1 : entry.getValue();
  }

  /** Lets a producer's open data go on up to an offset of the same leader epoch. */
  public void extend(long producerId, long lastOffset, long timestampMs) {
    Producer producer = producerOf(producerId);
    if (producer != null && producer.open != null && lastOffset > producer.open.lastOffset) {
      batch(
          new ProducerEvent(
              0,
              ProducerEvent.Kind.DATA,
              producerId,
              producer.open.epoch,
              lastOffset,
              lastOffset,
              timestampMs,
              -1,
              1));
    }
  }

  private void collectAtChange(long producerId, Producer producer, long nextOffset) {
    long changeOffset = nextChangeAbove(producer.recent.lastOffset());
    if (changeOffset > nextOffset) {
      return;
    }
    Ended ended = producer.ended;
    producer.ended = null;
    int laterEpoch = leaderEpochAt(changeOffset);
    if (ended != null && laterEpoch > leaderEpochAt(ended.marker().offset()) + 1) {
      Run last = ended.latest();
      last.add(
          new Stretch(
              last.previousOffset,
              last.offsets(),
              last.lastTimestampMs,
              leaderEpochAt(last.lastOffset),
              laterEpoch,
              true,
              false,
              last.hasGapBeforeMarker));
      collect(producerId, producer, ended, true);
    }
    if (producer.open == null) {
      Optional<Stretch> before = gapBetween(producer.recent.lastOffset(), nextOffset);
      producer.gapBeforeOpen = before.orElse(null);
      before
          .filter(any -> collectsGaps)
          .ifPresent(gap ->
              found.add(
                  InterruptedData.goneFrom(
                      gap, producerId, producer.marker, producer.recent.around())));
    }
  }

  /**
   * A gap before a leader epoch without batches. Data that was open there may be compacted away or
   * deleted by now.
   *
   * @param after -1 to include the offsets below the log's first batch
   */
  private Optional<Stretch> gapBetween(long after, long nextOffset) {

    int firstEpoch = after >= 0 ? leaderEpochAt(after) : 0;
    int epoch = firstEpoch;
    long until = -1;
    for (Map.Entry<Long, Integer> later :
        leaderEpochs.subMap(after, false, nextOffset, true).entrySet()) {
      until = later.getValue() > epoch + 1 ? later.getKey() : until;
      epoch = later.getValue();
    }
    return after + 1 < until
            && gaps.areBetween(after, until)
            && !unreadable.areBetween(after, nextOffset)
        ? Optional.of(
            new Stretch(
                -1,
                new OffsetRange(after + 1, until - 1),
                -1,
                firstEpoch,
                epoch,
                true,
                false,
                true))
        : Optional.empty();
  }

  private Run runFor(Producer producer, short epoch, long offset) {
    Run latest = producer.open;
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
    producer.openFromOffset = latest == null ? offset : producer.openFromOffset;

    run.earlier = latest;
    producer.open = run;
    return run;
  }

  private void endStretch(Run run, long nextOffset, boolean isAtLogEnd) {
    int epoch = leaderEpochAt(run.lastOffset);
    NavigableMap<Long, Integer> later =
        leaderEpochs.subMap(run.lastOffset, false, Math.max(run.lastOffset, nextOffset), true);
    int laterEpoch = later.isEmpty() ? epoch : later.lastEntry().getValue();
    run.mayHideMarker |=
        epoch < 0
            || run.lastOffset < run.firstOffset
            || unreadable.areBetween(run.firstOffset, nextOffset);
    run.add(
        new Stretch(
            run.previousOffset,
            run.offsets(),
            run.lastTimestampMs,
            epoch,
            laterEpoch,
            laterEpoch - epoch > later.size(),
            isAtLogEnd,
            gaps.areBetween(run.lastOffset, nextOffset)));
  }

  private void end(long producerId, Producer producer, Marker marker) {
    Run latest = producer.open;
    if (latest != null) {
      Ended ended = new Ended(latest, producer.marker, producer.bump, marker);
      if (nextChangeAbove(producer.openFromOffset) <= marker.offset()) {
        endStretch(latest, marker.offset(), false);
        collect(producerId, producer, ended, false);
      } else {
        latest.hasGapBeforeMarker = isHidden(latest.lastOffset, marker.offset());
        producer.ended = ended;
        collectRetried(producerId, producer, marker);
      }
    }
    producer.open = null;
    producer.gapBeforeOpen = null;
    producer.bump = latest == null ? -1 : marker.epoch() - latest.epoch;
    producer.marker = marker;
  }

  /**
   * A leader that lacks an ABORT takes the fenced producer's retried batches. Once the earlier data
   * is gone, those batches are all that is left of a transaction that was open in the outage.
   */
  private void collectRetried(long producerId, Producer producer, Marker marker) {
    Stretch gap = producer.gapBeforeOpen;
    if (gap == null || producer.open.earlier == null) {
      return;
    }
    Run first = producer.open.withEarlier().get(0);
    Stretch data = first.stretches.get(0);
    boolean isFenced = producer.marker != null && producer.marker.epoch() > first.epoch;
    if (first.epoch < producer.open.epoch
        && !data.hasGapAfter()
        && !first.mayHideMarker
        && !isFenced) {
      Stretch interrupted =
          new Stretch(
              -1,
              data.offsets(),
              data.lastTimestampMs(),
              gap.leaderEpoch(),
              gap.laterLeaderEpoch(),
              true,
              false,
              false);
      found.add(
          new InterruptedData(
              producerId,
              first.epoch,
              List.of(interrupted),
              producer.marker,
              marker,
              true,
              false,
              false,
              Remains.RETRIED_BATCHES,
              producer.recent.around(),
              Set.of()));
    }
  }

  private void collect(long producerId, Producer producer, Ended ended, boolean isBySameLeader) {
    Marker marker = ended.marker();
    Marker before = ended.markerBefore();
    Run latest = ended.latest();
    List<Run> runs = latest.withEarlier();
    int bump = marker == null ? -1 : marker.epoch() - latest.epoch;
    for (int later = runs.size() - 1; later > 0; later--) {
      List<Stretch> earlier = runs.get(later - 1).stretches;
      earlier.add(earlier.remove(earlier.size() - 1).before(runs.get(later).stretches.get(0)));
    }
    for (Run run : runs) {
      boolean isLatest = run == latest;
      boolean showsProtocol2 =
          (ended.bumpBefore() == 1
                  && (before.isCommit() || before.epoch() == run.epoch)
                  && bump != 0)
              || (bump == 1 && marker.isCommit() && (isLatest || ended.bumpBefore() != 0));
      boolean hasOwnMarker = isLatest && bump == 1 && showsProtocol2;
      boolean isFenced = before != null && before.epoch() > run.epoch;
      if (!hasOwnMarker && !isFenced && !run.mayHideMarker) {
        found.add(
            new InterruptedData(
                producerId,
                run.epoch,
                List.copyOf(run.stretches),
                before,
                marker,
                // Brokers of Kafka 4.0.0 fenced with an ABORT two epochs above (KAFKA-19367).
                isLatest
                    ? marker != null && bump > (marker.isCommit() ? 1 : 2)
                    : latest.epoch > run.epoch,
                showsProtocol2,
                isBySameLeader,
                Remains.BATCHES,
                producer.recent.around(),
                Set.of()));
      }
    }
  }

  /** A transaction stays open when its batches are deleted. */
  void collectDeleted(Replica replica) {
    InheritedTransactions inherited = InheritedTransactions.of(replica);
    for (ProducerEntry entry : inherited.producers()) {
      Producer producer = producers.get(entry.producerId());
      long first = entry.currentTxnFirstOffset();
      OffsetRange offsets = new OffsetRange(first, Math.max(first, entry.lastOffset()));
      if (offsets.last() < replica.logStartOffset()
          && (producer == null || producer.recent.lastOffset() < first)
          && !InheritedTransactions.mayBeOutdated(replica)
          && withDeletedData.add(entry.producerId())) {
        Stretch stretch =
            new Stretch(
                -1,
                offsets,
                entry.timestamp(),
                0,
                latestLeaderEpoch,
                latestLeaderEpoch > 1,
                true,
                gaps.areBetween(offsets.last(), replica.logEndOffset()));
        found.add(
            new InterruptedData(
                entry.producerId(),
                entry.epoch(),
                List.of(stretch),
                null,
                null,
                false,
                false,
                false,
                Remains.PRODUCER_STATE,
                List.of(
                    ProducerBatch.alone(
                        entry.epoch(), offsets, entry.timestamp(), entry.timestamp())),
                Set.of()));
      }
    }
  }

  /** A producer's last batches, once the whole log is scanned. */
  public List<ProducerBatch> lastBatchesOf(long producerId) {
    Producer producer = producers.get(producerId);
    return producer == null ? List.of() : producer.recent.finish();
  }

  /** Whether any interrupted data has got a marker so far. */
  public boolean hasFoundAny() {
    return found.stream().anyMatch(each -> each.remains() != Remains.NOTHING);
  }

  /** Ends the scan. A leader knows its epoch before it has appended a batch. */
  public List<InterruptedData> finish(Replica replica) {
    replica.leaderEpochs().entries().stream()
        .filter(entry -> entry.startOffset() == replica.logEndOffset())
        .forEach(entry -> leaderEpoch(entry.startOffset(), entry.epoch()));
    producers.forEach((producerId, producer) -> {
      collectAtChange(producerId, producer, replica.logEndOffset());
      if (producer.open != null) {
        endStretch(producer.open, replica.logEndOffset(), true);
        collect(
            producerId,
            producer,
            new Ended(producer.open, producer.marker, producer.bump, null),
            false);
      }
      producer.recent.settle();
    });
    collectDeleted(replica.untilNextStart());
    gapBetween(-1, replica.logEndOffset())
        .filter(any -> collectsGaps)
        .ifPresent(gap ->
            found.add(InterruptedData.ofOtherProducers(gap, Set.copyOf(producers.keySet()))));
    return found.stream()
        .sorted(Comparator.comparingLong(data -> data.last().offsets().last()))
        .toList();
  }
}
