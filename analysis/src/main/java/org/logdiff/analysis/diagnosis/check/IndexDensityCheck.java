package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.check.core.IndexCheck;
import org.logdiff.analysis.diagnosis.check.core.OrdinaryBatches;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentPath;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.Shown;

/**
 * Each segment has its offset and time index, and the offset index has an entry about every {@code
 * index.interval.bytes} of log. That much may pass without one: the largest interval that was ever
 * in force, as far as is known, and what older brokers appended at once, for which they note one
 * entry.
 *
 * <p>Brokers before 0.10.1 write no time indexes: where no segment has one, and no batch is of
 * magic 2, none is missing.
 *
 * <p>Source: {@code LogSegment.append}, {@code replica.fetch.max.bytes}, Kafka 4.4.0.
 */
final class IndexDensityCheck implements IndexCheck {
  /** Twice what a follower fetches of a partition at once by default. */
  private static final int APPENDED_AT_ONCE_BYTES = 2 * OrdinaryBatches.LARGEST_BYTES;

  private static final int ENTRIES_READ_AT_ONCE = 1 << 10;

  private final ReplicaFindings findings;
  private final Replica replica;

  private final ConfigValue interval;
  private final long intervalBytes;
  private Segment segment;

  /** What is left of the entries that were read last. */
  private Iterator<OffsetIndexEntry> entries;

  private int entriesRead;

  /** Of the first entry that points behind the batch told last. */
  private long indexedPosition;

  private long stretchStart;
  private long largestBatchBytes;
  private boolean isTold;
  private boolean hasIndex;
  private final List<Segment> withoutTimeIndex = new ArrayList<>();

  /** Whether the broker that wrote it knew time indexes. */
  private boolean isWithTimeIndexes;

  /**
   * @param interval the largest index.interval.bytes that is known
   */
  IndexDensityCheck(ReplicaFindings findings, ConfigValue interval) {
    this.findings = findings;
    this.interval = interval;
    this.intervalBytes = interval.asLong();
    this.replica = findings.context().replica();
  }

  @Override
  public void segment(int number) throws IOException {
    segment = replica.segments().get(number);
    entries = Collections.emptyIterator();
    entriesRead = 0;
    indexedPosition = nextIndexedPosition();
    stretchStart = 0;
    largestBatchBytes = 0;
    isTold = false;
    hasIndex = replica.view().describe(file(LogFileName.Kind.OFFSET_INDEX)) != null;
    if (segment.sizeBytes() > 0 && !hasIndex) {
      missing(segment, LogFileName.Kind.OFFSET_INDEX, "offset index");
    }
    if (replica.view().describe(file(LogFileName.Kind.TIME_INDEX)) != null) {
      isWithTimeIndexes = true;
    } else if (segment.sizeBytes() > 0) {
      withoutTimeIndex.add(segment);
    }
  }

  @Override
  public void end(WalkedLog state) {
    if (isWithTimeIndexes) {
      withoutTimeIndex.forEach(s -> missing(s, LogFileName.Kind.TIME_INDEX, "time index"));
    }
  }

  private void missing(Segment of, LogFileName.Kind kind, String what) {
    boolean isBuiltAnew = kind == LogFileName.Kind.OFFSET_INDEX;
    findings.add(
        findings
            .draft(
                FindingKind.MISSING_INDEX, "the segment at " + of.baseOffset() + " has no " + what)
            .about(kind.ordinal() * 31L + of.baseOffset())
            .observed(Shown.fileName(SegmentPath.of(of, kind)) + " is not there")
            .effect(
                isBuiltAnew
                    ? "none: " + AtStart.BUILDS_OFFSET_INDEX.words()
                    : AtStart.MAKES_EMPTY_TIME_INDEX.words()
                        + "; lookups by timestamp then miss this segment")
            .exhibit(of.log().path(), 0, of.sizeBytes(), of.baseOffset(), "the log")
            .detail(FindingDetail.of(it -> it.files.isIndexBuiltAtStart = isBuiltAnew))
            .doubtedIf(
                replica.copy().mayStillRun()
                    && replica.copy().reason() != BrokerCopy.Reason.READ_IN_PLACE,
                CopyDoubt.Reason.FILE_MAY_BE_NEWER));
  }

  private Path file(LogFileName.Kind kind) {
    return SegmentPath.of(segment, kind);
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) throws IOException {
    isWithTimeIndexes |= batch.header().magic() == RecordBatchHeader.MAGIC;
    if (isFarFromEntries(batch.position(), batch.header().sizeBytes())) {
      sparse(batch);
    }
  }

  @Override
  public void passed(OrdinaryBatches batches) throws IOException {
    if (isFarFromEntries(batches.latestPosition(), batches.latestSizeBytes())) {
      sparse(batches.latest());
    }
  }

  private boolean isFarFromEntries(long position, long batchBytes) throws IOException {
    if (!hasIndex || isTold) {
      return false;
    }
    if (isIndexed(position)) {
      stretchStart = position;
      largestBatchBytes = 0;
    }
    largestBatchBytes = Math.max(largestBatchBytes, batchBytes);
    long allowed = intervalBytes + Math.max(APPENDED_AT_ONCE_BYTES, 2 * largestBatchBytes);
    return position - stretchStart > allowed;
  }

  private boolean isIndexed(long position) throws IOException {
    while (indexedPosition < position) {
      indexedPosition = nextIndexedPosition();
    }
    boolean isIndexed = indexedPosition == position;
    if (isIndexed) {
      indexedPosition = nextIndexedPosition();
    }
    return isIndexed;
  }

  /** Ordinary batches allow no longer stretch than any others do. */
  @Override
  public long wantedPosition() {
    return !hasIndex || isTold
        ? Long.MAX_VALUE
        : Math.min(indexedPosition, stretchStart + intervalBytes + APPENDED_AT_ONCE_BYTES + 1);
  }

  private long nextIndexedPosition() throws IOException {
    Optional<OffsetIndexLookup> index = segment.index();
    if (!entries.hasNext() && index.isPresent()) {
      List<OffsetIndexEntry> read = index.get().entries(entriesRead, ENTRIES_READ_AT_ONCE);
      entriesRead += read.size();
      entries = read.iterator();
    }
    return entries.hasNext() ? entries.next().position() : Long.MAX_VALUE;
  }

  private void sparse(WalkedBatch batch) {
    isTold = true;
    if (indexedPosition == Long.MAX_VALUE
        && Copying.mayExplainMissingEntry(
            replica, batch.baseOffset(), batch.header().maxTimestamp())) {
      return;
    }
    Path file = file(LogFileName.Kind.OFFSET_INDEX);
    findings.add(
        findings
            .draft(
                FindingKind.SPARSE_INDEX,
                "the offset index of the segment at "
                    + segment.baseOffset()
                    + " has no entries for a long stretch")
            .at(batch.baseOffset())
            .observed(
                "no entry points between position "
                    + stretchStart
                    + " and "
                    + batch.position()
                    + " of the log")
            .derived(
                "a broker adds an entry about every "
                    + interval.text()
                    + " bytes (index.interval.bytes, "
                    + interval.from()
                    + ")",
                "1")
            .assuming(
                "index.interval.bytes was never larger, and followers never fetched more than "
                    + APPENDED_AT_ONCE_BYTES
                    + " bytes at once")
            .effect(
                "fetches from there on are slow, because the broker scans from a much earlier position")
            .exhibit(file, 0, 0, null, "the index")
            .exhibit(batch, "a batch far from any entry"));
  }
}
