package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** A cursor on some records of one replica. Several of them are read together, in offset order. */
final class ChosenRecords {
  static final long NONE = Long.MAX_VALUE;

  final GivenReplica given;
  final RecordCursor record = RecordCursor.lenient();

  /** The offsets on the way that the files have, but that cannot be read. */
  final OffsetRanges unreadable = OffsetRanges.coveringAll(1000);

  private final LogWalk walk;
  private final LongUnaryOperator wanted;
  private final Predicate<IntactBatch> takes;
  private RecordBatchHeader batch;
  private long nextOffset;

  /** Is told each record of each replica. */
  interface Visitor {
    /**
     * @param isRepeated whether an earlier replica has had the same record
     */
    void visit(ChosenRecords at, boolean isRepeated) throws IOException;
  }

  /**
   * @param wanted gives the lowest wanted offset from an offset on, or {@link #NONE}
   * @param takes is asked of each batch with a wanted offset, also of markers
   */
  ChosenRecords(GivenReplica given, LongUnaryOperator wanted, Predicate<IntactBatch> takes) {
    this.given = given;
    this.wanted = wanted;
    this.takes = takes;
    walk = new LogWalk(given, false);
  }

  RecordBatchHeader batch() {
    return batch;
  }

  static void merge(List<ChosenRecords> replicas, Visitor visitor) throws IOException {
    List<ChosenRecords> lowest = new ArrayList<>(replicas);
    while (!lowest.isEmpty()) {
      for (ChosenRecords each : lowest) {
        each.advance();
      }
      lowest.clear();
      long offset = NONE;
      for (ChosenRecords each : replicas) {
        offset = Math.min(offset, each.offset());
      }
      for (ChosenRecords each : replicas) {
        if (offset != NONE && each.offset() == offset) {
          visitor.visit(each, each.isAmong(lowest));
          lowest.add(each);
        }
      }
    }
  }

  /** Writes each record once, and returns how many there are. */
  static long write(List<ChosenRecords> replicas, RecordSink sink, Consumer<ChosenRecords> listener)
      throws IOException {
    long[] written = {0};
    merge(
        replicas,
        (at, isRepeated) -> {
          listener.accept(at);
          if (!isRepeated) {
            sink.readFrom(at.given.topicId());
            sink.take(at.batch, at.record);
            written[0]++;
          }
          if (sink.isFull()) {
            sink.flush();
          }
        });
    sink.flush();
    return written[0];
  }

  private boolean isAmong(List<ChosenRecords> others) {
    for (ChosenRecords other : others) {
      if (record.hasSameContent(other.record)) {
        return true;
      }
    }
    return false;
  }

  private long offset() {
    return batch == null ? NONE : record.offset();
  }

  private void advance() throws IOException {
    while (batch != null || openNextBatch()) {
      while (record.next()) {
        if (wanted.applyAsLong(record.offset()) == record.offset()) {
          return;
        }
      }
      if (record.trouble() != null) {
        unreadable.add(batch.baseOffset(), batch.lastOffset());
      }
      batch = null;
    }
  }

  private boolean openNextBatch() throws IOException {
    for (long from = wanted.applyAsLong(nextOffset);
        from != NONE;
        from = wanted.applyAsLong(nextOffset)) {
      Piece piece = walk.seek(from).next();
      if (piece == null) {
        break;
      }
      nextOffset = Math.max(nextOffset, piece.lastOffset() + 1);
      if (wanted.applyAsLong(piece.firstOffset()) > piece.lastOffset()) {
        continue;
      }
      if (piece instanceof IntactBatch next && takes.test(next) && !next.header.isControl()) {
        batch = next.header;
        record.open(next.array, next.at);
        return true;
      }
      // A batch that is torn at the end of the log was never acknowledged by this replica.
      if (piece instanceof Hole hole
          && hole.lengthBytes() > 0
          && hole.firstOffset()
              < Math.max(given.replica().logEndOffset(), given.storedEndOffset())) {
        unreadable.add(hole.firstOffset(), hole.lastOffset());
      }
    }
    return false;
  }

  /** After the reading: the unreadable offsets that no other replica makes up for. */
  static List<OffsetRange> unreadableOnAll(List<ChosenRecords> replicas) {
    return replicas.stream()
        .flatMap(each -> each.unreadable.toList().stream())
        .filter(range -> replicas.stream().noneMatch(other -> other.hasIntact(range)))
        .distinct()
        .toList();
  }

  private boolean hasIntact(OffsetRange range) {
    return given.replica().covers(range.first())
        && given.replica().covers(range.last())
        && given.segments().missingIn(range.first(), range.last()).isEmpty()
        && unreadable.within(range.first(), range.last(), 1).isEmpty();
  }
}
