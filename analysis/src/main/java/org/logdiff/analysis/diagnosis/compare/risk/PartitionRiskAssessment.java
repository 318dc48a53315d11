package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.key.HashRange;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaBounds;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.UnreadTombstones;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;

/**
 * Finds what of a partition is about to be lost, after its comparison: a pass for the bounds, and
 * up to three for the tombstones and markers that somebody still needs, each in as many rounds as
 * the table's budget wants.
 *
 * <p>What a replica Q needs:
 *
 * <ul>
 *   <li>a tombstone at t, if t is the latest record of its key anywhere, Q's own latest is an older
 *       value, and Q either covers t and lacks it (lost), or ends at or below t and could be given
 *       it (behind, also while every source still has it).
 *   <li>a full marker at m, if Q has a batch of its transaction and lacks m: covers it (lost), or
 *       ends at or below m and could be given it (behind, likewise).
 * </ul>
 */
public final class PartitionRiskAssessment {
  private static final List<ConfigKey> SETTINGS =
      List.of(
          ConfigKey.CLEANUP_POLICY, ConfigKey.DELETE_RETENTION_MS, ConfigKey.MIN_COMPACTION_LAG_MS);

  /**
   * What to go by.
   *
   * @param atMs the time to speak about; milliseconds since 1970
   * @param listed how much of what is at risk is told one by one
   * @param memory off the heap
   * @param outOfIsr by node id, when it left if that is known; empty if the ISR is not known, or is
   *     empty itself
   * @param known fingerprints of errors that are being dealt with
   * @param groups the committed offsets, which are read only for a compacted partition
   */
  public record Options(
      long atMs,
      int listed,
      PagePool memory,
      Optional<Map<Integer, OptionalLong>> outOfIsr,
      Set<String> known,
      Supplier<CommittedOffsets> groups) {}

  private final PartitionDraft draft;
  private final ExaminedPartition partition;
  private final TopicConfiguration configuration;
  private final Options options;
  private final PassNames steps;
  private final List<ReplicaConfig> configs = new ArrayList<>();
  private final List<String> names;

  /**
   * @param draft of the comparison
   */
  public PartitionRiskAssessment(
      PartitionDraft draft,
      ExaminedPartition partition,
      TopicConfiguration configuration,
      Options options,
      StepProgress progress) {
    this.draft = draft;
    this.partition = partition;
    this.configuration = configuration;
    this.options = options;
    this.steps = new PassNames(partition, progress);
    names = partition.replicas().stream().map(Replica::name).toList();
    for (Replica replica : partition.replicas()) {
      configs.add(configuration.at(replica.nodeId(), options.atMs()));
    }
  }

  /**
   * Does the work.
   *
   * @throws IOException if the medium fails
   */
  public PartitionRisk run() throws IOException {
    KeyTable table = new KeyTable(options.memory());
    try {
      CleanerTraces traces = new CleanerTraces(partition.replicas());
      List<ReplicaBounds> bounds =
          new RemovalBounds(partition, draft.replicas(), table, traces, steps).bounds();
      NeededRecords needed = new NeededRecords(options.listed());
      if (!isCleaned()) {
        return risk(bounds, needed, 0, List.of(), List.of());
      }
      RemovalTimes times =
          new RemovalTimes(
              options.atMs(),
              configs,
              DirtySegmentAge.latestTimestamps(partition.replicas(), configs));
      long held = findNeeded(table, needed, times);
      long end = partition.replicas().stream().mapToLong(Replica::logEndOffset).max().orElse(0);
      return risk(
          bounds,
          needed,
          held,
          new CleanerFindings(partition, configs, traces).findings(),
          GroupsBehind.of(
              options.groups().get().notPast(draft.partition(), end - 1),
              partition.replicas(),
              times));
    } finally {
      table.close();
    }
  }

  /** Whether a cleaner works on the topic, or may: a silent metadata log says nothing. */
  private boolean isCleaned() {
    return configs.stream().anyMatch(ReplicaConfig::mayBeCompacted);
  }

  /** Returns how many markers are held by data. */
  private long findNeeded(KeyTable table, NeededRecords needed, RemovalTimes times)
      throws IOException {
    MarkerNeeds markers = new MarkerNeeds(partition);
    Deque<HashRange> ranges = new ArrayDeque<>(List.of(HashRange.ALL));
    boolean isFirst = true;
    long lowestEnd = partition.ranges().stream().mapToLong(ReplicaRange::end).min().orElse(0);
    long neededFrom = markers.isEmpty() ? Math.min(partition.lostTombstonesFrom(), lowestEnd) : 0;
    while (!ranges.isEmpty()) {
      table.restart(ranges.poll());
      walk(
          neededFrom,
          () -> new TouchScan(table, partition.ranges(), markers, neededFrom),
          "what is needed");
      if (!table.isEmpty()) {
        table.giveStates(2 * partition.replicas().size());
        walk(
            0,
            () -> new LatestScan(table, partition.ranges(), partition.outcomes()),
            "final states of keys");
      }
      if (!table.isEmpty() || isFirst && !markers.isEmpty()) {
        walk(
            markers.isEmpty() ? LatestScan.lowestUnappliedTombstone(table) : 0,
            () -> new CopyScan(partition, table, markers, times, needed),
            "what is still there");
      }
      ranges.addAll(table.postponed());
      isFirst = false;
    }
    long held = 0;
    for (MarkerNeed need : markers.all()) {
      RecordAtRisk marker = need.toRecord(names, times);
      boolean isHeld = marker.copies().stream().allMatch(copy -> copy.heldByOffset() != null);
      if (isHeld) {
        held++;
      } else {
        needed.add(marker);
      }
    }
    return held;
  }

  /** Reads the chunks that reach an offset or lie above it. */
  private void walk(long from, Supplier<QuietScan> newScan, String step) throws IOException {
    partition.walk().walkFrom(from, newScan, scan -> {}, steps.progress(step));
  }

  private PartitionRisk risk(
      List<ReplicaBounds> bounds,
      NeededRecords needed,
      long held,
      List<Finding> ofCleaners,
      List<UnreadTombstones> unread)
      throws IOException {
    List<RecordAtRisk> records = needed.atRisk().sorted();
    List<RecordAtRisk> told =
        Stream.concat(records.stream(), needed.kept().sorted().stream()).toList();
    List<Finding> ofReplicas = findings(told);
    List<Finding> findings = new ArrayList<>(ofReplicas);
    findings.addAll(ofCleaners);
    List<NotExamined> notes = new ArrayList<>(draft.notExamined());
    for (String note : configuration.notes()) {
      notes.add(new NotExamined(null, note, "it was passed over", false));
    }
    Integer assigned = draft.coverage().replicasAssigned();
    if (isCleaned() && assigned == null) {
      notes.add(
          new NotExamined(
              null,
              "how many replicas there are",
              "unknown without __cluster_metadata or kafka-topics.sh --describe output (--config);"
                  + " other replicas may need more than these",
              false));
    }
    if (isCleaned()) {
      UnknownEvidence.note(Stream.of(draft.coverage())).ifPresent(notes::add);
    }
    boolean isMissing = assigned != null && assigned > bounds.size();
    Set<String> known = FindingGroup.knownAmong(draft.findings(), options.known());
    List<Finding> news =
        draft.findings().stream().filter(each -> !known.contains(each.fingerprint())).toList();
    boolean isOpen =
        isMissing
            || VerdictRule.of(news, draft.notExamined()) == Verdict.UNDETERMINED
            || notes.stream().anyMatch(NotExamined::leavesVerdictOpen)
            || partition.ranges().stream().anyMatch(r -> r.partsAtEnd() || !r.unknown().isEmpty());
    PartitionRisk.Answer answer =
        !records.isEmpty()
                || !AffectedTransaction.among(news, AffectedTransaction::hasRecordsAtRisk).isEmpty()
                || ofReplicas.stream()
                    .anyMatch(finding ->
                        finding.kind() != FindingKind.POSSIBLY_COMMITTED_TAIL
                            && !(finding.kind() == FindingKind.VALUE_OUTLIVES_TOMBSTONE
                                && finding.mayBeOfIncompleteCopy())
                            && finding.kind() != FindingKind.POSSIBLY_MISSING_BEGINNING)
            ? PartitionRisk.Answer.AT_RISK
            : isOpen ? PartitionRisk.Answer.UNDETERMINED : PartitionRisk.Answer.NOT_AT_RISK;
    List<Finding> errors =
        news.stream()
            .filter(f ->
                f.kind().severity() == Severity.ERROR
                    && KindMeaning.of(f) != KindMeaning.GONE_BEFORE_CATCH_UP
                    && !isLostAtStart(f)
                    && f.kind() != FindingKind.VALUE_OUTLIVES_TOMBSTONE
                    && !KindTable.lacksBeginning(f))
            .toList();
    return new PartitionRisk(
        draft.partition(),
        draft.topicId(),
        answer,
        bounds,
        assigned,
        settings(),
        records,
        needed.atRisk().notKept(),
        needed.kept().sorted(),
        needed.kept().notKept(),
        held,
        findings,
        Math.toIntExact(FurtherKeys.count(errors)),
        notes,
        errors,
        isCleaned()
            ? new AbsentReplicas(partition.replicas(), configs, options.atMs())
                .of(options.outOfIsr())
            : List.of(),
        null,
        unread,
        retention(told));
  }

  /**
   * Retention cannot make a replica miss a record, because it deletes the older values too, and a
   * follower takes over its leader's log start offset. Nor does it rule out a loss, because a pass
   * that comes first merges old segments into newer ones. A fetched replica does not show its
   * segments.
   */
  private Map<String, String> retention(List<RecordAtRisk> needed) throws IOException {
    Set<String> holders =
        needed.stream()
            .flatMap(record -> record.copies().stream())
            .map(RecordAtRisk.Copy::replica)
            .collect(Collectors.toSet());
    Map<String, String> next = new LinkedHashMap<>();
    for (int r = 0; r < names.size(); r++) {
      Replica replica = partition.replicas().get(r);
      ReplicaConfig config = configs.get(r);
      if (holders.contains(replica.name())
          && config.isCompacted()
          && config.isDeleted()
          && replica.fetched().isEmpty()) {
        LogState log = LogStateReader.read(replica, CleanerConfig.of(config), options.atMs());
        new CleanerObstacles(replica, log, config, options.atMs())
            .retention()
            .ifPresent(
                deletion -> next.put(replica.name(), deletion.why() + " " + deletion.outlook()));
      }
    }
    return next;
  }

  /**
   * What the comparison says of replicas that are behind: what is gone already; and what is at risk
   * without any copy of it being left.
   */
  private List<Finding> findings(List<RecordAtRisk> records) {
    List<Finding> findings = new ArrayList<>();
    for (Finding finding : draft.findings()) {
      boolean isListed =
          records.stream()
              .anyMatch(record ->
                  record.findingKind() == finding.kind()
                      && finding.candidateOffsets().stream()
                          .anyMatch(range -> range.contains(record.offset())));
      if (KindMeaning.of(finding) == KindMeaning.GONE_BEFORE_CATCH_UP
          || isLostAtStart(finding)
          || ((KindTable.lacksBeginning(finding)
                  || finding.kind() == FindingKind.VALUE_OUTLIVES_TOMBSTONE
                  || finding.detail().logStart().wasRetentionRaised())
              && !options.known().contains(finding.fingerprint()))
          || (KindMeaning.of(finding) == KindMeaning.AT_RISK && !isListed)) {
        findings.add(finding);
      }
    }
    return findings;
  }

  /** Whether a replica has records that its broker drops when it starts. */
  private static boolean isLostAtStart(Finding finding) {
    return finding.kind() == FindingKind.START_LOSES_RECORDS
        || (KindMeaning.of(finding) == KindMeaning.CONTRADICTION && finding.replica() != null);
  }

  private List<PartitionRisk.Setting> settings() {
    List<PartitionRisk.Setting> settings = new ArrayList<>();
    for (ConfigKey key : SETTINGS) {
      Map<String, List<String>> byValue = new LinkedHashMap<>();
      Map<String, ConfigValue> values = new LinkedHashMap<>();
      for (int r = 0; r < names.size(); r++) {
        ConfigValue value = configs.get(r).value(key);
        String same = value.text() + " " + value.from();
        values.put(same, value);
        byValue.computeIfAbsent(same, s -> new ArrayList<>()).add(names.get(r));
      }
      values.forEach((same, value) ->
          settings.add(
              new PartitionRisk.Setting(
                  byValue.get(same), key.kafkaName(), value.text(), value.from())));
    }
    return settings;
  }
}
