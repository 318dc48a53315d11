package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.SegmentTraces;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.batch.VerifiedAhead;

/** Reads a replica's log once, from its first segment to its end, for any number of checks. */
public final class ReplicaWalk {
  private final Replica replica;
  private final List<Entry> missing = new ArrayList<>();
  private final boolean decodesRecords;
  private final SegmentCursor spans;
  private final RecordCursor records = new RecordCursor();
  private final MarkerReader markers = new MarkerReader();
  private final WalkedLog producers;
  private final List<ReplicaCheck> checks;
  private final BatchCheck[] batchChecks;
  private final List<RecordCheck> recordChecks = new ArrayList<>();
  private boolean areAllRecordsWanted;
  private final OrdinaryBatches ordinary;
  private long expectedOffset;

  /**
   * @param checks to tell
   * @param decodesRecords whether all batches are read, decompressed, and their records told; if
   *     not, only headers and control records are read
   * @param spare threads that may verify batches ahead
   */
  public ReplicaWalk(
      Replica replica, List<ReplicaCheck> checks, boolean decodesRecords, SpareThreads spare) {
    this.replica = replica;
    this.checks = checks;
    producers = new WalkedLog(replica);
    this.decodesRecords = decodesRecords;
    List<BatchCheck> ofBatches = new ArrayList<>();
    for (ReplicaCheck check : checks) {
      if (check instanceof BatchCheck batchCheck) {
        ofBatches.add(batchCheck);
      }
      if (check instanceof RecordCheck recordCheck) {
        recordChecks.add(recordCheck);
        areAllRecordsWanted |= !recordCheck.wantsOnlyKeyless();
      }
    }
    ordinary = new OrdinaryBatches(producers, ofBatches);
    batchChecks = ofBatches.toArray(BatchCheck[]::new);
    spans = decodesRecords ? SegmentCursor.behind(ahead(spare)) : SegmentCursor.ofHeaders();
  }

  private VerifiedAhead ahead(SpareThreads spare) {
    return new VerifiedAhead(
        replica.segments().stream()
            .map(segment -> new VerifiedAhead.Log(segment.log(), segment.index()))
            .toList(),
        spare.threads(),
        spare::take,
        !areAllRecordsWanted,
        !recordChecks.isEmpty());
  }

  /**
   * Walks the log once.
   *
   * @param progress told bytes as they are done
   * @throws IOException if the medium fails or a file shrinks
   */
  public void tell(LongConsumer progress) throws IOException {
    for (int s = 0; s < replica.segments().size(); s++) {
      for (ReplicaCheck check : checks) {
        check.segment(s);
      }
      walk(s);
      ordinary.end();
      for (ReplicaCheck check : checks) {
        check.endOfSegment(producers);
      }
      hideMissingSegmentAfter(s);
      progress.accept(replica.segments().get(s).sizeBytes());
    }
    producers.ended();
    for (ReplicaCheck check : checks) {
      check.end(producers);
    }
  }

  /** Otherwise the replica would seem to have missed a marker, and its snapshots to be wrong. */
  private void hideMissingSegmentAfter(int number) throws IOException {
    if (number + 1 < replica.segments().size()
        && producers.isOpenAtGapBefore(replica.segments().get(number + 1).baseOffset())) {
      Optional<Entry> found = SegmentTraces.withMarkerAfter(replica, number);
      if (found.isPresent()) {
        missing.add(found.get());
        producers.missing(expectedOffset);
      }
    }
  }

  /** The segments that are gone with the marker of a transaction, once the log was walked. */
  public List<Entry> missingSegments() {
    return missing;
  }

  /** What the log has shown, once it was walked. */
  public WalkedLog log() {
    return producers;
  }

  private void walk(int number) throws IOException {
    Segment segment = replica.segments().get(number);
    expectedOffset = Math.max(expectedOffset, segment.baseOffset());
    spans.open(
        segment.log(),
        segment.baseOffset(),
        0,
        segment.sizeBytes(),
        expectedOffset,
        segment.extent());
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      long due = expectedOffset;
      expectedOffset = Math.max(expectedOffset, spans.expectedOffset());
      switch (kind) {
        case BATCH -> batch(number);
        case OVERSIZED -> {
          span(number, due);
          batch(number);
        }
        case PREALLOCATED -> span(number, due);
        case DAMAGED, UNRECOGNISED -> {
          producers.damaged(due);
          span(number, due);
        }
      }
    }
  }

  private void span(int number, long due) throws IOException {
    ordinary.end();
    boolean hasHeader = spans.length() > RecordBatchHeader.LOG_OVERHEAD_BYTES;
    WalkedSpan span =
        new WalkedSpan(
            number,
            spans.file().path(),
            spans.kind(),
            spans.position(),
            spans.length(),
            spans.damage(),
            spans.hasOffsetOverflow(),
            hasHeader ? spans.baseOffset() : WalkedLog.NONE,
            due,
            spans.position() + spans.length() == spans.file().sizeBytes());
    for (ReplicaCheck check : checks) {
      check.span(span);
    }
  }

  private void batch(int number) throws IOException {
    boolean areRecordsDone = !decodesRecords || areRecordsFine();
    if (areRecordsDone && ordinary.take(spans)) {
      takeFollowing();
      return;
    }
    ordinary.end();
    RecordBatchHeader header = spans.header();
    Optional<ControlRecord> control =
        spans.isInMemory() && header.isControl() ? markers.of(spans) : Optional.empty();
    WalkedBatch batch =
        new WalkedBatch(
            number,
            spans.file().path(),
            spans.position(),
            header,
            kind(header, control),
            control.flatMap(ControlRecord::coordinatorEpoch).orElse(-1));
    producers.reach(batch.baseOffset());
    for (BatchCheck check : batchChecks) {
      check.batch(batch, producers);
    }
    if (!areRecordsDone) {
      records(batch);
    }
    producers.apply(batch);
    ordinary.startAfter(batch);
    takeFollowing();
  }

  private void takeFollowing() throws IOException {
    ordinary.takeFollowing(spans);
    expectedOffset = Math.max(expectedOffset, spans.expectedOffset());
  }

  /** Whether no check could say anything of the current batch's records. */
  private boolean areRecordsFine() {
    return !spans.isInMemory()
        || spans.isReadable()
        || !areAllRecordsWanted
            && records.isReadable(spans.array(), spans.at(), !recordChecks.isEmpty());
  }

  private void records(WalkedBatch batch) {
    if (records.open(spans.array(), spans.at())) {
      while (records.next()) {
        for (RecordCheck check : recordChecks) {
          check.record(batch, records);
        }
      }
    }
    if (records.trouble() != null) {
      checks.forEach(check -> check.undecodable(batch, records.trouble()));
    }
  }

  private static ProducerEvent.Kind kind(
      RecordBatchHeader header, Optional<ControlRecord> control) {
    return ProducerEvents.kindOf(header.isControl(), header.isEmpty(), control);
  }
}
