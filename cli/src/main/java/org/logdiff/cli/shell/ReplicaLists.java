package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;
import org.logdiff.format.batch.RecordBatchHeader;

/** Lists the batches or the markers of all replicas side by side. */
final class ReplicaLists {
  private static final Comparator<OffsetRange> IN_LOG_ORDER =
      Comparator.comparingLong(OffsetRange::first).thenComparingLong(OffsetRange::last);

  private final Session session;
  private final List<HeldReplica> replicas;
  private final List<String> names;
  private final List<Neighbourhood.Unread> damage = new ArrayList<>();
  private boolean isIncomplete;

  ReplicaLists(Session session) throws NotHere {
    this.session = session;
    replicas = session.allReplicas();
    names = replicas.stream().map(HeldReplica::broker).toList();
  }

  /** Returns the exit status. */
  int markers(long from, int most) throws NotHere, IOException {
    SortedSet<OffsetRange> offsets = new TreeSet<>(IN_LOG_ORDER);
    List<MissingMarker> missing = MissingMarker.from(session, from, most);
    missing.forEach(marker -> offsets.add(marker.offsets()));
    for (HeldReplica replica : replicas) {
      LogSteps log = session.steps(replica);
      log.markersFrom(from, most)
          .forEach(entry -> offsets.add(new OffsetRange(entry.offset(), entry.offset())));
      finish(replica, log);
    }
    List<Neighbourhood.Row> rows = new ArrayList<>();
    for (OffsetRange range : offsets.stream().limit(most).toList()) {
      Neighbourhood.Row row = rowAt(range.first());
      rows.add(new Neighbourhood.Row(range.first(), range.last(), row.cells(), row.isSame()));
    }
    if (rows.isEmpty() && damage.isEmpty() && !isIncomplete) {
      session.say("No replica has a transaction marker there.");
    } else {
      new EntryView(session).show(new Neighbourhood(-1, names, rows, damage, List.of()), missing);
    }
    return status();
  }

  /** Returns the exit status. */
  int batches(long from, int most) throws NotHere, IOException {
    SortedMap<OffsetRange, Map<Integer, Item.Batch>> all = new TreeMap<>(IN_LOG_ORDER);
    for (int i = 0; i < replicas.size(); i++) {
      LogSteps log = session.steps(replicas.get(i));
      for (Item.Batch batch : log.batchesFrom(from, most)) {
        RecordBatchHeader header = batch.header();
        all.computeIfAbsent(
                new OffsetRange(
                    header.baseOffset(), Math.max(header.baseOffset(), header.lastOffset())),
                any -> new HashMap<>())
            .put(i, batch);
      }
      finish(replicas.get(i), log);
    }
    Columns table =
        new Columns(
            "r" + "l".repeat(names.size() + 2),
            Stream.of(List.of("offsets"), names, List.of("producer", "time (UTC)"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    Set<Character> marks = new HashSet<>();
    for (OffsetRange offsets : all.keySet().stream().limit(most).toList()) {
      List<String> cells = cells(offsets, all.get(offsets));
      cells.forEach(cell -> marks.add(cell.charAt(0)));
      RecordBatchHeader header = all.get(offsets).values().iterator().next().header();
      List<String> line = new ArrayList<>(cells);
      line.add(0, offsets.first() + (offsets.count() == 1 ? "" : "-" + offsets.last()));
      line.add(
          header.producerId() < 0
              ? ""
              : header.producerId() + (header.isTransactional() ? " txn" : ""));
      line.add(
          header.maxTimestamp() < 0
              ? ""
              : Times.readable(header.maxTimestamp()).replace(" UTC", ""));
      table.add(line.toArray(String[]::new));
    }
    Page page = new Page(session.console().out(), session.paint(), session.console().printable());
    table.render(page, 0);
    for (String legend : NeighbourhoodText.legend(marks).stream().toList()) {
      page.heading(0, Style.FAINT, legend);
    }
    for (Neighbourhood.Unread unread : damage) {
      page.item(0, "! ", unread.replica() + ": " + NeighbourhoodText.damage(unread.item()));
    }
    return status();
  }

  /**
   * @param batches that have just these offsets, by the index of the replica
   */
  private List<String> cells(OffsetRange offsets, Map<Integer, Item.Batch> batches) throws NotHere {
    Neighbourhood.Row row = rowAt(offsets.first());
    boolean isSame =
        row.isSame()
            && batches.values().stream()
                    .map(
                        batch ->
                            List.of(
                                batch.header().partitionLeaderEpoch(), batch.header().producerId()))
                    .distinct()
                    .count()
                == 1;
    List<String> cells = new ArrayList<>();
    for (int i = 0; i < replicas.size(); i++) {
      Neighbourhood.Cell cell = row.cells().get(i);
      // A replica that has a record there, but not this batch, has a batch with other offsets.
      cells.add(
          batches.containsKey(i) && cell.state() != Neighbourhood.State.UNREADABLE
              ? (isSame ? "" : "X ") + content(batches.get(i))
              : String.valueOf(NeighbourhoodText.mark(cell, false)));
    }
    return cells;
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

  private Neighbourhood.Row rowAt(long offset) throws NotHere {
    session.console().interruption().check();
    Neighbourhood found = session.around(offset, 0, 0);
    session.complainOfUnread(found.failures());
    isIncomplete |= !found.failures().isEmpty();
    return found.rows().get(0);
  }

  private void finish(HeldReplica replica, LogSteps log) {
    session.complainOfUnread(log.failures());
    isIncomplete |= !log.failures().isEmpty();
    log.damageMet().forEach(item -> damage.add(new Neighbourhood.Unread(replica.broker(), item)));
    session.console().interruption().check();
  }

  private int status() {
    return isIncomplete ? SessionCommand.NOT_DONE : SessionCommand.DONE;
  }
}
