package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A finding's remedy in the JSON is that of the plan in which the finding was first planned. */
class FindingRemedyTest {
  @Test
  void startGivesAFindingOfTheComparisonTheRemedyOfCompare() throws IOException {
    String logDir = Samples.named("lost-tombstone").directory().resolve("kafka").toString();
    assertEquals(
        remedies("compare %s1 %s2 %s3", logDir),
        remedies("start %s2 --beside %s1 --beside %s3", logDir));
  }

  @Test
  void aKnownFindingLeavesTheRemediesOfTheOthers(@TempDir Path folder) throws IOException {
    String logDir =
        Samples.named("lost-tombstone-and-abort-zookeeper").directory().resolve("kafka").toString();
    Map<String, JsonNode> all = remedies("compare %s1 %s2 %s3", logDir);
    for (String fingerprint : all.keySet()) {
      Path known = Files.writeString(folder.resolve("known"), fingerprint + "\n");
      remedies("compare %s1 %s2 %s3 --known " + known, logDir)
          .forEach((other, remedy) -> assertEquals(all.get(other), remedy));
    }
  }

  /** By fingerprint. */
  private static Map<String, JsonNode> remedies(String command, String logDir) throws IOException {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, (command.replace("%s", logDir) + " --json -").split(" ", -1));
    Map<String, JsonNode> remedies = new HashMap<>();
    for (JsonNode findings : new ObjectMapper().readTree(test.out()).findValues("findings")) {
      findings.forEach(each -> {
        if (each.has("remedy")) {
          assertFalse(each.get("remedy").isEmpty(), each::toString);
          remedies.put(each.get("fingerprint").asString(), each.get("remedy"));
        }
      });
    }
    assertFalse(remedies.isEmpty(), test::err);
    return remedies;
  }
}
