package org.logdiff.brokers.trial;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.KraftCluster;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Measures how long a whole broker recovers logs of several shapes, by its own log, and prints the
 * estimate of {@code logdiff start} beside it. The files are in the page cache.
 */
final class RecoveryTimes {
  private static final List<Shape> SHAPES =
      List.of(
          new Shape("batches of 16 KB", 1, 65_000, 100),
          new Shape("batches of one record", 1, 1_500_000, 1),
          new Shape("small segments", 500, 10, 1));
  private static final int VALUE_BYTES = 150;
  private static final Pattern LOADED = Pattern.compile("Loaded \\d+ logs in (\\d+) ?ms");
  private static final Pattern ESTIMATE = Pattern.compile("\"cachedMs\" *: *(\\d+)");

  private record Shape(String name, int segments, int batchesPerSegment, int recordsPerBatch) {}

  private RecoveryTimes() {}

  /** The cluster is one stopped node that has the topic. */
  static void measure(KraftCluster cluster) throws Exception {
    KraftNode node = cluster.nodes.get(0);
    // With the optimising compiler, as in production.
    node.jvmOptions.add("-XX:TieredStopAtLevel=4");
    for (Shape shape : SHAPES) {
      long bytes = write(shape, node.partition());
      Files.deleteIfExists(node.logDir.resolve(".kafka_cleanshutdown"));
      Files.deleteIfExists(node.logDir.resolve("recovery-point-offset-checkpoint"));
      String estimatedMs = first(ESTIMATE, cluster.ask(node));
      Files.delete(node.output());
      node.start();
      Waiting.until(
          "the logs are loaded",
          Server.WAIT_MS,
          () -> {
            node.recoveryWaitMs();
            return first(LOADED, Files.readString(node.output())) != null;
          });
      long waitMs = node.recoveryWaitMs();
      node.kill();
      System.out.printf(
          "  %s: %d bytes, %d batches, %d segments: %s ms, of which %d ms waiting for a processor; estimated %s ms%n",
          shape.name(),
          bytes,
          shape.segments() * shape.batchesPerSegment(),
          shape.segments(),
          first(LOADED, Files.readString(node.output())),
          waitMs,
          estimatedMs);
    }
    clear(node.partition());
  }

  private static String first(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? found.group(1) : null;
  }

  /** As an idempotent producer would have written them. Returns the bytes. */
  private static long write(Shape shape, Path directory) throws IOException {
    clear(directory);
    SimpleRecord[] records = new SimpleRecord[shape.recordsPerBatch()];
    Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[VALUE_BYTES]));
    long bytes = 0;
    int offset = 0;
    for (int segment = 0; segment < shape.segments(); segment++) {
      String name = "%020d".formatted(offset);
      Files.createFile(directory.resolve(name + ".index"));
      try (OutputStream log =
          new BufferedOutputStream(Files.newOutputStream(directory.resolve(name + ".log")))) {
        for (int i = 0; i < shape.batchesPerSegment(); i++, offset += records.length) {
          ByteBuffer batch =
              MemoryRecords.withIdempotentRecords(
                      offset, Compression.NONE, 1, (short) 0, offset, 0, records)
                  .buffer();
          log.write(batch.array(), batch.arrayOffset(), batch.limit());
          bytes += batch.limit();
        }
      }
    }
    return bytes;
  }

  private static void clear(Path directory) throws IOException {
    for (Path file : DataFiles.list(directory)) {
      if (!file.endsWith("partition.metadata")) {
        Files.delete(file);
      }
    }
  }
}
