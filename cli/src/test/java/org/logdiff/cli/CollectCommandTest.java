package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.SlimRuns.collect;
import static org.logdiff.cli.SlimRuns.run;
import static org.logdiff.cli.SlimRuns.unpacked;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.DelegationTokenRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.collect.CollectRequest;
import org.logdiff.analysis.command.collect.SlimCollector;
import org.logdiff.analysis.diagnosis.compare.evidence.FileDigest;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** What a slim copy must not hold, and what must not be done with one. */
@Tag(Effort.SLOW)
class CollectCommandTest {
  private static final String FIRST = "foo-0/00000000000000000000.log";
  private static final String PRIVATE = "not-for-strangers";

  private final List<Path> brokers = Samples.named("lost-tombstone").brokers();
  @TempDir Path folder;

  @Test
  void aCopyWithRealKeysSaysSo() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123456789abcdef");
    List<Object> collect = List.of("collect", brokers.get(0), "--to", folder.resolve("a.tar.zst"));

    assertTrue(SlimRuns.run(collect).err().contains("has the real keys"));
    assertFalse(SlimRuns.run(collect, "--redact", secret).err().contains("real keys"));
  }

  @Test
  void aControllerTakesTheBrokersOptionsButABrokerMustHaveThePartition() throws IOException {
    Path broker = Samples.named("healthy").copyTo(folder).broker("kafka2");
    Path controller = Files.createDirectory(folder.resolve("controller"));
    Files.copy(broker.resolve("meta.properties"), controller.resolve("meta.properties"));
    Files.move(broker.resolve("__cluster_metadata-0"), controller.resolve("__cluster_metadata-0"));

    SlimRuns.Run ofController =
        SlimRuns.run("collect", controller, "-p", "nope-0", "--to", folder.resolve("a.tar.zst"));
    SlimRuns.Run ofBroker =
        SlimRuns.run("collect", broker, "-p", "nope-0", "--to", folder.resolve("b.tar.zst"));

    assertEquals(0, ofController.status(), ofController.err());
    assertTrue(ofController.err().startsWith("read: only the metadata log"), ofController.err());
    assertEquals(2, ofBroker.status(), ofBroker.err());
    assertTrue(ofBroker.err().contains("nope-0: no such partition"), ofBroker.err());
  }

  @Test
  void credentialsNeverComeAlong() throws IOException {
    Path broker = Samples.named("healthy").copyTo(folder).broker("kafka2");
    byte[] secret = PRIVATE.getBytes(StandardCharsets.UTF_8);
    byte[] batch =
        batch(
            framed(
                new ConfigRecord()
                    .setResourceType((byte) 4)
                    .setName("ssl.key.password")
                    .setValue(PRIVATE)),
            framed(new UserScramCredentialRecord().setName(PRIVATE).setStoredKey(secret)),
            framed(new DelegationTokenRecord().setTokenId(PRIVATE)));
    for (String file :
        List.of(
            "bootstrap.checkpoint",
            "server.properties",
            "foo-0/notes.txt",
            "__cluster_metadata-0/00000000000000000000.log",
            "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint")) {
      Files.write(broker.resolve(file), batch);
      Files.write(
          broker.resolve(file), Arrays.copyOf(batch, batch.length - 1), StandardOpenOption.APPEND);
    }
    assertFalse(contents(broker).contains(PRIVATE));
  }

  @Test
  void valuesAndHeadersGoAndWithASecretKeysAndDamage() throws IOException {
    Path broker = Samples.named("lost-tombstone").copyTo(folder).broker("kafka1");
    byte[] secret = PRIVATE.getBytes(StandardCharsets.UTF_8);
    byte[] batch =
        batch(
            new SimpleRecord(
                1,
                "a-key".getBytes(StandardCharsets.UTF_8),
                secret,
                new Header[] {
                  new org.apache.kafka.common.header.internals.RecordHeader(PRIVATE, secret)
                }));
    Files.write(broker.resolve(FIRST), batch);
    assertTrue(contents(broker).contains("a-key"));
    assertFalse(contents(broker).contains(PRIVATE));
    Files.write(
        broker.resolve(FIRST), Arrays.copyOf(batch, batch.length - 1), StandardOpenOption.APPEND);
    assertTrue(run("collect", broker).err().contains("may contain plain values"));
    String redacted = contents(broker, "--redact", secret('a'));
    assertFalse(redacted.contains(PRIVATE) || redacted.contains("a-key"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"hanging-on-all", "lost-abort-marker-read-tv2-killed", "stuck-lso-tv2-killed"})
  void withASecretGroupsAndTransactionalIdsGo(String sample) throws IOException {
    Path broker = Samples.named(sample).broker("kafka2");
    String decoded = run("inspect", broker + "/__*", "--show-keys", "--json", "-").out();
    List<String> names =
        Pattern.compile("\"(?:transactionalId|group|groupId)\":\"([^\"]+)\"")
            .matcher(decoded)
            .results()
            .map(found -> found.group(1))
            .distinct()
            .toList();
    assertFalse(names.isEmpty());
    String redacted = contents(broker, "--redact", secret('a'));
    names.forEach(name ->
        assertFalse(
            redacted.contains((char) name.length() + name)
                || redacted.contains("transactional id " + name + ")"),
            name));
  }

  @Test
  void keyFindsAHashedKeyWithTheSecretAndRefusesWithoutIt() throws IOException {
    List<Path> slim = collect(brokers, folder, "--redact", secret('a'));
    SlimRuns.Run found = run("key", "user-17", slim, "-t", "foo", "--secret", secret('a'));
    assertEquals(1, found.status(), found.err());
    assertTrue(found.out().contains("Broker 2 (kafka2) lacks a tombstone"), found.out());
    assertRefused("add --secret FILE", "key", "user-17", slim, "-t", "foo");
    assertRefused("another secret", "key", "user-17", slim, "-t", "foo", "--secret", secret('b'));
    assertRefused(
        "only a whole key", "key", "/user-17/", slim, "-t", "foo", "--secret", secret('a'));
  }

  @Test
  void formsThatWouldConflictAreRefusedByName() throws IOException {
    Path first = collect(brokers, folder, "--redact", secret('a')).get(0);
    for (Path other :
        List.of(
            brokers.get(1),
            collect(brokers, folder).get(1),
            collect(brokers, folder, "--redact", secret('b')).get(1))) {
      assertRefused("cannot compare " + first, first, other);
    }
  }

  @Test
  void aCopyThatIsCutShortOrChangedIsRefused() throws IOException {
    List<Path> slim = collect(Samples.named("healthy").brokers(), folder);
    byte[] whole = Files.readAllBytes(slim.get(0));
    for (int percent : List.of(1, 30, 60, 99)) {
      SlimRuns.Run cut =
          run(
              Files.write(
                  folder.resolve(percent + ".tar.zst"),
                  Arrays.copyOf(whole, whole.length * percent / 100)),
              slim.get(1));
      assertEquals(2, cut.status(), cut.out());
    }
    Path logDir = unpacked(slim.get(0), folder);
    assertEquals(0, run("check", logDir).status());
    Files.move(logDir.resolve(FIRST), folder.resolve("kept"));
    assertRefused("lacks " + FIRST, logDir, slim.get(1));
    Files.move(folder.resolve("kept"), logDir.resolve(FIRST));
    Files.copy(
        unpacked(slim.get(2), folder).resolve("meta.properties"),
        logDir.resolve("meta.properties"),
        StandardCopyOption.REPLACE_EXISTING);
    assertRefused("meta.properties was changed or added, or is another broker's", "check", logDir);
    assertRefused(
        "a part of a slim copy",
        Files.move(logDir.resolve("foo-0"), folder.resolve("foo-0")),
        Samples.named("healthy").broker("kafka2"));
  }

  @Test
  void everyReportSaysWhatItIs() throws IOException {
    List<Path> slim = collect(brokers, folder, "-p", "foo-0");
    for (String command : List.of("check", "start", "txns", "inspect")) {
      assertTrue(
          run(command, slim.get(0)).out().replaceAll("\\s+", " ").contains("It is not a backup"),
          command);
    }
    for (String option :
        List.of("--report", "--markdown", "--junit", "--remedy-script", "--json")) {
      run(slim, option, folder.resolve("out"));
      assertTrue(
          Files.readString(folder.resolve("out"))
              .replaceAll("[\\s#]+", " ")
              .contains("It is not a backup"),
          option);
    }
    assertEquals(0, run("verify-evidence", folder.resolve("out"), slim).status());
    assertRefused("run logdiff clean on the broker", "clean", slim.get(0));
    assertRefused("is a slim copy already", "collect", slim.get(0));
    assertEquals(3, run("start", slim.get(0)).status());
  }

  @Test
  void exhibitsNameTheirPlacesInTheOriginals() throws IOException {
    String slim = run(collect(brokers, folder), "--json", "-").out();
    JsonNode exhibit = JsonRun.of(brokers.toArray()).findValue("exhibits").get(0);
    assertTrue(
        slim.contains(
            "in the original: position "
                + exhibit.get("position")
                + ", length "
                + exhibit.get("length")));
  }

  @Test
  void noScriptDeletesHashesOfKeys() throws IOException {
    run(
        collect(brokers, folder, "--redact", secret('a')),
        "--remedy-script",
        folder.resolve("script"));
    String script = Files.readString(folder.resolve("script"));
    assertTrue(script.contains("has no key to delete") && script.contains("--redact."), script);
    assertFalse(script.contains("\tdelete"), script);
  }

  @Test
  void copiesOfOtherPartitionsLeaveTheVerdictOpen() throws IOException {
    assertEquals(
        3,
        run(
                collect(brokers, folder).get(0),
                collect(brokers, folder, "-t", "__*").get(1),
                collect(brokers, folder).get(2))
            .status());
  }

  @Test
  void aSegmentBeyondTheBufferGivesTheSameCopy() throws IOException {
    List<Map<String, ByteBuffer>> copies = new ArrayList<>();
    for (long bufferBytes : new long[] {100, 1 << 20}) {
      Map<String, ByteBuffer> logs = new TreeMap<>();
      copies.add(logs);
      SlimCollector.run(
          EvidenceView.shared(),
          new CollectRequest(
              brokers.subList(0, 1),
              new PartitionSelection(List.of("foo-0"), List.of()),
              Optional.empty(),
              true,
              true,
              GivenConfig.NONE,
              1,
              bufferBytes),
          (path, sizeBytes, modifiedMs, content) -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            content.to(out);
            assertEquals(sizeBytes, out.size());
            if (path.endsWith(".log")) {
              logs.put(path, ByteBuffer.wrap(out.toByteArray()));
            } else if (path.endsWith(SlimCopy.MANIFEST)) {
              assertTrue(
                  out.toString(StandardCharsets.UTF_8)
                      .contains(
                          new FileDigest()
                              .of(EvidenceView.shared(), brokers.get(0).resolve(FIRST))));
            }
          },
          Progress.NONE);
    }
    assertEquals(copies.get(0), copies.get(1));
  }

  @Test
  void severalLogDirsGoIntoOneArchive() throws IOException {
    Path first = Samples.named("lost-tombstone").copyTo(folder).broker("kafka2");
    Path second = Files.createDirectory(folder.resolve("kafka2"));
    Files.move(first.resolve("foo-0"), second.resolve("foo-0"));
    Files.copy(first.resolve("meta.properties"), second.resolve("meta.properties"));
    assertEquals(
        0, run("collect", first + "," + second, "--to", folder.resolve("both.tar.zst")).status());
    assertTrue(
        run(folder.resolve("both.tar.zst"), collect(brokers, folder).get(0))
            .out()
            .contains("lost-tombstone"));
    assertRefused("collect each", "collect", first + "," + brokers.get(0));
  }

  @Test
  void noArchiveGoesToATerminal() {
    TestConsole terminal = new TestConsole(true, Map.of());
    assertEquals(2, Program.run(terminal.console, "collect", brokers.get(0).toString()));
    assertEquals("", terminal.out());
  }

  private static void assertRefused(String why, Object... words) {
    SlimRuns.Run run = run(words);
    assertEquals(2, run.status(), run.out());
    assertTrue(run.err().contains(why), run.err());
  }

  private Path secret(char letter) throws IOException {
    return Files.writeString(folder.resolve("secret"), String.valueOf(letter).repeat(32));
  }

  private String contents(Path broker, Object... options) throws IOException {
    try (InputStream tar =
        new ZstdInputStreamNoFinalizer(
            Files.newInputStream(collect(List.of(broker), folder, options).get(0)))) {
      return new String(tar.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  private static SimpleRecord framed(ApiMessage message) {
    ByteBuffer body = MessageUtil.toByteBufferAccessor(message, (short) 0).buffer();
    return new SimpleRecord(
        ByteBuffer.allocate(3 + body.remaining())
            .put(new byte[] {1, (byte) message.apiKey(), 0})
            .put(body)
            .array());
  }

  private static byte[] batch(SimpleRecord... records) {
    ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, records).buffer();
    byte[] bytes = new byte[batch.remaining()];
    batch.get(bytes);
    return bytes;
  }
}
