package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.transaction.PendingEntries;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.SegmentPath;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFileName;

/**
 * Each ABORT that ends data has an entry in the transaction index of its segment, and each entry
 * has its ABORT.
 *
 * <p>What cleaning makes of a right index is right too: an entry may begin before the data that is
 * left, for the first batches are gone; it may belong to an ABORT of which no data is left, until
 * the next pass; its last stable offset may name a transaction of which the log shows less now or
 * nothing. An ABORT without data has no entry.
 *
 * <table>
 * <caption>The rows of docs/internals/check.md, with their letters in the JSON</caption>
 * <tr><td>missing entry (A)</td><td>an ABORT ends data at f, and no entry names it</td><td>missing entry</td></tr>
 * <tr><td>entry without a marker (B)</td><td>an entry names an offset at which there is no ABORT</td><td>unfounded entry</td></tr>
 * <tr><td>other producer (C)</td><td>the entry of an ABORT names another producer</td><td>wrong entry</td></tr>
 * <tr><td>begins too late (D)</td><td>it begins above f: aborted data below it is served as committed</td><td>wrong
 *     entry</td></tr>
 * <tr><td>begins too early (E)</td><td>it begins at or below the producer's marker before: what that marker committed
 *     is hidden</td><td>wrong entry</td></tr>
 * <tr><td>LSO too high (F)</td><td>its last stable offset lies above the first offset of a transaction that was
 *     open then: the search for aborted transactions ends too early</td><td>wrong entry</td></tr>
 * <tr><td>impossible LSO (G)</td><td>its last stable offset is neither the offset after the ABORT nor one where
 *     another producer's transaction can have begun</td><td>wrong entry</td></tr>
 * </table>
 *
 * <p>That transaction may have begun after the ABORT: a follower takes all batches of a fetch into
 * its producer state before it makes the entries. It may also have been truncated since.
 *
 * <p>Nothing is said of an ABORT if damage between its data and it can hide another end.
 *
 * <p>Source: {@code ProducerAppendInfo.appendEndTxnMarker}, {@code
 * ProducerStateManager.lastStableOffset}, {@code TransactionIndex.collectAbortedTxns}, {@code
 * CleanedTransactionMetadata}, Kafka 4.4.0.
 */
public final class TransactionIndexCheck implements BatchCheck {
  private final ReplicaFindings findings;
  private final Replica replica;
  private final BatchLocator locator = new BatchLocator();
  private final Map<Path, List<Replica.AbortedIn>> entriesByFile;

  /** Entries of the current segment, by last offset, of which no ABORT was met yet. */
  private final Map<Long, Numbered> open = new LinkedHashMap<>();

  /** ABORTs of the current segment without an entry. */
  private final List<Missing> missing = new ArrayList<>();

  private boolean isReadable;

  /** Made at the first ABORT without an entry. */
  private PendingEntries pending;

  /** From the first to the last ABORT whose entry is pending; null without any. */
  private OffsetRange excused;

  /** An entry and its number in its file. */
  private record Numbered(Replica.AbortedIn in, int number) {
    AbortedTxn entry() {
      return in.entry();
    }

    long position() {
      return (long) number * TransactionIndex.ENTRY_SIZE_BYTES;
    }

    String text() {
      return "producer %d, %d to %d, last stable offset %d"
          .formatted(
              entry().producerId(),
              entry().firstOffset(),
              entry().lastOffset(),
              entry().lastStableOffset());
    }
  }

  /**
   * An ABORT marker, and what its log shows before it.
   *
   * @param dataOffset where the data begins that it ends; NONE without any
   * @param oldestOpenOffset where the oldest open transaction of another producer begins, or NONE
   */
  public record Abort(
      long producerId, long offset, long timestampMs, long dataOffset, long oldestOpenOffset) {}

  public record Marker(ProducerEvent.Kind kind, long offset) {}

  /** The questions that only some entries raise. */
  public interface Log {
    /** Whether damage can hide anything from one offset to another, both inclusive. */
    boolean hides(long first, long last);

    /** The last COMMIT or ABORT of the same producer. */
    Optional<Marker> markerBefore(Abort abort);

    Exhibit exhibitOf(Abort abort) throws IOException;

    /** True only if it is known without a read that data of another producer can begin there. */
    default boolean showsDataAt(long offset, long otherThan) {
      return false;
    }
  }

  /** What the walk of {@code check} has shown before a batch. */
  private record Walked(String name, WalkedLog log, WalkedBatch batch) implements Log {
    @Override
    public boolean hides(long first, long last) {
      return log.hides(first, last);
    }

    @Override
    public Optional<Marker> markerBefore(Abort abort) {
      return Optional.ofNullable(log.producer(abort.producerId()))
          .filter(producer -> producer.endOffset() != ProducerState.NONE)
          .map(producer -> new Marker(producer.endKind(), producer.endOffset()));
    }

    @Override
    public Exhibit exhibitOf(Abort abort) {
      return new Exhibit(
          name,
          batch.file(),
          batch.position(),
          batch.header().sizeBytes(),
          abort.offset(),
          "the ABORT");
    }
  }

  private record Missing(Abort abort, Exhibit marker) {}

  public TransactionIndexCheck(ReplicaFindings findings) {
    this.findings = findings;
    this.replica = findings.context().replica();
    this.entriesByFile =
        replica.abortedTransactions().stream()
            .collect(Collectors.groupingBy(Replica.AbortedIn::file));
  }

  @Override
  public void segment(int segment) {
    open.clear();
    missing.clear();
    Path file = SegmentPath.of(replica.segments().get(segment), LogFileName.Kind.TRANSACTION_INDEX);
    isReadable =
        replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES)
            && !findings.context().isDamaged(file);
    if (isReadable) {
      int number = 0;
      for (Replica.AbortedIn in : entriesByFile.getOrDefault(file, List.of())) {
        open.put(in.entry().lastOffset(), new Numbered(in, number++));
      }
    }
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) throws IOException {
    if (batch.kind() == ProducerEvent.Kind.ABORT && batch.header().hasProducerId()) {
      long producerId = batch.header().producerId();
      ProducerState producer = before.producer(producerId);
      abort(
          new Abort(
              producerId,
              batch.baseOffset(),
              batch.header().maxTimestamp(),
              producer != null && producer.isOpen() ? producer.openFirstOffset() : WalkedLog.NONE,
              before.oldestOpenBut(producerId).orElse(WalkedLog.NONE)),
          new Walked(replica.name(), before, batch));
    }
  }

  /** Takes the next ABORT of the current segment. */
  public void abort(Abort abort, Log log) throws IOException {
    if (!isReadable) {
      return;
    }
    boolean isSure =
        abort.dataOffset() >= replica.logStartOffset()
            && !log.hides(abort.dataOffset(), abort.offset());
    Numbered entry = open.remove(abort.offset());
    if (entry != null) {
      judge(entry, abort, isSure, log);
    } else if (isSure && isPending(abort)) {
      excused = new OffsetRange(excused == null ? abort.offset() : excused.first(), abort.offset());
    } else if (isSure) {
      missing.add(new Missing(abort, log.exhibitOf(abort)));
    }
  }

  private boolean isPending(Abort abort) {
    pending = pending == null ? new PendingEntries(replica) : pending;
    return pending.include(
        abort.producerId(), abort.dataOffset(), abort.offset(), abort.timestampMs());
  }

  @Override
  public void end(WalkedLog state) {
    noteExcused();
  }

  public void noteExcused() {
    if (excused != null) {
      findings.note(pending.noteOn(excused));
    }
  }

  private void judge(Numbered numbered, Abort abort, boolean isSure, Log log) throws IOException {
    AbortedTxn entry = numbered.entry();
    long producerId = abort.producerId();
    long first = abort.dataOffset();
    if (entry.producerId() != producerId) {
      findings.add(
          wrong(numbered, abort, log, "the ABORT there is of producer " + producerId, "C")
              .effectOnCommitted(
                  "data of producer "
                      + producerId
                      + " that was aborted is served, and data of producer "
                      + entry.producerId()
                      + " may be hidden"));
      return;
    }
    if (isSure && entry.firstOffset() > first) {
      findings.add(
          wrong(numbered, abort, log, "its data begins at " + first + ", below the entry", "D")
              .effectOnCommitted(
                  "the aborted data from "
                      + first
                      + " to below "
                      + entry.firstOffset()
                      + " is served"));
      return;
    }
    Optional<Marker> within =
        entry.firstOffset() == first
            ? Optional.empty()
            : log.markerBefore(abort).filter(marker -> entry.firstOffset() <= marker.offset());
    if (within.isPresent()) {
      String end = within.get().kind() + " at " + within.get().offset();
      findings.add(
          wrong(numbered, abort, log, "the producer's " + end + " lies within the entry", "E")
              .effectOnCommitted(
                  "data from " + entry.firstOffset() + " to that marker is hidden as if aborted"));
    } else if (replica.fetched().isEmpty()) { // no fetch tells an entry's last stable offset
      judgeStableOffset(numbered, abort, log);
    }
  }

  private void judgeStableOffset(Numbered numbered, Abort abort, Log log) throws IOException {
    AbortedTxn entry = numbered.entry();
    long stored = entry.lastStableOffset();
    long first = abort.oldestOpenOffset();
    if (first != WalkedLog.NONE && stored > first) {
      if (!log.hides(first, abort.offset())) {
        String why = "a transaction that began at " + first + " was open then";
        findings.add(
            wrong(numbered, abort, log, why, "F")
                .effectOnCommitted(
                    "fetches that end between "
                        + first
                        + " and "
                        + stored
                        + " may miss later entries, so that aborted data is served"));
      }
    } else if (stored != (first == WalkedLog.NONE ? abort.offset() + 1 : first)
        && !log.showsDataAt(stored, entry.producerId())
        && !canBeginTransaction(stored, entry.producerId())
        && !mayBeTruncated(entry)) {
      String why = "no transaction of another producer began at " + stored;
      findings.add(wrong(numbered, abort, log, why, "G"));
    }
  }

  /**
   * Whether the batch at an entry's last stable offset can have been truncated since, without harm.
   * {@code TransactionIndex.truncateTo} keeps the entry, and a new leader epoch begins where the
   * log was cut. A search that ends at the entry misses the aborted transactions that begin below
   * it.
   */
  private boolean mayBeTruncated(AbortedTxn entry) {
    long marker = entry.lastOffset();
    long stored = entry.lastStableOffset();
    return replica.leaderEpochs().entries().stream()
            .anyMatch(epoch -> marker < epoch.startOffset() && epoch.startOffset() <= stored)
        && replica.abortedEntries().stream()
            .noneMatch(later -> later.lastOffset() > marker && later.firstOffset() < stored);
  }

  /** Whether a transaction can have begun at an offset: in a gap, but not beyond the log end. */
  private boolean canBeginTransaction(long offset, long otherThan) throws IOException {
    if (offset < replica.segments().get(0).baseOffset()) {
      return true;
    }
    Optional<BatchLocator.Located> batch = locator.holding(replica, offset);
    return batch.isEmpty()
        ? offset <= replica.logEndOffset() || replica.copy().wasRunning()
        : (batch.get().header().baseOffset() == offset
            && batch.get().header().isTransactional()
            && !batch.get().header().isControl()
            && batch.get().header().producerId() != otherThan);
  }

  private FindingDraft wrong(
      Numbered numbered, Abort abort, Log log, String contradiction, String row)
      throws IOException {
    return wrong(numbered, abort, contradiction, row).exhibit(log.exhibitOf(abort));
  }

  private FindingDraft wrong(Numbered numbered, Abort abort, String contradiction, String row) {
    return findings
        .draft(
            FindingKind.TRANSACTION_INDEX_WRONG_ENTRY,
            "the transaction index has a wrong entry for the transaction aborted at offset "
                + abort.offset())
        .at(abort.offset())
        .of(abort.producerId())
        .observed("the entry says: " + numbered.text())
        .derived(contradiction, "4, transaction index " + row)
        .exhibit(
            numbered.in().file(),
            numbered.position(),
            TransactionIndex.ENTRY_SIZE_BYTES,
            numbered.entry().lastOffset(),
            "the entry");
  }

  @Override
  public void endOfSegment(WalkedLog state) {
    endOfSegment(new Walked(replica.name(), state, null));
  }

  public void endOfSegment(Log log) {
    Map<List<Long>, Numbered> byStart = new HashMap<>();
    open.values()
        .forEach(
            e -> byStart.putIfAbsent(List.of(e.entry().producerId(), e.entry().firstOffset()), e));
    for (Missing each : missing) {
      Abort abort = each.abort();
      Numbered strayed = byStart.get(List.of(abort.producerId(), abort.dataOffset()));
      if (strayed != null) {
        open.remove(strayed.entry().lastOffset());
        findings.add(
            wrong(strayed, abort, "its ABORT is at " + abort.offset(), "B")
                .exhibit(each.marker())
                .effectOnCommitted(
                    "aborted data from " + abort.dataOffset() + " on may be served"));
      } else {
        missing(abort, each.marker());
      }
    }
    for (Numbered entry : open.values()) {
      if (isOfUnflushedTail(entry)) {
        if (Copying.ofFileAhead(replica, entry.in().file()) != Copying.EXPLAINS) {
          torn(entry);
        }
      } else if (!log.hides(entry.entry().lastOffset(), entry.entry().lastOffset())) {
        unfounded(entry);
      }
    }
  }

  private void missing(Abort abort, Exhibit marker) {
    findings.add(
        findings
            .draft(
                FindingKind.TRANSACTION_INDEX_MISSING_ENTRY,
                "the transaction index has no entry for the transaction aborted at offset "
                    + abort.offset())
            .at(abort.offset())
            .of(abort.producerId())
            .observed(
                "producer "
                    + abort.producerId()
                    + " has data from "
                    + abort.dataOffset()
                    + " on, and its next marker is the ABORT at "
                    + abort.offset())
            .observed(
                replica.fetched().isPresent()
                    ? "the broker's read_committed fetches do not list that transaction as aborted"
                    : "no entry of that segment's transaction index names this ABORT")
            .derived(
                "a broker appends an entry with every ABORT that ends data, and the cleaner keeps it"
                    + " as long as any of the data is there",
                "4, transaction index A")
            .effectOnCommitted(
                "the aborted data is served as if it were committed",
                new Effect.Seen(Effect.Kind.DATA_SERVED, -1, false, null))
            .exhibit(marker));
  }

  /**
   * Log recovery builds the index again, so no consumer ever meets such an entry. A partition
   * directory without its log dir may be that of a crashed or a running broker too.
   */
  private boolean isOfUnflushedTail(Numbered entry) {
    Replica replica = findings.context().replica();
    return entry.entry().lastOffset() >= replica.logEndOffset()
        && (entry.entry().lastOffset() >= replica.lastStop().recoveryPoint().orElse(0)
            || Copying.ofFileAhead(replica, entry.in().file()) != Copying.RULED_OUT)
        && !replica.lastStop().isKnownClean()
        && LogFileName.parse(entry.in().file().getFileName().toString()).offset().orElse(-1)
            == replica.segments().get(replica.segments().size() - 1).baseOffset();
  }

  private void torn(Numbered entry) {
    findings.add(
        findings
            .draft(
                FindingKind.TORN_TAIL,
                "the log ends before an ABORT marker that its transaction index lists")
            .doubtedIf(
                Copying.ofFileAhead(findings.context().replica(), entry.in().file())
                    == Copying.MAY_EXPLAIN,
                CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
            .at(entry.entry().lastOffset())
            .observed("an entry says: " + entry.text())
            .exhibit(
                entry.in().file(),
                entry.position(),
                TransactionIndex.ENTRY_SIZE_BYTES,
                entry.entry().lastOffset(),
                "the entry"));
  }

  private void unfounded(Numbered entry) {
    findings.add(
        findings
            .draft(
                FindingKind.TRANSACTION_INDEX_UNFOUNDED_ENTRY,
                "the transaction index lists an aborted transaction that the log does not have")
            .at(entry.entry().lastOffset())
            .of(entry.entry().producerId())
            .observed("an entry says: " + entry.text())
            .observed("its segment has no ABORT at " + entry.entry().lastOffset())
            .derived(
                "compaction keeps an ABORT at least as long as its index entry",
                "4, transaction index B")
            .effectOnCommitted(
                "data of producer "
                    + entry.entry().producerId()
                    + " from "
                    + entry.entry().firstOffset()
                    + " on may be hidden as if aborted")
            .exhibit(
                entry.in().file(),
                entry.position(),
                TransactionIndex.ENTRY_SIZE_BYTES,
                entry.entry().lastOffset(),
                "the entry"));
  }
}
