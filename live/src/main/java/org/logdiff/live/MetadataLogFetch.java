package org.logdiff.live;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.logdiff.analysis.command.collect.MetadataWithoutSecrets;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;

/**
 * Copies {@code __cluster_metadata} from the active controller: all of the log, or its latest
 * snapshot and what follows. Source: {@code KafkaRaftClient.tryCompleteFetchRequest}, Kafka 4.2.1.
 *
 * <p>A controller writes a snapshot every hour, and answers a fetch of offset 0 with the latest
 * one. It keeps the log for days, though, and serves any other offset of it ({@code
 * ReplicatedLog.validateOffsetAndEpoch}).
 */
final class MetadataLogFetch {
  static final String DIRECTORY = "__cluster_metadata-0";

  private static final int FILE_BYTES = 256 << 20;

  /** Elections that fail use up epochs without leaving a record. */
  private static final int MOST_EMPTY_EPOCHS = 20;

  private final EvidenceView view;
  private final Brokers controllers;
  private final String clusterId;
  private final Path directory;
  private final List<Path> files = new ArrayList<>();
  private final ReplicaFetch.Meter meter;
  private long totalBytes;

  private MetadataLogFetch(
      EvidenceView view,
      Brokers controllers,
      String clusterId,
      Path directory,
      ReplicaFetch.Meter meter) {
    this.view = view;
    this.meter = meter;
    this.controllers = controllers;
    this.clusterId = clusterId;
    this.directory = directory;
  }

  /** Returns the controller's directory. Credentials in the log are left out, as in a slim copy. */
  static Path run(
      EvidenceView view,
      Brokers controllers,
      String clusterId,
      EvidenceDirectory evidence,
      PartitionSelection selection,
      boolean isWhole,
      ReplicaFetch.Meter meter)
      throws IOException {
    Brokers.MetadataRecords first = controllers.fetchMetadata(clusterId, 0, 0);
    Path node = evidence.controller(first.controllerId());
    MetadataLogFetch fetch =
        new MetadataLogFetch(
            view, controllers, clusterId, Files.createDirectories(node.resolve(DIRECTORY)), meter);
    try {
      fetch.copy(first, isWhole);
      fetch.removeSecrets(selection);
    } catch (IOException e) {
      EvidenceDirectory.delete(node);
      throw e;
    }
    return node;
  }

  private void copy(Brokers.MetadataRecords first, boolean isWhole) throws IOException {
    Brokers.MetadataRecords response = first;
    Brokers.EpochEnd end = first.snapshot().orElse(new Brokers.EpochEnd(0, 0));
    Optional<Brokers.EpochEnd> oldestSnapshot = Optional.empty();
    if (first.snapshot().isPresent()) {
      copySnapshot(end);
      if (isWhole && first.logStartOffset() + 1 < end.endOffset()) {
        end = oldestStart(first.logStartOffset(), end);
        oldestSnapshot = Optional.of(end).filter(id -> id.endOffset() == first.logStartOffset());
      }
      response = controllers.fetchMetadata(clusterId, end.endOffset(), end.epoch());
    }
    // This log is never compacted, so its end may be fixed beforehand.
    long highWatermark = response.highWatermark();
    long baseOffset =
        firstBatch(response).map(RecordBatchHeader::baseOffset).orElse(end.endOffset());
    int snapshotEpoch = first.snapshot().map(Brokers.EpochEnd::epoch).orElse(0);
    Path file = newFile(LogFileName.of(LogFileName.Kind.LOG, baseOffset).toString());
    end = new Brokers.EpochEnd(end.epoch(), baseOffset);
    ControllerStart start = new ControllerStart(first.controllerId());
    while (end.endOffset() < highWatermark) {
      WholeBatches batches =
          new WholeBatches(response.batches(), end.endOffset(), false, highWatermark);
      while (batches.next()) {
        int epoch = batches.header().map(RecordBatchHeader::partitionLeaderEpoch).orElse(0);
        end = new Brokers.EpochEnd(epoch, batches.lastOffset() + 1);
        if (oldestSnapshot.isPresent()) {
          start.note(batches);
        }
      }
      if (batches.endAt() == 0) {
        throw new Refusal(Refusal.Kind.OTHER, "serves nothing at offset " + end.endOffset());
      }
      append(file, batches.bytes(0, batches.endAt()));
      if (end.endOffset() < highWatermark) {
        if (Files.size(file) >= FILE_BYTES) {
          file = newFile(LogFileName.of(LogFileName.Kind.LOG, end.endOffset()).toString());
        }
        // An epoch below that of the oldest snapshot would be answered with a snapshot.
        response =
            controllers.fetchMetadata(
                clusterId, end.endOffset(), Math.max(end.epoch(), snapshotEpoch));
      }
    }
    if (highWatermark < 0) {
      throw new Refusal(Refusal.Kind.OTHER, "has only just been elected");
    }
    // Without that snapshot, the replay works back from the latest one.
    if (oldestSnapshot.isPresent() && !start.isRecent()) {
      try {
        copySnapshot(oldestSnapshot.get());
      } catch (Refusal _) {
        Files.delete(files.removeLast());
      }
    }
  }

  /** Where the oldest fetch can begin. */
  private Brokers.EpochEnd oldestStart(long logStartOffset, Brokers.EpochEnd latest)
      throws IOException {
    if (logStartOffset == 0) {
      return new Brokers.EpochEnd(latest.epoch(), 1);
    }
    // The log start is served only with the epoch of the oldest snapshot, which usually ends there.
    int nextEpoch =
        firstBatch(controllers.fetchMetadata(clusterId, logStartOffset + 1, latest.epoch()))
            .map(RecordBatchHeader::partitionLeaderEpoch)
            .orElse(0);
    for (int epoch = nextEpoch; epoch > Math.max(0, nextEpoch - MOST_EMPTY_EPOCHS); epoch--) {
      if (controllers.fetchMetadata(clusterId, logStartOffset, epoch).snapshot().isEmpty()) {
        return new Brokers.EpochEnd(epoch, logStartOffset);
      }
    }
    return new Brokers.EpochEnd(latest.epoch(), logStartOffset + 1);
  }

  private static Optional<RecordBatchHeader> firstBatch(Brokers.MetadataRecords response) {
    WholeBatches batches = new WholeBatches(response.batches(), 0, true, response.highWatermark());
    return batches.next() ? batches.header() : Optional.empty();
  }

  private void copySnapshot(Brokers.EpochEnd id) throws IOException {
    Path file =
        newFile(String.format(Locale.ROOT, "%020d-%010d.checkpoint", id.endOffset(), id.epoch()));
    for (long sizeBytes = 1; Files.size(file) < sizeBytes; ) {
      Brokers.SnapshotPart part = controllers.fetchSnapshot(id, Files.size(file));
      if (!part.bytes().hasRemaining()) {
        throw new Refusal(Refusal.Kind.OTHER, "serves only a part of its snapshot");
      }
      sizeBytes = part.totalBytes();
      append(file, part.bytes());
    }
  }

  private Path newFile(String name) throws IOException {
    Path file = Files.createFile(directory.resolve(name));
    files.add(file);
    return file;
  }

  private void append(Path file, ByteBuffer bytes) throws IOException {
    totalBytes += bytes.remaining();
    meter.fetched(bytes.remaining(), totalBytes);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    }
  }

  private void removeSecrets(PartitionSelection selection) throws IOException {
    MetadataWithoutSecrets cut = new MetadataWithoutSecrets(view, selection);
    Path next = directory.resolve("next");
    for (Path file : files) {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(next))) {
        cut.write(file, out);
      }
      Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
