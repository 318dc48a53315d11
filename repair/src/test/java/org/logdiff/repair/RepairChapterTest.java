package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Golden;
import org.logdiff.samples.Effort;

/**
 * Carries out the repair of chapter 5, whose blocks must be what that repair prints and writes.
 * {@code -Dlogdiff.transcripts.update=true} rewrites them.
 */
@Tag(Effort.SLOW)
class RepairChapterTest {
  private static final Path CHAPTER = Path.of("docs/05-repairing.md");
  private static final int TABLE_COLUMNS_SHOWN = 7;

  @TempDir Path directory;
  private MockIncident incident;
  private Host tools;

  @BeforeEach
  void missTombstones() throws Exception {
    incident = new MockIncident(directory);
    tools = incident.tools;
    tools.environment.put("LOGDIFF_WIDTH", "80");
    tools.environment.put("BACKUP_DIR", tools.file("").toString());
    List<String> deleted = List.of("anna", "ben", "cleo", "dan", "eve");
    deleted.forEach(key -> incident.append(key, "trial", 2));
    incident.log.leaveEmptyBatches(2, 0, deleted.size(), 1, 3);
    deleted.forEach(key -> incident.log.skipOffset());
    List.of("finn", "gus", "hana", "ivo", "jo", "kim")
        .forEach(key -> incident.produce(key, "paid"));
    incident.cluster.topic("foo").leader = 2;
    incident.log.elect(2);
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  @Test
  void theChapterShowsWhatTheRepairPrints() throws Exception {
    String screen =
        incident
            .logdiff(
                List.of("--bootstrap-server", SERVER, "--plan-script=" + tools.file("plan.sh")))
            .out();
    assertShown("screen", screen.lines().takeWhile(line -> !line.contains("Keys: -k")));

    tools.run("plan.sh", "", "--execute", SERVER).ends(1, "Step 2: ").never("Step 3");
    List<String> rows = lines(written(".table-")).map(this::filled).toList();
    assertShown("table", rows.stream().limit(4).map(RepairChapterTest::firstColumns));

    String table = Files.write(tools.file("table.csv"), rows).toString();
    String dryRun = tools.run("plan.sh", "", "--decisions", table, SERVER).ends(0).said();
    assertShown(
        "check",
        dryRun
            .replace(table, "table.csv")
            .lines()
            .filter(line -> line.contains("control keys") || line.contains("is rebuilt from")));
    Path change = written(".change-");
    assertShown("change", lines(change).limit(3));
    assertFalse(incident.isRight());

    String code = change.toString().replaceFirst(".*-(\\w+)\\.csv", "$1");
    tools
        .run("plan.sh", "", "--execute", "--decisions", table, "--approve", code, SERVER)
        .ends(0, "Proven for 6 keys of foo-0", "The plan is carried out.", "--put-back KEY");
    assertTrue(incident.isRight());
  }

  private String filled(String row) {
    String key = row.split(",", -1)[5];
    return row.replaceFirst("^(\\w+),,", incident.live.contains(key) ? "$1,keep," : "$1,delete,");
  }

  private static String firstColumns(String row) {
    return String.join(",", List.of(row.split(",", -1)).subList(0, TABLE_COLUMNS_SHOWN));
  }

  private Path written(String infix) throws IOException {
    try (Stream<Path> files = Files.list(tools.folder())) {
      return files
          .filter(file -> file.toString().contains(infix) && file.toString().endsWith(".csv"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static Stream<String> lines(Path csv) throws IOException {
    return Files.readString(csv).replace("\uFEFF", "").lines();
  }

  private static void assertShown(String name, Stream<String> lines) throws IOException {
    String actual = lines.collect(Collectors.joining("\n")).stripTrailing();
    String text = Files.readString(CHAPTER);
    Matcher block =
        Pattern.compile("(?s)<!-- repair: " + name + " -->\n```\\w*\n(.*?)\n```").matcher(text);
    assertTrue(block.find() && !actual.isEmpty(), name);
    if (Golden.isUpdating()) {
      Files.writeString(
          CHAPTER, text.substring(0, block.start(1)) + actual + text.substring(block.end(1)));
    } else {
      assertEquals(actual, block.group(1), name);
    }
  }
}
