package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.repair.ModelCluster.Answer;

/**
 * Only broker 2 has some keys of foo, and a few of these should exist. The real program works on a
 * mock that follows the script's elections, rebuilds and writes.
 */
final class MockIncident implements AutoCloseable {
  private static final String TOPIC_ID = "lVzKJ03jT0uR7qbeNz_fTA";
  private static final Pattern ROW =
      Pattern.compile("(?m)^(k\\w+),(,[^,]*,'?foo,0,'?(\\d+),[^,]*,(keep[^,]*))");

  final ModelCluster cluster = new ModelCluster();
  final Host tools;
  final ProtocolMock.Topic topic;
  final ProtocolMock.Partition log;
  final NavigableSet<String> live = new TreeSet<>();
  final NavigableSet<String> deleted = new TreeSet<>();
  final List<String> disputed = new ArrayList<>();
  final ProtocolMock brokers = new ProtocolMock(ModelCluster.ID, 3);
  private final Map<Long, Map.Entry<String, Boolean>> records = new TreeMap<>();

  MockIncident(Path directory, Random random) throws Exception {
    this(directory);
    List<String> keys =
        new ArrayList<>(IntStream.range(100, 300).mapToObj(Integer::toString).toList());
    Collections.shuffle(keys, random);
    int liveDisputed = 1 + random.nextInt(3);
    disputed.addAll(keys.subList(0, 6 + random.nextInt(20)));
    disputed.forEach(key -> append(key, "saved", 2));
    log.leaveEmptyBatches(2, 0, disputed.size(), 1, 3);
    disputed.forEach(key -> log.skipOffset());
    live.addAll(disputed.subList(0, liveDisputed));
    deleted.addAll(disputed.subList(liveDisputed, disputed.size()));
    keys.subList(30, 30 + 6 * random.nextInt(2)).forEach(key -> produce(key, null));
    keys.subList(40, random.nextInt(4) == 0 ? 43 : 90).forEach(key -> produce(key, "value"));
  }

  /** With an empty log. */
  MockIncident(Path directory) throws Exception {
    topic = brokers.createTopic("foo", 1, TOPIC_ID);
    log = topic.partitions().get(0);
    ModelCluster.Topic foo = cluster.topic("foo");
    foo.id = TOPIC_ID;
    foo.leader = 1;
    foo.replicas = List.of(1, 2, 3);
    cluster.logdiff = this::logdiff;
    cluster.leaders.topicId = TOPIC_ID;
    cluster.leaders.afterAppend =
        (name, message) ->
            append(
                message.key(), message.value() == null ? null : new String(message.value(), UTF_8));
    cluster.mirror("foo", log);
    tools = new Host(directory, cluster);
  }

  void append(String key, String value, Integer... holders) {
    records.put(log.endOffset(), Map.entry(key, value != null));
    log.append(key, value, holders);
  }

  /** As the application, whose database changes too. */
  void produce(String key, String value) {
    cluster.leaders.skipTo("foo", log.endOffset());
    cluster.leaders.produce("foo", key.getBytes(UTF_8), value);
    append(key, value);
    (value == null ? live : deleted).remove(key);
    (value == null ? deleted : live).add(key);
  }

  /** Deletes a key, and lets the cleaners remove all its records. */
  void deleteAndCompact(String key) {
    records.forEach((offset, record) -> {
      if (record.getKey().equals(key)) {
        List.of(1, 2, 3).forEach(broker -> log.remove(broker, offset));
        cluster.leaders.remove("foo", offset);
      }
    });
    log.skipOffset();
    live.remove(key);
    produce("1", "value");
  }

  Set<String> servedBy(int broker) {
    Map<String, Boolean> last = new TreeMap<>();
    records.forEach((offset, record) -> {
      if (log.has(broker, offset)) {
        last.put(record.getKey(), record.getValue());
      }
    });
    last.values().removeIf(hasValue -> !hasValue);
    return last.keySet();
  }

  List<Set<String>> served() {
    return List.of(servedBy(1), servedBy(2), servedBy(3));
  }

  boolean isRight() {
    return served().stream().allMatch(live::equals);
  }

  /** The mock runs in another directory than the script, so the paths are absolute. */
  void compare(String... options) {
    logdiff(
        Stream.concat(
                Stream.of(
                    "--bootstrap-server",
                    SERVER,
                    "--plan-script=" + tools.file("script"),
                    "--decision-table=" + tools.file("blank")),
                Stream.of(options))
            .toList());
  }

  String table(Predicate<String> exists) throws IOException {
    return filled(Files.readString(tools.file("blank")), exists);
  }

  static String filled(String blank, Predicate<String> exists) {
    return ROW.matcher(blank)
        .replaceAll(row -> "$1," + (exists.test(row.group(3)) ? "$4" : "delete") + "$2");
  }

  Host.Run answer(String content, String typed) throws Exception {
    return tools.run(
        "script",
        typed,
        "--execute",
        "--decisions",
        Files.writeString(tools.file("answer"), content).toString(),
        SERVER);
  }

  /** Runs the command that a run has printed for putting a value back. */
  Host.Run putBack(Host.Run run, String key) throws Exception {
    return undo(run, "--put-back " + key, "");
  }

  /** Runs the printed way back, with some options in place of its --put-back-all. */
  Host.Run undo(Host.Run run, String options, String typed) throws Exception {
    String command =
        run.said().replaceFirst("(?s).*To undo the change of all keys: ([^\n]*).*", "$1");
    return tools.type(
        command
            .replace("undo.sh", tools.file("undo.sh").toString())
            .replace("--put-back-all", options),
        typed);
  }

  Answer logdiff(List<String> arguments) {
    return Answer.ofLogdiff(arguments, brokers, tools.environment);
  }

  @Override
  public void close() throws IOException {
    brokers.close();
  }
}
