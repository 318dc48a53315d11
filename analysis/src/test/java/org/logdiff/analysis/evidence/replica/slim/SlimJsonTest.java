package org.logdiff.analysis.evidence.replica.slim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.check.CheckMapping;
import org.logdiff.analysis.diagnosis.check.start.StartMapping;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;

/** A slim copy whose JSON lacks a field is refused when it is read, as fuzzing has asked. */
class SlimJsonTest {
  @Test
  void aManifest() throws IOException {
    assertNeeded(
        SlimManifest.class,
        Function.identity(),
        "{'logDir':'/d','selection':{'partitions':[],'topicGlobs':[]},"
            + "'notes':[{'what':'a','why':'b'}],'files':{'f':{'xxh3':'0'}}}",
        List.of("logDir", "what", "why", "files", "xxh3"));
  }

  @Test
  void aQuotedStart() throws IOException {
    assertNeeded(
        Stored.Start.class,
        StartMapping::restored,
        "{'hazards':[{'cause':'FOREIGN_NAME','path':'/d/x','seen':'x'}],'logs':{'foo-0':{"
            + "'partition':{'topic':'foo','partition':0},'directory':'/d/foo-0','use':'SERVED',"
            + "'segments':[{'fate':'KEPT'}],'hazards':[]}}}",
        List.of("hazards", "cause", "path", "seen", "logs", "topic", "directory", "use", "fate"));
  }

  @Test
  void aQuotedCheck() throws IOException {
    assertNeeded(
        Stored.Check.class,
        CheckMapping::restored,
        "{'logDirs':{},'partitions':{'/d/foo-0':{'partition':'foo-0','replica':{'directory':'/d'},"
            + "'findings':[],'notExamined':[]}},'notes':[{'what':'a','why':'b'}]}",
        List.of("logDirs", "partitions", "partition", "replica", "notes", "what"));
  }

  @Test
  void theFieldsAndFactsOfEarlierReleasesAreAccepted() throws IOException {
    Finding finding = findingWith("'DATA_CAME_LATE','IS_RUNNING','ABANDONED'");

    assertEquals(FindingDetail.of(it -> it.open.isAbandoned = true), finding.detail());
  }

  @Test
  void theDoubtOfAnEarlierReleaseIsKept() throws IOException {
    Finding finding = findingWith("'MAY_BE_OF_REPLACED_SEGMENT'");

    assertTrue(finding.mayBeOfIncompleteCopy());
    assertEquals(Severity.WARNING, finding.severity());
  }

  @Test
  void aFactOfALaterReleaseIsRefused() {
    IOException refusal = assertThrows(IOException.class, () -> findingWith("'NEW_FACT'"));

    assertTrue(refusal.getMessage().contains("NEW_FACT"), refusal.getMessage());
  }

  private static Finding findingWith(String facts) throws IOException {
    String json =
        "{'partitions':{},'notes':[],'logDirs':{'/d':[{'kind':'LOST_END_MARKER','fingerprint':'f',"
            + "'confidence':'DERIVED','summary':'s','candidateOffsets':[],'reasoning':[],"
            + "'assumptions':[],'effects':[],'remedy':['Rebuild it.'],'exhibits':[],'readings':[],"
            + "'detail':{'facts':[%s]}}]}}".formatted(facts);
    return read(Stored.Check.class, CheckMapping::restored, json).logDirs().get("/d").get(0);
  }

  private static <S> void assertNeeded(
      Class<S> type, Function<S, ?> mapping, String json, List<String> fields) throws IOException {
    assertNotNull(read(type, mapping, json));
    assertThrows(IOException.class, () -> read(type, mapping, "null"));
    for (String field : fields) {
      String without = json.replaceFirst("'" + field + "'", "'other'");
      IOException refusal =
          assertThrows(IOException.class, () -> read(type, mapping, without), field);
      assertTrue(refusal.getMessage().startsWith("this slim copy "), refusal.getMessage());
    }
  }

  private static <S, T> T read(Class<S> type, Function<S, T> mapping, String json)
      throws IOException {
    return SlimJson.read(
        json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type, mapping, null);
  }
}
