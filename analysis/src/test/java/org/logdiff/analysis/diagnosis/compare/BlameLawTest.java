package org.logdiff.analysis.diagnosis.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.ReplicaStates;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Whatever happens to one file of one replica of a healthy partition, the comparison blames no
 * other replica. More cases: {@code -Dlogdiff.damages=N}, from {@code -Dlogdiff.seed=N} on.
 */
class BlameLawTest {
  private static final int COUNT = Integer.getInteger("logdiff.damages", Effort.of(12, 600));
  private static final long SEED = Long.getLong("logdiff.seed", 0);
  private static final String PARTITION = "foo-0";
  private static final Set<ReplicaState> BLAMED =
      Set.of(ReplicaState.WRONG, ReplicaState.PROBABLY_WRONG, ReplicaState.ONLY_COPY);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "healthy",
        "healthy-after-outage",
        "healthy-transactions-tv0",
        "healthy-transactions-tv2",
        "not-compacted"
      })
  void noOtherReplicaIsBlamed(String name) throws IOException {
    List<String> wrong = new ArrayList<>();
    try (RamDirectory work = new RamDirectory()) {
      Sample sample = Samples.named(name).copyTo(work.path());
      List<Path> brokers = Stream.of("kafka1", "kafka2", "kafka3").map(sample::broker).toList();
      for (long seed = SEED; seed < SEED + COUNT; seed++) {
        Random random = new Random(new Random(seed).nextLong());
        Path broker = any(brokers, random);
        // Every second case compares only two replicas, so that no majority helps.
        List<Path> given = new ArrayList<>(brokers);
        if (random.nextBoolean()) {
          given.remove(any(brokers.stream().filter(each -> !each.equals(broker)).toList(), random));
        }
        boolean isOfHeader = random.nextInt(3) > 0;
        Path file = any(files(broker, isOfHeader), random);
        byte[] intact = Files.readAllBytes(file);
        String damage = isOfHeader ? ofHeader(file, random) : ofFile(file, random);
        List<String> blamed = blamed(given, broker.getFileName().toString());
        Files.write(file, intact);
        if (!blamed.isEmpty()) {
          wrong.add(
              "\nseed %d, %d replicas, %s %s: %s"
                  .formatted(seed, given.size(), work.path().relativize(file), damage, blamed));
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  /** The batch lands on one that only the other replicas still have, or in an earlier epoch. */
  @ParameterizedTest
  @CsvSource({
    "healthy-transactions-tv2, 193, 192",
    "healthy-transactions-tv2, 111, 84",
    "healthy-transactions-tv0, 219, 220",
    "healthy-after-outage, 23, 16",
    "healthy, 619, 618",
    "healthy, 635, 638"
  })
  void aMovedBatchIsDamageOfItsOwnReplica(String name, long from, long to) throws IOException {
    try (RamDirectory work = new RamDirectory()) {
      Sample sample = Samples.named(name).copyTo(work.path());
      Path log = sample.broker("kafka1").resolve(PARTITION + "/00000000000000000000.log");
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log));
      batches(bytes).stream()
          .filter(at -> bytes.getLong(at) == from)
          .forEach(at -> bytes.putLong(at, to));
      Files.write(log, bytes.array());
      assertEquals(
          List.of("damaged-batch on kafka1 at " + to),
          compare(Stream.of("kafka1", "kafka2", "kafka3").map(sample::broker).toList()).stream()
              .flatMap(report -> report.findings().stream())
              .map(each -> each.kind().id() + " on " + each.replica() + " at " + each.offset())
              .toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"healthy, 0 0, 128 0", "healthy-transactions-tv0, 3 268, 3 260"})
  void anEpochThatItsOwnLogContradictsBlamesNoOtherReplica(String name, String line, String changed)
      throws IOException {
    try (RamDirectory work = new RamDirectory()) {
      Sample sample = Samples.named(name).copyTo(work.path());
      Path file = sample.broker("kafka1").resolve(PARTITION + "/leader-epoch-checkpoint");
      assertTrue(Files.readString(file).contains(line));
      Files.writeString(file, Files.readString(file).replace(line, changed));
      assertEquals(
          List.of(), blamed(List.of(sample.broker("kafka1"), sample.broker("kafka2")), "kafka1"));
    }
  }

  private static List<PartitionReport> compare(List<Path> brokers) {
    return Comparison.run(
            ComparisonRequest.builder()
                .brokers(brokers.stream().map(List::of).toList())
                .partition(PARTITION)
                .threads(1)
                .memoryBytes(64 << 20)
                .listedFindings(100)
                .build(),
            Progress.NONE)
        .partitions();
  }

  private static List<String> blamed(List<Path> brokers, String damaged) {
    List<String> blamed = new ArrayList<>();
    for (PartitionReport report : compare(brokers)) {
      report.findings().stream()
          .filter(finding -> finding.severity() != Severity.INFO)
          .filter(finding -> finding.replica() != null && !finding.replica().equals(damaged))
          .forEach(finding -> blamed.add(finding.kind().id() + " on " + finding.replica()));
      ReplicaStates states =
          new ReplicaStates(
              report.findings(), report.notExamined(), report.background().placement());
      for (ReplicaState state : BLAMED) {
        states.names(report.replicas(), state).stream()
            .filter(replica -> !replica.equals(damaged))
            .forEach(replica -> blamed.add(replica + " is " + state));
      }
    }
    return blamed.stream().distinct().toList();
  }

  /** Changes one of the four fields that the checksum does not cover. */
  private static String ofHeader(Path log, Random random) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log));
    int at = any(batches(bytes), random);
    long offset = bytes.getLong(at);
    int step = any(List.of(-3, -2, -1, -1, 1, 1, 2, 3), random);
    int field = random.nextInt(10);
    switch (field) {
      case 0, 1, 2 -> bytes.putLong(at, offset + step);
      case 3, 4 -> bytes.putLong(at, offset ^ 1L << random.nextInt(random.nextBoolean() ? 8 : 64));
      case 5 -> bytes.putLong(at, offset + random.nextInt(61) - 30);
      case 6 -> bytes.putInt(at + 8, bytes.getInt(at + 8) ^ 1 << random.nextInt(12));
      case 7 -> bytes.putInt(at + 12, bytes.getInt(at + 12) + step);
      case 8 -> bytes.putInt(at + 12, bytes.getInt(at + 12) ^ 1 << random.nextInt(32));
      default -> bytes.put(at + 16, (byte) (bytes.get(at + 16) + step));
    }
    Files.write(log, bytes.array());
    return "batch %d: offset %d, length %d, epoch %d, magic %d"
        .formatted(
            offset,
            bytes.getLong(at),
            bytes.getInt(at + 8),
            bytes.getInt(at + 12),
            bytes.get(at + 16));
  }

  private static String ofFile(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int at = random.nextInt(bytes.length);
    int kind = random.nextInt(6);
    if (kind == 0) {
      Files.delete(file);
      return "removed";
    }
    if (kind == 1) {
      int size = random.nextBoolean() ? 0 : at;
      Files.write(file, Arrays.copyOf(bytes, size));
      return "cut to " + size;
    }
    if (kind > 2 && file.toString().endsWith("checkpoint")) {
      return ofNumber(file, new String(bytes, StandardCharsets.US_ASCII), random);
    }
    if (kind > 2 && file.toString().endsWith(".log")) {
      int from = any(batches(ByteBuffer.wrap(bytes)), random);
      int to = kind == 3 ? bytes.length : from + 12 + ByteBuffer.wrap(bytes).getInt(from + 8);
      Files.write(
          file,
          ByteBuffer.allocate(bytes.length - (to - from))
              .put(bytes, 0, from)
              .put(bytes, to, bytes.length - to)
              .array());
      return "without the batches from position " + from + " to " + to;
    }
    bytes[at] ^= (byte) (1 << random.nextInt(8));
    Files.write(file, bytes);
    return "a bit at position " + at;
  }

  private static String ofNumber(Path file, String text, Random random) throws IOException {
    MatchResult number = any(Pattern.compile("\\d+").matcher(text).results().toList(), random);
    long value = Long.parseLong(number.group()) ^ 1L << random.nextInt(8);
    String changed = text.substring(0, number.start()) + value + text.substring(number.end());
    Files.writeString(file, changed);
    return text.lines().toList() + " to " + changed.lines().toList();
  }

  private static List<Integer> batches(ByteBuffer log) {
    List<Integer> positions = new ArrayList<>();
    for (int at = 0;
        at + 17 <= log.limit() && log.getInt(at + 8) > 0;
        at += 12 + log.getInt(at + 8)) {
      positions.add(at);
    }
    return positions;
  }

  /**
   * Segments and checkpoints are listed several times, since the comparison relies on them most.
   */
  private static List<Path> files(Path broker, boolean onlyLogs) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> all =
        Stream.concat(Files.list(broker), Files.list(broker.resolve(PARTITION)))) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        boolean isLog = file.toString().endsWith(".log");
        if (isLog
            ? !batches(ByteBuffer.wrap(Files.readAllBytes(file))).isEmpty()
            : !onlyLogs && Files.size(file) > 0) {
          int weight = isLog ? 3 : file.toString().endsWith("checkpoint") ? 6 : 1;
          files.addAll(Collections.nCopies(weight, file));
        }
      }
    }
    return files;
  }

  private static <T> T any(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }
}
