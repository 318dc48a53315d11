package org.logdiff.cli.export;

import static org.logdiff.cli.output.text.RescueLines.offsets;
import static org.logdiff.cli.output.text.RescueLines.records;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.TopicExport;
import org.logdiff.analysis.command.export.TopicExportReport;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.RescueLines;

/** What {@code export} reports, for people. */
public final class ExportRenderer {
  private final Page page;
  private final RescueLines lines;
  private final boolean isForProducer;

  /**
   * @param isForProducer whether the records are in a form that a producer reads
   */
  public ExportRenderer(Appendable out, Paint paint, Printable printable, boolean isForProducer) {
    page = new Page(out, paint, printable);
    lines = new RescueLines(page);
    this.isForProducer = isForProducer;
  }

  public void render(ExportReport report, List<Advice> steps) throws IOException {
    page.heading(0, Paint.Style.STRONG, headline(report, " under " + report.isolation().id()));
    details(report);
    end(List.of(report), steps);
  }

  /** Incomplete partitions come first; complete ones are listed only as far as there is room. */
  public void render(TopicExportReport report, List<Advice> steps) throws IOException {
    List<ExportReport> all = report.partitions();
    List<String> topics =
        all.stream().map(each -> each.partition().orElseThrow().topic()).distinct().toList();
    page.heading(
        0,
        Paint.Style.STRONG,
        "%s: %s of %s exported under %s.%s"
            .formatted(
                Words.some(topics, 3),
                records(report.records()),
                Figures.count(all.size(), "partition"),
                all.get(0).isolation().id(),
                report.isComplete() ? "" : " INCOMPLETE."));
    absent(report.absentPartitions());
    lines.notes(report.notExamined());
    List<ExportReport> ordered =
        all.stream()
            .sorted(
                Comparator.comparing(ExportReport::isComplete)
                    .thenComparing(ExportRenderer::isPlain))
            .toList();
    int shown = Math.min(ordered.size(), RescueLines.LISTED);
    for (ExportReport each : ordered.subList(0, shown)) {
      page.paragraph(
          0,
          headline(
              each,
              " from " + each.directory().toAbsolutePath().getParent().normalize().getFileName()));
      details(each);
    }
    long incomplete = ordered.stream().skip(shown).filter(each -> !each.isComplete()).count();
    lines.say(
        shown < ordered.size(),
        "And %d more, %s; --json lists all."
            .formatted(
                ordered.size() - shown,
                incomplete == 0 ? "all complete" : incomplete + " of them INCOMPLETE"));
    end(all, steps);
  }

  private void absent(List<TopicExport.AbsentPartition> absent) throws IOException {
    TreeSet<Integer> brokers = new TreeSet<>();
    absent.forEach(each -> brokers.addAll(each.replicas()));
    lines.say(
        !absent.isEmpty(),
        "NOT EXPORTED: %s, which none of the directories has. Add the log dirs of %s."
            .formatted(
                Words.some(
                    absent.stream().map(each -> each.partition().toString()).toList(),
                    RescueLines.LISTED),
                brokers.isEmpty()
                    ? "the other brokers"
                    : (brokers.size() == 1 ? "broker " : "brokers ")
                        + Words.and(brokers.stream().map(String::valueOf).toList())));
  }

  private static boolean isPlain(ExportReport report) {
    return report.omissions().isEmpty()
        && report.balance().unverifiedGaps().isEmpty()
        && report.aboveHighWatermark().isEmpty()
        && report.notExamined().isEmpty();
  }

  private static String headline(ExportReport report, String how) {
    return "%s: %s%s exported%s.%s"
        .formatted(
            report.partition().map(Object::toString).orElse(report.directory().toString()),
            records(report.records()),
            report.offsets().map(range -> " (" + offsets(List.of(range)) + ")").orElse(""),
            how,
            report.notExamined().stream()
                    .anyMatch(note -> note.has(NotExamined.Cause.UNCHECKED_OUTAGE))
                ? " They may be INCOMPLETE or WRONG."
                : report.isComplete() ? "" : " INCOMPLETE.");
  }

  private void details(ExportReport report) throws IOException {
    lines.omissions(report.omissions(), ExportRenderer::howToGet);
    lines.holes(report.holes(), "Skipped");
    lines.unverified(
        report.balance(), "Only another replica can tell: give all brokers, with --topic.");
    lines.transactions(report.unended(), "Skipped the transaction");
    lines.say(
        report.heldBackRecords() > 0,
        "Left out as beyond the last stable offset: "
            + records(report.heldBackRecords())
            + ". --skip-open exports the records outside open transactions, and --isolation read_uncommitted exports all.");
    for (Map.Entry<String, List<OffsetRange>> refused : report.refused().entrySet()) {
      lines.say(true, "Refused " + offsets(refused.getValue()) + ": " + refused.getKey() + ".");
    }
    lines.say(
        !report.refused().isEmpty(),
        "--as console-producer can write headers, and --as json every record. Give the next export a new --out.");
    lines.say(
        report.abortedRecords() > 0,
        "Left out as aborted: " + records(report.abortedRecords()) + ".");
    lines.say(
        report.deletedKeys() > 0,
        "Left out as deleted: " + Figures.count(report.deletedKeys(), "key.", "keys."));
    lines.say(
        report.keylessRecords() > 0,
        "Left out for having no key: " + records(report.keylessRecords()) + ".");
    lines.say(
        report.compactedElsewhere() > 0,
        "Another replica's cleaner may have removed "
            + records(report.compactedElsewhere())
            + " of these as deleted or aborted. Compare the replicas before you produce any.");
    if (report.aboveHighWatermark().isPresent()) {
      OffsetRange above = report.aboveHighWatermark().get();
      lines.say(
          true,
          "Included, but perhaps never committed: "
              + offsets(List.of(above))
              + ", at or above the high watermark that the broker last stored. That checkpoint can be a few seconds old."
              + (above.first() == 0
                  ? ""
                  : " To stop below it, add --offsets .." + (above.first() - 1) + "."));
    }
    lines.notes(report.notExamined());
  }

  private static String howToGet(Entry entry) {
    String option =
        "--with-deleted --offsets " + entry.offsets().first() + ".." + entry.offsets().last();
    return switch (entry.location()) {
      case DELETED_SEGMENTS ->
          "The broker erases these files when it starts, or within a minute if it is running. To export them, add "
              + option
              + ".";
      case LIVE_SEGMENTS -> "To export them, add " + option + ".";
      case STRAY_DIRECTORY, DELETE_DIRECTORY, FUTURE_DIRECTORY ->
          "To export them, give that directory.";
      case TIERED_STORAGE ->
          "Only a consumer of the running cluster can read them. For the local records alone, add --offsets "
              + (entry.offsets().last() + 1)
              + ".. to the command.";
      case OTHER_REPLICA -> "To export them, give only that replica.";
      case NOWHERE -> "";
    };
  }

  private void end(List<ExportReport> reports, List<Advice> steps) throws IOException {
    boolean isDeleted =
        reports.stream().anyMatch(each -> each.origin().topic() == Replacement.Topic.DELETED);
    lines.say(
        !isForProducer
            && (isDeleted || reports.stream().anyMatch(each -> each.origin().hasDeletedRecords())),
        "For the steps that bring the records back without downtime, export them again with --as kcat or --as console-producer.");
    lines.say(
        isDeleted,
        "To keep offsets and timestamps, use logdiff salvage instead. That needs a stop of every broker that has the topic.");
    new PlanSection(page).render(steps);
  }
}
