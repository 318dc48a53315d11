package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;
import org.logdiff.format.batch.RecordBatchHeader;

/** Lists the batches or the markers of all replicas side by side. */
final class ReplicaLists {
  /** A table is laid out on the heap, so a longer list is printed as several tables. */
  private static final int ROWS_OF_TABLE = 20_000;

  private static final int MARKERS_READ_AT_ONCE = 256;

  private final Session session;
  private final BatchFilter filter;
  private final List<String> names;
  private final List<LogSteps> logs;
  private final List<Neighbourhood.Place> places;
  private final AlignedBatches aligned;
  private final Map<Integer, Optional<LogExtent>> extents = new HashMap<>();
  private final Map<Integer, Map<Long, LogEntry>> markersAhead = new HashMap<>();
  private final Set<String> failures = new LinkedHashSet<>();
  private int listed;

  ReplicaLists(Session session, BatchFilter filter) throws NotHere {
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
            .map(
                each ->
                    new Neighbourhood.Place(each.broker(), each.directory(), each.storedLogStart()))
            .toList();
    logs =
        replicas.stream()
            .map(
                each ->
                    replicas.size() == 1
                        ? session.steps(each)
                        : new LogSteps(
                            session.view(), each.directory(), session.console()::wantsResults))
            .toList();
    aligned = new AlignedBatches(logs, filter.offsets(), session.console().interruption());
  }

  /** Returns the exit status. */
  int markers() throws NotHere, IOException {
    List<MissingMarker> missing = MissingMarker.from(session, filter);
    NavigableSet<OffsetRange> lost = new TreeSet<>(AlignedBatches.IN_LOG_ORDER);
    missing.stream()
        .filter(marker -> names.size() > 1 || names.get(0).equals(marker.replica()))
        .forEach(marker -> lost.add(marker.offsets()));
    Predicate<Item.Batch> isMarker =
        batch -> batch.header().isControl() && !batch.header().isEmpty();
    List<Neighbourhood.Row> rows = new ArrayList<>();
    AlignedBatches.Row stored = next(isMarker);
    while (listed < filter.most() && (stored != null || !lost.isEmpty())) {
      if (rows.size() == ROWS_OF_TABLE) {
        show(rows, missing);
        rows.clear();
      }
      listed++;
      if (stored == null
          || (!lost.isEmpty()
              && AlignedBatches.IN_LOG_ORDER.compare(lost.first(), stored.offsets()) < 0)) {
        rows.add(rowAt(lost.pollFirst()));
      } else {
        lost.remove(stored.offsets());
        rows.add(markerRow(stored));
        stored = next(isMarker);
      }
    }
    show(rows, missing);
    return finish("transaction marker");
  }

  private void show(List<Neighbourhood.Row> rows, List<MissingMarker> missing) throws IOException {
    if (!rows.isEmpty()) {
      new EntryView(session)
          .show(new Neighbourhood(-1, names, rows, List.of(), List.of()), missing);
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
        row.overlapping().isEmpty()
            && aligned.likeness(row) != AlignedBatches.Likeness.CONFLICTING);
  }

  /** Null if it cannot be read. */
  private LogEntry marker(int replica, long offset) {
    Map<Long, LogEntry> ahead = markersAhead.computeIfAbsent(replica, any -> new HashMap<>());
    if (!ahead.containsKey(offset)) {
      ahead.clear();
      logs.get(replica)
          .markersFrom(offset, Math.min(filter.most(), MARKERS_READ_AT_ONCE))
          .forEach(entry -> ahead.put(entry.offset(), entry));
    }
    return ahead.get(offset);
  }

  /** Returns the exit status. */
  int batches() throws IOException {
    Set<Character> marks = new HashSet<>();
    AlignedBatches.Row row = next(any -> true);
    while (row != null) {
      Columns table =
          new Columns(
              "r" + "l".repeat(names.size() + 2),
              Stream.of(List.of("offsets"), names, List.of("producer", "time (UTC)"))
                  .flatMap(List::stream)
                  .toArray(String[]::new));
      do {
        List<String> cells = cells(row);
        cells.forEach(cell -> marks.add(cell.charAt(0)));
        table.add(line(row, cells));
        listed++;
        row = next(any -> true);
      } while (row != null && listed % ROWS_OF_TABLE != 0);
      table.render(page(), 0);
    }
    for (String legend : NeighbourhoodText.legend(marks).stream().toList()) {
      page().heading(0, Style.FAINT, legend);
    }
    return finish("batch");
  }

  /** The next row that is wanted; null if there is none, or if enough are listed. */
  private AlignedBatches.Row next(Predicate<Item.Batch> isOfKind) {
    while (listed < filter.most()) {
      AlignedBatches.Row row = aligned.next();
      if (row == null
          || (row.batches().values().stream().anyMatch(isOfKind.and(filter::takes))
              && (!filter.isOnlyDiffering()
                  || aligned.likeness(row) != AlignedBatches.Likeness.SAME))) {
        return row;
      }
    }
    return null;
  }

  private static String[] line(AlignedBatches.Row row, List<String> cells) {
    OffsetRange offsets = row.offsets();
    RecordBatchHeader header = row.batches().get(row.batches().firstKey()).header();
    List<String> line = new ArrayList<>(cells);
    line.add(0, offsets.first() + (offsets.count() == 1 ? "" : "-" + offsets.last()));
    line.add(
        header.producerId() < 0
            ? ""
            : header.producerId() + (header.isTransactional() ? " txn" : ""));
    line.add(
        header.maxTimestamp() < 0 ? "" : Times.readable(header.maxTimestamp()).replace(" UTC", ""));
    return line.toArray(String[]::new);
  }

  private List<String> cells(AlignedBatches.Row row) {
    boolean isSame =
        aligned.likeness(row) != AlignedBatches.Likeness.CONFLICTING
            && (row.overlapping().isEmpty() || rowAt(row.offsets()).isSame());
    List<String> cells = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      cells.add(
          row.batches().containsKey(i)
              ? (isSame ? "" : "X ") + content(row.batches().get(i))
              : String.valueOf(NeighbourhoodText.mark(cellWithoutBatch(row, i), false)));
    }
    return cells;
  }

  /** The log is read again only where damage or another batch may lie at the row's offsets. */
  private Neighbourhood.Cell cellWithoutBatch(AlignedBatches.Row row, int replica) {
    LogSteps log = logs.get(replica);
    return row.overlapping().contains(replica)
            || !log.damageMet().isEmpty()
            || !log.failures().isEmpty()
        ? rowAt(row.offsets()).cells().get(replica)
        : new Neighbourhood.Cell(
            stateWithoutBatch(replica, row.offsets().first()), Optional.empty());
  }

  private Neighbourhood.State stateWithoutBatch(int replica, long offset) {
    return extents
        .computeIfAbsent(replica, this::extent)
        .map(
            extent ->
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
                    : header.isLegacy()
                        ? "data"
                        : Phrases.count(header.recordsCount(), "record", "records"));
  }

  private Neighbourhood.Row rowAt(OffsetRange offsets) {
    session.console().interruption().check();
    Neighbourhood found =
        Neighbourhood.of(
            session.view(), offsets.first(), places, 0, 0, session.console()::wantsResults);
    failures.addAll(found.failures());
    Neighbourhood.Row row = found.rows().get(0);
    return new Neighbourhood.Row(offsets.first(), offsets.last(), row.cells(), row.isSame());
  }

  private int finish(String sought) throws IOException {
    for (int i = 0; i < logs.size(); i++) {
      failures.addAll(logs.get(i).failures());
      for (Item damage : logs.get(i).damageMet()) {
        page().item(0, "! ", names.get(i) + ": " + NeighbourhoodText.damage(damage));
      }
    }
    session.complainOfUnread(List.copyOf(failures));
    if (listed == 0
        && failures.isEmpty()
        && logs.stream().allMatch(log -> log.damageMet().isEmpty())) {
      session.say(
          filter.takesEveryBatch()
              ? "No replica has a " + sought + " there."
              : "No " + sought + " there matches these options.");
    }
    return failures.isEmpty() ? SessionCommand.DONE : SessionCommand.NOT_DONE;
  }

  private Page page() {
    return new Page(session.console().out(), session.paint(), session.console().printable());
  }
}
