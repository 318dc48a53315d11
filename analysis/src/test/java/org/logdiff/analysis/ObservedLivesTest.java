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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * Compares the model's histories without their metadata log, but with what runs would have seen of
 * it at some times. {@code -Dlogdiff.histories} runs more of them.
 */
class ObservedLivesTest {
  private static final int LIVES = Integer.getInteger("logdiff.histories", 120);
  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 0);

  /** The model's delete.retention.ms is a second. */
  private static final long OFTEN_MS = 50;

  /** With either beginning, the logs end up the same: see {@code OpenAnswersTest}. */
  private static final String TWINS =
      """
      replicas 3 | brokers 4 | k=1 | wait 100 | %s | wait 100
      f=1 | cut 2 | %s | f=3 | clean | back 2 | wait 100 | f=4 | clean
      away 2 | wait 100 | back 2 | wait 100 | leader 2 | wait 100
      away 1 | wait 100 | back 1 | wait 100
      away 3 | wait 100 | back 3 | f=5 | clean
      """;

  @Test
  @Tag(Effort.SLOW)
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
      // A step of the model takes a millisecond, where a real cluster takes minutes.
      ComparisonReport often = compare(life, observe(life, 1, 0, 0));
      ComparisonReport seldom = compare(life, observeAtRandom(life, seed));
      for (ComparisonReport report : List.of(often, seldom)) {
        Set<String> added = new TreeSet<>(truth.kindsOfProblems(report));
        added.removeAll(truth.kindsOfProblems(without));
        if (findings(report).anyMatch(each -> each.detail().blame() == Blame.NO_CAUSE_FITS)) {
          added.add("true observations are said to leave no cause");
        }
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
    RealLife life = new RealLife(History.history(TWINS.formatted("leader 2", "k=-")), 3);
    long middleMs = (createdMs(life) + life.aftermath().nowMs()) / 2;

    assertEquals(List.of(), correct(life, Optional.empty()));
    assertEquals(List.of("kafka1", "kafka3"), correct(life, observe(life, OFTEN_MS, 0, 0)));
    assertEquals(List.of(), correct(life, observe(life, 3000, 0, 0)), "long gaps");
    assertEquals(List.of(), correct(life, observe(life, OFTEN_MS, 0, middleMs)), "a late start");
  }

  /** Between the value and the first observation, the logs have no offset for a lost record. */
  @Test
  void observationsThatBeginAfterTheValueWasWritten() {
    RealLife life =
        new RealLife(History.history(TWINS.formatted("a=1 b=1 | wait 5000 | leader 2", "k=-")), 3);
    long electedMs = events(life).get(1).timestampMs();
    assertEquals(List.of(), correct(life, Optional.empty()));
    assertEquals(
        List.of("kafka1", "kafka3"), correct(life, observe(life, OFTEN_MS, 0, electedMs - 200)));
  }

  @Test
  void anUncleanElectionIsNotTakenForAMissedTombstone() {
    String election = "cut 2 | k=2 | clean | unclean 2 at once | back 1 3";
    RealLife life = new RealLife(History.history(TWINS.formatted(election, "f=2")), 3);
    for (long everyMs : List.of(1L, OFTEN_MS, 700L, 3000L, 60_000L)) {
      assertEquals(List.of(), correct(life, observe(life, everyMs, 0, 0)), "" + everyMs);
    }
  }

  /** The files are those of an outage, and the observations those of a life without one. */
  @ParameterizedTest
  @ValueSource(strings = {"replicas 2", "replicas 3"})
  void observationsThatLeaveNoCauseKeepTheErrorAndClearNobody(String replicas) {
    RealLife life =
        new RealLife(
            History.history(replicas + " | brokers 4 | k=1 | kill 2 | k=- a=1 | clean | back 2"),
            3);
    RealLife calm =
        new RealLife(History.history(replicas + " | brokers 4 | k=1 | k=- a=1 | clean"), 3);
    ComparisonReport report = compare(life, observe(calm, OFTEN_MS, 0, 0));
    Finding finding = findings(report).findFirst().orElseThrow();

    assertEquals(
        new HarmCheck(life.aftermath()).sound(), correct(life, observe(life, OFTEN_MS, 0, 0)));
    assertEquals(List.of(), Trust.of(report.partitions().get(0)).right());
    assertEquals(Severity.ERROR, finding.severity());
    assertTrue(
        finding.summary().endsWith("no known cause fits all the evidence"), finding.summary());
  }

  private static Stream<Finding> findings(ComparisonReport report) {
    return report.partitions().stream().flatMap(partition -> partition.findings().stream());
  }

  private static List<String> correct(RealLife life, Optional<ObservedHistory> history) {
    return Trust.of(compare(life, history).partitions().get(0)).right();
  }

  private static ComparisonReport compare(RealLife life, Optional<ObservedHistory> history) {
    return life.compare(Knowledge.NO_METADATA, GivenConfig.NONE.with(partition -> history));
  }

  /** Runs that begin late, or pause for a while. */
  private static Optional<ObservedHistory> observeAtRandom(RealLife life, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<ControllerNote> notes = life.witnessed().controllerNotes();
    long atMs = notes.get(random.nextInt(notes.size())).atMs();
    boolean beginsLate = random.nextBoolean();
    return observe(
        life,
        1 + random.nextLong(1L << random.nextInt(11)),
        beginsLate ? 0 : atMs,
        beginsLate ? atMs : atMs + random.nextLong(3000));
  }

  private static long createdMs(RealLife life) {
    return life.witnessed().controllerNotes().stream()
        .filter(ControllerNote.PartitionState.class::isInstance)
        .findFirst()
        .orElseThrow()
        .atMs();
  }

  /**
   * Observes at regular times, except during a pause, and at the end. The observations between two
   * of the controller's notes are added at once, since the model can wait for days.
   */
  private static Optional<ObservedHistory> observe(
      RealLife life, long everyMs, long pauseFromMs, long pauseUntilMs) {
    List<PartitionEvent> events = events(life);
    long createdMs = createdMs(life);
    long endMs = life.aftermath().nowMs() + 1;
    TreeSet<Long> changes = new TreeSet<>(List.of(createdMs, endMs, pauseFromMs, pauseUntilMs));
    life.witnessed().controllerNotes().forEach(note -> changes.add(note.atMs()));
    Optional<ObservedHistory> history = Optional.empty();
    for (long fromMs : changes.subSet(createdMs, endMs)) {
      long firstMs = fromMs + Math.floorMod(createdMs - fromMs, everyMs);
      long untilMs = changes.higher(fromMs) - 1;
      long lastMs = untilMs - Math.floorMod(untilMs - createdMs, everyMs);
      if (firstMs <= lastMs && (fromMs < pauseFromMs || fromMs >= pauseUntilMs)) {
        history = with(history, life, events, firstMs, lastMs, everyMs);
      }
    }
    return with(history, life, events, endMs, endMs, everyMs);
  }

  private static Optional<ObservedHistory> with(
      Optional<ObservedHistory> before,
      RealLife life,
      List<PartitionEvent> events,
      long firstMs,
      long lastMs,
      long everyMs) {
    PartitionEvent state = events.get(0);
    for (PartitionEvent event : events) {
      state = event.timestampMs() <= firstMs ? event : state;
    }
    List<ControllerNote> notes = life.witnessed().controllerNotes();
    ObservedPeriod now =
        new ObservedPeriod(
            firstMs,
            lastMs,
            firstMs == lastMs ? 0 : everyMs,
            state.leader(),
            state.leaderEpoch(),
            state.replicas(),
            state.isr(),
            retentionMs(life, firstMs),
            false,
            firstMs == createdMs(life) ? 0 : highestWatermark(life, state.leaderEpoch()),
            before
                .map(ObservedHistory::last)
                .filter(last -> hasRun(notes, last.leader(), last.lastMs(), firstMs))
                .isPresent());
    return Optional.of(
        before.map(history -> history.then(now)).orElse(ObservedHistory.startingWith(null, now)));
  }

  /** The model does not note it, but no offset of a later leader epoch was committed yet. */
  private static long highestWatermark(RealLife life, int leaderEpoch) {
    return life.witnessed().hadUncleanElection()
        ? ObservedPeriod.UNKNOWN
        : life.aftermath().replicas().stream()
            .flatMap(replica -> replica.leaderEpochs().tailMap(leaderEpoch + 1).values().stream())
            .min(Long::compare)
            .orElse(ObservedPeriod.UNKNOWN);
  }

  private static List<PartitionEvent> events(RealLife life) {
    try (MemoryDirectory directory =
        new MemoryDirectory(life.files(Knowledge.METADATA), life.aftermath().nowMs())) {
      List<Path> logDirs = life.logDirs(directory.path());
      return ClusterMetadataLog.read(
              EvidenceView.shared(), logDirs, Set.of(ReplicaWriter.PARTITION.topic()))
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
            .noneMatch(note ->
                note instanceof ControllerNote.BrokerFenced broker
                    && broker.nodeId() == node
                    && broker.atMs() > fromMs
                    && broker.atMs() <= untilMs);
  }
}
