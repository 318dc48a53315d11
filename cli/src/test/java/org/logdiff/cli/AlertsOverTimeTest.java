package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.samples.Effort;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the on-call engineer gets from deploy/alerts.yaml, and when. */
class AlertsOverTimeTest {
  private static final String RUNBOOK = "docs/reference/monitoring.md";

  @Test
  @Tag(Effort.SLOW)
  void alertsLastUntilTheirCauseIsKnownToHaveEnded() throws Exception {
    InstalledTool.assume("promtool");
    InstalledTool.run(
        0,
        new ProcessBuilder(
            "promtool", "test", "rules", "cli/src/test/resources/alerts/over-time.yaml"));
  }

  @Test
  void eachAlertHasItsSectionOfTheRunbook() throws Exception {
    Object document = new Yaml().load(Files.readString(Path.of("deploy/alerts.yaml")));
    JsonNode rules = new ObjectMapper().<JsonNode>valueToTree(document).at("/groups/0/rules");
    List<String> sections =
        Files.readAllLines(Path.of(RUNBOOK)).stream()
            .dropWhile(line -> !line.equals("## Alerts"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("### "))
            .map(line -> line.substring("### ".length()))
            .toList();
    assertEquals(rules.findValuesAsString("alert"), sections);
    for (JsonNode rule : rules) {
      String name = rule.get("alert").asString();
      JsonNode annotations = rule.get("annotations");
      assertEquals(
          RUNBOOK + "#" + name.toLowerCase(Locale.ROOT),
          annotations.path("runbook_url").asString());
      assertTrue(annotations.path("summary").asString().contains("$labels.run"), name);
      assertTrue(annotations.has("description") && annotations.has("status_page_url"), name);
    }
  }
}
