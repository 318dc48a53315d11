package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.BrokerBatches.Batch;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/**
 * What a node does with its metadata log once the segments are loaded: it finds the snapshots,
 * reads the latest and the log behind it, and then {@code quorum-state}. Source: {@code
 * KafkaRaftLog.createLog}, {@code KafkaRaftClient.initialize}, Kafka 4.4.0.
 */
final class RaftStart {
  private static final String SNAPSHOT = ".checkpoint";

  private final EvidenceView view;
  private final Path directory;
  private final LogLoading log;
  private final List<Hazard> hazards;
  private final RaftRecords records = new RaftRecords();
  private final TreeMap<Integer, Long> epochStarts = new TreeMap<>();
  private RaftLog.Mark first;
  private long lastWrittenMs = -1;

  private record Snapshot(long endOffset, int epoch, Path file) {}

  /**
   * @param hazards takes what is lost, also before a failure
   */
  RaftStart(EvidenceView view, Path directory, LogLoading log, List<Hazard> hazards) {
    this.view = view;
    this.directory = directory;
    this.log = log;
    this.hazards = hazards;
  }

  RaftLog replay(Optional<Integer> nodeId, Optional<KafkaUuid> topicId)
      throws IOException, LoadFailure {
    if (topicId.filter(id -> !id.equals(KafkaUuid.ONE)).isPresent()) {
      throw new LoadFailure(
          Hazard.Cause.FATAL_PARTITION_FILE,
          directory.resolve(PartitionMetadata.FILE_NAME),
          "it has topic id "
              + topicId.get()
              + ", and that of the metadata log is "
              + KafkaUuid.ONE);
    }
    List<Snapshot> snapshots = snapshots();
    Snapshot latest = snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    long start = log.logStartOffset();
    long end = log.logEndOffset();
    if (latest == null && start > 0) {
      throw new LoadFailure(
          Hazard.Cause.NO_METADATA_SNAPSHOT,
          directory,
          "the log begins at offset " + start + ", and no snapshot covers the earlier offsets");
    }
    readEpochsAndTimes();
    int lastEpoch = epochStarts.isEmpty() ? 0 : epochStarts.lastKey();
    long snapshotOffset = latest == null ? 0 : latest.endOffset();
    if (latest != null) {
      boolean replacesLog =
          latest.epoch() > lastEpoch || (latest.epoch() == lastEpoch && snapshotOffset > end);
      load(latest, !replacesLog && (snapshots.size() > 1 || start == 0) && end > 0);
      if (replacesLog) {
        start = snapshotOffset;
        end = snapshotOffset;
        lastEpoch = latest.epoch();
        epochStarts.clear();
        lastWrittenMs = records.lastContainedTimestampMs();
        first = end == 0 ? null : new RaftLog.Mark(end - 1, lastEpoch, lastWrittenMs);
      }
    }
    readLog(snapshotOffset, end);
    Map<Integer, String> voters = new TreeMap<>(records.voters());
    QuorumStateFile.State state =
        QuorumStateFile.read(view, directory.resolve(QuorumStateFile.NAME));
    for (int voter : state.voters()) {
      if (records.voters().isEmpty()) {
        voters.put(voter, "");
      }
    }
    if (voters.isEmpty() || nodeId.filter(voters::containsKey).isPresent()) {
      requireAllThatWasWritten(end);
    }
    return new RaftLog(
        start,
        end,
        lastEpoch,
        snapshotOffset,
        records.lastChangeOffset(),
        first,
        lastWrittenMs,
        epochStarts,
        voters,
        records.metadataVersion(),
        records.firstMetadataVersion(),
        records.highestMetadataVersion(),
        records.features(),
        records.registeredFeatures(),
        state.leaderEpoch());
  }

  /** Those that are kept, the latest last. {@code Snapshots.parse} goes by places in the name. */
  private List<Snapshot> snapshots() throws IOException, LoadFailure {
    List<Snapshot> kept = new ArrayList<>();
    for (DirectoryEntry entry : view.list(directory)) {
      String name = entry.name();
      if (!name.endsWith(SNAPSHOT) && !name.endsWith(SNAPSHOT + ".part")) {
        continue;
      }
      try {
        Snapshot snapshot =
            new Snapshot(
                Long.parseLong(name.substring(0, 20)),
                Integer.parseInt(name.substring(21, 31)),
                entry.path());
        if (name.endsWith(SNAPSHOT) && snapshot.endOffset() >= log.logStartOffset()) {
          kept.add(snapshot);
        }
      } catch (NumberFormatException | IndexOutOfBoundsException e) {
        throw new LoadFailure(
            Hazard.Cause.FOREIGN_NAME,
            entry.path(),
            "it is named like a snapshot, but without an offset and an epoch");
      }
    }
    kept.sort(Comparator.comparingInt(Snapshot::epoch).thenComparingLong(Snapshot::endOffset));
    return kept;
  }

  /**
   * @param isSpare whether the log, with an earlier snapshot if need be, holds the same
   */
  private void load(Snapshot snapshot, boolean isSpare) throws IOException, LoadFailure {
    Hazard.Cause damaged =
        isSpare ? Hazard.Cause.DAMAGED_SPARE_SNAPSHOT : Hazard.Cause.DAMAGED_METADATA;
    if (!records.readSnapshot(view, snapshot.file(), snapshot.endOffset(), damaged)) {
      hazards.add(
          new Hazard(
              isSpare ? Hazard.Cause.CUT_SPARE_SNAPSHOT : Hazard.Cause.CUT_SNAPSHOT,
              snapshot.file(),
              "it does not end with its footer"));
    }
  }

  /** Recovery adds the epochs that {@code leader-epoch-checkpoint} lacks. */
  private void readEpochsAndTimes() throws IOException, LoadFailure {
    Path checkpoint = directory.resolve(LeaderEpochCheckpoint.FILE_NAME);
    if (view.describe(checkpoint) != null) {
      LeaderEpochCheckpoint.read(view, checkpoint).value().stream()
          .flatMap(stored -> stored.entries().stream())
          .filter(entry -> entry.startOffset() < log.logEndOffset())
          .forEach(entry -> epochStarts.put(entry.epoch(), entry.startOffset()));
    }
    for (BrokerSegment segment : log.kept()) {
      try (BrokerBatches batches = segment.batches()) {
        for (Batch batch = batches.at(0); batch != null; batch = batches.at(batch.end())) {
          int epoch = batch.header().partitionLeaderEpoch();
          if (epoch >= 0 && (epochStarts.isEmpty() || epoch > epochStarts.lastKey())) {
            epochStarts.put(epoch, batch.header().baseOffset());
          }
          if (first == null) {
            first = new RaftLog.Mark(batch.header().baseOffset(), epoch, batch.maxTimestamp());
          }
          lastWrittenMs = Math.max(lastWrittenMs, batch.maxTimestamp());
        }
      }
    }
  }

  private void readLog(long from, long end) throws IOException, LoadFailure {
    long next = from;
    List<BrokerSegment> segments = log.kept();
    for (int i = 0; i < segments.size() && from < end; i++) {
      if (i + 1 < segments.size() && segments.get(i + 1).baseOffset <= from) {
        continue;
      }
      try (BrokerBatches batches = segments.get(i).batches()) {
        for (Batch batch = batches.at(0); batch != null; batch = batches.at(batch.end())) {
          if (batch.lastOffset() >= from) {
            requireNoGap(next, batch.header().baseOffset());
            records.read(batch, batches, Hazard.Cause.DAMAGED_METADATA);
            next = Math.max(next, batch.lastOffset() + 1);
          }
        }
      }
    }
    requireNoGap(next, end);
  }

  private void requireNoGap(long next, long found) {
    if (found > next
        && hazards.stream().noneMatch(told -> told.cause() == Hazard.Cause.METADATA_GAP)) {
      hazards.add(
          new Hazard(
              Hazard.Cause.METADATA_GAP,
              directory,
              new OffsetRange(next, found - 1),
              "no segment and no snapshot has these offsets"));
    }
  }

  /**
   * No checkpoint names this log, but a producer snapshot is taken at its end when it is rolled or
   * closed. Only a voter has promised to keep what it had.
   */
  private void requireAllThatWasWritten(long end) throws LoadFailure {
    long written = log.latestProducerSnapshot();
    if (written > end && hazards.isEmpty()) {
      hazards.add(
          new Hazard(
              Hazard.Cause.METADATA_GAP,
              directory,
              new OffsetRange(end, written - 1),
              "the log ends at "
                  + end
                  + ", but a .snapshot file shows that it once reached "
                  + written));
    }
  }
}
