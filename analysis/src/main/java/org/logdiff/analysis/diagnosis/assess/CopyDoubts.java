package org.logdiff.analysis.diagnosis.assess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits.LaterPass;
import org.logdiff.analysis.evidence.witness.copy.StuckBySnapshots;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.layout.LogFileName;

/**
 * Doubts each finding that rests on offsets or files for which a copy cannot vouch ({@link
 * CopyLimits}). The comparison and the check pass all their findings through here, so a rule need
 * not know how its evidence was copied.
 */
public final class CopyDoubts {
  public static final String ONE_PASS =
      "no log cleaner made several passes while the logs were copied";

  private final List<Replica> replicas;
  private final boolean isCompacted;
  private final Cluster cluster;
  private final BatchLocator locator = new BatchLocator();

  /** By replica. A healthy partition has no finding, so an element is null until one asks. */
  private final CopyLimits[] limits;

  /** By replica; null until a finding asks. */
  private final Boolean[] isStuck;

  /** Likewise, because the answer takes a read of the last segment. */
  private final Boolean[] showsPass;

  /** What is known of the replicas, by their numbers, apart from their files. */
  public interface Cluster {
    Cluster UNKNOWN = new Cluster() {};

    /** Whether an outage is shown in which the replica can have missed a record above an offset. */
    default boolean hadOutageAbove(int replica, long offset) throws IOException {
      return false;
    }

    /** Whether a transaction that is open in its copy begins at or below an offset. */
    default boolean isOpenAt(int replica, long offset) {
      return false;
    }

    /** Whether its log may be shorter than others only because it was copied before them. */
    default boolean mayBeCopiedFirst(int replica) {
      return false;
    }
  }

  /**
   * @param isCompacted by the settings, as far as they are known
   */
  public CopyDoubts(List<Replica> replicas, boolean isCompacted, Cluster cluster) {
    this.replicas = replicas;
    this.isCompacted = isCompacted;
    this.cluster = cluster;
    limits = new CopyLimits[replicas.size()];
    isStuck = new Boolean[replicas.size()];
    showsPass = new Boolean[replicas.size()];
  }

  public CopyLimits limitsOf(int replica) throws IOException {
    if (limits[replica] == null) {
      limits[replica] = CopyLimits.of(replicas.get(replica), isCompacted, replicas);
    }
    return limits[replica];
  }

  /** A report can have a million findings, so each is revised when it is read. */
  public List<Finding> revised(List<Finding> findings) throws IOException {
    return findings.isEmpty() || !hasAnyLimits()
        ? findings
        : LazyList.map(
            LazyList.filter(findings, each -> revised(each).isPresent()),
            each -> revised(each).orElseThrow());
  }

  /** Empty if the copying is known to explain the finding. {@link #notesOn} then says so. */
  public Optional<Finding> revised(Finding finding) {
    try {
      return hasAnyLimits() ? withDoubt(finding) : Optional.of(finding);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<Finding> withDoubt(Finding finding) throws IOException {
    int own = numberOf(finding.replica());
    if (finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)
        || finding.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN)) {
      return Optional.of(finding);
    }
    if (KindTable.comparesIndexWithLog(finding) && own >= 0) {
      Path file = finding.exhibits().get(0).file();
      long segment = LogFileName.parse(file.getFileName().toString()).offset().orElseThrow();
      return limitsOf(own).merged().contains(segment)
          ? Optional.empty()
          : Optional.of(
              limitsOf(own).mayBeReplaced(replicas.get(own), segment)
                      || limitsOf(own).hasRolledDuringCopy(replicas.get(own), file)
                  ? doubted(finding, own)
                  : finding);
    }
    int torn = tornReplica(finding, own, Tear.SHOWN);
    if (torn >= 0) {
      return Optional.of(doubted(finding, torn));
    }
    torn = tornReplica(finding, own, Tear.CONCEIVABLE);
    boolean isDifference =
        KindMeaning.asksWhoIsCorrect(finding)
            && KindTable.of(finding).verdict() == Verdict.INCONSISTENT;
    if (torn >= 0) {
      return Optional.of(isDifference ? onlyProbable(finding, torn) : doubted(finding, torn));
    }
    return Optional.of(
        isDifference && assumesOnePass(finding, own) ? withOnePass(finding) : finding);
  }

  /**
   * Several passes during the copy can tear it in any way. That is too rare for a doubt, but it is
   * an assumption if a cleaner may have been at work, and no outage speaks for the finding.
   */
  private boolean assumesOnePass(Finding finding, int own) throws IOException {
    long offset = finding.exhibits().stream().findFirst().map(Exhibit::offset).orElse(-1L);
    if (finding.assumptions().contains(ONE_PASS)
        || (own >= 0 && (isStuck(own) || cluster.hadOutageAbove(own, offset)))) {
      return false;
    }
    for (int r = 0; r < replicas.size(); r++) {
      if (limitsOf(r).laterPass() == LaterPass.POSSIBLE || showsPass(r)) {
        return true;
      }
    }
    return false;
  }

  private static Finding withOnePass(Finding finding) {
    return finding
        .withDetail(finding.detail().assuming(FindingDetail.Assumption.ONE_PASS_DURING_COPY))
        .inferredFrom(Stream.concat(Stream.of(ONE_PASS), finding.assumptions().stream()).toList());
  }

  /** How much it takes to suppose that a copy is torn. */
  private enum Tear {
    /** The files show that the cleaner has worked during the copy. */
    SHOWN,
    /** The log was being written, or has a gap between segments, as healthy logs have every day. */
    CONCEIVABLE
  }

  /** The replica whose copy would explain the finding; -1 for none. */
  private int tornReplica(Finding finding, int own, Tear tear) throws IOException {
    KindMeaning meaning = KindMeaning.of(finding);
    if (finding.severity() == Severity.INFO
        || finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)) {
      return -1;
    }
    Optional<Exhibit> record = finding.exhibits().stream().findFirst();
    long offset = record.map(Exhibit::offset).orElse(-1L);
    boolean isMissed = meaning.isWorsenedByCompaction();
    boolean hasMissedMarker = own >= 0 && isMissed && isStuck(own);
    if (hasMissedMarker && finding.kind() == FindingKind.LOST_END_MARKER) {
      return -1;
    }
    boolean isOnReplica = isMissed && finding.offset() != null && isOnAnyReplica(finding.offset());
    boolean hadOutage =
        hasMissedMarker
            || (own >= 0
                && isMissed
                && cluster.hadOutageAbove(own, offset)
                && (isOnReplica || hadOutageWhereverKept(offset)));
    if (own >= 0 && isTorn(finding, own, hadOutage, isOnReplica, tear)) {
      return own;
    }
    if (meaning == KindMeaning.AT_RISK && isOnReplica && !hadOutage) {
      return tornWitness(finding.offset(), false, tear);
    }
    // If no replica has the missing record, the finding rests on an earlier one that others lack.
    if ((isMissed && !isOnReplica) || finding.kind() == FindingKind.DISPUTED_VALUE) {
      if (offset < 0 || numberOf(record.orElseThrow().replica()) < 0) {
        return -1;
      }
      int torn = tornWitness(offset, hadOutage, tear);
      // A replica that ends before the missing marker has only the other copies for evidence.
      return torn < 0 && own >= 0 && !hadOutage && liesBeyondEnd(finding, own)
          ? tornExhibit(finding)
          : torn;
    }
    return own < 0 ? tornExhibit(finding) : -1;
  }

  private boolean liesBeyondEnd(Finding finding, int own) {
    return finding.candidateOffsets().stream()
        .allMatch(each -> each.first() >= replicas.get(own).logEndOffset());
  }

  /** A replica that the finding cites, and whose cleaner worked during the copy; -1 for none. */
  private int tornExhibit(Finding finding) throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      if (showsPass(r)
          && finding.exhibits().stream().anyMatch(each -> replica.name().equals(each.replica()))) {
        return r;
      }
      // The marker can have been written, and the cleaner have passed, after the log was copied.
      if (finding.kind() == FindingKind.OPEN_ON_ALL_REPLICAS
          && finding.offset() != null
          && ((showsPass(r) && replica.covers(finding.offset()))
              || limitsOf(r).mayBeCleanedLater(replica, finding.offset()))) {
        return r;
      }
    }
    return -1;
  }

  /**
   * Whether the cleaner has worked during the copy. A compacted last segment shows that too, unless
   * its replica was away and has fetched that segment.
   */
  private boolean showsPass(int number) throws IOException {
    if (showsPass[number] == null) {
      CopyLimits own = limitsOf(number);
      showsPass[number] =
          own.laterPass() == LaterPass.SHOWN
              || (own.hasCompactedEnd(replicas.get(number))
                  && !cluster.hadOutageAbove(number, own.replacedBelow()));
    }
    return showsPass[number];
  }

  /** A replica that was never away and has the record too leaves the copy as the only cause. */
  private boolean hadOutageWhereverKept(long offset) throws IOException {
    for (int r = 0; offset >= 0 && r < replicas.size(); r++) {
      if (hasRecord(replicas.get(r), offset) && !cluster.hadOutageAbove(r, offset)) {
        return false;
      }
    }
    return true;
  }

  private boolean isStuck(int replica) {
    if (isStuck[replica] == null) {
      isStuck[replica] = StuckBySnapshots.is(replicas.get(replica), replicas);
    }
    return isStuck[replica];
  }

  /**
   * Whether the copy of the finding's own replica would explain it.
   *
   * @param isOnReplica whether another replica has the tombstone or marker that this one lacks
   */
  private boolean isTorn(
      Finding finding, int own, boolean hadOutage, boolean isOnReplica, Tear tear)
      throws IOException {
    CopyLimits copy = limitsOf(own);

    List<OffsetRange> missing =
        isOnReplica
            ? List.of(new OffsetRange(finding.offset(), finding.offset()))
            : finding.candidateOffsets();
    boolean isLack =
        (KindTable.of(finding).lack() != Lack.NONE && KindMeaning.asksWhoIsCorrect(finding))
            || finding.kind() == FindingKind.MISSING_SEGMENT;
    if (isInOneSegment(finding, own, missing)) {
      return false;
    }
    // One pass cannot remove a tombstone or a marker together with the records that it ends.
    // But the marker of a transaction that is open in the copy can be beyond the copy's end.
    boolean needsTwoPasses =
        !isOnReplica
            && !isOfOpenTransaction(finding, own)
            && KindMeaning.of(finding).isWorsenedByCompaction()
            && missing.stream().allMatch(each -> each.last() < copy.replacedBelow());
    if (showsPass(own)) {
      boolean isConfirmedTwice = needsTwoPasses && witnessesOf(finding).size() > 1;
      return isOnReplica || (!hadOutage && (tear == Tear.CONCEIVABLE || !isConfirmedTwice));
    }
    boolean isConceivable =
        (copy.laterPass() == LaterPass.POSSIBLE && !hadOutage && !needsTwoPasses)
            || ((isOnReplica || !hadOutage) && missing.stream().anyMatch(copy::maySkip));
    return isLack
        && !KindTable.lacksBeginning(finding)
        && ((tear == Tear.CONCEIVABLE && isConceivable)
            || (cluster.mayBeCopiedFirst(own)
                && missing.stream()
                    .anyMatch(each -> each.last() >= replicas.get(own).logEndOffset())));
  }

  /**
   * Whether one file has the record that the finding cites, and goes on beyond the tombstone or
   * marker that should have ended that record. A file is of one pass, however it was copied.
   */
  private boolean isInOneSegment(Finding finding, int own, List<OffsetRange> missing)
      throws IOException {
    Replica replica = replicas.get(own);
    Exhibit record = finding.exhibits().stream().findFirst().orElse(null);
    if (!KindMeaning.of(finding).isWorsenedByCompaction()
        || isOfOpenTransaction(finding, own)
        || missing.isEmpty()
        || record == null
        || record.offset() == null
        || !replica.name().equals(record.replica())) {
      return false;
    }
    Segment segment = replica.segments().get(replica.segmentOf(record.offset()));
    return record.offset() < missing.get(0).first()
        && missing.get(missing.size() - 1).last() < LogEnd.of(segment);
  }

  private boolean isOfOpenTransaction(Finding finding, int own) {
    return finding.kind() == FindingKind.LOST_END_MARKER
        || (KindTable.of(finding).lack().isMarker()
            && finding.exhibits().stream()
                .limit(1)
                .anyMatch(each -> each.offset() != null && cluster.isOpenAt(own, each.offset())));
  }

  /** The replicas without the record that a finding cites first. */
  private List<Integer> witnessesOf(Finding finding) throws IOException {
    return witnessesOf(finding.exhibits().stream().findFirst().map(Exhibit::offset).orElse(-1L));
  }

  private List<Integer> witnessesOf(long offset) throws IOException {
    List<Integer> witnesses = new ArrayList<>();
    for (int r = 0; offset >= 0 && r < replicas.size(); r++) {
      if (replicas.get(r).covers(offset) && !hasRecord(replicas.get(r), offset)) {
        witnesses.add(r);
      }
    }
    return witnesses;
  }

  /**
   * One of the replicas without the record at an offset, unless any of them vouches for that. Two
   * copies without a sign of a pass confirm each other.
   */
  private int tornWitness(long offset, boolean hadOutage, Tear tear) throws IOException {
    List<Integer> witnesses = witnessesOf(offset);
    int torn = witnesses.size() == 1 ? witnesses.get(0) : -1;
    for (int r : witnesses) {
      if (showsPass(r)) {
        torn = torn < 0 ? r : torn;
      } else if (tear == Tear.SHOWN || !mayLack(r, offset, hadOutage)) {
        return -1;
      }
    }
    return torn;
  }

  private boolean hasAnyLimits() throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      if (!limitsOf(r).equals(CopyLimits.NONE) || cluster.mayBeCopiedFirst(r)) {
        return true;
      }
    }
    return false;
  }

  /** An outage outweighs a pass of the cleaner that no file shows. */
  private boolean mayLack(int replica, long offset, boolean hadOutage) throws IOException {
    CopyLimits own = limitsOf(replica);
    return own.maySkip(new OffsetRange(offset, offset))
        || (own.laterPass() == LaterPass.POSSIBLE && !hadOutage);
  }

  private boolean isOnAnyReplica(long offset) throws IOException {
    for (Replica replica : replicas) {
      if (hasRecord(replica, offset)) {
        return true;
      }
    }
    return false;
  }

  /** Only a batch that the cleaner has thinned out is decoded. */
  private boolean hasRecord(Replica replica, long offset) throws IOException {
    RecordBatchHeader header =
        locator.holding(replica, offset).map(BatchLocator.Located::header).orElse(null);
    if (header == null || header.recordsCount() > header.lastOffset() - header.baseOffset()) {
      return header != null;
    }
    SegmentCursor batch = new Batches(replica, offset).next();
    RecordCursor records = new RecordCursor();
    if (batch != null && batch.isInMemory() && records.open(batch.array(), batch.at())) {
      while (records.next()) {
        if (records.offset() == offset) {
          return true;
        }
      }
    }
    return false;
  }

  private int numberOf(String name) {
    return IntStream.range(0, replicas.size())
        .filter(r -> replicas.get(r).name().equals(name))
        .findFirst()
        .orElse(-1);
  }

  private Finding doubted(Finding finding, int torn) {
    String name = replicas.get(torn).name();
    return finding.toBuilder()
        .doubted(CopyDoubt.Reason.CHANGED_DURING_COPY, name.equals(finding.replica()) ? null : name)
        .build()
        .withCauses(finding.causes());
  }

  /** The verdict says what the files hold, and only the blame allows for a torn copy. */
  private Finding onlyProbable(Finding finding, int torn) {
    String name = replicas.get(torn).name();
    return finding.toBuilder()
        .doubted(
            CopyDoubt.Reason.CHANGED_WITHOUT_SIGN, name.equals(finding.replica()) ? null : name)
        .confidence(Confidence.INFERRED)
        .build()
        .withAssumption(
            "the log cleaner did not change the log of " + name + " while it was copied");
  }

  /**
   * For an answer that is open anyway, and in which no finding says that the copy may be the
   * reason.
   */
  public List<NotExamined> notesOnPasses() throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      if (limitsOf(r).laterPass() == LaterPass.SHOWN) {
        notes.add(noteOnPass(replicas.get(r)));
      }
    }
    return notes;
  }

  public static NotExamined noteOnPass(Replica replica) {
    return new NotExamined(
        replica.name(),
        "whether its own files show the same",
        "the log cleaner may have changed the log while its files were copied. Copy them again, or run logdiff on the broker",
        true);
  }

  /** If the broker was down, its own files do not belong together, so that must be asked. */
  public List<NotExamined> notesOn(int number) throws IOException {
    Replica replica = replicas.get(number);
    boolean wasRunning = replica.copy().wasRunning();
    return limitsOf(number).merged().stream()
        .map(baseOffset ->
            new NotExamined(
                replica.name(),
                "the indexes of the segment at " + baseOffset,
                wasRunning
                    ? "the log cleaner replaced that segment while its files were copied"
                    : "they are of a later pass of the log cleaner than its log, as in a copy of a running broker. Give --brokers-were running, or --brokers-were down",
                !wasRunning))
        .toList();
  }
}
