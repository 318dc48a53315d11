package org.logdiff.analysis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.check.account.BrokerAccount;
import org.logdiff.analysis.check.account.Entry;
import org.logdiff.analysis.check.account.Location;
import org.logdiff.analysis.check.account.PartitionAccount;
import org.logdiff.analysis.check.account.Reason;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Holds the account of a partition directory against what the broker serves after it has loaded
 * that directory. Every offset that drops out is either intended to, or gets a hazard.
 */
final class LogAccounting {
  private final BrokerAccount broker;
  private final LoadedLog log;
  private final ClusterMetadataLog metadata;
  private final List<Dropout> dropouts = new ArrayList<>();
  private final List<Hazard> hazards = new ArrayList<>();

  private LogAccounting(BrokerAccount broker, ClusterMetadataLog metadata, LoadedLog log) {
    this.broker = broker;
    this.log = log;
    this.metadata = metadata;
  }

  static AccountedLog of(
      BrokerAccount broker,
      List<BrokerAccount> beside,
      ClusterMetadataLog metadata,
      LoadedLog log,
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
    LogAccounting accounting = new LogAccounting(broker, metadata, log);
    accounting.addAll(broker.of(log.partition(), beside), atMs);
    return new AccountedLog(accounting.dropouts, accounting.hazards);
  }

  private void addAll(PartitionAccount account, long atMs) throws IOException {
    boolean isServed = log.use() == LoadedLog.Use.SERVED;
    List<OffsetRange> loaded =
        isServed && log.logStartOffset() < log.logEndOffset()
            ? List.of(new OffsetRange(log.logStartOffset(), log.logEndOffset() - 1))
            : List.of();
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
          && entry.reason() != Reason.NOT_FETCHED) {
        dropouts.add(Dropout.of(log.partition(), entry));
        if (isServed) {
          causeOf(entry).ifPresent(cause -> hazards.add(hazardOf(cause, entry)));
        }
      }
    }
    int expired = (int) log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count();
    if (isServed && expired > 0 && log.hazards().isEmpty()) {
      broker.expiring(log.partition(), expired, atMs).ifPresent(this::addExpiring);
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
    dropouts.add(
        new Dropout(
            log.partition(),
            log.directory(),
            entry.offsets(),
            entry.location(),
            log.hazards().isEmpty() && !isServed && wasOnceAssigned(),
            why));
    if (log.hazards().isEmpty() && isServed) {
      hazards.add(new Hazard(Hazard.Cause.NOT_LOADED, log.directory(), entry.offsets(), why));
    }
  }

  private boolean wasOnceAssigned() throws IOException {
    return metadata.isReadToTheEnd()
        && BrokerTexts.topicIdIfAny(log.directory())
            .filter(id -> !metadata.neverHad(log.partition().topic(), id))
            .isPresent();
  }

  private void addExpiring(Entry entry) {
    dropouts.add(Dropout.of(log.partition(), entry));
    if (entry.status() != Reason.Status.DISCARDED) {
      hazards.add(
          new Hazard(
              Hazard.Cause.RETENTION_LOWERED, log.directory(), entry.offsets(), entry.why()));
    }
  }

  private Optional<Hazard.Cause> causeOf(Entry entry) {
    if (entry.status() == Reason.Status.DISCARDED) {
      return Optional.empty();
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
            .anyMatch(
                hazard ->
                    hazard.leavesLogEndInDoubt()
                        && (entry.reason() == Reason.END_MISSING
                            || hazard.offsets() == null
                            || hazard.offsets().contains(entry.offsets().first())));
    if (isReported) {
      return Optional.empty();
    }
    if (entry.reason() == Reason.END_MISSING) {
      return Optional.of(Hazard.Cause.MISSING_END);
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
    List<Path> files = entry.segments().stream().map(segment -> segment.log().path()).toList();
    return new Hazard(
        cause,
        files.isEmpty()
            ? log.directory()
                .resolve(LogFileName.of(LogFileName.Kind.LOG, entry.offsets().first()).toString())
            : files.get(0),
        entry.offsets(),
        entry.why(),
        files.stream().map(file -> file.getFileName().toString()).toList(),
        null);
  }
}
