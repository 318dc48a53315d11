package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.AbortedData;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** The transactions that timed out, and how to get their records back. */
final class TimeoutSection {
  private static final int INDENT = 2;

  private static final String CONSEQUENCE =
      "If a Flink sink wrote such a transaction, check whether its checkpoint had completed. If it had, Flink does not write the records again, so they are lost to read_committed consumers.";

  private final Page page;
  private final boolean isFetched;

  /**
   * @param isFetched whether the directories are temporary ones, fetched from a cluster
   */
  TimeoutSection(Page page, boolean isFetched) {
    this.isFetched = isFetched;
    this.page = page;
  }

  /**
   * @param aborts of any cause, the latest last
   * @param most how many are listed
   */
  void render(List<Abort> aborts, int most) throws IOException {
    List<Abort> timedOut = aborts.stream().filter(Abort::isTimeout).toList();
    if (timedOut.isEmpty()) {
      return;
    }
    page.blank();
    page.heading(
        INDENT,
        Paint.Style.WARNING,
        Figures.count(
                timedOut.stream().map(Abort::cause).distinct().count(),
                "transaction was",
                "transactions were")
            + " aborted by timeout");
    List<Abort> shown = timedOut.subList(Math.max(0, timedOut.size() - most), timedOut.size());
    for (Abort abort : shown) {
      AbortedData data = abort.data();
      page.item(
          INDENT,
          "- ",
          "%s, %s: %s of %s, aborted at %s (transaction.timeout.ms=%d)."
              .formatted(
                  abort.partition()
                      + (abort.isDisputed() ? " on " + AbortSection.brokers(abort) : "")
                      + (abort.lacksEarlierMarker()
                          ? " (with an earlier transaction whose marker is lost)"
                          : ""),
                  Phrases.offsets(new OffsetRange(data.firstOffset(), data.lastOffset())),
                  Figures.count(data.records(), "record"),
                  OutlookWords.producer(abort.cause().transactionalId(), data.producerId()),
                  Times.readable(abort.cause().decidedMs()),
                  abort.cause().timeoutMs()));
    }
    if (shown.size() < timedOut.size()) {
      page.item(
          INDENT,
          "- ",
          "and " + (timedOut.size() - shown.size()) + " earlier: see --limit N or --json.");
    }
    List<Abort> withRecords =
        timedOut.stream()
            .filter(each -> each.data().records() > 0)
            .filter(each -> !each.lacksEarlierMarker())
            .toList();
    if (withRecords.isEmpty()) {
      page.paragraph(
          INDENT,
          CONSEQUENCE
              + (timedOut.stream().anyMatch(Abort::lacksEarlierMarker)
                  ? ""
                  : " Their records are no longer in the log."));
    } else {
      Abort last = withRecords.get(withRecords.size() - 1);
      recovery(
          isFetched || page.isOfSlimCopies()
              ? List.of(isFetched ? "DIR" : Command.DIRS, "-p " + PosixShell.word(last.partition()))
              : List.of(PosixShell.path(last.directory())),
          new OffsetRange(last.data().firstOffset(), last.data().lastOffset()),
          last.data().producerId(),
          withRecords.size() > 1);
    }
  }

  /**
   * @param source the words that select the partition
   */
  void recovery(List<String> source, OffsetRange offsets, long producerId, boolean isExample)
      throws IOException {
    page.paragraph(
        INDENT,
        CONSEQUENCE
            + " Until retention or compaction removes them, export gets them back"
            + (isFetched ? " from a copy DIR that logdiff collect --whole has made" : "")
            + (isExample ? ", for example:" : ":"));
    page.command(
        2 * INDENT,
        Command.of("logdiff export")
            .and(source)
            .and(
                "--isolation read_uncommitted",
                "--offsets " + offsets.first() + ".." + offsets.last(),
                "--producer " + producerId));
  }
}
