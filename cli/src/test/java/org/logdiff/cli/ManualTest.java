package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.cli.console.Console;

/**
 * The output in the manual is what logdiff prints on a terminal. {@code
 * -Dlogdiff.transcripts.update=true} rewrites it.
 *
 * <p>An example is a block of the language {@code console} that begins with its command. The
 * comment above the block has the exit status, which is never rewritten because the prose relies on
 * it. With {@code from="TEXT"}, the block begins at the first line that has the text, and with
 * {@code before="TEXT"} it ends before the next line that has this text.
 */
class ManualTest {
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "(?sm)^<!-- example status=(\\d)(?: from=\"([^\"]+)\")?(?: before=\"([^\"]+)\")? -->\n"
              + "```console\n\\$ logdiff ([^\n]+)\n(.*?)^```$");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final Pattern BRACES = Pattern.compile("(.+)\\{(.+)}");
  private static final int OUTPUT = 5;
  private static final String OMISSION = "...\n";

  static List<Path> pagesWithExamples() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path page : DocumentLinksTest.documents()) {
      if (Files.readString(page).contains("```console")) {
        pages.add(page);
      }
    }
    assertFalse(pages.isEmpty());
    return pages;
  }

  @ParameterizedTest
  @MethodSource("pagesWithExamples")
  void theOutputIsCurrent(Path page, @TempDir Path folder) throws IOException {
    String text = Files.readString(page);
    List<MatchResult> examples = EXAMPLE.matcher(text).results().toList();
    assertEquals(
        text.lines().filter("```console"::equals).count(),
        examples.size(),
        page + " has a console block that is not marked as an example");
    StringBuilder current = new StringBuilder();
    int copied = 0;
    for (MatchResult example : examples) {
      current.append(text, copied, example.start(OUTPUT));
      current.append(excerpt(run(example, folder), example.group(2), example.group(3)));
      copied = example.end(OUTPUT);
    }
    current.append(text, copied, text.length());
    if (Golden.isUpdating()) {
      Files.writeString(page, current);
    }
    assertEquals(current.toString(), Files.readString(page), page.toString());
  }

  /** Runs the command, with its {@code --out} in the folder. */
  private static List<String> run(MatchResult example, Path folder) {
    List<String> arguments = new ArrayList<>();
    Matcher word = WORD.matcher(example.group(4));
    while (word.find()) {
      String argument = word.group(1) == null ? word.group() : word.group(1);
      boolean isOutput =
          !arguments.isEmpty() && arguments.get(arguments.size() - 1).equals("--out");
      arguments.addAll(isOutput ? List.of(folder + "/" + argument) : expanded(argument));
    }
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    // The length of the folder's path would move the line breaks.
    Map<String, String> width =
        arguments.contains("--out") ? Map.of() : Map.of("LOGDIFF_WIDTH", "80");
    Console console = new Console(screen, screen, false, false, true, width);
    int status = Program.run(console, arguments.toArray(String[]::new));
    String shown = screen.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
    assertEquals(Integer.parseInt(example.group(1)), status, example.group(4) + "\n" + shown);
    return shown.lines().toList();
  }

  /** Expands {@code kafka{1,2}} as a shell does. */
  private static List<String> expanded(String word) {
    Matcher braces = BRACES.matcher(word);
    return braces.matches()
        ? Stream.of(braces.group(2).split(",", -1)).map(end -> braces.group(1) + end).toList()
        : List.of(word);
  }

  private static String excerpt(List<String> lines, String from, String before) {
    int first = from == null ? 0 : lineWith(from, lines, 0);
    int end = before == null ? lines.size() : lineWith(before, lines, first + 1);
    return (first > 0 ? OMISSION : "")
        + String.join("\n", lines.subList(first, end)).stripTrailing()
        + "\n"
        + (end < lines.size() ? OMISSION : "");
  }

  private static int lineWith(String text, List<String> lines, int start) {
    return IntStream.range(start, lines.size())
        .filter(index -> lines.get(index).contains(text))
        .findFirst()
        .orElseThrow(
            () -> new AssertionError("no line has '" + text + "':\n" + String.join("\n", lines)));
  }
}
