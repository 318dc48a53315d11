package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Only a few keys of a loss are diagnosed one by one, but every output covers all of them. */
class LargeLossTest {
  private static final int LOST = 600;
  private static final Set<String> LOST_KEYS =
      IntStream.range(0, LOST).mapToObj(key -> "key-" + key).collect(Collectors.toSet());

  @TempDir Path cluster;
  @TempDir Path results;

  @BeforeEach
  void loseTombstones() throws IOException {
    ManyFindingsTest.write(cluster, "foo-0", LOST);
  }

  @Test
  void theKeyListAndTheScriptHaveEveryKey() throws IOException {
    Path keys = results.resolve("keys");
    Path script = results.resolve("script");
    String text = run(1, cluster, "--max-keys", 5, "-k", "--keys", keys, "--remedy-script", script);
    assertTrue(text.contains(LOST + " tombstones"), text);
    assertFalse(text.contains("at least"), text);
    assertEquals(LOST_KEYS, keysIn(keys));
    assertEquals(LOST_KEYS, keysIn(script));
  }

  @Test
  void theShellSaysOfWhichLossAFindingIsAPart() {
    OldCluster.assertSays(
        run(0, "shell", cluster, "-c", "finding 1"),
        "Part of: " + LOST + " tombstones, within offsets");
  }

  @Test
  void aSecondWrongBrokerWithOneLateKeyIsFoundWhateverTheLimits() throws IOException {
    append(3, 4 * LOST, "late");
    for (int node = 1; node <= 3; node++) {
      append(node, 4 * LOST + 2, "last");
    }
    JsonNode limited = incident(1, "--max-keys", 1, "--threads", 1);
    assertEquals("[\"kafka2\",\"kafka3\"]", limited.at("/losses/0/wrong").toString());
    assertEquals(
        Set.of("1", "" + LOST), Set.copyOf(limited.get("losses").findValuesAsString("keys")));
    JsonNode whole = incident(1, "--threads", 4);
    assertEquals(whole.get("losses"), limited.get("losses"));
    assertEquals(whole.get("plan"), limited.get("plan"));
  }

  @Test
  void theFirstLineNamesBothWrongBrokers() throws IOException {
    append(3, 4 * LOST, "late");
    for (int node = 1; node <= 3; node++) {
      append(node, 4 * LOST + 2, "last");
    }
    Path page = results.resolve("page.html");
    String text = run(1, cluster, "--report", page);
    String html = Files.readString(page);
    for (String headline :
        List.of(
            text.substring(0, text.indexOf("\n\n")),
            html.substring(html.indexOf("<header"), html.indexOf("</header>")))) {
      String words = headline.replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
      assertTrue(words.contains("broker 2") && words.contains("broker 3"), words);
    }
  }

  /** The deleted values fill the first third of the offsets. */
  @Test
  void theFigureMarksEveryKey() throws IOException {
    Path page = results.resolve("page.html");
    run(1, cluster, "--report", page);
    assertEquals(
        100.0 / 3,
        Pattern.compile("class=\"accused\" x=\"[\\d.]+%\" width=\"([\\d.]+)%")
            .matcher(Files.readString(page))
            .results()
            .mapToDouble(mark -> Double.parseDouble(mark.group(1)))
            .sum(),
        1);
  }

  @Test
  @Tag(Effort.SLOW)
  void oneKeyThatIsNotKnownIsReported() throws IOException {
    List<String> fingerprints =
        JsonRun.of(cluster).at("/partitions/0/findings").findValuesAsString("fingerprint");
    assertEquals(LOST, fingerprints.size());
    Path known = Files.write(results.resolve("known"), fingerprints);
    run(0, cluster, "--known", known);

    String unknown = fingerprints.remove(LOST / 2);
    JsonNode incident = incident(1, "--known", Files.write(known, fingerprints));
    assertEquals(List.of(unknown), incident.get("losses").findValuesAsString("fingerprint"));
    assertEquals(LOST - 1, incident.at("/partitions/0/findingsKnown").asInt());
    assertEquals(
        List.of(unknown),
        JsonRun.of(cluster, "--finding", unknown)
            .at("/partitions/0/findings")
            .findValuesAsString("fingerprint"));
  }

  @Test
  void anIncidentDocumentMutesItsLossUntilAnotherKeyIsLost() throws IOException {
    incident(1);
    run(0, cluster, "--known", document());
    ManyFindingsTest.write(cluster, "foo-0", LOST + 1);
    run(1, cluster, "--known", document());
  }

  @Test
  void theRowsOfAFleetMuteTheFindingsThatTheyOnlyCount() throws IOException {
    Path out = results.resolve("fleet");
    ManyFindingsTest.write(results.resolve("evidence/east"), "foo-0", LOST);
    run(1, "fleet", results.resolve("evidence"), "--out", out);
    run(0, cluster, "--known", out.resolve("clusters/east.jsonl"));
  }

  @Test
  void theDigestIsTheOneThatTheSchemaDescribes() throws IOException, NoSuchAlgorithmException {
    BigInteger sum = BigInteger.ZERO;
    for (String key : LOST_KEYS) {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(UTF_8));
      sum = sum.add(new BigInteger(1, Arrays.copyOf(hash, 16)));
    }
    assertEquals(
        sum.mod(BigInteger.TWO.pow(128)),
        new BigInteger(incident(1, "-k").at("/losses/0/keysDigest").asString(), 16));
  }

  @Test
  void anEditedIncidentDocumentFailsTheVerification() throws IOException {
    JsonNode incident = incident(1);
    run(0, "verify-evidence", document(), cluster);
    ((ObjectNode) incident.at("/losses/0")).put("keys", LOST - 1);
    Files.writeString(document(), incident.toString());
    run(1, "verify-evidence", document(), cluster);
  }

  @Test
  void aRedactedIncidentDocumentHasNoNameAndCanBeVerified() throws IOException {
    JsonNode plain = incident(1, "-k");
    Path secret = Files.writeString(results.resolve("secret"), "sixteen bytes or more");
    JsonNode redacted = incident(1, "--redact", secret, "--redact-topics");
    assertEquals(LOST, redacted.at("/losses/0/keys").asInt());
    for (String field : List.of("keysDigest", "fingerprint", "examples/0/key")) {
      assertNotEquals(plain.at("/losses/0/" + field), redacted.at("/losses/0/" + field), field);
    }
    for (String name : List.of("foo", "key-0", cluster.toString())) {
      assertFalse(redacted.toString().contains(name), name);
    }
    run(0, "verify-evidence", document(), cluster, "--redact", secret);
  }

  @Test
  void aKeyThatIsNoExampleGetsItsFinding() {
    String text = run(1, "key", "key-300", cluster, "-t", "foo").replaceAll("\\s+", " ");
    assertTrue(text.contains("has the finding lost-tombstone for this key"), text);
  }

  private Path document() {
    return results.resolve("incident.json");
  }

  private JsonNode incident(int status, Object... options) throws IOException {
    run(
        status,
        Stream.concat(Stream.of(cluster, "--incident", document()), Stream.of(options)).toArray());
    return new ObjectMapper().readTree(document().toFile());
  }

  static String run(int status, Object... arguments) {
    TestConsole test = TestConsole.screen();
    assertEquals(
        status,
        Program.run(
            test.console, Stream.of(arguments).map(Object::toString).toArray(String[]::new)),
        () -> test.out() + test.err());
    return test.out();
  }

  private static Set<String> keysIn(Path file) throws IOException {
    return Pattern.compile("key-\\d+")
        .matcher(Files.readString(file))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  private void append(int node, int offset, String key) throws IOException {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    ManyFindingsTest.append(batch, offset, key);
    Files.write(
        cluster.resolve("kafka" + node + "/foo-0/00000000000000000000.log"),
        batch.toByteArray(),
        StandardOpenOption.APPEND);
  }
}
