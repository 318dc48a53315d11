package org.logdiff.cli.clean;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.ReturningKeys;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues.ReturningKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Page;

/** The deleted keys that come back, when they do, and what saves them. */
record ReturningKeysSection(Page page, TextLength detail) {
  private static final int INDENT = 2;
  private static final int FEW = 10;

  /** The words for the title. */
  static String inShort(ReturningKeys keys) {
    return Figures.count(keys.count(), "deleted key")
        + (keys.mayBeOfTornCopy() || keys.mayRetentionComeFirst()
            ? " may"
            : keys.skipped() > 0 ? " would" : " will")
        + " come back";
  }

  static List<ReturningKey> shown(ReturningKeys keys, TextLength detail) {
    return detail == TextLength.VERBOSE
        ? keys.listed()
        : keys.listed().stream().limit(FEW).toList();
  }

  /**
   * @param names of the keys, by the offsets of their tombstones
   */
  void render(CleaningReport report, ReturningKeys keys, Map<Long, String> names)
      throws IOException {
    if (keys.inFiles().isPresent()) {
      page.paragraph(INDENT, FindingCertainty.summaryOf(keys.inFiles().get()) + ".");
    }
    if (keys.skipped() > 0) {
      page.paragraph(
          INDENT,
          "The simulated cleaner leaves the committed tombstones of %s out of its offset map, because it takes them for aborted (KAFKA-21410). Their values stay, and consumers get them again once a pass after %s has removed the tombstones%s."
              .formatted(
                  Figures.count(keys.skipped(), "key"),
                  Times.readable(keys.firstSkippedHorizonMs().orElseThrow()),
                  keys.mayRetentionComeFirst() ? ", unless retention deletes them first" : ""));
    }
    List<ReturningKey> shown = shown(keys, detail);
    for (ReturningKey key : shown) {
      page.item(
          INDENT,
          "- ",
          (names.containsKey(key.offset()) ? "Key " + names.get(key.offset()) + ": the" : "The")
              + " tombstone at offset "
              + key.offset()
              + (key.deleteHorizonMs().isPresent()
                  ? " expires at " + Times.readable(key.deleteHorizonMs().getAsLong()) + "."
                  : " has no delete horizon yet."));
    }
    if (shown.size() < keys.count()) {
      page.item(
          INDENT,
          "- ",
          Figures.count(keys.count() - shown.size(), "more key")
              + (detail == TextLength.VERBOSE ? "." : ": --verbose."));
    }
    if (keys.skipped() > 0 && report.passes().get(0).isMapFull()) {
      page.paragraph(
          INDENT,
          "A larger log.cleaner.dedupe.buffer.size can prevent that, if it is set before the next pass. --config tries a value.");
    }
    page.offer(
        INDENT,
        keys.inFiles().isPresent()
            ? "For the plan that keeps these keys deleted, run:"
            : "The keys can be kept deleted until their tombstones expire. For that plan, run this as soon as the broker has made the pass:",
        Command.of(
            "logdiff check",
            Command.DIRS,
            "-p " + PosixShell.word(report.partition().orElseThrow()),
            "--plan"));
  }
}
