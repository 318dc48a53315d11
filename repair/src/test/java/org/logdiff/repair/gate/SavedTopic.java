package org.logdiff.cli.step;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** The topic foo on a mock of three brokers, and the script's steps on its saved values. */
final class SavedTopic implements AutoCloseable {
  final ProtocolMock.Partition log;
  final Path saved;
  String writes = "all";
  private final ProtocolMock brokers = new ProtocolMock("O3IgtqWmTB2ivtQPBCpRkw", 3);
  private final Path folder;
  private Path copies;

  /** The replica that the plan has proven correct. */
  void prove(int broker) throws IOException {
    Path scope = folder.resolve("scope");
    Files.writeString(scope, Files.readString(scope).replaceFirst(" - ", " " + broker + " "));
  }

  SavedTopic(Path folder) throws IOException {
    this.folder = folder;
    saved = folder.resolve("saved.jsonl");
    log = brokers.createTopic("foo", 1).partitions().get(0);
  }

  /** Only broker 2 has the disputed keys, and its values count as current. */
  void save(List<String> undisputed, List<String> disputed) throws IOException {
    disputed.forEach(key -> log.append(key, "=1+1;=2", 2));
    disputed.forEach(key -> log.skipOffset());
    undisputed.forEach(key -> log.append(key, "kept"));
    Files.writeString(
        folder.resolve("scope"), "foo 0 " + log.endOffset() + " - 1 0 -\nbar 0 0 - 1 0 -\n");
    fetch();
    run(
        1,
        copies.toString(),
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
    copies = Files.createTempDirectory(folder, "copies");
    run(0, "collect", "--whole", "--bootstrap-server=" + brokers.address(), "--to=" + copies);
  }

  /** As after DeleteRecords, which the mock lacks. */
  void startCopiesAt(long offset) throws IOException {
    for (int broker = 1; broker <= 3; broker++) {
      Path manifest = copies.resolve("broker-" + broker + "/foo-0/" + FetchedReplica.FILE_NAME);
      Files.writeString(
          manifest,
          Files.readString(manifest).replace("StartOffset\" : 0", "StartOffset\" : " + offset));
    }
  }

  String step(int status, String task, String... options) throws IOException {
    Files.deleteIfExists(folder.resolve("shown"));
    return run(
        status,
        Stream.concat(
                Stream.of(
                    ScriptStep.OPTION,
                    task,
                    "--saved=" + saved,
                    "--work=" + folder,
                    "--writes=" + writes,
                    "--store=" + folder.resolve("store"),
                    "--copies=" + copies,
                    "--keys=" + folder.resolve("keys")),
                Stream.of(options))
            .filter(word -> !word.equals("--copies=null"))
            .toArray(String[]::new));
  }

  /** Gives a first answer. A refused one must leave no decision behind. */
  String answer(int status, String name, byte[] content) throws IOException {
    Files.deleteIfExists(folder.resolve("store"));
    String said = step(status, "decide", "--answer=" + Files.write(folder.resolve(name), content));
    assertEquals(status == 0, Files.exists(folder.resolve("store")));
    return said;
  }

  String answer(int status, String content) throws IOException {
    return answer(status, "foo.txt", content.getBytes(UTF_8));
  }

  /** Gives a further answer. */
  String add(String content) throws IOException {
    return step(0, "decide", "--answer=" + Files.writeString(folder.resolve("foo.txt"), content));
  }

  boolean needsApproval() throws IOException {
    boolean needs = Files.size(folder.resolve("unapproved")) > 0;
    assertTrue(!needs || Files.size(folder.resolve("decided")) == 0);
    return needs;
  }

  /** Approves the change. For each escaped key, it has "delete" or the value. */
  Map<String, String> decided() throws IOException {
    if (needsApproval()) {
      step(0, "decide", "--approve=" + Files.readString(folder.resolve("unapproved")));
    }
    return Files.readAllLines(folder.resolve("decided")).stream()
        .map(line -> line.split("\t", -1))
        .collect(
            Collectors.toMap(
                row -> row[4],
                row ->
                    row.length == 6
                        ? row[5]
                        : new String(Base64.getDecoder().decode(row[6]), UTF_8)));
  }

  String blankTable() throws IOException {
    return Files.readString(
        Path.of(step(0, "decide").replaceFirst("(?s).*undecided keys is (.*)\n", "$1")));
  }

  String tableOfLogDirs() throws IOException {
    Path table = folder.resolve("table.csv");
    run(1, copies.toString(), "--quiet", "--decision-table=" + table);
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
