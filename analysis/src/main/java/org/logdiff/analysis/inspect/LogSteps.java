package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;

/**
 * Goes from one entry of a log to another. The indexes lead there; what is not on the way is not
 * read. The segments are listed once, so each command needs steps of its own.
 */
public final class LogSteps {
  private final EvidenceView view;
  private final Path place;
  private final BooleanSupplier wantsMore;
  private final Reading reading;
  private final List<Inspection.Log> logs = new ArrayList<>();
  private final StoredBatches stored;
  private final List<String> failures = new ArrayList<>();
  private final Set<Item> damageMet = new LinkedHashSet<>();

  /** The last offset that unreadable bytes may hide, by the first. */
  private final NavigableMap<Long, Long> hidden = new TreeMap<>();

  /**
   * @param place a partition directory, or one {@code .log} file
   * @param wantsMore whether to go on reading
   */
  public LogSteps(EvidenceView view, Path place, BooleanSupplier wantsMore) {
    this(view, place, wantsMore, (offset, bytes) -> {});
  }

  /** For a caller that shows the progress of a long search. */
  public LogSteps(EvidenceView view, Path place, BooleanSupplier wantsMore, Reading reading) {
    this.view = view;
    this.place = place;
    this.wantsMore = wantsMore;
    this.reading = reading;
    stored = new StoredBatches(view);
  }

  /** Receives each {@link InspectionListener#passed}. */
  public interface Reading {
    void passed(long offset, long bytes);
  }

  /** What could not be read so far. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** Bytes that could not be read, of what was read so far; some of it may lie before the place. */
  public Set<Item> damageMet() {
    return Collections.unmodifiableSet(damageMet);
  }

  /** Whether {@link #batchesFrom} has met unreadable bytes where one of these offsets would lie. */
  public boolean mayHide(long first, long last) {
    Map.Entry<Long, Long> range = hidden.floorEntry(last);
    return range != null && range.getValue() >= first;
  }

  /** The entry at an offset, be it a record or a batch without records that covers it. */
  public Optional<LogEntry> at(long offset) {
    return first(wanted(offset, offset, false, Set.of(), Optional.empty()), entry -> true);
  }

  /** Up to so many entries from an offset on, ascending. */
  public List<LogEntry> from(long offset, int most) {
    return entries(
        wanted(offset, Long.MAX_VALUE, false, Set.of(), Optional.empty()),
        entry -> entry.offset() >= offset,
        most);
  }

  /** Up to so many transaction markers and unreadable batches from an offset on, ascending. */
  public List<LogEntry> markersFrom(long offset, int most) {
    return entries(
        wanted(
            offset,
            Long.MAX_VALUE,
            false,
            Set.of(RecordKind.MARKER, RecordKind.DAMAGED),
            Optional.empty()),
        entry -> entry.offset() >= offset,
        most);
  }

  /** Up to so many batches that end at or above an offset, ascending. */
  public List<Item.Batch> batchesFrom(long offset, int most) {
    List<Item.Batch> batches = new ArrayList<>();
    run(
        wanted(offset, Long.MAX_VALUE, false, Set.of(), Optional.empty()),
        Detail.BATCHES,
        Optional.empty(),
        new BatchList(offset, batches, most));
    return batches;
  }

  /**
   * A cursor before the first record of one of {@link #batchesFrom}, which is valid until the next
   * call. Empty if the batch is too large, or cannot be read any more.
   */
  public Optional<RecordCursor> recordsOf(Item.Batch batch) {
    try {
      return batch.isOversized() ? Optional.empty() : Optional.of(stored.open(batch));
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
      return Optional.empty();
    }
  }

  /** Up to so many of a key's latest records, descending. */
  public List<LogEntry> latest(KeyFilter key, int most) {
    return entries(
        wanted(Long.MIN_VALUE, Long.MAX_VALUE, true, Set.of(), Optional.of(key)),
        LogEntry::isRecord,
        most);
  }

  /** Up to so many entries below an offset, descending. */
  public List<LogEntry> below(long offset, int most) {
    return offset == Long.MIN_VALUE
        ? List.of()
        : entries(
            wanted(Long.MIN_VALUE, offset - 1, true, Set.of(), Optional.empty()),
            entry -> entry.lastOffset() < offset,
            most);
  }

  /** The first entry from an offset on that is as late as a time. */
  public Optional<LogEntry> fromTime(long ms, long offset) {
    Selection late = Selection.ALL.between(offset, Long.MAX_VALUE).since(ms);
    return first(late, LogEntry::isRecord);
  }

  /**
   * The next record of a kind.
   *
   * @param offset it lies beyond
   * @param isBackward whether it lies below, not above
   */
  public Optional<LogEntry> record(long offset, boolean isBackward, RecordKind kind) {
    return first(beyond(offset, isBackward, Set.of(kind), Optional.empty()), LogEntry::isRecord);
  }

  /** The next record of a key. */
  public Optional<LogEntry> record(long offset, boolean isBackward, KeyFilter key) {
    return first(beyond(offset, isBackward, Set.of(), Optional.of(key)), LogEntry::isRecord);
  }

  /** The next record that meets a condition. */
  public Optional<LogEntry> record(long offset, boolean isBackward, RecordFilter filter) {
    Selection beyond = beyond(offset, isBackward, Set.of(), Optional.empty());
    return first(beyond.searching(Optional.empty(), List.of(filter)), LogEntry::isRecord);
  }

  /** The next record in whose decoded value a pattern is found. */
  public Optional<LogEntry> record(
      long offset, boolean isBackward, Pattern pattern, ValueDecoder decoder) {
    Selection beyond = beyond(offset, isBackward, Set.of(), Optional.empty());
    Gathering gathering = new Gathering(LogEntry::isRecord, 1, false);
    run(
        beyond.searching(Optional.of(pattern), List.of()),
        Detail.BATCHES_AND_RECORDS,
        Optional.of(decoder),
        gathering);
    return gathering.entries.stream().findFirst();
  }

  /**
   * Goes through the batches of a producer that reach into some offsets, without decoding them.
   *
   * @param visitor returns whether to go on
   */
  public void batchesOf(
      long producerId, long first, long last, boolean isBackward, Predicate<Item.Batch> visitor) {
    Selection own =
        Selection.ALL
            .between(first, last)
            .descending(isBackward)
            .ofProducer(OptionalLong.of(producerId));
    run(own, Detail.BATCHES, Optional.empty(), new BatchVisit(visitor));
  }

  /** The next bytes that cannot be read, or the next batch whose records cannot. */
  public Optional<Item> damage(long offset, boolean isBackward) {
    Gathering gathering = new Gathering(entry -> false, 0, true);
    run(beyond(offset, isBackward, Set.of(RecordKind.DAMAGED), Optional.empty()), gathering);
    return Optional.ofNullable(gathering.damage);
  }

  /**
   * The next offsets at which this log has no record.
   *
   * @param bounds those of the log: what lies outside of it is no gap
   */
  public Optional<Gap> gap(long offset, boolean isBackward, LogExtent bounds) {
    GapSearch search = new GapSearch(offset, isBackward, bounds);
    run(
        isBackward
            ? wanted(Long.MIN_VALUE, offset, true, Set.of(), Optional.empty())
            : wanted(offset, Long.MAX_VALUE, false, Set.of(), Optional.empty()),
        search);
    return search.result();
  }

  /** Offsets from first to last, both inclusive, without a record. */
  public record Gap(long first, long last) {}

  private static Selection beyond(
      long offset, boolean isBackward, Set<RecordKind> kinds, Optional<KeyFilter> key) {
    return isBackward
        ? wanted(Long.MIN_VALUE, offset - 1, true, kinds, key)
        : wanted(offset + 1, Long.MAX_VALUE, false, kinds, key);
  }

  private static Selection wanted(
      long first, long last, boolean isDescending, Set<RecordKind> kinds, Optional<KeyFilter> key) {
    return Selection.ALL.between(first, last).descending(isDescending).ofKinds(kinds).ofKey(key);
  }

  private Optional<LogEntry> first(Selection selection, Predicate<LogEntry> isMeant) {
    return entries(selection, isMeant, 1).stream().findFirst();
  }

  private List<LogEntry> entries(Selection selection, Predicate<LogEntry> isMeant, int most) {
    Gathering gathering = new Gathering(isMeant, most, false);
    run(selection, gathering);
    return gathering.entries;
  }

  private void run(Selection selection, InspectionListener listener) {
    run(selection, Detail.BATCHES_AND_RECORDS, Optional.empty(), listener);
  }

  private void run(
      Selection selection,
      Detail detail,
      Optional<ValueDecoder> decoder,
      InspectionListener listener) {
    Inspection.run(
        view,
        new InspectionRequest(
            List.of(place.toString()),
            selection,
            detail,
            decoder,
            true,
            false,
            false,
            false,
            Optional.empty(),
            false),
        listener,
        logs);
  }

  /** Tells batches from the entries that they head. */
  private abstract class Listening implements InspectionListener {
    private Optional<Item.Batch> heading = Optional.empty();

    abstract void entry(LogEntry entry);

    abstract void damaged(Item item);

    abstract boolean isDone();

    @Override
    public void found(Item item) {
      if (isDone()) {
        return;
      }
      switch (item) {
        case Item.Batch batch -> {
          heading = Optional.of(batch);
          if (batch.header().isEmpty() || batch.isOversized()) {
            entry(new LogEntry(batch, heading));
          }
        }
        case Item.LogRecord _ -> entry(new LogEntry(item, heading));
        case Item.BatchTrouble _ -> {
          damaged(item);
          if (!isDone()) {
            entry(new LogEntry(item, heading));
          }
        }
        case Item.Damaged _, Item.UnrecognisedBatch _ -> {
          damageMet.add(item);
          damaged(item);
        }
        default -> {}
      }
    }

    @Override
    public boolean wantsMore() {
      return !isDone() && wantsMore.getAsBoolean();
    }

    @Override
    public void passed(long offset, long bytes) {
      reading.passed(offset, bytes);
    }

    @Override
    public void failed(String complaint) {
      failures.add(complaint);
    }
  }

  private class BatchVisit extends Listening {
    private final Predicate<Item.Batch> visitor;
    private boolean isDone;

    BatchVisit(Predicate<Item.Batch> visitor) {
      this.visitor = visitor;
    }

    @Override
    public void found(Item item) {
      if (item instanceof Item.Batch batch) {
        isDone = isDone || !visitor.test(batch);
      } else {
        super.found(item);
      }
    }

    @Override
    void entry(LogEntry entry) {
      // no records are read
    }

    @Override
    void damaged(Item item) {
      // the caller asks for damageMet()
    }

    @Override
    boolean isDone() {
      return isDone;
    }
  }

  /** Collects batches, and notes the offsets between those that have damage between them. */
  private final class BatchList extends BatchVisit {
    private long nextOffset;
    private boolean isBehindDamage;

    BatchList(long offset, List<Item.Batch> batches, int most) {
      super(batch -> batches.add(batch) && batches.size() < most);
      nextOffset = offset;
    }

    @Override
    public void found(Item item) {
      if (item instanceof Item.Batch batch) {
        endDamage(batch.header().baseOffset());
      }
      super.found(item);
    }

    /** A batch that ends below the wanted offset is only passed. */
    @Override
    public void passed(long offset, long bytes) {
      endDamage(offset);
      nextOffset = Math.max(nextOffset, offset + 1);
      super.passed(offset, bytes);
    }

    @Override
    void damaged(Item item) {
      isBehindDamage = true;
      hidden.put(nextOffset, Long.MAX_VALUE);
    }

    private void endDamage(long offset) {
      if (isBehindDamage && offset > nextOffset) {
        hidden.put(nextOffset, offset - 1);
      } else if (isBehindDamage) {
        hidden.remove(nextOffset);
      }
      isBehindDamage = false;
    }
  }

  private final class Gathering extends Listening {
    private final List<LogEntry> entries = new ArrayList<>();
    private final Predicate<LogEntry> isMeant;
    private final int most;
    private final boolean seeksDamage;
    private Item damage;

    Gathering(Predicate<LogEntry> isMeant, int most, boolean seeksDamage) {
      this.isMeant = isMeant;
      this.most = most;
      this.seeksDamage = seeksDamage;
    }

    @Override
    void entry(LogEntry entry) {
      if (isMeant.test(entry)) {
        entries.add(entry);
      }
    }

    @Override
    void damaged(Item item) {
      damage = damage == null ? item : damage;
    }

    @Override
    boolean isDone() {
      return seeksDamage ? damage != null : entries.size() >= most;
    }
  }

  /** Follows the records until one is not beside the one before. */
  private final class GapSearch extends Listening {
    private final boolean isBackward;
    private final LogExtent bounds;
    private long next;
    private Gap gap;

    GapSearch(long offset, boolean isBackward, LogExtent bounds) {
      this.isBackward = isBackward;
      this.bounds = bounds;
      this.next =
          isBackward
              ? Math.min(offset - 1, bounds.endOffset() - 1)
              : Math.max(offset + 1, bounds.startOffset());
    }

    @Override
    void entry(LogEntry entry) {
      if (!entry.isRecord() || !bounds.covers(entry.offset())) {
        return;
      }
      if (isBackward && entry.offset() <= next) {
        gap = entry.offset() < next ? new Gap(entry.offset() + 1, next) : null;
        next = entry.offset() - 1;
      } else if (!isBackward && entry.offset() >= next) {
        gap = entry.offset() > next ? new Gap(next, entry.offset() - 1) : null;
        next = entry.offset() + 1;
      }
    }

    @Override
    void damaged(Item item) {
      // what it hides counts as a gap: no record can be read there
    }

    @Override
    boolean isDone() {
      return gap != null;
    }

    /** What lies between the outermost record and the log's end is a gap too. */
    Optional<Gap> result() {
      if (gap != null || !wantsMore.getAsBoolean()) {
        return Optional.ofNullable(gap);
      }
      if (isBackward) {
        return next >= bounds.startOffset()
            ? Optional.of(new Gap(bounds.startOffset(), next))
            : Optional.empty();
      }
      return next < bounds.endOffset()
          ? Optional.of(new Gap(next, bounds.endOffset() - 1))
          : Optional.empty();
    }
  }
}
