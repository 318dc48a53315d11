package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;

/**
 * An answer may stay open only if two histories with different culprits fit all the evidence. Here
 * is such a pair for each kind: every file of every broker has the same bytes in both, and the
 * operator states the same. {@code {this / that}} is where the two differ.
 */
class OpenAnswersTest {
  private static final Pattern EITHER = Pattern.compile("\\{([^/]*)/([^}]*)}");

  /** With it there is no metadata log at all, and the operator gives times. */
  private static final long SEED = 3;

  @ParameterizedTest
  @ValueSource(strings = {"replicas 2", "replicas 3"})
  void aLostTombstoneOrATailThatTheOthersCutOff(String replicas) {
    String others = replicas.endsWith("2") ? "1" : "1 3";
    assertOpen(
        Knowledge.NO_METADATA,
        """
        %1$s | brokers 4 | k=1
        {leader 2 / cut 2 | k=2 | clean | unclean 2 at once | back %2$s} | meanwhile
        f=1 | cut 2 | {k=- / f=2} | f=3 | clean | back 2 | f=4 | clean
        away 2 | back 2 | away 1 | back 1 | %3$s f=5 | clean
        """
            .formatted(replicas, others, replicas.endsWith("2") ? "" : "away 3 | back 3 |"));
  }

  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void aLostTombstoneOrAnAbortedOneThatMisledTheOthersCleaner(Knowledge knowledge) {
    assertOpen(
        knowledge,
        """
        replicas 2 | brokers 4 | k=1 | p1: begin {f=1 / k=-}
        kill 1 | p1: abort | f=2 | clean | back 1 | p1: begin f=3 commit
        kill 2 | {k=- / f=4} | f=5 | clean | back 2 | f=6 | clean
        """);
  }

  /** Only the second outage outlasts Kafka's default, and the metadata log has no other value. */
  @Test
  void aLostTombstoneOrAnAbortThatWasMissedUnderAHiddenRetention() {
    assertOpen(
        Knowledge.METADATA,
        """
        replicas 3 | brokers 4 | properties | leader 2 | k=1 | p1: begin {f=1 / k=-}
        kill 1 | kill 3 | p1: abort | f=2 | clean | back 1 3 | p1: begin f=3 commit
        kill 2 | {k=- / f=4} | f=5 | clean | wait 172800000 | back 2 | f=6 | clean
        """);
  }

  /**
   * The brokers are restarted one by one, for seconds. Both miss an ABORT, or broker 3 copies the
   * loss of broker 1.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "p1: begin {f=7 / k=-} | away 3 | p1: abort | f=8 | clean 2 | back 3",
        "leader 1 | rebuild 3 from 1 | leader 2"
      })
  void aLostTombstoneOrAnAbortThatWasMissedInARollingRestart(String secondRestart) {
    assertOpen(
        Knowledge.METADATA,
        """
        replicas 3 | brokers 4 | properties | leader 2 | k=1 | p1: begin {f=1 / k=-}
        away 1 | p1: abort | f=2 | clean 2 | back 1 | p1: begin f=3 commit | %s | p1: begin f=3 commit
        kill 2 | {k=- / f=4} | f=5 | clean | wait 172800000 | back 2 | f=6 | clean
        """
            .formatted(secondRestart));
  }

  /**
   * No line shows how long broker 1 was away before the logs begin, or whether that was after the
   * write.
   */
  @Test
  void aLostTombstoneOrAnAbortThatWasMissedBeforeTheFirstLine() {
    String both =
        """
        replicas 2 | brokers 4 | leader 2 | {cut 1 | back 1 / wait 0} | meanwhile | k=1 | p1: begin {f=1 / k=-}
        {wait 0 / cut 1} | p1: abort | f=2 | clean 2 | {wait 0 / back 1} | p1: begin f=3 commit
        kill 2 | {k=- / f=4} | f=5 | clean | back 2 | f=6 | clean
        """;
    List<RealLife> lives =
        texts(both).stream().map(text -> new RealLife(History.history(text), SEED)).toList();
    List<Map<String, String>> logs =
        lives.stream()
            .map(RealLife::witnessed)
            .map(life -> new WrittenLogs(life, SEED).since(life.absences().get(1).fromMs()))
            .toList();

    assertOpen(Knowledge.NO_METADATA, both);
    assertEquals(logs.get(0), logs.get(1));
    assertEquals(
        List.of(),
        Trust.of(lives.get(0).compare(Knowledge.LOGS_SINCE_WRITE).partitions().get(0)).right());
    assertEquals(
        List.of("kafka1"),
        Trust.of(lives.get(0).compare(Knowledge.LOGS_AS_ASKED).partitions().get(0)).right());
  }

  @Test
  void aTombstoneThatIsGoneBeforeAReplicaCatchesUpOrATailThatTheOthersCutOff() {
    assertOpen(
        Knowledge.NO_METADATA,
        """
        replicas 3 | brokers 4 | k=1
        {leader 2 / cut 2 | k=2 | clean | unclean 2 at once | back 1 3} | meanwhile
        f=1 | f=2 | clean | away 1 | back 1 | away 3 | back 3 | away 2 | back 2 | f=3
        away 2 | {k=- / f=4} | f=5 | clean | f=6 | clean
        """);
  }

  /** The older protocol leaves no trace of an end between two transactions. */
  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void aLostAbortOfTheValueOrOfATombstoneThatMisledTheOthersCleaner(Knowledge knowledge) {
    assertOpen(
        knowledge,
        """
        replicas 2 | brokers 3 | coordinator elsewhere | p1: begin k=1 | kill 2
        {p1: abort | p1: begin / f=0 | wait 1} | p1: g=1 commit | f=1 | clean | meanwhile | back 2
        p1: begin {g=2 / k=-} | kill 1 | p1: abort | p1: begin g=3 commit | f=2 | clean | back 1
        f=3 | clean
        """);
  }

  /** The metadata shows the election, but not which keys were in the tail. */
  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void aLostTombstoneOrTheTailOfAnUncleanElectionThatIsKnown(Knowledge knowledge) {
    assertOpen(
        knowledge,
        """
        replicas 2 | brokers 4 | k=1 | cut 2 | {f=1 / k=2} | clean | unclean 2 | back 1
        f=2 | kill 2 | {k=- / f=3} | f=4 | clean | back 2 | f=5 | clean
        """);
  }

  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void aTombstoneThatWentWithItsLostCommitOrATail(Knowledge knowledge) {
    assertOpen(
        knowledge,
        """
        replicas 2 | brokers 4 | k=1 | cut 2 | {f=1 / k=2} | clean | unclean 2 | back 1
        p1: begin {k=- / f=2} | kill 2 | p1: commit | f=3 | clean | back 2
        p1: begin f=4 abort | f=5 | clean
        """);
  }

  /**
   * The stopped replica will take an aborted tombstone for committed, and lacks the committed
   * tombstone of the same key. The two losses cancel each other, and a healthy life leaves the
   * same.
   */
  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void noLossOrALostAbortThatMakesUpForALostTombstone(Knowledge knowledge) {
    String both =
        """
        replicas 2 | brokers 3 | coordinator elsewhere | k=1 | p1: begin k=- | kill 2
        {p1: abort | p1: begin / f=0 | wait 1} | p1: k=- commit | f=1 | clean | meanwhile
        """;
    List<String> texts = texts(both);
    RealLife lost = new RealLife(History.history(texts.get(0)), SEED);
    RealLife healthy = new RealLife(History.history(texts.get(1)), SEED);
    RealLife returned = new RealLife(History.history(texts.get(0) + "back 2"), SEED);

    assertEquals(List.of(), differing(lost.files(knowledge), healthy.files(knowledge)));
    assertEquals(lost.statement(knowledge), healthy.statement(knowledge));
    assertEquals(Set.of("kafka2"), new HarmCheck(lost.aftermath()).lacking());
    assertEquals(Set.of(), new HarmCheck(healthy.aftermath()).lacking());
    assertEquals(List.of(), new HarmCheck(healthy.aftermath()).problems(lost.compare(knowledge)));
    assertEquals(Set.of(), new KeyListCheck(returned.aftermath()).mustBeListed());
  }

  /**
   * Once the cleaners have removed all markers of a producer, nothing shows that a replica had
   * received a tombstone and removed it as aborted. The replica and the key are the same either
   * way.
   */
  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void aLostTombstoneOrItsLostCommitOfWhichNothingIsLeft(Knowledge knowledge) {
    List<String> texts =
        texts(
            """
            replicas 2 | brokers 4 | coordinator elsewhere | k=1 | p1: begin {k=- / f=1} | cut 2
            p1: commit | {f=2 / k=-} | f=3 | clean | back 2 | p1: begin f=4 abort
            wait 86400000 | expire | f=5 | clean
            """);
    RealLife commit = new RealLife(History.history(texts.get(0)), SEED);
    RealLife tombstone = new RealLife(History.history(texts.get(1)), SEED);
    PartitionReport report = commit.compare(knowledge).partitions().get(0);

    assertEquals(List.of(), differing(commit.files(knowledge), tombstone.files(knowledge)));
    assertEquals(commit.statement(knowledge), tombstone.statement(knowledge));
    assertEquals(List.of(), new ClaimCheck(tombstone.witnessed()).flaws(report));
    assertTrue(commit.witnessed().received().get(2).contains(1L), "it had the tombstone");
    assertEquals(Set.of("kafka2"), new HarmCheck(commit.aftermath()).lacking());
    assertEquals(List.of(), new HarmCheck(commit.aftermath()).problems(commit.compare(knowledge)));
  }

  private static List<String> texts(String both) {
    return atTheSameTime(
        EITHER.matcher(both).replaceAll("$1"), EITHER.matcher(both).replaceAll("$2"));
  }

  private static void assertOpen(Knowledge knowledge, String both) {
    List<String> texts = texts(both);
    RealLife one = new RealLife(History.history(texts.get(0)), SEED);
    RealLife other = new RealLife(History.history(texts.get(1)), SEED);
    assertEquals(List.of(), differing(one.files(knowledge), other.files(knowledge)));
    assertEquals(one.statement(knowledge), other.statement(knowledge));
    HarmCheck truth = new HarmCheck(one.aftermath());
    HarmCheck otherTruth = new HarmCheck(other.aftermath());
    assertFalse(truth.lacking().isEmpty(), texts.get(0));
    assertTrue(
        Collections.disjoint(truth.lacking(), otherTruth.lacking()),
        () -> truth.lacking() + " and " + otherTruth.lacking());
    ComparisonReport report = one.compare(knowledge);
    for (HarmCheck each : List.of(truth, otherTruth)) {
      // An error with two readings begins with one of them, and in one history that is the wrong
      // one.
      assertEquals(
          List.of(),
          each.kindsOfProblems(report).stream()
              .filter(kind -> !kind.startsWith(HarmCheck.Harm.BLAMES_SOUND_FIRST.name()))
              .toList());
      assertEquals("with losses, a dead end", each.answer(report));
    }
  }

  /** At the step {@code meanwhile} the history that is earlier waits for the other. */
  private static List<String> atTheSameTime(String one, String other) {
    if (!one.contains("meanwhile")) {
      return List.of(one, other);
    }
    long laterMs = Math.max(msUntilMeanwhile(one), msUntilMeanwhile(other));
    return List.of(
        one.replace("meanwhile", "wait " + (laterMs - msUntilMeanwhile(one))),
        other.replace("meanwhile", "wait " + (laterMs - msUntilMeanwhile(other))));
  }

  private static long msUntilMeanwhile(String text) {
    return History.history(text.substring(0, text.indexOf("meanwhile"))).replay().nowMs();
  }

  private static List<String> differing(Map<String, byte[]> one, Map<String, byte[]> other) {
    TreeSet<String> paths = new TreeSet<>(one.keySet());
    paths.addAll(other.keySet());
    return paths.stream().filter(path -> !Arrays.equals(one.get(path), other.get(path))).toList();
  }
}
