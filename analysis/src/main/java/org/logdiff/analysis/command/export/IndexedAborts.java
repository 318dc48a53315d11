package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * What a replica's transaction indexes say, also those whose segment is missing. They have no
 * checksum, so an entry counts only if it fits its file and its neighbours, and a file proves that
 * a transaction was not aborted only if all its entries do.
 */
public final class IndexedAborts {
  private static final int CHUNK_BYTES = TransactionIndex.ENTRY_SIZE_BYTES << 12;

  /** Has the ABORTs of all producers. */
  private static final long ANY_PRODUCER = -1;

  private final EvidenceView view;
  private final ProducerRanges ranges = new ProducerRanges();
  private final Set<Long> whole = new HashSet<>();

  private final List<AbortedTxn> begunEarlier = new ArrayList<>();
  private long firstSegmentOffset;

  /** Zeros read as an ABORT at offset 0, which can end nothing. */
  private long lastOffset;

  /** Without any. */
  IndexedAborts(EvidenceView view) {
    this.view = view;
  }

  IndexedAborts(
      Replica replica,
      PartitionDirectory directory,
      List<SegmentFiles> deleted,
      List<NotExamined> notes)
      throws IOException {
    view = replica.view();
    firstSegmentOffset = replica.segments().get(0).baseOffset();
    NavigableMap<Long, Optional<LogFile>> files = new TreeMap<>();
    SegmentsAtStart.of(directory)
        .segments()
        .forEach(segment -> files.put(segment.baseOffset(), segment.transactionIndex()));
    deleted.forEach(segment -> files.put(segment.baseOffset(), segment.transactionIndex()));
    for (LogFile orphan : directory.orphanIndexes()) {
      if (orphan.name().kind() == LogFileName.Kind.TRANSACTION_INDEX) {
        files.putIfAbsent(orphan.name().offset().orElseThrow(), Optional.of(orphan));
      }
    }
    for (long base : files.keySet()) {
      if (files.get(base).isEmpty()) {
        continue;
      }
      LogFile file = files.get(base).get();
      Long next = files.higherKey(base);
      String name = file.path().getFileName().toString();
      try {
        if (!read(file, base, next == null ? base + Integer.MAX_VALUE : next - 1)) {
          notes.add(
              new NotExamined(
                  replica.name(), name, "damaged; it proves no transaction committed", false));
        } else if (file.sizeBytes() > 0) {
          whole.add(base);
        }
      } catch (IOException e) {
        notes.add(new NotExamined(replica.name(), name, Unreadable.why(e), true));
      }
    }
  }

  /** Whether all entries fit a segment of these offsets. */
  private boolean read(LogFile index, long baseOffset, long highestOffset) throws IOException {
    long taken = 0;
    try (ReadOnlyFile file = view.open(index.path())) {
      for (long position = 0; position < file.sizeBytes(); position += CHUNK_BYTES) {
        byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, file.sizeBytes() - position)];
        file.readFully(chunk, 0, chunk.length, position);
        for (AbortedTxn entry : TransactionIndex.decode(chunk).value().orElseThrow().entries()) {
          if (entry.producerId() >= 0
              && 0 <= entry.firstOffset()
              && entry.firstOffset() <= entry.lastOffset()
              && Math.max(baseOffset, lastOffset + 1) <= entry.lastOffset()
              && entry.lastOffset() <= highestOffset) {
            lastOffset = entry.lastOffset();
            ranges.add(entry.producerId(), entry.firstOffset(), lastOffset);
            ranges.add(ANY_PRODUCER, lastOffset, lastOffset);
            if (entry.firstOffset() < firstSegmentOffset && firstSegmentOffset <= lastOffset) {
              begunEarlier.add(entry);
            }
            taken++;
          }
        }
      }
      return taken * TransactionIndex.ENTRY_SIZE_BYTES == file.sizeBytes();
    }
  }

  /**
   * From its first offset to its ABORT, the first aborted transaction that ends above an offset.
   */
  Optional<OffsetRange> next(long producerId, long offset) {
    return ranges.reaching(producerId, offset + 1);
  }

  /** The aborted transactions that began before the first segment, in the order of their ABORTs. */
  public List<AbortedTxn> begunEarlier() {
    return begunEarlier;
  }

  boolean hasMarkerAt(long offset) {
    return ranges.has(ANY_PRODUCER, offset);
  }

  boolean hasMarkerIn(long first, long last) {
    return ranges.reaching(ANY_PRODUCER, first).filter(at -> at.last() <= last).isPresent();
  }

  /** That a segment has no entries proves nothing: its file may be lost or left out of a copy. */
  boolean isWhole(long baseOffset) {
    return whole.contains(baseOffset);
  }
}
