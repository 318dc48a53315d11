package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.HistoryGenerator;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Forecasts each record of a log, and then lets Kafka's own cleaner make a pass at each forecast
 * time, and one millisecond earlier. {@code -Dlogdiff.forecasts=N} tries N histories for each
 * version.
 */
@Tag(Effort.SLOW)
class ForecastOracleTest {
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);
  private static final int HISTORIES =
      Integer.getInteger("logdiff.forecasts", Effort.whole(12, 200));
  private static final long RETENTION_MS = 1000;
  private static final Set<Fate> KEPT =
      EnumSet.of(Fate.KEPT_AS_LATEST, Fate.KEPT_AS_CONTROL, Fate.KEPT_BY_OPEN_TRANSACTION);
  private static final Set<Fate> REMOVED =
      EnumSet.of(
          Fate.WILL_BE_REPLACED,
          Fate.WILL_GO_AS_ABORTED,
          Fate.WILL_GO_WITHOUT_KEY,
          Fate.WILL_EXPIRE,
          Fate.WILL_GET_HORIZON,
          Fate.WILL_EXPIRE_OR_BE_REPLACED);

  private final Map<Fate, Integer> met = new EnumMap<>(Fate.class);

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void kafkasCleanerDoesWhatWasForecast(BrokerVersion version) throws Exception {
    int versions = BrokerVersion.values().length;
    List<Sample> samples =
        new ArrayList<>(Effort.wholeOneIn(versions, version.ordinal(), Samples.all()));
    // Few logs have a delete horizon or aborted records left, and each version is to meet both.
    samples.add(Samples.named("last-surviving-stamped-tombstone"));
    samples.add(Samples.named("lost-commit-marker-tv2-killed"));
    for (Sample sample : samples) {
      for (Path broker : sample.brokers()) {
        Path replica = broker.resolve(PARTITION.toString());
        if (Files.isDirectory(replica)
            && sample.name().matches("(lost|stuck|last|vanished)-(?!.*magic).*")) {
          long nowMs =
              Files.getLastModifiedTime(CapturedLogsOracleTest.lastLog(replica)).toMillis();
          check(version, broker.toString(), broker, config(0), nowMs);
        }
      }
    }
    for (long i = 0; i < HISTORIES; i++) {
      long seed = Long.getLong("logdiff.seed", 1) + i * versions + version.ordinal();
      Aftermath aftermath =
          HistoryGenerator.generate(HistoryOptions.small().withTransactions(), seed).replay();
      try (RamDirectory directory = new RamDirectory()) {
        for (Path broker : ReplicaWriter.write(aftermath, directory.path())) {
          check(
              version,
              "seed " + seed + ", " + broker.getFileName(),
              broker,
              config(i % 3 == 0 ? 300 : 0),
              aftermath.nowMs());
        }
      }
    }
    System.out.println(version + " " + met);
    assertTrue(
        met.keySet()
            .containsAll(
                List.of(
                    Fate.KEPT_AS_LATEST,
                    Fate.KEPT_WITH_DATA,
                    Fate.KEPT_BY_OPEN_TRANSACTION,
                    Fate.WILL_BE_REPLACED,
                    Fate.WILL_GO_AS_ABORTED,
                    Fate.WILL_EXPIRE,
                    Fate.WILL_GET_HORIZON)),
        met::toString);
  }

  private void check(
      BrokerVersion version, String name, Path broker, CleanerConfig config, long nowMs)
      throws IOException {
    try (Replica replica = ComparedPasses.open(broker, PARTITION);
        BrokersCopy asItIs = new BrokersCopy(version, broker, PARTITION, config);
        BrokersCopy rolled = new BrokersCopy(version, broker, PARTITION, config)) {
      LogState stored = LogStateReader.read(replica, config, nowMs);
      SortedSet<Long> offsets = new TreeSet<>(asItIs.offsets()).tailSet(stored.logStartOffset());
      Map<Long, Forecast> unrolled =
          new RecordForecasts(stored, config, nowMs).of(offsets, bytes -> {});
      checkNothingGoesEarly(name, unrolled, asItIs.pass(nowMs), nowMs, true);

      LogState supposed = LogStateReader.supposingPass(stored);
      Map<Long, Forecast> forecasts =
          new RecordForecasts(supposed, config, nowMs).of(offsets, bytes -> {});
      forecasts.values().forEach(each -> met.merge(each.ruling().fate(), 1, Integer::sum));
      // An open transaction or a lag can keep the new record from making a pass due.
      boolean isStable = stored.lastStableOffset() == stored.logEndOffset();
      SortedSet<Long> times = times(forecasts, nowMs);
      for (long atMs : times) {
        rolled.writeAndRoll(atMs);
        Set<Long> left = rolled.pass(atMs);
        checkNothingGoesEarly(name, forecasts, left, atMs, atMs == nowMs);
        if (config.minCompactionLagMs() == 0
            ? isStable || atMs == nowMs
            : isStable && atMs == times.last()) {
          checkNothingStaysLonger(name, forecasts, left, atMs);
        }
        if (atMs == nowMs) {
          assertEquals(
              offsets.stream().filter(offset -> !left.contains(offset)).toList(),
              removedByReplay(version, supposed, config, nowMs),
              name);
        }
      }
    }
  }

  private static SortedSet<Long> times(Map<Long, Forecast> forecasts, long nowMs) {
    TreeSet<Long> times = new TreeSet<>(List.of(nowMs));
    forecasts.values().stream()
        .map(each -> each.ruling().notBeforeMs())
        .filter(ms -> ms != null && ms > nowMs)
        .forEach(ms -> times.addAll(List.of(ms - 1, ms)));
    times.add(times.last() + 2 * RETENTION_MS);
    times.add(times.last() + Duration.ofDays(400).toMillis());
    return times;
  }

  private static void checkNothingGoesEarly(
      String name, Map<Long, Forecast> forecasts, Set<Long> left, long atMs, boolean isFirstPass) {
    forecasts.forEach((offset, forecast) -> {
      OffsetRuling ruling = forecast.ruling();
      boolean stays =
          KEPT.contains(ruling.fate())
              || ruling.waitsForRoll()
              || isBefore(atMs, ruling)
              || (isFirstPass
                  && (ruling.fate() == Fate.KEPT_WITH_DATA
                      || ruling.fate() == Fate.WILL_GET_HORIZON));
      assertTrue(
          forecast.isPresent() && (!stays || left.contains(offset)),
          () -> name + ": offset " + offset + " is gone at " + atMs + ": " + forecast);
    });
  }

  private static void checkNothingStaysLonger(
      String name, Map<Long, Forecast> forecasts, Set<Long> left, long atMs) {
    forecasts.forEach((offset, forecast) ->
        assertFalse(
            REMOVED.contains(forecast.ruling().fate())
                && !isBefore(atMs, forecast.ruling())
                && left.contains(offset),
            () -> name + ": offset " + offset + " is left at " + atMs + ": " + forecast));
  }

  private static boolean isBefore(long atMs, OffsetRuling ruling) {
    return ruling.notBeforeMs() != null && atMs < ruling.notBeforeMs();
  }

  private static List<Long> removedByReplay(
      BrokerVersion version, LogState log, CleanerConfig config, long nowMs) throws IOException {
    ListingListener decisions = new ListingListener(Integer.MAX_VALUE, OptionalLong.empty());
    new CleanerReplay(config, version.profile, bytes -> {})
        .pass(log, nowMs, decisions, CleanedOutput.NOWHERE);
    return decisions.batches().stream()
        .flatMap(batch -> batch.records().stream())
        .filter(record -> !record.row().keeps() && record.offset() >= log.logStartOffset())
        .map(ListedBatch.ListedRecord::offset)
        .toList();
  }

  private static CleanerConfig config(long lagMs) {
    return new CleanerConfig(
        true,
        RETENTION_MS,
        0,
        lagMs,
        Long.MAX_VALUE,
        1 << 20,
        65536,
        4096,
        86_400_000L,
        4096L * CleanerConfig.BYTES_PER_SLOT,
        0.9,
        RecordLimit.NONE.bytes());
  }
}
