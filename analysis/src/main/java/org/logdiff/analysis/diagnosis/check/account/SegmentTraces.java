package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Damage;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Finds the stretches without any batch, up to the base of a segment, where a file seems to be
 * missing. A cleaner leaves such stretches too, and so does a follower that copies a cleaned log;
 * so there must be a trace that fits neither (docs/internals/semantics.md, 5.5).
 *
 * <p>These are the traces:
 *
 * <ul>
 *   <li>Indexes without their {@code .log}. Seen by: {@code check}, {@code start} and the
 *       comparison.
 *   <li>A producer snapshot without its segment, at the cleaner's checkpoint. Seen by: {@code
 *       check} and the comparison.
 *   <li>Such a snapshot above the checkpoint, and the next snapshot shows a batch or a marker of
 *       the stretch. Seen by: the same.
 *   <li>Such a snapshot with no transaction open, and all other replicas have batches there. Seen
 *       by: the comparison, if something is suspicious.
 *   <li>The stretch lies above the checkpoint, and the replica never left the ISR or all others
 *       have batches there. Seen by: the same.
 *   <li>The next snapshot shows that a transaction whose records are left has ended in it. A
 *       cleaner keeps such a marker. Seen by: the same, and {@code check}.
 * </ul>
 */
public final class SegmentTraces {
  /** The evidence of an entry. {@code %d} is its first offset. */
  private enum Trace {
    INDEXES("%020d.log is missing, though its indexes are there"),
    SNAPSHOT_AT_CHECKPOINT(LONE_SNAPSHOT + ", and the cleaner has come only up to that offset"),
    RECEIVED_AND_NOT_CLEANED(
        LONE_SNAPSHOT
            + ", the next one names a batch among these offsets, and the cleaner has not been there"),
    SNAPSHOT_AND_ALONE(LONE_SNAPSHOT + ", and all other replicas have batches among these offsets"),
    NOT_CLEANED_NOR_COPIED(
        "its own cleaner has not been there, and it cannot have copied that gap from another replica"),
    MARKER_GONE(
        "the next producer snapshot shows that a transaction has ended there, and compaction keeps that marker while the transaction has records");

    private final String words;

    Trace(String words) {
      this.words = words;
    }

    String at(long offset) {
      return String.format(Locale.ROOT, words, offset);
    }

    Entry in(Replica replica, OffsetRange offsets) {
      return new Entry(
          offsets, Location.NOWHERE, replica.directory(), Reason.MISSING, at(offsets.first()));
    }
  }

  private static final String LONE_SNAPSHOT =
      "the producer snapshot of offset %d lies there without its segment";

  private SegmentTraces() {}

  static String ofIndexes(long baseOffset) {
    return Trace.INDEXES.at(baseOffset);
  }

  /**
   * Why a replica's own files show that batches are missing in the gap after a segment, if they do.
   */
  static Optional<String> inGap(
      Replica replica, Segment before, OffsetRange gap, List<Long> orphanedIndexes)
      throws IOException {
    Optional<String> why =
        orphanedIndexes.stream()
            .filter(gap::contains)
            .findFirst()
            .map(SegmentTraces::ofIndexes)
            .or(() -> byOwnFiles(replica, gap).map(Entry::why));
    return why.isEmpty() && isCutShort(before, gap.first())
        ? Optional.of(
            Shown.fileName(before.log().path()) + " ends before the batches that its indexes name")
        : why;
  }

  /** The segment is read only if an index reaches beyond its last batch. */
  private static boolean isCutShort(Segment segment, long end) throws IOException {
    long base = segment.baseOffset();
    SegmentExtent extent = segment.extent();
    if (extent.lastIndexed().filter(entry -> entry.offset(base) >= end).isEmpty()
        && extent.lastTimed().filter(entry -> entry.offset(base) >= end).isEmpty()) {
      return false;
    }
    SegmentCursor spans = SegmentCursor.ofHeaders();
    spans.open(segment.log(), base, 0, segment.sizeBytes(), base, extent);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.DAMAGED) {
        return true;
      }
    }
    return false;
  }

  /**
   * Those that a replica's own files show.
   *
   * @throws IOException if the medium fails
   */
  public static List<Entry> of(Replica replica) throws IOException {
    List<Entry> missing = new ArrayList<>();
    for (int segment : loneSnapshots(replica).mapToInt(replica::segmentOf).distinct().toArray()) {
      if (replica.segments().get(segment).extent().missingSegment().isEmpty()) {
        replica.gapAfter(segment).flatMap(gap -> byOwnFiles(replica, gap)).ifPresent(missing::add);
      }
    }
    return missing;
  }

  /**
   * The one that the scan of a log has met: it tells of indexes without their log as of damage
   * without a length, at the end of the log before them. Empty for all other damage.
   */
  public static Optional<Entry> behind(Replica replica, Path log, Damage damage) {
    if (damage.length() > 0) {
      return Optional.empty();
    }
    return replica.segments().stream()
        .filter(segment -> segment.log().path().equals(log))
        .flatMap(segment -> segment.extent().missingSegment().stream().boxed())
        .findFirst()
        .map(base ->
            new OffsetRange(
                base, replica.segments().get(replica.segmentOf(base) + 1).baseOffset() - 1))
        .map(offsets -> Trace.INDEXES.in(replica, offsets));
  }

  /**
   * Those too that only other replicas show. A checkpoint that was copied before the segments can
   * mislead, so this is for partitions in which something is wrong anyway.
   *
   * @param sources all that it can have copied from; empty if they are not known
   * @param receivedAllSince whether it has been in the ISR ever since an offset was written
   * @throws IOException if the medium fails
   */
  public static List<Entry> of(
      Replica replica, List<Replica> sources, LongPredicate receivedAllSince) throws IOException {
    List<Entry> missing = new ArrayList<>();
    for (int segment = 0; segment < replica.segments().size(); segment++) {
      Optional<OffsetRange> gap = replica.gapAfter(segment);
      if (gap.isEmpty()) {
        continue;
      }
      Optional<Entry> own = byOwnFiles(replica, gap.get());
      Optional<OffsetRange> dirty = notCleaned(replica, gap.get());
      Optional<OffsetRange> lone = fromLoneSnapshot(replica, gap.get());
      if (own.isPresent()) {
        missing.add(own.get());
      } else if (dirty.isPresent()
          && (receivedAllSince.test(dirty.get().first()) || allHaveBatches(sources, dirty.get()))) {
        missing.add(Trace.NOT_CLEANED_NOR_COPIED.in(replica, dirty.get()));
      } else if (lone.isPresent()
          && !mayOutliveMerge(replica, lone.get())
          && allHaveBatches(sources, lone.get())
          && !wasInTransaction(replica, lone.get().first())) {
        missing.add(Trace.SNAPSHOT_AND_ALONE.in(replica, lone.get()));
      } else if (!sources.isEmpty() && hadMarker(replica, segment, gap.get())) {
        missing.add(Trace.MARKER_GONE.in(replica, gap.get()));
      }
    }
    return missing;
  }

  /** The one after a segment, if it had the marker of a transaction in that segment. */
  public static Optional<Entry> withMarkerAfter(Replica replica, int segment) throws IOException {
    Optional<OffsetRange> gap = replica.gapAfter(segment);
    return gap.isPresent() && hadMarker(replica, segment, gap.get())
        ? Optional.of(Trace.MARKER_GONE.in(replica, gap.get()))
        : Optional.empty();
  }

  private static Optional<Entry> byOwnFiles(Replica replica, OffsetRange gap) {
    Optional<OffsetRange> lone =
        notCleaned(replica, gap).flatMap(dirty -> fromLoneSnapshot(replica, dirty));
    if (lone.isPresent() && wasReceived(replica, lone.get())) {
      return lone.map(offsets -> Trace.RECEIVED_AND_NOT_CLEANED.in(replica, offsets));
    }
    return lone.filter(offsets -> offsets.first() == replica.cleanedTo().orElse(-1))
        .map(offsets -> Trace.SNAPSHOT_AT_CHECKPOINT.in(replica, offsets));
  }

  /**
   * A checkpoint within an earlier segment is older than that segment, and says nothing, unless it
   * was reset to the log start.
   */
  private static Optional<OffsetRange> notCleaned(Replica replica, OffsetRange gap) {
    long cleanedTo =
        Math.max(replica.cleanedTo().orElse(0), replica.segments().get(0).baseOffset());
    return replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
            && (gap.contains(cleanedTo)
                || replica.isSegmentBase(cleanedTo)
                || cleanedTo == replica.logStartOffset())
        ? range(Math.max(gap.first(), cleanedTo), gap.last())
        : Optional.empty();
  }

  private static Optional<OffsetRange> fromLoneSnapshot(Replica replica, OffsetRange gap) {
    return loneSnapshots(replica)
        .filter(gap::contains)
        .boxed()
        .findFirst()
        .flatMap(first -> range(first, gap.last()));
  }

  /**
   * A broker takes one at each roll and deletes it with the segment; it also takes one when it
   * stops or starts.
   */
  private static LongStream loneSnapshots(Replica replica) {
    return replica.snapshots().stream()
        .mapToLong(Replica.SnapshotAt::offset)
        .filter(offset -> !replica.isSegmentBase(offset));
  }

  /**
   * Before Kafka 2.8, which also added partition.metadata, a cleaner leaves the snapshots of the
   * segments that it merges (seen on Kafka 2.4.0).
   */
  private static boolean mayOutliveMerge(Replica replica, OffsetRange offsets) throws IOException {
    return replica.cleanedTo().orElse(0) > offsets.last()
        && replica.view().describe(replica.directory().resolve(PartitionMetadata.FILE_NAME))
            == null;
  }

  /** A cleaner that is misled by a missed end marker also removes what all others keep. */
  private static boolean wasInTransaction(Replica replica, long snapshotOffset) {
    return producersAt(replica, snapshotOffset).stream()
        .anyMatch(ProducerEntry::hasOpenTransaction);
  }

  /** The next snapshot names a batch of the stretch, or has a transaction ended that was open. */
  private static boolean wasReceived(Replica replica, OffsetRange offsets) {
    List<ProducerEntry> after = producersAt(replica, offsets.last() + 1);
    Set<Long> withoutTransaction =
        after.stream()
            .filter(producer -> !producer.hasOpenTransaction())
            .map(ProducerEntry::producerId)
            .collect(Collectors.toSet());
    return after.stream().anyMatch(producer -> offsets.contains(producer.lastOffset()))
        || producersAt(replica, offsets.first()).stream()
            .anyMatch(producer ->
                producer.hasOpenTransaction()
                    && withoutTransaction.contains(producer.producerId()));
  }

  /**
   * A replica that has missed the marker has the transaction open in its next snapshot. An old
   * cleaner can remove a marker too early (KAFKA-8351), so the marker must have raised the producer
   * epoch, as under transaction.version=2.
   */
  private static boolean hadMarker(Replica replica, int segment, OffsetRange gap)
      throws IOException {
    List<ProducerEntry> after = producersAt(replica, gap.last() + 1);
    Map<Long, RecordBatchHeader> open = new HashMap<>();
    SegmentCursor spans = SegmentCursor.ofHeaders();
    spans.open(replica.segments().get(segment).log(), replica.segments().get(segment).baseOffset());
    while (!after.isEmpty() && spans.next() == SpanKind.BATCH) {
      if (spans.isControl()) {
        open.remove(spans.producerId());
      } else if (spans.header().isTransactional() && spans.recordsCount() > 0) {
        open.put(spans.producerId(), spans.header());
      }
      if (spans.nextOffset() == gap.first()) {
        return after.stream()
            .filter(producer -> open.containsKey(producer.producerId()))
            .filter(producer -> producer.epoch() > open.get(producer.producerId()).producerEpoch())
            .anyMatch(producer ->
                !producer.hasOpenTransaction()
                    || producer.currentTxnFirstOffset()
                        > open.get(producer.producerId()).lastOffset());
      }
    }
    return false;
  }

  private static List<ProducerEntry> producersAt(Replica replica, long snapshotOffset) {
    return replica.snapshots().stream()
        .filter(snapshot -> snapshot.offset() == snapshotOffset)
        .flatMap(snapshot -> snapshot.state().producerEntries().stream())
        .toList();
  }

  private static boolean allHaveBatches(List<Replica> sources, OffsetRange offsets)
      throws IOException {
    List<Replica> reaching =
        sources.stream().filter(source -> source.logEndOffset() > offsets.first()).toList();
    for (Replica source : reaching) {
      if (!hasBatch(source, offsets)) {
        return false;
      }
    }
    return !reaching.isEmpty();
  }

  static boolean hasBatch(Replica replica, OffsetRange offsets) throws IOException {
    return new BatchLocator()
        .firstEndingAtOrAbove(replica, offsets.first())
        .filter(batch -> batch.header().baseOffset() <= offsets.last())
        .isPresent();
  }

  private static Optional<OffsetRange> range(long first, long last) {
    return first <= last ? Optional.of(new OffsetRange(first, last)) : Optional.empty();
  }
}
