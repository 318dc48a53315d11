package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.format.disk.EvidenceView;

/** The topic foo on a mock of three brokers, and the script's steps on its saved values. */
final class SavedTopic implements AutoCloseable {
  final ProtocolMock.Partition log;
  final Path saved;
  final GateRun gate;
  private final ProtocolMock brokers = new ProtocolMock("O3IgtqWmTB2ivtQPBCpRkw", 3);
  private final Path folder;

  /** The replica that the plan has proven correct. */
  void prove(int broker) {
    gate.include("foo", 0, gate.scope.get("foo-0").comparedOffset(), Set.of(broker), 0, null, null);
  }

  SavedTopic(Path folder) throws IOException {
    this.folder = folder;
    gate = new GateRun(folder);
    saved = folder.resolve("saved.jsonl");
    log = brokers.createTopic("foo", 1).partitions().get(0);
  }

  /** Only broker 2 has the disputed keys, and its values count as current. */
  void save(List<String> undisputed, List<String> disputed) throws IOException {
    disputed.forEach(key -> log.append(key, "=1+1;=2", 2));
    disputed.forEach(key -> log.skipOffset());
    undisputed.forEach(key -> log.append(key, "kept"));
    gate.include("foo", 0, log.endOffset());
    gate.include("bar", 0, 0);
    fetch();
    run(
        1,
        gate.copies.toString(),
        "--quiet",
        "--also-decided",
        "--disputed-keys=" + saved,
        "--keys=" + folder.resolve("keys"));
    editSaved("\"outdated\":true", "\"outdated\":false");
  }

  void editSaved(String text, String other) throws IOException {
    Files.writeString(saved, Files.readString(saved).replace(text, other));
  }

  void fetch() throws IOException {
    gate.copies = Files.createTempDirectory(folder, "copies");
    run(0, "collect", "--whole", "--bootstrap-server=" + brokers.address(), "--to=" + gate.copies);
  }

  /** As after DeleteRecords, which the mock lacks. */
  void startCopiesAt(long offset) throws IOException {
    for (int broker = 1; broker <= 3; broker++) {
      Path manifest =
          gate.copies.resolve("broker-" + broker + "/foo-0/" + FetchedReplica.FILE_NAME);
      Files.writeString(
          manifest,
          Files.readString(manifest).replace("StartOffset\" : 0", "StartOffset\" : " + offset));
    }
  }

  String decide(int status, String... options) throws IOException {
    return gate.decide(status, options);
  }

  /** Checks the saved file against the backup. */
  String check(int status) throws IOException {
    return GateRun.said(
        status,
        _ -> {
          SavedFile file = new SavedFile(saved);
          SavedSummary.of(file);
          SavedSummary.checkAgainst(
              file, FreshCopies.in(new EvidenceView(), gate.copies), folder.resolve("keys"));
        });
  }

  /** Gives a first answer. A refused one must leave no decision behind. */
  String answer(int status, String name, byte[] content) throws IOException {
    Files.deleteIfExists(folder.resolve("store"));
    String said = decide(status, "--answer=" + Files.write(folder.resolve(name), content));
    assertEquals(status == 0, Files.exists(folder.resolve("store")));
    return said;
  }

  String answer(int status, String content) throws IOException {
    return answer(status, "foo.txt", content.getBytes(UTF_8));
  }

  /** Gives a further answer. */
  String add(String content) throws IOException {
    return decide(0, "--answer=" + Files.writeString(folder.resolve("foo.txt"), content));
  }

  boolean needsApproval() throws IOException {
    boolean needs = gate.passage.needsApproval();
    assertTrue(!needs || Files.size(folder.resolve("decided")) == 0);
    return needs;
  }

  Map<String, String> decided() throws IOException {
    return gate.decided();
  }

  String blankTable() throws IOException {
    return Files.readString(
        Path.of(decide(0).replaceFirst("(?s).*undecided keys is (.*)\n", "$1")));
  }

  String tableOfLogDirs() throws IOException {
    Path table = folder.resolve("table.csv");
    run(1, gate.copies.toString(), "--quiet", "--decision-table=" + table);
    return Files.readString(table);
  }

  static String changeFile(String said) throws IOException {
    return Files.readString(Path.of(said.replaceFirst("(?s).*this change is in ([^\n]*).*", "$1")));
  }

  static void assertSays(String said, String... texts) {
    for (String text : texts) {
      assertTrue(said.contains(text), text + " is not in:\n" + said);
    }
  }

  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments), () -> test.out() + test.err());
    return test.out();
  }

  @Override
  public void close() throws IOException {
    brokers.close();
  }
}
