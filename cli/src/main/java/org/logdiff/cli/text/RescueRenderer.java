package org.logdiff.cli.text;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.plan.Replacement;
import org.logdiff.analysis.plan.words.Advice;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.rescue.ExportReport;
import org.logdiff.analysis.rescue.Hole;
import org.logdiff.analysis.rescue.RestoredMarker;
import org.logdiff.analysis.rescue.SalvageReport;
import org.logdiff.analysis.rescue.UnendedTransaction;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;

/** What {@code export} and {@code salvage} report, for people. */
public final class RescueRenderer {
  private static final int INDENT = 2;
  private static final int LISTED = 8;

  private final Page page;

  public RescueRenderer(Appendable out, Paint paint, Printable printable) {
    page = new Page(out, paint, printable);
  }

  public void render(ExportReport report, List<Advice> steps) throws IOException {
    page.heading(
        0,
        Paint.Style.STRONG,
        "%s: %s%s exported under %s.%s"
            .formatted(
                report.partition().map(Object::toString).orElse(report.directory().toString()),
                records(report.records()),
                report.offsets().map(range -> " (" + offsets(List.of(range)) + ")").orElse(""),
                report.isolation().id(),
                report.hasLoss() || !report.unended().isEmpty() ? " INCOMPLETE." : ""));
    holes(report.holes(), "Skipped");
    transactions(report.unended(), "Skipped the transaction");
    say(
        report.heldBackRecords() > 0,
        "Behind the LSO, not exported: "
            + records(report.heldBackRecords())
            + ". Add --skip-open for those, or --isolation read_uncommitted for all.");
    for (Map.Entry<String, List<OffsetRange>> refused : report.refused().entrySet()) {
      say(true, "Refused " + offsets(refused.getValue()) + ": " + refused.getKey() + ".");
    }
    say(!report.refused().isEmpty(), "--as json carries every record.");
    say(
        report.abortedRecords() > 0,
        "Left out as aborted: " + records(report.abortedRecords()) + ".");
    say(
        report.deletedKeys() > 0,
        "Left out as deleted: " + Phrases.count(report.deletedKeys(), "key.", "keys."));
    say(
        report.keylessRecords() > 0,
        "Left out for having no key: " + records(report.keylessRecords()) + ".");
    say(
        report.compactedElsewhere() > 0,
        "Another replica's cleaner may have removed "
            + records(report.compactedElsewhere())
            + " of these as deleted or aborted. Compare the replicas before you produce any.");
    end(report.notExamined(), steps);
  }

  public void render(SalvageReport report, List<Advice> steps) throws IOException {
    page.heading(
        0,
        Paint.Style.STRONG,
        "%s: %s salvaged; %s."
            .formatted(
                report.replacement().partition(),
                records(report.keptRecords() + report.filledRecords()),
                report.hasLoss()
                    ? "some offsets are LOST"
                    : report.isOpen()
                        ? "whether any are lost is unknown"
                        : "no damage has cost a record"));
    Optional<OffsetRange> expired = report.start().expired();
    if (expired.isPresent()) {
      say(
          true,
          "RETENTION would delete "
              + offsets(List.of(expired.get()))
              + " at once"
              + report.start().retentionAssumes().map(words -> ", assuming " + words).orElse("")
              + ".");
    }
    page.path(INDENT, "Written to ", report.replacement().directory().toString());
    say(
        !report.kept().isEmpty(),
        "Kept "
            + offsets(report.kept())
            + ". The log end offset is "
            + report.logEndOffset()
            + ".");
    for (Map.Entry<String, List<OffsetRange>> filled : report.filled().entrySet()) {
      say(true, "Filled " + offsets(filled.getValue()) + " from " + filled.getKey() + ".");
    }
    losses(report);
    changes(report);
    transactions(report.open(), "Still open is the transaction");
    say(report.errors().isEmpty(), "check and start find no error in the new directory.");
    for (String error : report.errors()) {
      say(true, "Error in the new directory, by " + error);
    }
    end(report.notExamined(), steps);
  }

  private void losses(SalvageReport report) throws IOException {
    holes(report.holes(), "Lost");
    for (Map.Entry<String, String> unused : report.unusedReplicas().entrySet()) {
      say(true, "Nothing is filled from " + unused.getKey() + ": " + unused.getValue() + ".");
    }
    say(
        report.holes().stream().anyMatch(hole -> !hole.isEndKnown()),
        "The log end may be LOWER than it was: offsets from "
            + report.logEndOffset()
            + " on may be given out a second time.");
    say(
        report.hasLoss() && report.mayBeCompacted(),
        "If the topic is compacted, a key whose tombstone is lost has its earlier value again, and one whose latest value is lost has an older value or none.");
    say(
        report.hasLoss() && report.hasTransactions(),
        "A committed transaction that had records there is served without them.");
  }

  private void changes(SalvageReport report) throws IOException {
    for (RestoredMarker marker : report.restoredMarkers()) {
      say(
          true,
          "Wrote the %s marker of producer %d at offset %d: %s."
              .formatted(
                  marker.isCommit() ? "COMMIT" : "ABORT",
                  marker.producerId(),
                  marker.offset(),
                  marker.proof()));
    }
    for (long offset : report.repairedMarkers()) {
      say(true, "Restored the transaction marker at offset " + offset + " by its checksum.");
    }
    for (long offset : report.repairedEpochs()) {
      say(true, "Corrected the damaged leader epoch of the batch at offset " + offset + ".");
    }
    say(
        report.replacement().topic() == Replacement.Topic.CREATED_AGAIN,
        "It has the id of the topic that was created again, "
            + report.topicId().map(Object::toString).orElse("")
            + ".");
    say(
        report.resetEpochs() > 0,
        "Set the leader epoch of "
            + Phrases.count(report.resetEpochs(), "batch", "batches")
            + " to 0, where that of the new topic begins.");
  }

  private void holes(List<Hole> holes, String verb) throws IOException {
    for (Hole hole : holes.subList(0, Math.min(holes.size(), LISTED))) {
      String what =
          hole.offsetCount() > 0
              ? verb
                  + " "
                  + offsets(List.of(new OffsetRange(hole.firstOffset(), hole.lastOffset())))
                  + (hole.isEndKnown() ? "" : " and perhaps more")
              : hole.isEndKnown()
                  ? "Left out " + hole.lengthBytes() + " bytes that hold no offset"
                  : verb + " whatever there was from offset " + hole.firstOffset() + " on";
      say(
          true,
          "%s: %s (%s, position %d)."
              .formatted(what, hole.why(), hole.file().getFileName(), hole.position()));
    }
    more(holes.size());
  }

  private void transactions(List<UnendedTransaction> all, String lead) throws IOException {
    for (UnendedTransaction each : all.subList(0, Math.min(all.size(), LISTED))) {
      say(
          true,
          "%s at %s, producer %d: %s."
              .formatted(
                  lead,
                  offsets(List.of(new OffsetRange(each.firstOffset(), each.lastOffset()))),
                  each.producerId(),
                  each.why()));
    }
    more(all.size());
  }

  private void more(int count) throws IOException {
    say(count > LISTED, "And " + (count - LISTED) + " more; --json lists all.");
  }

  private void end(List<NotExamined> notes, List<Advice> steps) throws IOException {
    new NotExaminedSection(page, "records may be missing").renderBelow(notes);
    new PlanSection(page).render(steps);
  }

  private void say(boolean applies, String text) throws IOException {
    if (applies) {
      page.paragraph(INDENT, text);
    }
  }

  private static String records(long count) {
    return Phrases.count(count, "record", "records");
  }

  private static String offsets(List<OffsetRange> ranges) {
    List<String> words =
        ranges.stream()
            .map(r -> r.count() == 1 ? Long.toString(r.first()) : r.first() + "-" + r.last())
            .toList();
    return (ranges.size() == 1 && ranges.get(0).count() == 1 ? "offset " : "offsets ")
        + Words.some(words, LISTED);
  }
}
