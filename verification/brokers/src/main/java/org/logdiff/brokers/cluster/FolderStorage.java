package org.logdiff.brokers.cluster;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * A tiered storage for Kafka 3.9 and later in the directory that {@code rsm.config.folder} names.
 * Uploads hang while the file exists that {@code rsm.config.gate} names.
 *
 * <p>A segment is kept in {@code TOPIC-PARTITION/FIRST-LAST.ID}.
 */
public final class FolderStorage implements RemoteStorageManager {
  private static final String LOG = "LOG";
  private static final long LONGEST_HANG_MS = 3_600_000;

  private Path folder;
  private Path gate;

  /** Where a broker, which has only Kafka's jars, finds this class. */
  public static String classPath() {
    try {
      return Path.of(
              FolderStorage.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void configure(Map<String, ?> settings) {
    folder = Path.of(settings.get("folder").toString());
    gate = Path.of(settings.get("gate").toString());
  }

  @Override
  public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
      RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
    try {
      Waiting.until("the storage answers", LONGEST_HANG_MS, () -> !Files.exists(gate));
      Path to = Files.createDirectories(directoryOf(segment));
      Files.copy(data.offsetIndex(), to.resolve(IndexType.OFFSET.name()));
      Files.copy(data.timeIndex(), to.resolve(IndexType.TIMESTAMP.name()));
      Files.copy(data.producerSnapshotIndex(), to.resolve(IndexType.PRODUCER_SNAPSHOT.name()));
      if (data.transactionIndex().isPresent()) {
        Files.copy(data.transactionIndex().get(), to.resolve(IndexType.TRANSACTION.name()));
      }
      ByteBuffer epochs = data.leaderEpochIndex().duplicate();
      byte[] bytes = new byte[epochs.remaining()];
      epochs.get(bytes);
      Files.write(to.resolve(IndexType.LEADER_EPOCH.name()), bytes);
      Files.copy(data.logSegment(), to.resolve(LOG));
      return Optional.empty();
    } catch (Exception e) {
      throw new RemoteStorageException(e);
    }
  }

  @Override
  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from)
      throws RemoteStorageException {
    return fetchLogSegment(segment, from, segment.segmentSizeInBytes() - 1);
  }

  @Override
  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from, int to)
      throws RemoteStorageException {
    return new ByteArrayInputStream(read(segment, LOG), from, to - from + 1);
  }

  @Override
  public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type)
      throws RemoteStorageException {
    return new ByteArrayInputStream(read(segment, type.name()));
  }

  @Override
  public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
    try {
      DataFiles.delete(directoryOf(segment));
    } catch (IOException e) {
      throw new RemoteStorageException(e);
    }
  }

  @Override
  public void close() {}

  private byte[] read(RemoteLogSegmentMetadata segment, String name) throws RemoteStorageException {
    try {
      return Files.readAllBytes(directoryOf(segment).resolve(name));
    } catch (NoSuchFileException e) {
      throw new RemoteResourceNotFoundException(e);
    } catch (IOException e) {
      throw new RemoteStorageException(e);
    }
  }

  private Path directoryOf(RemoteLogSegmentMetadata segment) {
    return folder
        .resolve(segment.topicIdPartition().topicPartition().toString())
        .resolve(
            segment.startOffset()
                + "-"
                + segment.endOffset()
                + "."
                + segment.remoteLogSegmentId().id());
  }
}
