package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.AbortedData;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;

/**
 * The table of aborted transactions. If the replicas disagree, a column says whose view a row is.
 */
record AbortSection(SurveyReport report) {
  private static final int INDENT = 2;

  void render(Page page, int most) throws IOException {
    List<Abort> all = report.aborts();
    page.blank();
    if (all.isEmpty() && report.abortsNotListed() == 0) {
      page.paragraph(
          INDENT,
          "No transaction with an ABORT marker has data in these partitions"
              + (report.lostMarkers().isEmpty()
                  ? "."
                  : ", but a transaction whose marker is lost can have been aborted."));
      return;
    }
    int skipped = Math.max(0, all.size() - most);
    List<Abort> shown = all.subList(skipped, all.size());
    table(shown).renderInParts(page, INDENT);
    if (shown.stream().anyMatch(Abort::lacksEarlierMarker)) {
      page.paragraph(
          INDENT,
          "* This replica lacks an earlier marker, so its ABORT also covers an earlier transaction, even one that was committed.");
    }
    if (skipped + report.abortsNotListed() > 0) {
      page.paragraph(
          INDENT,
          "Not listed: "
              + Figures.count(skipped + report.abortsNotListed(), "earlier abort")
              + ". --limit N lists more.");
    }
  }

  private static Columns table(List<Abort> aborts) {
    String[] heads = {
      "partition", "offsets", "records", "aborted by", "at (UTC)", "transactional id", "only on"
    };
    int count = heads.length - (aborts.stream().anyMatch(Abort::isDisputed) ? 0 : 1);
    Columns table = new Columns("llrllll".substring(0, count), Arrays.copyOf(heads, count));
    for (Abort abort : aborts) {
      AbortedData data = abort.data();
      String[] cells = {
        abort.partition(),
        data.firstOffset() + "-" + data.lastOffset(),
        Long.toString(data.records()),
        cause(abort),
        Times.readable(data.marker().timestampMs()).replace(" UTC", ""),
        abort.cause() == null ? "producer " + data.producerId() : abort.cause().transactionalId(),
        abort.isDisputed() ? brokers(abort) : ""
      };
      table.add(Arrays.copyOf(cells, count));
    }
    return table;
  }

  private static String cause(Abort abort) {
    if (abort.lacksEarlierMarker()) {
      return "lost marker*";
    }
    return abort.cause() == null ? "unknown" : OutlookWords.shortCause(abort.cause());
  }

  static String brokers(Abort abort) {
    return Words.and(abort.views().stream().map(view -> view.broker().name()).toList());
  }
}
