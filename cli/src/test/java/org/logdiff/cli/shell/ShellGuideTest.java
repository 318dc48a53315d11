package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** The walk in the manual is what the shell prints. A line "..." stands for any lines. */
class ShellGuideTest {
  private static final Pattern TYPED = Pattern.compile("\\S+> (.*)");

  @Test
  void theWalkIsCurrent(@TempDir Path folder) throws IOException {
    List<String> walk =
        Files.readString(Path.of("docs/07-browsing.md"))
            .lines()
            .dropWhile(line -> !line.equals("## A walk from a finding to the evidence"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("    "))
            .map(line -> line.substring(4))
            .toList();
    List<String> arguments = new ArrayList<>(List.of(walk.get(0).split(" ", -1)));
    assertEquals(List.of("$", "logdiff", "shell"), arguments.subList(0, 3));
    arguments.subList(0, 2).clear();
    arguments.add("--echo");
    StringBuilder expected = new StringBuilder();
    for (String line : walk.subList(1, walk.size())) {
      Matcher typed = TYPED.matcher(line);
      if (typed.matches()) {
        arguments.addAll(List.of("-c", typed.group(1).replace("ticket.", folder + "/ticket.")));
      }
      expected.append(line.strip().equals("...") ? "(?s:.*?\n)" : Pattern.quote(line) + "\n");
    }
    TestConsole test = new TestConsole(false, Map.of("LOGDIFF_WIDTH", "80"));
    assertEquals(0, Program.run(test.console, arguments.toArray(String[]::new)), test.err());
    String shown = test.out().replace(folder + "/", "").replaceAll("\n+", "\n");
    assertTrue(shown.matches(expected.toString()), "docs/07-browsing.md should show:\n" + shown);
    assertTrue(shown.contains("The report is verified."), shown);
  }
}
