package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.cli.output.html.HtmlWriter;

/** The transactions of a partition by offset: a bar each, from its first record to its end. */
final class TransactionLanes {
  private static final int MOST_LANES = 6;
  private static final int LANE_HEIGHT = 22;
  private static final int BAR_HEIGHT = 7;

  /** What a producer's id takes of a phone's width. */
  private static final double LABEL_PERCENT = 32;

  private final HtmlWriter html;
  private final Scale scale;
  private final Legend legend;

  TransactionLanes(HtmlWriter html, Scale scale, Legend legend) {
    this.legend = legend;
    this.html = html;
    this.scale = scale;
  }

  /** Draws the transactions that are open or that a finding is about, as many as find a place. */
  void draw(TouchedTransactions transactions, List<Finding> findings) throws IOException {
    List<TouchedTransaction> listed =
        transactions.listed().stream()
            .filter(each ->
                each.outcome() == TouchedTransaction.Outcome.OPEN
                    || !each.endLostOn().isEmpty()
                    || findings.stream().anyMatch(finding -> isAbout(finding, each)))
            .toList();
    if (listed.isEmpty()) {
      return;
    }
    Lanes lanes = new Lanes(MOST_LANES, LABEL_PERCENT);
    int[] lane = new int[listed.size()];
    int left = 0;
    for (int i = 0; i < lane.length; i++) {
      lane[i] = lanes.place(labelStart(listed.get(i)), scale.at(last(listed.get(i)) + 1));
      left += lane[i] < 0 ? 1 : 0;
    }
    html.begin("div", "class", "track-label").element("strong", "affected transactions");
    html.text(left == 0 ? "" : " (" + left + " more do not fit)").endLine();
    html.begin(
        "svg",
        "class",
        "track",
        "width",
        "100%",
        "height",
        lanes.used() * LANE_HEIGHT + 2,
        "role",
        "img",
        "aria-label",
        "transactions by offset; they are listed below");
    for (int i = 0; i < lane.length; i++) {
      if (lane[i] >= 0) {
        bar(listed.get(i), lane[i] * LANE_HEIGHT);
      }
    }
    html.endLine();
  }

  private static boolean isAbout(Finding finding, TouchedTransaction transaction) {
    return finding.key() == null
        && Objects.equals(finding.producerId(), transaction.producerId())
        && LossDetail.recordsOf(finding)
            .filter(data ->
                data.first() <= transaction.data().last()
                    && transaction.data().first() <= data.last())
            .isPresent();
  }

  /** A label near the right edge ends with its bar, and so reaches to the left. */
  private double labelStart(TouchedTransaction transaction) {
    double at = scale.at(first(transaction));
    return at > 100 - LABEL_PERCENT ? at - LABEL_PERCENT : at;
  }

  private static long first(TouchedTransaction transaction) {
    return transaction.data().first();
  }

  private static long last(TouchedTransaction transaction) {
    TouchedTransaction.End end = transaction.end();
    return end == null
        ? transaction.data().last()
        : Math.max(end.offset(), transaction.data().last());
  }

  private void bar(TouchedTransaction transaction, int top) throws IOException {
    int y = top + LANE_HEIGHT - BAR_HEIGHT;
    long first = first(transaction);
    long end = transaction.data().last() + 1;
    boolean isAtRight = scale.at(first) > 100 - LABEL_PERCENT;
    html.element(
        "text",
        "producer " + transaction.producerId(),
        "class",
        isAtRight ? "tag last" : "tag",
        "x",
        isAtRight ? scale.left(last(transaction) + 1) : scale.left(first),
        "y",
        y - 3);
    Mark mark =
        switch (transaction.outcome()) {
          case COMMITTED -> Mark.COMMITTED;
          case ABORTED -> Mark.ABORTED;
          case UNPROVEN -> Mark.UNPROVEN;
          case OPEN -> Mark.OPEN;
        };
    html.empty(
        "rect",
        "class",
        legend.use(mark),
        "x",
        scale.left(first),
        "width",
        scale.width(first, end),
        "y",
        y,
        "height",
        BAR_HEIGHT - 1);
    if (last(transaction) >= end) {
      String x = Scale.percent(scale.middle(last(transaction)));
      int middle = y + BAR_HEIGHT / 2;
      html.empty(
          "line", "class", "reach", "x1", scale.left(end), "x2", x, "y1", middle, "y2", middle);
      html.empty(
          "line",
          "class",
          legend.use(Mark.END),
          "x1",
          x,
          "x2",
          x,
          "y1",
          y - 2,
          "y2",
          y + BAR_HEIGHT);
    }
  }
}
