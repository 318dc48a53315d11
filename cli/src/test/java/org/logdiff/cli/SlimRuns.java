package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.cli.input.unpack.Unpacker;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;

/** Makes slim copies by the command, and says what is compared of the results. */
final class SlimRuns {
  private static final Pattern ABOUT_THE_SAVE =
      Pattern.compile(
          "WHOLE_COPIES|--disputed-keys disputed-values|repeat the save|Check that it has saved"
              + "|name the backup's directories"
              + "|logdiff export .* --transaction |A whole copy that you keep counts");

  private SlimRuns() {}

  record Run(int status, String out, String err) {}

  /** Each word may be a list of some. */
  static Run run(Object... words) {
    TestConsole test = new TestConsole();
    int status =
        Program.run(
            test.console,
            Stream.of(words)
                .<Object>flatMap(
                    word -> word instanceof List<?> list ? list.stream() : Stream.of(word))
                .map(Object::toString)
                .toArray(String[]::new));
    return new Run(status, test.out(), test.err());
  }

  static List<Path> collect(List<Path> brokers, Path folder, Object... options) throws IOException {
    Path place = Files.createTempDirectory(folder, "slim");
    List<Path> archives = new ArrayList<>();
    for (Path broker : brokers) {
      Path archive = place.resolve(broker.getFileName() + ".tar.zst");
      Run run = run("collect", broker, "--to", archive, List.of(options));
      assertTrue(Files.exists(archive), run.err);
      archives.add(archive);
    }
    return archives;
  }

  /** The log dir in an archive, where it can be changed. */
  static Path unpacked(Path archive, Path folder) throws IOException {
    try (Stream<Path> inside =
        Files.list(new Unpacker(folder).unpack(archive).orElseThrow().path())) {
      return inside.findFirst().orElseThrow();
    }
  }

  /** The exit status and the values of some fields, wherever they stand. */
  static List<String> said(List<String> fields, Object... words) throws IOException {
    Run run = run(Stream.concat(Stream.of(words), Stream.of("--json", "-")).toArray());
    assertFalse(run.out.isEmpty(), run.err);
    // The command that answers a plan's question repeats the directories or archives that were
    // given.
    String withoutPaths = run.out.replaceAll("(?<= )/\\S+/kafka\\d(\\.tar\\.zst)? ", "");
    JsonNode document = new ObjectMapper().readTree(withoutPaths);
    // Only the saves may differ, which need the values. PastedCommandsTest compares the saved keys.
    document.findValues("steps").forEach(SlimRuns::dropSentencesOfSave);
    document.findValues("remedy").forEach(SlimRuns::dropSentencesOfSave);
    List<String> said = new ArrayList<>(List.of("status " + run.status));
    fields.forEach(
        field -> document.findValues(field).forEach(value -> said.add(field + " " + value)));
    return said;
  }

  private static void dropSentencesOfSave(JsonNode steps) {
    if (steps instanceof ArrayNode all) {
      all.removeIf(step -> !step.has("actions") && ABOUT_THE_SAVE.matcher(step.toString()).find());
    }
  }
}
