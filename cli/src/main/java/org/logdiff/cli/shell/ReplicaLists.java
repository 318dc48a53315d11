package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.shell.ListedRows.Window;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.RecordBatchHeader;

/** Lists the batches or the markers of all replicas side by side. */
final class ReplicaLists {
  /** A table is laid out on the heap, so a longer list is printed as several tables. */
  private static final int ROWS_OF_TABLE = 20_000;

  private static final int MARKERS_READ_AT_ONCE = 256;
  private static final List<String> ORIGIN = List.of("producer", "time (UTC)");

  private static final String LONG_ALIGNMENTS = "rllrrrlrll";

  /** From this width on, the long form has the producer and the time too. */
  private static final int WIDE_COLUMNS = 110;

  private final ShellSession session;
  private final BatchFilter filter;
  private final List<String> names;
  private final List<LogSteps> logs;
  private final List<Neighbourhood.Place> places;
  private final Map<OffsetRange, List<MissingMarker>> missing;
  private final ListedRows.Source source;
  private final Map<Integer, Optional<LogExtent>> extents = new HashMap<>();
  private final Map<Integer, Map<Long, LogEntry>> markersAhead = new HashMap<>();
  private final Map<Path, String> segmentNames = new HashMap<>();
  private final Set<String> failures = new LinkedHashSet<>();
  private ListedRows rows;
  private int most;
  private int listed;
  private OffsetRange first;
  private OffsetRange last;

  /** The cells of a row ask for it one after another. Null if none has. */
  private Neighbourhood.Row lastRead;

  /** How the rows are printed. */
  enum Form {
    SHORT,
    LONG,
    JSON
  }

  ReplicaLists(ShellSession session, BatchFilter filter, PauseProgress progress) throws NotHere {
    this.session = session;
    this.filter = filter;
    List<HeldReplica> replicas =
        filter.isOnlyDiffering() ? session.allReplicas() : session.replicas();
    if (filter.isOnlyDiffering() && replicas.size() < 2) {
      throw new NotHere("--differing needs at least two replicas of the partition");
    }
    names = replicas.stream().map(HeldReplica::broker).toList();
    places =
        replicas.stream()
            .map(each ->
                new Neighbourhood.Place(each.broker(), each.directory(), each.storedLogStart()))
            .toList();
    logs =
        replicas.stream()
            .map(each ->
                new LogSteps(
                    session.view(),
                    replicas.size() == 1 ? session.place(each) : each.directory(),
                    session.console()::wantsResults,
                    (offset, bytes) -> progress.read(bytes)))
            .toList();
    missing =
        (filter.isOfMarkers() ? MissingMarker.from(session, filter) : List.<MissingMarker>of())
            .stream().collect(Collectors.groupingBy(MissingMarker::offsets));
    source =
        new ListedRows.Source(
            logs,
            filter,
            missing.values().stream()
                .flatMap(List::stream)
                .filter(marker -> names.size() > 1 || names.get(0).equals(marker.replica()))
                .map(MissingMarker::offsets)
                .toList(),
            session.console().interruption());
  }

  int replicaCount() {
    return logs.size();
  }

  /** The last rows of a window. */
  Window lastOf(Window window, int count) {
    long end =
        IntStream.range(0, logs.size())
            .mapToLong(
                i -> extents.computeIfAbsent(i, this::extent).map(LogExtent::endOffset).orElse(0L))
            .max()
            .orElse(0);
    OffsetSpan span = window.offsets();
    return source.lastOf(
        new Window(
            new OffsetSpan(span.first(), Math.max(span.first(), Math.min(span.last(), end))),
            window.takes()),
        count);
  }

  /** Whether a window has a row, which is sought from its end. */
  boolean hasRows(Window window) {
    return source.rows(lastOf(window, 1)).next() != null;
  }

  /**
   * How many rows fit into the lines of {@code count} plain rows, since a lost marker has a
   * sentence too.
   */
  int fitting(Window window, int count, Form form, boolean isFromEnd) throws IOException {
    if (missing.isEmpty()) {
      return count;
    }
    int linesOfRow = form == Form.LONG ? logs.size() : 1;
    List<Long> heights = new ArrayList<>();
    ListedRows ahead = source.rows(isFromEnd ? lastOf(window, count) : window);
    AlignedBatches.Row row;
    while (heights.size() < count && (row = ahead.next()) != null) {
      StringBuilder text = new StringBuilder();
      Page measured = new Page(text, session.paint(), session.console().printable());
      for (MissingMarker marker : missingAt(row)) {
        measured.paragraph(NeighbourhoodText.SECOND_LINE_INDENT, marker.sentence());
      }
      heights.add(isFromEnd ? 0 : heights.size(), linesOfRow + text.toString().lines().count());
    }
    long free = (long) count * linesOfRow;
    for (int i = 0; i < heights.size(); i++) {
      free -= heights.get(i);
      if (free < 0) {
        return Math.max(1, i);
      }
    }
    return count;
  }

  /** Prints the first rows of a window, and returns the exit status. */
  int print(Window window, int count, Form form) throws IOException {
    open(window, count);
    if (form == Form.JSON) {
      json();
    } else if (form == Form.LONG) {
      copies();
    } else if (filter.isOfMarkers()) {
      markers();
    } else {
      batches();
    }
    return finish(form);
  }

  /** Goes through the rows that {@link #print} would print. */
  void pass(Window window, int count) {
    open(window, count);
    AlignedBatches.Row row;
    do {
      row = next();
    } while (row != null);
  }

  /** The rows that were printed or passed; empty if there were none. */
  Optional<ShownPage> shown(Window window, Form form) {
    return Optional.ofNullable(first).map(any -> new ShownPage(filter, form, window, first, last));
  }

  /** Whether there were as many rows as were asked for, so that more may follow. */
  boolean isFull() {
    return listed == most;
  }

  boolean hasReadAll() {
    return failures.isEmpty() && logs.stream().allMatch(log -> log.damageMet().isEmpty());
  }

  private void open(Window window, int count) {
    rows = source.rows(window);
    most = count;
  }

  /** Null if there is no more row, or if enough are listed. */
  private AlignedBatches.Row next() {
    AlignedBatches.Row row = isFull() || !session.console().wantsResults() ? null : rows.next();
    if (row != null) {
      listed++;
      last = row.offsets();
      first = first == null ? last : first;
    }
    return row;
  }

  private List<MissingMarker> missingAt(AlignedBatches.Row row) {
    return missing.getOrDefault(row.offsets(), List.of());
  }

  private void json() throws IOException {
    JsonRows lines = new JsonRows(session);
    Remedies remedies =
        new Remedies(
            session
                .position()
                .partition()
                .flatMap(partition -> session.comparisonOf(partition.toString()))
                .filter(compared -> !missing.isEmpty())
                .map(compared -> compared.result().firstPlanned())
                .orElse(List.of()));
    for (AlignedBatches.Row row = next(); row != null; row = next()) {
      for (Map.Entry<Integer, Item.Batch> copy : row.batches().entrySet()) {
        LogEntry marker =
            filter.isOfMarkers() && copy.getValue().marker().isPresent()
                ? marker(copy.getKey(), row.offsets().first())
                : null;
        lines.item(names.get(copy.getKey()), marker == null ? copy.getValue() : marker.item());
      }
      for (MissingMarker marker : missingAt(row)) {
        Comparisons.Numbered found = marker.found().get();
        lines.finding(found, remedies.of(found.finding()));
      }
    }
  }

  private void markers() throws IOException {
    AlignedBatches.Row row = next();
    while (row != null) {
      List<Neighbourhood.Row> table = new ArrayList<>();
      List<MissingMarker> lost = new ArrayList<>();
      do {
        table.add(row.batches().isEmpty() ? rowAt(row.offsets()) : markerRow(row));
        lost.addAll(missingAt(row));
        row = next();
      } while (row != null && table.size() < ROWS_OF_TABLE);
      new EntryView(session).show(new Neighbourhood(-1, names, table, List.of(), List.of()), lost);
    }
  }

  private Neighbourhood.Row markerRow(AlignedBatches.Row row) {
    long offset = row.offsets().first();
    List<Neighbourhood.Cell> cells = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      Item.Batch batch = row.batches().get(i);
      LogEntry marker = batch == null || batch.marker().isEmpty() ? null : marker(i, offset);
      if (batch != null
          && (marker == null
              || !marker.isRecord()
              || stateWithoutBatch(i, offset) != Neighbourhood.State.ABSENT)) {
        return rowAt(row.offsets());
      }
      cells.add(
          batch == null
              ? cellWithoutBatch(row, i)
              : new Neighbourhood.Cell(Neighbourhood.State.PRESENT, Optional.of(marker)));
    }
    return new Neighbourhood.Row(
        offset,
        offset,
        cells,
        row.overlapping().isEmpty() && rows.likeness(row) != AlignedBatches.Likeness.CONFLICTING);
  }

  /** Null if it cannot be read. */
  private LogEntry marker(int replica, long offset) {
    Map<Long, LogEntry> ahead = markersAhead.computeIfAbsent(replica, any -> new HashMap<>());
    if (!ahead.containsKey(offset)) {
      ahead.clear();
      logs.get(replica)
          .markersFrom(offset, Math.min(most, MARKERS_READ_AT_ONCE))
          .forEach(entry -> ahead.put(entry.offset(), entry));
    }
    return ahead.get(offset);
  }

  private void batches() throws IOException {
    tables(
        "r" + "l".repeat(names.size() + 2),
        Stream.of(List.of("offsets"), names, ORIGIN).flatMap(List::stream).toList(),
        (row, cells) -> {
          List<String> line = new ArrayList<>();
          line.add(offsets(row));
          line.addAll(cells);
          line.addAll(origin(row.firstBatch()));
          return List.of(line);
        });
  }

  /** A line for each replica, because each has the batch in another place and size. */
  private void copies() throws IOException {
    List<String> headings =
        new ArrayList<>(
            List.of(
                "offsets",
                "replica",
                "batch",
                "segment",
                "position",
                "bytes",
                "codec",
                "leader epoch"));
    if (session.columns() >= WIDE_COLUMNS) {
      headings.addAll(ORIGIN);
    }
    tables(
        LONG_ALIGNMENTS.substring(0, headings.size()),
        headings,
        (row, cells) ->
            IntStream.range(0, logs.size())
                .mapToObj(i -> lineOfCopy(row, i, cells.get(i)).subList(0, headings.size()))
                .toList());
  }

  /** All cells that the widest table has. */
  private List<String> lineOfCopy(AlignedBatches.Row row, int replica, String cell) {
    List<String> line = new ArrayList<>(List.of(offsets(row), names.get(replica), cell));
    Item.Batch batch = row.batches().get(replica);
    if (batch != null) {
      line.addAll(storage(batch));
      line.addAll(origin(batch));
    }
    line.addAll(Collections.nCopies(LONG_ALIGNMENTS.length() - line.size(), ""));
    return line;
  }

  /**
   * @param lines makes the lines of a row from the row and from its cell on each replica
   */
  private void tables(
      String alignments,
      List<String> headings,
      BiFunction<AlignedBatches.Row, List<String>, List<List<String>>> lines)
      throws IOException {
    Set<Character> marks = new HashSet<>();
    Page page = page();
    AlignedBatches.Row row = next();
    while (row != null) {
      Columns table = new Columns(alignments, headings.toArray(String[]::new));
      List<MissingMarker> lost = new ArrayList<>();
      do {
        List<String> cells = cells(row);
        for (String cell : cells) {
          marks.add(cell.charAt(0));
          if (cell.endsWith("*")) {
            marks.add('*');
          }
        }
        lines.apply(row, cells).forEach(line -> table.add(line.toArray(String[]::new)));
        lost.addAll(missingAt(row));
        row = next();
      } while (row != null && listed % ROWS_OF_TABLE != 1);
      table.render(page, 0);
      for (MissingMarker marker : lost) {
        page().paragraph(0, marker.sentence());
      }
    }
    for (String legend : NeighbourhoodText.legend(marks).stream().toList()) {
      page().heading(0, Style.FAINT, legend);
    }
  }

  private static String offsets(AlignedBatches.Row row) {
    OffsetRange offsets = row.offsets();
    return offsets.first() + (offsets.count() == 1 ? "" : "-" + offsets.last());
  }

  private static List<String> origin(Item.Batch batch) {
    RecordBatchHeader header = batch.header();
    return List.of(
        header.producerId() < 0
            ? ""
            : header.producerId() + (header.isTransactional() ? " txn" : ""),
        header.maxTimestamp() < 0 ? "" : Times.readable(header.maxTimestamp()).replace(" UTC", ""));
  }

  private List<String> storage(Item.Batch batch) {
    RecordBatchHeader header = batch.header();
    return List.of(
        segmentNames.computeIfAbsent(
            batch.file(), file -> Position.shortened(file.getFileName().toString())),
        Long.toString(batch.position()),
        Integer.toString(header.sizeBytes()),
        Compression.of(header.compressionId()).map(Compression::kafkaName).orElse("?"),
        header.isLegacy() ? "" : Integer.toString(header.partitionLeaderEpoch()));
  }

  private List<String> cells(AlignedBatches.Row row) {
    boolean isSame =
        row.batches().isEmpty()
            || (rows.likeness(row) != AlignedBatches.Likeness.CONFLICTING
                && (row.overlapping().isEmpty() || rowAt(row.offsets()).isSame()));
    List<String> cells = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      cells.add(
          row.batches().containsKey(i)
              ? (isSame ? "" : "X ")
                  + content(row.batches().get(i))
                  + (row.offsets().first() < places.get(i).storedLogStart().orElse(0) ? "*" : "")
              : hasLostMarker(row, names.get(i)) ? "MISSING" : word(cellWithoutBatch(row, i), row));
    }
    return cells;
  }

  private boolean hasLostMarker(AlignedBatches.Row row, String replica) {
    return missingAt(row).stream().map(MissingMarker::replica).anyMatch(replica::equals);
  }

  /** At the offset of a lost marker, the other replicas can have its emptied batch. */
  private static String word(Neighbourhood.Cell cell, AlignedBatches.Row row) {
    return row.batches().isEmpty() && cell.state() == Neighbourhood.State.PRESENT
        ? NeighbourhoodText.word(cell.entry().orElseThrow())
        : String.valueOf(NeighbourhoodText.mark(cell, false));
  }

  /** The log is read again only where another batch may lie at the row's offsets. */
  private Neighbourhood.Cell cellWithoutBatch(AlignedBatches.Row row, int replica) {
    LogSteps log = logs.get(replica);
    if (row.overlapping().contains(replica)
        || row.batches().isEmpty()
        || !log.failures().isEmpty()) {
      return rowAt(row.offsets()).cells().get(replica);
    }
    Neighbourhood.State state = stateWithoutBatch(replica, row.offsets().first());
    boolean isHidden =
        state != Neighbourhood.State.BELOW_START
            && log.mayHide(row.offsets().first(), row.offsets().last());
    return new Neighbourhood.Cell(
        isHidden ? Neighbourhood.State.UNREADABLE : state, Optional.empty());
  }

  private Neighbourhood.State stateWithoutBatch(int replica, long offset) {
    return extents
        .computeIfAbsent(replica, this::extent)
        .map(extent ->
            extent.covers(offset)
                ? Neighbourhood.State.ABSENT
                : offset < extent.startOffset()
                    ? Neighbourhood.State.BELOW_START
                    : Neighbourhood.State.PAST_END)
        .orElse(Neighbourhood.State.UNREADABLE);
  }

  private Optional<LogExtent> extent(int replica) {
    Neighbourhood.Place place = places.get(replica);
    try {
      return Optional.of(
          LogExtent.of(session.view(), place.directory(), place.storedLogStart())
              .orElse(new LogExtent(0, 0)));
    } catch (IOException e) {
      failures.add(place.directory() + ": " + Unreadable.why(e));
      return Optional.empty();
    }
  }

  private static String content(Item.Batch batch) {
    RecordBatchHeader header = batch.header();
    return header.isEmpty()
        ? "empty"
        : batch
            .marker()
            .map(Enum::name)
            .orElse(
                header.isControl()
                    ? "control"
                    : header.isLegacy() ? "data" : Figures.count(header.recordsCount(), "record"));
  }

  private Neighbourhood.Row rowAt(OffsetRange offsets) {
    if (lastRead == null
        || lastRead.first() != offsets.first()
        || lastRead.last() != offsets.last()) {
      lastRead = read(offsets);
    }
    return lastRead;
  }

  private Neighbourhood.Row read(OffsetRange offsets) {
    session.console().interruption().check();
    Neighbourhood found =
        Neighbourhood.of(
            session.view(), offsets.first(), places, 0, 0, session.console()::wantsResults);
    failures.addAll(found.failures());
    Neighbourhood.Row row = found.rows().get(0);
    return new Neighbourhood.Row(offsets.first(), offsets.last(), row.cells(), row.isSame());
  }

  private int finish(Form form) throws IOException {
    for (int i = 0; i < logs.size(); i++) {
      failures.addAll(logs.get(i).failures());
      for (Item damage : logs.get(i).damageMet()) {
        if (form == Form.JSON) {
          new JsonRows(session).item(names.get(i), damage);
        } else {
          page().item(0, "! ", names.get(i) + ": " + NeighbourhoodText.damage(damage));
        }
      }
    }
    session.complainOfUnread(List.copyOf(failures));
    return failures.isEmpty() ? SessionCommand.DONE : SessionCommand.NOT_DONE;
  }

  private Page page() {
    return new Page(session.console().out(), session.paint(), session.console().printable());
  }
}
