package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.CompactedLogStart;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.MissingSegmentFinding;
import org.logdiff.analysis.diagnosis.check.account.PartitionAccount;
import org.logdiff.analysis.diagnosis.check.account.SegmentTraces;
import org.logdiff.analysis.diagnosis.check.account.UnreachableLogEnd;
import org.logdiff.analysis.diagnosis.check.core.CheckContext;
import org.logdiff.analysis.diagnosis.check.core.DamagedFiles;
import org.logdiff.analysis.diagnosis.check.core.OffsetIndexCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.ReplicaWalk;
import org.logdiff.analysis.diagnosis.check.core.TimeIndexCheck;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingFinding;
import org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.ReplicaSummaries;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.layout.PartitionDirectory;

/** Checks one replica of one partition. */
final class PartitionCheckup {
  /** The budget is that of one replica. All checks use the same pages again. */
  private static final PagePool KEY_MEMORY = new PagePool(32 << 20);

  private final CheckTarget target;
  private final CheckLevel level;
  private final Coordinator coordinator;
  private final ClusterMetadataLog metadata;
  private final Optional<BrokerAccount> account;
  private final TopicConfiguration configuration;
  private final List<NotExamined> notes = new ArrayList<>();
  private final List<String> failures;

  /**
   * @param metadata of the log dirs that the replica is in
   * @param account of the broker; empty if the caller simulates the start and reads the account
   *     itself
   * @param configuration of its topic
   * @param failures takes what could not be read
   */
  PartitionCheckup(
      CheckTarget target,
      CheckLevel level,
      Coordinator coordinator,
      ClusterMetadataLog metadata,
      Optional<BrokerAccount> account,
      TopicConfiguration configuration,
      List<String> failures) {
    this.account = account;
    this.target = target;
    this.level = level;
    this.coordinator = coordinator;
    this.metadata = metadata;
    this.configuration = configuration;
    this.failures = failures;
  }

  /**
   * Checks it.
   *
   * @param spare threads that may help
   * @param progress told bytes as they are done
   * @throws IOException if the medium fails or files may not be read
   */
  CheckedPartition run(SpareThreads spare, Bytes progress) throws IOException {
    ReplicaSource source = target.source();
    Optional<PartitionDirectory> listing =
        PartitionDirectory.list(source.view(), source.directory());
    DamagedFiles damaged =
        listing.isPresent()
            ? DamagedFiles.in(listing.get(), source.logDir().copy())
            : DamagedFiles.none();
    String topicId =
        listing.isPresent()
            ? listing
                .get()
                .partitionMetadata()
                .value()
                .map(m -> m.topicId().toString())
                .orElse(null)
            : null;
    Optional<Replica> opened =
        ReplicaOpener.openListed(
            source,
            PartitionDirectory.list(source.view(), source.directory()),
            configuration.isTiered(),
            CompactedLogStart.isOnlyCompacted(configuration),
            notes,
            failures);
    if (opened.isEmpty()) {
      return new CheckedPartition(
          source.partition().toString(), topicId, null, List.of(), 0, notes, Placement.UNKNOWN);
    }
    try (Replica whole = opened.get()) {
      Replica replica = target.part(whole);
      CheckContext context =
          CheckContext.of(replica, source.partition().toString(), topicId, damaged.paths());
      CopyDoubts copy =
          new CopyDoubts(
              List.of(whole),
              configuration.last(context.nodeId()).isCompacted(),
              CopyDoubts.Cluster.UNKNOWN);
      ReplicaFindings findings = new ReplicaFindings(context, copy::revised);
      damaged.drafts(context).forEach(findings::add);
      UnreadSpans unread = new UnreadSpans(replica.name());
      Damages bytes = new Damages(findings);
      List<ReplicaCheck> checks = checks(findings, listing.get());
      checks.add(unread);
      checks.add(bytes);
      ReplicaWalk walk = new ReplicaWalk(replica, checks, level != CheckLevel.QUICK, spare);
      long totalBytes = replica.sizeBytes();
      walk.tell(done -> progress.done(done, totalBytes));
      if (target.isWhole() && level != CheckLevel.QUICK) {
        new OutlivingFinding(new PassedTombstones(replica, configuration), Optional.empty())
            .find(context.partition(), topicId, KEY_MEMORY)
            .ifPresent(findings::add);
      }
      notes.removeIf(note -> isTold(note, damaged));
      notes.addAll(damaged.notes(replica.name()));
      notes.addAll(unread.notes());
      notes.addAll(findings.notes());
      Copying.noteOn(whole).ifPresent(notes::add);
      notes.addAll(copy.notesOn(0));
      if (target.isWhole()) {
        UnknownEvidence.note(replica, "not checked", checked(replica)).ifPresent(notes::add);
      }
      for (Entry missing : walk.missingSegments()) {
        // The account can take such a gap for compaction, so this note must not give way to it.
        add(missing, NotExamined.Cause.OTHER, findings);
      }
      if (target.isWhole() && bytes.total == 0 && account.isPresent()) {
        for (Entry missing : SegmentTraces.of(replica)) {
          if (walk.missingSegments().stream()
              .noneMatch(told -> told.offsets().contains(missing.offsets().last()))) {
            add(missing, NotExamined.Cause.ABSENT_OFFSETS, findings);
          }
        }
        addAbsentOffsets(replica, findings);
        coordinator
            .contradictionIn(source)
            .ifPresent(each -> notes.add(each.openNote(replica.name())));
      }
      if (findings.listed().stream()
          .anyMatch(each -> each.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY))) {
        notes.add(CopyDoubts.noteOnPass(replica));
      }
      if (target.isWhole()
          && bytes.total == 0
          && notes.stream().noneMatch(NotExamined::leavesVerdictOpen)) {
        UnreachableLogEnd.of(context.partition(), topicId, replica).ifPresent(findings::add);
      }
      return new CheckedPartition(
          source.partition().toString(),
          topicId,
          summary(replica, walk.log(), bytes.total),
          withStart(findings, bytes.total == 0, notes).stream()
              .filter(target::isAsked)
              .sorted(ORDER)
              .toList(),
          findings.notListed(),
          notes,
          Placement.UNKNOWN);
    }
  }

  private List<Finding> withStart(
      ReplicaFindings findings, boolean isIntact, List<NotExamined> notes) throws IOException {
    CheckContext context = findings.context();
    return !target.isWhole() || account.isEmpty()
        ? findings.listed()
        : new StartFindings(context.name(), context.nodeId(), context.partition())
            .addedTo(
                target.source().view(),
                findings.listed(),
                StartFindings.ofKnownFormats(
                    PartitionStart.hazardsOf(
                        target.source(),
                        metadata,
                        configuration.given(),
                        isIntact && findings.listed().isEmpty()),
                    notes));
  }

  /** The kinds of evidence whose checks are left out without them. */
  private static EvidenceKind[] checked(Replica replica) {
    return Stream.of(
            EvidenceKind.TRANSACTION_INDEXES,
            EvidenceKind.PRODUCER_SNAPSHOTS,
            EvidenceKind.LEADER_EPOCHS,
            EvidenceKind.HIGH_WATERMARK)
        .filter(kind -> kind != EvidenceKind.LEADER_EPOCHS || !LeaderEpochCheck.isChecked(replica))
        .toArray(EvidenceKind[]::new);
  }

  private void add(Entry missing, NotExamined.Cause cause, ReplicaFindings findings)
      throws IOException {
    CheckContext context = findings.context();
    findings.add(
        MissingSegmentFinding.of(
            context.partition(), context.topicId(), context.replica(), missing));
    notes.add(
        new NotExamined(
                context.name(),
                "offsets " + missing.offsets().first() + " to " + missing.offsets().last(),
                "their segment seems to be missing",
                true)
            .withCause(cause));
  }

  /**
   * What only the account shows: gaps that no cleaner explains, and a log that contradicts the
   * metadata.
   */
  private void addAbsentOffsets(Replica replica, ReplicaFindings findings) throws IOException {
    if (notes.stream().anyMatch(note -> note.has(NotExamined.Cause.ABSENT_OFFSETS))
        || findings.listed().stream()
            .anyMatch(finding -> finding.kind().severity() == Severity.ERROR)) {
      return;
    }
    boolean isInUse = target.source().logDir().isInUse();
    PartitionAccount own =
        account.orElseThrow().of(target.source().partition(), replica, List.of());
    own.contradictions().stream()
        .filter(any -> !isInUse && !replica.copy().wasRunning())
        .forEach(each -> notes.add(each.openNote(replica.name())));
    for (Entry entry : own.entries()) {
      boolean isOpen =
          switch (entry.reason()) {
            case END_UNKNOWN -> !isInUse && !replica.copy().wasRunning();
            case PERHAPS_OTHER_PARTITION -> !isInUse;
            default -> entry.isOpenGapIn(replica, isInUse, metadata);
          };
      if (isOpen) {
        notes.add(entry.openNote(replica.name()));
      }
    }
  }

  /** Told bytes as they are done, and how many there are. */
  interface Bytes {
    void done(long bytes, long total);
  }

  private static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::severity)
          .thenComparing(Finding::kind)
          .thenComparing(Finding::offset, Comparator.nullsLast(Comparator.naturalOrder()));

  /** Counts damaged bytes. */
  private static final class Damages implements ReplicaCheck {
    private final ReplicaFindings findings;
    private long total;

    Damages(ReplicaFindings findings) {
      this.findings = findings;
    }

    @Override
    public void span(WalkedSpan span) throws IOException {
      if (span.damage() == null) {
        return;
      }
      total += span.length();
      CheckContext context = findings.context();
      Optional<Entry> missing = SegmentTraces.behind(context.replica(), span.file(), span.damage());
      if (missing.isPresent()) {
        findings.add(
            MissingSegmentFinding.of(
                context.partition(), context.topicId(), context.replica(), missing.get()));
      }
    }
  }

  /** What is said of a file as a finding, or by itself, need not be said again. */
  private static boolean isTold(NotExamined note, DamagedFiles damaged) {
    return damaged.paths().stream()
        .map(Path::getFileName)
        .anyMatch(name -> name.toString().equals(note.what()));
  }

  private List<ReplicaCheck> checks(ReplicaFindings findings, PartitionDirectory directory) {
    LogDir logDir = target.source().logDir();
    List<ReplicaCheck> checks =
        new ArrayList<>(
            List.of(
                new DamagedBatchCheck(findings),
                new OffsetOrderCheck(findings),
                new OffsetOverflowCheck(findings),
                new ZerosInLogCheck(findings),
                new UndecodableBatchCheck(findings),
                new LeaderEpochCheck(findings),
                new OffsetIndexCheck(findings),
                new TimeIndexCheck(findings),
                new IndexDensityCheck(findings, largestIndexInterval(findings.context().nodeId())),
                new SnapshotOffsetCheck(findings),
                new LeftoversCheck(
                    findings, directory, logDir.isInUse() || logDir.copy().wasRunning())));
    checks.addAll(
        TransactionChecks.of(
            findings,
            (open, replay) ->
                coordinator.judge(
                    target.source(), findings.context().replica(), metadata, open, replay)));
    if (target.isWhole()) {
      checks.add(
          new LostOnAllCheck(
              findings,
              notes::add,
              LeaderHistory.of(metadata, target.source().partition(), List.of(target.source()))
                  .showsSkips(),
              coordinator.joinedRecordsIn(target.source().partition()),
              (interrupted, mayBeJoined) ->
                  coordinator.lostOnAll(
                      target.source(),
                      findings.context().replica(),
                      metadata,
                      interrupted,
                      mayBeJoined)));
      checks.add(new MissingSnapshotCheck(findings, directory));
      checks.add(new StoredOffsetsCheck(findings, target.source()));
      checks.add(new TopicIdCheck(findings, target.source().partition(), metadata));
    }
    if (!directory.kraftSnapshots().isEmpty()) {
      checks.add(
          new KraftSnapshotCheck(directory.view(), findings, directory.kraftSnapshots(), level));
    }
    if (level == CheckLevel.DEEP) {
      InternalPayloadCheck.of(target.source().partition().topic(), findings).ifPresent(checks::add);
    }
    ReplicaConfig last = configuration.last(findings.context().nodeId());
    checks.add(new CompactOnlyTopicCheck(findings, target.source().partition().topic(), last));
    if (last.isCompacted() && last.value(ConfigKey.CLEANUP_POLICY).isKnown()) {
      checks.add(new NullKeyCheck(findings, last.value(ConfigKey.CLEANUP_POLICY)));
    }
    return checks;
  }

  private ConfigValue largestIndexInterval(Optional<Integer> nodeId) {
    return configuration.history(ConfigKey.INDEX_INTERVAL_BYTES, nodeId).stream()
        .map(TopicConfiguration.InForce::value)
        .max(Comparator.comparingLong(ConfigValue::asLong))
        .orElseThrow();
  }

  private static ReplicaSummary summary(Replica replica, WalkedLog producers, long damagedBytes) {

    return ReplicaSummaries.of(replica, producers.lastStableOffset(replica), damagedBytes, null);
  }
}
