package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * Each entry of an offset index points at the start of a batch that does not begin above the
 * entry's offset: a reader that starts there misses nothing.
 *
 * <p>Kafka's dump tool asks more: that the entry's offset is the last one of that batch. So it is
 * if a batch was appended alone; older brokers note the last offset of all that was appended at
 * once, which may lie further on, and a cleaner the last one that it kept, which may lie before.
 * Both are right for readers.
 *
 * <p>The entries of an active segment may be stale after a truncation unless the broker stopped in
 * order; then only those in order are held against the log.
 *
 * <p>Source: {@code OffsetIndex.lookup}, {@code LogSegment.append}, {@code
 * DumpLogSegments.dumpIndex}, Kafka 4.4.0.
 */
public final class OffsetIndexCheck implements IndexCheck {
  private static final SegmentIndex.Kind<OffsetIndex> KIND =
      new SegmentIndex.Kind<>(
          LogFileName.Kind.OFFSET_INDEX,
          OffsetIndex.ENTRY_SIZE_BYTES,
          OffsetIndex::read,
          OffsetIndex::decode,
          OffsetIndex::entryCount,
          OffsetIndex::preallocatedCount);

  private final ReplicaFindings findings;
  private final Replica replica;
  private final boolean isCleanlyStopped;

  private Path log;
  private Path file;
  private OffsetIndex index;

  /** The numbers of the entries, in the order of the positions that they point at. */
  private int[] entries = {};

  private long baseOffset;
  private int next;
  private boolean isActive;
  private boolean isAfterDamage;
  private int wrong;

  private StaleEntries stale;

  public OffsetIndexCheck(ReplicaFindings findings) {
    this.findings = findings;
    this.replica = findings.context().replica();
    this.isCleanlyStopped = replica.copy().wasStoppedCleanly();
  }

  @Override
  public void segment(int segment) throws IOException {
    stale = new StaleEntries(findings, segment);
    baseOffset = replica.segments().get(segment).baseOffset();
    log = replica.segments().get(segment).log().path();
    isActive = findings.context().isActive(segment);
    SegmentIndex<OffsetIndex> opened = SegmentIndex.open(findings, segment, KIND);
    file = opened.file();
    // A broker does not check the order of the entries, and fetches through a damaged index too.
    index = opened.content().or(opened::damaged).orElse(null);
    entries = IntStream.range(0, index == null ? 0 : index.entryCount()).toArray();
    if (opened.damaged().isPresent()) {
      entries =
          IntStream.of(entries)
              .boxed()
              // A fetch that begins at position 0, as a zeroed entry says, misses nothing.
              .filter(number -> index.position(number) != 0)
              .sorted(Comparator.comparingInt(number -> index.position(number)))
              .mapToInt(Integer::intValue)
              .toArray();
    }
    next = 0;
    wrong = 0;
    isAfterDamage = false;
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    reach(batch.position(), batch.baseOffset());
  }

  @Override
  public void passed(OrdinaryBatches batches) {
    reach(batches.latestPosition(), batches.latestBaseOffset());
  }

  @Override
  public long wantedPosition() {
    return positionOf(next);
  }

  /** Of the segment's entries by ascending position; {@code MAX_VALUE} after the last. */
  long positionOf(int entry) {
    return entry < entries.length ? index.position(entries[entry]) : Long.MAX_VALUE;
  }

  @Override
  public void span(WalkedSpan span) {
    if (span.kind() == SpanKind.DAMAGED || span.kind() == SpanKind.UNRECOGNISED) {
      skipTo(span.position() + span.length());
      isAfterDamage = true;
    }
  }

  /** A batch. Those that no entry points at or before may be left out. */
  void reach(long position, long batchOffset) {
    while (isBelow(position)) {
      if (!isAfterDamage) {
        wrong("no batch starts there");
      }
      next++;
    }
    isAfterDamage = false;
    if (next < entries.length && index.position(entries[next]) == position) {
      if (baseOffset + index.relativeOffset(entries[next]) < batchOffset) {
        wrong("the batch there begins at " + batchOffset + ", above the entry's offset");
      } else {
        stale.rightEntry();
      }
      next++;
    }
  }

  private boolean isBelow(long position) {
    return next < entries.length && index.position(entries[next]) < position;
  }

  private void skipTo(long position) {
    while (isBelow(position)) {
      next++;
    }
  }

  @Override
  public void endOfSegment(WalkedLog state) {
    endBefore(state.nextOffset());
  }

  /** What lies behind the log's end is told of the log if offset and position both do. */
  void endBefore(long nextOffset) {
    for (; next < entries.length && !isAfterDamage; next++) {
      boolean isBeyond = baseOffset + index.relativeOffset(entries[next]) >= nextOffset;
      if (!isBeyond || isActive && isCleanlyStopped) {
        wrong("the log ends before that position");
      }
    }
    stale.end(file);
  }

  private void wrong(String why) {
    if (wrong++ > 0) {
      return; // one finding for each file: what follows from one fault need not be listed
    }
    OffsetIndexEntry entry = index.entry(entries[next]);
    FindingDraft draft =
        findings
            .draft(
                FindingKind.OFFSET_INDEX_WRONG_ENTRY,
                "the offset index of the segment at " + baseOffset + " points at the wrong place")
            .at(entry.offset(baseOffset))
            .observed(
                "entry "
                    + entries[next]
                    + " says: offset "
                    + entry.offset(baseOffset)
                    + " at position "
                    + replica.originalPosition(log, entry.position())
                    + "; "
                    + why)
            .effect(
                "fetches from these offsets fail or miss records; "
                    + AtStart.OVERLOOKS_INDEX_ENTRY.words())
            .exhibit(
                file,
                (long) entries[next] * OffsetIndex.ENTRY_SIZE_BYTES,
                OffsetIndex.ENTRY_SIZE_BYTES,
                entry.offset(baseOffset),
                "the entry");
    stale.wrongEntry(draft, entry.offset(baseOffset), index.preallocatedCount() > 0);
  }
}
