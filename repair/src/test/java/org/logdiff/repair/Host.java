package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.PlanFields;
import org.logdiff.cli.compare.script.PlanScript;
import org.logdiff.cli.compare.script.Script;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.repair.run.Variables;

/**
 * The operator's host: a folder, the environment, and the program, run on a {@link ModelCluster}.
 */
final class Host {
  /** Only an argument: the model connects to nothing. */
  static final String SERVER = "127.0.0.1:9092";

  final Map<String, String> environment = new HashMap<>(Map.of("WAIT_SECONDS", "60"));

  private final Path home;
  private final ModelCluster cluster;

  /** A run that has ended. */
  record Run(int status, String said) {
    Run ends(int expected, String... texts) {
      assertEquals(expected, status, said);
      for (String text : texts) {
        assertTrue(said.contains(text), text + " is not in:\n" + said);
      }
      return this;
    }

    Run never(String text) {
      assertFalse(said.contains(text), said);
      return this;
    }
  }

  Host(Path directory, ModelCluster cluster) throws IOException {
    this.cluster = cluster;
    home = Files.createTempDirectory(directory, "run");
    environment.put("HOME", home.toString());
  }

  Path file(String name) {
    return home.resolve(name);
  }

  /** The one folder that a repair has left. */
  Path folder() throws IOException {
    try (Stream<Path> entries = Files.list(home)) {
      List<Path> folders =
          entries.filter(each -> each.getFileName().toString().startsWith("repair-")).toList();
      assertEquals(1, folders.size(), folders::toString);
      return folders.getFirst();
    }
  }

  void write(String name, Plan plan) throws IOException {
    write(name, plan, Optional.empty());
  }

  void write(String name, Plan plan, Optional<Path> stateFile) throws IOException {
    try (Writer out = Files.newBufferedWriter(file(name))) {
      Script script = PlanScript.of(plan, Compared.origin(stateFile), RecordDecoder.NONE);
      // The reports of Compared have no records, so this adds what the model's backups have.
      Map<Listing, List<String>> lists = new HashMap<>(script.lists());
      lists.put(
          Listing.DIFFERENCES,
          Stream.concat(
                  lists.get(Listing.DIFFERENCES).stream(),
                  cluster.topics.keySet().stream()
                      .map(topic ->
                          "%s-0 lacking 1,3 1-%s".formatted(topic, cluster.lostDeletions.size())))
              .toList());
      new Script(script.comments(), script.plan(), lists, script.counts()).writeTo(out);
    }
  }

  /** Changes a script's fields, and gives them their checksum, as another plan would have them. */
  void replan(String name, String text, String other) throws IOException {
    String[] parts =
        Files.readString(file(name)).split(Script.BEGIN + "\n|" + Script.CHECKSUM + "\\w+", -1);
    assertTrue(parts[1].contains(text), parts[1]);
    String fields = parts[1].replace(text, other);
    Files.writeString(
        file(name),
        parts[0]
            + Script.BEGIN
            + "\n"
            + fields
            + Script.CHECKSUM
            + PlanFields.checksum(fields)
            + parts[2]);
  }

  Run run(String script, String typed, String... arguments) {
    return run(script, new ByteArrayInputStream(typed.getBytes(UTF_8)), List.of(arguments));
  }

  /** The answer is made and typed only when the program waits for one. */
  Run answerLater(String script, Callable<String> answer, String... arguments) {
    return run(script, new Later(answer), List.of(arguments));
  }

  private static final class Later extends InputStream {
    private final Callable<String> answer;
    private InputStream typed;

    Later(Callable<String> answer) {
      this.answer = answer;
    }

    @Override
    public int read() throws IOException {
      return typed().read();
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      return typed().read(bytes, from, length);
    }

    private InputStream typed() throws IOException {
      try {
        typed = typed == null ? new ByteArrayInputStream(answer.call().getBytes(UTF_8)) : typed;
        return typed;
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
  }

  /**
   * Types a printed command line. A shell splits its words, and runs all but logdiff and the
   * script.
   */
  Run type(String line, String typed) throws Exception {
    String noting = "() { printf '%s\\0' \"$@\"; echo; }; ";
    Process shell =
        new ProcessBuilder("sh", "-ec", "logdiff" + noting + "bash" + noting + line)
            .directory(home.toFile())
            .start();
    List<List<String>> commands =
        shell.inputReader(UTF_8).lines().map(words -> List.of(words.split("\0"))).toList();
    assertEquals(0, shell.waitFor(), line);
    for (List<String> words : commands.subList(0, commands.size() - 1)) {
      assertNotEquals(2, cluster.logdiff.apply(words).status(), line);
    }
    List<String> last = commands.getLast();
    return run(
        last.getFirst(),
        new ByteArrayInputStream(typed.getBytes(UTF_8)),
        last.subList(1, last.size()));
  }

  private Run run(String script, InputStream typed, List<String> arguments) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    Console console = new Console(typed, said, said, false, false, false, true, environment);
    List<String> words =
        Stream.concat(Stream.of("apply", file(script).toString()), arguments.stream()).toList();
    int status = Repair.run(words, console, new Variables(Map.copyOf(environment)), cluster);
    Run run = new Run(status, said.toString(UTF_8));
    return cluster.takeKill() ? run : run.never("internal error");
  }
}
