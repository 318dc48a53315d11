package org.logdiff.cli.usage;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.command.usage.DirectoryUsage;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.analysis.command.usage.UsageReport.Reason;
import org.logdiff.analysis.command.usage.UsageReport.Topic;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;

/**
 * Where a broker's bytes are, on one screen; with {@code --verbose} every partition and every
 * reason.
 */
public final class UsageRenderer {
  /** Of 30; the others are blank. */
  private static final int LINES_OF_TEXT = 25;

  /** How much is shown; the first that fits the screen is taken. */
  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout(7, true, 3, 4),
          new Layout(5, false, 3, 4),
          new Layout(5, false, 2, 3),
          new Layout(4, false, 2, 3),
          new Layout(4, false, 1, 3),
          new Layout(3, false, 1, 2));

  private static final int PARTITIONS_NAMED = 3;
  private static final int BAR_COLUMNS = 10;

  /** Of a row without its name. */
  private static final int OTHER_COLUMNS = 60;

  private record Layout(int topics, boolean namesPartitions, int reasons, int steps) {}

  private final Appendable out;
  private final Paint paint;
  private final Printable printable;
  private final UsageReport report;
  private final UsageWords words;
  private final TextLength detail;
  private Page page;
  private Layout layout;

  public UsageRenderer(
      Appendable out,
      Paint paint,
      Printable printable,
      UsageReport report,
      KeyDisclosure keys,
      TextLength detail) {
    this.out = out;
    this.paint = paint;
    this.printable = printable;
    this.report = report;
    words = new UsageWords(report, printable, keys);
    this.detail = detail;
  }

  public void render() throws IOException {
    if (report.topics().isEmpty()) {
      return; // standard error says why
    }
    for (Layout each : LAYOUTS) {
      layout = each;
      if (detail != TextLength.SUMMARY || fits()) {
        break;
      }
    }
    write(out);
  }

  private boolean fits() throws IOException {
    write(Writer.nullWriter());
    return page.linesOnTerminal() <= LINES_OF_TEXT;
  }

  private void write(Appendable to) throws IOException {
    page = new Page(to, paint, printable);
    page.heading(0, Style.STRONG, words.headline());
    if (detail != TextLength.QUIET) {
      page.paragraph(2, words.time());
      page.blank();
      logDirs();
      table();
      reasons();
      plan();
      page.blank();
      for (String caveat : words.caveats()) {
        page.heading(2, Style.FAINT, caveat);
      }
    }
    NotExaminedLines gaps = new NotExaminedLines().add(report.notExamined());
    for (String line : gaps.open()) {
      page.heading(2, Style.WARNING, "Not examined: " + line);
    }
    for (String line :
        isVerbose()
            ? gaps.others()
            : detail == TextLength.QUIET || gaps.others().isEmpty()
                ? List.<String>of()
                : List.of(gaps.othersInShort())) {
      page.heading(2, Style.FAINT, line);
    }
  }

  private boolean isVerbose() {
    return detail == TextLength.VERBOSE;
  }

  private void logDirs() throws IOException {
    List<String> lines =
        words.logDirs(
            isVerbose() ? Integer.MAX_VALUE : layout.namesPartitions() ? PARTITIONS_NAMED : 1);
    int shown = isVerbose() || lines.size() <= layout.topics() + 1 ? lines.size() : layout.topics();
    for (String line : lines.subList(0, shown)) {
      page.item(2, "Log dir ", line);
    }
    if (shown < lines.size()) {
      page.heading(
          2, Style.FAINT, "--verbose has " + (lines.size() - shown) + " smaller log dirs.");
    }
    if (!lines.isEmpty()) {
      page.blank();
    }
  }

  private void table() throws IOException {
    List<Topic> topics = report.topics();
    int shown =
        isVerbose() || topics.size() <= layout.topics() + 1 ? topics.size() : layout.topics();
    boolean listsPartitions =
        isVerbose() || topics.size() + report.directories().size() <= layout.topics() + 2;
    Columns table = new Columns("lrlrl", "TOPIC", "SIZE", "", "COULD GO", "WHY IT IS THERE");
    for (Topic topic : topics.subList(0, shown)) {
      row(
          table,
          UsageWords.name(topic),
          topic.bytes(),
          topic.excessBytes(),
          topic.isExcessKnown(),
          UsageWords.label(topic));
      for (DirectoryUsage each :
          listsPartitions && topic.directories().size() > 1
              ? topic.directories()
              : List.<DirectoryUsage>of()) {
        row(
            table,
            "  " + words.name(each),
            each.bytes(),
            each.excessBytes(),
            each.isExcessKnown(),
            UsageWords.label(each));
      }
    }
    List<Topic> rest = topics.subList(shown, topics.size());
    if (!rest.isEmpty()) {
      row(
          table,
          rest.size() + " more",
          rest.stream().mapToLong(Topic::bytes).sum(),
          rest.stream().mapToLong(Topic::excessBytes).sum(),
          rest.stream().allMatch(Topic::isExcessKnown),
          page.spelled("see --verbose"));
    }
    table.render(page, 2);
    if (!listsPartitions
        && layout.namesPartitions()
        && report.logDirs().size() < 2
        && topics.subList(0, shown).stream().anyMatch(topic -> topic.directories().size() > 1)) {
      page.paragraph(
          2,
          report.directories().stream()
              .limit(PARTITIONS_NAMED)
              .map(each -> each.name() + " (" + Figures.bytes(each.bytes()) + ")")
              .collect(Collectors.joining(", ", "The largest partitions: ", ".")));
    }
  }

  private void row(
      Columns table, String name, long bytes, long excess, boolean isKnown, String label) {
    double scale =
        (double) BAR_COLUMNS / Math.max(Math.max(1, bytes), report.topics().get(0).bytes());
    int whole = (int) Math.ceil(bytes * scale - 1e-9);
    int marked = (int) Math.min(whole, Math.round(excess * scale));
    table.add(
        fitted(page.shown(name)),
        Figures.bytes(bytes),
        "#".repeat(marked) + "=".repeat(whole - marked),
        UsageWords.excess(excess, isKnown),
        label);
  }

  /** Names of topics tend to differ at their ends. */
  private String fitted(String name) {
    int room = Math.min(page.tableWidth(), 1000) - OTHER_COLUMNS + 3;
    return name.length() <= room
        ? name
        : name.substring(0, room / 2) + "~" + name.substring(name.length() - (room - room / 2 - 1));
  }

  private void reasons() throws IOException {
    List<Reason> all = report.reasons();
    List<Reason> shown =
        isVerbose() || all.size() == 1
            ? all
            : all.stream().filter(this::isWorthTheScreen).limit(layout.reasons()).toList();
    page.blank();
    for (Reason reason : shown) {
      page.item(2, "- ", UsageWords.subject(reason) + ": " + UsageWords.text(reason));
    }
    for (String line : words.records().stream().limit(isVerbose() ? Long.MAX_VALUE : 1).toList()) {
      page.item(2, "- ", line);
    }
    if (shown.size() < all.size()) {
      page.heading(
          2,
          Style.FAINT,
          "--verbose has "
              + Figures.count(all.size() - shown.size(), "more reason.", "more reasons."));
    }
    page.blank();
    for (DirectoryUsage directory :
        isVerbose() ? report.directories() : List.<DirectoryUsage>of()) {
      if (!UsageWords.outlook(directory).isEmpty()) {
        page.paragraph(2, directory.name() + ": " + UsageWords.outlook(directory));
      }
    }
  }

  private boolean isWorthTheScreen(Reason reason) {
    return !reason.obstacle().kind().isOrdinary() || reason.bytes() >= report.bytes() / 20;
  }

  private void plan() throws IOException {
    if (words.whyNoStep().isPresent()) {
      page.blank();
      page.paragraph(2, words.whyNoStep().get());
    }
    List<Plan.Step> steps = report.plan().steps();
    boolean isCut = detail == TextLength.SUMMARY && steps.size() > layout.steps() + 1;
    new PlanSection(page).renderFirst(isCut ? layout.steps() : steps.size(), report.plan(), detail);
    if (isCut) {
      page.heading(
          2, Style.FAINT, "--plan has " + (steps.size() - layout.steps()) + " more steps.");
    }
  }
}
