package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.samples.Samples;

/** {@code export --transaction} saves what either outcome could destroy. */
class TransactionSaveTest extends SaveFixture {
  @Test
  void eachTransactionIsSavedWithTheValuesThatItReplaces() throws IOException {
    for (int seed = 0; seed < 4; seed++) {
      Random random = new Random(seed);
      byte[][] log = new byte[5000][];
      String[] keys = new String[log.length];
      NavigableSet<Integer> committed = new TreeSet<>();
      Map<Integer, List<Integer>> open = new HashMap<>();
      Map<String, List<Integer>> named = new TreeMap<>();
      for (int offset = 0; offset < log.length; offset++) {
        int producer = random.nextInt(4);
        if (open.containsKey(producer) && random.nextInt(6) == 0) {
          boolean commits = random.nextBoolean();
          log[offset] = marker(offset, producer, commits);
          open.remove(producer).stream().filter(each -> commits).forEach(committed::add);
          continue;
        }
        keys[offset] = "k" + random.nextInt(seed % 2 == 0 ? 8 : 1500);
        log[offset] = data(offset, producer, keys[offset]);
        if (producer > 0
            && open.putIfAbsent(producer, new ArrayList<>()) == null
            && random.nextInt(40) == 0) {
          named.put(producer + ":" + offset, open.get(producer));
        }
        (producer == 0 ? committed : open.get(producer)).add(offset);
      }
      segment(seed + "/b1/foo-0", 0, log);
      segment(seed + "/b2/foo-0", 0, Arrays.copyOf(log, 2000));
      segment(seed + "/b2/foo-0", 2000, Arrays.copyOfRange(log, 2000, log.length));

      export(
          0,
          Stream.concat(
                  Stream.of(folder.resolve("" + seed)),
                  named.keySet().stream().map(each -> "--transaction=foo-0:" + each))
              .toArray());

      open.forEach((producer, own) -> named.put(producer + ":" + own.get(0), own));
      for (Map.Entry<String, List<Integer>> each : named.entrySet()) {
        String name = "foo-0." + each.getKey().replace(':', '-');
        List<Integer> own = each.getValue();
        assertEquals(own, offsets(name + ".jsonl"));
        assertEquals(
            own.stream()
                .flatMap(at ->
                    committed.headSet(at, false).descendingSet().stream()
                        .filter(earlier -> keys[earlier].equals(keys[at]) && !own.contains(earlier))
                        .limit(1))
                .distinct()
                .sorted()
                .toList(),
            offsets(name + ".replaced.jsonl"),
            "seed " + seed + ", " + name);
      }
    }
  }

  @Test
  void aRecordThatAnyReplicaHasIsSavedAlsoBelowTheLogStart() throws IOException {
    segment(
        "logs/b1/foo-0", 0, data(0, 7, "a"), data(2, 7, "c"), marker(3, 7, false), data(4, 7, "d"));
    segment("logs/b2/foo-0", 0, data(1, 7, "b"), data(2, 7, "diverged"));
    Files.writeString(folder.resolve("logs/b1/log-start-offset-checkpoint"), "0\n1\nfoo 0 4\n");

    export(
        0, folder.resolve("logs"), "--transaction=foo-0:7:0..4", "--config=cleanup.policy=delete");

    assertEquals(List.of("foo-0.7-0.jsonl"), files());
    assertEquals(List.of(0, 1, 2, 2, 4), offsets("foo-0.7-0.jsonl"));
  }

  /** The way back takes the replaced values unseen, so none of them may be aborted later. */
  @Test
  void eachUndecidedTransactionWithAReplacedRecordGetsAFileOfItsOwn() throws IOException {
    segment("logs/b1/foo-0", 0, data(0, 0, "a"), data(1, 8, "a"));
    segment(
        "logs/b2/foo-0",
        0,
        data(0, 0, "a"),
        data(1, 8, "a"),
        marker(2, 8, false),
        data(3, 8, "a"),
        data(4, 9, "b"),
        data(5, 7, "a"),
        data(6, 8, "c"));

    export(0, folder.resolve("logs"), "--transaction=foo-0:7:5");

    assertEquals(
        List.of(
            "foo-0.7-5.jsonl", "foo-0.7-5.replaced.jsonl", "foo-0.8-1.jsonl", "foo-0.8-3.jsonl"),
        files());
    assertEquals(List.of(0), offsets("foo-0.7-5.replaced.jsonl"));
    assertEquals(List.of(1), offsets("foo-0.8-1.jsonl"));
    assertEquals(List.of(3, 6), offsets("foo-0.8-3.jsonl"));
  }

  @Test
  void aReplacedRecordWhoseMarkerIsUnreadableIsSaved() throws IOException {
    segment("b1/foo-0", 0, data(0, 8, "a"), new byte[marker(1, 8, true).length], data(2, 7, "a"));

    export(0, folder.resolve("b1"), "--transaction=foo-0:7:2");

    assertEquals(List.of(), offsets("foo-0.7-2.replaced.jsonl"));
    assertEquals(List.of(0), offsets("foo-0.8-0.jsonl"));
  }

  @Test
  void anAbsentPartitionDoesNotStopTheProducersOtherRecords() throws IOException {
    segment("b1/bar-0", 0, data(0, 7, "a"), marker(1, 7, true), data(2, 7, "a"), data(3, 8, "b"));

    assertSays("foo-0 is not saved", export(3, folder.resolve("b1"), "--transaction=foo-0:7:0"));
    assertEquals(List.of("bar-0.7-2.jsonl", "bar-0.7-2.replaced.jsonl"), files());
    assertSays("no record left", export(0, folder.resolve("b1"), "--transaction=bar-0:9:0"));
    export(0, folder.resolve("b1"), "--transaction=open", "--config=cleanup.policy=delete");
    assertEquals(List.of("bar-0.7-2.jsonl", "bar-0.8-3.jsonl"), files());
  }

  @Test
  void aProducerSnapshotShowsWhatIsOpen() throws IOException {
    Path broker = Samples.named("stuck-lso-aborted-gravestone-tv2-killed").broker("kafka2");

    export(0, broker, "--transaction=open");

    assertEquals(2, files().size());
    assertFalse(offsets(files().get(0)).isEmpty());
  }

  @Test
  void damageCountsOnlyIfNoReplicaHasTheBatch() throws IOException {
    segment("logs/b1/foo-0", 0, data(0, 7, "a"), damaged(data(1, 7, "b")), data(2, 7, "c"));
    assertSays("cannot be read", export(3, folder.resolve("logs"), "--transaction=foo-0:7:0"));

    segment(
        "logs/b2/foo-0",
        0,
        data(0, 7, "a"),
        data(1, 7, "b"),
        data(2, 7, "c"),
        Arrays.copyOf(data(3, 7, "d"), 65));
    export(0, folder.resolve("logs"), "--transaction=foo-0:7:0");
    assertEquals(List.of(0, 1, 2), offsets("foo-0.7-0.jsonl"));
  }

  @Test
  void aSlimCopyAndContradictoryOptionsAreRefused() throws IOException {
    Path slim = folder.resolve("slim.tar.zst");
    TestConsole test = TestConsole.pipe();
    assertEquals(
        0,
        Program.run(
            test.console,
            "collect",
            Samples.named("lost-tombstone").broker("kafka1").toString(),
            "--to=" + slim),
        test.err());

    assertSays("collect --whole", export(2, slim, "--transaction=foo-0:7:0"));
    assertSays("collect --whole", export(2, slim, "--tails"));
    assertSays("is not T-P:PRODUCER", export(2, slim, "--transaction=foo-0:7:5..4"));
    assertSays("exclude each other", export(2, slim, "--transaction=foo-0:7:0", "--latest"));
    assertSays("goes with --tails", export(2, slim, "--tail=foo-0:7"));
  }

  @Test
  void aClusterWithABrokerDownIsAskedWhereTheProducerHasRecords() throws IOException {
    try (ProtocolMock brokers = new ProtocolMock("cluster", 3)) {
      List<ProtocolMock.Partition> orders = brokers.createTopic("orders", 2).partitions();
      ProtocolMock.Topic events = brokers.createTopic("events", 1);
      events.settings().put("cleanup.policy", "delete");
      orders.get(0).appendInTransaction(8, "holds", "the LSO");
      orders.get(0).append("a", "old");
      orders.get(0).appendInTransaction(7, "a", "new");
      events.partitions().get(0).append("a", "x".repeat(200_000));
      events.partitions().get(0).appendInTransaction(7, "a", "new");
      orders.get(1).reassign(List.of(3));
      brokers.stop(3);
      String cluster = "--bootstrap-server=" + brokers.address();

      assertSays("open transactions of orders-1", export(0, cluster, "--transaction=orders-0:7:2"));

      assertEquals(
          List.of("events-0.7-1.jsonl", "orders-0.7-2.jsonl", "orders-0.7-2.replaced.jsonl"),
          files());
      assertEquals(List.of(1), offsets("events-0.7-1.jsonl"));
      assertEquals(List.of(1), offsets("orders-0.7-2.replaced.jsonl"));
      assertTrue(brokers.sentBytes() < 200_000);
      assertSays(
          "orders-1 is not saved: it is offline", export(3, cluster, "--transaction=orders-1:7:0"));
      assertEquals(List.of(2), offsets("orders-0.7-2.jsonl"));
      export(0, cluster, "--transaction=open");
      assertEquals(List.of(0), offsets("orders-0.8-0.jsonl"));
    }
  }
}
