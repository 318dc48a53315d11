package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.cli.output.html.HtmlWriter;

/** The transactions of a partition by offset: a bar each, from its first record to its end. */
final class TransactionLanes {
  private static final int MOST_LANES = 6;
  private static final int LANE_HEIGHT = 22;
  private static final int BAR_HEIGHT = 7;

  private final HtmlWriter html;
  private final Scale scale;
  private final Legend legend;

  TransactionLanes(HtmlWriter html, Scale scale, Legend legend) {
    this.legend = legend;
    this.html = html;
    this.scale = scale;
  }

  /** Draws those that are listed, as T1, T2 and so on, as many as find a place. */
  void draw(TouchedTransactions transactions) throws IOException {
    List<TouchedTransaction> listed = transactions.listed();
    if (listed.isEmpty()) {
      return;
    }
    Lanes lanes = new Lanes(MOST_LANES);
    int[] lane = new int[listed.size()];
    int left = 0;
    for (int i = 0; i < lane.length; i++) {
      lane[i] = lanes.place(scale.at(first(listed.get(i))), scale.at(last(listed.get(i)) + 1));
      left += lane[i] < 0 ? 1 : 0;
    }
    html.begin("div", "class", "track-label").element("strong", "transactions");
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
        bar(listed.get(i), i + 1, lane[i] * LANE_HEIGHT);
      }
    }
    html.endLine();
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

  private void bar(TouchedTransaction transaction, int number, int top) throws IOException {
    int y = top + LANE_HEIGHT - BAR_HEIGHT;
    long first = first(transaction);
    long end = transaction.data().last() + 1;
    boolean isAtRight = scale.at(first) > 91;
    html.element(
        "text",
        "T" + number,
        "class",
        isAtRight ? "tag last" : "tag",
        "x",
        isAtRight ? "100%" : scale.left(first),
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
