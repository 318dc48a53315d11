package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the operator states, on a capture where broker 2 lost an ABORT of which nothing is left. */
class StatementOptionsTest {
  @TempDir Path folder;
  private final List<String> brokers = new ArrayList<>();

  @BeforeEach
  void copyWithoutMetadata() throws IOException {
    Sample copy = Samples.named("vanished-abort-tv2-killed-cleaned").copyTo(folder.resolve("copy"));
    for (Path broker : copy.brokers()) {
      Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve(broker.getFileName()));
      brokers.add(broker.toString());
    }
  }

  @Test
  void withoutOneNobodyIsBlamedAndTheQuestionIsAsked() throws IOException {
    JsonNode partition = partition(1);
    assertEquals("[]", partition.at("/wrong").toString());
    assertEquals("[]", partition.at("/right").toString());
    assertEquals("--away", partition.at("/premises/question/options/0").asString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"2", "kafka2", "2=2026-01-01..", "2=..2099-01-01T10:00Z,3=2020-01-01..2020-01-02"})
  @Tag(Effort.SLOW)
  void theAnswerDecides(String away) throws IOException {
    JsonNode partition = partition(1, "--away", away, "--no-unclean-election");
    assertEquals("[\"kafka2\"]", partition.at("/wrong").toString());
    assertEquals("[\"kafka1\",\"kafka3\"]", partition.at("/right").toString());
    assertEquals(2, partition.at("/premises/stated").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "1", "7"})
  void aListThatCannotBeTrueDecidesNothing(String away) throws IOException {
    JsonNode partition = partition(1, "--away", away);
    assertEquals("[]", partition.at("/right").toString());
    assertFalse(partition.at("/premises/contradictions").isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafak2 | no broker has this name",
        "2=yesterday.. | is not a time",
        "2=2026-12-02..2026-12-01 | ends before it begins",
        "2=2026-12-02 | FROM..UNTIL",
        "none,2 | together with a broker"
      })
  void aMistakeIsNamed(String away, String message) {
    // A wrong name is ignored, and the error that is then found decides the status.
    assertTrue(compare(away.equals("kafak2") ? 1 : 2, "--away", away).err().contains(message));
  }

  @Test
  void evidenceThatRestsOnAStatementHoldsAlsoWhenRedacted() throws IOException {
    String secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123").toString();
    String document = folder.resolve("evidence.json").toString();
    compare(1, "--away", "2", "--redact", secret, "--json", document);
    List<String> command =
        new ArrayList<>(List.of("verify-evidence", document, "--redact", secret));
    command.addAll(brokers);
    assertTrue(run(0, command).out().contains("The report is verified."));
  }

  @Test
  void aClusterOnZooKeeperIsNotAskedForAMetadataLog() {
    Sample sample = Samples.named("lost-tombstone-and-abort-zookeeper");
    String first = sample.broker("kafka1").toString();
    String second = sample.broker("kafka2").toString();
    String decided = run(1, List.of(first, second, sample.broker("kafka3").toString())).out();
    assertTrue(decided.contains("Correct: most likely broker 1 and broker 3"), decided);
    String open = run(1, List.of(first, second)).out();
    assertTrue(open.contains("state-change.log"), open);
    assertFalse(open.contains("__cluster_metadata"), open);
  }

  private JsonNode partition(int status, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--json", "-"));
    return new ObjectMapper()
        .readTree(compare(status, all.toArray(String[]::new)).out())
        .at("/partitions/0");
  }

  private TestConsole compare(int status, String... options) {
    List<String> command = new ArrayList<>(brokers);
    command.addAll(List.of("-p", "foo-0"));
    command.addAll(List.of(options));
    return run(status, command);
  }

  private static TestConsole run(int status, List<String> command) {
    TestConsole test = new TestConsole();
    assertEquals(
        status,
        Program.run(test.console, command.toArray(String[]::new)),
        () -> test.err() + test.out());
    return test;
  }
}
