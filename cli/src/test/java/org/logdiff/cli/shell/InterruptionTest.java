package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.ShellLending;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.disk.EvidenceView;

/** Ctrl-C ends the command and not the shell. */
class InterruptionTest {
  private static final Path SAMPLE =
      Sessions.CAPTURED.resolve("lost-abort-marker-tv2-killed-cleaned");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Interruption interruption = new Interruption();

  private LineRunner runner() {
    List<Path> brokers = List.of(SAMPLE.resolve("kafka1"), SAMPLE.resolve("kafka2"));
    Console console =
        new Console(out, err, false, false, true, Map.of())
            .within(results -> dropping(results), interruption);
    ShellSession session =
        new ShellSession(
            console,
            Holdings.of(
                EvidenceView.shared(),
                brokers.stream().map(Path::toString).toList(),
                brokers.stream().map(List::of).toList()),
            new Settings(
                false,
                false,
                Decoder.AUTO,
                new Settings.Schemas(RecordDecoder.NONE, List.of()),
                ColorMode.NEVER,
                Optional.empty()),
            Position.TOP);
    return new LineRunner(session, ShellLending.commands(), false);
  }

  private OutputStream dropping(OutputStream results) {
    Pager pager =
        new Pager(
            results,
            new Pager.Screen() {
              @Override
              public int columns() {
                return 0;
              }

              @Override
              public int rows() {
                return 0;
              }

              @Override
              public int key() {
                return -1;
              }

              @Override
              public void release() {
                // nothing was changed
              }
            },
            interruption);
    pager.begin();
    return pager;
  }

  /** Each in its own way: those that read much ask often. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "diff",
        "risk",
        "check",
        "findings",
        "cd kafka1/foo-0; txns",
        "cd kafka1/foo-0; clean --explain 6",
        "cd foo-0; why 5",
        "cd foo-0; txn 6",
        "cd foo-0; next",
        "cd kafka1/foo-0; find gap",
        "cd kafka1/foo-0; find damage"
      })
  void anInterruptedCommandShowsNothingAndSaysSo(String line) throws IOException {
    LineRunner runner = runner();
    List<List<String>> commands =
        CommandWords.parse(line).commands().stream().map(CommandWords.Typed::words).toList();
    commands.subList(0, commands.size() - 1).forEach(runner::run);
    interruption.request();
    assertEquals(2, runner.run(commands.get(commands.size() - 1)));
    assertTrue(err.toString(StandardCharsets.UTF_8).contains("interrupted"), err.toString());
    assertFalse(out.toString(StandardCharsets.UTF_8).contains("offset"), out.toString());

    interruption.clear();
    err.reset();
    assertEquals(0, runner.run(List.of("ls")));
    assertEquals("", err.toString(StandardCharsets.UTF_8));
  }

  /** What follows on the line is not run either. */
  @ParameterizedTest
  @ValueSource(strings = {"ls; nonsense"})
  void theRestOfTheLineIsNotRun(String line) {
    LineRunner runner = runner();
    interruption.request();
    assertEquals(0, runner.line(line));
    assertEquals("", err.toString(StandardCharsets.UTF_8));
  }
}
