package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A report identifies brokers by their ids, so the names of the directories decide nothing. The
 * seed chooses a sample, and the brokers whose meta.properties was not copied.
 */
class BrokerIdLawTest {
  /** These sort after "broker 3", as the ids of the misleading directories do. */
  private static final List<String> NEUTRAL = List.of("dir_0", "dir_1", "dir_2");

  private static final List<List<String>> MISLEADING =
      List.of(
          List.of("broker 2", "broker 3", "broker 4"),
          List.of("broker 0", "broker 1", "broker 2"),
          List.of("node 2", "node 3", "node 4"),
          List.of("2", "3", "4"),
          List.of("Broker 2, old", "Broker 3 and more", "copy of node 1"));

  /** A digit stands for a directory. */
  private static final List<String> COMMANDS =
      List.of(
          "0 1 2",
          "0 1",
          "risk 0 1 2 --at 2026-12-01",
          "check 0 1 2",
          "start 1 --beside 0 2 --at 2026-12-01",
          "txns 0 1 2",
          "txns 1 -p foo-0",
          "txns 0 1 2 --transactional-id payments",
          "usage 1 --at 2026-12-01",
          "clean 1 -p foo-0 --at 2026-12-01");

  private static final Pattern MENTION = Pattern.compile("(/)?dir_(\\d)");

  @TempDir Path folder;
  private List<Path> brokers;
  private List<Integer> withoutId;

  static IntStream seeds() {
    return IntStream.range(0, Effort.of(5, 300));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void renamingTheDirectoriesChangesOnlyTheirNames(int seed) throws IOException {
    String evidence = copy(seed);
    List<String> names = MISLEADING.get(seed % MISLEADING.size());
    for (String command : COMMANDS) {
      String what = evidence + command + ": ";
      List<Field> neutral = fields(command, NEUTRAL);
      for (Field field : neutral) {
        // A plan can start a broker whose directory was not given or has no id, and so has no name.
        boolean isNotGiven =
            (command.equals("0 1") && field.text().equals("broker 3"))
                || (field.pointer().contains("/nodes/listed/")
                    && withoutId.stream()
                        .anyMatch(index -> field.text().equals("broker " + (index + 1))));
        assertFalse(
            !isNotGiven && field.text().matches("broker \\d+"),
            () -> what + field + " was not named");
        assertTrue(withoutId.containsAll(field.directoriesInSentence()), () -> what + field);
      }
      assertIterableEquals(
          neutral.stream().map(field -> field.renamed(names)).toList(),
          fields(command, names),
          what);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRedactedReportNamesNoDirectory(int seed) throws IOException {
    String evidence = copy(seed);
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef");
    for (String command : COMMANDS) {
      if (!command.startsWith("usage") && !command.startsWith("clean")) { // these lack --redact
        assertEquals(
            List.of(),
            fields(command, NEUTRAL, "--redact", secret).stream()
                .filter(field -> MENTION.matcher(field.text()).find())
                .toList(),
            evidence + command);
      }
    }
  }

  private record Field(String pointer, String text) {
    /** A field and a path have the directory's name. A sentence says that it means a directory. */
    Field renamed(List<String> names) {
      return new Field(
          pointer,
          MENTION
              .matcher(text)
              .replaceAll(mention -> {
                String name = names.get(Integer.parseInt(mention.group(2)));
                if (mention.group(1) != null) {
                  return "/" + name;
                }
                return NEUTRAL.contains(text) ? name : "directory \"" + name + '"';
              }));
    }

    List<Integer> directoriesInSentence() {
      return MENTION
          .matcher(text)
          .results()
          .filter(mention -> mention.group(1) == null && !NEUTRAL.contains(text))
          .map(mention -> Integer.valueOf(mention.group(2)))
          .toList();
    }
  }

  /** Copies the seed's evidence, and describes it. */
  private String copy(int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    List<Sample> samples =
        Samples.all().stream().filter(sample -> sample.brokers().size() == 3).toList();
    Sample sample = samples.get(random.nextInt(samples.size()));
    brokers = sample.copyTo(folder).brokers();
    // Only fingerprints order the findings of these samples, so the fingerprints must not change.
    boolean keepsIds = sample.name().matches("lost-under-flink|healthy-message-formats.*");
    withoutId =
        IntStream.range(0, 3).filter(any -> !keepsIds && random.nextInt(3) == 0).boxed().toList();
    for (int broker : withoutId) {
      Files.delete(brokers.get(broker).resolve("meta.properties"));
    }
    return sample + ", without ids " + withoutId + ", ";
  }

  /** The exit status and each field of the JSON, while the directories have these names. */
  private List<Field> fields(String command, List<String> names, Object... options)
      throws IOException {
    List<Path> moved = new ArrayList<>();
    for (int i = 0; i < brokers.size(); i++) {
      moved.add(Files.move(brokers.get(i), brokers.get(i).resolveSibling(names.get(i))));
    }
    brokers = moved;
    List<Object> words = new ArrayList<>();
    for (String word : command.split(" ", -1)) {
      words.add(word.matches("\\d") ? brokers.get(Integer.parseInt(word)) : word);
    }
    SlimRuns.Run run = SlimRuns.run(words, List.of(options), "--json", "-");
    assertFalse(run.out().isEmpty(), run.err());
    List<Field> fields = new ArrayList<>(List.of(new Field("status", "" + run.status())));
    addFields("", new ObjectMapper().readTree(run.out()), fields);
    fields.removeIf(field -> field.pointer().startsWith("/run/"));
    return fields;
  }

  /**
   * The fingerprint of a broker without a node id is made from the directory's name. Fingerprints
   * are left out, and so are the quotes around a command's arguments.
   */
  private static void addFields(String pointer, JsonNode node, List<Field> fields) {
    node.properties()
        .forEach(each -> addFields(pointer + "/" + each.getKey(), each.getValue(), fields));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      addFields(pointer + "/" + i, node.get(i), fields);
    }
    if (node.isValueNode()) {
      fields.add(new Field(pointer, node.asString().replaceAll("\\b[0-9a-f]{24}\\b|'", "")));
    }
  }
}
