package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.samples.Effort;

/** Where a finding says that a lost tombstone probably was. {@link RealLivesTest} counts more. */
class HintsTest {
  private static final String OUTAGE =
      "brokers 4 | properties | k=1 a=0 a=1 b=1 | clean | d=1 | kill 2 | k=- a=2 c=1 | clean 1 3 | wait 172800000 | back 2";

  private static final long TOMBSTONE_OFFSET = 5;

  @Test
  void theLastStopIsTakenForTheOutageOnlyIfTheHistoryOfTheIsrShowsThatOutage() {
    RealLife life = new RealLife(History.history(OUTAGE), 0);
    Finding finding = life.compare(Knowledge.METADATA).partitions().get(0).findings().get(0);

    assertTrue(finding.hasAssumedPlace());
    assertEquals(TOMBSTONE_OFFSET, finding.candidateOffsets().get(0).first());
    assertFalse(finding(life).hasAssumedPlace());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "away 1 | a=3 | back 1 | away 2 | a=4 | back 2 | away 3 | a=5 | back 3",
        "leader 3 | a=3 | away 2 | a=4 | back 2"
      })
  void aLaterRestartIsNotTakenForTheOutage(String restarts) {
    History history = History.history(OUTAGE + " | wait 600000 | " + restarts + " | a=6 | clean");
    Finding finding = finding(RealLife.trimmedAt(history, history.replay().nowMs() - 300_000));

    assertFalse(finding.hasAssumedPlace());
    assertTrue(
        finding.candidateOffsets().stream().anyMatch(range -> range.contains(TOMBSTONE_OFFSET)));
  }

  /** Another producer deletes the key, while the value's producer loses a record of another key. */
  @Test
  void aGapInTheSequencesOfTheValuesProducerIsNotTakenForTheTombstone() {
    Finding finding =
        finding(
            new RealLife(
                History.history(
                    "brokers 4 | p1: k=1 b=1 | kill 2 | p1: a=1 a=2 | p2: k=- | p1: c=1 | clean 1 3 | back 2"),
                0));

    assertNull(finding.offset());
  }

  /** A producer's clock that is ahead makes both outcomes seem older than the next batch. */
  @ParameterizedTest
  @CsvSource({"0, 1", "60000, 0"})
  void noOffsetIsGuessedForTheMarkersOfTwoProducers(long aheadMs, long guesses) {
    History history =
        History.history(
            "brokers 4 | p1: begin a | p2: begin b | away 2 | p1: abort | clocks %d | x=1 | clocks 0 | p2: abort | y=1 | z=1 z=2 | p1: begin c commit | p2: begin d commit | clean 1 3 | back 2"
                .formatted(aheadMs));
    List<Finding> findings =
        new RealLife(history, 0).compare(Knowledge.METADATA).partitions().get(0).findings();

    assertEquals(2, findings.size(), findings::toString);
    assertEquals(guesses, findings.stream().filter(each -> each.offset() != null).count());
  }

  @Test
  @Tag(Effort.SLOW)
  void inOrdinaryLivesTheHintsAreRight() {
    Tally tally =
        RealLivesCampaign.judge(
                RealLife::ordinary, 0, Effort.of(24, 400), EnumSet.of(Knowledge.NO_METADATA))
            .get(Knowledge.NO_METADATA);

    assertEquals(Map.of(), tally.hints.wrongTooOften());
  }

  @Test
  void aLaterRestartDoesNotNarrowTheOffsetsOfAMarker() {
    History history =
        History.history(
            "brokers 4 | p: begin a | kill 2 | p: abort | b | wait 90000000 | expire | clean | back 2 | c | away 2 | back 2 | h h | clean");

    assertFalse(finding(new RealLife(history, 3)).hasAssumedPlace());
  }

  @Test
  @Tag(Effort.SLOW)
  void theLikelyOffsetsOfMarkersAreRight() {
    HintCount hints = MarkerHintsCampaign.count(1205, Effort.of(40, 3000));

    assertFalse(hints.shares.isEmpty());
    assertEquals(Map.of(), hints.wrongTooOften());
  }

  private static Finding finding(RealLife life) {
    return life.compare(Knowledge.NO_METADATA).partitions().get(0).findings().get(0);
  }
}
