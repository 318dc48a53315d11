package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionTimeline;
import org.logdiff.analysis.report.PartitionTimeline.Moment;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.output.html.HtmlWriter;

/** When it happened, as far as the logs tell: a line for each moment, in their order. */
final class TimelineSection {
  private static final int MOST_MOMENTS = 20;
  private static final int MOST_NUMBERS = 6;
  private static final int HEIGHT = 12;
  private static final int MIDDLE = 6;

  private final HtmlWriter html;

  TimelineSection(HtmlWriter html) {
    this.html = html;
  }

  /** Writes nothing if no time is known. */
  void write(PartitionReport partition, NumberedFindings findings) throws IOException {
    List<Moment> all = PartitionTimeline.of(partition, findings.findings()).moments();
    if (all.isEmpty()) {
      return;
    }
    List<Moment> shown = all.subList(0, Math.min(all.size(), MOST_MOMENTS));
    html.element("h3", "When it happened");
    List<Long> times = times(shown);
    html.element(
        "p",
        "The bars are to scale, from "
            + Times.readable(times.get(0), times.get(times.size() - 1))
            + ". The clocks of brokers and producers may differ.",
        "class",
        "note");
    html.begin("ol", "class", "timeline");
    for (Moment moment : shown) {
      html.begin("li");
      html.element(
          "time",
          Times.readable(moment.entry().fromMs()),
          "datetime",
          Times.of(moment.entry().fromMs()));
      bar(moment, times);
      html.begin("p").text(Times.readableIn(moment.entry().statement()) + " ");
      FindingArticle.confidence(html, moment.entry().confidence());
      numbers(moment.findings(), findings.numbers());
      html.end().endLine();
    }
    html.end();
    if (all.size() > shown.size()) {
      html.element(
          "p",
          Figures.count(all.size() - shown.size(), "later event is", "later events are")
              + " not shown.",
          "class",
          "note");
    }
  }

  private void numbers(List<Integer> findings, List<Integer> numbers) throws IOException {
    for (int i = 0; i < Math.min(findings.size(), MOST_NUMBERS); i++) {
      int number = numbers.get(findings.get(i));
      html.text(" ").element("a", "#" + number, "href", "#" + FindingArticle.id(number));
    }
    if (findings.size() > MOST_NUMBERS) {
      html.text(" and " + (findings.size() - MOST_NUMBERS) + " more");
    }
  }

  /** The times on the scale. The first leader may have led for years: it stands at the left end. */
  private static List<Long> times(List<Moment> moments) {
    TreeSet<Long> times = new TreeSet<>();
    for (Moment moment : moments) {
      TimelineEntry entry = moment.entry();
      if (!moment.findings().isEmpty()
          || (!times.isEmpty() && entry.confidence() == Confidence.OBSERVED)) {
        times.add(entry.fromMs());
        times.add(Objects.requireNonNullElse(entry.untilMs(), entry.fromMs()));
      }
    }
    return times.isEmpty() ? List.of(moments.get(0).entry().fromMs()) : List.copyOf(times);
  }

  private void bar(Moment moment, List<Long> times) throws IOException {
    double from = at(moment.entry().fromMs(), times);
    html.begin("svg", "class", "moment", "width", "100%", "height", HEIGHT, "aria-hidden", "true");
    html.empty("line", "class", "rail", "x1", "0%", "x2", "100%", "y1", MIDDLE, "y2", MIDDLE);
    if (moment.entry().untilMs() != null) {
      double until = at(moment.entry().untilMs(), times);
      html.empty(
          "rect",
          "class",
          "span",
          "x",
          Scale.percent(from),
          "width",
          Scale.percent(Math.max(0.5, until - from)),
          "y",
          2,
          "height",
          8);
    } else {
      html.empty("circle", "class", "point", "cx", Scale.percent(from), "cy", MIDDLE, "r", 4);
    }
    html.end();
  }

  private static double at(long time, List<Long> times) {
    return Math.max(
        1,
        Math.min(
            99,
            4
                + 92.0
                    * (time - times.get(0))
                    / Math.max(1, times.get(times.size() - 1) - times.get(0))));
  }
}
