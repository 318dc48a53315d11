package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Whatever topics, groups, transactional ids and hosts are called, a redacted output differs only
 * in its hashes, and in the order of what is sorted by name or by hash. The seed chooses a sample,
 * a mishap and awkward names. The output must be the same as for meaningless names.
 */
class RedactionLawTest {
  private static final List<String> SAMPLES =
      List.of(
          "lost-abort-marker-read-tv2-killed",
          "healthy",
          "stuck-lso-tv2-killed",
          "hanging-on-all",
          "lost-tombstone-tv2-killed",
          "lost-group-offsets",
          "last-surviving-marker");

  /** The samples' names, each with awkward names of the same length. */
  private static final Map<String, List<String>> AWKWARD =
      new TreeMap<>(
          Map.of(
              "foo", List.of("the", "out", "log", "key", "100", "1.0"),
              "orders", List.of("offset", "broker", "the-00", "log.id"),
              "payments", List.of("producer", "replicas", "the (id)", "20261201"),
              "victim", List.of("marker", "a of b", "offset"),
              "audit", List.of("group", "7 of ", "topic", "12345")));

  private static final List<String> MORE_TOPICS =
      List.of("%s-acme-merger", "%s-0", "%s.%<s", "data", "transaction", "commits", "2");
  private static final List<String> HOSTS =
      List.of(
          "broker",
          "replica",
          "the",
          "data",
          "kafka-0",
          "10.0.0.1",
          "broker 2",
          "directory-1",
          "of");
  private static final String AT = " --at 2026-12-01";

  /** A digit stands for a log dir, and a word in capitals for a name or a file. */
  private static final List<String> COMMANDS =
      List.of(
          "0 1 2 CONFIG",
          "0 1 2 CONFIG --verbose --json FILE --incident FILE --report FILE --markdown FILE --junit FILE --metrics FILE",
          "0 1 2 --plan -t TOPIC -t OTHER",
          "0 1 ABSENT -p OTHER-9 --json FILE",
          "risk 0 1 2 --verbose --json FILE" + AT,
          "check 0 1 CONFIG --verbose --json FILE",
          "start 1 --beside 0 2 --verbose --json FILE" + AT,
          "txns 0 1 2 --plan --json FILE",
          "txns 1 -p TOPIC-0 --verbose --json FILE",
          "txns 0 1 2 --transactional-id ID --json FILE");

  /** It has no option that hides topics. */
  private static final String KEY = "key K 0 1 2 --verbose --json FILE";

  private static final Pattern HASH_OR_TIME =
      Pattern.compile("\\b[0-9a-f]{8,}\\b(\\.\\d+)?|\\d{4}-\\d\\d-\\d\\d(</span>)?[T ][\\d:.]+");

  private enum Mishap {
    NONE,
    FOREIGN_FILES,
    NO_IDENTITY,
    SLIM_COPIES,
    DAMAGE
  }

  private record Names(Map<String, String> stored, String otherTopic, List<String> hosts) {
    String topic() {
      return stored.get("foo");
    }
  }

  @TempDir Path folder;
  private Path secret;

  @BeforeEach
  void writeSecret() throws IOException {
    secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef");
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("logdiff.namings", Effort.of(7, 35)));
  }

  @Tag(Effort.SLOW)
  @ParameterizedTest
  @MethodSource("seeds")
  void aRedactedOutputDiffersOnlyInItsHashes(int seed) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Map<String, String> stored = new TreeMap<>();
    AWKWARD.forEach((name, others) -> stored.put(name, others.get(random.nextInt(others.size()))));
    List<String> hosts = new ArrayList<>(HOSTS);
    Mishap mishap = Mishap.values()[seed % Mishap.values().length];

    if (mishap == Mishap.NO_IDENTITY) {
      // Without meta.properties, such a folder can be taken for a partition, also without --redact.
      hosts.removeIf(host -> TopicPartition.parse(host).isPresent());
    }
    Collections.shuffle(hosts, random);
    Names awkward =
        new Names(
            stored,
            MORE_TOPICS.get(random.nextInt(MORE_TOPICS.size())).formatted(stored.get("foo")),
            hosts.stream().limit(3).sorted().toList());
    Names neutral = meaningless(awkward, random);
    Sample sample =
        Samples.named(SAMPLES.get(seed % SAMPLES.size())).copyTo(folder.resolve("sample"));

    List<Path> one = lay(sample, mishap, neutral);
    List<Path> other = lay(sample, mishap, awkward);

    for (String command : COMMANDS) {
      assertSameWords(
          output(command, one, neutral),
          output(command, other, awkward),
          sample + ", " + mishap + ", " + awkward + ": " + command);
    }
    Map<String, String> withTopics = new TreeMap<>(neutral.stored);
    List.of("foo", "orders").forEach(topic -> withTopics.put(topic, stored.get(topic)));
    Names sameTopics = new Names(withTopics, awkward.otherTopic, neutral.hosts);
    assertSameWords(
        output(KEY, lay(sample, mishap, sameTopics), sameTopics),
        output(KEY, other, awkward),
        sample + ", " + mishap + ", " + awkward + ": " + KEY);
  }

  @Test
  void aFetchThatIsRefusedInPartNamesNoTopicAndNoHost() throws IOException {
    for (String command : List.of("--verbose", "risk", "txns")) {
      List<String> outputs = new ArrayList<>();
      for (String topic : List.of("pqzx", "read")) {
        try (WatchedCluster cluster = new WatchedCluster(folder, 1)) {
          cluster.brokers.createTopic(topic, 1);
          cluster.brokers.stop(3);
          SlimRuns.Run run =
              SlimRuns.run(
                  command,
                  "--bootstrap-server",
                  cluster.brokers.address(),
                  "-t",
                  topic,
                  "-t",
                  topic + "-acme",
                  "--redact",
                  secret,
                  "--redact-topics");
          assertTrue(run.out().contains("topic-"), run.toString());
          assertFalse(
              run.out().matches("(?s).*(pqzx|acme|orders|127\\.0|localhost|\\{\\{).*"), run.out());
          outputs.add(run.out());
        }
      }
      assertSameWords(outputs.get(0), outputs.get(1), command);
    }
  }

  /** The names keep their order, and their coordinators for up to three partitions. */
  private static Names meaningless(Names awkward, Random random) {
    Map<String, String> stored = new TreeMap<>(awkward.stored);
    stored.replaceAll((old, name) ->
        Stream.generate(() ->
                name.charAt(0)
                    + random
                        .ints(name.length() - 1, 'u', 'z' + 1)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
            .filter(
                each -> InternalTopic.partitionFor(each, 6) == InternalTopic.partitionFor(name, 6))
            .findFirst()
            .orElseThrow());
    String first = awkward.otherTopic.substring(0, 1);
    return new Names(
        stored,
        first + (awkward.otherTopic.compareTo(awkward.topic()) > 0 ? "zzzzzzq" : "aq"),
        List.of("qa", "qb", "qc"));
  }

  private List<Path> lay(Sample sample, Mishap mishap, Names names) throws IOException {
    Path root = Files.createTempDirectory(folder, names.hosts.get(0));
    List<Path> brokers = names.hosts.stream().map(root::resolve).toList();
    for (int i = 0; i < brokers.size(); i++) {
      RenamedCluster.copy(sample.brokers().get(i), brokers.get(i), names.stored);
      RenamedCluster.copy(
          sample.brokers().get(i).resolve("foo-0"),
          brokers.get(i).resolve(names.otherTopic + "-0"),
          Map.of());
      if (sample.name().equals("healthy")) { // then CONFIG counts, by which its group is misplaced
        Omissions.remove(brokers.get(i), "__cluster_metadata-0");
      }
    }
    Path own = brokers.get(1);
    Path partition = own.resolve(names.topic() + "-0");
    switch (mishap) {
      case NONE -> {}
      case NO_IDENTITY -> {
        Files.delete(own.resolve("meta.properties"));
        // In such a folder, equal logs named foo-0 and foo-0-0 count as those of two brokers.
        for (Path broker : brokers) {
          Omissions.remove(broker, Pattern.quote(names.otherTopic + "-0"));
        }
      }
      case FOREIGN_FILES, SLIM_COPIES -> {
        for (String suffix : List.of("-0 (copy)", "-0." + "a".repeat(32) + "-stray")) {
          RenamedCluster.copy(partition, own.resolve(names.topic() + suffix), Map.of());
        }
        Files.writeString(partition.resolve(names.otherTopic + ".txt"), "a note");
      }
      case DAMAGE -> {
        Files.writeString(
            own.resolve("cleaner-offset-checkpoint"), "0\n1\n" + names.topic() + " 0\n");
        Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n2\n0 0\n99 1\n");
      }
    }
    return mishap == Mishap.SLIM_COPIES ? SlimRuns.collect(brokers, root) : brokers;
  }

  /** The exit status, both streams and all files. */
  private String output(String command, List<Path> brokers, Names names) throws IOException {
    List<Path> files = new ArrayList<>();
    List<Object> words = new ArrayList<>();
    for (String word : command.split(" ", -1)) {
      if (word.equals("FILE")) {
        files.add(folder.resolve("output" + files.size()));
        Files.deleteIfExists(files.get(files.size() - 1));
      }
      words.add(
          switch (word) {
            case "0", "1", "2" -> brokers.get(Integer.parseInt(word));
            case "ABSENT" -> brokers.get(0).resolveSibling(names.otherTopic + ".gone");
            case "FILE" -> files.get(files.size() - 1);
            case "CONFIG" -> "--config=" + threeGroupCoordinators();
            case "ID" -> names.stored.get("payments");
            default -> word.replace("TOPIC", names.topic()).replace("OTHER", names.otherTopic);
          });
    }
    boolean isKey = command.equals(KEY);
    SlimRuns.Run run =
        SlimRuns.run(words, "--redact", secret, isKey ? List.of() : "--redact-topics");
    StringBuilder all = new StringBuilder(run.status() + "\n" + run.out() + run.err());
    for (Path file : files) {
      assertTrue(Files.exists(file), command + ": " + run);
      all.append(Files.readString(file));
    }
    // No mark of a stored name, no hash that anyone can make, and no stack trace.
    assertFalse(
        all.toString().matches("(?s).*(\\{\\{[A-Z]|(?<!hmac-)sha256:[0-9a-f]|\tat org.logdiff).*"),
        all::toString);
    return all.toString();
  }

  private Path threeGroupCoordinators() throws IOException {
    return Files.writeString(
        folder.resolve("topics.txt"),
        IntStream.range(0, 3)
            .mapToObj(
                "\tTopic: __consumer_offsets\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
                    ::formatted)
            .collect(
                Collectors.joining(
                    "",
                    "Topic: __consumer_offsets\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: \n",
                    "")));
  }

  private static void assertSameWords(String expected, String actual, String what) {
    Map<String, Integer> surplus = new TreeMap<>();
    words(expected).forEach(word -> surplus.merge(word, -1, Integer::sum));
    words(actual).forEach(word -> surplus.merge(word, 1, Integer::sum));
    surplus.values().removeIf(count -> count == 0);
    assertEquals(Map.of(), surplus, what);
  }

  private static Stream<String> words(String output) {
    return Pattern.compile("\\w+")
        .matcher(HASH_OR_TIME.matcher(output).replaceAll("HASH"))
        .results()
        .map(MatchResult::group);
  }
}
