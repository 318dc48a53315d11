package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jline.reader.Candidate;
import org.jline.reader.Parser.ParseContext;
import org.jline.reader.impl.DefaultParser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.ShellLending;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.disk.EvidenceView;

class ShellCompleterTest {
  private static final Path SAMPLE =
      Sessions.CAPTURED.resolve("lost-abort-marker-tv2-killed-cleaned");

  private ShellSession session;
  private LineRunner runner;

  @BeforeEach
  void open() {
    List<Path> brokers = List.of(SAMPLE.resolve("kafka1"), SAMPLE.resolve("kafka2"));
    session =
        new ShellSession(
            new TestConsole().console,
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
    runner = new LineRunner(session, ShellLending.commands(), false);
  }

  /** What fits the word at the end of the line, sorted. */
  private String completions(String line) {
    List<Candidate> found = new ArrayList<>();
    var parsed = new DefaultParser().parse(line, line.length(), ParseContext.COMPLETE);
    new ShellCompleter(session, runner.tree()).complete(null, parsed, found);
    return String.join(
        " ",
        new TreeSet<>(
            found.stream()
                .map(Candidate::value)
                .filter(value -> value.startsWith(parsed.word()))
                .toList()));
  }

  @ParameterizedTest
  @CsvSource({
    "fin, find finding findings",
    "che, check",
    "find m, marker",
    "find --b, --back",
    "show r, record",
    "goto s, start",
    "'goto mark ', here",
    "cd k, kafka1/ kafka2/",
    "cd kafka2/f, kafka2/foo-0",
    "cd kafka2/foo-0/00000000000000000024.l, kafka2/foo-0/00000000000000000024.log",
    "check --quic, --quick",
    "inspect --kind t, tombstone",
    "diff --partition f, foo-0",
    "diff --color a, always auto",
    "explain lost-t, lost-tombstone",
    "help txn, txn txns",
    "'ls; find t', tombstone",
    "nonsense x, ''",
    "export samples/capt, samples/captured/",
    "finding 1 , ''"
  })
  void wordsAreCompletedByTheirPlace(String line, String words) {
    session.record().mark("here", Position.TOP);
    assertEquals(words, completions(line));
  }

  @Test
  void findingsAndTheirOffsetsAreOfferedOnceTheyAreKnown() {
    assertEquals("", completions("finding "));
    runner.line("findings; cd foo-0");
    assertEquals("1", completions("finding "));
    assertTrue(completions("goto ").matches("2 .*\\b5\\b.*"), completions("goto "));
    assertTrue(completions("why ").contains("5"), completions("why "));
  }

  @Test
  void idsAreOfferedAndKeysOnlyIfTheyAreShown() {
    assertFalse(completions("txns --transactional-id ").isEmpty());
    assertEquals("", completions("txns --transactional-id lost-"));
    runner.line("findings");
    assertEquals("", completions("key gh"));
    runner.line("set keys on");
    assertEquals("ghost", completions("key gh"));
    assertEquals("ghost", completions("find key gh"));
  }

  @Test
  void fromAPartitionBothItsFilesAndOtherPartitionsAreOffered() {
    runner.line("cd foo-0");
    String offered = completions("cd kafka2/");
    assertEquals("foo-0", completions("cd fo"));
    assertTrue(offered.contains("kafka2/foo-0"), offered);
    assertTrue(offered.contains("kafka2/00000000000000000000.log"), offered);
  }
}
