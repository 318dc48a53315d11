package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** One incident has one account, which fits a screen and whose numbers add up. */
class IncidentAccountTest {
  private static final String ONLY_LEADERS_ARE_READ = "--config=replica.selector.class=";
  private static final String STUCK = "stuck-lso-tv2-killed";
  private static final String PROVEN_TOMBSTONE = "lost-tombstone-tv2-killed-cleaned";
  private static final Pattern KEYS =
      Pattern.compile(
          "(\\d+)\\s+(?:extra\\s+key|missing\\s+key|different\\s+value|keys?\\s+in\\s)");

  @TempDir Path folder;

  /** Broker 2 leads one of two stuck partitions, and two of the three with a probable loss. */
  private OldCluster oneOutage() throws IOException {
    return new OldCluster(folder)
        .with("healthy", "countries", 2)
        .with(STUCK, "carts", 2)
        .with(STUCK, "imports", 1)
        .with(OldCluster.PROBABLE_TOMBSTONE, "customers", 2)
        .with(OldCluster.PROBABLE_TOMBSTONE, "prices", 2)
        .with(OldCluster.PROBABLE_TOMBSTONE, "stock", 3)
        .with(PROVEN_TOMBSTONE, "invoices", 1)
        .with("lost-abort-marker-tv2-killed", "orders", 3);
  }

  private String screenThatAddsUp(OldCluster cluster, int partitions, int mostLines, String option)
      throws IOException {
    Path saved = folder.resolve("saved.jsonl");
    String screen = cluster.screen(option, "--disputed-keys=" + saved);
    int keys = Files.readAllLines(saved).size();

    assertTrue(screen.lines().count() <= mostLines, screen);
    assertTrue(screen.lines().allMatch(line -> line.length() <= 80), screen);
    assertEquals(
        keys,
        KEYS.matcher(screen).results().mapToInt(each -> Integer.parseInt(each.group(1))).sum(),
        screen);
    assertSays(screen, "INCONSISTENT in " + partitions + " of ", "save the " + keys + " keys");
    assertEquals(
        1,
        Pattern.compile("likely|If so|probably\\s+miss").matcher(screen).results().count(),
        screen);
    assertFalse(screen.contains("--away") || screen.contains("--broker-logs"), screen);
    return screen;
  }

  @Test
  void oneOutageFitsATerminal() throws IOException {
    assertSays(
        screenThatAddsUp(oneOutage(), 7, 24, ONLY_LEADERS_ARE_READ),
        "Consumers are stuck now in carts-0, and probably affected in 2 more.",
        "Broker 2 differs from brokers 1 and 3, which agree with each other.",
        "It lacks 3 transaction markers, such as the COMMIT marker of producer 1001 in carts-0",
        "1 different value");
  }

  @Test
  void outagesOfTwoBrokersWithUnknownRacksFitThirtyLines() throws IOException {
    OldCluster cluster =
        oneOutage()
            .with(STUCK, "a-topic-whose-name-is-too-long-for-a-column", 3, 3)
            .with(OldCluster.PROBABLE_TOMBSTONE, "users", 1, 3)
            .with("lost-abort-marker-tv2-killed", "refunds", 1, 3);
    assertSays(
        screenThatAddsUp(cluster, 10, 30, "-k"),
        "stuck now in a-topic-whose-name-is-too-long-for-a-column-0 and carts-0, and perhaps affected in 8 more");
  }

  @Test
  void theFirstLineAlsoCountsAMarkerThatAllReplicasLack() throws IOException {
    assertSays(
        oneOutage().with("skipped-markers", "bills", 1).screen(ONLY_LEADERS_ARE_READ),
        "Consumers are stuck now in carts-0, and perhaps affected in 3 more.");
  }

  @Test
  void aSymptomIsCountedOnlyWhereItOccurs() throws IOException {
    assertSays(
        new OldCluster(folder).with(STUCK, "carts", 2).with(PROVEN_TOMBSTONE, "users", 2).screen(),
        "Consumers are stuck now in carts-0, and affected in 1 more.");
  }

  private OldCluster provenLosses() throws IOException {
    return new OldCluster(folder)
        .with("lost-abort-marker-tv2-killed", "payments", 2)
        .with(STUCK, "carts", 2)
        .with(PROVEN_TOMBSTONE, "invoices", 2)
        .with(PROVEN_TOMBSTONE, "users", 1);
  }

  @Test
  void whatConsumersGetComesBeforeTheCauseAndEachLossHasOneCount() throws IOException {
    String screen = provenLosses().screen(ONLY_LEADERS_ARE_READ);
    String words = screen.replaceAll("\\s+", " ");

    assertSays(
        screen,
        "wrong outcome in payments-0",
        "missed 2 tombstones",
        "save the keys",
        "--plan-script carries it out");
    int effect = words.indexOf("Most likely, consumers see deleted keys again in invoices-0.");
    assertTrue(0 <= effect && effect < words.indexOf("differs from"), screen);
    assertFalse(KEYS.matcher(screen).find(), screen);
  }

  @Test
  void aWrittenScriptSaysHowToRunIt() {
    Path script = folder.resolve("plan.sh");
    String sample = "samples/captured/lost-tombstone";

    assertSays(
        SlimRuns.run(sample, "--plan-script", script).err(),
        "bash " + script + " HOST:PORT",
        "bash " + script + " --execute HOST:PORT");
    assertEquals("", SlimRuns.run(sample, "--plan-script", script, "--quiet").err());
  }

  @Test
  void theIncidentReportHasTheEffectTheTimeLineAndTheCause() throws IOException {
    Path page = folder.resolve("page.html");
    Path document = folder.resolve("incident.json");
    SlimRuns.run("samples/captured/lost-tombstone", "--report", page, "--incident", document);
    JsonNode incident = new ObjectMapper().readTree(document.toFile());

    assertEquals("keys-back", incident.at("/effects/0/effect").asString());
    assertEquals("billing", incident.at("/effects/0/groups/0/group").asString());
    assertEquals("Broker 2 leaves the ISR.", incident.at("/timeline/0/summary").asString());
    // The sample's outage lasts from 21:41:21 to 21:41:27.
    assertEquals(6_000, incident.at("/causes/0/outageMs").asLong(), 1_000);
    for (String text :
        List.of(incident.at("/causes/0/summary").asString(), Files.readString(page))) {
      assertSays(text, "out of the ISR for ", "delete.retention.ms", "(set for the topic) in foo");
    }
  }

  @Test
  void aStuckOffsetHasNoConditionBesideAProbableLoss() throws IOException {
    String screen = new OldCluster(folder).with("two-late-replicas", "foo", 2).screen();
    assertSays(
        screen,
        "Happening now: read_committed consumers are stuck.",
        "The last stable offset of broker 2 is stuck");
  }

  @Test
  void notesAndThePastAreUnderPlanAndEveryFormatHasTheAccount() throws IOException {
    OldCluster cluster = oneOutage();
    Files.createDirectory(cluster.logDirs().resolve("kafka1/old-backup"));
    Path markdown = folder.resolve("summary.md");
    Path page = folder.resolve("page.html");

    assertFalse(
        cluster.screen("--markdown=" + markdown, "--report=" + page).contains("old-backup"));
    assertSays(cluster.screen("--plan"), "old-backup", "The files do not show when broker 2");
    assertSays(Files.readString(markdown), "- It lacks 3 transaction markers");
    assertSays(Files.readString(page), "<li>It lacks 3 transaction markers");
  }

  @Test
  void keysWithoutRoomForTheirTombstonesAreNotCalledDeleted() throws IOException {
    String screen = withValuesOnlyOnSecond(30, 4, "--color=never");
    assertSays(screen, "Missed tombstones cannot explain at least 26 of 30 keys");
    assertFalse(screen.contains("robably miss"), screen);
  }

  @Test
  void theRowsAndTheQuestionShowTheIdsOfLongKeys() throws IOException {
    String text = withValuesOnlyOnSecond(2, 10, "--verbose");
    assertSays(text.substring(0, text.indexOf("What to do")), "id=0", "id=1");
    assertSays(text.replaceAll("\\s", ""), longKey(0), longKey(1));
  }

  @Test
  void aStepHasTheSameNumberInEveryForm() throws IOException {
    OldCluster cluster = oneOutage().with(STUCK, "refunds", 1, 3);
    Path markdown = folder.resolve("summary.md");
    String screen = withoutConditions(cluster.screen("--markdown=" + markdown));
    String plan = withoutConditions(cluster.screen("--plan"));
    List<MatchResult> steps =
        Pattern.compile("(?m)^  (\\d+)(?:-(\\d+))?(\\. \\w+)").matcher(screen).results().toList();
    int next = 1;
    for (MatchResult step : steps) {
      assertEquals(next, Integer.parseInt(step.group(1)), screen);
      for (int last = Integer.parseInt(step.group(step.group(2) == null ? 1 : 2));
          next <= last;
          next++) {
        assertSays(plan, " " + next + step.group(3));
        assertSays(withoutConditions(Files.readString(markdown)), " " + next + step.group(3));
      }
    }
    assertTrue(next > steps.size() + 1, screen);
  }

  /** A line for several rebuilds has the condition of any of them before its verb. */
  private static String withoutConditions(String text) {
    return text.replace("After the answer, rebuild", "Rebuild");
  }

  @Test
  void aTopicIsNamedHoweverLongItsNameIs() throws IOException {
    String name = "a-very-long-name".repeat(4);
    assertSays(
        new OldCluster(folder)
            .with(OldCluster.PROBABLE_TOMBSTONE, name + "1", 1)
            .with(OldCluster.PROBABLE_TOMBSTONE, name + "2", 1)
            .screen(),
        "2 extra keys, in " + name + "1 and 1 more topic");
  }

  @Test
  void theDeletedKeysAreListedWithoutThoseBehindAStuckOffset() throws IOException {
    Path all = folder.resolve("all");
    Path deleted = folder.resolve("deleted");
    new OldCluster(folder)
        .with(STUCK, "carts", 2)
        .with(OldCluster.PROBABLE_TOMBSTONE, "prices", 2)
        .with(PROVEN_TOMBSTONE, "users", 2)
        .screen("--keys=" + all, "--deleted-keys=" + deleted);
    List<String> lines = Files.readAllLines(deleted);
    List<String> affected = Files.readAllLines(all);
    assertEquals(
        List.of("prices-0 probably-deleted", "users-0 deleted"),
        lines.stream().map(line -> line.replaceFirst("\t.*\t", " ")).toList());
    assertTrue(
        affected.containsAll(
            lines.stream().map(line -> line.substring(0, line.lastIndexOf('\t'))).toList()));
    assertTrue(affected.stream().anyMatch(line -> line.startsWith("carts-0\t")));
  }

  private static String longKey(int id) {
    return "schema,".repeat(20) + "id=" + id + ",source".repeat(20);
  }

  /** All replicas lack some offsets after those values, and go on in a later leader epoch. */
  private String withValuesOnlyOnSecond(int values, int gap, String option) throws IOException {
    for (int node = 1; node <= 3; node++) {
      Path replica = Files.createDirectories(folder.resolve("kafka" + node + "/foo-0"));
      try (FileChannel log =
          FileChannel.open(
              replica.resolve("0".repeat(20) + ".log"),
              StandardOpenOption.CREATE_NEW,
              StandardOpenOption.WRITE)) {
        for (int offset = node == 2 ? 0 : values; offset <= values; offset++) {
          log.write(batch(offset, 0));
        }
        log.write(batch(values + gap + 1, 2));
      }
    }
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, folder.toString(), "--config=cleanup.policy=compact", "-k", option);
    return test.out();
  }

  private static ByteBuffer batch(int offset, int leaderEpoch) {
    return MemoryRecords.withRecords(
            offset,
            Compression.NONE,
            leaderEpoch,
            new SimpleRecord(
                1_790_000_000_000L + offset,
                longKey(offset).getBytes(StandardCharsets.UTF_8),
                new byte[1]))
        .buffer();
  }
}
