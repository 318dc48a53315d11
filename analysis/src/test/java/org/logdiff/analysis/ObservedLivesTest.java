package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.fetched.ObservedHistory;
import org.logdiff.analysis.fetched.ObservedPeriod;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.TopicPartition;

/**
 * Compares the model's histories without their metadata log, but with what runs would have seen of
 * it at some times. {@code -Dlogdiff.histories} runs more of them.
 */
class ObservedLivesTest {
  private static final int LIVES = Integer.getInteger("logdiff.histories", 120);
  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 0);

  /** The model's delete.retention.ms is a second. */
  private static final long OFTEN_MS = 50;

  private static final String MISSED_TOMBSTONE =
      "replicas 3 | brokers 3 | wait 200 | k=1 | p1: begin a=1 commit | wait 200 | away 2 | k=-"
          + " | p1: begin b=1 commit | f=1 | clean 1 3 | back 2 | wait 200"
          + " | away 3 | back 3 | wait 200 | away 1 | back 1 | wait 200 | g=1 | wait 200";

  @Test
  void observationsAddNoHarmAndDecideMore() {
    List<String> harm = new ArrayList<>();
    int openWithout = 0;
    int openWith = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LIVES; seed++) {
      RealLife life = RealLife.of(seed);
      HarmCheck truth = new HarmCheck(life.aftermath());
      ComparisonReport without = compare(life, Optional.empty());
      if (without.partitions().stream().allMatch(each -> each.findings().isEmpty())) {
        continue;
      }
      ComparisonReport often = compare(life, Optional.of(observe(life, regularly(life, OFTEN_MS))));
      ComparisonReport seldom = compare(life, Optional.of(observe(life, atRandom(life, seed))));
      for (ComparisonReport report : List.of(often, seldom)) {
        Set<String> added = new TreeSet<>(truth.kindsOfProblems(report));
        added.removeAll(truth.kindsOfProblems(without));
        if (!added.isEmpty()) {
          harm.add(seed + (report.equals(often) ? " often: " : " seldom: ") + added);
        }
      }
      openWithout += DeadEnd.of(truth, without.partitions().get(0)).isPresent() ? 1 : 0;
      openWith += DeadEnd.of(truth, often.partitions().get(0)).isPresent() ? 1 : 0;
    }
    System.out.printf(
        "%d histories: %d undecided without observations, %d with%n", LIVES, openWithout, openWith);
    assertEquals(List.of(), harm);
    assertTrue(openWith < openWithout, openWith + " of " + openWithout + " stay undecided");
  }

  @Test
  void onlyObservationsWithoutALongGapDecide() {
    RealLife life = new RealLife(History.history(MISSED_TOMBSTONE), 3);
    TreeSet<Long> all = regularly(life, OFTEN_MS);
    long middleMs = (all.first() + all.last()) / 2;

    assertEquals(List.of(), correct(life, Optional.empty()));
    assertEquals(List.of("kafka1", "kafka3"), correct(life, Optional.of(observe(life, all))));
    assertEquals(
        List.of(),
        correct(life, Optional.of(observe(life, new TreeSet<>(Set.of(all.first(), all.last()))))));
    assertEquals(
        List.of(), correct(life, Optional.of(observe(life, new TreeSet<>(all.tailSet(middleMs))))));
  }

  private static List<String> correct(RealLife life, Optional<ObservedHistory> history) {
    return Trust.of(compare(life, history).partitions().get(0)).right();
  }

  private static ComparisonReport compare(RealLife life, Optional<ObservedHistory> history) {
    return life.compare(Knowledge.NO_METADATA, GivenConfig.NONE.with(partition -> history));
  }

  /** Long waits of the model get fewer observations, which only adds gaps. */
  private static TreeSet<Long> regularly(RealLife life, long everyMs) {
    TreeSet<Long> times = new TreeSet<>(Set.of(life.aftermath().nowMs() + 1));
    long fromMs = createdMs(life);
    long stepMs = Math.max(everyMs, (times.last() - fromMs) / 20_000);
    for (long atMs = fromMs; atMs < times.last(); atMs += stepMs) {
      times.add(atMs);
    }
    return times;
  }

  /** Runs that begin late, or pause now and then. */
  private static TreeSet<Long> atRandom(RealLife life, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    TreeSet<Long> times = regularly(life, random.nextLong(3, 900));
    List<ControllerNote> notes = life.witnessed().controllerNotes();
    for (int pause = random.nextInt(3); pause > 0; pause--) {
      long fromMs = notes.get(random.nextInt(notes.size())).atMs();
      times.subSet(fromMs, fromMs + random.nextLong(3000)).clear();
    }
    times.add(life.aftermath().nowMs() + 1);
    return times;
  }

  private static long createdMs(RealLife life) {
    return life.witnessed().controllerNotes().stream()
        .filter(ControllerNote.PartitionState.class::isInstance)
        .findFirst()
        .orElseThrow()
        .atMs();
  }

  /**
   * The high watermark is only known at the partition's creation; later, the leader epoch tells.
   */
  private static ObservedHistory observe(RealLife life, TreeSet<Long> times) {
    List<PartitionEvent> events = events(life);
    List<ControllerNote> notes = life.witnessed().controllerNotes();
    ObservedHistory history = null;
    for (long atMs : times) {
      PartitionEvent state = events.get(0);
      for (PartitionEvent event : events) {
        state = event.timestampMs() <= atMs ? event : state;
      }
      ObservedPeriod now =
          ObservedPeriod.at(
              atMs,
              state.leader(),
              state.leaderEpoch(),
              state.replicas(),
              state.isr(),
              retentionMs(life, atMs),
              false,
              atMs == createdMs(life) ? 0 : ObservedPeriod.UNKNOWN,
              history != null
                  && hasRun(notes, history.last().leader(), history.last().lastMs(), atMs));
      history = history == null ? ObservedHistory.startingWith(null, now) : history.then(now);
    }
    return history;
  }

  private static List<PartitionEvent> events(RealLife life) {
    try (MemoryDirectory directory =
        new MemoryDirectory(life.files(Knowledge.METADATA), life.aftermath().nowMs())) {
      List<Path> logDirs = life.logDirs(directory.path());
      return ClusterMetadataLog.read(logDirs, Set.of(ReplicaWriter.PARTITION.topic()))
          .partition(new TopicPartition(ReplicaWriter.PARTITION.topic(), 0))
          .orElseThrow()
          .events();
    }
  }

  private static long retentionMs(RealLife life, long atMs) {
    long retentionMs = life.history().config().deleteRetentionMs();
    for (ControllerNote note : life.witnessed().controllerNotes()) {
      if (note instanceof ControllerNote.TopicConfigured set
          && set.name().equals("delete.retention.ms")
          && set.atMs() <= atMs) {
        retentionMs = Long.parseLong(set.value());
      }
    }
    return retentionMs;
  }

  private static boolean hasRun(List<ControllerNote> notes, int node, long fromMs, long untilMs) {
    return node >= 0
        && notes.stream()
            .noneMatch(
                note ->
                    note instanceof ControllerNote.BrokerFenced broker
                        && broker.nodeId() == node
                        && broker.atMs() > fromMs
                        && broker.atMs() <= untilMs);
  }
}
