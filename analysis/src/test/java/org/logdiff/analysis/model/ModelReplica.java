package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** One broker's replica of the partition, while its history goes on. */
final class ModelReplica {

  private final int nodeId;
  private final int segmentBytes;
  private final ProducerStates producers = new ProducerStates();
  private final TreeMap<Long, List<ProducerEntry>> snapshots = new TreeMap<>();
  private final TreeMap<Integer, Long> leaderEpochs = new TreeMap<>();
  private final Set<Long> receivedOffsets = new HashSet<>();
  private List<ModelSegment> segments = new ArrayList<>();
  private long logStartOffset;
  private long logEndOffset;
  private OptionalLong cleanerCheckpoint = OptionalLong.empty();
  private boolean online = true;
  private boolean killed;
  private boolean rollDue;

  /** The recovery point that its checkpoint has, if that lies below the active segment. */
  private long recoveryPoint = Long.MAX_VALUE;

  /** Where its tail begins that is no part of the log any more. */
  private OptionalLong partsAt = OptionalLong.empty();

  ModelReplica(int nodeId, int segmentBytes) {
    this.nodeId = nodeId;
    this.segmentBytes = segmentBytes;
    segments.add(new ModelSegment(0));
  }

  /** A copy to try things on. */
  ModelReplica copy() {
    ModelReplica copy = new ModelReplica(nodeId, segmentBytes);
    copy.segments = new ArrayList<>(segments.stream().map(ModelSegment::copy).toList());
    copy.producers.takeOver(producers);
    copy.snapshots.putAll(snapshots);
    copy.leaderEpochs.putAll(leaderEpochs);
    copy.receivedOffsets.addAll(receivedOffsets);
    copy.logStartOffset = logStartOffset;
    copy.logEndOffset = logEndOffset;
    copy.cleanerCheckpoint = cleanerCheckpoint;
    copy.online = online;
    copy.killed = killed;
    copy.rollDue = rollDue;
    copy.recoveryPoint = recoveryPoint;
    copy.partsAt = partsAt;
    return copy;
  }

  int nodeId() {
    return nodeId;
  }

  boolean isOnline() {
    return online;
  }

  boolean isKilled() {
    return killed;
  }

  void recoverFrom(long offset) {
    recoveryPoint = offset;
  }

  long logStartOffset() {
    return logStartOffset;
  }

  long logEndOffset() {
    return logEndOffset;
  }

  List<ModelSegment> segments() {
    return segments;
  }

  ModelSegment activeSegment() {
    return segments.get(segments.size() - 1);
  }

  ProducerStates producers() {
    return producers;
  }

  Set<Long> snapshotOffsets() {
    return snapshots.keySet();
  }

  OptionalLong cleanerCheckpoint() {
    return cleanerCheckpoint;
  }

  /**
   * As if this broker led alone: its high watermark is its log end. A transaction that began below
   * the log start counts from the batch that holds the log start.
   */
  long lastStableOffset() {
    long firstOpenOffset = producers.firstOpenOffset().orElse(logEndOffset);
    if (firstOpenOffset >= logStartOffset) {
      return firstOpenOffset;
    }
    return batches().stream()
        .filter(batch -> batch.lastOffset() >= logStartOffset)
        .mapToLong(ModelBatch::baseOffset)
        .findFirst()
        .orElse(logEndOffset);
  }

  /** Every batch, in the order of the log. */
  List<ModelBatch> batches() {
    return segments.stream().flatMap(segment -> segment.batches.stream()).toList();
  }

  /** Whether a record or a full end marker at this offset was ever appended to this replica. */
  boolean hasReceived(long offset) {
    return receivedOffsets.contains(offset);
  }

  Set<Long> receivedOffsets() {
    return Set.copyOf(receivedOffsets);
  }

  void append(ModelBatch batch) {
    if (rollDue || isTooFullFor(batch)) {
      rollAt(batch.baseOffset());
    }
    activeSegment().batches.add(batch);
    producers.update(batch).ifPresent(activeSegment().abortedTransactions::add);
    if (leaderEpochs.isEmpty() || leaderEpochs.lastKey() < batch.header().leaderEpoch()) {
      assignLeaderEpoch(batch.header().leaderEpoch(), batch.baseOffset());
    }
    logEndOffset = batch.nextOffset();
    batch.records().forEach(record -> receivedOffsets.add(record.offset()));
    batch.marker().ifPresent(marker -> receivedOffsets.add(batch.baseOffset()));
  }

  private boolean isTooFullFor(ModelBatch batch) {
    return activeSegment().sizeInBytes() > segmentBytes - batch.sizeInBytes();
  }

  /** The next append goes to a new segment. */
  void rollWithNextAppend() {
    rollDue = true;
  }

  /** Opens a new segment now, unless the active one is empty. */
  void roll() {
    rollAt(logEndOffset);
  }

  /** A segment that is opened for a batch begins with it, even if a gap lies before it. */
  private void rollAt(long offset) {
    rollDue = false;
    if (activeSegment().baseOffset < logEndOffset) {
      takeSnapshot(offset);
      segments.add(new ModelSegment(offset));
    }
  }

  void becomeLeader(int leaderEpoch) {
    assignLeaderEpoch(leaderEpoch, logEndOffset);
  }

  /** An epoch that begins where earlier ones began replaces them. */
  private void assignLeaderEpoch(int leaderEpoch, long startOffset) {
    leaderEpochs.values().removeIf(start -> start >= startOffset);
    leaderEpochs.put(leaderEpoch, startOffset);
  }

  void leave(Event.Absence absence) {
    online = false;
    if (absence == Event.Absence.AWAY) {
      takeSnapshot(logEndOffset);
    }
    killed = absence == Event.Absence.KILL;
  }

  /**
   * A restarted broker has a snapshot at its log end, and drops stray ones but the last, and those
   * at or below the log start. It forgets idle producers and leader epochs that no record carries.
   */
  void start(long nowMs, long producerIdExpirationMs) {
    if (killed) {
      recoverProducers(nowMs, producerIdExpirationMs);
    }
    online = true;
    killed = false;
    recoveryPoint = Long.MAX_VALUE;
    leaderEpochs.values().removeIf(start -> start >= logEndOffset);
    takeSnapshot(logEndOffset);
    dropStraySnapshots();
    snapshots.headMap(logStartOffset, true).clear();
    if (snapshots.isEmpty()) {
      producers.clear();
    }
    producers.expire(nowMs, producerIdExpirationMs);
  }

  /**
   * After a crash each segment from the recovery point on is replayed on top of the snapshot before
   * it, and gets a new transaction index. A marker that the cleaner has removed since then ends
   * nothing. The checkpoint has the log start only if it lies within a segment, so the first
   * segment's snapshot counts. Source: {@code LogLoader.recoverSegment}, {@code
   * LogManager.checkpointLogStartOffsetsInDir}.
   */
  private void recoverProducers(long nowMs, long producerIdExpirationMs) {
    long checkpointedStart = logStartOffset > segments.get(0).baseOffset ? logStartOffset : 0;
    for (int i = 0; i < segments.size(); i++) {
      if (i + 1 < segments.size() && segments.get(i + 1).baseOffset <= recoveryPoint) {
        continue;
      }
      ModelSegment segment = segments.get(i);
      replayProducers(checkpointedStart, segment.baseOffset);
      producers.expire(nowMs, producerIdExpirationMs);
      segment.abortedTransactions.clear();
      for (ModelBatch batch : segment.batches) {
        producers.update(batch).ifPresent(segment.abortedTransactions::add);
      }
      if (!segment.batches.isEmpty()) {
        takeSnapshot(segment.batches.get(segment.batches.size() - 1).nextOffset());
      }
    }
  }

  private void takeSnapshot(long offset) {
    if (offset > 0) {
      snapshots.put(offset, producers.entries());
    }
  }

  private void dropStraySnapshots() {
    long last = snapshots.isEmpty() ? -1 : snapshots.lastKey();
    snapshots
        .keySet()
        .removeIf(offset ->
            offset != last && segments.stream().noneMatch(segment -> segment.baseOffset == offset));
  }

  /** The network is back: nothing was written. */
  void reappear() {
    online = true;
  }

  void expireProducers(long nowMs, long producerIdExpirationMs) {
    producers.expire(nowMs, producerIdExpirationMs);
  }

  /** Segments that lie below the new start are deleted. */
  void advanceLogStart(long offset) {
    if (offset <= logStartOffset) {
      return;
    }
    logStartOffset = offset;
    while (segments.size() > 1 && segments.get(1).baseOffset <= offset) {
      snapshots.remove(segments.remove(0).baseOffset);
    }
    forgetLeaderEpochsBelow(offset);
  }

  /** Where the segments begin that do not lie below an offset; the active one is not deleted. */
  long firstSegmentFrom(long offset) {
    return segments.stream()
        .mapToLong(segment -> segment.baseOffset)
        .filter(base -> base <= offset)
        .max()
        .orElse(logStartOffset);
  }

  private void forgetLeaderEpochsBelow(long offset) {
    Integer earliest = null;
    for (var entry : leaderEpochs.entrySet()) {
      if (entry.getValue() <= offset) {
        earliest = entry.getKey();
      }
    }
    if (earliest != null) {
      leaderEpochs.headMap(earliest).clear();
      leaderEpochs.put(earliest, offset);
    }
  }

  OptionalLong partsAt() {
    return partsAt;
  }

  /** Another led uncleanly, and the log goes on from there without what this one has. */
  void partAt(long offset) {
    if (logEndOffset > offset) {
      partsAt = OptionalLong.of(Math.min(offset, partsAt.orElse(offset)));
    }
  }

  /** As it will be when it is back, without a tail that is no part of the log any more. */
  ModelReplica afterCut() {
    if (partsAt.isEmpty()) {
      return this;
    }
    ModelReplica copy = copy();
    copy.cutOff();
    return copy;
  }

  /**
   * Cuts off what is no part of the log any more. What its cleaner removed because of that does not
   * come back. Source: {@code UnifiedLog.truncateTo}, {@code LogManager.truncateTo}.
   */
  void cutOff() {
    if (partsAt.isEmpty()) {
      return;
    }
    long end = partsAt.getAsLong();
    partsAt = OptionalLong.empty();
    if (segments.get(0).baseOffset > end) {
      startOver(end);
      return;
    }
    segments.removeIf(segment -> segment.baseOffset > end);
    activeSegment().batches.removeIf(batch -> batch.baseOffset() >= end);
    activeSegment().abortedTransactions.removeIf(aborted -> aborted.lastOffset() >= end);
    logEndOffset = end;
    logStartOffset = Math.min(logStartOffset, end);
    receivedOffsets.removeIf(offset -> offset >= end);
    leaderEpochs.values().removeIf(start -> start >= end);
    replayProducers(logStartOffset, end);
    if (cleanerCheckpoint.isPresent()) {
      cleanerCheckpoint =
          OptionalLong.of(Math.min(cleanerCheckpoint.getAsLong(), activeSegment().baseOffset));
    }
  }

  /**
   * Drops the snapshots outside a range, replays from the last one that is left, and takes one at
   * the end. Source: {@code UnifiedLog.rebuildProducerState}.
   */
  private void replayProducers(long startOffset, long endOffset) {
    snapshots.keySet().removeIf(offset -> offset <= startOffset || offset > endOffset);
    producers.clear();
    long from = startOffset;
    if (!snapshots.isEmpty()) {
      from = snapshots.lastKey();
      producers.load(snapshots.get(from));
    }
    for (ModelBatch batch : batches()) {
      if (batch.lastOffset() >= from && batch.baseOffset() < endOffset) {
        producers.update(batch);
      }
    }
    if (endOffset > from) {
      takeSnapshot(endOffset);
    }
  }

  /** Everything is lost; the log begins anew at the given offset. */
  void startOver(long offset) {
    partsAt = OptionalLong.empty();
    segments = new ArrayList<>(List.of(new ModelSegment(offset)));
    producers.clear();
    snapshots.clear();
    killed = false;
    recoveryPoint = Long.MAX_VALUE;
    leaderEpochs.clear();
    receivedOffsets.clear();
    logStartOffset = offset;
    logEndOffset = offset;
    cleanerCheckpoint = OptionalLong.empty();
    rollDue = false;
  }

  /**
   * Fetches from a leader, batch by batch as they lie there now, from the own log end on. If the
   * leader's log starts within a batch, a new follower's log begins with that batch.
   */
  void catchUp(ModelReplica leader) {
    catchUp(leader, Long.MAX_VALUE);
  }

  /** As {@link #catchUp(ModelReplica)}, with the batches that lie below an offset. */
  void catchUp(ModelReplica leader, long beforeOffset) {
    if (logEndOffset < leader.logStartOffset) {
      startOver(leader.logStartOffset);
    }
    for (ModelBatch batch : leader.batches()) {
      if (batch.lastOffset() >= logEndOffset && batch.lastOffset() < beforeOffset) {
        if (batch.baseOffset() < logEndOffset) {
          startOver(batch.baseOffset());
        }
        append(batch);
      }
    }
    advanceLogStart(leader.logStartOffset);
  }

  /** Its next start deletes the producer snapshot that has no segment. */
  void removeSegment(int number) {
    snapshots.remove(segments.remove(number).baseOffset);
  }

  /** Puts the result of a cleaner pass in place. */
  void replaceCleaned(CleaningResult result) {
    Set<Long> gone = new HashSet<>();
    segments.forEach(segment -> gone.add(segment.baseOffset));
    segments = new ArrayList<>(result.segments());
    segments.forEach(segment -> gone.remove(segment.baseOffset));
    snapshots.keySet().removeAll(gone);
    cleanerCheckpoint = OptionalLong.of(result.firstDirtyOffset());
  }

  /** A checkpoint outside the log is set to its start, whether or not a pass follows. */
  void correctCleanerCheckpoint() {
    if (cleanerCheckpoint.isPresent()
        && (cleanerCheckpoint.getAsLong() < logStartOffset
            || cleanerCheckpoint.getAsLong() > logEndOffset)) {
      cleanerCheckpoint = OptionalLong.of(logStartOffset);
    }
  }

  void forgetCleanerCheckpoint() {
    cleanerCheckpoint = OptionalLong.empty();
  }

  /** As its broker would leave it after a clean stop; one that was killed stays as it is. */
  ReplicaState state() {
    if (!killed) {
      takeSnapshot(logEndOffset);
    }
    return new ReplicaState(
        nodeId,
        segments.stream().map(ModelSegment::state).toList(),
        logStartOffset,
        logEndOffset,
        lastStableOffset(),
        cleanerCheckpoint,
        leaderEpochs,
        snapshots,
        online,
        !killed);
  }

  /** Whether a truncation has left it without the batch before its log end. */
  boolean endsInGap() {
    return logStartOffset < logEndOffset
        && batches().stream().noneMatch(batch -> batch.nextOffset() == logEndOffset);
  }
}
