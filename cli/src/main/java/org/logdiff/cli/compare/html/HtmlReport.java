package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TopicSummary;
import org.logdiff.cli.compare.json.SessionJson;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.CoverageLines;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.PartitionTable;
import org.logdiff.cli.compare.summary.Tallies;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PageHead;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Summary;

/**
 * A comparison as one page for a browser. It needs no network and no script; a policy in it forbids
 * both. It is bounded: what it leaves out it says, and the JSON has it.
 */
public final class HtmlReport {
  /** Of so few partitions all are told in full, even where all is well. */
  private static final int FEW_PARTITIONS = 3;

  private static final int MOST_SECTIONS = 100;
  private static final int MOST_PARTITIONS_LISTED = 1000;
  private static final int MOST_TOPICS_LISTED = 200;

  private final ToolJson tool;
  private final RunJson run;
  private final KeyDisclosure keys;
  private boolean provesAll;
  private Result<ComparisonReport> whole;
  private GivenInputs inputs = GivenInputs.UNKNOWN;
  private final BrokerNames brokerNames;

  public HtmlReport(ToolJson tool, RunJson run, KeyDisclosure keys, BrokerNames brokerNames) {
    this.tool = tool;
    this.run = run;
    this.keys = keys;
    this.brokerNames = brokerNames;
  }

  /** Gives each finding its proof, and not only the first of those that are alike. */
  public HtmlReport provingAll(boolean all) {
    provesAll = all;
    return this;
  }

  /** Lets the findings of an excerpt keep the numbers that they have in the whole result. */
  public HtmlReport numberedAsIn(Result<ComparisonReport> all) {
    whole = all;
    return this;
  }

  /** Completes the plan's commands. */
  public HtmlReport with(GivenInputs given) {
    inputs = given;
    return this;
  }

  /** Writes the page. */
  public void render(Result<ComparisonReport> result, Appendable out) throws IOException {
    render(result, List.of(), out);
  }

  /** Writes the page with the notes that somebody has taken in the shell. */
  public void render(Result<ComparisonReport> result, List<SessionJson.Note> notes, Appendable out)
      throws IOException {
    ComparisonReport report = result.report();
    HtmlWriter html = new HtmlWriter(out, brokerNames).keepingWordsWhole();
    html.doctype();
    html.begin("html", "lang", "en");
    PageHead.write(
        html,
        "logdiff: " + CoverageLines.verdict(report.verdict(), report.partitions()) + names(report));
    html.begin("body");
    patterns(html);
    ComparisonSummary comparison = new ComparisonSummary(result);
    KeyLine keyLine = new KeyLine(new Printable(true), keys);
    Summary summary = comparison.screen(keyLine, TextLength.VERBOSE);
    banner(html, report, summary);
    html.begin("main");
    List<PartitionSummary> unwell = comparison.gravestFirst();
    List<PartitionSummary> ordered =
        Stream.concat(unwell.stream(), comparison.healthy().stream()).toList();
    int sections =
        ordered.size() <= FEW_PARTITIONS ? ordered.size() : Math.min(MOST_SECTIONS, unwell.size());
    FindingsByCause findings =
        new FindingsByCause(
            comparison.causes(),
            (whole == null ? comparison : new ComparisonSummary(whole)).numbered(),
            ordered.subList(0, sections),
            provesAll);
    failures(html, report.failures());
    new FirstScreen(html, new AskedKeyLines(keyLine), inputs)
        .write(
            summary,
            comparison.rows(keyLine),
            sections == 0 ? null : ordered.get(0),
            findings,
            comparison.history(),
            result.plan());
    NotesSection.write(html, notes);
    table(html, comparison.table(), reports(ordered.subList(0, sections)));
    FindingArticle article = new FindingArticle(html, keyLine, new ExhibitItem(html, keys));
    findings.write(html, article, keyLine);
    sections(html, ordered.subList(0, sections), article, findings);
    overview(html, reports(ordered), sections);
    html.begin("section");
    if (ordered.size() != 1 || !report.notExamined().isEmpty()) {
      new NotExaminedList(html).write("h2", report.notExamined());
    }
    html.endLine();
    run(html);
    html.endLine().endLine().endLine();
  }

  private static List<PartitionReport> reports(List<PartitionSummary> partitions) {
    return partitions.stream().map(PartitionSummary::report).toList();
  }

  private static int weight(TopicSummary topic) {
    return topic.inconsistent() > 0 ? 0 : topic.undetermined() > 0 ? 1 : 2;
  }

  private static String names(ComparisonReport report) {
    return report.partitions().size() == 1 ? ", " + report.partitions().get(0).partition() : "";
  }

  /** Hatchings that the pictures use, so that nothing is told by colour alone. */
  private static void patterns(HtmlWriter html) throws IOException {
    html.begin("svg", "class", "patterns", "width", 0, "height", 0, "aria-hidden", "true");
    html.begin("defs");
    pattern(html, "hatch", "M0 6 L6 0");
    pattern(html, "cross", "M0 6 L6 0 M0 0 L6 6");
    html.end().endLine();
  }

  private static void pattern(HtmlWriter html, String id, String path) throws IOException {
    html.begin("pattern", "id", id, "width", 6, "height", 6, "patternUnits", "userSpaceOnUse");
    html.empty("rect", "class", "paper", "width", 6, "height", 6);
    html.empty("path", "class", "stroke", "d", path).end();
  }

  private void banner(HtmlWriter html, ComparisonReport report, Summary summary)
      throws IOException {
    html.begin("header", "class", Phrases.name(report.verdict()));
    html.prose("h1", summary.verdict());
    for (String line : summary.coverage()) {
      html.element("p", line);
    }
    html.element(
        "p",
        Tallies.of(report.partitions())
            + " Report by logdiff, "
            + Times.readable(Instant.parse(run.finishedAt()).toEpochMilli())
            + ".",
        "class",
        "kind");
    html.endLine();
  }

  /**
   * Writes nothing for a single broken partition.
   *
   * @param linked those that have a section, in its order
   */
  private static void table(HtmlWriter html, PartitionTable table, List<PartitionReport> linked)
      throws IOException {
    List<PartitionTable.Line> lines = table.lines();
    if (lines.size() < 2) {
      return;
    }
    List<String> names = linked.stream().map(PartitionReport::partition).toList();
    html.begin("section").element("h2", "Broken partitions");
    html.begin("table", "class", "broken").begin("thead").begin("tr");
    for (String heading : table.headings()) {
      html.element("th", heading);
    }
    html.end().end().begin("tbody");
    for (PartitionTable.Line line : lines.subList(0, Math.min(lines.size(), MOST_SECTIONS))) {
      int number = names.indexOf(line.partition()) + 1;
      html.begin("tr").begin("th");
      if (number > 0) {
        html.element("a", line.partition(), "href", "#" + PartitionHtml.id(number));
      } else {
        html.text(line.partition());
      }
      html.end();
      for (String cell : line.cells().subList(1, table.headings().size())) {
        html.element("td", cell);
      }
      html.endLine();
    }
    html.end().end();

    more(html, lines.size() - MOST_SECTIONS, "partition", "partitions");
    html.endLine();
  }

  /** Which partitions there are; nothing for one alone. */
  private static void overview(HtmlWriter html, List<PartitionReport> ordered, int sections)
      throws IOException {
    if (ordered.size() < 2) {
      return;
    }
    html.begin("details")
        .element("summary", "All topics and partitions")
        .element("h2", "Topics")
        .begin("ul", "class", "topics");
    List<TopicSummary> topics =
        TopicSummary.of(ordered).stream()
            .sorted(Comparator.comparing(HtmlReport::weight)) // stable: else by name
            .toList();
    for (TopicSummary topic : topics.subList(0, Math.min(topics.size(), MOST_TOPICS_LISTED))) {

      html.begin("li").element("strong", topic.topic());
      html.text(" " + Tallies.of(topic));
      html.end();
    }
    html.endLine();
    more(html, topics.size() - MOST_TOPICS_LISTED, "topic", "topics");
    html.element("h2", "Partitions").begin("ul", "class", "partitions");
    int listed = Math.min(ordered.size(), MOST_PARTITIONS_LISTED);
    for (int i = 0; i < listed; i++) {
      PartitionReport partition = ordered.get(i);
      html.begin("li");
      if (i < sections) {
        html.element("a", partition.partition(), "href", "#" + PartitionHtml.id(i + 1));
      } else {
        html.text(partition.partition());
      }
      html.text(" ");
      VerdictBadge.write(html, partition);
      html.text(" " + Phrases.tally(partition.findings())).end();
    }
    html.endLine();
    more(html, ordered.size() - listed, "partition", "partitions");
    if (sections < ordered.size()) {
      html.element("p", "Those without a link have no section on this page.", "class", "note");
    }
    html.endLine();
  }

  private static void more(HtmlWriter html, int number, String one, String many)
      throws IOException {
    if (number > 0) {
      String what = Figures.count(number, "more " + one + " is", "more " + many + " are");
      html.element("p", what + " not listed.", "class", "note");
    }
  }

  private static void failures(HtmlWriter html, List<String> failures) throws IOException {
    if (failures.isEmpty()) {
      return;
    }
    html.begin("section").element("h2", "Not done").begin("ul", "class", "failures");
    for (String failure : failures.subList(0, Math.min(failures.size(), MOST_TOPICS_LISTED))) {
      html.element("li", failure);
    }
    html.endLine();
    more(html, failures.size() - MOST_TOPICS_LISTED, "failure", "failures");
    html.endLine();
  }

  private static void sections(
      HtmlWriter html,
      List<PartitionSummary> partitions,
      FindingArticle article,
      FindingsByCause findings)
      throws IOException {
    boolean areFolded = partitions.size() > FEW_PARTITIONS;
    if (areFolded) {
      html.element("h2", "Each partition");
      html.note(
          "For a partition's transactions, settings and files, write its page with --partition, or"
              + " use --json.");
    }
    PartitionHtml section = new PartitionHtml(html, article);
    for (int i = 0; i < partitions.size(); i++) {
      section.write(partitions.get(i), i + 1, findings.of(partitions.get(i)), areFolded);
    }
  }

  private void run(HtmlWriter html) throws IOException {
    html.begin("details", "class", "run")
        .element("summary", "How this report was made")
        .begin("dl");
    fact(html, "tool", tool.name() + " " + tool.version());
    fact(html, "build", tool.build() == null ? "unknown" : tool.build());
    fact(html, "command line", "logdiff " + String.join(" ", tool.commandLine()));
    fact(html, "started", run.startedAt());
    fact(html, "finished", run.finishedAt());
    fact(html, "user", run.user() == null ? "not recorded" : run.user());
    fact(html, "host", run.host() == null ? "not recorded" : run.host());
    fact(html, "system", run.system() + ", Java " + run.java());
    html.end();
    html.element(
        "p",
        "Observed: read from the files. Derived: follows from the files by Kafka's own rules."
            + " Inferred: follows if the listed assumptions hold. logdiff explain ID describes each"
            + " kind of finding. logdiff itself never changes anything.",
        "class",
        "note");
    html.endLine();
  }

  private static void fact(HtmlWriter html, String name, String value) throws IOException {
    html.begin("div").element("dt", name).element("dd", value).end();
  }
}
