package org.logdiff.cli.output.text;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.cli.console.Paint.Style;

/**
 * A run for somebody who reads one screen, in sentences: for text, page and Markdown alike. The
 * plan belongs between the picture and what was not examined.
 *
 * @param verdict with what it means for consumers or brokers
 * @param coverage what the verdict had to do without
 * @param causes the findings behind the paragraphs
 * @param failures what was asked for and could not be done
 */
public record Summary(
    Style style,
    String verdict,
    List<String> coverage,
    List<Paragraph> paragraphs,
    Causes causes,
    List<String> failures,
    NotExaminedLines notExamined) {
  public Summary {

    coverage =
        Stream.of(
                notExamined.leftOut(),
                notExamined.controllerRefusals(),
                notExamined.unfetchedTopics(),
                coverage)
            .flatMap(List::stream)
            .toList();
    notExamined = notExamined.withoutUnusedInput();
  }

  /**
   * Sentences, and a list below them.
   *
   * @param style {@link Style#PLAIN} unless the text is a heading for the points
   */
  public record Paragraph(Style style, String text, List<String> points) {

    public Paragraph(String text) {
      this(Style.PLAIN, text, List.of());
    }
  }
}
