package org.logdiff.analysis.command.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.command.usage.RandomLog.HOUR_MS;
import static org.logdiff.analysis.command.usage.RandomLog.NOW_MS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.CleaningReplay;
import org.logdiff.analysis.CleaningRequest;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Compaction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Expiry;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * What usage says will go, and when, against the retention and the cleaner of four versions of
 * Kafka on copies; and its remedies, carried out there. More random logs: {@code
 * -Dlogdiff.usages=N} for each version, from {@code -Dlogdiff.seed=N} on; then every version also
 * takes every broker of every sample.
 */
@Tag(Effort.SLOW)
class UsageOracleTest {
  private static final String PROPERTY = "logdiff.usages";
  private static final int LOGS = Integer.getInteger(PROPERTY, 25);
  private static final long SEED = Long.getLong("logdiff.seed", 0);
  private static final int ENOUGH_TO_MEET_ALL = 1000;
  private static final String EXPIRED_BY_CLEAN = "clean names expired records";
  private static final long FAR_MS = 4_000_000_000_000L;
  private static final TopicPartition FOO = new TopicPartition("foo", 0);

  private final Set<Object> met = new HashSet<>();
  private BrokerVersion version;
  private Path logDir;
  private TopicPartition partition;
  private Map<String, String> settings;
  private long atMs;
  private long uploadedEndOffset;
  private String where;

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void randomLogs(BrokerVersion kafka) throws Exception {
    version = kafka;
    partition = FOO;
    atMs = NOW_MS;
    for (int i = 0; i < LOGS; i++) {
      long seed = SEED + (long) version.ordinal() * LOGS + i;
      SplittableRandom random = new SplittableRandom(seed);
      try (RamDirectory scratch = new RamDirectory()) {
        RandomLog log = new RandomLog(random, scratch.path());
        logDir = log.logDir;
        uploadedEndOffset = log.uploadedEndOffset;
        settings = settings(random, HOUR_MS, true);
        where = "seed " + seed + " " + settings;
        UsageReport report = usage(true);
        DirectoryUsage usage = compare(report, true);
        carryOut(report.plan(), usage);
        if (usage.compaction().isPresent() && !log.hasOpenTransaction) {
          supersededIsWhatAPassOverAllFrees(usage.compaction().get().records().orElseThrow());
        }
      }
    }
    if (LOGS >= ENOUGH_TO_MEET_ALL) {
      Set<Object> missing =
          new HashSet<>(
              List.of(
                  Kind.FUTURE_TIMESTAMP,
                  Kind.NEWER_SEGMENT_FIRST,
                  Kind.SEGMENT_NOT_EXPIRED,
                  Kind.ACTIVE_SEGMENT,
                  Kind.RETENTION_CHECK,
                  Kind.NO_RETENTION,
                  Kind.RETENTION_IGNORED,
                  Kind.OPEN_TRANSACTION,
                  Kind.DIRTY_RATIO,
                  Kind.COMPACTION_LAG,
                  Kind.NEXT_PASS,
                  Kind.OFFSET_MAP_FULL,
                  Kind.UNFINISHED_UPLOAD,
                  Kind.NOT_UPLOADED,
                  SpaceAction.DELETE_RECORDS,
                  SpaceAction.LIMIT_LOCAL_BYTES,
                  SpaceAction.RESUME_UPLOADS,
                  SpaceAction.ENABLE_DELETION,
                  SpaceAction.LOWER_DIRTY_RATIO,
                  SpaceAction.DROP_COMPACTION_LAG,
                  SpaceAction.ENLARGE_OFFSET_MAP));
      missing.removeAll(met);
      assertEquals(Set.of(), missing);
    }
  }

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void samples(BrokerVersion kafka) throws Exception {
    version = kafka;
    boolean takesAll = System.getProperty(PROPERTY) != null;
    List<Sample> samples = Samples.all();
    for (int i = 0; i < samples.size(); i++) {
      if (!takesAll && i % BrokerVersion.values().length != version.ordinal()) {
        continue;
      }
      SplittableRandom random = new SplittableRandom(SEED + 4L * i + version.ordinal());
      try (RamDirectory scratch = new RamDirectory()) {
        List<Path> brokers = samples.get(i).copyTo(scratch.path()).brokers();
        for (Path broker :
            takesAll ? brokers : List.of(brokers.get(random.nextInt(brokers.size())))) {
          logDir = broker;
          if (random.nextBoolean()) {
            Files.deleteIfExists(broker.resolve("cleaner-offset-checkpoint"));
          }
          compareAllPartitions(samples.get(i).name(), random);
        }
      }
    }
    assertTrue(
        met.containsAll(List.of(Kind.RETENTION_CHECK, Kind.NEXT_PASS, EXPIRED_BY_CLEAN)),
        met::toString);
  }

  private void compareAllPartitions(String sample, SplittableRandom random) throws Exception {
    for (PartitionDirectoryName name : LogDirectory.list(logDir).orElseThrow().partitions()) {
      if (name.state() == PartitionDirectoryName.State.CURRENT
          && !name.name().startsWith("__cluster_metadata")) {
        partition = name.partition();
        List<SegmentFiles> segments =
            PartitionDirectory.list(logDir.resolve(name.name())).orElseThrow().segments();
        atMs = segments.get(segments.size() - 1).log().entry().lastModifiedMs();
        settings = settings(random, 1000, false);
        where = sample + "/" + logDir.getFileName() + "/" + name + " " + settings;
        // Another library compresses a rewritten batch to another size.
        compare(
            usage(true),
            sample.startsWith("lost-abort")
                || sample.startsWith("stuck")
                || name.name().startsWith("__"));
      }
    }
  }

  private static Map<String, String> settings(
      SplittableRandom random, long unitMs, boolean mayBeTiered) {
    Map<String, String> settings = new TreeMap<>();
    String policy = any(random, "delete", "delete", "compact", "compact", "compact,delete");
    settings.put("cleanup.policy", policy);
    settings.put("retention.ms", any(random, -1, unitMs, 3 * unitMs, 7 * unitMs, 20 * unitMs));
    settings.put("retention.bytes", any(random, -1, -1, -1, 0, 900, 3000));
    settings.put("min.cleanable.dirty.ratio", any(random, 0.0, 0.3, 0.5, 0.9));
    settings.put("min.compaction.lag.ms", any(random, 0, 0, 2 * unitMs, 6 * unitMs));
    settings.put(
        "max.compaction.lag.ms",
        any(random, Long.MAX_VALUE, Long.MAX_VALUE, 8 * unitMs, 15 * unitMs));
    settings.put("delete.retention.ms", any(random, 0, unitMs));
    settings.put("segment.bytes", any(random, 1 << 20, 2000));
    settings.put("segment.index.bytes", "65536");
    settings.put("index.interval.bytes", "200");
    settings.put(KafkaLog.MAP_BYTES, any(random, 24 * 4096, 24 * 4096, 24 * 6));
    boolean isTiered = mayBeTiered && policy.equals("delete") && random.nextBoolean();
    settings.put("remote.storage.enable", Boolean.toString(isTiered));
    if (isTiered) {
      settings.put("local.retention.ms", any(random, -2, unitMs));
      settings.put("local.retention.bytes", any(random, -2, -2, 0));
    }
    return settings;
  }

  private static String any(SplittableRandom random, Object... choices) {
    return choices[random.nextInt(choices.length)].toString();
  }

  private UsageReport usage(boolean isDeep) throws InvalidConfigException {
    List<String> given =
        new ArrayList<>(settings.entrySet().stream().map(Object::toString).toList());
    given.addAll(
        List.of(
            "producer.id.expiration.ms=86400000",
            "log.cleaner.threads=1",
            "log.cleaner.io.buffer.load.factor=0.9"));
    UsageReport report =
        Usage.of(
            EvidenceView.shared(),
            new UsageRequest(
                List.of(List.of(logDir)),
                List.of(),
                new PartitionSelection(List.of(partition.toString()), List.of()),
                GivenConfig.of(given),
                OptionalLong.of(atMs),
                atMs,
                isDeep,
                false,
                BrokerNames.STORED),
            (step, done, total) -> {});
    assertEquals(List.of(), report.failures(), where);
    return report;
  }

  private KafkaLog kafka(Map<String, String> changed, KafkaLog.Change change) throws Exception {
    Map<String, String> all = new HashMap<>(settings);
    changed.forEach((name, value) -> all.put(name, value.replaceAll("[\\[\\]]", "")));
    return new KafkaLog(version, logDir, partition, all, atMs, change);
  }

  private DirectoryUsage compare(UsageReport report, boolean comparesSizes) throws Exception {
    DirectoryUsage usage =
        report.directories().stream()
            .filter(each -> each.expiry().isPresent())
            .findFirst()
            .orElseThrow();
    usage.obstacles().forEach(obstacle -> met.add(obstacle.kind()));
    Expiry expiry = usage.expiry().orElseThrow();
    assertTrue(
        expiry.beyondBytes() <= expiry.dueBytes()
            || usage.obstacles().stream().anyMatch(each -> each.kind() != Kind.RETENTION_CHECK),
        where + ": no reason");
    try (KafkaLog kafka = kafka(Map.of(), copy -> {})) {
      retentionGoesAsSaid(kafka, expiry);
    }
    if (usage.compaction().isPresent()) {
      cleanNamesWhatRetentionDeletes();
      try (KafkaLog kafka = kafka(Map.of(), copy -> {})) {
        cleanerGoesAsSaid(kafka, usage, comparesSizes);
      }
      if (usage.obstacle(Kind.DAMAGED_BATCH).isEmpty()) {
        assertEquals(
            usage.compaction().get().nextPassMs(),
            usage(false).directories().stream()
                .flatMap(each -> each.compaction().stream())
                .findFirst()
                .orElseThrow()
                .nextPassMs(),
            where + ": by headers");
      }
    }
    return usage;
  }

  private void cleanNamesWhatRetentionDeletes() throws Exception {
    CleaningReport report =
        CleaningReplay.run(
            new CleaningRequest(
                List.of(logDir),
                Optional.of(partition.toString()),
                atMs,
                1,
                Optional.empty(),
                GivenConfig.of(settings.entrySet().stream().map(Object::toString).toList()),
                0,
                OptionalLong.empty(),
                false),
            new CleaningReplay.Outputs() {
              @Override
              public CleanedOutput of(int pass, boolean isLast) {
                return CleanedOutput.NOWHERE;
              }

              @Override
              public Path directory(int pass) {
                throw new AssertionError("there is only one pass");
              }
            },
            (step, done, total) -> {});
    long start = report.replica().orElseThrow().logStartOffset();
    try (KafkaLog kafka = kafka(Map.of(), copy -> {})) {
      kafka.retain(atMs, uploadedEndOffset);
      assertEquals(
          Math.max(start, kafka.firstSegmentOffset(partition)),
          report.expiredBelowOffset().orElse(start),
          where + ": the log start by clean");
    }
    report.expiredBelowOffset().ifPresent(any -> met.add(EXPIRED_BY_CLEAN));
  }

  private void retentionGoesAsSaid(KafkaLog kafka, Expiry expiry) throws Exception {
    assertEquals(expiry.dueBytes(), kafka.retain(atMs, uploadedEndOffset), where + ": now");
    long nextMs = expiry.nextMs().orElse(FAR_MS);
    assertEquals(0, kafka.retain(nextMs - 1, uploadedEndOffset), where + ": before the next");
    assertEquals(expiry.nextBytes(), kafka.retain(nextMs, uploadedEndOffset), where + ": the next");
    long emptyMs = expiry.emptyMs().orElse(FAR_MS);
    if (emptyMs > nextMs) {
      kafka.retain(emptyMs - 1, uploadedEndOffset);
      assertNotEquals(0, kafka.sizeBytes(), where + ": before it is empty");
      kafka.retain(emptyMs, uploadedEndOffset);
    }
    assertEquals(expiry.emptyMs().isPresent(), kafka.sizeBytes() == 0, where + ": in the end");
  }

  private void cleanerGoesAsSaid(KafkaLog kafka, DirectoryUsage usage, boolean comparesSizes)
      throws Exception {
    Compaction compaction = usage.compaction().orElseThrow();
    if (usage.obstacle(Kind.DAMAGED_BATCH).isPresent()) {
      assertThrows(RuntimeException.class, () -> kafka.clean(atMs), where);
      return;
    }
    // A cleaner that has stopped is one that, running, would make a pass.
    long passMs =
        usage.obstacle(Kind.STALLED_CLEANER).isPresent()
            ? atMs
            : compaction.nextPassMs().orElse(FAR_MS);
    long before = kafka.sizeBytes();
    if (passMs > atMs) {
      assertEquals(-1, kafka.clean(atMs), where + ": now");
      assertEquals(-1, kafka.clean(passMs - 1), where + ": before the next pass");
    }
    long checkpoint = kafka.clean(passMs);
    assertEquals(passMs != FAR_MS, checkpoint >= 0, where + ": the next pass");
    usage
        .obstacle(Kind.OFFSET_MAP_FULL)
        .ifPresent(full -> assertEquals(full.offset().getAsLong(), checkpoint, where));
    usage
        .obstacle(Kind.OPEN_TRANSACTION)
        .ifPresent(open -> assertTrue(checkpoint <= open.offset().getAsLong(), where));
    if (passMs == atMs && comparesSizes) {
      assertEquals(
          compaction.records().orElseThrow().nextPassFreesBytes(),
          Math.max(0, before - kafka.sizeBytes()),
          where + ": freed");
    }
  }

  private void supersededIsWhatAPassOverAllFrees(DirectoryUsage.Records records) throws Exception {
    Map<String, String> unhindered =
        Map.of(
            "min.cleanable.dirty.ratio",
            "0",
            "min.compaction.lag.ms",
            "0",
            KafkaLog.MAP_BYTES,
            "98304");
    try (KafkaLog kafka = kafka(unhindered, UsageOracleTest::rollAndForget)) {
      long before = kafka.sizeBytes();
      kafka.clean(atMs);
      assertEquals(
          records.supersededBytes(),
          Math.max(0, before - kafka.sizeBytes()),
          where + ": superseded");
    }
  }

  private static void rollAndForget(Path copy) throws IOException {
    Files.delete(copy.resolve("cleaner-offset-checkpoint"));
    long end =
        Long.parseLong(
            Files.readString(copy.resolve("replication-offset-checkpoint"))
                .strip()
                .replaceAll("(?s).* ", ""));
    Path active = copy.resolve("foo-0/%020d.log".formatted(end));
    if (!Files.exists(active)) {
      Files.createFile(active);
      // Kafka builds the indexes anew, as it does for a segment that it closes.
      for (SegmentFiles segment :
          PartitionDirectory.list(active.getParent()).orElseThrow().segments()) {
        if (segment.offsetIndex().isPresent()) {
          Files.delete(segment.offsetIndex().get().path());
        }
      }
    }
  }

  private void carryOut(Plan plan, DirectoryUsage usage) throws Exception {
    long dueBytes = usage.expiry().orElseThrow().dueBytes();
    for (Action action : plan.actions()) {
      Relief relief = action.targets().get(0).relief();
      String what = where + ": " + action + " " + relief;
      met.add(action.type());
      if (action.type() == SpaceAction.DELETE_RECORDS) {
        try (KafkaLog kafka =
            kafka(
                Map.of(),
                copy ->
                    Files.writeString(
                        copy.resolve("log-start-offset-checkpoint"),
                        "0\n1\nfoo 0 " + relief.offset() + "\n"))) {
          assertEquals(dueBytes + relief.bytes(), kafka.retain(atMs, 0), what);
        }
      } else if (action.type() == SpaceAction.ENABLE_DELETION) {
        try (KafkaLog kafka = kafka(relief.settings(), copy -> {})) {
          assertEquals(relief.bytes(), kafka.retain(atMs, 0), what);
        }
      } else if (action.type() == SpaceAction.LIMIT_LOCAL_BYTES
          || action.type() == SpaceAction.RESUME_UPLOADS) {
        try (KafkaLog kafka = kafka(relief.settings(), copy -> {})) {
          assertTrue(kafka.retain(atMs, Long.MAX_VALUE) >= relief.bytes(), what);
        }
      } else if (action.type() == SpaceAction.LOWER_DIRTY_RATIO
          || action.type() == SpaceAction.DROP_COMPACTION_LAG
          || action.type() == SpaceAction.ENLARGE_OFFSET_MAP) {
        compactsFurther(action, relief, usage, what);
      }
    }
  }

  private void compactsFurther(Action action, Relief relief, DirectoryUsage usage, String what)
      throws Exception {
    Kind cause =
        action.type() == SpaceAction.LOWER_DIRTY_RATIO
            ? Kind.DIRTY_RATIO
            : action.type() == SpaceAction.DROP_COMPACTION_LAG
                ? Kind.COMPACTION_LAG
                : Kind.OFFSET_MAP_FULL;
    Map<String, String> changed = new HashMap<>(relief.settings());
    if (cause == Kind.COMPACTION_LAG) {
      changed.putAll(
          Map.of(
              "min.cleanable.dirty.ratio",
              "0",
              KafkaLog.MAP_BYTES,
              "98304")); // which may be the next obstacles
    }
    try (KafkaLog kafka = kafka(changed, copy -> {})) {
      long checkpoint = kafka.clean(atMs);
      long stoodAt = usage.obstacle(cause).orElseThrow().offset().getAsLong();
      assertTrue(
          checkpoint > stoodAt
              || (cause == Kind.COMPACTION_LAG
                  && usage.obstacle(Kind.OPEN_TRANSACTION).isPresent()),
          what);
    }
  }

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void theCleanerFailsWhereUsageNamesDamage(BrokerVersion kafka) throws Exception {
    version = kafka;
    partition = FOO;
    atMs = NOW_MS;
    where = "damage";
    settings = settings(new SplittableRandom(0), HOUR_MS, false);
    settings.putAll(
        Map.of(
            "cleanup.policy",
            "compact",
            "min.cleanable.dirty.ratio",
            "0",
            "min.compaction.lag.ms",
            "0"));
    try (RamDirectory scratch = new RamDirectory()) {
      logDir = Samples.named("lost-tombstone").copyTo(scratch.path()).broker("kafka1");
      Files.delete(logDir.resolve("cleaner-offset-checkpoint"));
      Path first = logDir.resolve("foo-0/" + "0".repeat(20) + ".log");
      byte[] intact = Files.readAllBytes(first);
      byte[] damaged = intact.clone();
      damaged[RecordBatchHeader.MAGIC_POSITION] = 9;
      Files.write(first, damaged);
      assertTrue(compare(usage(true), true).obstacle(Kind.DAMAGED_BATCH).isPresent());

      Files.write(first, intact);
      assertTrue(compare(usage(true), true).obstacle(Kind.NEXT_PASS).isPresent());
    }
  }
}
