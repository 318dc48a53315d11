package org.logdiff.analysis.evidence.replica.slim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.check.QuotedCheck;
import org.logdiff.analysis.diagnosis.check.start.QuotedStart;

/** A slim copy whose JSON lacks a field is refused when it is read, as fuzzing has asked. */
class SlimJsonTest {
  @Test
  void aManifest() throws IOException {
    assertNeeded(
        SlimManifest.class,
        "{'logDir':'/d','selection':{'partitions':[],'topicGlobs':[]},"
            + "'notes':[{'what':'a','why':'b'}],'files':{'f':{'xxh3':'0'}}}",
        List.of("logDir", "what", "why", "files", "xxh3"));
  }

  @Test
  void aQuotedStart() throws IOException {
    assertNeeded(
        QuotedStart.class,
        "{'hazards':[{'cause':'FOREIGN_NAME','path':'/d/x','seen':'x'}],'logs':{'foo-0':{"
            + "'partition':{'topic':'foo','partition':0},'directory':'/d/foo-0','use':'SERVED',"
            + "'segments':[{'fate':'KEPT'}],'hazards':[]}}}",
        List.of("hazards", "cause", "path", "seen", "logs", "topic", "directory", "use", "fate"));
  }

  @Test
  void aQuotedCheck() throws IOException {
    assertNeeded(
        QuotedCheck.class,
        "{'logDirs':{},'partitions':{'/d/foo-0':{'partition':'foo-0','replica':{'directory':'/d'},"
            + "'findings':[],'notExamined':[]}},'notes':[{'what':'a','why':'b'}]}",
        List.of("logDirs", "partitions", "partition", "replica", "notes", "what"));
  }

  record Sized(int size, int count) {
    public boolean isLarge() {
      return size > 1;
    }

    public boolean isUnique() {
      return count == 1;
    }

    public boolean isEmpty() {
      return size == 0;
    }

    public boolean isCounted() {
      return count > 0;
    }
  }

  @Test
  void theOrderOfTheFieldsIsTheSameOnEveryJvm() throws IOException {
    assertEquals(
        "{'size':2,'count':1,'counted':true,'empty':false,'large':true,'unique':true}",
        new String(SlimJson.write(new Sized(2, 1), text -> text), StandardCharsets.UTF_8)
            .replace('"', '\''));
  }

  private static void assertNeeded(Class<?> type, String json, List<String> fields)
      throws IOException {
    assertNotNull(read(type, json));
    assertThrows(IOException.class, () -> read(type, "null"));
    for (String field : fields) {
      String without = json.replaceFirst("'" + field + "'", "'other'");
      IOException refusal = assertThrows(IOException.class, () -> read(type, without), field);
      assertTrue(refusal.getMessage().startsWith("this slim copy "), refusal.getMessage());
    }
  }

  private static Object read(Class<?> type, String json) throws IOException {
    return SlimJson.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type, null);
  }
}
