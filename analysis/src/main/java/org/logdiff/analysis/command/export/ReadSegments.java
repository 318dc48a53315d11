package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.PartitionAccount;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Divides the account of a partition into three: the segments that are read, the missing offsets
 * that are holes in that log, and the entries that are left out.
 */
public final class ReadSegments {

  /** Which of the records are read that the broker has deleted, but not yet erased. */
  public enum Deleted {
    NONE,
    /** Those that retention or DeleteRecords has removed. */
    EXPIRED,
    /** Also those that the broker has truncated, which may be of another leader's history. */
    EXPIRED_AND_TRUNCATED
  }

  private final BrokerAccount broker;
  private final TopicPartition partition;
  private final Replica stored;
  private final Deleted deleted;
  private final List<SegmentFiles> deletedSegments = new ArrayList<>();
  private final List<Segment> segments;
  private final List<Entry> missing = new ArrayList<>();
  private final Set<Long> damagedEnds = new HashSet<>();
  private PartitionAccount account;

  /** No committed record lies at or beyond this offset, as another replica shows. */
  private long committedLimit = Long.MAX_VALUE;

  private Replica replica;

  ReadSegments(BrokerAccount broker, TopicPartition partition, Replica stored, Deleted deleted)
      throws IOException {
    this.broker = broker;
    this.partition = partition;
    this.stored = stored;
    this.deleted = deleted;
    segments = new ArrayList<>(stored.segments());
    account = broker.of(partition, stored, List.of());
    for (Entry entry : account.entries()) {
      for (SegmentFiles files : isRead(entry) ? entry.segments() : List.<SegmentFiles>of()) {
        open(files);
      }
    }
    segments.sort(Comparator.comparingLong(Segment::baseOffset));
    settle();
  }

  private void open(SegmentFiles files) throws IOException {
    Optional<ReadOnlyFile> log = files.log().open(stored.view());
    if (log.isEmpty()) {
      throw new IOException(
          files.log().path()
              + " has just been erased by a running broker; copy the partition directory at once, or stop the broker");
    }
    segments.add(
        new Segment(
            stored.view(), files.baseOffset(), log.get(), Optional.empty(), SegmentExtent.UNKNOWN));
    deletedSegments.add(files);
  }

  /** Draws up the account again, with what the replicas of other brokers show. */
  public void consider(List<ReadSegments> others) throws IOException {
    if (!others.isEmpty()) {
      account = broker.of(partition, stored, others.stream().map(ReadSegments::stored).toList());
      settle();
    }
    for (ReadSegments other : others) {
      if (hasAllCommitted(other) && other.endsInWholeBatch()) {
        committedLimit = Math.min(committedLimit, other.stored.logEndOffset());
      }
    }
  }

  private boolean endsInWholeBatch() throws IOException {
    Segment last = stored.segments().get(stored.segments().size() - 1);
    return storedEndOffset() <= stored.logEndOffset()
        && (last.sizeBytes() == 0
            || new BatchLocator()
                .holding(stored, stored.logEndOffset() - 1)
                .filter(batch ->
                    batch.segment().equals(last)
                        && batch.position() + batch.header().sizeBytes() == last.sizeBytes())
                .isPresent());
  }

  /** Whether a replica in the ISR or the ELR shows that nothing was committed from an offset on. */
  public boolean isBeyondAllCommitted(long offset) {
    return offset >= committedLimit;
  }

  /** Takes offsets between two segments for missing, on evidence that the account does not have. */
  public void addMissing(List<Entry> entries) {
    missing.addAll(entries);
  }

  /** The account goes by whole batches, so it takes damage at the end of a segment for a gap. */
  void explainByDamage(long lastOffsetOfGap) {
    damagedEnds.add(lastOffsetOfGap);
  }

  private void settle() {
    missing.clear();
    account.entries().stream().filter(this::isHole).forEach(missing::add);
    long start = deleted == Deleted.NONE ? stored.logStartOffset() : segments.get(0).baseOffset();
    start = Math.min(start, missing.isEmpty() ? start : missing.get(0).offsets().first());
    replica = stored.with(segments, start);
  }

  private boolean isRead(Entry entry) {
    return switch (entry.location()) {
      case LIVE_SEGMENTS -> entry.reason() == Reason.IN_LOG || deleted != Deleted.NONE;
      case DELETED_SEGMENTS ->
          entry.reason() == Reason.TRUNCATED
              ? deleted == Deleted.EXPIRED_AND_TRUNCATED
              : entry.reason() != Reason.SUPERSEDED && deleted != Deleted.NONE;
      default -> false;
    };
  }

  /** Whatever the reason why a replica lacks offsets, they can be filled if another has them. */
  private boolean isHole(Entry entry) {
    return entry.reason() == Reason.MISSING
        || (entry.reason() == Reason.PERHAPS_MISSING && entry.location() == Location.OTHER_REPLICA)
        || isRestoredFromOther(entry);
  }

  private boolean isRestoredFromOther(Entry entry) {
    return deleted != Deleted.NONE && entry.isDeletedOnlyHere();
  }

  /** The replica as its broker would load it. */
  public Replica stored() {
    return stored;
  }

  /**
   * The log as it is read: with the deleted segments that are wanted, and starting where it should.
   * Its log start offset is below its first segment if the segments before that are missing.
   */
  Replica replica() {
    return replica;
  }

  /** The {@code .deleted} segments that are read. */
  List<SegmentFiles> deletedSegments() {
    return deletedSegments;
  }

  /** Whether records are read that the broker no longer serves. */
  public boolean readsDeletedRecords() {
    return lastDeletedOffset().isPresent();
  }

  public OptionalLong lastDeletedOffset() {
    return account.entries().stream()
        .filter(entry ->
            (isRead(entry) && entry.reason() != Reason.IN_LOG) || isRestoredFromOther(entry))
        .mapToLong(entry -> entry.offsets().last())
        .max();
  }

  /** Whether records that the broker has deleted are taken from another replica. */
  public boolean restoresFromOther() {
    return account.entries().stream().anyMatch(this::isRestoredFromOther);
  }

  /**
   * Whether all that was given is {@code .deleted} files, as in a folder that a plan has filled.
   */
  boolean hasOnlyDeletedFiles() {
    return stored.segments().get(0).log().path().toString().endsWith(".deleted");
  }

  boolean isDeleted(Segment segment) {
    return deletedSegments.stream()
        .anyMatch(files -> files.log().path().equals(segment.log().path()));
  }

  /** The first reason for which some of these offsets are a hole. */
  Optional<Entry> missingIn(long first, long last) {
    return missing.stream()
        .filter(each -> each.offsets().first() <= last && first <= each.offsets().last())
        .findFirst();
  }

  /** The contradictions between this log and other files. */
  public List<NotExamined> contradictions() {
    return account.contradictions().stream().map(Contradiction::note).toList();
  }

  long storedEndOffset() {
    return account.storedEndOffset();
  }

  /** Whether the offsets before the first segment are in tiered storage, or may be. */
  public boolean mayContinueInTieredStorage() {
    long first = segments.get(0).baseOffset();
    return leftOut().stream()
        .filter(entry -> entry.offsets().first() < first)
        .anyMatch(entry ->
            entry.location() == Location.TIERED_STORAGE
                || entry.reason() == Reason.PERHAPS_MISSING);
  }

  /** The entries that are neither read nor holes, without mere copies of other entries. */
  public List<Entry> leftOut() {
    return account.entries().stream()
        .filter(
            entry -> !isRead(entry) && !isHole(entry) && entry.status() != Reason.Status.UNVERIFIED)
        .filter(entry -> !isOfDamage(entry))
        .filter(
            entry -> entry.reason() != Reason.SUPERSEDED && entry.reason() != Reason.END_MISSING)
        .toList();
  }

  private boolean isOfDamage(Entry entry) {
    return entry.location() == Location.NOWHERE
        && entry.reason() != Reason.PERHAPS_OTHER_PARTITION
        && entry.reason() != Reason.END_UNKNOWN
        && damagedEnds.contains(entry.offsets().last());
  }

  /** Whether the metadata says that another replica has every committed record. */
  private boolean hasAllCommitted(ReadSegments other) throws IOException {
    return broker.hasAllCommitted(partition, other.stored);
  }

  /**
   * Holds what a command has read against the claim of the account.
   *
   * @param asked the offsets that the command was asked for
   * @param readToOffset after the last batch or hole that the command has reached
   * @param innerGaps see {@link LogWalk#innerGaps}
   * @param holes that remain
   * @param leftOut the entries of {@link #leftOut} as the command judges them
   */
  Balance balance(
      OffsetRange asked,
      long readToOffset,
      List<OffsetRange> innerGaps,
      List<Hole> holes,
      List<Entry> leftOut) {
    List<Entry> absent = new ArrayList<>(leftOut);
    holes.forEach(hole -> hole.entry(stored.directory()).ifPresent(absent::add));
    account.entries().stream()
        .filter(entry -> entry.status() == Reason.Status.UNVERIFIED && !isOfDamage(entry))
        .filter(entry -> missingIn(entry.offsets().first(), entry.offsets().last()).isEmpty())
        .filter(entry -> entry.touches(asked.first(), asked.last()))
        .forEach(absent::add);
    innerGaps.stream()
        .map(gap ->
            new Entry(
                gap,
                Location.NOWHERE,
                stored.directory(),
                Reason.PERHAPS_COMPACTED,
                "a log cleaner has written their segment"))
        .filter(entry -> entry.touches(asked.first(), asked.last()))
        .forEach(absent::add);
    long start = replica.logStartOffset();
    return Balance.of(
        partition,
        stored.directory(),
        account.claim().stream()
            .flatMap(claim ->
                OffsetRanges.of(List.of(claim)).within(asked.first(), asked.last(), 1).stream())
            .findFirst(),
        start < readToOffset ? List.of(new OffsetRange(start, readToOffset - 1)) : List.of(),
        absent,
        "the log's checkpoints or last batches name them, but no batch was read for them");
  }
}
