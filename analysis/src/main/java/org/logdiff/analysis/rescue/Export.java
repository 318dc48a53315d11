package org.logdiff.analysis.rescue;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.align.OffsetRanges;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.EvidenceKind;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.UnknownEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.InheritedTransactions;
import org.logdiff.analysis.transaction.IsolationLevel;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * Reads the records of a replica as a consumer would get them, but goes on behind damage. The log
 * is read once; once more if it has transactions, and once more for the latest values.
 */
public final class Export implements Closeable {

  /** Of offsets that are refused for one reason; the last range covers all further ones. */
  private static final int REFUSED_RANGES = 100_000;

  private final ExportRequest request;
  private final GivenReplica given;
  private final List<OtherReplica> others;
  private final List<NotExamined> notes;
  private final boolean isCommitted;
  private final long firstOffset;
  private final Map<String, OffsetRanges> refused = new LinkedHashMap<>();
  private Outcomes outcomes;
  private long stableOffset = Long.MAX_VALUE;
  private LatestRecords latestCommitted;
  private long written;
  private long firstWritten;
  private long lastWritten;
  private long deletedKeys;
  private long keyless;
  private long compactedElsewhere;

  private Export(
      ExportRequest request,
      GivenReplica given,
      List<OtherReplica> others,
      List<NotExamined> notes) {
    this.request = request;
    this.given = given;
    this.others = others;
    this.notes = notes;
    isCommitted = request.isolation() == IsolationLevel.READ_COMMITTED;
    firstOffset = Math.max(request.firstOffset(), given.replica().logStartOffset());
  }

  /**
   * Opens the replicas.
   *
   * @param failures takes why nothing can be exported
   * @throws IOException if the medium fails
   */
  public static Optional<Export> open(
      ExportRequest request, Progress progress, List<String> failures) throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    Optional<GivenReplica> given =
        GivenReplica.open(
            request.directories(),
            request.partition(),
            GivenConfig.NONE,
            progress,
            notes,
            failures);
    if (given.isEmpty()) {
      return Optional.empty();
    }
    List<OtherReplica> others =
        OtherReplica.open(
            given.get(), request.notOn(), GivenConfig.NONE, progress, notes, failures);
    if (failures.isEmpty() && others.isEmpty() && !request.notOn().isEmpty()) {
      failures.add("--not-on names only the replica itself; give the other brokers' directories");
    }
    Export export = new Export(request, given.get(), others, notes);
    if (!failures.isEmpty()) {
      export.close();
      return Optional.empty();
    }
    return Optional.of(export);
  }

  /** Empty if neither a directory's name nor the request tells it. */
  public Optional<TopicPartition> partition() {
    return given.partition();
  }

  /**
   * Hands the records over, in the order of their offsets.
   *
   * @throws IOException if the medium fails
   */
  public ExportReport run(RecordSink sink) throws IOException {
    // A transaction that began before the first batch that is read holds consumers back too.
    boolean mayBeginOpen =
        firstOffset > given.replica().segments().get(0).baseOffset()
            || InheritedTransactions.of(given.replica()).oldest().isPresent();
    if (isCommitted && mayBeginOpen) {
      outcomes();
    }
    try (LatestRecords latest = new LatestRecords()) {
      if (request.isLatestOnly()) {
        new Pass(() -> true, (batch, record) -> remember(record, latest)).run();
      }
      List<Seeker> seekers = others.stream().map(other -> new Seeker(other.given())).toList();
      Pass pass =
          new Pass(
              sink::wantsMore,
              (batch, record) -> {
                if ((!request.isLatestOnly() || isLatest(record, latest))
                    && (others.isEmpty() || isOnlyHere(record, seekers))) {
                  write(batch, record, sink);
                }
              });
      pass.run();
      return report(pass);
    }
  }

  private Outcomes outcomes() throws IOException {
    if (outcomes == null) {
      outcomes = Outcomes.of(given);
      stableOffset = request.skipsOpen() ? Long.MAX_VALUE : outcomes.firstOpenOffset();
    }
    return outcomes;
  }

  private static void remember(RecordCursor record, LatestRecords latest) {
    if (record.hasKey()) {
      latest.put(record);
    }
  }

  /** A tombstone that the others lack is what they need to get. */
  private boolean isLatest(RecordCursor record, LatestRecords latest) {
    if (!record.hasKey()) {
      keyless++;
      return false;
    }
    if (latest.offsetOf(record) != record.offset()) {
      return false;
    }
    boolean isDeleted = !record.hasValue() && others.isEmpty();
    deletedKeys += isDeleted ? 1 : 0;
    return !isDeleted;
  }

  private boolean isOnlyHere(RecordCursor record, List<Seeker> seekers) throws IOException {
    boolean isCompactedAway = false;
    for (int i = 0; i < others.size(); i++) {
      OtherReplica other = others.get(i);
      RecordCursor theirs = seekers.get(i).recordAt(record.offset());
      if (theirs != null && record.hasSameContent(theirs)) {
        Batch batch = (Batch) seekers.get(i).reaching(record.offset());
        boolean isServed =
            record.offset() >= other.given().replica().logStartOffset()
                && !(isCommitted && other.outcomes().of(batch.header) == Outcome.ABORTED);
        if (isServed) {
          return false;
        }
      } else if (theirs == null
          && other.covers(record.offset())
          && other.given().mayBeCompacted()) {
        if (record.hasKey() && isObsolete(record, other)) {
          return false;
        }
        isCompactedAway = true;
      }
    }
    compactedElsewhere += isCompactedAway ? 1 : 0;
    return true;
  }

  /** Whether the other's cleaner was right to remove a record: it changes nothing there. */
  private boolean isObsolete(RecordCursor record, OtherReplica other) throws IOException {
    if (latestCommitted == null) {
      Outcomes own = outcomes == null ? Outcomes.of(given) : outcomes;
      latestCommitted =
          LatestRecords.of(new LogWalk(given, false), own, given.replica().logStartOffset());
    }
    return other.latest().offsetOf(record) > record.offset()
        || latestCommitted.offsetOf(record) > record.offset()
        || (!record.hasValue() && !other.latest().hasValue(record));
  }

  private void write(RecordBatchHeader batch, RecordCursor record, RecordSink sink) {
    String refusal = sink.take(batch, record);
    if (refusal == null) {
      firstWritten = written++ == 0 ? record.offset() : firstWritten;
      lastWritten = record.offset();
    } else {
      refused
          .computeIfAbsent(refusal, why -> OffsetRanges.coveringAll(REFUSED_RANGES))
          .add(record.offset(), record.offset());
    }
  }

  private interface Taker {
    void take(RecordBatchHeader batch, RecordCursor record) throws IOException;
  }

  /** One way through the log, which tells the records that are selected and that consumers get. */
  private final class Pass {
    private final BooleanSupplier wantsMore;
    private final Taker taker;
    private final LogWalk walk = new LogWalk(given, false).skipTo(firstOffset);
    private final RecordCursor records = new RecordCursor();
    private final List<Hole> holes = new ArrayList<>();
    private final List<Long> repairedMarkers = new ArrayList<>();
    private long aborted;
    private long heldBack;

    Pass(BooleanSupplier wantsMore, Taker taker) {
      this.wantsMore = wantsMore;
      this.taker = taker;
    }

    void run() throws IOException {
      for (Piece piece = walk.next();
          piece != null && piece.firstOffset() <= request.lastOffset() && wantsMore.getAsBoolean();
          piece = walk.next()) {
        if (piece instanceof Batch batch) {
          if (batch.isRepaired) {
            repairedMarkers.add(batch.firstOffset());
          } else if (batch.lastOffset() >= firstOffset && !batch.header.isControl()) {
            take(batch);
          }
        } else if (piece instanceof Hole hole
            && (hole.lastOffset() >= firstOffset || hole.firstOffset() >= firstOffset)) {
          holes.add(hole);
        }
      }
    }

    private void take(Batch batch) throws IOException {
      RecordBatchHeader header = batch.header;
      Outcome outcome =
          isCommitted && header.isTransactional() ? outcomes().of(header) : Outcome.COMMITTED;
      if (outcome == Outcome.ABORTED) {
        aborted += header.recordsCount();
      } else if (outcome == Outcome.COMMITTED && header.baseOffset() >= stableOffset) {
        heldBack += header.recordsCount();
      } else if (outcome == Outcome.COMMITTED) {
        read(batch);
      }
    }

    private void read(Batch batch) throws IOException {
      long dueOffset = batch.firstOffset();
      records.open(batch.array, batch.at);
      while (records.next()) {
        dueOffset = records.offset() + 1;
        if (isSelected(records)) {
          taker.take(batch.header, records);
        }
      }
      if (records.trouble() != null) {
        Segment segment = given.replica().segments().get(given.replica().segmentOf(dueOffset));
        holes.add(
            new Hole(
                LogWalk.isDamage(batch.header, records.trouble())
                    ? Hole.Kind.DAMAGED
                    : Hole.Kind.NOT_READ,
                dueOffset,
                batch.lastOffset(),
                true,
                false,
                segment.log().path(),
                walk.position(),
                batch.header.sizeBytes(),
                "the records cannot be decoded: "
                    + FormatLimits.excess(records.trouble()).orElse(records.trouble())));
      }
    }

    private boolean isSelected(RecordCursor record) {
      if (record.offset() < firstOffset
          || record.offset() > request.lastOffset()
          || record.timestamp() < request.fromMs()
          || record.timestamp() > request.toMs()) {
        return false;
      }
      for (int i = 0; i < request.keys().size(); i++) {
        if (request.keys().get(i).matches(record.array(), record.keyAt(), record.keyLength())) {
          return true;
        }
      }
      return request.keys().isEmpty();
    }
  }

  private ExportReport report(Pass pass) {
    for (long offset : pass.repairedMarkers) {
      notes.add(
          new NotExamined(
              null,
              "the transaction marker at offset " + offset,
              "damaged, but its checksum proves what it said",
              false,
              true));
    }
    notes.addAll(pass.walk.doubts(false));
    if (outcomes != null && isCommitted) {
      outcomes.missingEvidence().ifPresent(notes::add);
    }
    // A broker deletes the segments below the log start, but not a part of one.
    if (written > 0 && given.replica().segmentOf(firstWritten) == 0) {
      UnknownEvidence.note(
              given.replica(),
              "records that were deleted with kafka-delete-records.sh may be included",
              EvidenceKind.LOG_START_CHECKPOINT)
          .ifPresent(notes::add);
    }
    Map<String, List<OffsetRange>> refusals = new LinkedHashMap<>();
    refused.forEach((why, offsets) -> refusals.put(why, offsets.toList()));
    return new ExportReport(
        given.partition(),
        given.replica().directory(),
        request.isolation(),
        written,
        written == 0 ? Optional.empty() : Optional.of(new OffsetRange(firstWritten, lastWritten)),
        pass.aborted,
        pass.holes,
        outcomes == null || !isCommitted
            ? List.of()
            : outcomes.unended().stream().filter(this::concerns).toList(),
        pass.heldBack,
        refusals,
        deletedKeys,
        keyless,
        compactedElsewhere,
        notes);
  }

  private boolean concerns(UnendedTransaction transaction) {
    boolean holdsBack = transaction.outcome() == Outcome.OPEN && !request.skipsOpen();
    return transaction.firstOffset() <= request.lastOffset()
        && (holdsBack || transaction.lastOffset() >= firstOffset);
  }

  @Override
  public void close() throws IOException {
    for (OtherReplica other : others) {
      other.close();
    }
    if (latestCommitted != null) {
      latestCommitted.close();
    }
    given.close();
  }
}
