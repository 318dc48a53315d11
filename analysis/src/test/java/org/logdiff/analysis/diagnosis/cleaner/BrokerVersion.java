package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.logdiff.samples.Effort;

/**
 * A version of Kafka whose own cleaner runs in these tests, with that version's jars in a class
 * loader that sees nothing of ours. The modules below {@code oracles} fetch the jars.
 */
public enum BrokerVersion {
  KAFKA_3_9("3.9", CleanerProfile.V3_9),
  KAFKA_4_0("4.0", CleanerProfile.V4_0),
  KAFKA_4_2("4.2", CleanerProfile.V4_0),
  KAFKA_4_4("4.4", CleanerProfile.V4_4);

  /** {@code DefaultRecord.readFrom}. */
  private static final String RECORD_TOO_LARGE = "exceeds the configured maximum record size";

  /** {@code MemoryRecords.filterTo}. */
  private static final String EMPTY_OLD_MESSAGE =
      "Empty batches are only supported for magic v2 and above";

  private static final int IO_BUFFER_BYTES = 64 << 10;

  public final CleanerProfile profile;
  private final String directory;
  private ClassLoader loader;

  /** For {@code @MethodSource}. */
  public static final String TRIED = "org.logdiff.analysis.diagnosis.cleaner.BrokerVersion#tried";

  /** The earlier versions are tried only before a release. */
  public static List<BrokerVersion> tried() {
    return Effort.isThorough() ? List.of(values()) : List.of(values()[values().length - 1]);
  }

  BrokerVersion(String version, CleanerProfile profile) {
    this.directory = "kafka-" + version;
    this.profile = profile;
  }

  /** A cleaner over one log. */
  static final class Cleaner implements AutoCloseable {
    private final Object cleaner;

    private Cleaner(Object cleaner) {
      this.cleaner = cleaner;
    }

    /**
     * The new checkpoint, or -1 if there was no pass; empty if the broker could not make it, so
     * that it takes the partition for uncleanable.
     */
    OptionalLong pass(long nowMs) {
      try {
        return OptionalLong.of(((LongUnaryOperator) cleaner).applyAsLong(nowMs));
      } catch (IllegalStateException e) {
        if (e.getMessage().contains(EMPTY_OLD_MESSAGE)
            || e.getMessage().contains(RECORD_TOO_LARGE)) {
          return OptionalLong.empty();
        }
        throw e;
      }
    }

    @Override
    public void close() {
      try {
        ((AutoCloseable) cleaner).close();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Opens a log with the broker's classes, which may change the directory. */
  Cleaner open(
      Path logDir,
      String topic,
      int partition,
      LogState log,
      boolean hasSnapshot,
      CleanerConfig config,
      long loadedAtMs) {
    Map<String, String> settings =
        Map.of(
            "cleanup.policy",
            config.compacted() ? "compact" : "delete",
            "delete.retention.ms",
            Long.toString(config.deleteRetentionMs()),
            "min.cleanable.dirty.ratio",
            Double.toString(config.minCleanableDirtyRatio()),
            "min.compaction.lag.ms",
            Long.toString(config.minCompactionLagMs()),
            "max.compaction.lag.ms",
            Long.toString(config.maxCompactionLagMs()),
            "internal.segment.bytes",
            Integer.toString(config.segmentBytes()),
            "segment.index.bytes",
            Integer.toString(config.segmentIndexBytes()),
            "index.interval.bytes",
            Integer.toString(config.indexIntervalBytes()),
            "max.decompressed.message.bytes",
            Integer.toString(config.maxDecompressedMessageBytes()),
            "segment.ms",
            Long.toString(Long.MAX_VALUE));
    try {
      return new Cleaner(
          oracle("KafkaCleaner")
              .getConstructors()[0]
              .newInstance(
                  logDir.toString(),
                  topic,
                  partition,
                  settings,
                  log.logStartOffset(),
                  log.activeSegment().baseOffset(),
                  hasSnapshot,
                  (int) config.producerIdExpirationMs(),
                  (int) config.dedupeBufferBytes(),
                  config.dedupeBufferLoadFactor(),
                  IO_BUFFER_BYTES,
                  loadedAtMs));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A class of this version's oracle. The loader lives as long as the tests do. */
  public synchronized Class<?> oracle(String name) throws ClassNotFoundException {
    try {
      if (loader == null) {
        loader = new URLClassLoader(urls(), ClassLoader.getPlatformClassLoader());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return loader.loadClass("org.logdiff.oracle." + name);
  }

  private URL[] urls() throws IOException {
    Path target =
        Path.of("..", "verification", "oracles", directory, "target").toAbsolutePath().normalize();
    List<URL> urls = new ArrayList<>();
    urls.add(url(target.resolve("classes")));
    String paths = Files.readString(target.resolve("classpath"));
    for (String path : paths.trim().split(java.io.File.pathSeparator)) {
      urls.add(url(Path.of(path)));
    }
    return urls.toArray(URL[]::new);
  }

  private static URL url(Path path) throws MalformedURLException {
    return path.toUri().toURL();
  }
}
