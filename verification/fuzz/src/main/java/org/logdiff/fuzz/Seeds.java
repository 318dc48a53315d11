package org.logdiff.fuzz;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;

/** Writes the first inputs of each target, from what real brokers have written. */
public final class Seeds {
  private static final int MOST_BYTES = 4096;

  /** The forms of settings that no sample has. */
  private static final List<String> SETTINGS =
      List.of(
          "cleanup.policy=compact,delete,delete.retention.ms=86400000",
          "Topic: foo\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact\n"
              + "\tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,3\n",
          "Dynamic configs for topic foo are:\n  segment.ms=100 sensitive=false"
              + " synonyms={DYNAMIC_TOPIC_CONFIG:segment.ms=100}\n",
          "kind: KafkaTopic\nmetadata:\n  name: foo\nspec:\n  config:\n    retention.ms: 7200000\n",
          "{\"min.cleanable.dirty.ratio\": \"0.5\", \"segment.bytes\": 1048576}",
          "export KAFKA_CFG_LOG_RETENTION_HOURS=168\n");

  private final Path corpus;
  private final Set<String> shapes = new HashSet<>();
  private final SegmentCursor batch = new SegmentCursor();
  private final RecordCursor records = new RecordCursor();

  private Seeds(Path corpus) {
    this.corpus = corpus;
  }

  /**
   * @param arguments the directory of the captured samples, and the one to write to
   */
  public static void main(String[] arguments) throws IOException {
    Path samples = Path.of(arguments[0]);
    Seeds seeds = new Seeds(Path.of(arguments[1]));
    try (Stream<Path> files = Files.walk(samples)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        seeds.file(file);
      }
    }
    for (String text : SETTINGS) {
      seeds.add(Settings.class, text, text.getBytes(StandardCharsets.UTF_8));
    }
    Map<String, byte[]> slim = Slim.collect(samples);
    for (int i = 0; i < Slim.FILES.size(); i++) {
      seeds.add(Slim.class, i, joined(i, slim.get(Slim.FILES.get(i))));
    }
    seeds.originals(Nodes.class, Nodes.of(samples));
    seeds.originals(Fetched.class, Fetched.of(samples));
  }

  private void originals(Class<?> target, Replacements files) throws IOException {
    List<byte[]> originals = files.originals();
    for (int i = 0; i < originals.size(); i++) {
      add(target, i, joined(i, originals.get(i)));
    }
  }

  private void file(Path file) throws IOException {
    String name = file.getFileName().toString();
    Class<?> target;
    if (name.matches("\\d+\\.log")) {
      target = Batches.class;
      batches(file);
    } else if (name.endsWith("index")) {
      target = Indexes.class;
    } else if (name.matches(".*(snapshot|-checkpoint|metadata|cleanshutdown)|meta.properties")) {
      target = Snapshots.class;
    } else if (name.endsWith(".properties")) {
      target = Settings.class;
    } else {
      return;
    }
    byte[] bytes = Files.readAllBytes(file);
    bytes = Arrays.copyOf(bytes, Math.min(bytes.length, MOST_BYTES));
    add(target, List.of(name.replaceAll("\\d", ""), bytes.length / 32), bytes);
  }

  private void batches(Path log) throws IOException {
    boolean isInternal = log.getParent().getFileName().toString().startsWith("__");
    try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
      batch.openUnnamed(file);
      while (batch.next() != null) {
        if (batch.kind() != SpanKind.BATCH || batch.length() > MOST_BYTES) {
          continue;
        }
        add(
            Records.class,
            List.of(batch.header().magic(), batch.attributes(), batch.length() / 64),
            Arrays.copyOfRange(batch.array(), batch.at(), batch.at() + (int) batch.length()));
        if (isInternal && records.open(batch.array(), batch.at())) {
          while (records.next()) {
            message(records.record());
          }
        }
      }
    }
  }

  private void message(Record record) throws IOException {
    byte[] key = record.key().map(Bytes::toArray).orElse(new byte[0]);
    byte[] value = record.value().map(Bytes::toArray).orElse(new byte[0]);
    // Type and version are in the first bytes.
    String shape =
        HexFormat.of().formatHex(Arrays.copyOf(key, 2))
            + HexFormat.of().formatHex(Arrays.copyOf(value, 3));
    add(Messages.class, shape, joined(key.length, key, value));
  }

  private static byte[] joined(int first, byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(first);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** One input of each shape is enough: the samples are much alike. */
  private void add(Class<?> target, Object shape, byte[] input) throws IOException {
    if (shapes.add(target + " " + shape)) {
      Path directory = Files.createDirectories(corpus.resolve(target.getSimpleName()));
      Files.write(directory.resolve("seed-" + shapes.size()), input);
    }
  }
}
