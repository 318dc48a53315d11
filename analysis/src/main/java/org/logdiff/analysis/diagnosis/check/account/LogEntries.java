package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.invariant.ForeignLogs;
import org.logdiff.analysis.diagnosis.invariant.LeadershipClaims;
import org.logdiff.analysis.diagnosis.invariant.LogBounds;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.evidence.replica.Availability;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** The entries of one partition directory: its live and deleted segments, and what it lacks. */
final class LogEntries {
  private static final String NOT_UPLOADED =
      "the given part of __remote_log_metadata shows no finished upload of them to tiered storage";

  private final PartitionSurroundings evidence;
  private final LogWitnesses witnesses;
  private final LogBounds bounds;
  private final Replica replica;
  private final Optional<PartitionDirectory> listing;
  private final List<Replica> others;
  private final List<Long> orphanedIndexes;
  private final List<StoredSegment> deleted = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();

  private LogEntries(
      PartitionSurroundings evidence, LogWitnesses witnesses, Optional<PartitionDirectory> listing)
      throws IOException {
    this.evidence = evidence;
    this.witnesses = witnesses;
    this.listing = listing;
    replica = witnesses.replica();
    others = witnesses.others();
    orphanedIndexes = listing.map(SegmentOpener::orphanedBaseOffsets).orElse(List.of());
    bounds = LogBounds.of(witnesses, orphanedIndexes);
    boolean hasGrown = hasRolledSinceOpening();
    for (SegmentFiles files : listing.map(PartitionDirectory::leftoverSegments).orElse(List.of())) {
      if (files.leftover().orElseThrow() == LeftoverSuffix.DELETED) {
        StoredSegment.of(replica.view(), files)
            .filter(segment -> segment.endOffset() > segment.baseOffset())
            .filter(segment -> !hasGrown || segment.endOffset() <= replica.logEndOffset())
            .ifPresent(deleted::add);
      }
    }
  }

  /**
   * Whether a running broker has rolled the log since it was opened. The segments that its cleaner
   * has replaced meanwhile then lie beyond the end that was read, and show no truncation.
   */
  private boolean hasRolledSinceOpening() {
    long lastBaseOffset =
        replica.segments().isEmpty() ? Long.MAX_VALUE : replica.segments().getLast().baseOffset();
    return listing.stream()
        .flatMap(each -> each.segments().stream())
        .anyMatch(files ->
            files.baseOffset() > lastBaseOffset && files.baseOffset() >= replica.logEndOffset());
  }

  /**
   * @param listing empty if the replica is a single file
   */
  static PartitionAccount of(
      PartitionSurroundings evidence,
      LogWitnesses witnesses,
      Optional<PartitionDirectory> listing,
      ForeignLogs foreign)
      throws IOException {
    Replica replica = witnesses.replica();
    LogEntries log = new LogEntries(evidence, witnesses, listing);
    log.addExpiredSegments();
    log.addHead();
    log.addBody();
    long storedEnd = log.addTail(foreign.leaders());
    foreign
        .of(evidence.partition(), replica)
        .ifPresent(suspicion ->
            log.add(
                suspicion.offsets().first(),
                suspicion.offsets().last() + 1,
                Location.NOWHERE,
                Reason.PERHAPS_OTHER_PARTITION,
                suspicion.why()));
    return new PartitionAccount(
        evidence.partition(),
        log.entries,
        witnesses.contradictions(log.bounds),
        replica.logStartOffset(),
        replica.logEndOffset(),
        storedEnd);
  }

  private long firstOffset() {
    return replica.segments().get(0).baseOffset();
  }

  /** Whether tiered storage has the offsets before the first segment. */
  private Availability remote() {
    boolean hasEarlierOffsets =
        bounds.epochs().firstStartOffset().orElse(Long.MAX_VALUE) < firstOffset();
    return evidence
        .config()
        .isTiered()
        .filter(isTiered -> hasEarlierOffsets && replica.fetched().isEmpty())
        .map(isTiered -> Availability.of(isTiered, true))
        .orElse(replica.inventory().of(EvidenceKind.REMOTE_SEGMENTS));
  }

  /**
   * A broker deletes a local segment only after its upload ({@code
   * UnifiedLog.isSegmentEligibleForDeletion}, Kafka 4.4.0). So tiered storage is taken to have all
   * offsets before the first segment, unless the recorded uploads end earlier.
   */
  private long uploadedEndOffset() {
    return replica.fetched().isPresent()
        ? firstOffset()
        : Math.min(firstOffset(), evidence.uploadedEndOffset().orElse(Long.MAX_VALUE));
  }

  /** Deleted segments that lie before the first live one. */
  private void addExpiredSegments() throws IOException {
    List<StoredSegment> gone = takeDeleted(0, firstOffset());
    long remoteStart =
        remote() == Availability.PRESENT
            ? bounds.epochs().firstStartOffset().orElse(Long.MAX_VALUE)
            : Long.MAX_VALUE;
    List<StoredSegment> tiered =
        gone.stream().filter(segment -> segment.baseOffset() >= remoteStart).toList();
    addDeleted(
        tiered.stream().filter(segment -> segment.endOffset() <= uploadedEndOffset()).toList(),
        Reason.SUPERSEDED,
        "they have been uploaded to tiered storage");
    addDeleted(
        tiered.stream().filter(segment -> segment.endOffset() > uploadedEndOffset()).toList(),
        Reason.DELETION_UNEXPLAINED,
        NOT_UPLOADED);
    List<StoredSegment> expired =
        gone.stream().filter(segment -> segment.baseOffset() < remoteStart).toList();
    if (!expired.isEmpty()) {
      List<SegmentFiles> before =
          Stream.concat(
                  gone.stream().map(StoredSegment::files),
                  SegmentsAtStart.of(listing.orElseThrow()).segments().stream())
              .toList();
      Expiry.Judgement judgement =
          new Expiry(evidence, before, replica).of(expired.size(), evidence.lastWriteMs());
      addDeleted(expired, judgement.reason(), judgement.why());
    }
  }

  /**
   * The deleted segments that begin in a range. One that overlaps an earlier one was merged into it
   * by compaction, and is left out.
   */
  private List<StoredSegment> takeDeleted(long from, long to) {
    List<StoredSegment> taken = new ArrayList<>();
    long next = from;
    for (StoredSegment segment : deleted) {
      if (segment.baseOffset() >= next && segment.baseOffset() < to) {
        taken.add(segment);
        next = segment.endOffset();
      }
    }
    deleted.removeAll(taken);
    return taken;
  }

  private void addDeleted(List<StoredSegment> segments, Reason reason, String why) {
    if (!segments.isEmpty()) {
      entries.add(
          new Entry(
              new OffsetRange(
                  segments.get(0).baseOffset(),
                  segments.stream().mapToLong(StoredSegment::endOffset).max().orElseThrow() - 1),
              Location.DELETED_SEGMENTS,
              replica.directory(),
              reason,
              reason.status(),
              why,
              segments.stream().map(StoredSegment::files).toList()));
    }
  }

  /**
   * Offsets before the first segment. Retention trims the leader epochs before it deletes a file,
   * and deletes the indexes with their log ({@code UnifiedLog.deleteSegments}, Kafka 4.4.0).
   */
  private void addHead() throws IOException {
    long epochsFrom = bounds.epochs().firstStartOffset().orElse(Long.MAX_VALUE);
    long indexesFrom = orphanedIndexes.isEmpty() ? Long.MAX_VALUE : orphanedIndexes.get(0);
    Availability remote = remote();
    boolean isStartMoved = replica.logStartOffset() > firstOffset();
    if (isStartMoved) {
      add(
          firstOffset(),
          replica.logStartOffset(),
          Location.LIVE_SEGMENTS,
          Reason.EXPIRED,
          "they are below the log start offset, so no consumer gets them");
    } else if (remote == Availability.PRESENT) {
      long from = replica.fetched().map(own -> own.logStartOffset()).orElse(epochsFrom);
      long inDeletedFrom =
          entries.stream()
              .filter(entry -> entry.status() != Reason.Status.DISCARDED)
              .filter(entry -> entry.offsets().first() >= from)
              .mapToLong(entry -> entry.offsets().first())
              .min()
              .orElse(firstOffset());
      add(from, uploadedEndOffset(), Location.TIERED_STORAGE, Reason.IN_LOG, "");
      addMissing(
          Math.max(from, uploadedEndOffset()), inDeletedFrom, Reason.PERHAPS_MISSING, NOT_UPLOADED);
    } else if (indexesFrom < firstOffset() && epochsFrom != firstOffset()) {
      addMissing(
          Math.min(indexesFrom, epochsFrom),
          firstOffset(),
          Reason.MISSING,
          SegmentTraces.ofIndexes(indexesFrom));
    } else if (epochsFrom < firstOffset() && replica.fetched().isEmpty()) {
      // A running broker renames the files a moment before it writes the trimmed epochs.
      long to = entries.isEmpty() ? firstOffset() : entries.get(0).offsets().first();
      addMissing(
          epochsFrom,
          to,
          remote == Availability.ABSENT ? Reason.MISSING : Reason.PERHAPS_MISSING,
          LeaderEpochCheckpoint.FILE_NAME
              + " says that the log begins at offset "
              + epochsFrom
              + (remote == Availability.ABSENT
                  ? ""
                  : ", so files are missing unless the topic uses tiered storage"));
    } else if (entries.isEmpty()) {
      addHeadWithoutTrace(epochsFrom == firstOffset());
    }
  }

  /** Offsets before the first segment that only other replicas or the cleanup policy show. */
  private void addHeadWithoutTrace(boolean areEpochsTrimmed) throws IOException {
    boolean isUnexplained = CompactedLogStart.isUnexplained(replica, evidence.config());
    Optional<Replica> longest =
        others.stream()
            .filter(other -> other.logStartOffset() < firstOffset())
            .min(Comparator.comparingLong(Replica::logStartOffset));
    if (longest.isPresent()) {
      Replica other = longest.get();
      Expiry.Judgement withoutTrace =
          new Expiry.Judgement(
              Reason.PERHAPS_MISSING, "nothing shows that retention has removed them here");
      // Epochs that begin inside the log were trimmed, or the log begins in an old message format.
      Optional<Expiry.Judgement> judgement =
          isUnexplained || replica.leaderEpochs().entries().isEmpty()
              ? Optional.of(withoutTrace)
              : expiryOfHead(other)
                  .filter(found -> found.reason() != Reason.EXPIRED)
                  .map(found -> areEpochsTrimmed ? found : withoutTrace);
      judgement.ifPresent(found ->
          add(
              other.logStartOffset(),
              Math.min(firstOffset(), other.logEndOffset()),
              Location.OTHER_REPLICA,
              found.reason(),
              other.name() + " has them, and " + found.why()));
    }
    if (isUnexplained && !areEpochsTrimmed && longest.isEmpty() && listing.isPresent()) {
      addMissing(
          0,
          firstOffset(),
          Reason.PERHAPS_MISSING,
          "compaction never removes the first segment, so files are missing unless the topic has had retention too (give its settings with --config)");
    }
  }

  /**
   * Each broker applies retention by itself, so another replica can still have the segments that
   * this one has deleted. They are judged as if they were still the first segments of this log.
   */
  private Optional<Expiry.Judgement> expiryOfHead(Replica other) throws IOException {
    Optional<PartitionDirectory> files = PartitionDirectory.list(other.view(), other.directory());
    if (listing.isEmpty() || files.isEmpty() || other.fetched().isPresent()) {
      return Optional.empty();
    }
    List<SegmentFiles> theirs = SegmentsAtStart.of(files.get()).segments();
    List<SegmentFiles> head = new ArrayList<>();
    for (int i = 0; i < theirs.size(); i++) {
      long end = i + 1 < theirs.size() ? theirs.get(i + 1).baseOffset() : other.logEndOffset();
      if (end <= firstOffset()
          && end > Math.max(theirs.get(i).baseOffset(), other.logStartOffset())) {
        head.add(theirs.get(i));
      }
    }
    List<SegmentFiles> before =
        Stream.concat(head.stream(), SegmentsAtStart.of(listing.get()).segments().stream())
            .toList();
    return head.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Expiry(evidence, before, replica).of(head.size(), evidence.lastWriteMs()));
  }

  /** The live segments, and the gaps between them. */
  private void addBody() throws IOException {
    List<OffsetRange> lacking = new ArrayList<>();
    List<Segment> segments = replica.segments();
    SegmentGaps gaps =
        new SegmentGaps(
            evidence,
            replica,
            others,
            orphanedIndexes,
            deleted.stream().map(StoredSegment::baseOffset).toList());
    for (int i = 0; i + 1 < segments.size(); i++) {
      OffsetRange offsets = replica.gapAfter(i).orElse(null);
      if (offsets == null) {
        continue;
      }
      long from = offsets.first();
      long to = offsets.last() + 1;
      Expiry.Judgement gap = gaps.of(i, from, to);
      List<StoredSegment> renamed =
          gap.reason() == Reason.PERHAPS_COMPACTED ? List.of() : takeDeleted(from, to);
      if (gap.reason() == Reason.PERHAPS_COMPACTED) {
        add(from, to, Location.NOWHERE, gap.reason(), gap.why());
      } else if (renamed.isEmpty()) {
        addMissing(from, to, gap.reason(), gap.why());
      } else {
        addDeleted(renamed, Reason.SET_ASIDE, "no live segment has taken their place");
      }
      lacking.add(offsets);
    }
    if (replica.logStartOffset() < replica.logEndOffset()) {
      OffsetRanges.of(
              List.of(new OffsetRange(replica.logStartOffset(), replica.logEndOffset() - 1)))
          .without(OffsetRanges.of(lacking))
          .toList()
          .forEach(live ->
              add(live.first(), live.last() + 1, Location.LIVE_SEGMENTS, Reason.IN_LOG, ""));
    }
    List<StoredSegment> truncated = takeDeleted(replica.logEndOffset(), Long.MAX_VALUE);
    addDeleted(
        truncated,
        Reason.TRUNCATED,
        "the broker has truncated its log to offset "
            + replica.logEndOffset()
            + ", as it does when the leader lacks the records");
    addDeleted(deleted, Reason.SUPERSEDED, "compaction has replaced these segments");
  }

  /**
   * Offsets after the log end that this broker had, or that another one has committed.
   *
   * @return how far this broker's log went at least
   */
  private long addTail(LeadershipClaims leaders) throws IOException {
    long end = replica.logEndOffset();
    long stored = bounds.storedEndOffset();
    addMissing(
        end,
        stored,
        Reason.END_MISSING,
        "the log ends at offset "
            + end
            + ", but its checkpoints, indexes or producer snapshots reach "
            + stored);
    boolean isOwn = replica.directory().endsWith(evidence.partition().toString());
    Optional<String> older =
        evidence.nodeId().isEmpty() || replica.fetched().isPresent() || !isOwn
            ? Optional.empty()
            : leaders.whyOlder(replica, evidence.nodeId().get(), evidence.history());
    long reached = Math.max(end, stored);
    Optional<Replica> furthest =
        others.stream().max(Comparator.comparingLong(LogEntries::committedEnd));
    if (furthest.isPresent() && committedEnd(furthest.get()) > reached) {
      Replica other = furthest.get();
      // A running cluster has moved on since any metadata log that was given.
      boolean isMember =
          isOwn && other.fetched().isEmpty() && evidence.hasAllCommitted(evidence.nodeId());
      String committed = other.name() + " has committed them";
      if (older.isPresent() || isMember) {
        add(
            reached,
            committedEnd(other),
            Location.OTHER_REPLICA,
            Reason.END_MISSING,
            committed
                + ", and "
                + older.orElse("the metadata log has this broker in the ISR or the ELR"));
        stored = committedEnd(other);
      } else {
        add(
            Math.max(reached, other.logStartOffset()),
            committedEnd(other),
            Location.OTHER_REPLICA,
            Reason.NOT_FETCHED,
            committed);
      }
    }
    if (isOwn && replica.fetched().isEmpty()) {
      long from = Math.max(end, stored);
      Optional<String> byEpochs = leaders.whyAllOlder(witnesses);
      Optional<String> doubt = byEpochs.isPresent() ? byEpochs : leaders.whyLeaderRanOn(witnesses);
      doubt.ifPresent(why -> add(from, from + 1, Location.NOWHERE, Reason.END_UNKNOWN, why));
    }
    return stored;
  }

  private static long committedEnd(Replica replica) {
    return Math.min(replica.highWatermark().orElse(0), replica.logEndOffset());
  }

  /**
   * Offsets that this broker should have. Another replica can have them. A follower takes the log
   * start offset of its leader, so offsets that another broker has deleted in the regular way,
   * which trims the leader epochs, are no loss.
   */
  private void addMissing(long from, long to, Reason reason, String why) throws IOException {
    if (from >= to) {
      return;
    }
    Optional<Replica> holder = holderOf(new OffsetRange(from, to - 1));
    Optional<Replica> past =
        others.stream()
            .filter(other -> reason != Reason.END_MISSING && holder.isEmpty())
            .filter(other -> other.logStartOffset() >= to)
            .filter(other -> other.leaderEpochs().firstStartOffset().orElse(-1) >= to)
            .findFirst();
    if (past.isPresent()) {
      add(
          from,
          to,
          Location.NOWHERE,
          Reason.EXPIRED,
          "they are below offset %d, at which the log of %s begins"
              .formatted(past.get().logStartOffset(), past.get().name()));
      return;
    }
    add(
        from,
        to,
        holder.isPresent() ? Location.OTHER_REPLICA : Location.NOWHERE,
        reason,
        why + holder.map(other -> "; the log of " + other.name() + " covers them").orElse(""));
  }

  /** Another replica whose log spans these offsets, and does not have the same gap. */
  private Optional<Replica> holderOf(OffsetRange offsets) throws IOException {
    for (Replica other : others) {
      if (other.covers(offsets.first())
          && other.covers(offsets.last())
          && SegmentTraces.hasBatch(other, offsets)) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  private void add(long from, long to, Location location, Reason reason, String why) {
    if (from < to) {
      entries.add(
          new Entry(new OffsetRange(from, to - 1), location, replica.directory(), reason, why));
    }
  }
}
