package org.logdiff.cli.salvage;

import static org.logdiff.cli.output.text.RescueLines.INDENT;
import static org.logdiff.cli.output.text.RescueLines.offsets;
import static org.logdiff.cli.output.text.RescueLines.records;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.command.export.RestoredMarker;
import org.logdiff.analysis.command.salvage.SalvageReport;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.RescueLines;

/** What {@code salvage} reports, for people. */
public final class SalvageRenderer {
  private final Page page;
  private final RescueLines lines;

  public SalvageRenderer(Appendable out, Paint paint, Printable printable) {
    page = new Page(out, paint, printable);
    lines = new RescueLines(page);
  }

  public void render(SalvageReport report, List<Advice> withoutDowntime, List<Advice> steps)
      throws IOException {
    page.heading(
        0,
        Paint.Style.STRONG,
        "%s: %s salvaged. %s."
            .formatted(
                report.replacement().partition(),
                records(report.keptRecords() + report.filledRecords()),
                verdict(report)));
    page.path(INDENT, "Written to ", report.replacement().directory().toString());
    Optional<OffsetRange> expired = report.start().expired();
    if (expired.isPresent()) {
      lines.say(
          true,
          "RETENTION would delete "
              + offsets(List.of(expired.get()))
              + " at a broker's first check of this directory"
              + report.start().retentionAssumes().map(words -> ", assuming " + words).orElse("")
              + ".");
    }
    lines.say(
        !report.kept().isEmpty(),
        "Kept "
            + offsets(report.kept())
            + ". The log end offset is "
            + report.logEndOffset()
            + ".");
    for (Map.Entry<String, List<OffsetRange>> filled : report.filled().entrySet()) {
      lines.say(true, "Filled " + offsets(filled.getValue()) + " from " + filled.getKey() + ".");
    }
    losses(report);
    changes(report);
    lines.transactions(report.open(), "A transaction is still open");
    lines.say(
        report.errors().isEmpty(),
        "logdiff check and logdiff start find no error in the new directory.");
    for (String error : report.errors()) {
      lines.say(true, "The new directory has an error, according to logdiff " + error);
    }
    lines.notes(report.notExamined());
    PlanSection plan = new PlanSection(page);
    if (withoutDowntime.isEmpty()) {
      plan.render(steps);
    } else {
      plan.render("What to do without downtime", withoutDowntime);
      plan.render("Or, to keep offsets and timestamps: put the new directory in place", steps);
    }
  }

  private static String verdict(SalvageReport report) {
    if (report.hasLoss()) {
      return "Some offsets are LOST";
    }
    if (report.mayLackRecords()) {
      return "Other records may be MISSING";
    }
    if (report.isOpen()) {
      return "They may be INCOMPLETE or WRONG";
    }
    if (report.conclusion().hasError()) {
      return "The new directory has a PROBLEM";
    }
    return report.conclusion().isProven() ? "No records were lost" : "No loss was found";
  }

  private static String howToKeep(Entry entry) {
    return switch (entry.location()) {
      case DELETED_SEGMENTS ->
          "The broker erases these files when it starts. "
              + (entry.reason() == Reason.TRUNCATED
                  ? "logdiff export --with-deleted reads them."
                  : "To keep the records, add --with-deleted.");
      case STRAY_DIRECTORY, DELETE_DIRECTORY, FUTURE_DIRECTORY ->
          "To get them, give that directory to salvage or export.";
      case TIERED_STORAGE ->
          "Salvage does not change tiered storage. A topic that is created again cannot read those offsets.";
      case OTHER_REPLICA ->
          entry.isDeletedOnlyHere() ? "To copy them back, add --with-deleted." : "";
      case LIVE_SEGMENTS, NOWHERE -> "";
    };
  }

  private void losses(SalvageReport report) throws IOException {
    lines.holes(report.holes(), "Lost");
    lines.omissions(report.omissions(), SalvageRenderer::howToKeep);
    lines.unverified(report.balance(), "Only another replica, given with --beside, can tell.");
    for (Map.Entry<String, String> unused : report.unusedReplicas().entrySet()) {
      lines.say(true, "Nothing is filled from " + unused.getKey() + ": " + unused.getValue() + ".");
    }
    lines.say(
        report.holes().stream().anyMatch(hole -> !hole.isEndKnown()),
        "The log end offset may be LOWER than it was. New records get offsets from "
            + report.logEndOffset()
            + " on, which lost records may have had.");
    lines.say(
        report.hasLoss() && report.mayBeCompacted(),
        "If the topic is compacted, a lost tombstone brings a deleted key back, and a lost value leaves its key with an older value or none.");
    lines.say(
        report.hasLoss() && report.hasTransactions(),
        "If a committed transaction had records at the lost offsets, consumers get only the rest of that transaction.");
  }

  private void changes(SalvageReport report) throws IOException {
    for (RestoredMarker marker : report.restoredMarkers()) {
      lines.say(
          true,
          "Wrote the %s marker of producer %d at offset %d: %s."
              .formatted(
                  marker.isCommit() ? "COMMIT" : "ABORT",
                  marker.producerId(),
                  marker.offset(),
                  marker.proof()));
    }
    for (long offset : report.repairedMarkers()) {
      lines.say(true, "Restored the transaction marker at offset " + offset + " by its checksum.");
    }
    for (long offset : report.repairedEpochs()) {
      lines.say(true, "Corrected the damaged leader epoch of the batch at offset " + offset + ".");
    }
    lines.say(
        report.replacement().topic() == Replacement.Topic.CREATED_AGAIN,
        "The new directory has the id of the topic that was created again, "
            + report.topicId().map(Object::toString).orElse("")
            + ".");
    lines.say(
        report.resetEpochs() > 0,
        "Set the leader epoch of "
            + Figures.count(report.resetEpochs(), "batch", "batches")
            + " to 0, because the new topic begins with that epoch.");
  }
}
