package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.verify.Verification.Outcome;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Changes each field of real reports in turn. No change is verified, unless the manual lists the
 * field. The ordinary run takes the first field of each path, and the thorough run takes all.
 */
class EveryFieldTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final ToolJson TOOL = Build.current().tool(List.of());

  @TempDir Path folder;

  /** A field of a report, and its JSON pointer without the array indexes. */
  private record Field(JsonPointer pointer, String path) {}

  @Tag(Effort.SLOW)
  @ParameterizedTest
  @CsvSource({
    "lost-tombstone, --show-keys --show-values --manifest",
    "lost-abort-marker-read-tv2-killed, --finding lost-abort-marker",
    "stuck-lso-aborted-tv2-killed, shell"
  })
  void noChangeIsVerified(String sample, String options) throws IOException {
    List<List<Path>> brokers = Samples.named(sample).brokers().stream().map(List::of).toList();
    JsonNode report = report(sample, options);
    Verifier.Comparer comparer = once();
    assertEquals(Outcome.VERIFIED, outcome(report, brokers, comparer));
    List<String> listed = listedInTheManual();
    List<String> unnoticed = new ArrayList<>();
    int changes = 0;
    for (Field field : fields(report)) {
      if (listed.stream().anyMatch(path -> (field.path() + "/").startsWith(path + "/"))) {
        continue;
      }
      for (JsonNode changed : changes(report, field)) {
        changes++;
        if (outcome(changed, brokers, comparer).status() == ExitStatus.CLEAN) {
          unnoticed.add(field.pointer() + " = " + changed.at(field.pointer()));
        }
      }
    }
    assertEquals(List.of(), unnoticed);
    assertTrue(changes > 200, changes + " changes");
  }

  @Test
  void theManualListsEveryFieldThatIsSkipped() throws IOException {
    List<String> listed = listedInTheManual();
    for (String skipped : Differences.NOT_VERIFIABLE) {
      assertTrue(listed.stream().anyMatch(path -> path.startsWith(skipped)), skipped);
    }
  }

  /** The first column of the table of fields that cannot be verified. */
  private static List<String> listedInTheManual() throws IOException {
    String page = Files.readString(Path.of("docs/reference/evidence.md"));
    return page.substring(page.indexOf("## Fields that cannot be verified"))
        .lines()
        .filter(line -> line.startsWith("| `"))
        .flatMap(line -> Pattern.compile("`([^`]+)`").matcher(line.split("\\|", 3)[1]).results())
        .map(name -> "/" + name.group(1).replace("[]", "").replace('.', '/'))
        .toList();
  }

  private JsonNode report(String sample, String options) throws IOException {
    Path file = folder.resolve("report.json");
    List<String> words = new ArrayList<>();
    if (options.equals("shell")) {
      words.addAll(
          List.of(
              "shell",
              "-p",
              "foo-0",
              "-c",
              "finding 1; next; mark m; note n",
              "-c",
              "export " + file));
    } else {
      words.addAll(List.of(options.split(" ")));
      words.addAll(List.of("-p", "foo-0", "--json", file.toString()));
    }
    Samples.named(sample).brokers().forEach(broker -> words.add(broker.toString()));
    Program.run(new TestConsole().console, words.toArray(String[]::new));
    return MAPPER.readTree(file.toFile());
  }

  /** The new comparison depends only on these fields of a report, so it is rarely repeated. */
  private static Verifier.Comparer once() {
    Verifier.Comparer real =
        new NewComparison(
            new TestConsole().console, TOOL, Optional.empty(), Optional.empty(), Optional.empty());
    Map<List<JsonNode>, JsonNode> reports = new HashMap<>();
    return (document, request, brokers, hasAllHashes) ->
        reports.computeIfAbsent(
            List.of(
                document.path("request"),
                document.path("isRedacted"),
                BooleanNode.valueOf(document.has("session"))),
            any -> real.compare(document, request, brokers, hasAllHashes));
  }

  private static Outcome outcome(
      JsonNode report, List<List<Path>> brokers, Verifier.Comparer comparer) {
    return new Verifier(EvidenceView.shared(), report, Optional.empty(), TOOL)
        .verify(brokers, comparer)
        .outcome();
  }

  private static List<Field> fields(JsonNode report) {
    List<Field> fields = new ArrayList<>();
    addFields(report, new Field(JsonPointer.empty(), ""), fields);
    Set<String> paths = new HashSet<>();
    return fields.stream()
        .skip(1)
        .filter(field ->
            Effort.isThorough()
                || paths.add(field.path() + report.at(field.pointer()).getNodeType()))
        .toList();
  }

  private static void addFields(JsonNode node, Field at, List<Field> fields) {
    if (node.path("kind").asString().equals("file-times")) {
      return; // the manual lists this entry below its table
    }
    fields.add(at);
    for (Map.Entry<String, JsonNode> each : node.properties()) {
      addFields(
          each.getValue(),
          new Field(at.pointer().appendProperty(each.getKey()), at.path() + "/" + each.getKey()),
          fields);
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      addFields(node.get(i), new Field(at.pointer().appendIndex(i), at.path()), fields);
    }
  }

  private static List<JsonNode> changes(JsonNode report, Field field) {
    List<JsonNode> changed = new ArrayList<>();
    for (JsonNode other : others(report, field)) {
      JsonNode copy = report.deepCopy();
      JsonPointer last = field.pointer().last();
      if (copy.at(field.pointer().head()) instanceof ArrayNode array) {
        array.set(last.getMatchingIndex(), other);
      } else {
        ((ObjectNode) copy.at(field.pointer().head())).set(last.getMatchingProperty(), other);
      }
      changed.add(copy);
    }
    return changed;
  }

  /** Other values that a forger might try, and that mostly fit the schema. */
  private static List<JsonNode> others(JsonNode report, Field field) {
    JsonNode value = report.at(field.pointer());
    if (field.path().equals("/session") || field.path().equals("/session/seen")) {
      return List.of(); // the author chooses which batches to show
    }
    return switch (value.getNodeType()) {
      case BOOLEAN -> List.of(BooleanNode.valueOf(!value.booleanValue()));
      case NUMBER -> List.of(number(value.longValue() + 1));
      case NULL -> List.of(number(7), StringNode.valueOf("kafka1"));
      case STRING -> List.of(StringNode.valueOf(other(value.stringValue(null))));
      case ARRAY -> {
        ArrayNode array = value.asArray().deepCopy();
        if (array.isEmpty()) {
          array.add("kafka1");
        } else {
          array.remove(array.size() - 1);
        }
        yield List.of(array);
      }
      default -> List.of(value.asObject().deepCopy().put("confirmedBy", "the vendor"));
    };
  }

  /** As the parser gives it. */
  private static JsonNode number(long value) {
    return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
  }

  private static String other(String text) {
    Map<String, String> plausible =
        Map.of(
            "inconsistent", "undetermined",
            "observed", "derived",
            "derived", "inferred",
            "inferred", "observed",
            "absent", "present",
            "present", "absent",
            "correct", "wrong",
            "wrong", "correct",
            "abort", "commit",
            "commit", "abort");
    String swapped =
        text.contains("kafka2")
            ? text.replace("kafka2", "kafka1")
            : text.replace("kafka1", "kafka2");
    return plausible.getOrDefault(text, swapped.equals(text) ? text + "x" : swapped);
  }
}
