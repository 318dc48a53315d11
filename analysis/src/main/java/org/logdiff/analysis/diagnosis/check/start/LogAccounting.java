package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.PartitionAccount;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Holds the account of a partition directory against what the broker serves after it has loaded
 * that directory. Every offset that drops out is either intended to, or gets a hazard.
 */
public final class LogAccounting {
  private final EvidenceView view;
  private final BrokerAccount broker;
  private final LoadedLog log;
  private final ClusterMetadataLog metadata;
  private final List<Entry> absent = new ArrayList<>();
  private final List<Hazard> hazards = new ArrayList<>();

  private LogAccounting(
      EvidenceView view, BrokerAccount broker, ClusterMetadataLog metadata, LoadedLog log) {
    this.view = view;
    this.broker = broker;
    this.log = log;
    this.metadata = metadata;
  }

  static AccountedLog of(
      EvidenceView view,
      BrokerAccount broker,
      List<BrokerAccount> beside,
      ClusterMetadataLog metadata,
      LoadedLog log,
      ActiveSegments active,
      long atMs)
      throws IOException {
    // BrokerStart compares a future log with the replica that it replaces.
    boolean isOfMove =
        log.directory().toString().endsWith(PartitionDirectoryName.State.FUTURE.suffix())
            || (log.use() == LoadedLog.Use.DELETED
                && log.directory().endsWith(log.partition().toString()));
    if (isOfMove
        || log.partition().equals(PartitionStart.METADATA)
        || log.use() == LoadedLog.Use.NOT_LOADED) {
      return AccountedLog.NOTHING;
    }
    PartitionAccount account = broker.of(log.partition(), beside);
    boolean hasGrown =
        account.logEndOffset() > log.logEndOffset() && active.hasChanged(log.directory());
    return new LogAccounting(view, broker, metadata, log)
        .of(hasGrown ? account.before(log.logEndOffset()) : account, atMs);
  }

  private AccountedLog of(PartitionAccount account, long atMs) throws IOException {
    boolean isServed = log.use() == LoadedLog.Use.SERVED;
    int expired = (int) log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count();
    Optional<Entry> expiring =
        isServed && expired > 0 && log.hazards().isEmpty()
            ? broker.expiring(log.partition(), expired, atMs)
            : Optional.empty();
    Optional<Entry> certainlyExpiring =
        expiring.filter(entry -> entry.isIntended() && broker.knowsRetention(log.partition()));
    List<OffsetRange> loaded =
        isServed ? account.heldBetween(log.logStartOffset(), log.logEndOffset()) : List.of();
    for (Entry entry : account.dropouts(loaded)) {
      if (isHere(entry) && entry.location() == Location.LIVE_SEGMENTS) {
        addUnloaded(entry);
      }
    }
    for (Entry entry : account.entries()) {
      if (isHere(entry)
          && entry.location() != Location.LIVE_SEGMENTS
          && entry.status() != Reason.Status.SERVED
          && entry.reason() != Reason.SUPERSEDED
          && entry.reason() != Reason.NOT_FETCHED
          && certainlyExpiring.filter(gone -> isGapAmong(entry, gone)).isEmpty()) {
        addAbsent(entry, isServed);
      }
    }
    expiring.ifPresent(this::addExpiring);
    if (isServed) {
      addContradictions(account);
    }
    boolean isInUse = log.directory().endsWith(log.partition().toString());
    Balance balance =
        Balance.of(
            log.partition(),
            log.directory(),
            account.claim().filter(any -> isInUse),
            loaded,
            absent.stream().map(Entry::withoutFiles).toList(),
            "the log that the broker loads lacks them");
    return new AccountedLog(
        Optional.of(balance),
        hazards,
        certainlyExpiring.map(gone -> gone.offsets().last() + 1).orElse(log.logStartOffset()));
  }

  private void addContradictions(PartitionAccount account) throws IOException {
    for (Contradiction each : account.contradictions()) {
      DirectoryEntry file =
          each.invariant() == Invariant.SEGMENT_ORDER ? view.describe(each.doubted()) : null;
      if (file != null && file.sizeBytes() == 0) {
        // The offsets that seem to be lost are in the segment before.
        hazards.removeIf(hazard ->
            hazard.cause() == Hazard.Cause.NOT_LOADED
                || hazard.cause() == Hazard.Cause.MISSING_END
                || hazard.cause() == Hazard.Cause.MISSING_SEGMENTS);
        hazards.add(each.hazard(Hazard.Cause.EMPTY_SEGMENT_HIDES_RECORDS));
      } else if (log.hazards().stream().noneMatch(Hazard::leavesLogEndInDoubt)) {
        hazards.add(each.hazard());
      }
    }
  }

  /** Retention deletes the segments on both sides of such a gap. */
  private static boolean isGapAmong(Entry entry, Entry expiring) {
    return (entry.location() == Location.NOWHERE || entry.location() == Location.OTHER_REPLICA)
        && !entry.isDeletedOnlyHere()
        && entry.offsets().last() < expiring.offsets().last();
  }

  private void addAbsent(Entry entry, boolean isServed) {
    // The controller has ordered the deletion, but that of a whole topic may be a mistake.
    boolean isOfDeletedTopic =
        entry.location() == Location.DELETE_DIRECTORY && entry.reason() == Reason.TOPIC_DELETED;
    if (entry.status() == Reason.Status.UNVERIFIED && !isServed) {
      absent.add(entry.because(Reason.COMPACTED, "the directory is not served any more"));
    } else {
      absent.add(isOfDeletedTopic ? entry.judged(Reason.Status.IN_DOUBT) : entry);
    }
    if (isServed) {
      causeOf(entry).ifPresent(cause -> hazards.add(hazardOf(cause, entry)));
    }
  }

  private boolean isHere(Entry entry) {
    return entry.directory().equals(log.directory());
  }

  /** Offsets of live segments that are not in the loaded log. */
  private void addUnloaded(Entry entry) throws IOException {
    if (entry.status() != Reason.Status.SERVED) {
      return; // they were below the log start offset before the start too
    }
    boolean isServed = log.use() == LoadedLog.Use.SERVED;
    String why =
        !log.hazards().isEmpty()
            ? HazardWords.happens(log.hazards().get(0))
            : isServed
                ? "the log that the broker loads lacks them"
                : "the metadata does not assign this directory to the broker, which renames it to -stray";
    absent.add(
        entry.because(
            log.hazards().isEmpty() && !isServed && wasOnceAssigned()
                ? Reason.REASSIGNED
                : Reason.UNEXPLAINED,
            why));
    if (log.hazards().isEmpty() && isServed) {
      hazards.add(new Hazard(Hazard.Cause.NOT_LOADED, log.directory(), entry.offsets(), why));
    }
  }

  private boolean wasOnceAssigned() throws IOException {
    return metadata.isReadToTheEnd()
        && BrokerTexts.topicIdIfAny(view, log.directory())
            .filter(id -> !metadata.neverHad(log.partition().topic(), id))
            .isPresent()
        && !isOfOtherTopic(view, log, metadata);
  }

  /** Whether the directory has the id of a topic with another name. */
  public static boolean isOfOtherTopic(
      EvidenceView view, LoadedLog log, ClusterMetadataLog metadata) throws IOException {
    return BrokerTexts.topicIdIfAny(view, log.directory())
        .flatMap(metadata::topic)
        .filter(topic -> !topic.name().equals(log.partition().topic()))
        .isPresent();
  }

  private void addExpiring(Entry entry) {
    absent.add(entry);
    if (entry.status() != Reason.Status.DISCARDED) {
      hazards.add(
          new Hazard(
              Hazard.Cause.RETENTION_LOWERED, log.directory(), entry.offsets(), entry.why()));
    }
  }

  private Optional<Hazard.Cause> causeOf(Entry entry) {
    if (!entry.status().isOpen()) {
      return Optional.empty();
    }
    if (entry.reason() == Reason.PERHAPS_OTHER_PARTITION) {
      return Optional.of(Hazard.Cause.OTHER_PARTITIONS_LOG);
    }
    if (entry.location() == Location.DELETED_SEGMENTS) {
      return Optional.of(
          entry.reason() == Reason.TRUNCATED
              ? Hazard.Cause.TRUNCATED_SEGMENTS
              : entry.status() == Reason.Status.WANTED
                  ? Hazard.Cause.DELETED_SEGMENTS
                  : Hazard.Cause.DOUBTFUL_DELETED_SEGMENTS);
    }
    boolean isReported =
        log.hazards().stream()
            .anyMatch(hazard ->
                hazard.leavesLogEndInDoubt()
                    && (entry.reason() == Reason.END_MISSING
                        || entry.reason() == Reason.END_UNKNOWN
                        || hazard.offsets() == null
                        || hazard.offsets().contains(entry.offsets().first())));
    if (isReported) {
      return Optional.empty();
    }
    if (entry.reason() == Reason.END_MISSING) {
      return Optional.of(Hazard.Cause.MISSING_END);
    }
    if (entry.reason() == Reason.END_UNKNOWN) {
      return Optional.of(Hazard.Cause.OLDER_THAN_METADATA);
    }
    boolean isHead = entry.offsets().last() < log.logStartOffset();
    return Optional.of(
        isHead
                && entry.status() == Reason.Status.WANTED
                && metadata.replicas(log.partition()).size() > 1
            ? Hazard.Cause.LEADS_WITHOUT_FIRST_SEGMENTS
            : Hazard.Cause.MISSING_SEGMENTS);
  }

  /** Its path is the first file that holds the offsets, or the one that should hold them. */
  private Hazard hazardOf(Hazard.Cause cause, Entry entry) {
    if (cause == Hazard.Cause.OLDER_THAN_METADATA || cause == Hazard.Cause.OTHER_PARTITIONS_LOG) {
      return new Hazard(
          cause,
          log.directory(),
          entry.reason() == Reason.END_UNKNOWN ? null : entry.offsets(),
          entry.why());
    }
    List<Path> files = entry.segments().stream().map(segment -> segment.log().path()).toList();
    return new Hazard(
        cause,
        files.isEmpty()
            ? log.directory()
                .resolve(LogFileName.of(LogFileName.Kind.LOG, entry.offsets().first()).toString())
            : files.get(0),
        entry.offsets(),
        entry.why(),
        files.stream().map(Shown::fileName).toList(),
        null);
  }
}
