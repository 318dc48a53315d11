package org.logdiff.cli.clean;

import java.io.IOException;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.cleaner.BatchCase;
import org.logdiff.analysis.diagnosis.cleaner.BatchFate;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.Explanation;
import org.logdiff.analysis.diagnosis.cleaner.KeptFor;
import org.logdiff.analysis.diagnosis.cleaner.ListedBatch;
import org.logdiff.analysis.diagnosis.cleaner.PassListener.BatchDecision;
import org.logdiff.analysis.diagnosis.cleaner.RecordCase;
import org.logdiff.analysis.diagnosis.cleaner.ReturningKeys;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Page;

/** Why an offset is still there, or is gone, in words. */
public final class ExplanationSection {
  private static final int INDENT = 2;

  private final Page page;

  public ExplanationSection(Page page) {
    this.page = page;
  }

  /** Of a report that has an explanation. */
  public void render(CleaningReport report, String title) throws IOException {
    Explanation explanation = report.explanation().orElseThrow();
    page.blank();
    page.heading(0, Style.STRONG, title);
    switch (explanation.where()) {
      case BELOW_LOG_START ->
          say(
              report.replica().orElseThrow().remoteStartOffset().orElse(Long.MAX_VALUE)
                      <= explanation.offset()
                  ? "It is in tiered storage, below the local log start offset."
                  : "It is below the log start offset, "
                      + report
                          .replica()
                          .orElseThrow()
                          .remoteStartOffset()
                          .orElse(report.replica().orElseThrow().logStartOffset())
                      + ": it was deleted by retention or DeleteRecords, not by compaction.");
      case BEYOND_LOG_END ->
          say(
              "The log end offset is "
                  + report.replica().orElseThrow().logEndOffset()
                  + ": this replica never had it, or was truncated.");
      case NO_PASS, BEYOND_PASS -> {
        say(AbsentRecord.orPresent(report));
        say(UntouchedOffset.reason(explanation, CleaningRenderer.policy(report)));
      }
      case NO_BATCH -> say(AbsentRecord.withoutBatch(report));
      case NO_RECORD -> {
        say(AbsentRecord.within(explanation));
        keptFor(explanation.holder().orElseThrow().decision());
      }
      case RECORD -> record(report, explanation);
    }
    OptionalLong tombstone =
        report
            .returningKeys()
            .map(ReturningKeys::tombstoneOfExplained)
            .orElse(OptionalLong.empty());
    if (tombstone.isPresent()) {
      say(
          "The key was deleted at offset %d, but the broker's cleaner does not put that tombstone into its offset map, so the value outlives it."
              .formatted(tombstone.getAsLong()));
    }
    if (report.hasExpired(explanation.offset())) {
      say("Its segment has expired, so retention deletes it, whatever compaction decides.");
    }
  }

  private void say(String text) throws IOException {
    page.paragraph(INDENT, text);
  }

  private void record(CleaningReport report, Explanation explanation) throws IOException {
    ListedBatch holder = explanation.holder().orElseThrow();
    BatchDecision decision = holder.decision();
    ListedBatch.ListedRecord record = holder.records().get(0);
    if (explanation.isByFullPass()) {
      say("No pass is due now. A pass over the whole log would decide as follows.");
    }
    say(
        (record.row().keeps() ? "Kept" : "Removed")
            + (explanation.passNumber() > 1 ? " by pass " + explanation.passNumber() : "")
            + ": "
            + record.row().words()
            + ".");
    if (decision.row() != BatchCase.B) {
      say("Its batch (" + offsets(decision) + "): " + decision.row().words() + ".");
    }
    if (record.row() == RecordCase.SUPERSEDED) {
      say("The latest record of its key is at offset " + record.latestOffset() + ".");
    }
    if (record.row() == RecordCase.BEYOND_MAP) {
      say(
          "The pass's offset map covers only the offsets below "
              + explanation.pass().cleanedTo()
              + ".");
    }
    if (!record.hasValue()) {
      horizon(report, decision);
    }
    if (!record.row().keeps()) {
      keptFor(decision);
    }
  }

  private void horizon(CleaningReport report, BatchDecision decision) throws IOException {
    if (decision.header().hasDeleteHorizon()) {
      long horizonMs = decision.header().baseTimestamp();
      say(
          "Delete horizon of the batch: "
              + Times.readable(horizonMs)
              + ", "
              + Times.until(horizonMs, report.atMs())
              + ".");
    } else if (decision.deleteHorizonMs().isPresent()) {
      say(
          "The pass sets the batch's delete horizon to "
              + Times.readable(decision.deleteHorizonMs().getAsLong())
              + ". A later pass can remove it after that time.");
    }
  }

  private void keptFor(BatchDecision decision) throws IOException {
    if (decision.keptFor() != KeptFor.NOTHING) {
      say("The batch is kept even without records: " + decision.keptFor().words() + ".");
    } else if (decision.fate() == BatchFate.REMOVED) {
      say("The whole batch is removed.");
    }
  }

  private static String offsets(BatchDecision decision) {
    return decision.header().baseOffset() + "-" + decision.header().lastOffset();
  }
}
