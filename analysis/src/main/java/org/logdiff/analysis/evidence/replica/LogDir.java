package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/**
 * What a log dir's own files say, read once for all of its partitions.
 *
 * @param view in which the log dir and its partitions are read
 * @param path the log dir
 * @param meta empty without a readable meta.properties
 * @param stoppedCleanly whether the clean shutdown marker is there; empty if the log dir's own
 *     files are not
 * @param isInUse whether its files were written a moment ago, and so may change while they are read
 * @param fetched present if this was fetched from a running broker
 * @param slim present if this is a slim copy, or lies in one
 */
public record LogDir(
    EvidenceView view,
    Path path,
    Optional<MetaProperties> meta,
    Optional<OffsetCheckpoint> cleanerOffsets,
    Optional<OffsetCheckpoint> highWatermarks,
    Optional<OffsetCheckpoint> logStartOffsets,
    Optional<OffsetCheckpoint> recoveryPoints,
    Optional<Boolean> stoppedCleanly,
    BrokerCopy copy,
    boolean isInUse,
    Optional<FetchManifest> fetched,
    Optional<SlimCopy> slim) {

  /**
   * Reads the small files. A damaged checkpoint says nothing, as to the broker, which refuses it as
   * a whole ({@code CheckpointFile.CheckpointReadBuffer}): an entry saved from it could hide what
   * is wrong.
   */
  public static LogDir read(LogDirectory directory, SmallFiles files) {
    Path path = directory.path();
    Optional<FetchManifest> fetched = files.manifest(directory.view(), path);
    Optional<SlimCopy> slim = SlimCopies.of(directory.view()).holding(path);
    return new LogDir(
        directory.view(),
        path,
        files.decoded(path.resolve(MetaProperties.FILE_NAME), directory::metaProperties),
        checkpoint(directory, OffsetCheckpoint.Kind.CLEANER, files),
        checkpoint(directory, OffsetCheckpoint.Kind.HIGH_WATERMARK, files),
        checkpoint(directory, OffsetCheckpoint.Kind.LOG_START, files),
        checkpoint(directory, OffsetCheckpoint.Kind.RECOVERY_POINT, files),
        directory.stoppedCleanly(),
        BrokerCopy.of(directory),
        fetched.isPresent()
            || slim.map(copy -> copy.manifest().wasInUse())
                .orElse(directory.isInUse(System.currentTimeMillis())),
        fetched,
        slim);
  }

  /** The clean shutdown file says nothing about files that were read while the broker ran. */
  public LogDir with(BrokerCopy other) {
    return new LogDir(
        view,
        path,
        meta,
        cleanerOffsets,
        highWatermarks,
        logStartOffsets,
        recoveryPoints,
        stoppedCleanly.map(isClean -> isClean && !other.wasRunning()),
        other,
        other.wasSeenRunning() || (isInUse && other.state() != BrokerCopy.State.CRASHED),
        fetched,
        slim);
  }

  /** For a caller that leaves it to others to report damaged files. */
  public static LogDir readQuietly(LogDirectory directory) {
    return read(directory, new SmallFiles("", new ArrayList<>(), new ArrayList<>()));
  }

  /** A log dir of which nothing is known, as of a partition directory that stands alone. */
  public static LogDir unknown(EvidenceView view, Path path) {
    return new LogDir(
        view,
        path,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        BrokerCopy.because(BrokerCopy.Reason.NO_LOG_DIR),
        false,
        Optional.empty(),
        SlimCopies.of(view).holding(path));
  }

  private static Optional<OffsetCheckpoint> checkpoint(
      LogDirectory directory, OffsetCheckpoint.Kind kind, SmallFiles files) {
    return files.whole(
        directory.path().resolve(kind.fileName()), () -> directory.offsetCheckpoint(kind));
  }

  /** Empty if its meta.properties cannot be read. Whoever examines the log dir reports that. */
  public static Optional<String> clusterIdIn(EvidenceView view, Path logDir) {
    try {
      return MetaProperties.read(view, logDir.resolve(MetaProperties.FILE_NAME))
          .value()
          .flatMap(MetaProperties::clusterId);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** By its meta.properties. */
  public Optional<Integer> nodeId() {
    return meta.flatMap(own -> own.nodeId().stream().boxed().findFirst());
  }

  /** Whether a partition was fetched only as evidence about others. */
  public boolean isOnlyWitness(TopicPartition partition) {
    return fetched.isPresent() && !fetched.get().partitions().containsKey(partition.toString());
  }

  /** Whether this is a slim copy that was collected for other partitions than this one. */
  public boolean isSlimCopyWithout(TopicPartition partition) {
    return slim.filter(copy -> copy.isOnlyWitness(partition)).isPresent();
  }

  /** Whether the cleaner's checkpoint has an entry for a partition of a topic. */
  public boolean hasCleaned(String topic) {
    return cleanerOffsets.filter(checkpoint -> checkpoint.hasTopic(topic)).isPresent();
  }

  /** What a checkpoint says of a partition. */
  public static OptionalLong entry(
      Optional<OffsetCheckpoint> checkpoint, TopicPartition partition) {
    return checkpoint.map(c -> c.offset(partition)).orElse(OptionalLong.empty());
  }
}
