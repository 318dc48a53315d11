package org.logdiff.cli.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * The rules that findings name, as in {@code law V, 5.1 d}, with their text from docs/semantics.md.
 */
final class Rules {
  private static final Pattern LAW =
      Pattern.compile("(?m)^- \\*\\*Law (\\w)\\.\\*\\* (.*(?:\n  .*)*)");
  private static final Pattern SECTION =
      Pattern.compile("(?ms)^#+ (\\d+(?:\\.\\d)?)\\.? ([^\n]*)\n(.*?)(?=^#|\\z)");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (\\w'?) \\| ([^|]*) \\| ([^|]*) \\|");
  private static final Map<String, String> TEXTS = read();

  private Rules() {}

  /** Writes the names, each as a link if it has a text. */
  static void link(HtmlWriter html, String rules) throws IOException {
    String between = ": ";
    for (String rule : List.of(rules.split(", "))) {
      html.text(between);
      between = ", ";
      if (TEXTS.containsKey(rule)) {
        html.element("a", rule, "href", "#" + id(rule));
      } else {
        html.text(rule);
      }
    }
  }

  /** What the links of some partitions lead to. */
  static void write(HtmlWriter html, List<PartitionReport> partitions) throws IOException {
    List<String> named =
        partitions.stream()
            .flatMap(partition -> partition.findings().stream())
            .flatMap(
                finding ->
                    Stream.concat(
                        finding.reasoning().stream().map(Step::rule),
                        finding.timeline().stream().map(TimelineEntry::rule)))
            .filter(Objects::nonNull)
            .distinct()
            .flatMap(rules -> Stream.of(rules.split(", ")))
            .filter(TEXTS::containsKey)
            .distinct()
            .sorted()
            .toList();
    if (!named.isEmpty()) {
      html.begin("details", "class", "run").element("summary", "The rules named").begin("dl");
      for (String rule : named) {
        html.begin("div", "id", id(rule)).element("dt", rule).element("dd", TEXTS.get(rule)).end();
      }
      html.end().endLine();
    }
  }

  private static String id(String rule) {
    return "rule-" + rule.replaceAll("\\W", "-");
  }

  private static Map<String, String> read() {
    try (InputStream in = Rules.class.getResourceAsStream("semantics.md")) {
      String document = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      Map<String, String> texts = new HashMap<>();
      LAW.matcher(document)
          .results()
          .forEach(law -> texts.put("law " + law.group(1), law.group(2)));
      SECTION
          .matcher(document)
          .results()
          .forEach(
              section -> {
                String number = section.group(1);
                texts.put(
                    number.contains(".") ? number : "section " + number,
                    "\"" + section.group(2) + "\" in docs/semantics.md");
                ROW.matcher(section.group(3))
                    .results()
                    .forEach(
                        row ->
                            texts.putIfAbsent(
                                number + " " + row.group(1), row.group(2) + ": " + row.group(3)));
              });
      texts.replaceAll((rule, text) -> text.replaceAll("[*`]", "").replaceAll("\\s+", " "));
      return texts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
