package org.logdiff.analysis.command.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.command.salvage.Salvage;
import org.logdiff.analysis.command.salvage.SalvageOutput;
import org.logdiff.analysis.command.salvage.SalvageReport;
import org.logdiff.analysis.command.salvage.SalvageRequest;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A replica of each sample is damaged, salvaged, and served by Kafka's own LogManager; real
 * consumers and the capture's truth tell what it must serve. The versions take turns. {@code
 * -Dlogdiff.salvages=N} damages each sample N times, from {@code -Dlogdiff.seed=N} on, and has all
 * four versions serve each result.
 */
@Tag(Effort.SLOW)
class SalvageOracleTest {
  private static final String PROPERTY = "logdiff.salvages";
  private static final boolean IS_CAMPAIGN = System.getProperty(PROPERTY) != null;
  private static final long SEED = Long.getLong("logdiff.seed", 0);
  private static final String FOO = "foo-0";
  private static final String LOG_STARTS = "log-start-offset-checkpoint";

  @TempDir Path temporary;
  private final Map<String, Integer> counts = new TreeMap<>();

  private record Stored(String file, long position, RecordBatchHeader header) {}

  @Test
  void servesEachIntactCommittedRecordAndNoAbortedOne() throws Exception {
    List<String> wrong = new ArrayList<>();
    List<Sample> samples = Samples.all();
    long trials = (long) Integer.getInteger(PROPERTY, 1) * samples.size();
    for (long seed = SEED; seed < SEED + trials; seed++) {
      try (RamDirectory work = new RamDirectory()) {
        Trial trial = new Trial(samples.get((int) (seed % samples.size())), seed, work.path());
        try {
          trial.run();
        } catch (AssertionError | RuntimeException e) {
          wrong.add("\nseed %d, %s, %s: %s".formatted(seed, trial.sample, trial.done, e));
        }
      }
    }
    if (IS_CAMPAIGN) {
      System.out.println(trials + " damaged replicas: " + counts);
    }
    assertEquals(List.of(), wrong);
    assertTrue(counts.getOrDefault("refused", 0) <= trials / 3, counts::toString);
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  private final class Trial {
    private final Sample sample;
    private final long seed;
    private final Path work;
    private final Random random;
    private final List<String> done = new ArrayList<>();
    private String partition;

    Trial(Sample sample, long seed, Path work) {
      this.sample = sample;
      this.seed = seed;
      this.work = work;
      random = new Random(seed * 7919);
    }

    void run() throws Exception {
      Path broker = sample.broker("kafka1");
      partition =
          any(
              LogDirectory.list(broker).orElseThrow().partitions().stream()
                  .map(PartitionDirectoryName::name)
                  .filter(
                      name -> !name.startsWith("__") && !batches(broker.resolve(name)).isEmpty())
                  .toList());
      Path replica = copy(broker, partition, work.resolve("kafka1"));
      List<Stored> batches = batches(replica);
      Set<Long> expected = consumed();
      damage(replica, batches, expected);
      List<List<Path>> beside =
          random.nextInt(3) > 0
              ? List.of()
              : sample.brokers().stream()
                  .filter(other -> !other.equals(broker) && Files.exists(other.resolve(partition)))
                  .map(List::of)
                  .toList();
      done.add(partition + " beside " + beside.size());
      Path out = Files.createDirectory(work.resolve("salvaged")).resolve(partition);
      List<String> failures = new ArrayList<>();
      Optional<SalvageReport> salvaged = salvage(replica, out, beside, failures);
      if (salvaged.isEmpty()) {
        assertTrue(failures.get(0).startsWith("nothing proves how"), failures::toString);
        count("refused");
        return;
      }
      SalvageReport report = salvaged.get();
      // The steps replace the directory, and leave the log start offset where it is.
      if (Files.exists(broker.resolve(LOG_STARTS))) {
        Files.copy(broker.resolve(LOG_STARTS), out.resolveSibling(LOG_STARTS));
      }
      count(report.hasLoss() ? "with loss" : "without loss");
      assertTrue(
          report.logEndOffset() >= batches.get(batches.size() - 1).header().nextOffset()
              || report.holes().stream().anyMatch(hole -> !hole.isEndKnown())
              || report.notExamined().stream()
                  .anyMatch(note -> note.what().equals("how far the log went")),
          "the log end is lower without a word");
      assertTrue(
          report.errors().stream()
              .allMatch(error ->
                  error.matches(
                      "check: (hanging-transaction|lost-end-marker|marker-lost-on-all-replicas).*")),
          report.errors()::toString);
      if (!report.hasLoss() && !report.isOpen() && report.replacement().objections().isEmpty()) {
        assertEquals(
            exported(broker, partition, true), exported(out.getParent(), partition, true), "keys");
        if (!report.filled().isEmpty()) {
          count("filled");
        }
      }
      Set<Long> allowed = exported(broker, partition, false);
      if (!beside.isEmpty()) { // it may have what was superseded and compacted away here
        allowed.addAll(committedByTruth(report.logEndOffset()));
      }
      for (BrokerVersion version : BrokerVersion.tried()) {
        if (IS_CAMPAIGN
            || version
                == BrokerVersion.tried().get(Math.floorMod(seed, BrokerVersion.tried().size()))) {
          serve(version, out, report.logEndOffset(), expected, allowed);
        }
      }
    }

    private <T> T any(List<T> some) {
      return some.get(random.nextInt(some.size()));
    }

    /** Where no consumer was recorded, the export that the others hold to be right. */
    private Set<Long> consumed() throws IOException {
      for (String infix : List.of(partition + "-", partition.equals(FOO) ? "" : "none")) {
        Path file = sample.directory().resolve("consume-kafka1-" + infix + "read_committed.tsv");
        if (Files.exists(file)) {
          return Files.readAllLines(file).stream()
              .map(line -> Long.valueOf(line.split("\t", 2)[0]))
              .collect(Collectors.toCollection(TreeSet::new));
        }
      }
      return exported(request(sample.broker("kafka1"), partition, false, false));
    }

    /** All offsets but those that the capture wrote in a transaction that it did not commit. */
    private Set<Long> committedByTruth(long logEndOffset) throws IOException {
      JsonNode truth = new ObjectMapper().readTree(sample.truthJson().toFile());
      Set<String> committed = new HashSet<>(Set.of("null"));
      for (JsonNode transaction : truth.get("transactions")) {
        if (transaction.get("outcome").asString().equals("COMMIT")) {
          committed.add(transaction.get("name").asString());
        }
      }
      Set<Long> offsets = new TreeSet<>(LongStream.range(0, logEndOffset).boxed().toList());
      for (JsonNode record : truth.get("produced")) {
        if (record.get("partition").asString().equals(partition)
            && !committed.contains(record.get("transaction").asString())) {
          offsets.remove(record.get("offset").asLong());
        }
      }
      return offsets;
    }

    /** Up to three batches, markers above all, and then the files that could prove their loss. */
    private void damage(Path replica, List<Stored> batches, Set<Long> expected) throws IOException {
      List<Stored> left = new ArrayList<>(batches);
      for (int hits = any(List.of(1, 1, 2, 3)); hits > 0 && !left.isEmpty(); hits--) {
        List<Stored> markers = left.stream().filter(each -> each.header().isControl()).toList();
        Stored hit = any(markers.isEmpty() || random.nextInt(3) == 0 ? left : markers);
        Mutation mutation = mutation(hit, random);
        apply(mutation, replica);
        left.removeIf(batch ->
            batch.equals(hit)
                || (mutation instanceof Mutation.CutAt
                    && batch.file().equals(hit.file())
                    && batch.position() > hit.position()));
        Path index = replica.resolve(hit.file().replace(".log", ".txnindex"));
        if (Files.exists(index) && Files.size(index) > 0 && random.nextInt(3) == 0) {
          done.add("its transaction index");
          Files.write(index, new byte[random.nextBoolean() ? 0 : (int) Files.size(index)]);
        }
      }
      if (random.nextInt(4) == 0) {
        for (LogFile file : PartitionDirectory.list(replica).orElseThrow().producerSnapshots()) {
          apply(new Mutation.DropFile(file.path().getFileName().toString()), replica);
        }
      }
      expected.removeIf(at ->
          left.stream()
              .map(Stored::header)
              .noneMatch(batch -> batch.baseOffset() <= at && at <= batch.lastOffset()));
    }

    private void apply(Mutation mutation, Path replica) throws IOException {
      done.add(mutation.name());
      mutation.apply(replica);
    }

    private void serve(
        BrokerVersion version, Path out, long logEndOffset, Set<Long> expected, Set<Long> allowed)
        throws Exception {
      Path logDir = work.resolve(version.name()).resolve("data");
      copy(out.getParent(), partition, logDir);
      // Brokers with ZooKeeper wrote no id; a KRaft broker sets such a directory aside.
      Path id = logDir.resolve(partition).resolve("partition.metadata");
      if (!Files.exists(id)) {
        Files.writeString(id, "version: 0\ntopic_id: c0qhth5BTCiYb1kfZt6KVw");
      }
      Map<?, ?> served = served(version, logDir, random.nextBoolean());
      Set<Long> offsets = new TreeSet<>();
      Pattern.compile("\\d+")
          .matcher(String.valueOf(served.get("committed")))
          .results()
          .forEach(number -> offsets.add(Long.valueOf(number.group())));
      assertTrue(
          "starts".equals(served.get("broker"))
              && offsets.containsAll(expected)
              && allowed.containsAll(offsets)
              && String.valueOf(served.get(partition)).contains(".." + logEndOffset + " "),
          () -> version + ": " + served + ", not " + expected + " within " + allowed);
      count("served");
    }
  }

  @Test
  void fillsAHoleFromAReplicaThatEndsAlike() throws IOException {
    Sample sample = Samples.named("not-compacted");
    Path replica = copy(sample.broker("kafka1"), FOO, temporary.resolve("kafka1"));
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
    Path replica = copy(sample.broker("kafka2"), FOO, temporary.resolve("kafka2"));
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

  /** Broker 2 has kept aborted records at 2 to 4, which broker 1 had removed before its damage. */
  @Test
  void fillsNothingFromAReplicaThatHasMissedAMarker() throws IOException {
    Sample sample = Samples.named("stuck-lso-aborted-tv2-killed");
    Path replica = copy(sample.broker("kafka1"), FOO, temporary.resolve("kafka1"));
    Stored hit = batches(replica).get(2);
    new Mutation.ZeroRange(hit.file(), hit.position(), hit.header().sizeBytes()).apply(replica);
    List<List<Path>> beside =
        List.of(List.of(sample.broker("kafka2")), List.of(sample.broker("kafka3")));
    Path out = temporary.resolve(FOO);
    SalvageReport report = salvage(replica, out, beside, new ArrayList<>()).orElseThrow();
    assertEquals(Set.of("kafka2"), report.unusedReplicas().keySet());
    assertEquals(Map.of("kafka3", List.of(new OffsetRange(20, 20))), report.filled());
    assertEquals(List.of(), report.open());

    Path trusting = Files.createDirectory(temporary.resolve("trusting")).resolve(FOO);
    report = salvage(replica, trusting, beside.subList(1, 2), new ArrayList<>()).orElseThrow();
    assertTrue(report.notExamined().toString().contains("only a third replica"), report::toString);
  }

  /**
   * Bytes 0 to 7 are spared, and no cut is between two batches: in a compacted log a wrong offset
   * may fit a gap, and such a cut leaves one.
   */
  private static Mutation mutation(Stored hit, Random random) {
    int size = hit.header().sizeBytes();
    return switch (random.nextInt(4)) {
      case 0 -> new Mutation.ZeroRange(hit.file(), hit.position(), size);
      case 1 -> new Mutation.CutAt(hit.file(), hit.position() + 1 + random.nextInt(size - 1));
      default ->
          new Mutation.FlipBit(
              hit.file(), 8 * (hit.position() + 8) + random.nextInt(8 * (size - 8)));
    };
  }

  /** The partition with the log dir's own files, and no coordinator to ask. */
  private static Path copy(Path logDir, String partition, Path to) throws IOException {
    Path replica = Files.createDirectories(to.resolve(partition));
    for (Path folder : List.of(logDir, logDir.resolve(partition))) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.copy(file, to.resolve(logDir.relativize(file)));
        }
      }
    }
    return replica;
  }

  private static List<Stored> batches(Path replica) {
    List<Stored> batches = new ArrayList<>();
    try {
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
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return batches;
  }

  /** Also behind an open transaction, which is gone if its only batch is. */
  private static Set<Long> exported(Path directory, String partition, boolean isLatestOnly)
      throws IOException {
    return exported(request(directory, partition, true, isLatestOnly));
  }

  private static ExportRequest request(
      Path directory, String partition, boolean skipsOpen, boolean isLatestOnly) {
    return new ExportRequest(
        List.of(directory),
        Optional.of(partition),
        IsolationLevel.READ_COMMITTED,
        skipsOpen,
        0,
        Long.MAX_VALUE,
        Long.MIN_VALUE,
        Long.MAX_VALUE,
        List.of(),
        isLatestOnly,
        List.of(),
        OptionalLong.empty(),
        false,
        GivenConfig.NONE,
        BrokerNames.STORED);
  }

  private static Set<Long> exported(ExportRequest request) throws IOException {
    Set<Long> offsets = new TreeSet<>();
    try (Export export =
        Export.open(EvidenceView.shared(), request, (what, done, total) -> {}, new ArrayList<>())
            .orElseThrow()) {
      export.run(
          (batch, record) -> {
            offsets.add(record.offset());
            return null;
          },
          1);
    }
    return offsets;
  }

  private static Optional<SalvageReport> salvage(
      Path replica, Path out, List<List<Path>> beside, List<String> failures) throws IOException {
    return Salvage.run(
        EvidenceView.shared(),
        new SalvageRequest(
            List.of(replica),
            List.of(),
            Optional.empty(),
            out,
            beside,
            Optional.empty(),
            Map.of(),
            false,
            GivenConfig.NONE,
            0,
            BrokerNames.STORED),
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
