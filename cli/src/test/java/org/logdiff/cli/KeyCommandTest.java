package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** A key is found in each form in which a report names it. */
class KeyCommandTest {
  private static final String LOST = "samples/captured/lost-tombstone";

  @TempDir Path folder;

  private static String out(int status, String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments), test.err());
    return test.out() + test.err();
  }

  private static String hashIn(String report) {
    return Pattern.compile("(hmac-)?sha256:[0-9a-f]{16}\\.\\.\\.")
        .matcher(report)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  @Test
  void byTextBytesAndHash() throws IOException {
    String text = out(1, LOST, "--keys", "-").strip().replace("foo-0\t", "");
    String history = out(1, "key", text, LOST);
    assertTrue(Pattern.compile("latest +none +value at 1 +none").matcher(history).find(), history);
    String hex = "0x" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    String hash = "sha256:9da2aeb24657b466..."; // as inspect and earlier releases print it
    assertEquals(history, out(1, "key", hex, LOST));
    assertEquals(history, out(1, "key", hash, LOST));
    assertTrue(out(0, "inspect", LOST, "-k", "--key", hash).contains('"' + text + '"'));

    String secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef").toString();
    String salted = hashIn(out(1, LOST, "--redact", secret));
    assertEquals(history, out(1, "key", salted, LOST, "--secret", secret));
    assertTrue(out(2, "key", salted, LOST).contains("--redact"));
  }

  @Test
  void aKeyOfAnInternalTopicIsShownDecoded() {
    String history =
        out(
            0,
            "key",
            "payments",
            "samples/captured/lost-abort-marker-tv2-killed",
            "-k",
            "-t",
            "__tr*");
    assertTrue(history.contains("key the state of transactional id \"payments\""), history);
  }

  @Test
  void theCommitsOfAGroupAreShownAsInspectShowsThem() {
    String sample = "samples/captured/lost-group-offsets/kafka1";
    String history =
        out(3, "key", "/./", sample, "-t", "__consumer_offsets", "-k", "--show-values");
    assertTrue(Pattern.compile("offset=\\d+,\\s+leaderEpoch=").matcher(history).find(), history);
    assertFalse(history.contains("\\x00"), history);
  }

  @Test
  void theAnswerComesFirst() {
    String differing = out(1, "key", "user-17", LOST, "-t", "foo").replaceAll("\\s+", " ");
    assertTrue(
        differing.startsWith("What consumers get for this key depends on the leader"), differing);
    String deleted =
        out(0, "key", "user-17", "samples/captured/behind/kafka1", "-t", "foo")
            .replaceAll("\\s+", " ");
    assertTrue(
        deleted.startsWith(
            "Consumers get no value for this key, because the tombstone at offset 3"),
        deleted);
    assertFalse(deleted.contains("What to do"), deleted);
  }

  @Test
  void aWholeTopicIsSearchedOnlyInAllItsPartitions() {
    assertTrue(out(2, "key", "--misdirected", LOST, "-p", "foo-0").contains("needs --topic"));
    assertTrue(out(2, "key", "--misdirected", LOST, "-t", "bar").contains("bar: not found"));
    assertTrue(out(0, "key", "--misdirected", LOST, "-t", "foo").startsWith("No tombstone that"));
  }

  /** The capture wrote these three keys in the transaction that it aborted. */
  @Test
  void theKeysOfATransactionWithoutItsMarkerAreAffected() {
    assertEquals(
        Set.of("foo-0\tghost", "foo-0\tbalance", "foo-0\taddress"),
        out(1, "samples/captured/lost-abort-marker-tv2-killed", "--keys", "-")
            .lines()
            .collect(Collectors.toSet()));
  }

  @Test
  void whatIsNotThereIsSaid() {
    assertTrue(
        out(3, "key", "none", LOST, "-t", "foo")
            .startsWith("No record with this key in 3 replicas"));
    assertTrue(out(2, "key", "none", LOST, "-t", "bar").contains("bar: not found"));
    assertTrue(out(2, "key", "sha256:9da", LOST).contains("too short"));
  }

  @Test
  void damageLeavesTheHistoryOpen() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    new Mutation.FlipBit("kafka1/foo-0/00000000000000000000.log", 800).apply(sample.directory());
    assertTrue(
        out(3, "key", "none", sample.directory().toString(), "-p", "foo-0")
            .contains("Incomplete: "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", " a", "a\nb", "0xff", "/a/", "-k", "", "\u001b[2J", "sha256:12"})
  void aListedKeyIsOneLineThatCanBeTyped(String key) {
    String listed = KeyArgument.of(Bytes.ofUtf8(key));
    assertEquals(
        key.equals("a b")
            ? key
            : "0x" + HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8)),
        listed);
  }
}
