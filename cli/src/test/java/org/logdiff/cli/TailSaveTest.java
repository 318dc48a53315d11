package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code export --tails} copies what the start of a broker could truncate. */
class TailSaveTest extends SaveFixture {
  private Path broker;

  @BeforeEach
  void write() throws IOException {
    broker = folder.resolve("b1");
    for (String partition : List.of("foo-0", "foo-1", "foo-2", "__cluster_metadata-0")) {
      segment("b1/" + partition, 0, data(0, 0, "a"), data(1, 0, "b", "c"));
      segment("b1/" + partition, 3, data(3, 0, "d"), data(4, 0, "e"), new byte[4096]);
    }
    Files.writeString(broker.resolve("replication-offset-checkpoint"), "0\n2\nfoo 0 2\nfoo 1 5\n");
  }

  private List<Integer> read(Path tail) throws IOException {
    export(0, tail, "--skip-open");
    return offsets(tail.getFileName() + ".jsonl");
  }

  @Test
  void aTailBeginsAtTheHighWatermarkOrElseWithTheLog() throws IOException {
    assertSays("1 log is saved whole", export(0, broker, "--tails", "--tail=foo-0:4"));
    Path saved = out;

    assertEquals(List.of("foo-0", "foo-2"), files());
    assertEquals(List.of(1, 2, 3, 4), read(saved.resolve("foo-0")));
    assertEquals(List.of(0, 1, 2, 3, 4), read(saved.resolve("foo-2")));
  }

  @Test
  void theRecordsOfATailKeepTheirEpochAndTopicId() throws IOException {
    String id = "lVzKJ03jT0uR7qbeNz_fTA";
    Files.writeString(broker.resolve("foo-0/partition.metadata"), "version: 0\ntopic_id: " + id);
    export(0, broker, "--tails");

    assertEquals(List.of(1, 2, 3, 4), read(out.resolve("foo-0")));
    for (String line : Files.readAllLines(out.resolve("foo-0.jsonl"))) {
      assertSays(",\"leaderEpoch\":0,\"topicId\":\"" + id + "\"}", line);
    }
  }

  @Test
  void aLowerOffsetCountsWhateverTheIndexSays() throws IOException {
    for (int position : new int[] {7, data(3, 0, "d").length, 1 << 20}) {
      Files.write(
          broker.resolve("foo-1/00000000000000000003.index"),
          ByteBuffer.allocate(8).putInt(0).putInt(position).array());

      assertSays(
          "do not have bar-0", export(0, broker, "--tails", "--tail=foo-1:4", "--tail=bar-0:0"));
      assertEquals(List.of(4), read(out.resolve("foo-1")));
    }
  }

  @Test
  void tornBytesAreKeptBesideTheBatches() throws IOException {
    byte[] torn = Arrays.copyOf(data(5, 0, "f"), 65);
    segment("b1/foo-0", 3, data(3, 0, "d", "e"), torn);
    segment("b1/foo-1", 3, data(3, 0, "d", "e"), torn);

    export(0, broker, "--tails");
    Path saved = out;

    assertArrayEquals(torn, Files.readAllBytes(saved.resolve("foo-0.3.torn")));
    assertEquals(List.of(1, 2, 3, 4), read(saved.resolve("foo-0")));
    assertEquals(List.of(), read(saved.resolve("foo-1")));
  }

  @Test
  void brokenLogDirsAreNoObstacle() throws IOException {
    Path empty = Files.createDirectory(folder.resolve("empty"));
    Files.writeString(broker.resolve("replication-offset-checkpoint"), "garbage");
    Files.createDirectory(broker.resolve("bar-0"));
    segment("b2/foo-1", 9, data(9, 0, "a"));
    segment("b2/foo-7." + "a".repeat(32) + "-stray", 0, data(0, 0, "a"));

    assertSays("nothing to save", export(0, empty, "--tails"));
    assertSays("no such directory", export(3, folder.resolve("typo"), "--tails"));
    export(0, broker + "," + empty + "," + folder.resolve("b2"), "--tails");

    assertEquals(List.of("copy2", "foo-0", "foo-1", "foo-2"), files());
    assertEquals(List.of(9), read(out.resolve("copy2/foo-1")));
  }
}
