package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * One way through the log of an export. Each thread copies the next few batches from the walk,
 * decodes them into a sink of its own, and flushes that when its turn has come.
 */
final class ExportPass {
  private static final int PART_BYTES = 256 << 10;

  /** Of offsets that are refused for one reason; the last range covers all further ones. */
  private static final int REFUSED_RANGES = 100_000;

  /** Which records go to the sinks. */
  interface Choice {
    /** Asked of each data batch, by one thread at a time and in the order of the offsets. */
    boolean takes(RecordBatchHeader batch) throws IOException;

    /** Asked by all threads at once. */
    boolean takes(RecordCursor record) throws IOException;
  }

  private final GivenReplica given;
  private final long firstOffset;
  private final long lastOffset;
  private final Choice choice;
  private final LogWalk walk;
  private final List<Long> repairedMarkers = new ArrayList<>();
  private final Turns turns = new Turns();
  private long parts;
  private boolean isWalked;
  private boolean isStopped;

  // Only the thread whose turn it is changes these.
  private final List<Hole> holes = new ArrayList<>();
  private final Map<String, OffsetRanges> refused = new LinkedHashMap<>();
  private long written;
  private long firstWritten;
  private long lastWritten;

  ExportPass(GivenReplica given, long firstOffset, long lastOffset, Choice choice) {
    this.given = given;
    this.firstOffset = firstOffset;
    this.lastOffset = lastOffset;
    this.choice = choice;
    walk = new LogWalk(given, false).skipTo(firstOffset);
  }

  /** With fewer threads if the sink cannot be shared. */
  void run(RecordSink sink, int threads) throws IOException {
    List<WorkThreads.Worker> workers = new ArrayList<>(List.of(new Reader(sink)));
    for (int i = 1; i < threads; i++) {
      sink.another().map(Reader::new).ifPresent(workers::add);
    }
    WorkThreads.run(workers);
  }

  LogWalk walk() {
    return walk;
  }

  /** The last offset that the sink has asked for, which is less if its reader has had enough. */
  long lastAskedOffset() {
    return isStopped ? Math.min(lastOffset, walk.dueOffset() - 1) : lastOffset;
  }

  List<Long> repairedMarkers() {
    return repairedMarkers;
  }

  List<Hole> holes() {
    return holes;
  }

  long written() {
    return written;
  }

  Optional<OffsetRange> writtenOffsets() {
    return written == 0
        ? Optional.empty()
        : Optional.of(new OffsetRange(firstWritten, lastWritten));
  }

  /** By the reason. */
  Map<String, List<OffsetRange>> refused() {
    Map<String, List<OffsetRange>> refusals = new LinkedHashMap<>();
    refused.forEach((why, offsets) -> refusals.put(why, offsets.toList()));
    return refusals;
  }

  /** A batch at a place of a reader's array, and where it is in its file. */
  private record Copy(RecordBatchHeader header, int at, long position) {}

  private final class Reader implements WorkThreads.Worker {
    private final RecordSink sink;
    private final RecordCursor usualRecords = new RecordCursor();
    private final List<Copy> copies = new ArrayList<>();
    private final byte[] array = new byte[2 * PART_BYTES];
    private long part;
    private boolean isInTurn;

    /** What follows the copies. */
    private Hole hole;

    private long taken;
    private long firstTaken;
    private long lastTaken;

    Reader(RecordSink sink) {
      this.sink = sink;
    }

    @Override
    public void work() throws IOException {
      boolean isDone = false;
      try {
        while (takePart() && readCopies() && deliver()) {
          turns.pass();
        }
        isDone = true;
      } finally {
        if (!isDone) {
          awaitTurn(); // what came before the failure is written
          turns.breakOff();
        }
      }
    }

    /** False if there is none. */
    private boolean takePart() throws IOException {
      synchronized (walk) {
        if (isWalked) {
          return false;
        }
        part = parts++;
        isInTurn = false;
        hole = null;
        isWalked = true; // and so it stays if reading fails
        int length = 0;
        while (length < PART_BYTES && hole == null) {
          isStopped = !sink.wantsMore();
          Piece piece = isStopped ? null : walk.next();
          if (piece == null || piece.firstOffset() > lastOffset) {
            return true;
          }
          if (piece instanceof Hole found) {
            hole = Math.max(found.firstOffset(), found.lastOffset()) >= firstOffset ? found : null;
          } else if (piece instanceof IntactBatch batch && isTaken(batch)) {
            if (batch.header.sizeBytes() <= PART_BYTES) {
              int size = batch.header.sizeBytes();
              System.arraycopy(batch.array, batch.at, array, length, size);
              copies.add(new Copy(batch.header, length, walk.position()));
              length += size;
            } else if (!readCopies()
                || !read(batch.header, batch.array, batch.at, walk.position())) {
              return false;
            }
          }
        }
        isWalked = false;
        return true;
      }
    }

    private boolean isTaken(IntactBatch batch) throws IOException {
      if (batch.isRepaired) {
        repairedMarkers.add(batch.firstOffset());
        return false;
      }
      return batch.lastOffset() >= firstOffset
          && !batch.header.isControl()
          && choice.takes(batch.header);
    }

    private boolean readCopies() throws IOException {
      for (Copy copy : copies) {
        if (!read(copy.header(), array, copy.at(), copy.position())) {
          return false;
        }
      }
      copies.clear();
      return true;
    }

    /** False if an earlier part has failed. */
    private boolean read(RecordBatchHeader batch, byte[] bytes, int at, long position)
        throws IOException {
      long dueOffset = batch.baseOffset();
      // A cursor keeps its last batch from being collected.
      RecordCursor records = bytes == array ? usualRecords : new RecordCursor();
      if (!records.open(bytes, at) && FormatLimits.excess(records.trouble()).isPresent()) {
        if (!awaitTurn()) {
          return false;
        }
        records = RecordCursor.lenient();
        records.open(bytes, at);
      }
      while (records.next()) {
        dueOffset = records.offset() + 1;
        if (choice.takes(records) && !write(batch, records)) {
          return false;
        }
      }
      if (records.trouble() == null) {
        return true;
      }
      Segment segment = given.replica().segments().get(given.replica().segmentOf(dueOffset));
      return awaitTurn()
          && holes.add(
              new Hole(
                  LogWalk.isDamage(batch, records.trouble())
                      ? Hole.Kind.DAMAGED
                      : Hole.Kind.NOT_READ,
                  dueOffset,
                  batch.lastOffset(),
                  true,
                  false,
                  segment.log().path(),
                  position,
                  batch.sizeBytes(),
                  "the records cannot be decoded: "
                      + FormatLimits.excess(records.trouble()).orElse(records.trouble())));
    }

    private boolean write(RecordBatchHeader batch, RecordCursor records) {
      if (RecordSink.isLarge(records) && !awaitTurn()) {
        return false;
      }
      String refusal = sink.take(batch, records);
      if (refusal == null) {
        firstTaken = taken++ == 0 ? records.offset() : firstTaken;
        lastTaken = records.offset();
      } else if (awaitTurn()) {
        refused
            .computeIfAbsent(refusal, why -> OffsetRanges.coveringAll(REFUSED_RANGES))
            .add(records.offset(), records.offset());
      }
      return !sink.isFull() || flush();
    }

    private boolean deliver() {
      if (!flush()) {
        return false;
      }
      if (hole != null) {
        holes.add(hole);
      }
      firstWritten = written == 0 ? firstTaken : firstWritten;
      lastWritten = taken == 0 ? lastWritten : lastTaken;
      written += taken;
      taken = 0;
      return true;
    }

    private boolean flush() {
      if (awaitTurn()) {
        sink.flush();
      }
      return isInTurn;
    }

    private boolean awaitTurn() {
      isInTurn = isInTurn || turns.await(part);
      return isInTurn;
    }
  }
}
