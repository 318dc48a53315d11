package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * Opens a replica: all segments first, then their transaction indexes and the producer snapshots.
 * After each of these steps the directory is listed again. If a broker has changed the segments
 * meanwhile, the replica is opened anew, up to three times.
 */
public final class ReplicaOpener {
  static final int TRIES = 3;

  private ReplicaOpener() {}

  /**
   * Opens a replica.
   *
   * @param notes takes what was not examined
   * @param failures takes what could not be read
   * @return empty if there is nothing to open; the notes say why
   * @throws IOException if the medium fails or files may not be read
   */
  public static Optional<Replica> open(
      ReplicaSource source, List<NotExamined> notes, List<String> failures) throws IOException {
    return open(source, Optional.empty(), notes, failures);
  }

  /**
   * As above.
   *
   * @param isTiered by the topic's settings; empty if they are not known
   */
  public static Optional<Replica> open(
      ReplicaSource source,
      Optional<Boolean> isTiered,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    return openListed(
        source,
        PartitionDirectory.list(source.view(), source.directory()),
        isTiered,
        false,
        notes,
        failures);
  }

  /**
   * As above, for a caller that has just listed the directory.
   *
   * @param listing empty if the directory has vanished
   * @param isOnlyCompacted whether the topic's settings show that it has no retention
   */
  public static Optional<Replica> openListed(
      ReplicaSource source,
      Optional<PartitionDirectory> listing,
      Optional<Boolean> isTiered,
      boolean isOnlyCompacted,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    return open(source, listing, isTiered, isOnlyCompacted, false, notes, failures);
  }

  /**
   * As above, but with nothing on the heap that grows with the log: without the entries of the
   * transaction indexes, and with only the open transactions of each producer snapshot. The notes
   * do not name absent segments, which the caller takes from the account of the partition.
   */
  public static Optional<Replica> openLean(
      ReplicaSource source, List<NotExamined> notes, List<String> failures) throws IOException {
    return openLean(
        source, PartitionDirectory.list(source.view(), source.directory()), notes, failures);
  }

  /** As above, for a caller that has just listed the directory. */
  public static Optional<Replica> openLean(
      ReplicaSource source,
      Optional<PartitionDirectory> listing,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    return open(source, listing, Optional.empty(), false, true, notes, failures);
  }

  private static Optional<Replica> open(
      ReplicaSource source,
      Optional<PartitionDirectory> firstListing,
      Optional<Boolean> isTiered,
      boolean isOnlyCompacted,
      boolean isLean,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      List<NotExamined> found = new ArrayList<>();
      Optional<PartitionDirectory> directory =
          attempt == 1 ? firstListing : PartitionDirectory.list(source.view(), source.directory());
      if (directory.isEmpty()) {
        notes.add(open(source, Shown.path(source.directory()), "the directory has vanished"));
        return Optional.empty();
      }
      SlimCopies.of(source.view()).requireWhole(directory.get());
      List<Segment> segments = new ArrayList<>();
      try {
        SegmentsAtStart atStart = SegmentsAtStart.of(directory.get());
        boolean isWhole = new SegmentOpener(directory.get(), atStart.segments()).open(segments);
        Optional<PartitionDirectory> again =
            PartitionDirectory.list(source.view(), source.directory());
        boolean isSame =
            isWhole && again.isPresent() && hasSameSegments(directory.get(), again.get());
        if (isSame || attempt == TRIES) {
          if (!isSame) {
            found.add(changing(source));
          }
          if (segments.isEmpty()) {
            found.add(open(source, Shown.path(source.directory()), "holds no .log file"));
            notes.addAll(found);
            return Optional.empty();
          }
          // A transaction index may have been made since the first listing.
          PartitionDirectory latest = isSame ? again.get() : directory.get();
          List<String> unread = new ArrayList<>();
          Replica replica =
              describe(
                  source,
                  isTiered,
                  isOnlyCompacted,
                  isLean,
                  latest,
                  latest.entries().equals(directory.get().entries())
                      ? atStart
                      : SegmentsAtStart.of(latest),
                  segments,
                  found,
                  unread);
          boolean isReplaced = isSame && !isLean && hasLostSegment(latest);
          if (!isReplaced || attempt == TRIES) {
            if (isReplaced) {
              found.add(changing(source));
            }
            notes.addAll(found);
            failures.addAll(unread);
            return Optional.of(replica);
          }
        }
      } catch (IOException | RuntimeException e) {
        close(segments);
        throw e;
      }
      close(segments);
    }
  }

  /**
   * Whether a broker has deleted or replaced a listed segment. An open log stays readable then, but
   * the path of its transaction index leads to no file, or to the index of the new segment. Kafka
   * renames the log before the indexes ({@code LogSegment.changeFileSuffixes}, 4.4).
   */
  private static boolean hasLostSegment(PartitionDirectory listed) throws IOException {
    Optional<PartitionDirectory> now = PartitionDirectory.list(listed.view(), listed.path());
    return now.isEmpty()
        || (now.get() != listed && !new HashSet<>(keys(now.get())).containsAll(keys(listed)));
  }

  private static NotExamined changing(ReplicaSource source) {
    return open(
            source,
            "segments that were created or deleted while they were opened",
            "a broker is changing "
                + Shown.path(source.directory())
                + "; read a copy, or stop the broker")
        .withCause(NotExamined.Cause.CHANGING_SEGMENTS);
  }

  private static NotExamined open(ReplicaSource source, String what, String why) {
    return new NotExamined(source.name(), what, why, true);
  }

  private static void close(List<Segment> segments) throws IOException {
    for (Segment segment : segments) {
      segment.close();
    }
  }

  /**
   * Whether no segment came, went or was replaced between two listings. A listing that overlaps a
   * replacement can have the new log beside an old segment's index, which would end that log early.
   */
  public static boolean hasSameSegments(PartitionDirectory a, PartitionDirectory b) {
    return a == b
        || (keys(a).equals(keys(b))
            && SegmentOpener.orphanedBaseOffsets(a).equals(SegmentOpener.orphanedBaseOffsets(b)));
  }

  private static List<String> keys(PartitionDirectory directory) {
    Stream<SegmentFiles> swaps =
        directory.leftoverSegments().stream()
            .filter(files -> files.leftover().orElseThrow() == LeftoverSuffix.SWAP);
    return Stream.concat(directory.segments().stream(), swaps)
        .map(s -> s.log().path().getFileName() + " " + s.log().entry().fileKey())
        .toList();
  }

  private static Replica describe(
      ReplicaSource source,
      Optional<Boolean> isTiered,
      boolean isOnlyCompacted,
      boolean isLean,
      PartitionDirectory directory,
      SegmentsAtStart atStart,
      List<Segment> segments,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    notes.addAll(atStart.notes(source.name()));
    List<NotExamined> ofAbsentSegments = isLean ? new ArrayList<>() : notes;
    noteLeftovers(source, directory, notes);
    noteOrphanedIndexes(source, directory, ofAbsentSegments);
    GivenFiles.note(source.name(), directory, notes);
    SmallFiles files = new SmallFiles(source.name(), notes, failures);
    LogDir logDir = source.logDir();
    long firstOffset = segments.get(0).baseOffset();
    LogEnd.Last last = LogEnd.lastOf(segments.get(segments.size() - 1));
    segments.set(
        segments.size() - 1,
        UnfinishedWrites.without(source.view(), logDir.copy(), segments.getLast(), last));
    long logEnd = last.offset();
    Optional<FetchedReplica> fetched = FetchedReplica.in(directory);
    if (fetched.isPresent() || logDir.fetched().isPresent()) {
      return describeFetched(
          source,
          requireWhole(source, fetched, segments),
          segments,
          logEnd,
          isLean ? List.of() : abortedTransactions(source, atStart, files),
          ofAbsentSegments);
    }
    long logStart = logStart(source, firstOffset, logEnd, notes);
    LeaderEpochs epochs = leaderEpochs(directory, files);
    // Kafka tiers no compacted topic (LogConfig.validateRemoteStorageRequiresDeleteCleanupPolicy).
    Optional<Boolean> tiering = isOnlyCompacted ? Optional.of(false) : isTiered;
    Optional<EarlierOffsets> earlier = EarlierOffsets.of(source, firstOffset, epochs, tiering);
    // A segment of which only indexes are there is named already.
    if (SegmentOpener.orphanedBaseOffsets(directory).stream().allMatch(at -> at > firstOffset)) {
      boolean mayBeDeleting = logDir.isInUse() && !isOnlyCompacted;
      earlier.ifPresent(offsets ->
          ofAbsentSegments.add(
              offsets.note(source.name(), mayBeDeleting && offsets.areRenamedIn(directory))));
    }
    List<Replica.SnapshotAt> snapshots =
        snapshots(directory, logDir.copy(), atStart, files, isLean);
    Inventory inventory =
        FileInventory.of(
                source,
                atStart.segments(),
                !snapshots.isEmpty(),
                epochs,
                FileInventory.endsInLegacyFormat(segments, last))
            .with(
                EvidenceKind.FILE_TIMES,
                FileInventory.hasFileTimes(source.view(), segments, last),
                false)
            .with(
                EvidenceKind.REMOTE_SEGMENTS,
                earlier.map(EarlierOffsets::remote).orElse(Availability.ABSENT));
    return new Replica(
        source.view(),
        source.name(),
        source.directory(),
        logDir.nodeId(),
        segments,
        logStart,
        logEnd,
        LogDir.entry(logDir.highWatermarks(), source.partition()),
        LogDir.entry(logDir.cleanerOffsets(), source.partition()),
        inventory,
        epochs,
        snapshots,
        logStart == logEnd && logDir.stoppedCleanly().orElse(false)
            ? List.of()
            : OpenBelowLogStart.of(segments.get(segments.size() - 1), logStart, snapshots),
        isLean ? List.of() : abortedTransactions(source, atStart, files),
        deletedLogs(directory, atStart),
        new LastStop(
            logDir.stoppedCleanly(),
            LogDir.entry(logDir.recoveryPoints(), source.partition()),
            logDir.copy()),
        Optional.empty(),
        logDir.slim());
  }

  /** A file that is missing in a fetched copy would look like a loss on the broker. */
  private static FetchedReplica requireWhole(
      ReplicaSource source, Optional<FetchedReplica> fetched, List<Segment> segments)
      throws IOException {
    long bytes = segments.stream().mapToLong(Segment::originalBytes).sum();
    return fetched
        .filter(replica -> replica.logBytes() == bytes)
        .orElseThrow(() ->
            new IOException(
                Shown.path(source.directory())
                    + " is not as it was fetched; copy the evidence again, or run logdiff collect again"));
  }

  private static Replica describeFetched(
      ReplicaSource source,
      FetchedReplica fetched,
      List<Segment> segments,
      long logEnd,
      List<Replica.AbortedIn> aborted,
      List<NotExamined> notes) {
    if (fetched.logStartOffset() < fetched.localStartOffset()) {
      notes.add(
          new EarlierOffsets(
                  fetched.logStartOffset(), fetched.localStartOffset(), Availability.PRESENT, true)
              .note(source.name(), false));
    }
    return new Replica(
        source.view(),
        source.name(),
        source.directory(),
        source.logDir().nodeId(),
        segments,
        Math.max(fetched.logStartOffset(), fetched.localStartOffset()),
        logEnd,
        OptionalLong.of(fetched.highWatermark()),
        OptionalLong.empty(),
        FetchedInventory.of(fetched, !aborted.isEmpty()),
        LeaderEpochs.of(fetched),
        List.of(),
        List.of(),
        aborted,
        List.of(),
        LastStop.unknown(BrokerCopy.Reason.FETCHED),
        Optional.of(fetched),
        source.logDir().slim());
  }

  /** A log start beyond the log's end would hide all of the log. */
  private static long logStart(
      ReplicaSource source, long firstOffset, long logEnd, List<NotExamined> notes) {
    OptionalLong stored = LogDir.entry(source.logDir().logStartOffsets(), source.partition());
    if (stored.isPresent() && stored.getAsLong() > logEnd) {
      if (source.logDir().copy().wasRunning()) {
        return logEnd; // the broker has deleted all that was copied
      }
      notes.add(
          open(
              source,
              OffsetCheckpoint.Kind.LOG_START.fileName(),
              "says that the log starts at "
                  + stored.getAsLong()
                  + ", beyond its end at "
                  + logEnd
                  + "; it was compared as if it said nothing, but "
                  + AtStart.DROPS_LOG.words()));
      return firstOffset;
    }
    return Math.max(firstOffset, stored.orElse(firstOffset));
  }

  private static void noteLeftovers(
      ReplicaSource source, PartitionDirectory directory, List<NotExamined> notes) {
    for (SegmentFiles files : directory.leftoverSegments()) {
      LeftoverSuffix suffix = files.leftover().orElseThrow();
      if (suffix == LeftoverSuffix.CLEANED && !source.logDir().isInUse()) {
        notes.add(
            new NotExamined(
                source.name(),
                Shown.fileName(files.log().path()),
                "left by a cleaner pass that was running when this was copied or the broker stopped;"
                    + " not part of the log",
                false));
      }
    }
  }

  private static void noteOrphanedIndexes(
      ReplicaSource source, PartitionDirectory directory, List<NotExamined> notes) {
    for (long base : SegmentOpener.orphanedBaseOffsets(directory)) {
      notes.add(
          open(
                  source,
                  LogFileName.of(LogFileName.Kind.LOG, base).toString(),
                  "missing; only indexes of that segment are there. If this is a copy, see whether the"
                      + " original has the file, and copy it too")
              .withCause(NotExamined.Cause.ABSENT_OFFSETS));
    }
  }

  private static LeaderEpochs leaderEpochs(PartitionDirectory directory, SmallFiles files) {
    return files
        .read(directory.path().resolve(LeaderEpochCheckpoint.FILE_NAME), directory::leaderEpochs)
        .flatMap(file ->
            file.damages().isEmpty()
                ? file.value().map(LeaderEpochs::of)
                : Optional.of(LeaderEpochs.DAMAGED))
        .orElse(LeaderEpochs.NONE);
  }

  private static List<Replica.SnapshotAt> snapshots(
      PartitionDirectory directory,
      BrokerCopy copy,
      SegmentsAtStart atStart,
      SmallFiles files,
      boolean isLean) {
    List<Replica.SnapshotAt> snapshots = new ArrayList<>();
    for (LogFile file : directory.producerSnapshots()) {
      if (atStart.isReplaced(file.name().offset().orElse(-1))) {
        continue;
      }
      files
          .whole(file.path(), () -> UnfinishedWrites.producerSnapshot(directory.view(), copy, file))
          .map(state -> isLean ? onlyOpen(state) : state)
          .ifPresent(state ->
              snapshots.add(
                  new Replica.SnapshotAt(file.name().offset().orElse(0), file.path(), state)));
    }
    snapshots.sort(Comparator.comparingLong(Replica.SnapshotAt::offset));
    return snapshots;
  }

  private static ProducerSnapshot onlyOpen(ProducerSnapshot state) {
    return new ProducerSnapshot(
        state.version(),
        state.crc(),
        state.producerEntries().stream().filter(ProducerEntry::hasOpenTransaction).toList());
  }

  private static List<Replica.AbortedIn> abortedTransactions(
      ReplicaSource source, SegmentsAtStart atStart, SmallFiles files) {
    List<Replica.AbortedIn> entries = new ArrayList<>();
    for (SegmentFiles segment : atStart.segments()) {
      segment
          .transactionIndex()
          .flatMap(file ->
              files.decoded(
                  file.path(),
                  () ->
                      UnfinishedWrites.transactionIndex(
                          source.view(), source.logDir().copy(), file)))
          .ifPresent(index ->
              entries.addAll(
                  Replica.AbortedIn.allOf(segment.transactionIndex().get().path(), index)));
    }
    return entries;
  }

  private static List<Path> deletedLogs(PartitionDirectory directory, SegmentsAtStart atStart) {
    List<Path> logs = new ArrayList<>();
    directory.leftoverSegments().stream()
        .filter(files -> files.leftover().orElseThrow() == LeftoverSuffix.DELETED)
        .filter(files -> files.log().name().kind() == LogFileName.Kind.LOG)
        .forEach(files -> logs.add(files.log().path()));
    atStart.replaced().forEach(files -> logs.add(files.log().path()));
    return logs;
  }
}
