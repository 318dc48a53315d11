package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** The queries of deploy/dashboard.json. */
class DashboardTest {
  private static final Path DASHBOARD = Path.of("deploy/dashboard.json");

  @Test
  void eachQueryIsPromQl(@TempDir Path folder) throws Exception {
    InstalledTool.assume("promtool");
    List<Map<String, String>> rules =
        new ObjectMapper()
            .readTree(DASHBOARD.toFile()).findValuesAsString("expr").stream()
                .map(query -> Map.of("record", "panel", "expr", query.replace("$run", ".+")))
                .toList();
    assertFalse(rules.isEmpty());
    Path file = folder.resolve("rules.json");
    new ObjectMapper()
        .writeValue(file.toFile(), Map.of("groups", List.of(Map.of("name", "a", "rules", rules))));
    InstalledTool.run(
        0, new ProcessBuilder("promtool", "check", "rules", "--lint=none", file.toString()));
  }

  @Test
  void eachMetricIsInTheManual() throws IOException {
    String manual = Files.readString(Path.of("docs/reference/monitoring.md"));
    assertEquals(
        List.of(),
        Pattern.compile("logdiff_\\w+")
            .matcher(Files.readString(DASHBOARD))
            .results()
            .map(MatchResult::group)
            .filter(name -> !manual.contains("`" + name + "`"))
            .filter(name -> !manual.contains("`" + name.replace("_risk_", "_COMMAND_") + "`"))
            .toList());
  }
}
