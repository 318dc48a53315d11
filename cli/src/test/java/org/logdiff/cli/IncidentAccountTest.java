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
import java.util.regex.Pattern;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One incident has one account, which fits a screen and whose numbers add up. */
class IncidentAccountTest {
  private static final String ONLY_LEADERS_ARE_READ = "--config=replica.selector.class=";
  private static final String STUCK = "stuck-lso-tv2-killed";
  private static final String PROVEN_TOMBSTONE = "lost-tombstone-tv2-killed-cleaned";
  private static final Pattern ROW = Pattern.compile("(?m)^  \\S.*?  +(\\d+)  +(\\d+)  \\S");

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
    assertEquals(List.of(partitions, keys), List.of(sum(screen, 1), sum(screen, 2)), screen);
    assertSays(screen, "INCONSISTENT in " + partitions + " of ", "save the " + keys + " keys");
    assertEquals(1, Pattern.compile("Most likely").matcher(screen).results().count(), screen);
    assertFalse(screen.contains("--away") || screen.contains("--broker-logs"), screen);
    return screen;
  }

  private static int sum(String screen, int column) {
    return ROW.matcher(screen).results().mapToInt(row -> Integer.parseInt(row.group(column))).sum();
  }

  @Test
  void oneOutageFitsATerminal() throws IOException {
    assertSays(
        screenThatAddsUp(oneOutage(), 7, 24, ONLY_LEADERS_ARE_READ),
        "Consumers are stuck now in 1 and probably affected in 2 more.",
        "Broker 2 differs from brokers 1 and 3, which agree with each other.",
        "a stuck last stable offset 2 ");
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
        "stuck now in 2, probably affected in 2 more and perhaps affected in 6 more (on followers");
  }

  @Test
  void aSymptomIsCountedOnlyWhereItOccurs() throws IOException {
    assertSays(
        new OldCluster(folder).with(STUCK, "carts", 2).with(PROVEN_TOMBSTONE, "users", 2).screen(),
        "Happening now in 1 partition: read_committed consumers are stuck.");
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
  void notesAndThePastAreUnderPlanAndEveryFormatHasTheTable() throws IOException {
    OldCluster cluster = oneOutage();
    Files.createDirectory(cluster.logDirs().resolve("kafka1/old-backup"));
    Path markdown = folder.resolve("summary.md");
    Path page = folder.resolve("page.html");

    assertFalse(
        cluster.screen("--markdown=" + markdown, "--report=" + page).contains("old-backup"));
    assertSays(cluster.screen("--plan"), "old-backup", "The files do not show when broker 2");
    assertSays(Files.readString(markdown), "| a stuck last stable offset | 2 |");
    assertSays(Files.readString(page), "<td>a stuck last stable offset</td>");
  }

  @Test
  void keysWithoutRoomForTheirTombstonesAreNotCalledDeleted() throws IOException {
    String screen = withValuesOnlyOnSecond(30, 4, "--color=never");
    assertSays(screen, "Missed tombstones cannot explain at least 26 of 30 keys");
    assertFalse(screen.contains("Most likely"), screen);
  }

  @Test
  void theRowsAndTheQuestionShowTheIdsOfLongKeys() throws IOException {
    String text = withValuesOnlyOnSecond(2, 10, "--plan");
    assertSays(text.substring(0, text.indexOf("What to do")), "id=0", "id=1");
    assertSays(text.replaceAll("\\s", ""), longKey(0), longKey(1));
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
