package org.logdiff.analysis.rescue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.cleaner.BrokerVersion;
import org.logdiff.analysis.cleaner.CleanedOutput;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.transaction.IsolationLevel;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Each sample's replica is damaged, salvaged, and served by Kafka's own LogManager; real consumers
 * tell what it must serve. {@code -Dlogdiff.salvages=N} damages each N times, for the versions in
 * turn.
 */
class SalvageOracleTest {
  private static final int ROUNDS = Integer.getInteger("logdiff.salvages", 1);
  private static final long SEED = Long.getLong("logdiff.seed", 0);
  private static final String FOO = "foo-0";

  @TempDir Path temporary;

  private record Stored(String file, long position, RecordBatchHeader header) {}

  @Test
  void servesEachIntactCommittedRecordAndNoAbortedOne() throws Exception {
    List<String> wrong = new ArrayList<>();
    int tried = 0;
    int refused = 0;
    List<Sample> samples = Samples.all();
    for (long seed = SEED; seed < SEED + (long) ROUNDS * samples.size(); seed++) {
      Sample sample = samples.get((int) (seed % samples.size()));
      Path consumed = sample.directory().resolve("consume-kafka1-read_committed.tsv");
      if (!Files.exists(consumed)) {
        continue;
      }
      Path work = Files.createDirectory(temporary.resolve("seed" + seed));
      Path replica = copy(sample.broker("kafka1"), work.resolve("kafka1"));
      List<Stored> batches = batches(replica);
      Random random = new Random(seed * 7919);
      List<Stored> markers = batches.stream().filter(each -> each.header().isControl()).toList();
      List<Stored> among = markers.isEmpty() || random.nextInt(3) == 0 ? batches : markers;
      Stored hit = among.get(random.nextInt(among.size()));
      Mutation mutation = mutation(hit, random);
      mutation.apply(replica);
      if (random.nextInt(4) == 0) {
        Files.deleteIfExists(replica.resolve(hit.file().replace(".log", ".txnindex")));
      }
      tried++;
      Path logDir = Files.createDirectory(work.resolve("data"));
      List<String> failures = new ArrayList<>();
      Optional<SalvageReport> report = salvage(replica, logDir.resolve(FOO), List.of(), failures);
      if (report.isEmpty()) {
        assertTrue(failures.get(0).startsWith("nothing proves how"), failures::toString);
        refused++;
        continue;
      }
      Set<Long> expected = new TreeSet<>();
      Files.readAllLines(consumed)
          .forEach(line -> expected.add(Long.valueOf(line.split("\t", 2)[0])));
      Set<Long> allowed = committed(sample.broker("kafka1"));
      for (Stored batch : batches) {
        boolean isCut = mutation instanceof Mutation.CutAt && batch.position() > hit.position();
        if (batch.equals(hit) || (isCut && batch.file().equals(hit.file()))) {
          expected.removeIf(
              at -> batch.header().baseOffset() <= at && at <= batch.header().lastOffset());
        }
      }
      BrokerVersion version = BrokerVersion.values()[(int) ((seed + seed / samples.size()) % 4)];
      Map<?, ?> served = served(version, logDir, random.nextBoolean());
      Set<Long> offsets = new TreeSet<>();
      Pattern.compile("\\d+")
          .matcher(String.valueOf(served.get("committed")))
          .results()
          .forEach(number -> offsets.add(Long.valueOf(number.group())));
      long end = batches.get(batches.size() - 1).header().nextOffset();
      if (!"starts".equals(served.get("broker"))
          || !offsets.containsAll(expected)
          || !allowed.containsAll(offsets)
          || report.get().logEndOffset() < end
          || !String.valueOf(served.get(FOO)).contains(".." + report.get().logEndOffset() + " ")
          || !report.get().errors().stream()
              .allMatch(error -> error.matches("check: (hanging-transaction|lost-end-marker).*"))) {
        wrong.add(
            "\nseed %d, %s, %s: %s, not %s; %s"
                .formatted(seed, sample, mutation.name(), served, expected, report.get().errors()));
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(refused <= tried / 4, refused + " of " + tried + " were refused");
  }

  @Test
  void fillsAHoleFromAReplicaThatEndsAlike() throws IOException {
    Sample sample = Samples.named("not-compacted");
    Path replica = copy(sample.broker("kafka1"), temporary.resolve("kafka1"));
    Stored hit = batches(replica).get(1);
    new Mutation.ZeroRange(hit.file(), hit.position(), hit.header().sizeBytes()).apply(replica);
    Path out = temporary.resolve(FOO);
    SalvageReport report =
        salvage(replica, out, List.of(List.of(sample.broker("kafka2"))), new ArrayList<>())
            .orElseThrow();
    assertFalse(report.hasLoss());
    assertEquals(
        -1,
        Files.mismatch(
            out.resolve(hit.file()), sample.broker("kafka1").resolve(FOO).resolve(hit.file())));
  }

  @Test
  void fillsNothingWhereAKeyWouldEndOtherwiseAndReplacesNoBetterReplica() throws IOException {
    Sample sample = Samples.named("lost-tombstone");
    Path replica = copy(sample.broker("kafka2"), temporary.resolve("kafka2"));
    List<Stored> batches = batches(replica);
    Stored hit = batches.get(batches.size() - 1);
    new Mutation.FlipBit(hit.file(), 8 * (hit.position() + 62)).apply(replica);
    SalvageReport report =
        salvage(
                replica,
                temporary.resolve(FOO),
                List.of(List.of(sample.broker("kafka1"))),
                new ArrayList<>())
            .orElseThrow();
    assertEquals(
        Map.of("kafka1", "a key would end with the record at offset 1 here, and not there"),
        report.unusedReplicas());
    assertFalse(report.replacement().objections().isEmpty());
  }

  /** Bytes 0 to 7 are spared: in a compacted log a wrong offset may fit a gap. */
  private static Mutation mutation(Stored hit, Random random) {
    int size = hit.header().sizeBytes();
    return switch (random.nextInt(4)) {
      case 0 -> new Mutation.ZeroRange(hit.file(), hit.position(), size);
      case 1 -> new Mutation.CutAt(hit.file(), hit.position() + random.nextInt(size));
      default ->
          new Mutation.FlipBit(
              hit.file(), 8 * (hit.position() + 8) + random.nextInt(8 * (size - 8)));
    };
  }

  /** The partition with the log dir's own files, and no coordinator to ask. */
  private static Path copy(Path logDir, Path to) throws IOException {
    Path replica = Files.createDirectories(to.resolve(FOO));
    for (Path folder : List.of(logDir, logDir.resolve(FOO))) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.copy(file, to.resolve(logDir.relativize(file)));
        }
      }
    }
    return replica;
  }

  private static List<Stored> batches(Path replica) throws IOException {
    List<Stored> batches = new ArrayList<>();
    for (SegmentFiles segment : PartitionDirectory.list(replica).orElseThrow().segments()) {
      try (ReadOnlyFile log = ReadOnlyFile.open(segment.log().path())) {
        SegmentCursor spans = new SegmentCursor();
        spans.open(log, segment.baseOffset());
        while (spans.next() == SpanKind.BATCH) {
          batches.add(
              new Stored(log.path().getFileName().toString(), spans.position(), spans.header()));
        }
      }
    }
    return batches;
  }

  /** Also behind an open transaction, which is gone if its only batch is. */
  private static Set<Long> committed(Path logDir) throws IOException {
    Set<Long> offsets = new TreeSet<>();
    ExportRequest request =
        new ExportRequest(
            List.of(logDir),
            Optional.of(FOO),
            IsolationLevel.READ_COMMITTED,
            true,
            0,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            List.of(),
            false,
            List.of());
    try (Export export =
        Export.open(request, (what, done, total) -> {}, new ArrayList<>()).orElseThrow()) {
      export.run(
          new RecordSink() {
            @Override
            public String take(RecordBatchHeader batch, RecordCursor record) {
              offsets.add(record.offset());
              return null;
            }

            @Override
            public boolean wantsMore() {
              return true;
            }
          });
    }
    return offsets;
  }

  private static Optional<SalvageReport> salvage(
      Path replica, Path out, List<List<Path>> beside, List<String> failures) throws IOException {
    return Salvage.run(
        new SalvageRequest(
            List.of(replica),
            Optional.of(FOO),
            out,
            beside,
            Optional.empty(),
            Map.of(),
            GivenConfig.NONE,
            0),
        new Written(Files.createDirectory(out)),
        (what, done, total) -> {},
        failures);
  }

  private static Map<?, ?> served(BrokerVersion version, Path logDir, boolean wasClean)
      throws Exception {
    Path second = Files.createDirectory(logDir.resolveSibling("second"));
    String meta = "version=1\nnode.id=1\ncluster.id=" + "Q".repeat(22) + "\ndirectory.id=";
    Files.writeString(logDir.resolve("meta.properties"), meta + "w".repeat(22));
    Files.writeString(second.resolve("meta.properties"), meta + "g".repeat(22));
    if (wasClean) {
      Files.writeString(
          logDir.resolve(".kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":1}");
    }
    Class<?> oracle = version.oracle("KafkaStart");
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(oracle.getClassLoader());
    try {
      return (Map<?, ?>)
          oracle
              .getMethod("serve", String.class, String.class, int.class, long.class)
              .invoke(null, logDir.toString(), second.toString(), 1, 0L);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  private static final class Written implements SalvageOutput, CleanedOutput {
    private final Path directory;
    private long baseOffset;

    Written(Path directory) {
      this.directory = directory;
    }

    @Override
    public CleanedOutput segments() {
      return this;
    }

    @Override
    public void write(String fileName, byte[] content) throws IOException {
      Files.write(
          directory.resolve(fileName),
          content,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }

    @Override
    public void write(LogFileName.Kind file, byte[] bytes, int at, int length) throws IOException {
      write(
          LogFileName.of(file, baseOffset).toString(), Arrays.copyOfRange(bytes, at, at + length));
    }

    @Override
    public Path complete(TopicPartition partition) {
      return directory;
    }

    @Override
    public void begin(long newBaseOffset) throws IOException {
      baseOffset = newBaseOffset;
      write(LogFileName.Kind.LOG, new byte[0], 0, 0);
      write(LogFileName.Kind.OFFSET_INDEX, new byte[0], 0, 0);
      write(LogFileName.Kind.TIME_INDEX, new byte[0], 0, 0);
    }

    @Override
    public void end(long lastModifiedMs) {}
  }
}
