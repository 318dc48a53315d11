package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.logdiff.analysis.diagnosis.check.core.ComparedSegments;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.format.snapshot.ProducerEntry;

/** What the first pass finds on the whole partition: the chunks' scans, joined in order. */
public final class Survey implements AutoCloseable {
  private static final int LISTED = 4096;
  private static final int MOVED_BATCHES_SOUGHT = 16;

  /** Gaps could hide an end marker, so that telling many apart is worth 16 MiB. */
  private static final int GAPS_KEPT = 1 << 20;

  public final List<Replica> replicas;
  public final EventTable events;
  public final ComparedSegments segments;

  /** Known when the survey is finished. */
  public EventsByProducer byProducer;

  /** Transactional batches of which a replica lacks a record with a key. */
  public final EventTable lackedTransactional;

  /** Whether a replica lacks a record with a key in any other batch. */
  public boolean lacksNonTransactional;

  public final List<DifferenceScan.DamagedSpan> damages = new ArrayList<>();
  public final List<DifferenceScan.UnreadSpan> unread = new ArrayList<>();
  public final Conflicts conflicts = new Conflicts();
  public final EpochOrder[] epochOrder;
  public final LonelyBatches lonely = new LonelyBatches();
  public final long[] damagedBytes;
  public final long[] damagedSpans;
  public final OffsetRanges[] unknown;
  public final OffsetRanges[] lacking;
  public final OffsetRanges[] lackingKeyless;
  public final OffsetRanges nobody = OffsetRanges.coveringAll(GAPS_KEPT);
  public final long[][] partedAt;
  public int cleanedMask;

  /** The latest delete horizon of each replica; 0 without one. */
  public final long[] latestHorizonsMs = new long[Integer.SIZE];

  /** By number of chunk: which the keys' notes leave records of to a further pass. */
  public final BitSet leavingRecords = new BitSet();

  /** By the first offset of each such chunk: the last offset that is left. */
  final Map<Long, Long> lastLeftOffsets = new HashMap<>();

  /** Whether replicas may have different records at some offset. */
  public boolean hasUnequalRecords;

  /**
   * Whether one note stands for records that have the same key and offset, but differ otherwise.
   */
  public boolean hasAmbiguousNotes;

  private final EarlyNoting early;
  private final PagePool memory;

  /** Closed with this, since a walk that fails leaves chunks that are never taken. */
  private final Queue<EventTable> ofChunks = new ConcurrentLinkedQueue<>();

  private int chunks;

  /** What damage at the logs' ends is; known when the survey is finished. */
  public DamagedTails tails;

  /** Of the first batch that any replica has. {@link #nobody} begins after it. */
  public long firstBatchOffset = Long.MAX_VALUE;

  private long next = Long.MIN_VALUE;

  /**
   * @param memory for what grows with the log: the batches of transactions
   */
  public Survey(List<Replica> replicas, PagePool memory) {
    this.replicas = replicas;
    this.memory = memory;
    segments = new ComparedSegments(replicas);
    early = new EarlyNoting(replicas);
    this.events = new EventTable(memory);
    lackedTransactional = new EventTable(memory);
    int n = replicas.size();
    damagedBytes = new long[n];
    damagedSpans = new long[n];
    unknown = new OffsetRanges[n];
    lacking = new OffsetRanges[n];
    lackingKeyless = new OffsetRanges[n];
    partedAt = new long[n][n];
    epochOrder = new EpochOrder[n];
    for (int r = 0; r < n; r++) {
      unknown[r] = OffsetRanges.coveringAll(LISTED);
      lacking[r] = OffsetRanges.firstOf(LISTED);
      lackingKeyless[r] = OffsetRanges.firstOf(LISTED);
      epochOrder[r] = new EpochOrder(r, replicas.get(r).leaderEpochs());
      java.util.Arrays.fill(partedAt[r], Long.MAX_VALUE);
    }
  }

  /** For one chunk; to be taken. May be called by several threads. */
  public DifferenceScan newScan(KeyNotes notes) {
    return new DifferenceScan(replicas, notes, early, this::newTable, segments.newChunk());
  }

  /** Likewise for a further pass; to be dropped. */
  public DifferenceScan newScanOfKeys(KeyNotes notes) {
    return new DifferenceScan(replicas, notes, early, this::newTable, null);
  }

  private EventTable newTable() {
    EventTable table = new EventTable(memory);
    ofChunks.add(table);
    return table;
  }

  /** For a chunk of a further pass, of which only the keys' notes are wanted. */
  public void drop(DifferenceScan scan) {
    scan.events.all().close();
    scan.lackedTransactional.all().close();
  }

  /** Takes the next chunk's findings. */
  public void take(DifferenceScan scan) {
    join(scan);
    segments.take(scan.indexed);
    if (scan.firstOffset() != Long.MIN_VALUE) {
      if (next != Long.MIN_VALUE && scan.firstOffset() > next) {
        nobody.add(next, scan.firstOffset() - 1);
      }
      nobody.addAll(scan.nobody);
      firstBatchOffset = Math.min(firstBatchOffset, scan.firstOffset());
      next = Math.max(next, scan.nextOffset());
    }
  }

  /** To be called after the last chunk. */
  public void finish() throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      MisplacedEnd.of(r, replicas.get(r)).ifPresent(lonely::add);
    }
    discountDamagedHeaders();
    byProducer = new EventsByProducer(events, memory);
    tails = new DamagedTails(replicas, damages);
    long end = replicas.stream().mapToLong(Replica::logEndOffset).max().orElse(0);
    if (next != Long.MIN_VALUE && next < end) {
      nobody.add(next, end - 1);
    }
  }

  /** A damaged base offset or leader epoch is no sign that the logs have diverged. */
  private void discountDamagedHeaders() throws IOException {
    for (LonelyBatches.Misplaced found : lonely.misplaced()) {
      discount(found);
    }
    for (int i = 0; i < MOVED_BATCHES_SOUGHT && !conflicts.listed().isEmpty(); i++) {
      Optional<LonelyBatches.Misplaced> found = movedAtFirstConflict();
      if (found.isEmpty() || !discount(found.get())) {
        break;
      }
      lonely.add(found.get());
    }
    conflicts.replaceAll(this::withEpochsOfCheckpoints);
    for (int p = 0; p < replicas.size(); p++) {
      for (int q = 0; q < replicas.size(); q++) {
        if (partedAt[p][q] != Long.MAX_VALUE
            && EpochEntries.isRefutedAt(replicas.get(q), partedAt[p][q])) {
          partedAt[p][q] = Long.MAX_VALUE;
        }
      }
    }
  }

  /** A batch that has moved into an earlier epoch does not show that a later leader wrote there. */
  private Conflicts.Conflict withEpochsOfCheckpoints(Conflicts.Conflict conflict) {
    int epoch = Math.max(conflict.epoch(), conflict.otherEpoch());
    int earlier = Math.min(conflict.epoch(), conflict.otherEpoch());
    int later = conflict.epoch() == epoch ? conflict.replica() : conflict.other();
    return !conflict.isHeaderOnly()
            && EpochEntries.isBeforeItsEpoch(replicas.get(later), conflict.offset(), epoch)
        ? new Conflicts.Conflict(
            conflict.offset(), conflict.replica(), conflict.other(), earlier, earlier, false)
        : conflict;
  }

  private Optional<LonelyBatches.Misplaced> movedAtFirstConflict() throws IOException {
    Conflicts.Conflict first =
        conflicts.listed().stream().filter(each -> !each.isHeaderOnly()).findFirst().orElse(null);
    MovedBatches moved = new MovedBatches(replicas);
    for (int r = 0; r < replicas.size() && first != null; r++) {
      for (int one : List.of(first.replica(), first.other())) {
        Optional<LonelyBatches.Misplaced> found =
            one == r ? Optional.empty() : moved.of(one, r, first.offset());
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** Whether the move of one batch explains it. If both places are taken, the logs differ more. */
  private boolean discount(LonelyBatches.Misplaced found) throws IOException {
    List<MisplacedSide> sides = MisplacedSide.of(found, replicas);
    if (sides.stream().allMatch(MisplacedSide::isTaken)) {
      return false;
    }
    sides.forEach(this::discount);
    return true;
  }

  private void discount(MisplacedSide side) {
    conflicts.removeIf(conflict ->
        side.has(conflict.replica(), conflict.offset())
            || side.has(conflict.other(), conflict.offset()));
    for (int p = 0; p < replicas.size(); p++) {
      for (int q = 0; q < replicas.size(); q++) {
        partedAt[p][q] = side.has(p, partedAt[p][q]) ? Long.MAX_VALUE : partedAt[p][q];
      }
    }
  }

  /** Gives the memory back. */
  @Override
  public void close() {
    ofChunks.forEach(EventTable::close);
    events.close();
    lackedTransactional.close();
    if (byProducer != null) {
      byProducer.close();
    }
  }

  /**
   * Whether to know which keys are touched spares a further pass more than it takes. With
   * transactions, the records of the other keys may be needed later, so they are noted if they fit.
   */
  public boolean leavesMuch() {
    return (!early.isOn() || !hasTransactions()) && leavingRecords.cardinality() > chunks / 4;
  }

  private void join(DifferenceScan scan) {
    if (scan.lastLeftOffset != Long.MIN_VALUE) {
      leavingRecords.set(chunks);
      lastLeftOffsets.merge(scan.firstOffset(), scan.lastLeftOffset, Math::max);
    }
    chunks++;
    hasUnequalRecords |= scan.hasUnequalRecords;
    hasAmbiguousNotes |= scan.hasAmbiguousNotes;
    events.takeOver(scan.events.all());
    lackedTransactional.takeOver(scan.lackedTransactional.all());
    lacksNonTransactional |= scan.lacksNonTransactional;
    addUpTo(damages, scan.damages);
    addUpTo(unread, scan.unread);
    conflicts.append(scan.conflicts);
    lonely.append(scan.lonely);
    cleanedMask |= scan.cleanedMask;
    Arrays.setAll(latestHorizonsMs, r -> Math.max(latestHorizonsMs[r], scan.latestHorizonsMs[r]));
    for (int r = 0; r < replicas.size(); r++) {
      epochOrder[r].append(scan.epochOrder[r]);
      damagedBytes[r] += scan.damagedBytes[r];
      damagedSpans[r] += scan.damagedSpans[r];
      unknown[r].addAll(scan.unknown[r]);
      lacking[r].addAll(scan.lacking[r]);
      lackingKeyless[r].addAll(scan.lackingKeyless[r]);
      for (int q = 0; q < replicas.size(); q++) {
        partedAt[r][q] = Math.min(partedAt[r][q], scan.partedAt[r][q]);
      }
    }
  }

  private static <T> void addUpTo(List<T> into, List<T> from) {
    for (T element : from) {
      if (into.size() == LISTED) {
        return;
      }
      into.add(element);
    }
  }

  /** Whether transactions have left a trace: a batch of theirs, or an open one in a snapshot. */
  public boolean hasTransactions() {
    return !events.isEmpty()
        || replicas.stream()
            .flatMap(replica -> replica.snapshots().stream())
            .flatMap(snapshot -> snapshot.state().producerEntries().stream())
            .anyMatch(ProducerEntry::hasOpenTransaction);
  }
}
