package org.logdiff.cli.clean;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.cleaner.BatchFate;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.SegmentTotals;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Symptom;

/** What the cleaner would do, for people. */
public final class CleaningRenderer {
  private static final int INDENT = 2;
  private static final double PERCENT = 100;

  private final Paint paint;
  private final Printable printable;
  private final TextLength detail;

  public CleaningRenderer(Paint paint, Printable printable, TextLength detail) {
    this.paint = paint;
    this.printable = printable;
    this.detail = detail;
  }

  /**
   * @param keys the names of the records' keys, by offset
   */
  public void render(CleaningReport report, Map<Long, String> keys, Appendable out)
      throws IOException {
    Page page = new Page(out, paint, printable);
    if (report.replica().isPresent()) {
      title(report, page);
    }
    if (report.replica().isPresent() && detail != TextLength.QUIET) {
      if (report.returningKeys().isPresent()) {
        new ReturningKeysSection(page, detail).render(report, report.returningKeys().get(), keys);
      }
      for (CleaningReport.Reason obstacle : report.obstacles()) {
        page.paragraph(INDENT, obstacle.why() + " " + obstacle.outlook());
      }
      if (isBlocked(report)) {
        String partition = report.partition().orElseThrow();
        page.offer(
            INDENT,
            "This is urgent if the transaction hangs: then %s. To find out, and for the plan, run:"
                .formatted(Symptom.in(partition, Symptom.STUCK).words()),
            Command.of("logdiff txns", Command.DIRS, "-p " + PosixShell.word(partition)));
      }
      if (has(report, Obstacle.Kind.DAMAGED_BATCH)) {
        page.offer(
            INDENT,
            "For the plan of the repair, run:",
            Command.of(
                "logdiff check",
                Command.DIRS,
                "-p " + PosixShell.word(report.partition().orElseThrow()),
                "--plan"));
      }
      if (detail == TextLength.VERBOSE) {
        replica(report, page);
        assumptions(report, page);
      }
      for (int i = 0; i < report.passes().size(); i++) {
        pass(report, i, page);
      }
      new CleaningDecisions(page, keys).render(report);
      if (report.explanation().isPresent()) {
        long offset = report.explanation().get().offset();
        new ExplanationSection(page)
            .render(
                report,
                "Offset " + offset + (keys.containsKey(offset) ? ", key " + keys.get(offset) : ""));
      }
      if (detail != TextLength.VERBOSE) {
        page.blank();
        assumptions(report, page);
        page.heading(INDENT, Style.FAINT, "Settings and segments: --verbose.");
      }
    }
    new NotExaminedSection(page, "what is shown may be wrong").render(report.notExamined(), detail);
  }

  private static void title(CleaningReport report, Page page) throws IOException {
    page.heading(
        0,
        Style.STRONG,
        report.partition().orElseThrow()
            + " on "
            + report.replica().orElseThrow().name()
            + ": "
            + report
                .returningKeys()
                .map(ReturningKeysSection::inShort)
                .orElseGet(() -> outcome(report)));
  }

  /** There is no pass if the first one broke off, as for want of a place to write to. */
  private static String outcome(CleaningReport report) {
    List<PassResult> passes = report.passes();
    if (passes.isEmpty()) {
      return "the cleaner's pass was not simulated";
    }
    PassResult first = passes.get(0);
    if (first.isRecordTooLarge()) {
      return "the cleaner cannot compact it, because a record exceeds max.decompressed.message.bytes";
    }
    if (first.obstacle().isPresent()) {
      return "the cleaner's pass cannot be simulated";
    }
    if (first.range().choice() == CleaningRange.Choice.NOT_COMPACTED
        && policy(report).certainty() == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT) {
      return "it is not known whether the topic is compacted";
    }
    if (has(report, Obstacle.Kind.CLEANER_DISABLED)) {
      return "the cleaner is switched off; the pass below is the one that it would make";
    }
    if (has(report, Obstacle.Kind.STALLED_CLEANER)) {
      return "the cleaner has stalled; the pass below is the one that it would make";
    }
    if (report.expiredBelowOffset().isPresent()) {
      return "retention would delete " + expired(report) + ", whatever compaction keeps";
    }
    return first.isPass()
        ? "the next cleaner pass would remove "
            + Figures.count(sum(first, SegmentTotals::removedRecords), "record")
        : isBlocked(report) ? "compaction is blocked" : "the cleaner would not compact it now";
  }

  private static String expired(CleaningReport report) {
    long below = report.expiredBelowOffset().orElseThrow();
    return below == report.replica().orElseThrow().logEndOffset()
        ? "all records"
        : "the records below offset " + below;
  }

  private static boolean isBlocked(CleaningReport report) {
    return has(report, Obstacle.Kind.OPEN_TRANSACTION);
  }

  private static boolean has(CleaningReport report, Obstacle.Kind kind) {
    return report.obstacles().stream().anyMatch(each -> each.id().equals(kind.id()));
  }

  private static long sum(PassResult pass, ToLongFunction<SegmentTotals> number) {
    return pass.groups().stream()
        .flatMap(group -> group.segments().stream())
        .mapToLong(number)
        .sum();
  }

  private static void replica(CleaningReport report, Page page) throws IOException {
    CleaningReport.CleanedReplica replica = report.replica().orElseThrow();
    page.path(INDENT, "", replica.directory().toString());
    page.paragraph(
        INDENT,
        replica.nodeId().map(id -> "node.id " + id + ", ").orElse("")
            + (replica.remoteStartOffset().isPresent() ? "tiered storage, local " : "")
            + "log start offset "
            + replica.logStartOffset()
            + ", last stable offset "
            + replica.lastStableOffset()
            + ", log end offset "
            + replica.logEndOffset()
            + ", "
            + Figures.count(replica.segments(), "segment")
            + ", "
            + Figures.count(replica.bytes(), "byte")
            + ", "
            + Figures.count(replica.activeProducers(), "active producer"));
    for (ConfigValue value : report.config()) {
      if (value.origin() != ConfigOrigin.DEFAULT) {
        page.paragraph(
            INDENT, value.key().kafkaName() + " = " + value.text() + ", " + value.from());
      }
    }
  }

  /** What was left at Kafka's default is said in one line, without the values. */
  private static void assumptions(CleaningReport report, Page page) throws IOException {
    List<ConfigValue> values = report.config();
    page.paragraph(
        INDENT,
        "Only simulated, as of "
            + Times.readable(report.atMs())
            + ", by the rules of Kafka "
            + report.profile().versions()
            + (report.isProfileKnown()
                ? "."
                : " (the broker's version is unknown: --profile VERSION sets it)."));
    if (values.stream()
        .anyMatch(value -> value.certainty() == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT)) {
      page.paragraph(
          INDENT,
          "Kafka's defaults are assumed for unknown settings. Pass the topic's settings (kafka-topics.sh --describe) and server.properties with --config.");
    } else if (!values.stream().allMatch(ConfigValue::isKnown)) {
      page.paragraph(
          INDENT,
          "Kafka's defaults are assumed for unknown settings. Pass the broker's server.properties with --config.");
    }
  }

  private void pass(CleaningReport report, int number, Page page) throws IOException {
    PassResult pass = report.passes().get(number);
    page.blank();
    if (report.passes().size() > 1) {
      page.heading(0, Style.STRONG, "Pass " + (number + 1));
    }
    if (pass.range().choice() != CleaningRange.Choice.NOT_COMPACTED) {
      range(pass.range(), report.replica().orElseThrow().lastStableOffset(), page);
    }
    page.paragraph(INDENT, choice(pass.range(), policy(report)));
    if (pass.obstacle().isPresent()) {
      page.paragraph(
          INDENT,
          (pass.isRecordTooLarge()
                  ? "The pass fails, and the broker marks the partition as uncleanable: "
                  : "The pass cannot be simulated beyond this point: ")
              + pass.obstacle().get());
      return;
    }
    if (!pass.isPass()) {
      return;
    }
    page.paragraph(
        INDENT,
        "The pass removes %s and keeps %d: %d bytes become %d. The cleaner checkpoint moves to offset %d."
                .formatted(
                    Figures.count(sum(pass, SegmentTotals::removedRecords), "record"),
                    sum(pass, SegmentTotals::keptRecords),
                    sum(pass, SegmentTotals::sizeBytes),
                    pass.groups().stream().mapToLong(group -> group.after().sizeBytes()).sum(),
                    pass.cleanedTo())
            + (report.expiredBelowOffset().isPresent()
                ? " These numbers leave out that retention deletes " + expired(report) + "."
                : ""));
    if (pass.isMapFull() || detail == TextLength.VERBOSE) {
      page.paragraph(
          INDENT,
          "The offset map holds "
              + pass.keys()
              + " of at most "
              + Figures.count(pass.keysPerPass(), "key")
              + (pass.isMapFull() ? ". It is full, so the pass ends early." : "."));
    }
    if (pass.isMapFull()
        && number + 1 == report.passes().size()
        && pass.groups().stream().anyMatch(group -> group.after().transactionIndexEntries() > 0)) {
      page.paragraph(
          INDENT,
          "After a full map, the next pass can skip transactional tombstones (KAFKA-21410). --passes %d simulates that pass too."
              .formatted(number + 2));
    }
    if (detail == TextLength.VERBOSE) {
      for (PassResult.Group group : pass.groups()) {
        group(group, page);
      }
    }
  }

  private static void range(CleaningRange range, long lastStableOffset, Page page)
      throws IOException {
    String from =
        switch (range.dirtyFrom()) {
          case CHECKPOINT -> "the cleaner checkpoint";
          case NO_CHECKPOINT -> "the log start offset, because there is no cleaner checkpoint";
          case CHECKPOINT_BELOW_LOG_START ->
              "the log start offset, because the cleaner checkpoint is below it";
          case CHECKPOINT_ABOVE_LOG_END ->
              "the log start offset, because the cleaner checkpoint is beyond the log end";
        };
    String stop =
        switch (range.stop()) {
          case ACTIVE_SEGMENT ->
              range.choice() == CleaningRange.Choice.SUPPOSED
                  ? "the log end offset"
                  : "the active segment is never compacted";
          case LAST_STABLE_OFFSET ->
              "an open transaction holds the LSO at "
                  + lastStableOffset
                  + ", and only whole segments below it are compacted";
          case MIN_COMPACTION_LAG -> "later segments are younger than min.compaction.lag.ms";
        };
    page.paragraph(
        INDENT, "The log is dirty from offset " + range.firstDirtyOffset() + ", " + from + ".");
    page.paragraph(
        INDENT, "Compaction stops at offset " + range.firstUncleanableOffset() + ": " + stop + ".");
  }

  private static String choice(CleaningRange range, ConfigValue policy) {
    String ratio =
        String.format(
            Locale.ROOT,
            "The dirty ratio is %.1f%% (%d dirty and %d clean bytes)",
            PERCENT * range.dirtyRatio(),
            range.dirtyBytes(),
            range.cleanBytes());
    return switch (range.choice()) {
      case DIRTY_ENOUGH -> ratio + ", above min.cleanable.dirty.ratio.";
      case OVERDUE ->
          ratio + ", not above min.cleanable.dirty.ratio, but max.compaction.lag.ms has passed.";
      case NOT_DIRTY_ENOUGH ->
          ratio
              + ", not above min.cleanable.dirty.ratio. To see what a pass would do, add"
              + " --suppose-pass.";
      case NOTHING_DIRTY ->
          "So nothing can be compacted now."
              + (range.stop() == CleaningRange.Stop.ACTIVE_SEGMENT
                  ? " To see the pass after the next roll, add --suppose-pass. To see what was removed, add the other brokers' log dirs."
                  : "");
      case SUPPOSED -> "Supposed: the active segment has rolled, and a pass is due.";
      case NOT_COMPACTED ->
          "The log is not compacted with "
              + policy.inWords()
              + ". To see what a pass would do, add --config cleanup.policy=compact.";
    };
  }

  private static void group(PassResult.Group group, Page page) throws IOException {
    String bases =
        group.segments().stream()
            .map(segment -> Long.toString(segment.baseOffset()))
            .collect(Collectors.joining(", "));
    long before = group.segments().stream().mapToLong(SegmentTotals::sizeBytes).sum();
    page.blank();
    page.paragraph(
        INDENT,
        (group.segments().size() == 1 ? "segment " : "segments ")
            + bases
            + (group.segments().size() == 1 ? "" : " become segment " + group.baseOffset())
            + ": "
            + before
            + " bytes before, "
            + group.after().sizeBytes()
            + " after");
    for (SegmentTotals segment : group.segments()) {
      page.item(2 * INDENT, segment.baseOffset() + ": ", counts(segment));
    }
  }

  private static String counts(SegmentTotals segment) {
    return Figures.count(segment.batchCount(), "batch", "batches")
        + ": "
        + segment.of(BatchFate.UNCHANGED)
        + " unchanged, "
        + segment.of(BatchFate.REWRITTEN)
        + " rewritten, "
        + segment.of(BatchFate.EMPTIED)
        + " kept empty, "
        + segment.of(BatchFate.REMOVED)
        + " removed; records: "
        + segment.keptRecords()
        + " kept, "
        + segment.removedRecords()
        + " removed"
        + (segment.horizonsSet() == 0
            ? ""
            : "; " + Figures.count(segment.horizonsSet(), "delete horizon") + " set");
  }

  static ConfigValue policy(CleaningReport report) {
    return report.config().stream()
        .filter(value -> value.key() == ConfigKey.CLEANUP_POLICY)
        .findFirst()
        .orElseThrow();
  }
}
