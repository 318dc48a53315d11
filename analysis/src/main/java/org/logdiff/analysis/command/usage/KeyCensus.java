package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.logdiff.analysis.command.usage.DirectoryUsage.Records;
import org.logdiff.analysis.command.usage.DirectoryUsage.Weight;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.CleanerReplay;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.PassListener;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.RecordCase;
import org.logdiff.analysis.diagnosis.cleaner.SegmentTotals;
import org.logdiff.analysis.evidence.replica.key.DecodedKey;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.InternalTopic;

/**
 * Counts what a pass over a whole log would remove, and finds the keys that take the most, in
 * bounded memory: by Misra and Gries, with weights.
 */
final class KeyCensus implements PassListener {
  private static final int COUNTERS = 4096;
  private static final int LISTED = 5;
  private static final double LEAST_SHARE = 0.01;

  private static final class Counter {
    private long credit;
    private long bytes;
    private long records;
  }

  private final Optional<NamedText.Role> owner;
  private final Map<Bytes, Counter> counters = new HashMap<>();
  private final Map<Long, Long> freedBySegment = new HashMap<>();
  private long records;
  private long superseded;
  private long recordBytes;

  KeyCensus(String topic) {
    owner =
        InternalTopic.of(topic)
            .filter(InternalTopic::isOfCoordinator)
            .map(internal ->
                internal == InternalTopic.TRANSACTION_STATE
                    ? NamedText.Role.TRANSACTIONAL_ID
                    : NamedText.Role.GROUP);
  }

  /** Empty if the closed segments cannot be read. */
  Optional<Records> take(
      LogState log,
      CleanerConfig config,
      CleanerProfile profile,
      long atMs,
      PassResult next,
      LongConsumer bytesRead)
      throws IOException {
    CleanerReplay replay = new CleanerReplay(withDefaultMap(config), profile, bytesRead);
    PassResult whole = replay.passBelow(log, log.logEndOffset(), atMs, this);
    // The active segment of a running or killed broker may end within a batch.
    boolean isTorn = whole.obstacle().isPresent();
    if (isTorn) {
      reset();
      whole =
          replay.passBelow(
              log, log.segments().get(log.segments().size() - 1).baseOffset(), atMs, this);
    }
    if (whole.obstacle().isPresent()) {
      reset();
      return Optional.empty();
    }
    return Optional.of(
        new Records(
            records,
            superseded,
            freedBytes(whole),
            isTorn || whole.isMapFull(),
            freedBytes(next),
            heaviest()));
  }

  /** What the broker's map cannot hold is superseded all the same. */
  private static CleanerConfig withDefaultMap(CleanerConfig own) {
    CleanerConfig map =
        own.keysPerPass() > CleanerConfig.DEFAULTS.keysPerPass() ? own : CleanerConfig.DEFAULTS;
    return new CleanerConfig(
        true,
        own.deleteRetentionMs(),
        0,
        0,
        Long.MAX_VALUE,
        own.segmentBytes(),
        own.segmentIndexBytes(),
        own.indexIntervalBytes(),
        own.producerIdExpirationMs(),
        map.dedupeBufferBytes(),
        map.dedupeBufferLoadFactor(),
        CleanerConfig.DEFAULTS.maxDecompressedMessageBytes());
  }

  private void reset() {
    counters.clear();
    freedBySegment.clear();
    records = 0;
    superseded = 0;
    recordBytes = 0;
  }

  /** A delete horizon makes a batch a little larger. */
  private static long freedBytes(PassResult pass) {
    return Math.max(
        0,
        pass.groups().stream()
            .mapToLong(group ->
                group.segments().stream().mapToLong(SegmentTotals::sizeBytes).sum()
                    - group.after().sizeBytes())
            .sum());
  }

  long supersededBytes(long segmentBaseOffset) {
    return Math.max(0, freedBySegment.getOrDefault(segmentBaseOffset, 0L));
  }

  @Override
  public void batch(BatchDecision decision) {
    freedBySegment.merge(
        decision.segmentBaseOffset(), decision.sizeBytes() - decision.newSizeBytes(), Long::sum);
    if (!decision.header().isControl()) {
      records += decision.header().recordsCount();
      superseded += decision.header().recordsCount() - decision.keptRecords();
    }
  }

  @Override
  public void record(RecordCursor record, RecordCase row, long latestOffset) {
    if (row == RecordCase.CONTROL || row == RecordCase.DISCARDED || !record.hasKey()) {
      return;
    }
    long bytes = record.keyLength() + Math.max(0, record.valueLength());
    recordBytes += bytes;
    String name = owner.isPresent() ? DecodedKey.ownerOf(record) : null;
    Counter counter =
        counters.computeIfAbsent(
            name == null ? record.key().orElseThrow() : Bytes.ofUtf8(name), key -> new Counter());
    counter.credit += bytes;
    counter.bytes += bytes;
    counter.records++;
    if (counters.size() == 2 * COUNTERS) {
      long median =
          counters.values().stream().mapToLong(each -> each.credit).sorted().toArray()[COUNTERS];
      counters.values().forEach(each -> each.credit -= median);
      counters.values().removeIf(each -> each.credit <= 0);
    }
  }

  private List<Weight> heaviest() {
    return counters.entrySet().stream()
        .map(each ->
            new Weight(
                each.getKey(),
                owner,
                each.getValue().records,
                each.getValue().bytes,
                (double) each.getValue().bytes / recordBytes))
        .filter(weight -> weight.share() >= LEAST_SHARE)
        .sorted(
            Comparator.comparingLong((Weight weight) -> -weight.bytes())
                .thenComparing(weight -> weight.name().toString()))
        .limit(LISTED)
        .toList();
  }
}
