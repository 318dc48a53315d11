package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.cli.SlimRuns.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * With less evidence the answer may get vaguer. It never blames a replica that the whole evidence
 * calls right, and never turns green without saying in its first lines what was missing.
 *
 * <p>{@code -Dlogdiff.omissions=N} runs more seeds, from {@code -Dlogdiff.seed} on.
 */
class LessEvidenceLawTest {
  private static final int FIRST_LINES = 5;
  private static final int SCREEN_LINES = 24;

  /** What has failed stays, to be looked at. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  static LongStream seeds() {
    long first = Long.getLong("logdiff.seed", 0);
    return LongStream.range(
        first, first + Integer.getInteger("logdiff.omissions", Effort.of(20, 48)));
  }

  private record Answer(int status, String text, JsonNode partitions) {}

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theAnswerOnlyGetsVaguer(long seed) throws IOException {
    // The first numbers of Random are much alike for seeds that follow each other.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Sample> samples = Samples.all().stream().filter(s -> s.brokers().size() > 1).toList();
    Sample sample = samples.get(random.nextInt(samples.size())).copyTo(folder.resolve("copy"));
    List<String> partitions = partitionsOfUsers(sample.brokers().get(0));
    String partition = partitions.get(random.nextInt(partitions.size()));
    List<String> selection = random.nextInt(4) == 0 ? List.of() : List.of("-p", partition);
    Answer whole = answer(sample.brokers(), selection);
    Omissions omissions = new Omissions(sample.brokers(), partition, random);
    Answer less = answer(omissions.make(), selection);

    List<String> broken = new ArrayList<>();
    less.partitions.forEach(report -> broken.addAll(blamed(report, whole)));
    String firstLines = less.text.lines().limit(FIRST_LINES).collect(Collectors.joining(" "));
    if (less.status == 0
        && whole.status != 0
        && !Pattern.compile(omissions.words()).matcher(firstLines.replaceAll("\\s+", " ")).find()) {
      broken.add("turns green without a word:\n" + less.text);
    }
    assertEquals(List.of(), broken, sample.directory() + " " + selection + ", " + omissions);
  }

  static LongStream everyFourthSeed() {
    return seeds().filter(seed -> seed % 4 == 0);
  }

  /** It is made before or after the copies, so its leader and ISR can be any. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("everyFourthSeed")
  void aDescriptionInPlaceOfTheMetadataBlamesNoCorrectReplica(long seed) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Sample> samples = Samples.all().stream().filter(s -> s.brokers().size() > 1).toList();
    Sample sample = samples.get(random.nextInt(samples.size())).copyTo(folder.resolve("copy"));
    List<String> partitions = partitionsOfUsers(sample.brokers().get(0));
    String partition = partitions.get(random.nextInt(partitions.size()));
    Answer whole = answer(sample.brokers(), List.of("-p", partition));
    List<String> nodes =
        new ArrayList<>(whole.partitions.at("/0/replicas").findValuesAsString("nodeId"));
    Collections.shuffle(nodes, random);
    List<String> isr = nodes.subList(0, 1 + random.nextInt(nodes.size()));
    String description =
        "Topic: %s\tLeader: %s\tReplicas: %s\tIsr: %s"
            .formatted(
                partition.replaceFirst("-(\\d+)$", "\tPartition: $1"),
                isr.get(0),
                String.join(",", nodes),
                String.join(",", isr));
    Path file = Files.writeString(folder.resolve("topics.txt"), description);
    for (Path broker : sample.brokers()) {
      Omissions.remove(broker, "__cluster_metadata-0");
    }

    Answer less = answer(sample.brokers(), List.of("-p", partition, "--config", file.toString()));

    assertEquals(
        List.of(), blamed(less.partitions.get(0), whole), sample.directory() + " " + description);
  }

  static Stream<Arguments> commandsAndSeeds() {
    List<String> commands = List.of("risk", "check", "start");
    return seeds()
        .mapToObj(seed -> Arguments.of(commands.get((int) (seed % commands.size())), seed));
  }

  /** These name no replica wrong, so each error counts as blame. */
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("commandsAndSeeds")
  void soDoTheAnswersOfTheOtherCommands(String command, long seed) throws IOException {
    Random random = new Random(new SplittableRandom(~seed).nextLong());
    List<Sample> samples = Samples.all().stream().filter(s -> s.brokers().size() > 1).toList();
    Sample sample = samples.get(random.nextInt(samples.size())).copyTo(folder.resolve("copy"));
    List<String> partitions = partitionsOfUsers(sample.brokers().get(0));
    String partition = partitions.get(random.nextInt(partitions.size()));
    Path started = sample.brokers().get(random.nextInt(sample.brokers().size()));
    Set<String> notRight = new HashSet<>();
    for (JsonNode report : answer(sample.brokers(), List.of()).partitions) {
      Set<String> names = new HashSet<>(report.get("replicas").findValuesAsString("name"));
      report.get("right").forEach(name -> names.remove(name.asString()));
      if (command.equals("start") || report.get("partition").asString().equals(partition)) {
        notRight.addAll(report.get("verdict").asString().equals("consistent") ? Set.of() : names);
      }
    }
    Answer whole = answerOf(command, sample.brokers(), started, partition);
    Omissions omissions = new Omissions(sample.brokers(), partition, random);
    Answer less = answerOf(command, omissions.make(), started, partition);

    Set<String> broken = blame(less.partitions, notRight, omissions.ownErrors());
    broken.removeAll(blame(whole.partitions, notRight, Set.of()));
    String screen = less.text.lines().limit(SCREEN_LINES).collect(Collectors.joining(" "));
    // One that checks single replicas says nothing of a broker that it was not given.
    boolean isAskedLess =
        command.equals("check")
            && less.partitions.findValues("partition").size()
                < whole.partitions.findValues("partition").size();
    if (less.status == 0
        && whole.status != 0
        && !isAskedLess
        && !Pattern.compile(omissions.words()).matcher(screen.replaceAll("\\s+", " ")).find()) {
      broken.add("turns green without a word:\n" + less.text);
    }
    assertEquals(
        Set.of(),
        broken,
        command
            + " "
            + sample.directory()
            + " "
            + partition
            + " "
            + started.getFileName()
            + ", "
            + omissions);
  }

  /** On the screen that users get. Its partitions are the whole document. */
  private Answer answerOf(String command, List<Path> brokers, Path started, String partition)
      throws IOException {
    Path json = Files.createTempDirectory(folder, "answer").resolve("answer.json");
    List<String> words = new ArrayList<>(List.of(command, "--json", json.toString()));
    if (command.equals("start")) {
      words.add((brokers.contains(started) ? started : brokers.get(0)).toString());
      brokers.stream()
          .filter(broker -> !words.contains(broker.toString()))
          .toList()
          .forEach(broker -> words.addAll(List.of("--beside", broker.toString())));
    } else {
      brokers.forEach(broker -> words.add(broker.toString()));
      words.addAll(List.of("-p", partition));
    }
    TestConsole test = TestConsole.screen();
    int status = Program.run(test.console, words.toArray(String[]::new));
    return new Answer(status, test.out(), new ObjectMapper().readTree(json.toFile()));
  }

  private static Set<String> blame(JsonNode document, Set<String> notRight, Set<String> allowed) {
    Set<String> blame = new TreeSet<>();
    for (JsonNode finding : document.findParents("severity")) {
      String replica = finding.path("replica").asString();
      if (isBlame(finding)
          && !notRight.contains(replica)
          && !allowed.contains(finding.get("id").asString())) {
        blame.add(finding.get("id").asString() + " on " + replica);
      }
    }
    return blame;
  }

  private static boolean isBlame(JsonNode finding) {
    String replica = finding.path("replica").asString();
    return finding.get("severity").asString().equals("error")
        && finding.hasNonNull("replica")
        && !finding.at("/readings/0/id").asString().equals("missing-segment")
        && finding.path("readings").findValuesAsString("replica").stream()
            .allMatch(other -> other.isEmpty() || other.equals(replica));
  }

  private static List<String> partitionsOfUsers(Path broker) throws IOException {
    try (Stream<Path> entries = Files.list(broker)) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .filter(name -> name.matches("[a-z].*-\\d+"))
          .sorted()
          .toList();
    }
  }

  private Answer answer(List<Path> brokers, List<String> selection) throws IOException {
    Path json = Files.createTempDirectory(folder, "answer").resolve("evidence.json");
    SlimRuns.Run run = run(brokers, selection, "--json", json);
    return new Answer(
        run.status(), run.out(), new ObjectMapper().readTree(json.toFile()).get("partitions"));
  }

  /**
   * Blamed is who is called wrong, or has an error that no other reading takes from it. An error
   * whose likeliest reading is a file left out of the copy blames no broker.
   */
  private static List<String> blamed(JsonNode report, Answer whole) {
    Set<String> right = new HashSet<>();
    for (JsonNode other : whole.partitions) {
      if (other.get("partition").equals(report.get("partition"))) {
        other.get("right").forEach(name -> right.add(name.asString()));
      }
    }
    List<String> blamed = new ArrayList<>();
    for (JsonNode wrong : report.get("wrong")) {
      if (right.contains(wrong.asString())) {
        blamed.add(
            report.get("partition").asString() + ": " + wrong.asString() + " is called wrong");
      }
    }
    for (JsonNode finding : report.get("findings")) {
      String replica = finding.path("replica").asString();
      if (right.contains(replica) && isBlame(finding)) {
        blamed.add(finding.get("id").asString() + " on " + replica);
      }
    }
    return blamed;
  }
}
