package org.logdiff.analysis.diagnosis.check.start;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A node's metadata log as its raft client has it before the first election.
 *
 * @param lastEpoch of its last record; 0 if it has none
 * @param snapshotOffset the end of the latest snapshot, below which all is committed; 0 for none
 * @param lastChangeOffset of the last record that is no NoOpRecord, at most; -1 for none
 * @param first its first batch, or the snapshot if the log is empty; null for neither
 * @param lastWrittenMs the latest time in it, by the leaders' clocks
 * @param epochStarts the first offset of each leader epoch
 * @param voters directory ids by node id; empty ids in a static quorum, no voters if nothing says
 * @param metadataVersion the feature level; 0 if nothing says
 * @param firstMetadataVersion the one that a start loads first, from the snapshot if there is one
 * @param highestMetadataVersion of all that a start loads
 * @param features the last level of each other feature
 * @param registeredFeatures by node id, the highest level of each feature that the broker supports
 * @param storedEpoch by {@code quorum-state}; 0 without it
 */
public record RaftLog(
    long startOffset,
    long endOffset,
    int lastEpoch,
    long snapshotOffset,
    long lastChangeOffset,
    Mark first,
    long lastWrittenMs,
    Map<Integer, Long> epochStarts,
    Map<Integer, String> voters,
    int metadataVersion,
    int firstMetadataVersion,
    int highestMetadataVersion,
    Map<String, Integer> features,
    Map<Integer, Map<String, Integer>> registeredFeatures,
    int storedEpoch) {
  public static final RaftLog EMPTY =
      new RaftLog(0, 0, 0, 0, -1, null, -1, Map.of(), Map.of(), 0, 0, 0, Map.of(), Map.of(), 0);

  /** The order by which votes are granted. */
  static final Comparator<RaftLog> LATEST_LAST =
      Comparator.comparingInt(RaftLog::lastEpoch).thenComparingLong(RaftLog::endOffset);

  /** What tells a batch from that of the same offset in another history. */
  public record Mark(long offset, int epoch, long timestampMs) {}

  public RaftLog {
    epochStarts = new TreeMap<>(epochStarts);
    voters = new TreeMap<>(voters);
    features = new TreeMap<>(features);
    registeredFeatures = new TreeMap<>(registeredFeatures);
  }

  /** With the voters of {@code controller.quorum.voters}, unless its own files name some. */
  public RaftLog orStaticVoters(Set<Integer> nodeIds) {
    return !voters.isEmpty()
        ? this
        : new RaftLog(
            startOffset,
            endOffset,
            lastEpoch,
            snapshotOffset,
            lastChangeOffset,
            first,
            lastWrittenMs,
            epochStarts,
            nodeIds.stream().collect(Collectors.toMap(id -> id, id -> "")),
            metadataVersion,
            firstMetadataVersion,
            highestMetadataVersion,
            features,
            registeredFeatures,
            storedEpoch);
  }

  public boolean isEmpty() {
    return endOffset == 0;
  }

  /** The latest that the node knows of. */
  int knownEpoch() {
    return Math.max(lastEpoch, storedEpoch);
  }

  public boolean isDynamic() {
    return voters.values().stream().anyMatch(directoryId -> !directoryId.isEmpty());
  }

  boolean isLaterThan(RaftLog other) {
    return LATEST_LAST.compare(this, other) > 0;
  }

  /** In one history, lower offsets are not written after all the higher ones. */
  boolean wasBegunAfter(RaftLog other) {
    return first != null
        && other.first != null
        && first.offset <= other.first.offset
        && first.timestampMs > other.lastWrittenMs;
  }

  /** Raft compares only offsets and epochs, and so does not notice this. */
  boolean beginsOtherwiseThan(RaftLog other) {
    return first != null
        && other.first != null
        && first.offset == other.first.offset
        && first.epoch == other.first.epoch
        && first.timestampMs != other.first.timestampMs;
  }

  /** The offset to which a follower with another log truncates; its own end if it need not. */
  long divergenceOf(RaftLog follower) {
    SortedMap<Integer, Long> later = new TreeMap<>(epochStarts).tailMap(follower.lastEpoch, false);
    // Below the log start, the start of an epoch is no longer known.
    long end =
        later.isEmpty()
            ? endOffset
            : later.get(later.firstKey()) <= Math.max(startOffset, snapshotOffset)
                ? follower.endOffset
                : later.get(later.firstKey());
    return Math.min(follower.endOffset, end);
  }
}
