package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.output.html.HtmlWriter;

/**
 * Where the findings of a partition are, by offset: their numbers, and all offsets they can have.
 */
final class FindingLanes {
  private static final int MOST_LANES = 6;
  private static final int LANE_HEIGHT = 26;

  /** What a finding's number takes of a phone's width. */
  private static final double LABEL_PERCENT = 9;

  private final HtmlWriter html;
  private final Scale scale;
  private final Legend legend;

  FindingLanes(HtmlWriter html, Scale scale, Legend legend) {
    this.legend = legend;
    this.html = html;
    this.scale = scale;
  }

  /**
   * Draws as many as find a place.
   *
   * @param numbers of the findings on the page
   * @param all how many findings the partition has
   */
  void draw(List<Finding> findings, List<Integer> numbers, long all) throws IOException {
    Lanes lanes = new Lanes(MOST_LANES, LABEL_PERCENT);
    int[] lane = new int[findings.size()];
    int drawn = 0;
    for (int i = 0; i < lane.length; i++) {
      OffsetRange place = possible(findings.get(i));
      lane[i] = -1;
      if (place != null) {
        lane[i] = lanes.place(scale.at(place.first()), scale.at(place.last() + 1));
        drawn += lane[i] < 0 ? 0 : 1;
      }
    }
    if (lanes.used() == 0) {
      return;
    }
    html.begin("div", "class", "track-label").element("strong", "findings");
    html.text(drawn == all ? "" : " (" + drawn + " of " + all + " are drawn)").endLine();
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
        "findings by offset; they are listed below");
    for (int i = 0; i < lane.length; i++) {
      if (lane[i] >= 0) {
        draw(findings.get(i), numbers.get(i), lane[i] * LANE_HEIGHT);
      }
    }
    html.endLine();
  }

  /** The same span as the first screen names; null if the finding has no offsets. */
  private static OffsetRange possible(Finding finding) {
    OffsetRange place = OutlineFigure.place(finding);
    return place == null
        ? null
        : LossDetail.Offsets.possibleFor(finding).map(LossDetail.Offsets::span).orElse(place);
  }

  private void bar(Mark mark, OffsetRange range, int top) throws IOException {
    html.empty(
        "rect",
        "class",
        legend.use(mark),
        "x",
        scale.left(range.first()),
        "width",
        scale.width(range.first(), range.last() + 1),
        "y",
        top + 16,
        "height",
        4);
  }

  private void draw(Finding finding, int number, int top) throws IOException {
    OffsetRange likeliest = OutlineFigure.place(finding);
    if (!possible(finding).equals(likeliest)) {
      bar(Mark.UNLIKELY, possible(finding), top);
    }
    List<OffsetRange> candidates =
        finding.candidateOffsets().stream()
            .filter(range -> finding.offset() == null || range.contains(finding.offset()))
            .toList();
    for (OffsetRange range : candidates.isEmpty() ? List.of(likeliest) : scale.joined(candidates)) {
      bar(Mark.CANDIDATE, range, top);
    }
    // The number stands directly above the left end of its bar.
    double at = scale.at(possible(finding).first());
    boolean isLast = at > 100 - LABEL_PERCENT;
    html.element(
        "text",
        "#" + number,
        "class",
        isLast ? "tag last" : "tag",
        "x",
        isLast ? "100%" : Scale.percent(at),
        "y",
        top + 13);
  }
}
