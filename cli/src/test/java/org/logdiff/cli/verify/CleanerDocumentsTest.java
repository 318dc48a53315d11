package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** What {@code clean} and {@code risk} write, against their published schemas. */
@Tag(Effort.SLOW)
class CleanerDocumentsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  static Stream<Sample> samples() {
    return Samples.all().stream()
        .filter(sample -> Files.isDirectory(sample.broker("kafka1").resolve("foo-0")));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void theSchemasNameEveryField(Sample sample) throws IOException {
    List<String> risk = new ArrayList<>(List.of("risk"));
    sample.brokers().forEach(broker -> risk.add(broker.toString()));
    risk.addAll(List.of("--partition", "foo-0", "--show-keys", "--json", "-"));
    assertHolds(PublishedSchema.RISK, document(risk));
    List<String> clean = new ArrayList<>(List.of("clean", "--partition=foo-0", "--json=-"));
    sample.brokers().forEach(broker -> clean.add(broker.toString()));
    assertHolds(PublishedSchema.CLEANERS, document(clean));
    assertHolds(
        PublishedSchema.CLEAN,
        document(
            List.of(
                "clean",
                sample.broker("kafka2").toString(),
                "--partition",
                "foo-0",
                "--at",
                "2027-01-01T00:00:00Z",
                "--passes",
                "2",
                "--records",
                "--explain",
                "1",
                "--json",
                "-")));
  }

  @Test
  void aForgedFieldIsSeen() throws IOException {
    JsonNode document =
        document(List.of("clean", Samples.named("healthy").broker("kafka2") + "", "--json", "-"));
    ((ObjectNode) document).put("profile", "2.0");
    assertEquals(1, problems(PublishedSchema.CLEAN, document).size());
    ((ObjectNode) document).put("profile", "4.4").put("further", 1);
    assertEquals(1, problems(PublishedSchema.CLEAN, document).size());
  }

  private static JsonNode document(List<String> arguments) throws IOException {
    TestConsole test = new TestConsole();
    Program.run(test.console, arguments.toArray(String[]::new));
    return MAPPER.readTree(test.out());
  }

  private static void assertHolds(PublishedSchema schema, JsonNode document) throws IOException {
    assertEquals(List.of(), problems(schema, document));
  }

  private static List<Problem> problems(PublishedSchema schema, JsonNode document)
      throws IOException {
    return EvidenceSchema.problems(
        document, VerifyEvidenceTest.closed(MAPPER.readTree(schema.text())));
  }
}
