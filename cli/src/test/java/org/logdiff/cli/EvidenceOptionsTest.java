package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.verify.PublishedSchema;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What evidence holds, and what is kept out of it. */
@Tag(Effort.SLOW)
class EvidenceOptionsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String KEY = "user-17";

  @TempDir Path folder;

  @Test
  void aKnownFindingIsCountedAndDoesNotSetTheStatus() throws IOException {
    String fingerprint = document(run(1, "lost-tombstone")).at(FINDING + "/fingerprint").asString();
    Path known = folder.resolve("known");
    Files.writeString(known, "# dealt with on Monday\n\n" + fingerprint + " # OPS-17\n");
    JsonNode after = document(run(0, "lost-tombstone", "--known", known.toString()));
    assertEquals("consistent", after.at("/verdict").asString());
    assertEquals(0, after.at("/partitions/0/findings").size());
    assertEquals(1, after.at("/partitions/0/findingsKnown").asInt());
    assertEquals(1, after.at("/topics/0/findingsKnown").asInt());
    TestConsole text = compare("lost-tombstone", "--known", known.toString());
    assertTrue(text.out().contains("foo-0: no new findings, 1 known"), text.out());
    assertTrue(text.out().contains("1 known finding is not shown."), text.out());
  }

  /** As a shell gives with {@code --known <(...)}. */
  @Test
  void whatIsKnownMayComeThroughAPipe() throws Exception {
    String fingerprint = document(run(1, "lost-tombstone")).at(FINDING + "/fingerprint").asString();
    Path pipe = folder.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Process writer =
        new ProcessBuilder("sh", "-c", "echo \"$1\" > \"$0\"", pipe.toString(), fingerprint)
            .start();
    try {
      run(0, "lost-tombstone", "--known", pipe.toString());
    } finally {
      writer.destroyForcibly();
    }
  }

  @Test
  void aFindingThatIsNotKnownStays() throws IOException {
    Path known = Files.writeString(folder.resolve("known"), "0123456789abcdef01234567\n");
    run(1, "lost-tombstone", "--known", known.toString());
  }

  @Test
  void knownDamageLeavesNoVerdictOpen() throws IOException {
    Path copy = Files.createDirectory(folder.resolve("copy"));
    var sample = Samples.named("healthy").copyTo(copy);
    Path log = sample.broker("kafka1").resolve("foo-0/00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[70] ^= 1;
    Files.write(log, bytes);
    List<String> arguments =
        new ArrayList<>(sample.brokers().stream().map(Path::toString).toList());
    arguments.addAll(List.of("--partition", "foo-0", "--json", "-"));
    TestConsole before = new TestConsole();
    assertEquals(1, Program.run(before.console, arguments.toArray(String[]::new)));
    JsonNode document = MAPPER.readTree(before.out());
    assertEquals("undetermined", document.at("/verdict").asString());
    assertEquals("damaged-batch", document.at(FINDING + "/id").asString());
  }

  @ParameterizedTest
  @CsvSource({"xyz, 'line 1: ''xyz'' is not a fingerprint'", "ABCDEF, line 1: 'ABCDEF' is no"})
  void aFileOfKnownFindingsIsReadStrictly(String content, String complaint) throws IOException {
    Path known = Files.writeString(folder.resolve("known"), content);
    TestConsole test = compare("healthy", "--known", known.toString());
    assertEquals("", test.out());
    assertTrue(test.err().contains(complaint.replace("''", "'")), test.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--known", "--redact"})
  void aFileThatIsNotThereIsSaid(String option) {
    Path missing = folder.resolve("missing");
    TestConsole test = compare("healthy", option, missing.toString());
    assertTrue(test.err().startsWith("logdiff: " + option + " " + missing), test.err());
    assertEquals("", test.out());
  }

  @Test
  void aRedactedDocumentHoldsNoHashThatCanBeGuessed() throws IOException {
    String plain = run(1, "lost-tombstone", "--manifest", "--show-values");
    String redacted = run(1, "lost-tombstone", "--manifest", "--redact", salt());
    JsonNode open = document(plain);
    JsonNode closed = document(redacted);
    assertTrue(closed.at("/isRedacted").asBoolean());
    List<String> hashes = new ArrayList<>();
    open.findValuesAsString("sha256").forEach(hashes::add);
    open.findValuesAsString("hash").forEach(hashes::add);
    open.findValuesAsString("fingerprint").forEach(hashes::add);
    open.findValuesAsString("crc").forEach(crc -> hashes.add("\"crc\" : " + crc));
    assertTrue(hashes.size() > 40, "only " + hashes.size());
    for (String hash : hashes) {
      if (!hash.isEmpty()) {
        assertTrue(plain.contains(hash));
        assertFalse(redacted.contains(hash), hash);
      }
    }
    assertTrue(closed.at(FINDING + "/key/hash").asString().startsWith("hmac-sha256:"));
    assertEquals(open.at(FINDING + "/key/size"), closed.at(FINDING + "/key/size"));
    assertEquals(open.at(FINDING + "/candidateOffsets"), closed.at(FINDING + "/candidateOffsets"));
  }

  @Test
  void anotherSaltMakesOtherHashes() throws IOException {
    String one = document(run(1, "lost-tombstone", "--redact", salt())).at(HASH).asString();
    Path other = Files.writeString(folder.resolve("other"), "another secret of ours");
    String two =
        document(run(1, "lost-tombstone", "--redact", other.toString())).at(HASH).asString();
    assertNotEquals(one, two);
    assertEquals(one, document(run(1, "lost-tombstone", "--redact", salt())).at(HASH).asString());
  }

  @Test
  void aHashIsRevealedToWhoHasTheFilesAndTheSalt() throws IOException {
    String plain = document(run(1, "lost-tombstone", "-k")).at(HASH).asString();
    assertEquals(
        KEY,
        document(run(1, "lost-tombstone", "--reveal", plain)).at(FINDING + "/key/text").asString());
    String digits = plain.substring(plain.indexOf(':') + 1);
    for (String copied : List.of(plain.substring(0, 23) + "...", digits, digits.substring(0, 8))) {
      assertTrue(compare("lost-tombstone", "--reveal", copied).out().contains(KEY), copied);
    }
    assertFalse(compare("lost-tombstone", "--reveal", digits.substring(0, 7)).out().contains(KEY));
    String salted = document(run(1, "lost-tombstone", "--redact", salt())).at(HASH).asString();
    assertTrue(
        document(run(1, "lost-tombstone", "--reveal", salted))
            .at(FINDING + "/key/text")
            .isMissingNode());
    TestConsole text = compare("lost-tombstone", "--redact", salt(), "--reveal", salted);
    assertTrue(text.out().contains("Key: \"" + KEY + "\" (7 bytes)"), text.out());
  }

  @Test
  void aHashThatNothingFitsIsSaidAndChangesNothing() throws IOException {
    String salted = document(run(1, "lost-tombstone", "--redact", salt())).at(HASH).asString();
    String said = ": no finding shown is about a key with this hash";
    String hint = "; it was made with --redact FILE, which is needed here too";
    TestConsole with = compare("lost-tombstone", "--reveal", salted);
    assertEquals("logdiff: --reveal " + salted + said + hint + "\n", with.err());
    TestConsole wrong = compare("lost-tombstone", "--reveal", "0123456789");
    assertEquals("logdiff: --reveal 0123456789" + said + "\n", wrong.err());
    assertEquals(compare("lost-tombstone").out(), wrong.out());
    run(1, "lost-tombstone", "--reveal", "0123456789");
    assertEquals("", compare("lost-tombstone", "--redact", salt(), "--reveal", salted).err());
  }

  @Test
  void namesOfTopicsAreReplacedEverywhere() throws IOException {
    String redacted =
        run(1, "lost-tombstone", "--redact", salt(), "--redact-topics", "--topic", "f*");
    JsonNode document = document(redacted);
    String partition = document.at("/partitions/0/partition").asString();
    assertTrue(partition.matches("topic-[0-9a-f]{8}-0"), partition);
    assertTrue(document.at("/partitions/0/topicId").isNull());
    assertFalse(redacted.matches("(?s).*\\bfoo\\b.*"), redacted);
    TestConsole text = compare("lost-tombstone", "--redact", salt(), "--redact-topics");
    assertFalse(text.out().matches("(?s).*\\bfoo\\b.*"), text.out());
  }

  /** Not of the topics compared alone: of all that lie beside them, and of what was typed. */
  @Test
  void nothingTellsAStrangerWhereAndWhose() throws IOException {
    Path bank = Files.createDirectories(folder.resolve("acme bank"));
    List<String> arguments = new ArrayList<>();
    for (Path broker : Samples.named("lost-abort-marker-tv2-killed").copyTo(bank).brokers()) {
      Path host = Files.move(broker, broker.resolveSibling("pay-host-" + broker.getFileName()));
      Files.move(host.resolve("foo-0"), host.resolve("salaries.eu-0"));
      arguments.add(host.toString());
    }
    Files.createDirectories(Path.of(arguments.get(0), "merger-3"));
    arguments.addAll(
        List.of("--topic=salar*", "--topic", "merg*", "--partition", "layoffs-1", "--json", "-"));
    arguments.addAll(List.of("--redact", salt(), "--redact-topics", "--manifest"));
    TestConsole test = new TestConsole();
    assertEquals(1, Program.run(test.console, arguments.toArray(String[]::new)), test.err());
    JsonNode document = document(test.out());
    assertEquals(1, document.at("/partitions").size());
    // The second note says that the wrong broker has partitions that were not compared.
    assertEquals(2, document.at("/notExamined").size());
    assertEquals(1, document.at("/failures").size());
    assertTrue(document.at("/run/user").isNull() && document.at("/run/host").isNull());
    assertEquals("node-2", document.at(FINDING + "/replica").asString());
    for (String secret :
        List.of("acme", "bank", "pay", "host-", "salar", "merg", "layoff", folder.toString())) {
      assertFalse(test.out().contains(secret), secret + " in " + test.out());
    }
    Pattern own = Pattern.compile("\\b" + Pattern.quote(System.getProperty("user.name")) + "\\b");
    boolean isOrdinaryWord = own.matcher(PublishedSchema.EVIDENCE.text()).find();
    assertFalse(!isOrdinaryWord && own.matcher(test.out()).find());
  }

  @Test
  void aRedactedDocumentIsVerifiedWithItsSalt() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("e.json"), run(1, "lost-tombstone", "--manifest", "--redact", salt()));
    List<String> arguments = new ArrayList<>(List.of("verify-evidence", file.toString()));
    Samples.named("lost-tombstone").brokers().forEach(broker -> arguments.add(broker.toString()));
    TestConsole without = new TestConsole();
    assertEquals(2, Program.run(without.console, arguments.toArray(String[]::new)));
    arguments.addAll(List.of("--redact", salt()));
    TestConsole with = new TestConsole();
    assertEquals(0, Program.run(with.console, arguments.toArray(String[]::new)), with.out());
    assertTrue(with.out().contains("1 of 1 finding found again"), with.out());
  }

  @ParameterizedTest
  @CsvSource({
    "--redact-topics, --redact-topics needs --redact FILE",
    "--redact x --show-keys, --show-keys needs the real names and keys",
    "--redact x --show-values, --show-values needs the real names and keys"
  })
  void contradictions(String options, String complaint) {
    TestConsole test = compare("healthy", options.split(" "));
    assertTrue(test.err().startsWith("logdiff: " + complaint), test.err());
  }

  @Test
  void aNewlineIsPartOfTheSecretAndIsWarnedOf() throws IOException {
    Path typed = Files.writeString(folder.resolve("typed"), "a secret of this test\n");
    TestConsole test = compare("lost-tombstone", "--redact", typed.toString());
    assertTrue(test.err().contains("the secret ends with a newline"), test.err());
    TestConsole without = compare("lost-tombstone", "--redact", salt());
    assertEquals("", without.err());
    assertFalse(without.out().equals(test.out()));
  }

  @Test
  void namesOfWhatNoBrokerWritesAreHiddenWithTheTopics() throws IOException {
    Path sample = Samples.named("lost-tombstone").copyTo(folder.resolve("evidence")).directory();
    for (String file :
        List.of(
            "kafka1/secretA_backup/secretB-0/00000000000000000000.log",
            "kafka1/secretC-0.tar.gz",
            "kafka2/secretD-3",
            "kafka2/foo-0/secretE.txt",
            "kafka2/foo-0.secretF/00000000000000000000.log",
            "kafka3/secretG-0.old/00000000000000000000.log",
            "kafka3/secretH secretI/notes",
            "secretJ/notes")) {
      Files.createDirectories(sample.resolve(file).getParent());
      Files.createFile(sample.resolve(file));
    }
    SlimRuns.Run plain = SlimRuns.run(sample, "--redact", salt(), "--json", "-");
    assertTrue(plain.out().contains("secretH"), plain.out());
    SlimRuns.Run run = SlimRuns.run(sample, "--redact", salt(), "--redact-topics", "--json", "-");
    assertEquals(plain.status(), run.status());
    assertEquals(
        List.of(), run.out().lines().filter(l -> l.matches(".*(secret|\\bfoo\\b).*")).toList());
  }

  @Test
  void aShortSecretIsRefused() throws IOException {
    Path secret = Files.writeString(folder.resolve("short"), "0123456789abcde");
    TestConsole test = compare("healthy", "--redact", secret.toString());
    assertTrue(test.err().contains("15 bytes are too short for a secret"), test.err());
  }

  private static final String FINDING = "/partitions/0/findings/0";
  private static final String HASH = FINDING + "/key/hash";

  private String salt() throws IOException {
    return Files.writeString(folder.resolve("salt"), "a secret of this test").toString();
  }

  private static JsonNode document(String json) throws IOException {
    return MAPPER.readTree(json);
  }

  private static String run(int status, String sample, String... options) {
    List<String> arguments = arguments(sample, options);
    arguments.addAll(List.of("--json", "-"));
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments.toArray(String[]::new)), test.err());
    return test.out();
  }

  private static TestConsole compare(String sample, String... options) {
    TestConsole test = new TestConsole();
    Program.run(test.console, arguments(sample, options).toArray(String[]::new));
    return test;
  }

  private static List<String> arguments(String sample, String... options) {
    List<String> arguments = new ArrayList<>();
    Samples.named(sample).brokers().forEach(broker -> arguments.add(broker.toString()));
    boolean hasTopic = List.of(options).contains("--topic");
    arguments.addAll(hasTopic ? List.of() : List.of("--partition", "foo-0"));
    arguments.addAll(List.of(options));
    return arguments;
  }
}
