package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.logdiff.cli.Golden;
import org.logdiff.cli.Program;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Printable;

/**
 * Replays sessions in the shell. A script's first line is how the shell is started, the rest is
 * what is typed; beside it lies what the terminal shows, complaints after an exclamation mark.
 */
class ShellTranscriptTest {
  private static final String PROMPT = "$ logdiff ";

  @TestFactory
  Stream<DynamicTest> sessions() throws IOException {
    List<Path> scripts;
    try (Stream<Path> all = Files.list(Golden.RESOURCES.resolve("shell"))) {
      scripts = all.filter(file -> file.toString().endsWith(".script")).sorted().toList();
    }
    return scripts.stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replay(file)));
  }

  private static void replay(Path script) throws IOException {
    List<String> lines = Files.readAllLines(script);
    assertTrue(lines.get(0).startsWith(PROMPT), script + " does not begin with a command");
    List<String> arguments =
        new ArrayList<>(Arrays.asList(lines.get(0).substring(PROMPT.length()).split(" +")));
    arguments.add("--echo");
    lines.subList(1, lines.size()).forEach(line -> arguments.addAll(List.of("-c", line)));
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    Console console =
        new Console(
            screen, new Complaints(screen), false, false, true, Map.of("LOGDIFF_WIDTH", "80"));
    int status = Program.run(console, arguments.toArray(String[]::new));
    String shown = screen.toString(StandardCharsets.UTF_8);
    String name = script.getFileName().toString().replace(".script", ".txt");
    Golden.check("shell/" + name, lines.get(0) + "\n" + shown + "[exit " + status + "]\n");
    shown
        .lines()
        .filter(line -> !line.startsWith("! "))
        .forEach(line -> assertTrue(Printable.columns(line) <= 80, line));
  }

  /** Complaints, where they come between the results. */
  private static final class Complaints extends OutputStream {
    private final OutputStream screen;
    private boolean isInLine;

    Complaints(OutputStream screen) {
      this.screen = screen;
    }

    @Override
    public void write(int b) throws IOException {
      if (!isInLine) {
        screen.write("! ".getBytes(StandardCharsets.UTF_8));
      }
      screen.write(b);
      isInLine = b != '\n';
    }
  }
}
