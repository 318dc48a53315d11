package org.logdiff.analysis.diagnosis.check.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * The replay against the LogManager of each version, on changed log dirs. More of them: {@code
 * -Dlogdiff.starts=N}, from {@code -Dlogdiff.seed=N} on.
 */
@Tag(Effort.SLOW)
class StartOracleTest {
  private static final int COUNT = Integer.getInteger("logdiff.starts", 120);
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  /** In a message of magic 1 without a key. */
  private static final int OLD_VALUE_POSITION = 34;

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void predictsWhatKafkaDoes(BrokerVersion version) throws Exception {
    List<String> wrong = new ArrayList<>();
    Set<Object> outcomes = new HashSet<>();
    int unpredicted = 0;
    long first = SEED + (long) version.ordinal() * COUNT;
    for (long seed = first; seed < first + COUNT; seed++) {
      try (RamDirectory work = new RamDirectory()) {
        Path logDir = work.path().resolve("data");
        ChangedLogDir changed = new ChangedLogDir(seed, logDir);
        long atMs =
            Instant.parse(seed % 4 == 0 ? "2026-12-30T00:00:00Z" : "2026-12-02T00:00:00Z")
                .toEpochMilli();
        Optional<String> predicted = predicted(version, logDir, atMs);
        Map<?, ?> truth = started(version, logDir, changed.source, atMs);
        unpredicted += predicted.isEmpty() ? 1 : 0;
        outcomes.add(truth.get("broker"));
        String done = String.valueOf(truth.get(truth.containsKey("foo-0") ? "foo-0" : "broker"));
        if (predicted
            .filter(ours -> !ours.equals(done) && !ours.startsWith(done + " retention"))
            .isPresent()) {
          wrong.add(
              "\nseed " + seed + " " + changed.changes + ": " + predicted.get() + ", but " + truth);
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(unpredicted <= COUNT / 20, unpredicted + " were not predicted");
    assertEquals(Set.of("starts", "ends", "offline"), outcomes);
  }

  /** Each message of magic 1 in turn has no gzip stream, under a checksum that fits. */
  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void predictsWhatOldMessagesDoThatCannotBeDecompressed(BrokerVersion version) throws Exception {
    Path source = Samples.named("healthy").broker("kafka2");
    Path old = Samples.named("lost-tombstone-magic1-gzip").broker("kafka2").resolve("foo-0");
    List<String> ours = new ArrayList<>();
    List<String> kafkas = new ArrayList<>();
    for (Path log : ChangedLogDir.files(old.getParent(), ".log")) {
      for (int at : oldMessages(Files.readAllBytes(log))) {
        for (boolean wasClean : List.of(true, false)) {
          try (RamDirectory work = new RamDirectory()) {
            Path logDir = work.path().resolve("data");
            Path partition = Files.createDirectories(logDir.resolve("foo-0"));
            for (Path file : ChangedLogDir.files(old.getParent(), "")) {
              if (file.startsWith(old)) {
                Files.copy(file, partition.resolve(file.getFileName()));
              }
            }
            Files.copy(
                source.resolve(MetaProperties.FILE_NAME), logDir.resolve(MetaProperties.FILE_NAME));
            Files.write(partition.resolve(log.getFileName()), garbled(Files.readAllBytes(log), at));
            if (wasClean) {
              Files.createFile(logDir.resolve(CleanShutdownMarker.FILE_NAME));
            }
            String change = log.getFileName() + " at " + at + ", clean " + wasClean + ": ";
            ours.add(change + predicted(version, logDir, 0).orElseThrow());
            Map<?, ?> truth = started(version, logDir, source, 0);
            kafkas.add(change + truth.get(truth.containsKey("foo-0") ? "foo-0" : "broker"));
          }
        }
      }
    }
    assertEquals(String.join("\n", kafkas), String.join("\n", ours));
    assertEquals(
        version.profile == CleanerProfile.V3_9 ? Set.of(false) : Set.of(false, true),
        kafkas.stream().map(done -> done.endsWith("ends")).collect(Collectors.toSet()),
        kafkas::toString);
  }

  /** The positions of the first and the last message of a file. */
  private static Set<Integer> oldMessages(byte[] bytes) {
    TreeSet<Integer> positions = new TreeSet<>();
    for (int at = 0; at < bytes.length; at = end(bytes, at)) {
      positions.add(at);
    }
    return positions.isEmpty()
        ? positions
        : new TreeSet<>(List.of(positions.first(), positions.last()));
  }

  private static int end(byte[] bytes, int at) {
    return at
        + RecordBatchHeader.LOG_OVERHEAD_BYTES
        + ByteBuffer.wrap(bytes).getInt(at + Long.BYTES);
  }

  private static byte[] garbled(byte[] bytes, int at) {
    int magic = at + RecordBatchHeader.MAGIC_POSITION;
    bytes[at + OLD_VALUE_POSITION] ^= 1;
    CRC32 crc = new CRC32();
    crc.update(bytes, magic, end(bytes, at) - magic);
    return ByteBuffer.wrap(bytes).putInt(magic - Integer.BYTES, (int) crc.getValue()).array();
  }

  /** In the oracle's words; empty where the replay says that it cannot tell. */
  private static Optional<String> predicted(BrokerVersion version, Path logDir, long atMs)
      throws IOException {
    LogDirStart start =
        new LogDirStart(
            LogDirectory.list(logDir).orElseThrow(),
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of()));
    LoadedLog log =
        start.load(
            start.partitions().get(0),
            start.wasClean(),
            new PartitionStart(
                start.meta(),
                ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of()),
                GivenConfig.NONE,
                topic -> false,
                atMs,
                version.profile));
    List<Hazard.Result> results =
        Stream.concat(start.ownHazards().stream(), log.hazards().stream())
            .map(hazard -> hazard.cause().result())
            .toList();
    if (results.contains(Hazard.Result.NOT_REPLAYED)
        || log.hazards().stream()
            .anyMatch(hazard -> hazard.cause() == Hazard.Cause.REPEATED_TRANSACTIONS)) {
      return Optional.empty();
    }
    if (results.contains(Hazard.Result.PROCESS_ENDS)) {
      return Optional.of("ends");
    }
    if (results.contains(Hazard.Result.LOG_DIR_OFFLINE)) {
      return Optional.of("offline");
    }
    List<String> kept =
        log.segments().stream()
            .filter(segment -> segment.fate() != LoadedLog.Fate.DELETED)
            .map(segment -> segment.baseOffset() + ":" + segment.keptBytes())
            .toList();
    return Optional.of(
        log.use() == LoadedLog.Use.RENAMED_TO_STRAY
            ? "stray"
            : "%d..%d %s retention %d"
                .formatted(
                    log.logStartOffset(),
                    log.logEndOffset(),
                    kept.isEmpty() ? List.of(log.logEndOffset() + ":0") : kept,
                    log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count()));
  }

  private static Map<?, ?> started(BrokerVersion version, Path logDir, Path source, long atMs)
      throws Exception {
    Path second = Files.createDirectory(logDir.resolveSibling("second"));
    Files.writeString(
        second.resolve(MetaProperties.FILE_NAME),
        Files.readString(source.resolve(MetaProperties.FILE_NAME))
            .replaceAll("directory.id=.*", "directory.id=" + "Q".repeat(22)));
    Class<?> oracle = version.oracle("KafkaStart");
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(oracle.getClassLoader());
    try {
      return (Map<?, ?>)
          oracle
              .getMethod("run", String.class, String.class, int.class, long.class)
              .invoke(null, logDir.toString(), second.toString(), 2, atMs);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}
