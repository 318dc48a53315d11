package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Runs {@link TransactionIndexCheck} on the batches that a comparison has collected, so that no log
 * is read again.
 */
public final class ComparedIndexCheck {
  private static final NotExamined NOT_COPIED =
      new NotExamined(
          null,
          "the transaction indexes",
          "no copy has a .txnindex file, although transactions were aborted. If the brokers lack these files too, consumers get aborted records",
          true);

  private final String partition;
  private final String topicId;
  private final boolean isCompacted;
  private final EventTable events;
  private final EventsByProducer byProducer;
  private final OffsetRanges gaps;

  /** Null if no replica has an ABORT. */
  private ComparedAborts aborts;

  /**
   * @param topicId null if unknown
   * @param isCompacted by the settings, as far as they are known
   * @param gaps the offsets that no replica has
   */
  public ComparedIndexCheck(
      String partition,
      String topicId,
      boolean isCompacted,
      EventTable events,
      EventsByProducer byProducer,
      OffsetRanges gaps) {
    this.partition = partition;
    this.topicId = topicId;
    this.isCompacted = isCompacted;
    this.events = events;
    this.byProducer = byProducer;
    this.gaps = gaps;
  }

  /**
   * @param earlier the notes from opening the replicas
   * @param notes takes what could not be examined
   */
  public List<Finding> findings(
      List<Replica> replicas,
      List<ReplicaRange> ranges,
      List<NotExamined> earlier,
      List<NotExamined> notes)
      throws IOException {
    aborts = events.hasAborts() ? new ComparedAborts(events, ranges) : null;
    List<Finding> all = new ArrayList<>();
    boolean isAnyCopied =
        replicas.stream()
            .anyMatch(each ->
                each.fetched().isPresent()
                    || each.inventory().has(EvidenceKind.TRANSACTION_INDEXES));
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      gapIn(r, replica).ifPresent(notes::add);
      boolean isDamaged = hasDamagedIndex(replica, earlier);
      if (!replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES)
          || wasChanging(replica, earlier)
          || (!events.hasAborts() && replica.abortedTransactions().isEmpty() && !isDamaged)) {
        continue;
      }
      CheckContext context = CheckContext.of(replica, partition, topicId, Set.of());
      ReplicaFindings found = new ReplicaFindings(context, Optional::of);
      new Replay(r, ranges.get(r), found).run();
      if (!found.listed().isEmpty() && !isAnyCopied) {
        notes.add(NOT_COPIED);
        break;
      }
      if (!found.listed().isEmpty() || isDamaged) {
        found = withOtherFiles(r, ranges.get(r), replica);
      }
      all.addAll(found.listed());
      notes.addAll(found.notes());
      if (found.notListed() > 0) {
        notes.add(
            new NotExamined(
                replica.name(),
                found.notListed() + " more faults of the transaction index",
                "only the first ones are listed",
                false));
      }
    }
    return all;
  }

  /** The note about a small file that cannot be decoded has the file's name as its subject. */
  private static boolean hasDamagedIndex(Replica replica, List<NotExamined> notes) {
    return replica.fetched().isEmpty()
        && notes.stream()
            .filter(note -> replica.name().equals(note.replica()) && !note.leavesVerdictOpen())
            .anyMatch(note ->
                LogFileName.parse(note.what()).kind() == LogFileName.Kind.TRANSACTION_INDEX);
  }

  private static boolean wasChanging(Replica replica, List<NotExamined> notes) {
    return notes.stream()
        .anyMatch(note ->
            note.has(NotExamined.Cause.CHANGING_SEGMENTS) && replica.name().equals(note.replica()));
  }

  /** What the evidence does not show of an index that matters. The first screen has these notes. */
  private Optional<NotExamined> gapIn(int number, Replica replica) {
    boolean isKnown = replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES);
    if (replica.fetched().filter(fetched -> !fetched.hasAllAborted()).isPresent()) {
      return Optional.of(
          new NotExamined(
              replica.name(),
              isKnown ? "an entry of the transaction index" : "the transaction index",
              "the broker lists an aborted transaction whose ABORT marker was not fetched, so it may hide committed records. Fetch again, and if this stays, run logdiff check on its log dir",
              true));
    }
    if (isKnown || aborts == null || aborts.of(number).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
                replica.name(),
                "the transaction index",
                "the copy has ABORT markers, but no .txnindex file. Copy these files too",
                false)
            .withCause(NotExamined.Cause.LEFT_OUT_INPUT));
  }

  /** Damage or the copying can explain a fault. A healthy replica is spared these reads. */
  private ReplicaFindings withOtherFiles(int number, ReplicaRange range, Replica replica)
      throws IOException {
    Optional<PartitionDirectory> listing =
        PartitionDirectory.list(replica.view(), replica.directory());
    DamagedFiles damaged =
        listing.isPresent() ? DamagedFiles.in(listing.get(), replica.copy()) : DamagedFiles.none();
    CheckContext context = CheckContext.of(replica, partition, topicId, damaged.paths());
    CopyDoubts copy = new CopyDoubts(List.of(replica), isCompacted, CopyDoubts.Cluster.UNKNOWN);
    ReplicaFindings found = new ReplicaFindings(context, copy::revised);
    damaged.drafts(context).stream()
        .map(FindingDraft::toFinding)
        .filter(finding -> finding.kind() == FindingKind.DAMAGED_TRANSACTION_INDEX)
        .forEach(found::add);
    new Replay(number, range, found).run();
    copy.notesOn(0).forEach(found::note);
    return found;
  }

  /** One replica's own batches, in the order of its log. */
  private final class Replay implements TransactionIndexCheck.Log {
    private final int bit;
    private final List<TransactionIndexCheck.Abort> own;
    private final ReplicaRange range;
    private final Replica replica;
    private final TransactionIndexCheck check;

    private int segment;

    Replay(int number, ReplicaRange range, ReplicaFindings findings) {
      bit = 1 << number;
      own = aborts == null ? List.of() : aborts.of(number);
      this.range = range;
      replica = findings.context().replica();
      check = new TransactionIndexCheck(findings);
    }

    void run() throws IOException {
      check.segment(0);
      for (TransactionIndexCheck.Abort abort : own) {
        reach(replica.segmentOf(abort.offset()));
        check.abort(abort, this);
      }
      reach(replica.segments().size() - 1);
      check.endOfSegment(this);
      check.noteExcused();
    }

    private void reach(int number) throws IOException {
      while (segment < number) {
        check.endOfSegment(this);
        check.segment(++segment);
      }
    }

    /** No consumer reads below the log start. */
    @Override
    public boolean hides(long first, long last) {
      return last < range.start() || range.mayHide(first, last);
    }

    @Override
    public Optional<TransactionIndexCheck.Marker> markerBefore(TransactionIndexCheck.Abort abort) {
      List<ProducerEvent> batches = byProducer.batchesOf(abort.producerId());
      for (int i = ProducerEvents.firstAbove(batches, abort.offset() - 1) - 1; i >= 0; i--) {
        ProducerEvent event = batches.get(i);
        if ((event.mask() & bit) != 0 && event.kind().isEnd()) {
          return Optional.of(new TransactionIndexCheck.Marker(event.kind(), event.firstOffset()));
        }
      }
      return Optional.empty();
    }

    @Override
    public boolean showsDataAt(long offset, long otherThan) {
      int number = ProducerEvents.firstAbove(events, offset) - 1;
      ProducerEvent event = number < 0 ? null : events.get(number);
      return gaps.intersects(offset, offset)
          || (event != null
              && event.firstOffset() == offset
              && event.kind() == ProducerEvent.Kind.DATA
              && event.producerId() != otherThan);
    }

    @Override
    public Exhibit exhibitOf(TransactionIndexCheck.Abort abort) throws IOException {
      Optional<BatchLocator.Located> batch = new BatchLocator().holding(replica, abort.offset());
      return new Exhibit(
          replica.name(),
          replica.segments().get(segment).log().path(),
          batch.map(BatchLocator.Located::position).orElse(0L),
          batch.map(each -> (long) each.header().sizeBytes()).orElse(0L),
          abort.offset(),
          "the ABORT");
    }
  }
}
