package org.logdiff.cli.usage;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.command.usage.DirectoryUsage;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.analysis.command.usage.UsageReport.Reason;
import org.logdiff.analysis.command.usage.UsageReport.Topic;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PageHead;
import org.logdiff.cli.output.html.PlanList;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.NotExaminedLines;

/** Where a broker's bytes are, as one page: a bar for each topic, cut into its partitions. */
public final class UsagePage {
  private static final int MOST_TOPICS = 25;
  private static final int MOST_PARTITIONS = 200;
  private static final int MOST_REASONS = 50;

  /**
   * Of the widest bar; a partition that would be narrower than {@link #NARROWEST} is drawn with the
   * rest.
   */
  private static final double WIDTH = 1000;

  private static final double NARROWEST = 4;

  private final UsageReport report;
  private final UsageWords words;
  private final HtmlWriter html;

  public UsagePage(UsageReport report, KeyDisclosure keys, BrokerNames names, Appendable out) {
    this.report = report;
    words = new UsageWords(report, new Printable(true), keys);
    html = new HtmlWriter(out, names).keepingWordsWhole();
  }

  public void render() throws IOException {
    String headline = report.topics().isEmpty() ? "No log dir could be read." : words.headline();
    html.doctype();
    html.begin("html", "lang", "en");
    PageHead.write(html, "logdiff usage: " + headline);
    html.begin("body")
        .begin("header")
        .element("h1", headline)
        .element("p", words.time())
        .endLine()
        .begin("main");
    list("Not done", report.failures());
    html.begin("section", "class", report.plan().steps().isEmpty() ? "first" : "first with-plan")
        .begin("div");
    picture();
    html.endLine();
    if (!report.plan().steps().isEmpty()) {
      new PlanList(html).write(report.plan());
    }
    html.endLine();
    list("What to do", words.whyNoStep().stream().toList());
    list("Log dirs", words.logDirs(MOST_TOPICS));
    List<Reason> reasons = report.reasons();
    list(
        "Why it is still there",
        reasons.stream()
            .limit(MOST_REASONS)
            .map(reason -> UsageWords.subject(reason) + ": " + UsageWords.text(reason))
            .toList());
    more(reasons.size() - MOST_REASONS);
    list("What is superseded", words.records().stream().limit(MOST_REASONS).toList());
    partitions();
    NotExaminedLines gaps = new NotExaminedLines(report.notExamined());
    list(
        "Notes",
        Stream.of(words.caveats(), gaps.open(), gaps.others()).flatMap(List::stream).toList());
    html.endLine().endLine().endLine();
  }

  private void picture() throws IOException {
    html.element("h2", "Where the bytes are");
    html.element(
        "p",
        "Each block is a partition. Its solid part is expired, superseded or unused.",
        "class",
        "note");
    for (Topic topic : report.topics().stream().limit(MOST_TOPICS).toList()) {
      String label = UsageWords.label(topic);
      String figures =
          Figures.bytes(topic.bytes())
              + (topic.excessBytes() == 0
                  ? ""
                  : ", " + Figures.bytes(topic.excessBytes()) + " of it could go")
              + (label.isEmpty() ? "" : ": " + label);
      html.begin("div", "class", "usage")
          .begin("p")
          .element("strong", UsageWords.name(topic))
          .text(" ")
          .element("span", figures, "class", "note")
          .end();
      html.begin(
          "svg",
          "viewBox",
          "0 0 1000 10",
          "preserveAspectRatio",
          "none",
          "role",
          "img",
          "aria-label",
          UsageWords.name(topic) + ": " + figures);
      bar(topic);
      html.end().endLine();
    }
    more(report.topics().size() - MOST_TOPICS);
  }

  private void bar(Topic topic) throws IOException {
    double scale = WIDTH / Math.max(1, report.topics().get(0).bytes());
    long drawn = 0;
    long drawnExcess = 0;
    for (DirectoryUsage each : topic.directories()) {
      if (each.bytes() * scale < NARROWEST) {
        break;
      }
      block(
          drawn * scale,
          each.bytes() * scale,
          each.excessBytes() * scale,
          each.name() + ": " + Figures.bytes(each.bytes()));
      drawn += each.bytes();
      drawnExcess += each.excessBytes();
    }
    if (drawn < topic.bytes()) {
      block(
          drawn * scale,
          Math.max(1, (topic.bytes() - drawn) * scale),
          (topic.excessBytes() - drawnExcess) * scale,
          "small partitions: " + Figures.bytes(topic.bytes() - drawn));
    }
  }

  private void block(double x, double width, double excess, String title) throws IOException {
    html.begin("g").element("title", title);
    html.empty(
        "rect", "class", "kept", "x", Math.round(x), "width", Math.round(width), "height", 10);
    html.empty(
        "rect", "class", "excess", "x", Math.round(x), "width", Math.round(excess), "height", 10);
    html.end();
  }

  private void partitions() throws IOException {
    List<DirectoryUsage> all = report.directories();
    html.element("h2", "Partitions").begin("table", "class", "sizes").begin("thead").begin("tr");
    for (String heading : List.of("Directory", "Size", "Could go", "Why, and what goes next")) {
      html.element("th", heading);
    }
    html.end().end().begin("tbody");
    for (DirectoryUsage each : all.stream().limit(MOST_PARTITIONS).toList()) {
      String label = UsageWords.label(each);
      html.begin("tr")
          .element("td", words.name(each))
          .element("td", Figures.bytes(each.bytes()))
          .element("td", UsageWords.excess(each.excessBytes(), each.isExcessKnown()))
          .element("td", (label.isEmpty() ? "" : label + ". ") + UsageWords.outlook(each))
          .endLine();
    }
    html.end().endLine();
    more(all.size() - MOST_PARTITIONS);
  }

  private void list(String heading, List<String> items) throws IOException {
    if (!items.isEmpty()) {
      html.element("h2", heading).begin("ul");
      for (String item : items) {
        html.element("li", item);
      }
      html.endLine();
    }
  }

  private void more(int number) throws IOException {
    if (number > 0) {
      html.element("p", number + " more are in the JSON.", "class", "note");
    }
  }
}
