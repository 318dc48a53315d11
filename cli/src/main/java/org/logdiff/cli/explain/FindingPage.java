package org.logdiff.cli.explain;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.logdiff.analysis.report.FindingKind;

/**
 * The page of a kind of finding: {@code docs/findings/<id>.md}, which the program carries with it.
 *
 * @param markdown as it was written, but with the steps that it shares with another page
 */
public record FindingPage(FindingKind kind, String markdown) {
  private static final String STEPS = "## What to do\n";
  private static final Pattern SHARED_STEPS =
      Pattern.compile(STEPS + "\nAs for \\[[a-z-]+]\\(([a-z-]+\\.md)#");

  /** In the order of the kinds. */
  public static List<FindingPage> all() {
    return Arrays.stream(FindingKind.values()).map(FindingPage::of).toList();
  }

  /** Empty if no kind of finding has that id. */
  public static Optional<FindingPage> of(String id) {
    return Arrays.stream(FindingKind.values())
        .filter(kind -> kind.id().equals(id))
        .findFirst()
        .map(FindingPage::of);
  }

  /** Those that have all the words, in any case; those with them in id or summary first. */
  public static List<FindingPage> search(List<String> words) {
    List<String> sought =
        words.stream()
            .flatMap(word -> Stream.of(word.toLowerCase(Locale.ROOT).strip().split("\\s+")))
            .toList();
    return all().stream()
        .filter(page -> hasAll(page.markdown, sought))
        .sorted(
            Comparator.comparing(page -> !hasAll(page.kind.id() + " " + page.summary(), sought)))
        .toList();
  }

  /** A word may go on, as in a plural, but not begin earlier: "LSO" is not in "also". */
  private static boolean hasAll(String text, List<String> words) {
    String lower = text.toLowerCase(Locale.ROOT);
    return words.stream()
        .allMatch(
            word -> Pattern.compile("(?<![a-z])" + Pattern.quote(word)).matcher(lower).find());
  }

  /** The first sentence, below title and severity. */
  public String summary() {
    Node paragraph = document().getFirstChild().getNext().getNext();
    String text = TextContentRenderer.builder().build().render(paragraph);
    return text.replace("\"", "").replaceAll("\\s+", " ").split("(?<=\\.) ", 2)[0].strip();
  }

  /** The page as a tree of blocks. */
  public Node document() {
    return Parser.builder().build().parse(markdown);
  }

  private static FindingPage of(FindingKind kind) {
    String text = read(kind.id() + ".md");
    Matcher shared = SHARED_STEPS.matcher(text);
    if (shared.find()) {
      String other = read(shared.group(1));
      text = text.substring(0, shared.start()) + other.substring(other.indexOf(STEPS));
    }
    return new FindingPage(kind, text);
  }

  private static String read(String name) {
    try (InputStream page =
        FindingPage.class.getResourceAsStream("/org/logdiff/cli/page/" + name)) {
      if (page == null) {
        throw new IllegalStateException("built without the page " + name);
      }
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the page " + name + " cannot be read", e);
    }
  }
}
