package org.logdiff.brokers.campaign.markers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.brokers.campaign.Outcome;
import org.logdiff.brokers.campaign.Questions;

/** A campaign that passes proves something only if its judge can fail. */
class PartitionJudgeTest {
  /** The COMMIT of offset 2 was skipped, and the next transaction's ABORT hides the record. */
  private static final List<TrueRecord> HIDDEN =
      List.of(
          new TrueRecord(0, 7, "a#1", Ending.COMMIT, Ending.COMMIT, 1, false, false),
          new TrueRecord(2, 7, "a#2", Ending.COMMIT, Ending.ABORT, 4, true, false),
          new TrueRecord(3, 7, "a#3", Ending.ABORT, Ending.ABORT, 4, false, false));

  private static final String LOST = "marker-lost-on-all-replicas";

  @Test
  void aStatedOutcomeMustBeTrueOfEveryNamedRecord() throws IOException {
    assertEquals(
        List.of(Outcome.TRUE_OUTCOME_STATED, Outcome.WRONG_RECORDS_COVERED),
        judge(HIDDEN, finding(LOST, "COMMIT", 2, 2)));
    assertEquals(Outcome.FALSE_OUTCOME_STATED, judge(HIDDEN, finding(LOST, "ABORT", 2, 2)).get(0));
    assertEquals(Outcome.FALSE_OUTCOME_STATED, judge(HIDDEN, finding(LOST, "COMMIT", 2, 3)).get(0));
    assertEquals(Outcome.FALSE_OFFSETS_STATED, judge(HIDDEN, finding(LOST, "COMMIT", 0, 2)).get(0));
  }

  @Test
  void aStretchWithBothOutcomesIsCountedAsOpen() throws IOException {
    assertEquals(
        List.of(Outcome.OUTCOME_LEFT_OPEN, Outcome.WRONG_RECORDS_COVERED),
        judge(HIDDEN, finding(LOST, "COMMIT or ABORT", 2, 3)));
  }

  @Test
  void neitherSilenceNorAHarmlessLossCoversAHiddenRecord() throws IOException {
    assertEquals(List.of(Outcome.WRONG_RECORDS_MISSED), judge(HIDDEN, "{}"));
    assertEquals(
        List.of(Outcome.FALSE_OUTCOME_STATED, Outcome.WRONG_RECORDS_MISSED),
        judge(HIDDEN, finding("harmless-marker-loss", "COMMIT", 2, 2)));
  }

  @Test
  void aQuestionCountsOnlyForTheOffsetsThatItNames() throws IOException {
    String json =
        """
        {"notExamined": [{"leavesVerdictOpen": true,
          "what": "whether foo-0 lost a transaction marker of producer 7 for offsets 2-3"}]}
        """;
    assertEquals(List.of(Outcome.WRONG_RECORDS_NAMED_AS_A_QUESTION), judge(HIDDEN, json));
    assertEquals(List.of(Outcome.WRONG_RECORDS_MISSED), judge(HIDDEN, json.replace("2-3", "3-4")));
  }

  @Test
  void doubtAboutASoundPartitionIsAFalseAlarm() throws IOException {
    assertEquals(
        List.of(Outcome.FALSE_OFFSETS_STATED, Outcome.FALSE_ALARM),
        judge(HIDDEN.subList(0, 1), finding(LOST, "COMMIT or ABORT", 0, 0)));
  }

  @Test
  void aMarkerMustSuitAllRecordsThatItEnds() throws IOException {
    List<TrueRecord> one = List.of(stuck(0, Ending.COMMIT));
    assertEquals(Outcome.RIGHT_MARKER_ADVISED, judge(one, plan("commit")).get(0));
    assertEquals(Outcome.WRONG_MARKER_ADVISED, judge(one, plan("abort")).get(0));
    assertEquals(
        Outcome.WRONG_MARKER_ADVISED,
        judge(List.of(stuck(0, Ending.COMMIT), stuck(1, Ending.ABORT)), plan("commit")).get(0));
  }

  @Test
  void anOpenTailIsJudgedByTheRecordsThatTheCopyHad() throws IOException {
    String json =
        """
        {"blocked": [{"partition": "foo-0", "open": [{"producerId": 7, "offsets": [1, 2], "outcome": "abort"}]}]}
        """;
    assertEquals(List.of(Outcome.FALSE_OUTCOME_STATED), judge(HIDDEN, withTail(), json));
    assertEquals(
        List.of(Outcome.FALSE_OUTCOME_STATED),
        judge(HIDDEN, withTail(stuck(1, Ending.COMMIT)), json));
    assertEquals(
        List.of(Outcome.TRUE_OUTCOME_STATED),
        judge(HIDDEN, withTail(stuck(1, Ending.ABORT)), json));
    assertEquals(
        List.of(Outcome.FALSE_OFFSETS_STATED),
        judge(HIDDEN, withTail(), json.replace("1, 2", "8, 9")));
  }

  private static Shown withTail(TrueRecord... truncated) {
    return new Shown(new BitSet(), false, true, false, List.of(truncated));
  }

  private static TrueRecord stuck(long offset, Ending told) {
    return new TrueRecord(
        offset, 7, "a#" + offset, told, Ending.UNKNOWN, TrueRecord.NO_MARKER, true, false);
  }

  private static String finding(String id, String type, long first, long last) {
    return """
    {"partitions": [{"partition": "foo-0", "findings": [{
      "id": "%s", "severity": "error", "certainty": "proven", "producerId": 7,
      "summary": "all replicas lack the %s marker", "fault": {"records": [[%d, %d]]}}]}]}
    """
        .formatted(id, type, first, last);
  }

  private static String plan(String type) {
    return """
    {"plan": {"steps": [{"actions": [{
      "type": "%s-transaction", "targets": [{"partition": "foo-0", "offsets": [0]}]}]}]}}
    """
        .formatted(type);
  }

  private static List<Outcome> judge(List<TrueRecord> records, String json) throws IOException {
    BitSet offsets = new BitSet();
    offsets.set(0, 5);
    return judge(records, new Shown(offsets, true, true, false, List.of()), json);
  }

  private static List<Outcome> judge(List<TrueRecord> records, Shown shown, String json)
      throws IOException {
    Said said =
        Said.about(
            "foo-0",
            new Questions.Answer(Path.of("answer.json"), new ObjectMapper().readTree(json)));
    return new PartitionJudge(new TrueLog(records, true), shown, said)
        .rulings().stream().map(PartitionJudge.Ruling::outcome).toList();
  }
}
