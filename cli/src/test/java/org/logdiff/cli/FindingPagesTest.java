package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.explain.FindingPage;
import org.logdiff.cli.explain.FindingPageRenderer;

/** Each kind of finding has a page and a line in their list, and they say the same as the code. */
class FindingPagesTest {
  private static final Path PAGES = Path.of("docs", "findings");
  private static final String LIST = "README.md";
  private static final List<String> SECTIONS =
      List.of("## Cause", "## Confirm by hand", "## Caution", "## What to do");

  @Test
  void thereIsAPageForEachKindAndNoOther() throws IOException {
    try (Stream<Path> pages = Files.list(PAGES)) {
      Set<String> names =
          pages
              .map(page -> page.getFileName().toString())
              .filter(name -> !name.equals(LIST))
              .collect(Collectors.toSet());
      assertEquals(
          Arrays.stream(FindingKind.values())
              .map(kind -> kind.id() + ".md")
              .collect(Collectors.toCollection(TreeSet::new)),
          new TreeSet<>(names));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPageBeginsWithIdAndSeverity(FindingKind kind) throws IOException {
    List<String> lines = Files.readAllLines(PAGES.resolve(kind.id() + ".md"));
    assertEquals(
        List.of("# " + kind.id(), "", "Severity: " + severity(kind), ""), lines.subList(0, 4));
    assertEquals(SECTIONS, lines.stream().filter(line -> line.startsWith("## ")).toList());
  }

  /** A command that is broken in two cannot be copied from the terminal. */
  @ParameterizedTest
  @EnumSource
  void noLineOfCodeIsTooWideForATerminal(FindingKind kind) throws IOException {
    assertEquals(
        List.of(),
        Files.readAllLines(PAGES.resolve(kind.id() + ".md")).stream()
            .filter(line -> line.startsWith("    ") && line.length() > 80)
            .toList());
  }

  /** All characters but blanks, marks and link targets are on the terminal too, in order. */
  @ParameterizedTest
  @EnumSource
  void thePageIsShownWhole(FindingKind kind) throws IOException {
    StringBuilder shown = new StringBuilder();
    new FindingPageRenderer(new Paint(false), new Printable(true))
        .render(List.of(FindingPage.of(kind.id()).orElseThrow()), shown);
    assertEquals(
        lettersOf(
            FindingPage.of(kind.id()).orElseThrow().markdown().replaceAll("\\]\\([^)]*\\)", "]")),
        lettersOf(shown.substring(0, shown.lastIndexOf("For your own steps"))));
  }

  private static String lettersOf(CharSequence text) {
    return text.toString().replaceAll("[^\\p{L}\\p{N}]", "");
  }

  @ParameterizedTest
  @EnumSource
  void theListHasIt(FindingKind kind) throws IOException {
    String link = "[%s](%s.md)".formatted(kind.id(), kind.id());
    assertTrue(
        Files.readAllLines(PAGES.resolve(LIST)).stream()
            .anyMatch(line -> line.startsWith("- " + severity(kind) + ": ") && line.contains(link)),
        link);
  }

  private static String severity(FindingKind kind) {
    return kind.severity().name().toLowerCase(Locale.ROOT);
  }
}
