package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.format.disk.EvidenceView;

/**
 * What all replicas of a partition have around an offset, row by row of the same offsets. Each log
 * is read from its index on, and no further than the rows go.
 *
 * @param replicas names, in the order of the cells
 * @param damage what cannot be read within the rows
 * @param failures what was asked for and could not be read
 */
public record Neighbourhood(
    long offset,
    List<String> replicas,
    List<Row> rows,
    List<Unread> damage,
    List<String> failures) {
  public Neighbourhood {
    replicas = List.copyOf(replicas);
    rows = List.copyOf(rows);
    damage = List.copyOf(damage);
    failures = List.copyOf(failures);
  }

  /** Damaged bytes of a replica. */
  public record Unread(String replica, Item item) {}

  /** Where a replica's log lies. */
  public record Place(String name, Path directory, OptionalLong storedLogStart) {}

  /** What a replica has at a row's offsets. */
  public enum State {
    /** A record, or a batch without any. */
    PRESENT,
    /** No record: removed, or never received. */
    ABSENT,
    /** Damaged bytes lie there. */
    UNREADABLE,
    /** Below the log start. */
    BELOW_START,
    /** At or past the log end. */
    PAST_END
  }

  /**
   * What one replica has.
   *
   * @param entry empty unless it is present
   */
  public record Cell(State state, Optional<LogEntry> entry) {}

  /**
   * Offsets at which each replica has one thing.
   *
   * @param isSame whether all records there say the same
   */
  public record Row(long first, long last, List<Cell> cells, boolean isSame) {
    public Row {
      cells = List.copyOf(cells);
    }

    public boolean contains(long offset) {
      return first <= offset && offset <= last;
    }
  }

  /**
   * Looks around an offset.
   *
   * @param before rows of offsets below it at which any replica has something
   * @param after rows above it
   * @param wantsMore whether to go on reading
   */
  public static Neighbourhood of(
      EvidenceView view,
      long offset,
      List<Place> places,
      int before,
      int after,
      BooleanSupplier wantsMore) {
    List<Side> sides = new ArrayList<>();
    Set<String> failures = new LinkedHashSet<>();
    for (Place place : places) {
      try {
        sides.add(Side.read(view, place, offset, before, after + 1, wantsMore, failures));
      } catch (IOException e) {
        failures.add(place.directory() + ": " + Unreadable.why(e));
        sides.add(Side.unread(place));
      }
    }
    List<Row> rows = rows(offset, sides, before, after);
    List<Unread> damage = new ArrayList<>();
    for (Side side : sides) {
      side.damage.forEach(item -> damage.add(new Unread(side.place.name(), item)));
    }
    return new Neighbourhood(
        offset,
        sides.stream().map(side -> side.place.name()).toList(),
        rows,
        damage,
        List.copyOf(failures));
  }

  private static List<Row> rows(long offset, List<Side> sides, int before, int after) {
    TreeSet<Long> offsets = new TreeSet<>();
    sides.forEach(side -> side.entries.forEach(entry -> offsets.add(entry.offset())));
    List<Long> shown =
        new ArrayList<>(
            offsets.headSet(offset, false).descendingSet().stream().limit(before).toList());
    shown.add(offset);
    shown.addAll(offsets.tailSet(offset, false).stream().limit(after).toList());
    shown.sort(Comparator.naturalOrder());
    List<Row> rows = new ArrayList<>();
    for (long each : shown) {
      if (!rows.isEmpty() && rows.get(rows.size() - 1).last() + 1 < each) {
        rows.addAll(between(rows.get(rows.size() - 1).last() + 1, each - 1, sides));
      }
      rows.add(row(each, each, sides));
    }
    return rows;
  }

  /** Where no entry begins there may be gaps, batches without records, and logs' ends. */
  private static List<Row> between(long first, long last, List<Side> sides) {
    TreeSet<Long> starts = new TreeSet<>(List.of(first));
    for (Side side : sides) {
      side.entries.forEach(entry -> starts.add(entry.lastOffset() + 1));
      side.extent.ifPresent(
          extent -> starts.addAll(List.of(extent.startOffset(), extent.endOffset())));
    }
    List<Row> rows = new ArrayList<>();
    List<Long> inside = new ArrayList<>(starts.subSet(first, true, last, true));
    for (int i = 0; i < inside.size(); i++) {
      rows.add(row(inside.get(i), i + 1 < inside.size() ? inside.get(i + 1) - 1 : last, sides));
    }
    return rows;
  }

  private static Row row(long first, long last, List<Side> sides) {
    List<Cell> cells = sides.stream().map(side -> side.cell(first)).toList();
    List<LogEntry> records =
        cells.stream().flatMap(cell -> cell.entry().stream()).filter(LogEntry::isRecord).toList();
    boolean isSame =
        records.stream()
            .allMatch(entry ->
                ((Item.LogRecord) entry.item())
                    .record()
                    .equals(((Item.LogRecord) records.get(0).item()).record()));
    return new Row(first, last, cells, isSame);
  }

  /**
   * One replica's part of it, ascending.
   *
   * @param extent from where to where it goes; empty if nobody can tell
   */
  private record Side(
      Place place,
      Optional<LogExtent> extent,
      List<LogEntry> entries,
      boolean reachesStart,
      List<Item> damage) {
    static Side unread(Place place) {
      return new Side(place, Optional.empty(), List.of(), true, List.of());
    }

    static Side read(
        EvidenceView view,
        Place place,
        long offset,
        int before,
        int after,
        BooleanSupplier wantsMore,
        Set<String> failures)
        throws IOException {
      Optional<LogExtent> extent = LogExtent.of(view, place.directory(), place.storedLogStart());
      LogSteps steps = new LogSteps(view, place.directory(), wantsMore);
      List<LogEntry> entries = new ArrayList<>();
      steps.at(offset).filter(entry -> entry.offset() < offset).ifPresent(entries::add);
      List<LogEntry> below = steps.below(offset, before);
      entries.addAll(below);
      entries.addAll(steps.from(offset, after));
      entries.sort(Comparator.comparingLong(LogEntry::offset));
      failures.addAll(steps.failures());
      if (extent.isEmpty() && steps.failures().isEmpty()) {
        extent = Optional.of(new LogExtent(0, 0)); // without a segment, as a new replica
      }
      Side all = new Side(place, extent, entries, below.size() < before, List.of());
      return new Side(
          place,
          extent,
          entries,
          all.reachesStart,
          steps.damageMet().stream().filter(item -> all.isWithin(item)).toList());
    }

    /** Whether bytes lie beside some entry: those before the first one may be far away. */
    private boolean isWithin(Item item) {
      return reachesStart || before(item).isPresent();
    }

    private Optional<LogEntry> before(Item item) {
      return entries.stream()
          .filter(entry ->
              compare(entry.file(), item.file()) < 0
                  || entry.file().equals(item.file()) && entry.position() < position(item))
          .reduce((a, b) -> b);
    }

    private static int compare(Path a, Path b) {
      return a.getFileName().toString().compareTo(b.getFileName().toString());
    }

    private static long position(Item item) {
      return item instanceof Item.Damaged damaged
          ? damaged.damage().position()
          : ((Item.UnrecognisedBatch) item).position();
    }

    Cell cell(long offset) {
      Optional<LogEntry> covering =
          entries.stream()
              .filter(entry -> entry.offset() <= offset && offset <= entry.lastOffset())
              .findFirst();
      if (extent.isEmpty()) {
        return new Cell(State.UNREADABLE, covering);
      } else if (offset < extent.get().startOffset()) {
        return new Cell(State.BELOW_START, covering);
      } else if (covering.isPresent()) {
        boolean isRead = covering.get().kind() != RecordKind.DAMAGED;
        return new Cell(isRead ? State.PRESENT : State.UNREADABLE, covering);
      } else if (isHidden(offset)) {
        return new Cell(State.UNREADABLE, covering);
      }
      return new Cell(
          offset >= extent.get().endOffset() ? State.PAST_END : State.ABSENT, Optional.empty());
    }

    private boolean isHidden(long offset) {
      return damage.stream()
          .anyMatch(item -> {
            long low = before(item).map(LogEntry::lastOffset).orElse(Long.MIN_VALUE);
            long high =
                entries.stream()
                    .mapToLong(LogEntry::offset)
                    .filter(o -> o > low)
                    .min()
                    .orElse(Long.MAX_VALUE);
            return low < offset && offset < high;
          });
    }
  }
}
