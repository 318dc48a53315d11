package org.logdiff.cli.clean;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTables;
import org.logdiff.analysis.diagnosis.cleaner.table.TableRequest;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.output.cleaner.CleanerGrid;
import org.logdiff.cli.output.cleaner.CleanerGridText;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.Bytes;

/** {@code clean} for several brokers: compares one partition, and shows the cleaners' table. */
record SideBySide(
    Console console, FormOptions output, ToolJson tool, TextLength detail, KeyChoice keys) {
  private static final int INDENT = 2;

  /** Without {@code --records}, only so many of a key's latest records get a row. */
  private static final int RECORDS_OF_KEY = 5;

  /** The exit status is that of the comparison, so that a loss is never green. */
  ExitStatus run(ComparisonRequest request, TableRequest asked) {
    boolean needsEachKey =
        asked.offsets().isPresent() || asked.listedRecords() > 0 || keys.filter().isPresent();
    ComparisonReport report;
    try (ProgressLine progress = console.progress()) {
      report =
          Comparison.run(
              console.view(),
              request.withLosses(request.losses().storingFindings(needsEachKey)),
              progress);
    }
    report.failures().forEach(console::complain);
    List<NotExamined> notes =
        Stream.concat(
                report.notExamined().stream(),
                report.partitions().stream().flatMap(each -> each.notExamined().stream()))
            .toList();
    if (report.partitions().isEmpty() || report.partitions().get(0).replicas().isEmpty()) {
      if (report.failures().isEmpty()) {
        console.complain(
            "the replicas could not be compared; to see why, run: "
                + console.printable().lineOf("logdiff"));
      }
      return ExitStatus.NOT_DONE;
    }
    PartitionReport partition = report.partitions().get(0);
    CleanerTables tables =
        new CleanerTables(
            console.view(), request.directories(), request.brokerNames(), request.config());
    if (!tables.hasOwnFiles(partition)) {
      console.complain(CleanerGrid.NEEDS_OWN_FILES);
      return ExitStatus.NOT_DONE;
    }
    RecordKeys records =
        new RecordKeys(
            console, partition.replicas().stream().map(ReplicaSummary::directory).toList());
    int most = asked.listedRecords() > 0 ? asked.listedRecords() : RECORDS_OF_KEY;
    Optional<SortedMap<Long, Bytes>> found =
        keys.filter().map(filter -> records.latest(filter, most + 1));
    if (found.filter(Map::isEmpty).isPresent()) {
      console.complain(KeyChoice.notFound(partition.partition(), records));
      return ExitStatus.of(report).and(ExitStatus.NOT_DONE);
    }
    found
        .filter(all -> all.size() > most)
        .ifPresent(all -> {
          all.remove(all.firstKey());
          console.advise(
              "logdiff: only the latest "
                  + most
                  + " matching records are shown; --records and --limit show more");
        });
    TableRequest rows = found.map(Map::keySet).map(asked::only).orElse(asked);
    Map<Long, Bytes> keysByOffset =
        found.isPresent() ? found.get() : rows.offsets().map(records::at).orElse(Map.of());
    CleanerTable table;
    try (ProgressLine progress = console.progress()) {
      table = tables.of(partition, rows, progress);
    } catch (IOException e) {
      console.complain(Unreadable.why(e));
      return ExitStatus.NOT_DONE;
    }
    boolean isWritten =
        output.write(
            console,
            json ->
                JsonDocument.write(
                    CleanersJson.of(table, report, notes, tool), console.brokerNames(), json),
            text ->
                render(
                    table,
                    keysByOffset,
                    report,
                    notes,
                    new Page(text, output.paint(console), console.printable())));
    return ExitStatus.of(report).and(isWritten ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  private String examples(String partition, Finding finding) {
    KeyLine line = keys.line(console.printable());
    LossDetail.Keys all = finding.detail().loss().keys();
    List<String> names = line.inShort(partition, all.examples(), List.of());
    return names.isEmpty()
        ? "Keys: hidden" + line.howToShow("keys") + "."
        : (all.count() > names.size() ? "For example: " : "Keys: ") + Words.and(names) + ".";
  }

  private void render(
      CleanerTable table,
      Map<Long, Bytes> keysByOffset,
      ComparisonReport report,
      List<NotExamined> notes,
      Page page)
      throws IOException {
    String verdict = Phrases.name(report.verdict());
    if (detail == TextLength.QUIET) {
      page.heading(0, Style.STRONG, table.partition() + ": " + verdict);
      return;
    }
    new CleanerGridText(page, CleanerGrid.of(table, keys.line(console.printable()), keysByOffset))
        .render();
    for (Finding finding : report.partitions().get(0).findings()) {
      if (finding.kind() == FindingKind.VALUE_OUTLIVES_TOMBSTONE) {
        page.paragraph(
            INDENT,
            FindingCertainty.summaryOf(finding) + ". " + examples(table.partition(), finding));
      }
    }
    if (table.sections().isEmpty()) {
      page.paragraph(
          INDENT,
          "The comparison found no lost tombstone or marker to show. --key KEY and --explain OFFSET show any record, and with one broker --records lists a whole pass.");
    }
    if (ExitStatus.of(report) != ExitStatus.CLEAN) {
      page.offer(
          INDENT,
          "The verdict is " + verdict + ". For the findings and the plan, run:",
          Command.comparison()
              .and("-p " + PosixShell.word(report.partitions().get(0).partition())));
    }
    new NotExaminedSection(page, "what is shown may be wrong").render(notes, detail);
  }
}
