package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.Fates;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Page.Piece;
import org.logdiff.cli.output.text.Phrases;

/**
 * A line per transaction, in the order of the log. Columns that do not fit are left out, the least
 * telling first; it is said which. Times are those of the ends, or, if none has ended, of the
 * beginnings; if they are of one day, that day is said once.
 */
final class TransactionLines {
  private static final int INDENT = 2;
  private static final String NONE = "-";

  /**
   * @param rank columns with a lower one are left out first
   */
  private record Column(String name, int rank, Function<ListedTransaction, String> value) {}

  private final Page page;
  private final List<ListedTransaction> transactions;
  private final List<Column> columns = new ArrayList<>();
  private final String event;
  private final ToLongFunction<ListedTransaction> timeMs;
  private final String day;

  TransactionLines(
      Page page, List<ListedTransaction> transactions, Fates fates, TextLength detail) {
    List<Abort> aborts = fates.aborts();
    this.page = page;
    this.transactions =
        transactions.stream()
            .sorted(Comparator.comparingLong(TransactionLines::firstOffset))
            .toList();
    boolean hasEnded = transactions.stream().anyMatch(t -> t.end().isPresent());
    event = hasEnded ? "ended" : "began";
    timeMs = hasEnded ? TransactionLines::endMs : TransactionLines::beginningMs;
    day = onlyDay();
    column("offsets", 9, TransactionLines::offsets);
    column("marker", 9, t -> t.end().map(e -> Long.toString(e.offset())).orElse(NONE));
    Set<Long> timeouts =
        aborts.stream()
            .filter(Abort::isTimeout)
            .map(abort -> abort.data().marker().offset())
            .collect(Collectors.toSet());
    column(
        fates.lostMarkers().isEmpty() ? "outcome" : "served as",
        9,
        t ->
            t.end().filter(end -> timeouts.contains(end.offset())).isPresent()
                ? "timed out"
                : outcome(t));
    Map<Long, String> causes = new HashMap<>();
    aborts.stream()
        .filter(abort -> abort.cause() != null)
        .forEach(abort ->
            causes.put(abort.data().marker().offset(), OutlookWords.shortCause(abort.cause())));
    Function<ListedTransaction, String> cause =
        t -> t.end().map(end -> causes.get(end.offset())).orElse(NONE);
    if (detail == TextLength.VERBOSE
        && transactions.stream().map(cause).anyMatch(words -> !words.equals(NONE))) {
      column("aborted by", 3, cause);
    }
    column("producer", 9, t -> Long.toString(t.producerId()));
    if (detail == TextLength.VERBOSE) {
      column("epochs", 4, TransactionLines::epochs);
    }
    column("records", 5, t -> ofData(t, ListedTransaction.Data::records));
    if (detail == TextLength.VERBOSE) {
      column("batches", 2, t -> ofData(t, ListedTransaction.Data::batches));
      column("bytes", 3, t -> ofData(t, ListedTransaction.Data::bytes));
      column("version", 1, TransactionLines::protocol);
    }
    column("read_committed", 6, TransactionLines::sees);
    column(event, 7, this::time);
  }

  private void column(String name, int rank, Function<ListedTransaction, String> value) {
    columns.add(new Column(name, rank, value));
  }

  void render() throws IOException {
    List<Column> left = new ArrayList<>();
    List<List<String>> cells = cells();
    int gap = 2;
    while (width(cells, gap) > page.tableWidth()) {
      if (gap > 1) {
        gap--;
        continue;
      }
      Column least = columns.stream().min(Comparator.comparingInt(Column::rank)).orElseThrow();
      if (least.rank() == columns.get(0).rank()) {
        break;
      }
      columns.remove(least);
      left.add(least);
      cells = cells();
      gap = 2;
    }
    print(cells, gap);
    if (!day.isEmpty() && columns.stream().anyMatch(c -> c.name().equals(event))) {
      page.paragraph(INDENT, "The times in this table are on " + day + ", UTC.");
    }
    if (!left.isEmpty()) {
      page.paragraph(
          INDENT,
          "Columns left out for lack of room: "
              + left.stream().map(Column::name).sorted().collect(Collectors.joining(", "))
              + ". A pipe or --json has all.");
    }
  }

  private List<List<String>> cells() {
    List<List<String>> cells = new ArrayList<>();
    cells.add(columns.stream().map(Column::name).toList());
    for (ListedTransaction transaction : transactions) {
      cells.add(columns.stream().map(column -> column.value().apply(transaction)).toList());
    }
    return cells;
  }

  private void print(List<List<String>> cells, int gap) throws IOException {
    int[] widths = widths(cells);
    for (int line = 0; line < cells.size(); line++) {
      StringBuilder text = new StringBuilder(" ".repeat(INDENT));
      for (int column = 0; column < widths.length; column++) {
        String cell = cells.get(line).get(column);
        String padding = " ".repeat(widths[column] - cell.length());
        text.append(column == 0 ? "" : " ".repeat(gap));
        text.append(isText(column) ? cell + padding : padding + cell);
      }
      page.row(List.of(new Piece(style(line), text.toString())));
    }
  }

  private boolean isText(int column) {
    return Set.of("outcome", "served as", "aborted by", "read_committed")
        .contains(columns.get(column).name());
  }

  private Style style(int line) {
    if (line == 0) {
      return Style.FAINT;
    }
    return transactions.get(line - 1).outcome() == Outcome.OPEN ? Style.WARNING : Style.PLAIN;
  }

  private static int width(List<List<String>> cells, int gap) {
    int sum = INDENT;
    for (int width : widths(cells)) {
      sum += width + gap;
    }
    return sum - gap;
  }

  private static int[] widths(List<List<String>> cells) {
    int[] widths = new int[cells.get(0).size()];
    for (List<String> line : cells) {
      for (int column = 0; column < widths.length; column++) {
        widths[column] = Math.max(widths[column], line.get(column).length());
      }
    }
    return widths;
  }

  /** Of its data, or else of its marker. */
  private static long firstOffset(ListedTransaction transaction) {
    return transaction
        .data()
        .map(ListedTransaction.Data::firstOffset)
        .or(() -> transaction.end().map(ListedTransaction.End::offset))
        .orElse(Long.MAX_VALUE);
  }

  private static String offsets(ListedTransaction transaction) {
    return transaction
        .data()
        .map(data ->
            data.firstOffset() == data.lastOffset()
                ? Long.toString(data.firstOffset())
                : data.firstOffset() + "-" + data.lastOffset())
        .orElse(NONE);
  }

  static String outcome(ListedTransaction transaction) {
    return Phrases.name(transaction.outcome());
  }

  /** Of data and marker, as in {@code 0>1}; one if they are the same. */
  private static String epochs(ListedTransaction transaction) {
    List<String> epochs = new ArrayList<>();
    transaction
        .data()
        .ifPresent(data -> {
          epochs.add(Short.toString(data.firstEpoch()));
          epochs.add(Short.toString(data.lastEpoch()));
        });
    transaction.end().ifPresent(end -> epochs.add(Short.toString(end.producerEpoch())));
    return epochs.stream().distinct().collect(Collectors.joining(">"));
  }

  private static String protocol(ListedTransaction transaction) {
    return switch (transaction.protocol()) {
      case OLDER -> "0/1";
      case V2 -> "2";
      case V2_OR_FENCED -> "2?";
      case UNKNOWN -> NONE;
    };
  }

  private static String ofData(
      ListedTransaction transaction, Function<ListedTransaction.Data, Long> value) {
    return transaction.data().map(value).map(number -> Long.toString(number)).orElse(NONE);
  }

  /** What read_committed gets of it. */
  private static String sees(ListedTransaction transaction) {
    long records = transaction.data().map(ListedTransaction.Data::records).orElse(0L);
    long seen = transaction.seen().readCommitted();
    if (records == 0) {
      return NONE;
    }
    if (seen == records) {
      return "visible";
    }
    if (seen > 0) {
      return seen + " of " + records + " visible";
    }
    boolean isWaiting =
        transaction.seen().waiting() > 0 && transaction.outcome() != Outcome.ABORTED;
    return isWaiting ? "held back" : "hidden";
  }

  private static long endMs(ListedTransaction transaction) {
    return transaction.end().map(ListedTransaction.End::timestampMs).orElse(-1L);
  }

  /** By its first batch. */
  private static long beginningMs(ListedTransaction transaction) {
    return transaction.data().map(ListedTransaction.Data::firstTimestampMs).orElse(-1L);
  }

  private String time(ListedTransaction transaction) {
    long time = timeMs.applyAsLong(transaction);
    if (time < 0) {
      return NONE;
    }
    return day.isEmpty() ? Times.of(time) : Times.of(time).substring(day.length() + 1);
  }

  /** The day of all times in the table; empty if they are several, or none. */
  private String onlyDay() {
    Set<String> days =
        transactions.stream()
            .mapToLong(timeMs)
            .filter(time -> time >= 0)
            .mapToObj(Times::day)
            .collect(Collectors.toSet());
    return days.size() == 1 ? days.iterator().next() : "";
  }
}
