package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.OperatorStatement.Outage;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Trust;

/** Who was away, by the metadata, the files and the operator (docs/internals/semantics.md, 5.7). */
class OutagesTest {
  /** With this seed a life without metadata has no metadata log at all. */
  private static final long SEED = 0;

  /** Broker 2 misses the tombstone of k, in a partition with transactions. */
  private static final String MISSED_TOMBSTONE =
      "p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit | p1: begin a=3 commit | clean 1 3 | back 2";

  /** A restart of each broker erases the snapshots of earlier ones. */
  private static final String RESTARTS =
      " | z=1 | away 1 | back 1 | away 2 | back 2 | away 3 | back 3 | z=2 | z=3 | clean";

  private static final String WITHOUT_TRANSACTIONS =
      "k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | y=1 | leader 3 | x=1 | leader 1 | x=2 | away 3 | back 3 | x=3 | clean";

  /** Broker 3 misses the ABORT of a tombstone, and nothing is left of that transaction. */
  private static final String MISSED_ABORT =
      "brokers 4 | k=1 | p1: begin k=- | kill 3 | p1: abort | x=1 | clean 1 2 | back 3 | p1: begin a=1 commit | a=2 | clean";

  @Test
  void oneOutageIsDecidedByTheFiles() {
    PartitionReport report = compare("brokers 4 | " + MISSED_TOMBSTONE, Knowledge.NO_METADATA);
    assertEquals(List.of("kafka1", "kafka3"), Trust.of(report).right());
    assertTrue(
        report
            .findings()
            .get(0)
            .assumptions()
            .toString()
            .contains("kafka1 and kafka3 had no outage"));
  }

  @Test
  void shortRestartsInTheMetadataRaiseNoDoubt() {
    PartitionReport report =
        compare("brokers 4 | " + MISSED_TOMBSTONE + RESTARTS, Knowledge.METADATA);
    assertEquals(List.of("kafka1", "kafka3"), Trust.of(report).right());
  }

  /** Each restart outlasts the earlier value, and none the one in force. */
  @Test
  void aShortDeleteRetentionCountsOnlyWhileItWasInForce() {
    String restarts =
        " | away 1 | away 3 | wait 100 | back 1 | back 3 | z=1 | z=2 | z=3 | retention 1000 | clean";
    String earlier = "brokers 4 | retention 10 | wait 60000 | retention 1000 | wait 60000 | ";
    assertEquals(
        List.of("kafka1", "kafka3"),
        Trust.of(compare(earlier + MISSED_TOMBSTONE + restarts, Knowledge.METADATA)).right());
    assertEquals(
        List.of(),
        Trust.of(
                compare(
                    earlier + MISSED_TOMBSTONE + " | retention 10" + restarts, Knowledge.METADATA))
            .right());
  }

  /**
   * Broker 1 restarts within a transaction that is then committed. Its keys are deleted an hour
   * later, while broker 2 is down. A gap before the COMMIT could have held an ABORT.
   */
  @ParameterizedTest
  @CsvSource({"METADATA, false", "NO_METADATA, true"})
  void keysThatWereDeletedLaterAreNoLostAbort(Knowledge knowledge, boolean fitsAbortToo) {
    PartitionReport report =
        compare(
            """
            brokers 3 | coordinator elsewhere | properties | leader 3 | p1: begin a=1 b=1 c=1 hot=1
            away 1 | back 1 | p1: hot=2 commit | p1: begin d=1 hot=3 commit | e=1 | clean | wait 3600000
            kill 2 | p1: begin a=- b=- c=- commit | e=- | p1: begin hot=4 commit | clean 1 3
            wait 86400000 | back 2 | z=1
            """,
            knowledge);
    assertEquals(
        List.of(FindingKind.LOST_TOMBSTONE),
        report.findings().stream().map(Finding::kind).distinct().toList());
    assertEquals(
        fitsAbortToo ? 3 : 0,
        report.findings().stream()
            .filter(finding -> finding.summary().contains("tombstone or ABORT"))
            .count());
  }

  /**
   * The metadata log begins long after k was written. Only in the first history has broker 1 led
   * since.
   */
  @Test
  void theLeaderInTheMetadataSnapshotHasAllMarkersOfItsEpoch() {
    String history =
        """
        brokers 4 | p1: begin k=1 commit | p1: begin b=1 commit | p1: begin b=2 commit | %s
        wait 60000 | kill 2 | k=- a=1 | clean 1 3 | back 2 | p1: begin b=3 commit
        away 3 | a=2 | back 3 | leader 2 | away 1 | a=3 | back 1 | a=4 | clean
        """;

    assertEquals(List.of("kafka1", "kafka3"), correctWithLastMinute(history.formatted("f=1")));
    assertEquals(
        List.of(), correctWithLastMinute(history.formatted("leader 3 | f=1 | leader 1 | f=2")));
  }

  private static List<String> correctWithLastMinute(String text) {
    History history = History.history(text);
    RealLife life = RealLife.trimmedAt(history, history.replay().nowMs() - 50_000);
    return Trust.of(life.compare(Knowledge.NO_METADATA).partitions().get(0)).right();
  }

  @Test
  void anAbsenceBeforeTheValueRaisesNoDoubt() {
    String earlier =
        "brokers 4 | leader 2 | x=1 | away 1 | away 3 | wait 900000 | back 1 | back 3 | wait 1000 | leader 1 | ";
    assertEquals(
        List.of("kafka1", "kafka3"),
        Trust.of(compare(earlier + MISSED_TOMBSTONE, Knowledge.METADATA)).right());
  }

  @Test
  void eachOfTwoOutagesNamesItsReplica() {
    PartitionReport report =
        compare(
            "brokers 4 | p1: begin j=1 commit | "
                + MISSED_TOMBSTONE
                + " | kill 3 | p1: begin j=- a=4 commit | p1: begin a=5 commit | clean 1 2 | back 3 from 1",
            Knowledge.METADATA);
    assertEquals(List.of("kafka2", "kafka3"), Trust.of(report).wrong());
    assertEquals(List.of("kafka1"), Trust.of(report).right());
  }

  @Test
  void whatStaysOpenEndsWithItsQuestion() {
    PartitionReport report =
        compare("brokers 4 | " + MISSED_TOMBSTONE + RESTARTS, Knowledge.NO_METADATA);
    assertEquals(List.of(), Trust.of(report).right());
    assertEquals(List.of("--away", "--no-unclean-election"), premises(report).question().options());
    assertTrue(
        Planned.of(report).advice().stream()
            .anyMatch(action ->
                action.instructions().stream()
                        .filter(step -> step.text().contains("? See "))
                        .count()
                    == 3));
  }

  @Test
  void theAnswerDecidesAndIsNamed() {
    PartitionReport report = stating("brokers 4 | " + MISSED_TOMBSTONE + RESTARTS, true, "2");
    assertEquals(List.of("kafka1", "kafka3"), Trust.of(report).right());
    assertTrue(
        premises(report)
            .inWords()
            .contains("only broker 2 was out of the ISR for long or got a new replica"));
    assertNull(premises(report).question());
  }

  @Test
  void halfAnAnswerLeavesTheOtherHalf() {
    PartitionReport report = stating("brokers 4 | " + MISSED_TOMBSTONE + RESTARTS, false, "kafka2");
    assertEquals(List.of("--no-unclean-election"), premises(report).question().options());
  }

  @Test
  void aStatementThatIsNotNeededIsNotReliedOn() {
    assertEquals(Premises.NONE, premises(stating("brokers 4 | " + MISSED_TOMBSTONE, true, "2")));
  }

  @Test
  void aStatementThatTheFilesContradictDecidesNothing() {
    for (String history : List.of(MISSED_TOMBSTONE, MISSED_TOMBSTONE + RESTARTS)) {
      PartitionReport report = stating("brokers 4 | " + history, true, "1");
      assertFalse(premises(report).contradictions().isEmpty());
      assertFalse(Trust.of(report).right().contains("kafka2"));
      assertEquals(List.of(), premises(report).stated());
    }
  }

  /** Broker 3 had the value when it restarted, and has not truncated since. */
  @Test
  void anElectionThatAReplicaHasRunThroughCutNothingOff() {
    String history =
        "k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | y=1 | away 3 | back 3 | x=1 | leader 3 | x=2 | clean";
    PartitionReport report =
        new RealLife(History.history(history), SEED)
            .compare(Knowledge.NO_METADATA)
            .partitions()
            .get(0);
    assertEquals(List.of("kafka1", "kafka3"), Trust.of(report).right());
  }

  @Test
  void aStatementThatLeavesNoCauseDecidesNothing() {
    PartitionReport report = stating(WITHOUT_TRANSACTIONS, true, "1", "3");
    assertFalse(premises(report).contradictions().isEmpty());
    assertEquals(List.of(), Trust.of(report).right());
  }

  @ParameterizedTest
  @CsvSource({"false, LOST_TOMBSTONE", "true, DISPUTED_VALUE"})
  void theSettingForUncleanElectionsOnlyRanks(boolean isEnabled, FindingKind kind)
      throws Exception {
    try (RamDirectory directory = new RamDirectory()) {
      ComparisonRequest.Builder request =
          ComparisonRequest.builder()
              .memoryBytes(1 << 20)
              .config(GivenConfig.of(List.of("unclean.leader.election.enable=" + isEnabled)));
      new RealLife(History.history(WITHOUT_TRANSACTIONS), SEED)
          .write(directory.path(), Knowledge.NO_METADATA)
          .forEach(request::broker);
      PartitionReport report = Comparison.run(request.build(), Progress.NONE).partitions().get(0);
      assertEquals(kind, report.findings().get(0).kind());
      assertEquals(List.of(), Trust.of(report).right());
    }
  }

  /** Replica 1 lacks k1 for its tail; by the keys alone, the transaction was aborted. */
  @Test
  void keysMakeNobodyRightWhoMayHaveLostThemInAnUncleanElection() {
    PartitionReport report =
        stating(
            """
            replicas 3 | brokers 3 | copy 2 below 0 | p2: begin | p3: commit | p2: fence | back 2 | p3: begin
            p3: [=v13 k1=v14] | p2: commit | p3: commit | cut 2 | [k0=- k1=- k0=-]gzip | roll 1 | pass 1
            unclean 2 at once | back 1 | p2: begin | p2: k2=v23 | copy 3 below 3 | p2: commit | p3: begin
            p3: [k1=- k2=-] | k0=- | p3: abort | roll 1 | fullpass 1 | roll 2 | fullpass 2 | fullpass 1
            fullpass 2 | wait 1000 | fullpass 1 | fullpass 2
            """,
            false,
            "2",
            "3");
    assertEquals(List.of(), Trust.of(report).right());
    assertEquals(List.of("--no-unclean-election"), premises(report).question().options());
  }

  @Test
  void aMissedAbortWithoutATraceBlamesNobodyUntilItIsKnownWhoWasAway() {
    PartitionReport unaided = compare(MISSED_ABORT, Knowledge.NO_METADATA);
    assertEquals(List.of(), Trust.of(unaided).wrong());
    assertEquals(List.of(), Trust.of(unaided).right());
    assertEquals(List.of(), Planned.assessmentOf(unaided).deletedKeys());
    PartitionReport aided = stating(MISSED_ABORT, true, "3");
    assertEquals(List.of("kafka3"), Trust.of(aided).wrong());
    assertEquals(List.of("kafka1", "kafka2"), Trust.of(aided).right());
  }

  /** Broker 4 was never down. It took the place of broker 2, and copied the log of broker 3. */
  @Test
  void aStatementMustNameAReplicaThatTheMetadataShowsAsAdded() {
    String history =
        "brokers 4 | p1: begin j=1 commit | k=1 | kill 3 | k=- a=1 | clean 1 | back 3 from 1 | lead 3 | reassign 2 4";
    Map<String, byte[]> files =
        new RealLife(History.history(history), SEED).files(Knowledge.METADATA);
    try (MemoryDirectory directory = new MemoryDirectory(files, 0)) {
      List<Path> logDirs =
          Stream.of("kafka1", "kafka3", "kafka4").map(directory.path()::resolve).toList();
      List<String> contradictions =
          premises(
                  ComparedHistory.compare(
                          logDirs,
                          new OperatorStatement(false, Optional.of(List.of(new Outage("3")))))
                      .partitions()
                      .get(0))
              .contradictions();
      assertEquals(1, contradictions.size(), contradictions::toString);
      assertTrue(
          contradictions.get(0).startsWith("kafka4 was a new replica"), contradictions::toString);
    }
  }

  /** Only bar-0 proves that broker 3 had an outage too. That also puts foo-0 in doubt. */
  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aStatementThatOnePartitionContradictsDecidesNoOther(int lateInBar, boolean isUsed) {
    Map<String, byte[]> files =
        new RealLife(History.history("brokers 4 | " + MISSED_TOMBSTONE + RESTARTS), SEED)
            .files(Knowledge.NO_METADATA);
    String bar = "k=1 | kill %1$d | k=- a=1 | clean 1 | back %1$d from 1".formatted(lateInBar);
    new RealLife(History.history(bar), SEED)
        .files(Knowledge.NO_METADATA)
        .forEach((path, bytes) -> {
          if (path.contains("/foo-0/")) {
            files.put(path.replace("/foo-0/", "/bar-0/"), bytes);
          }
        });

    try (MemoryDirectory directory = new MemoryDirectory(files, 0)) {
      PartitionReport foo =
          Comparison.run(
                  ComparisonRequest.builder()
                      .brokers(
                          Stream.of("kafka1", "kafka2", "kafka3")
                              .map(name -> List.of(directory.path().resolve(name)))
                              .toList())
                      .partitions(List.of("bar-0", "foo-0"))
                      .threads(1)
                      .memoryBytes(1 << 20)
                      .listedFindings(100)
                      .build()
                      .withStatement(
                          new OperatorStatement(true, Optional.of(List.of(new Outage("2"))))),
                  Progress.NONE)
              .partitions()
              .get(1);
      assertEquals(isUsed ? List.of("kafka1", "kafka3") : List.of(), Trust.of(foo).right());
      assertEquals(
          isUsed
              ? List.of()
              : List.of(
                  "in bar-0, the files prove that kafka3 was out of the ISR or fetched its replica from scratch, which --away does not name"),
          premises(foo).contradictions());
    }
  }

  private static Premises premises(PartitionReport report) {
    return report.background().premises();
  }

  private static PartitionReport compare(String history, Knowledge knowledge) {
    return new RealLife(History.history(history), SEED).compare(knowledge).partitions().get(0);
  }

  private static PartitionReport stating(
      String history, boolean wereElectionsClean, String... away) {
    try (RamDirectory directory = new RamDirectory()) {
      return ComparedHistory.compare(
              new RealLife(History.history(history), SEED)
                  .write(directory.path(), Knowledge.NO_METADATA),
              new OperatorStatement(
                  wereElectionsClean, Optional.of(Stream.of(away).map(Outage::new).toList())),
              assertDoesNotThrow(() -> GivenConfig.of(WrittenCase.DEFAULT_MAP)))
          .partitions()
          .get(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
