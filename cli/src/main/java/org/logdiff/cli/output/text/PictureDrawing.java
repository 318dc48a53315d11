package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page.Piece;

/** Which replica has what around a finding: a line per offset, a column per replica. */
final class PictureDrawing {
  private static final String LEGEND =
      "# has it, - lacks it, X different or damaged, . outside its log";
  private static final int INDENT = 4;
  private static final int SMALL_ROWS = 3;

  /** If the names leave less for the words, the replicas get one character each. */
  private static final int NARROWEST_WORDS = 16;

  private final Page page;

  PictureDrawing(Page page) {
    this.page = page;
  }

  void render(Picture picture) throws IOException {
    render(picture.replicas(), picture.rows());
  }

  /**
   * Only what differs and what is missing, with the leader marked; nothing if no replica differs.
   *
   * @param isOfOnlyPartition whether the partition goes without saying
   */
  void renderSmall(PlacedFinding placed, boolean isOfOnlyPartition) throws IOException {
    Picture picture = placed.finding().picture();
    if (picture == null) {
      return;
    }
    Long offset = placed.finding().offset();
    List<Picture.Row> rows = new ArrayList<>();
    boolean hasSubject = false;
    for (Picture.Row row : picture.rows()) {
      boolean isLikeliest =
          offset == null || (row.offsets().first() <= offset && offset <= row.offsets().last());
      if (row.isSubject()
          ? isLikeliest && !hasSubject
          : differs(row) && rows.size() < SMALL_ROWS - 1) {
        hasSubject |= row.isSubject();
        rows.add(row);
      } else if (!rows.isEmpty() && continues(rows.get(rows.size() - 1), row)) {
        rows.add(row);
      }
      join(rows);
    }
    if (rows.stream().noneMatch(PictureDrawing::differs)) {
      return;
    }
    Assessment assessment = placed.assessment();
    page.blank();
    if (!isOfOnlyPartition) {
      page.heading(
          INDENT, Style.FAINT, "An example of the evidence, from " + assessment.partition() + ":");
    }
    render(picture.replicas().stream().map(name -> label(name, assessment)).toList(), rows);
  }

  private static String label(String name, Assessment assessment) {
    List<String> marks = new ArrayList<>();
    assessment
        .replica(name)
        .ifPresent(replica -> {
          if (replica.is(ReplicaState.WRONG)) {
            marks.add("wrong");
          }
          if (assessment.placement().isLeader(replica.broker())) {
            marks.add("leader");
          }
        });
    return marks.isEmpty() ? name : name + " (" + String.join(", ", marks) + ")";
  }

  private static boolean differs(Picture.Row row) {
    return row.cells().stream().filter(cell -> cell != Picture.Cell.OUTSIDE).distinct().count() > 1;
  }

  private static boolean continues(Picture.Row row, Picture.Row next) {
    return row.offsets().last() + 1 == next.offsets().first()
        && row.cells().equals(next.cells())
        && row.what().equals(next.what())
        && row.isSubject() == next.isSubject();
  }

  /** Makes one row of the last two, if they say the same of neighbouring offsets. */
  private static void join(List<Picture.Row> rows) {
    int last = rows.size() - 1;
    if (last > 0 && continues(rows.get(last - 1), rows.get(last))) {
      Picture.Row next = rows.remove(last);
      OffsetRange both =
          new OffsetRange(rows.get(last - 1).offsets().first(), next.offsets().last());
      rows.set(last - 1, new Picture.Row(both, next.cells(), next.what(), next.isSubject()));
    }
  }

  private void render(List<String> replicas, List<Picture.Row> rows) throws IOException {
    List<String> names = replicas.stream().map(page::shown).toList();
    int offsetColumns =
        rows.stream().mapToInt(row -> offsets(row.offsets()).length()).max().orElse(0);
    int[] widths =
        names.stream()
            .mapToInt(name -> Math.max(Printable.columns(name), "damaged".length()))
            .toArray();
    int room =
        page.width() - INDENT - NARROWEST_WORDS - Arrays.stream(widths).map(w -> w + 2).sum();
    String corner = "offset";
    boolean hasNames = Math.max(offsetColumns, corner.length()) + 2 <= room;
    if (hasNames) {
      offsetColumns = Math.max(offsetColumns, corner.length());
      page.row(
          List.of(
              new Piece(
                  Style.FAINT,
                  " ".repeat(INDENT + offsetColumns - corner.length())
                      + corner
                      + "  "
                      + padded(names, widths).stripTrailing())));
    } else {
      page.item(INDENT, "from left to right: ", String.join(", ", replicas));
    }
    for (Picture.Row row : rows) {
      String offsets = offsets(row.offsets());
      line(
          " ".repeat(INDENT + offsetColumns - offsets.length()) + offsets + "  ",
          hasNames
              ? padded(row.cells().stream().map(Phrases::cell).toList(), widths)
              : row.cells().stream().map(Phrases::mark).collect(Collectors.joining("", "", "  ")),
          row);
    }
    if (!hasNames) {
      page.heading(INDENT, Style.FAINT, LEGEND);
    }
  }

  private static String padded(List<String> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      line.append(cells.get(i)).append(" ".repeat(widths[i] + 2 - Printable.columns(cells.get(i))));
    }
    return line.toString();
  }

  private void line(String before, String cells, Picture.Row row) throws IOException {
    int from = before.length() + Printable.columns(cells);
    List<String> what =
        Wrapping.of(page.shown(row.what()), Math.max(NARROWEST_WORDS, page.width() - from));
    page.row(
        List.of(
            Piece.plain(before),
            new Piece(row.isSubject() ? Style.BAD : Style.PLAIN, cells),
            Piece.plain(what.get(0))));
    for (String more : what.subList(1, what.size())) {
      page.row(List.of(Piece.plain(" ".repeat(from) + more)));
    }
  }

  private static String offsets(OffsetRange range) {
    return range.first() == range.last()
        ? Long.toString(range.first())
        : range.first() + "-" + range.last();
  }
}
