package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;

/**
 * Prints each finding of a list on one line. If the lines are too long, the kinds become headings.
 * If that is not enough, subjects and then partitions are shortened with a {@code ~}.
 */
final class FindingRows {
  private static final int GAP_COLUMNS = 2;
  private static final String NUMBER = "%5s  ";
  private static final int NUMBER_COLUMNS = NUMBER.formatted(0).length();

  /** Room for the offset, with which a subject begins. */
  private static final int FEWEST_SUBJECT_COLUMNS = 22;

  private static final int FEWEST_PARTITION_COLUMNS = 12;

  private final Page page;
  private final int roomColumns;

  /**
   * @param number empty for a key that has no finding of its own
   * @param partition empty if only one was compared
   * @param subject what distinguishes the finding from the others of its kind
   */
  record Row(String number, String partition, String kind, String subject) {}

  FindingRows(Page page, int lineColumns) {
    this.page = page;
    roomColumns = lineColumns - NUMBER_COLUMNS;
  }

  void render(List<Row> rows) throws IOException {
    int partitionColumns = widest(rows, Row::partition);
    int kindColumns = widest(rows, Row::kind);
    int subjectColumns = widest(rows, Row::subject);
    if (withGap(partitionColumns) + withGap(kindColumns) + subjectColumns <= roomColumns) {
      for (Row row : rows) {
        line(row, cell(row.partition(), partitionColumns) + cell(row.kind(), kindColumns));
      }
    } else {
      int freeColumns = roomColumns - withGap(Math.min(subjectColumns, FEWEST_SUBJECT_COLUMNS));
      underHeadings(
          rows, Math.min(partitionColumns, Math.max(FEWEST_PARTITION_COLUMNS, freeColumns)));
    }
  }

  private void underHeadings(List<Row> rows, int partitionColumns) throws IOException {
    Map<String, List<Row>> byKind =
        rows.stream()
            .collect(Collectors.groupingBy(Row::kind, LinkedHashMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Row>> kind : byKind.entrySet()) {
      page.paragraph(GAP_COLUMNS, kind.getKey() + ":");
      for (Row row : kind.getValue()) {
        line(row, cell(withoutMiddle(row.partition(), partitionColumns), partitionColumns));
      }
    }
  }

  private void line(Row row, String cells) throws IOException {
    int freeColumns = Math.max(FEWEST_SUBJECT_COLUMNS, roomColumns - columns(cells));
    String subject = withoutEnd(page.shown(row.subject()), freeColumns);
    page.row(List.of(Page.Piece.plain(NUMBER.formatted(row.number()) + cells + subject)));
  }

  /** Keeps the partition's number. Kafka allows only ASCII in the name of a topic. */
  private static String withoutMiddle(String partition, int columns) {
    if (partition.length() <= columns) {
      return partition;
    }
    return partition.substring(0, (columns - 1) / 2)
        + "~"
        + partition.substring(partition.length() - columns / 2);
  }

  private static String withoutEnd(String text, int columns) {
    if (Printable.columns(text) <= columns) {
      return text;
    }
    int end = 0;
    while (Printable.columns(text.substring(0, text.offsetByCodePoints(end, 1))) < columns) {
      end = text.offsetByCodePoints(end, 1);
    }
    return text.substring(0, end) + "~";
  }

  private String cell(String text, int columns) {
    return text + " ".repeat(Math.max(0, withGap(columns) - columns(text)));
  }

  private static int withGap(int columns) {
    return columns == 0 ? 0 : columns + GAP_COLUMNS;
  }

  private int widest(List<Row> rows, Function<Row, String> cell) {
    return rows.stream().map(cell).mapToInt(this::columns).max().orElse(0);
  }

  private int columns(String text) {
    return Printable.columns(page.shown(text));
  }
}
