package org.logdiff.analysis.command.export;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Origin;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;

/**
 * Reads the records of a replica as a consumer would get them, but goes on behind damage. The log
 * is read once; once more if it has transactions, and once more for the latest values.
 */
public final class Export implements Closeable {

  /** More gain nothing, since one at a time reads and one at a time writes. */
  private static final int MOST_THREADS = 4;

  private final ExportRequest request;
  private final GivenReplica given;
  private final List<OtherReplica> others;
  private final List<NotExamined> notes;
  private final boolean isCommitted;
  private final long firstOffset;

  /** Whether a later record of its key makes up for a record that another replica lacks. */
  private final boolean isCompactedNow;

  private final boolean isPolicyKnown;

  private List<Path> alternatives = List.of();
  private LogOutcomes outcomes;
  private long stableOffset = Long.MAX_VALUE;
  private LatestRecords latestCommitted;

  private long deletedKeys;
  private long keyless;
  private long compactedElsewhere;
  private long supersededElsewhere;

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
    // A broker that was stopped has not seen the last change of cleanup.policy.
    GivenReplica latest =
        Stream.concat(Stream.of(given), others.stream().map(OtherReplica::given))
            .max(Comparator.comparingLong(each -> each.metadata().lastRecordMs()))
            .orElseThrow();
    isCompactedNow = others.isEmpty() || !latest.isShownUncompacted();
    isPolicyKnown = others.isEmpty() || latest.config().value(ConfigKey.CLEANUP_POLICY).isKnown();
  }

  /**
   * Opens the replicas.
   *
   * @param failures takes why nothing can be exported
   * @throws IOException if the medium fails
   */
  public static Optional<Export> open(
      EvidenceView view, ExportRequest request, Progress progress, List<String> failures)
      throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    Optional<GivenReplica> given =
        GivenReplica.open(
            view,
            request.directories(),
            List.of(),
            request.partition(),
            request.brokerNames(),
            request.config(),
            request.deleted(),
            progress,
            notes,
            failures);
    return given.isEmpty() ? Optional.empty() : of(request, given.get(), notes, progress, failures);
  }

  /** Of a replica that is opened already; the export closes it. */
  static Optional<Export> of(
      ExportRequest request,
      GivenReplica given,
      List<NotExamined> notes,
      Progress progress,
      List<String> failures)
      throws IOException {
    List<OtherReplica> others =
        OtherReplica.open(
            given,
            request.notOn(),
            request.brokerNames(),
            request.config(),
            ReadSegments.Deleted.NONE,
            progress,
            notes,
            failures);
    if (failures.isEmpty() && others.isEmpty() && !request.notOn().isEmpty()) {
      failures.add("--not-on names only the replica itself; give the other brokers' directories");
    }
    Export export = new Export(request, given, others, notes);
    if (!failures.isEmpty()) {
      export.close();
      return Optional.empty();
    }
    return Optional.of(export);
  }

  /**
   * @param directories other replicas of the partition, to be named if this one is damaged
   */
  void knowAlternatives(List<Path> directories) {
    alternatives = directories;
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
  public ExportReport run(RecordSink sink, int threads) throws IOException {
    // A transaction that began before the first batch that is read holds consumers back too.
    boolean mayBeginOpen =
        firstOffset > given.replica().segments().get(0).baseOffset()
            || InheritedTransactions.of(given.replica()).oldest().isPresent();
    if (isCommitted && mayBeginOpen) {
      outcomes();
    }
    try (LatestRecords latest = new LatestRecords()) {
      if (request.isLatestOnly()) {
        pass(new Selection(record -> remember(record, latest))).run((batch, record) -> null, 1);
      }
      List<Seeker> seekers = others.stream().map(other -> new Seeker(other.given())).toList();
      Selection selection =
          new Selection(record ->
              (!request.isLatestOnly() || isLatest(record, latest))
                  && (others.isEmpty() || isOnlyHere(record, seekers)));
      boolean isInOrder = request.isLatestOnly() || !others.isEmpty() || !request.keys().isEmpty();
      ExportPass pass = pass(selection);
      sink.readFrom(given.topicId());
      pass.run(sink, isInOrder ? 1 : Math.min(threads, MOST_THREADS));
      return report(pass, selection);
    }
  }

  private ExportPass pass(Selection selection) {
    return new ExportPass(given, firstOffset, request.lastOffset(), selection);
  }

  private LogOutcomes outcomes() throws IOException {
    if (outcomes == null) {
      outcomes = LogOutcomes.of(given);
      stableOffset = request.skipsOpen() ? Long.MAX_VALUE : outcomes.firstOpenOffset();
    }
    return outcomes;
  }

  private static boolean remember(RecordCursor record, LatestRecords latest) {
    if (record.hasKey()) {
      latest.put(record);
    }
    return false;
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
        IntactBatch batch = (IntactBatch) seekers.get(i).reaching(record.offset());
        boolean isServed =
            record.offset() >= other.given().replica().logStartOffset()
                && !(isCommitted && other.outcomes().of(batch.header) == LogOutcome.ABORTED);
        if (isServed) {
          return false;
        }
      } else if (theirs == null
          && other.covers(record.offset())
          && other.given().mayBeCompacted()) {
        boolean isObsolete = record.hasKey() && isObsolete(record, other);
        if (isObsolete && isCompactedNow) {
          supersededElsewhere++;
          return false;
        }
        isCompactedAway |= !isObsolete;
      }
    }
    compactedElsewhere += isCompactedAway ? 1 : 0;
    return true;
  }

  /** Whether the other's cleaner was right to remove a record: it changes nothing there. */
  private boolean isObsolete(RecordCursor record, OtherReplica other) throws IOException {
    if (latestCommitted == null) {
      LogOutcomes own = outcomes == null ? LogOutcomes.of(given) : outcomes;
      latestCommitted =
          LatestRecords.of(new LogWalk(given, false), own, given.replica().logStartOffset());
    }
    return other.latest().offsetOf(record) > record.offset()
        || latestCommitted.offsetOf(record) > record.offset()
        || (!record.hasValue() && !other.latest().hasValue(record));
  }

  private interface RecordTest {
    boolean holds(RecordCursor record) throws IOException;
  }

  /** The records that are asked for, that consumers get, and that pass a test. */
  private final class Selection implements ExportPass.Choice {
    private final RecordTest test;
    private final String topic = partition().map(TopicPartition::topic).orElse("");
    private long aborted;
    private long heldBack;

    Selection(RecordTest test) {
      this.test = test;
    }

    @Override
    public boolean takes(RecordBatchHeader header) throws IOException {
      if (request.producerId().orElse(header.producerId()) != header.producerId()) {
        return false;
      }
      LogOutcome outcome =
          isCommitted && header.isTransactional() ? outcomes().of(header) : LogOutcome.COMMITTED;
      if (outcome == LogOutcome.ABORTED) {
        aborted += header.recordsCount();
      } else if (outcome == LogOutcome.COMMITTED && header.baseOffset() >= stableOffset) {
        heldBack += header.recordsCount();
        return false;
      }
      return outcome == LogOutcome.COMMITTED;
    }

    @Override
    public boolean takes(RecordCursor record) throws IOException {
      return isSelected(record) && test.holds(record);
    }

    private boolean isSelected(RecordCursor record) {
      if (record.offset() < firstOffset
          || record.offset() > request.lastOffset()
          || record.timestamp() < request.fromMs()
          || record.timestamp() > request.toMs()) {
        return false;
      }
      for (int i = 0; i < request.keys().size(); i++) {
        if (request.keys().get(i).matches(topic, record)) {
          return true;
        }
      }
      return request.keys().isEmpty();
    }
  }

  private ExportReport report(ExportPass pass, Selection selection) throws IOException {
    for (long offset : pass.repairedMarkers()) {
      notes.add(
          new NotExamined(
              null,
              "the transaction marker at offset " + offset,
              "damaged, but its checksum proves what it said",
              false,
              true));
    }
    if (supersededElsewhere > 0 && !isPolicyKnown) {
      notes.add(
          new NotExamined(
              null,
              Figures.count(supersededElsewhere, "record")
                  + " that compaction has removed from another replica",
              "left out, because the topic may still be compacted. If it is not, add --config cleanup.policy=delete",
              false));
    }
    if (others.isEmpty()) {
      given.noteOnOutage().ifPresent(notes::add);
      if (isCommitted && outcomes != null && outcomes.hasTransactions()) {
        given.noteOnLostMarker(request.brokerNames()).ifPresent(notes::add);
      }
    }
    notes.addAll(pass.walk().doubts(false));
    notes.addAll(given.segments().contradictions());
    if (outcomes != null
        && outcomes.firstOpenOffset() < given.replica().logEndOffset()
        && pass.holes().isEmpty()) {
      given.againstCoordinators(request.brokerNames()).ifPresent(notes::add);
    }
    if (!pass.holes().isEmpty() && !alternatives.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              Words.and(alternatives.stream().map(Path::toString).toList()),
              "may have the skipped offsets. Export another replica, or fill the holes with logdiff salvage --beside",
              false));
    }
    if (outcomes != null && isCommitted) {
      outcomes.missingEvidence().ifPresent(notes::add);
    }
    // A broker deletes the segments below the log start, but not a part of one.
    if (pass.writtenOffsets()
        .filter(all -> !request.withDeleted() && given.replica().segmentOf(all.first()) == 0)
        .isPresent()) {
      UnknownEvidence.note(
              given.replica(),
              given.isSetAside()
                  ? "does not cover a directory that the broker has renamed"
                  : UnknownEvidence.NOT_IN_COPY,
              "records that were deleted with kafka-delete-records.sh may be included",
              EvidenceKind.LOG_START_CHECKPOINT)
          .ifPresent(notes::add);
    }
    return new ExportReport(
        given.partition(),
        given.replica().directory(),
        request.isolation(),
        pass.written(),
        pass.writtenOffsets(),
        selection.aborted,
        pass.holes(),
        outcomes == null || !isCommitted
            ? List.of()
            : outcomes.unended().stream().filter(this::concerns).toList(),
        selection.heldBack,
        pass.refused(),
        deletedKeys,
        keyless,
        compactedElsewhere,
        balance(pass),
        aboveHighWatermark(pass),
        origin(),
        UnreadFiles.ofWholeRun(given.replica().view()).addedTo(notes));
  }

  /** An empty export is never complete while files beside it hold records of the partition. */
  private Balance balance(ExportPass pass) throws IOException {
    boolean isLogEmpty = given.replica().logStartOffset() >= given.replica().logEndOffset();
    List<Entry> leftOut =
        given.segments().leftOut().stream()
            .filter(entry -> entry.touches(request.firstOffset(), request.lastOffset()))
            .map(entry ->
                entry.status() == Reason.Status.DISCARDED && !isLogEmpty
                    ? entry
                    : entry.judged(Reason.Status.IN_DOUBT))
            .toList();
    return given.balance(
        new OffsetRange(
            Math.min(request.firstOffset(), pass.lastAskedOffset()), pass.lastAskedOffset()),
        pass.walk().dueOffset(),
        pass.walk().innerGaps(),
        pass.holes(),
        leftOut);
  }

  private Optional<OffsetRange> aboveHighWatermark(ExportPass pass) {
    long highWatermark = given.replica().highWatermark().orElse(Long.MAX_VALUE);
    return pass.writtenOffsets()
        .filter(written -> written.last() >= highWatermark)
        .map(written -> new OffsetRange(Math.max(written.first(), highWatermark), written.last()));
  }

  private Origin origin() {
    return given.origin(
        given.partition().isEmpty()
            ? Replacement.Topic.SAME
            : Destination.of(given, Optional.empty()).topic());
  }

  private boolean concerns(UnendedTransaction transaction) {
    boolean holdsBack = transaction.outcome() == LogOutcome.OPEN && !request.skipsOpen();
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
