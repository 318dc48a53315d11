package org.logdiff.samples.capture;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * A tiered storage that keeps nothing, and whose uploads hang while the file exists that {@code
 * rsm.config.gate} names.
 */
public final class HangingStorage implements RemoteStorageManager {
  private Path gate;

  @Override
  public void configure(Map<String, ?> settings) {
    gate = Path.of(settings.get("gate").toString());
  }

  @Override
  public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
      RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
    try {
      Waiting.until("the storage answers", KraftNode.WAIT_MS, () -> !Files.exists(gate));
      return Optional.empty();
    } catch (Exception e) {
      throw new RemoteStorageException(e);
    }
  }

  @Override
  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from) {
    return InputStream.nullInputStream();
  }

  @Override
  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from, int to) {
    return InputStream.nullInputStream();
  }

  @Override
  public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) {
    return InputStream.nullInputStream();
  }

  @Override
  public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {}

  @Override
  public void close() {}
}
