package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionOutline.Cell;
import org.logdiff.analysis.report.PartitionOutline.ReplicaOutline;
import org.logdiff.analysis.report.PartitionOutline.SegmentOutline;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.output.html.HtmlWriter;

/**
 * What one replica holds, by offset: its segments, its records, how far its cleaner has come. All
 * is told by shape; colour only repeats it.
 */
final class ReplicaTrack {
  private static final int SEGMENT_HEIGHT = 9;
  private static final int CELL_TOP = 14;
  private static final int CELL_HEIGHT = 20;
  private static final int BASE = CELL_TOP + CELL_HEIGHT;
  private static final int CLEANED_TOP = BASE + 5;
  private static final int CLEANED_HEIGHT = 4;
  private static final int HEIGHT = CLEANED_TOP + CLEANED_HEIGHT + 2;

  /** Cells that are wide enough for a letter even on a phone. */
  private static final int MOST_LETTERED = 40;

  private final HtmlWriter html;
  private final PartitionOutline outline;
  private final Scale scale;
  private final List<Long> marked;
  private final Legend legend;

  /**
   * @param marked offsets through which a line goes, across all tracks
   */
  ReplicaTrack(
      HtmlWriter html, PartitionOutline outline, Scale scale, List<Long> marked, Legend legend) {
    this.legend = legend;
    this.html = html;
    this.outline = outline;
    this.scale = scale;
    this.marked = marked;
  }

  /** Whether consumers of committed data stop before the log's end. */
  static boolean isHeldUp(ReplicaSummary summary) {
    return summary.lastStableOffset() != null
        && !summary.lastStableOffset().equals(summary.logEndOffset());
  }

  /**
   * Draws it.
   *
   * @param accused what the replica has because of a finding
   */
  void draw(ReplicaOutline replica, ReplicaSummary summary, List<OffsetRange> accused)
      throws IOException {
    html.begin(
        "svg",
        "class",
        "track",
        "width",
        "100%",
        "height",
        HEIGHT,
        "role",
        "img",
        "aria-label",
        "what " + replica.name() + " holds by offset");
    for (long offset : marked) {
      String x = Scale.percent(scale.middle(offset));
      html.empty("line", "class", legend.use(Mark.GUIDE), "x1", x, "x2", x, "y1", 0, "y2", HEIGHT);
    }
    for (SegmentOutline segment : replica.segments()) {
      segment(segment);
    }
    baseline(summary);
    for (int i = 0; i < replica.cells().size(); i++) {
      cell(replica.cells().get(i), outline.offsets().first() + i * outline.offsetsPerCell());
    }
    for (OffsetRange range : accused) {
      rect(Mark.ACCUSED, range.first(), range.last() + 1, CELL_HEIGHT);
    }
    if (isHeldUp(summary)) {
      String x = scale.left(summary.lastStableOffset());
      html.empty(
          "line",
          "class",
          legend.use(Mark.STABLE),
          "x1",
          x,
          "x2",
          x,
          "y1",
          CELL_TOP - 3,
          "y2",
          HEIGHT);
    }
    cleaned(summary);
    html.endLine();
  }

  private void segment(SegmentOutline segment) throws IOException {
    if (segment.endOffset() <= outline.offsets().first()) {
      return;
    }
    html.empty(
        "rect",
        "class",
        legend.use(segment.isActive() ? Mark.ACTIVE_SEGMENT : Mark.SEGMENT),
        "x",
        scale.left(segment.baseOffset()),
        "width",
        scale.width(segment.baseOffset(), segment.endOffset()),
        "y",
        0.5,
        "height",
        SEGMENT_HEIGHT);
  }

  /** Where the log is; beyond, the replica says nothing. */
  private void baseline(ReplicaSummary summary) throws IOException {
    html.empty(
        "line",
        "class",
        "baseline",
        "x1",
        scale.left(summary.logStartOffset()),
        "x2",
        scale.left(summary.logEndOffset()),
        "y1",
        BASE,
        "y2",
        BASE);
  }

  private void cell(Cell cell, long first) throws IOException {
    long end = Math.min(outline.offsets().last() + 1, first + outline.offsetsPerCell());
    if (cell.hidden() > 0) {
      rect(Mark.HIDDEN, first, end, CELL_HEIGHT);
    } else if (outline.offsetsPerCell() > 1) {
      many(cell, first, end);
    } else if (cell.commits() + cell.aborts() + cell.otherControls() > 0) {
      marker(cell, first, end);
    } else if (cell.tombstones() > 0) {
      rect(Mark.TOMBSTONE, first, end, CELL_HEIGHT);
      cross(first, end);
    } else if (cell.records() > 0) {
      rect(Mark.DATA, first, end, CELL_HEIGHT);
    } else if (cell.emptied() > 0) {
      rect(Mark.EMPTIED, first, end, CELL_HEIGHT / 3);
    }
  }

  /** As high as the share of the offsets that are there. */
  private void many(Cell cell, long first, long end) throws IOException {
    long present = Math.min(end - first, cell.present());
    if (present > 0) {
      rect(Mark.DATA, first, end, Math.max(1, (int) (CELL_HEIGHT * present / (end - first))));
    }
  }

  private void marker(Cell cell, long first, long end) throws IOException {
    Mark mark = cell.commits() > 0 ? Mark.COMMIT : cell.aborts() > 0 ? Mark.ABORT : Mark.CONTROL;
    String kind = mark.classes();
    rect(mark, first, end, CELL_HEIGHT);
    if (outline.offsets().count() <= MOST_LETTERED) {
      html.element(
          "text",
          kind.substring(0, 1).toUpperCase(Locale.ROOT),
          "class",
          "letter " + kind,
          "x",
          Scale.percent(scale.middle(first)),
          "y",
          BASE - 7);
    }
  }

  private void cross(long first, long end) throws IOException {
    String left = scale.left(first);
    String right = scale.left(end);
    html.empty("line", "class", "cross", "x1", left, "x2", right, "y1", CELL_TOP, "y2", BASE);
    html.empty("line", "class", "cross", "x1", left, "x2", right, "y1", BASE, "y2", CELL_TOP);
  }

  private void rect(Mark mark, long first, long end, int height) throws IOException {
    html.empty(
        "rect",
        "class",
        legend.use(mark),
        "x",
        scale.left(first),
        "width",
        scale.width(first, end),
        "y",
        BASE - height,
        "height",
        height);
  }

  private void cleaned(ReplicaSummary summary) throws IOException {
    if (summary.cleanedTo() == null || summary.cleanedTo() <= outline.offsets().first()) {
      return;
    }
    html.empty(
        "rect",
        "class",
        legend.use(Mark.CLEANED),
        "x",
        "0%",
        "width",
        Scale.percent(scale.at(summary.cleanedTo())),
        "y",
        CLEANED_TOP,
        "height",
        CLEANED_HEIGHT);
  }
}
