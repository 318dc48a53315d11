package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** A copy of a partition under the retention and the cleaner of one version of Kafka. */
final class KafkaLog implements AutoCloseable {
  static final String MAP_BYTES = "log.cleaner.dedupe.buffer.size";

  private final RamDirectory scratch = new RamDirectory();
  private final Object log;

  /** Changes the copy before Kafka opens it. */
  interface Change {
    void to(Path logDir) throws IOException;
  }

  /**
   * @param settings of the topic, and the size of the offset map
   */
  KafkaLog(
      BrokerVersion version,
      Path source,
      TopicPartition partition,
      Map<String, String> settings,
      long atMs,
      Change change)
      throws Exception {
    Path logDir = scratch.path();
    copy(source, logDir);
    copy(source.resolve(partition.toString()), logDir.resolve(partition.toString()));
    change.to(logDir);
    LogDirectory listing = LogDirectory.list(logDir).orElseThrow();
    List<SegmentFiles> segments =
        PartitionDirectory.list(logDir.resolve(partition.toString())).orElseThrow().segments();
    Map<String, String> ofTopic = new HashMap<>(settings);
    ofTopic.put("internal.segment.bytes", ofTopic.remove("segment.bytes"));
    log =
        version
            .oracle("KafkaCleaner")
            .getConstructors()[0]
            .newInstance(
                logDir.toString(),
                partition.topic(),
                partition.partition(),
                ofTopic,
                LogDir.entry(
                        listing.offsetCheckpoint(OffsetCheckpoint.Kind.LOG_START).value(),
                        partition)
                    .orElse(0),
                segments.get(segments.size() - 1).baseOffset(),
                false,
                86_400_000,
                Integer.parseInt(ofTopic.remove(MAP_BYTES)),
                0.9,
                64 << 10,
                atMs);
  }

  /** The files of a directory, with their times. */
  static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  long firstSegmentOffset(TopicPartition partition) throws IOException {
    return PartitionDirectory.list(scratch.path().resolve(partition.toString()))
        .orElseThrow()
        .segments()
        .get(0)
        .baseOffset();
  }

  long sizeBytes() throws ReflectiveOperationException {
    return (long) log.getClass().getMethod("sizeBytes").invoke(log);
  }

  /**
   * The bytes that retention deletes. Of a tiered topic one check closes the active segment, and
   * the next deletes it.
   */
  long retain(long atMs, long uploadedEndOffset) throws ReflectiveOperationException {
    long before = sizeBytes();
    Method check = log.getClass().getMethod("retain", long.class, long.class);
    check.invoke(log, atMs, uploadedEndOffset);
    return before - (long) check.invoke(log, atMs, uploadedEndOffset);
  }

  /** The new checkpoint; -1 if the cleaner makes no pass. */
  long clean(long atMs) {
    return ((LongUnaryOperator) log).applyAsLong(atMs);
  }

  @Override
  public void close() throws IOException {
    try {
      ((AutoCloseable) log).close();
    } catch (Exception e) {
      throw new IOException(e);
    } finally {
      scratch.close();
    }
  }
}
