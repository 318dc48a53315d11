package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * Each entry of a time index names the largest timestamp of its segment up to the entry's offset;
 * the last entry of a closed segment that of the whole segment. Timestamps are those of batch
 * headers. Segments with damage are left out, and those with messages of magic 0, which have no
 * timestamp: brokers of 0.10 note times of their own there.
 *
 * <p>Kafka's dump tool compares with the records of the entry's batch only, so it does not see an
 * entry that is below an earlier timestamp.
 *
 * <p>Source: {@code TimeIndex}, {@code LogSegment.append}, {@code
 * LogSegment.onBecomeInactiveSegment}, {@code DumpLogSegments.dumpTimeIndex}, Kafka 4.4.0.
 */
public final class TimeIndexCheck implements IndexCheck {
  private static final SegmentIndex.Kind<TimeIndex> KIND =
      new SegmentIndex.Kind<>(
          LogFileName.Kind.TIME_INDEX,
          TimeIndex.ENTRY_SIZE_BYTES,
          TimeIndex::read,
          TimeIndex::decode,
          TimeIndex::entryCount,
          TimeIndex::preallocatedCount);

  private final ReplicaFindings findings;
  private final Replica replica;
  private final boolean isCleanlyStopped;

  private Path file;
  private TimeIndex index;
  private long baseOffset;
  private boolean isActive;
  private boolean endsInZeros;
  private int next;
  private long largest;
  private boolean isTold;
  private StaleEntries stale;

  public TimeIndexCheck(ReplicaFindings findings) {
    this.findings = findings;
    this.replica = findings.context().replica();
    this.isCleanlyStopped = replica.copy().wasStoppedCleanly();
  }

  @Override
  public void segment(int segment) throws IOException {
    baseOffset = replica.segments().get(segment).baseOffset();
    isActive = findings.context().isActive(segment);
    SegmentIndex<TimeIndex> opened = SegmentIndex.open(findings, segment, KIND);
    file = opened.file();
    endsInZeros = opened.endsInZeros();
    // A broker uses a damaged index too, unless log recovery builds it again.
    boolean isDamaged = endsInZeros || opened.damaged().isPresent();
    boolean isUsed =
        !isUnflushed(segment)
            || replica.copy().wasRunning()
            || (!isDamaged && replica.copy().state() != BrokerCopy.State.CRASHED);
    index = isUsed ? opened.content().or(opened::damaged).orElse(null) : null;
    next = 0;
    largest = Long.MIN_VALUE;
    isTold = false;
    stale = new StaleEntries(findings, segment);
  }

  private boolean isUnflushed(int segment) {
    return !isCleanlyStopped
        && replica.segments().get(segment).extent().nextBaseOffset()
            > replica.lastStop().recoveryPoint().orElse(0);
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    if (batch.header().magic() == 0) {
      index = null;
    }
    reach(batch.baseOffset(), batch.lastOffset(), batch.header().maxTimestamp());
  }

  @Override
  public void passed(OrdinaryBatches batches) {
    reach(batches.latestBaseOffset(), batches.latestLastOffset(), batches.largestTimestamp());
  }

  /**
   * A batch.
   *
   * @param timestamp the largest of it and of those between it and the batch told before
   */
  void reach(long batchOffset, long lastOffset, long timestamp) {
    while (index != null
        && next < index.entryCount()
        && baseOffset + index.relativeOffset(next) < batchOffset) {
      wrong("no batch holds that offset");
      next++;
    }
    largest = Math.max(largest, timestamp);
    while (index != null
        && next < index.entryCount()
        && baseOffset + index.relativeOffset(next) <= lastOffset) {
      if (index.timestamp(next) != largest) {
        wrong("the largest timestamp up to there is " + largest);
      } else {
        stale.rightEntry();
      }
      next++;
    }
  }

  @Override
  public long wantedOffset() {
    return offsetOf(next);
  }

  /** Of the segment's entries; {@code MAX_VALUE} after the last. */
  long offsetOf(int entry) {
    return index != null && entry < index.entryCount()
        ? baseOffset + index.relativeOffset(entry)
        : Long.MAX_VALUE;
  }

  @Override
  public void span(WalkedSpan span) {
    if (span.kind() != SpanKind.PREALLOCATED && span.kind() != SpanKind.OVERSIZED) {
      index = null;
    }
  }

  @Override
  public void endOfSegment(WalkedLog state) {
    endOfLog();
  }

  void endOfLog() {
    if (index == null) {
      return;
    }
    stale.end(file);
    if (next < index.entryCount()) {
      if (!isActive || isCleanlyStopped) {
        wrong("the log ends before that offset");
      }
      return;
    }
    // A broker that opens the file takes its last slot for the largest timestamp of the segment.
    long last = next == 0 || endsInZeros ? -1 : index.timestamp(next - 1);
    if (!isActive && largest > last && largest > 0) {
      next = Math.max(0, next - 1);
      wrong(
          (endsInZeros ? "the file ends in zeros, and " : "")
              + "the largest timestamp of the whole segment is "
              + largest);
    }
  }

  private void wrong(String why) {
    if (isTold) {
      return; // one finding for each file: what follows from one fault need not be listed
    }
    isTold = true;
    FindingDraft draft =
        findings
            .draft(
                FindingKind.TIME_INDEX_WRONG_ENTRY,
                "the time index of the segment at " + baseOffset + " is wrong")
            .about(baseOffset)
            .effect(
                "lookups by timestamp may miss records or begin too early, and retention.ms may delete the segment too early or too late");
    if (next < index.entryCount()) {
      TimeIndexEntry entry = index.entry(next);
      draft
          .observed(
              "entry "
                  + next
                  + " says: timestamp "
                  + entry.timestamp()
                  + " at offset "
                  + entry.offset(baseOffset)
                  + "; "
                  + why)
          .exhibit(
              file,
              (long) next * TimeIndex.ENTRY_SIZE_BYTES,
              TimeIndex.ENTRY_SIZE_BYTES,
              entry.offset(baseOffset),
              "the entry");
      stale.wrongEntry(draft, entry.offset(baseOffset), index.preallocatedCount() > 0);
    } else {
      findings.add(
          draft.observed("it has no entry; " + why).exhibit(file, 0, 0, null, "the index"));
    }
  }
}
