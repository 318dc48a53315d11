package org.logdiff.analysis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.EpochEntry;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * What the files of a partition show of the signs in decision 181.
 *
 * @param firstEpoch the leader epoch of the oldest value on which the replicas disagree
 * @param skipsEpoch whether no replica has some leader epoch between that one and the last
 * @param holders the nodes that have a value of a key on which the replicas disagree
 * @param createdApartMs between the oldest and the newest {@code partition.metadata}
 * @param leastRetentionMs how far the latest delete horizon of every replica was ahead of the copy
 */
record Signs(
    int firstEpoch,
    boolean skipsEpoch,
    Set<Integer> holders,
    long createdApartMs,
    long leastRetentionMs) {

  static Signs of(PartitionReport partition) {
    try {
      return read(partition, EvidenceView.shared());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Signs read(PartitionReport partition, EvidenceView view) throws IOException {
    long oldestValue = oldestValue(partition);
    TreeSet<Integer> epochs = new TreeSet<>();
    TreeSet<Integer> epochsOfValue = new TreeSet<>();
    LongSummaryStatistics createdMs = new LongSummaryStatistics();
    long horizonMs = Long.MAX_VALUE;
    long copiedMs = 0;
    for (ReplicaSummary replica : partition.replicas()) {
      Path path = replica.directory();
      PartitionDirectory directory = PartitionDirectory.listExisting(view, path);
      List<EpochEntry> entries =
          directory.leaderEpochs().value().map(LeaderEpochCheckpoint::entries).orElse(List.of());
      entries.forEach(entry -> epochs.add(entry.epoch()));
      epochAt(entries, oldestValue).ifPresent(epochsOfValue::add);
      createdMs.accept(modifiedMs(view, path.resolve("partition.metadata")));
      horizonMs = Math.min(horizonMs, latestHorizonMs(directory));
      // A running broker writes this file every five seconds.
      copiedMs =
          Math.max(
              copiedMs, modifiedMs(view, path.resolveSibling("replication-offset-checkpoint")));
    }
    int first = epochsOfValue.isEmpty() ? 0 : epochsOfValue.first();
    return new Signs(
        first,
        epochs.isEmpty() || epochs.tailSet(first).size() <= epochs.last() - first,
        holders(partition),
        createdMs.getMax() - createdMs.getMin(),
        Math.max(0, horizonMs - copiedMs));
  }

  private static long modifiedMs(EvidenceView view, Path file) throws IOException {
    return Objects.requireNonNull(view.describe(file), file::toString).lastModifiedMs();
  }

  private static long oldestValue(PartitionReport partition) {
    return partition.background().differingKeys().listed().stream()
        .flatMap(key -> key.valueOffsets().stream())
        .filter(offset -> offset >= 0)
        .min(Long::compare)
        .orElse(0L);
  }

  private static OptionalInt epochAt(List<EpochEntry> entries, long offset) {
    return entries.stream()
        .filter(entry -> entry.startOffset() <= offset)
        .mapToInt(EpochEntry::epoch)
        .max();
  }

  private static long latestHorizonMs(PartitionDirectory directory) throws IOException {
    long latestMs = 0;
    SegmentCursor cursor = new SegmentCursor();
    for (SegmentFiles segment : directory.segments()) {
      try (ReadOnlyFile log = directory.view().open(segment.log().path())) {
        cursor.open(log, segment.baseOffset());
        while (cursor.next() == SpanKind.BATCH) {
          latestMs = Math.max(latestMs, cursor.header().deleteHorizonMs().orElse(0));
        }
      }
    }
    return latestMs;
  }

  static Set<Integer> holders(PartitionReport partition) {
    Set<Integer> holders = new TreeSet<>();
    for (DifferingKeys.Key key : partition.background().differingKeys().listed()) {
      for (int r = 0; r < partition.replicas().size(); r++) {
        if (key.valueOffsets().get(r) >= 0) {
          holders.add(partition.replicas().get(r).nodeId());
        }
      }
    }
    return holders;
  }

  /** Empty unless the losses are one-sided. */
  Optional<Integer> onlyHolder() {
    return holders.stream().findFirst().filter(any -> holders.size() == 1);
  }
}
