package org.logdiff.analysis.inspect.browse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * How the transaction of a batch ended, by the next marker of its producer. It reads headers ahead
 * of what is shown, only as far as that marker, and remembers the markers that it passes, so that a
 * log is read once in either direction.
 */
public final class TransactionOutcomes {
  private static final int MOST_MARKERS = 500_000;

  /** As this replica's log shows it. */
  public enum Outcome {
    COMMITTED,
    ABORTED,
    OPEN,
    /** Damage may hide the marker, or the rest of the log is not there. */
    UNKNOWN
  }

  private record Place(int segment, long position) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      return segment != other.segment
          ? Integer.compare(segment, other.segment)
          : Long.compare(position, other.position);
    }
  }

  private record Marker(Place place, long offset, Outcome outcome) {}

  /** An outcome that holds for a producer's batches from one offset up to another. */
  private record Answer(long fromOffset, long toOffset, Outcome outcome) {}

  private final EvidenceView view;
  private final BooleanSupplier wantsMore;
  private final int mostMarkers;
  private LongConsumer onRead = bytes -> {};
  private final SegmentCursor cursor = SegmentCursor.ofHeaders();
  private final Map<Long, NavigableMap<Long, Marker>> markers = new HashMap<>();
  private final Map<Long, Answer> answers = new HashMap<>();

  private final NavigableSet<Place> damage = new TreeSet<>();

  private List<Path> segments = List.of();
  private boolean isWholeLog;
  private Path file;
  private int segment;
  private int remembered;

  /** All markers between these places are remembered. */
  private Place from;

  private Place to;

  /**
   * @param wantsMore says no when the user has interrupted
   */
  public TransactionOutcomes(EvidenceView view, BooleanSupplier wantsMore) {
    this(view, wantsMore, MOST_MARKERS);
  }

  /**
   * @param onRead is told the bytes that are passed, since an open transaction leads to the log's
   *     end
   */
  public TransactionOutcomes(EvidenceView view, BooleanSupplier wantsMore, LongConsumer onRead) {
    this(view, wantsMore);
    this.onRead = onRead;
  }

  TransactionOutcomes(EvidenceView view, BooleanSupplier wantsMore, int mostMarkers) {
    this.view = view;
    this.wantsMore = wantsMore;
    this.mostMarkers = mostMarkers;
  }

  public EvidenceView view() {
    return view;
  }

  /** Empty for a batch that is not data of a transaction. */
  public Optional<Outcome> of(Path log, long position, RecordBatchHeader batch) {
    if (!batch.isTransactional() || batch.isControl()) {
      return Optional.empty();
    }
    try {
      turnTo(log);
      Answer answer = answers.get(batch.producerId());
      if (answer == null
          || batch.baseOffset() < answer.fromOffset()
          || batch.baseOffset() > answer.toOffset()) {
        answer = search(new Place(segment, position), batch.producerId(), batch.baseOffset());
        answers.put(batch.producerId(), answer);
      }
      return Optional.of(answer.outcome());
    } catch (IOException e) {
      from = null; // a broker has deleted a segment, or it may not be read
      return Optional.of(Outcome.UNKNOWN);
    }
  }

  private void turnTo(Path log) throws IOException {
    if (log.equals(file)) {
      return;
    }
    Path absolute = log.toAbsolutePath().normalize();
    if (!segments.contains(absolute)) {
      List<Path> listed =
          PartitionDirectory.list(view, absolute.getParent())
              .filter(directory -> directory.name().isPresent())
              .stream()
              .flatMap(directory -> directory.segments().stream())
              .map(files -> files.log().path())
              .toList();
      isWholeLog = listed.contains(absolute);
      segments = isWholeLog ? listed : List.of(absolute);
      answers.clear();
      from = null;
    }
    file = log;
    segment = segments.indexOf(absolute);
  }

  private Answer search(Place batch, long producerId, long offset) throws IOException {
    if (from == null || to.compareTo(batch) < 0 || remembered >= mostMarkers) {
      markers.clear();
      damage.clear();
      remembered = 0;
      from = batch;
      to = batch;
    } else if (batch.compareTo(from) < 0) {
      read(batch, from, -1);
      from = batch;
    }
    Marker marker = next(producerId, offset);
    if (marker == null) {
      to = read(to, new Place(segments.size(), 0), producerId);
      marker = next(producerId, offset);
    }
    Place hidden = damage.higher(batch);
    if (hidden != null && (marker == null || hidden.compareTo(marker.place()) < 0)) {
      return new Answer(offset, offset, Outcome.UNKNOWN);
    }
    if (marker != null) {
      return new Answer(offset, marker.offset(), marker.outcome());
    }
    return new Answer(
        offset,
        Long.MAX_VALUE,
        isWholeLog && to.segment() == segments.size() ? Outcome.OPEN : Outcome.UNKNOWN);
  }

  /** Null if none is remembered. */
  private Marker next(long producerId, long offset) {
    Map.Entry<Long, Marker> next =
        markers.getOrDefault(producerId, Collections.emptyNavigableMap()).higherEntry(offset);
    return next == null ? null : next.getValue();
  }

  /** Reads up to a place or to a marker of a producer, and returns where it has stopped. */
  private Place read(Place start, Place end, long producerId) throws IOException {
    for (int s = start.segment(); s < segments.size() && s <= end.segment(); s++) {
      try (ReadOnlyFile log = view.open(segments.get(s))) {
        long base =
            LogFileName.parse(log.path().getFileName().toString()).offset().orElse(Long.MIN_VALUE);
        long first = s == start.segment() ? start.position() : 0;
        cursor.open(log, base, first, s == end.segment() ? end.position() : log.sizeBytes(), base);
        while (cursor.next() != null) {
          onRead.accept(cursor.length());
          if (take(s, producerId) || !wantsMore.getAsBoolean()) {
            return new Place(s, cursor.position() + cursor.length());
          }
        }
      }
    }
    return end;
  }

  /** Whether the span is a marker of the producer that is sought. */
  private boolean take(int in, long sought) {
    if (cursor.kind() == SpanKind.DAMAGED || cursor.kind() == SpanKind.UNRECOGNISED) {
      damage.add(new Place(in, cursor.position()));
    }
    if (cursor.kind() != SpanKind.BATCH || !cursor.isControl()) {
      return false;
    }
    ProducerEvent.Kind kind = ProducerEvents.kindOf(cursor);
    boolean isSought = kind.isEnd() && cursor.producerId() == sought;
    // Once memory is full only the answer is kept, and the next search begins anew.
    if (isSought || (kind.isEnd() && (remembered < mostMarkers || sought < 0))) {
      remembered++;
      markers
          .computeIfAbsent(cursor.producerId(), id -> new TreeMap<>())
          .put(
              cursor.baseOffset(),
              new Marker(
                  new Place(in, cursor.position()),
                  cursor.baseOffset(),
                  kind == ProducerEvent.Kind.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED));
    }
    return isSought;
  }
}
