package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.SegmentFiles;

/**
 * What can be moved away from a broker whose disk is too full for it to start. The start is
 * replayed with and without those files, and they are named only if it does no worse without them.
 */
final class MovableFiles {
  private final EvidenceView view;
  private final List<Path> logDirs;
  private final GivenConfig config;
  private final long atMs;
  private final BrokerNames names;

  MovableFiles(
      EvidenceView view, List<Path> logDirs, GivenConfig config, long atMs, BrokerNames names) {
    this.view = view;
    this.names = names;
    this.logDirs = logDirs;
    this.config = config;
    this.atMs = atMs;
  }

  /**
   * The closed segments that the broker's first check of retention deletes by settings that are
   * known, unless the account of the broker's records doubts that they were meant to expire.
   *
   * @param highWatermark as stored: what lies above it may not be committed
   */
  static void offerExpired(
      Usage.Survey survey,
      Account account,
      StoredLog log,
      TopicRetention limits,
      OptionalLong highWatermark)
      throws IOException {
    long atMs = Math.min(survey.startMs(), survey.request().nowMs());
    long keptFrom = Math.min(highWatermark.orElse(0), log.baseOffset(log.active()));
    int certain = limits.certainRule().expired(log, log.logStartOffset(), keptFrom, atMs);
    int assumed = limits.rule().expired(log, log.logStartOffset(), keptFrom, atMs);
    Optional<Entry> doubtful =
        certain == 0
            ? Optional.empty()
            : survey
                .records()
                .expiring(account.partition.orElseThrow(), certain, atMs)
                .filter(entry -> entry.status() != Reason.Status.DISCARDED);
    if (doubtful.isPresent()) {
      Relief relief = Relief.of(log.bytes(0, certain));
      for (ConfigValue limit : limits.limits()) {
        relief = limit.isKnown() ? relief.setting(limit.key(), limit.text()) : relief;
      }
      account.need(
          SpaceAction.CONFIRM_RETENTION,
          relief.remarking(List.of(account.name + ": " + doubtful.get() + ".")));
      survey
          .notes()
          .add(
              new NotExamined(
                  null, account.name, "its retention may have been lowered by mistake", true));
      return;
    }
    // The oldest first, so that a move that breaks off leaves no gap.
    for (int s = 0; s < Math.min(certain, log.active()); s++) {
      SegmentFiles files = log.files(s);
      Stream.of(
              Optional.of(files.log()),
              files.offsetIndex(),
              files.timeIndex(),
              files.transactionIndex())
          .flatMap(Optional::stream)
          .forEach(file -> account.movable.add(file.entry()));
    }
    if (certain > 0) {
      account.expired = log.expiredBelow(Math.min(certain, log.active()));
    }
    if (assumed > certain && limits.isUpToDate()) {
      account.need(SpaceAction.GIVE_SETTINGS, Relief.of(log.bytes(certain, assumed)));
    }
  }

  /** Gives each account its need, and returns the log dirs in which that frees anything. */
  Set<Path> make(List<Account> accounts, List<NotExamined> notes, List<String> failures)
      throws IOException {
    List<Account> moved =
        new ArrayList<>(accounts.stream().filter(account -> !account.movable.isEmpty()).toList());
    StartReport before = start(List.of());
    failures.addAll(before.failures());
    if (before.brokers().size() != 1) {
      return Set.of();
    }
    StartReport after = moved.isEmpty() ? before : start(moved);
    if (!moved.isEmpty() && !isNoWorse(before, after, moved)) {
      List<Account> kept = new ArrayList<>();
      keepHarmless(before, moved, kept);
      moved.removeAll(kept);
      moved.forEach(account ->
          notes.add(
              new NotExamined(
                  null,
                  account.path.toString(),
                  "nothing of it is to be moved: the replay of the start goes worse without its files",
                  false)));
      moved = kept;
      after = start(moved);
    }
    Map<String, List<Finding>> expected = newlyUnaccounted(before, after);
    Set<Path> relieved = new HashSet<>();
    for (Account account : moved) {
      long own = 0;
      for (DirectoryEntry entry : account.movable) {
        own += FileAccounts.bytes(view, entry);
      }
      own = Math.min(own, account.bytes);
      if (own == 0) {
        continue;
      }
      relieved.add(account.logDir());
      account.needs.removeIf(need ->
          need.type() == SpaceAction.MOVE_STRAY_DIRECTORIES
              || need.type() == SpaceAction.MOVE_FOREIGN_FILES);
      account.need(
          SpaceAction.MAKE_ROOM,
          Relief.of(own)
              .deleting(account.expired.offset(), account.expired.records(), 0)
              .remarking(account.remarks),
          account.movable.stream().map(DirectoryEntry::path).toList(),
          account.expired.records() == 0
              ? List.of()
              : expected.getOrDefault(account.name, List.of()));
    }
    return relieved;
  }

  /**
   * By partition, what {@code start} reports only because the expired segments are gone: it cannot
   * tell moved segments from lost ones.
   */
  private static Map<String, List<Finding>> newlyUnaccounted(
      StartReport before, StartReport after) {
    Set<String> earlier =
        before.brokers().get(0).findings().stream()
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    Map<String, List<Finding>> findings = new HashMap<>();
    for (PartitionFacts facts : after.partitions()) {
      facts.findings().stream()
          .filter(finding ->
              finding.kind() == FindingKind.UNACCOUNTED_RECORDS || isOfFirstSegments(finding))
          .filter(finding -> !earlier.contains(finding.fingerprint()))
          .forEach(finding ->
              findings.computeIfAbsent(facts.partition(), none -> new ArrayList<>()).add(finding));
    }
    return findings;
  }

  /** By halves, as few directories do harm. */
  private void keepHarmless(StartReport before, List<Account> tried, List<Account> kept) {
    if (tried.size() < 2) {
      return;
    }
    for (List<Account> half :
        List.of(
            tried.subList(0, tried.size() / 2), tried.subList(tried.size() / 2, tried.size()))) {
      List<Account> together = Stream.concat(kept.stream(), half.stream()).toList();
      if (isNoWorse(before, start(together), together)) {
        kept.addAll(half);
      } else {
        keepHarmless(before, half, kept);
      }
    }
  }

  private StartReport start(List<Account> without) {
    StartRequest request =
        new StartRequest(
            List.of(logDirs), List.of(), config, atMs, MetadataVersions.any(), false, names);
    EvidenceView moved =
        view.without(
            without.stream()
                .flatMap(account -> account.movable.stream())
                .map(DirectoryEntry::path)
                .toList());
    return new Starts(moved, request).replay();
  }

  private static boolean isNoWorse(StartReport with, StartReport without, List<Account> moved) {
    if (without.brokers().size() != 1 || without.failures().size() > with.failures().size()) {
      return false;
    }
    StartReport.StartedBroker before = with.brokers().get(0);
    StartReport.StartedBroker after = without.brokers().get(0);
    // By partition: without a future directory that would replace it, the replica itself is served.
    Map<TopicPartition, LoadedLog> served = new HashMap<>();
    after.logs().stream()
        .filter(log -> log.use() == LoadedLog.Use.SERVED)
        .forEach(log -> served.put(log.partition(), log));
    Set<Path> changed = moved.stream().map(account -> account.path).collect(Collectors.toSet());
    return (after.processStarts() || !before.processStarts())
        && errors(before).containsAll(errors(after))
        && before.logs().stream()
            .filter(log -> log.use() == LoadedLog.Use.SERVED && changed.contains(log.directory()))
            .allMatch(log -> keepsAll(log, served.get(log.partition())));
  }

  private static Set<String> errors(StartReport.StartedBroker broker) {
    return broker.findings().stream()
        .filter(
            finding -> finding.kind().severity() == Severity.ERROR && !isOfFirstSegments(finding))
        .map(Finding::fingerprint)
        .collect(Collectors.toSet());
  }

  /**
   * With several replicas, missing first segments are an error. {@link #keepsAll} decides whether
   * retention would have deleted them anyway.
   */
  private static boolean isOfFirstSegments(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return hazard != null && hazard.cause() == Hazard.Cause.LEADS_WITHOUT_FIRST_SEGMENTS;
  }

  /** Whether the log ends no earlier, and lacks only what retention deletes anyway. */
  private static boolean keepsAll(LoadedLog before, LoadedLog after) {
    long keptFrom =
        before.segments().stream()
            .filter(segment -> !segment.isExpired() && segment.fate() != LoadedLog.Fate.DELETED)
            .mapToLong(LoadedLog.LoadedSegment::baseOffset)
            .min()
            .orElse(before.logEndOffset());
    return after != null
        && after.logEndOffset() >= before.logEndOffset()
        && after.logStartOffset() <= Math.max(keptFrom, before.logStartOffset())
        && before.hazards().stream()
            .noneMatch(hazard -> hazard.cause() == Hazard.Cause.EARLY_RETENTION);
  }
}
