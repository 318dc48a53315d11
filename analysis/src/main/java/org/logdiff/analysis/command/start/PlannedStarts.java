package org.logdiff.analysis.command.start;

import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.DELETED_SEGMENTS;
import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.DOUBTFUL_DELETED_SEGMENTS;
import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.META_PROPERTIES;
import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.RETENTION_LOWERED;
import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.TRUNCATED_SEGMENTS;
import static org.logdiff.analysis.diagnosis.assess.Hazard.Cause.UNEXPLAINED_STRAY;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.NeededStarts;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.diagnosis.check.start.TopicIdsLeftOut;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Presence;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Simulates the start of each whole broker that a plan starts. A broker starts with all its
 * partitions, also those that the command did not select or could not compare.
 *
 * <p>This needs the broker's log dirs. Where they were not given, the plan relies on its step that
 * runs {@code logdiff start} on the broker.
 */
final class PlannedStarts {
  /** Recovery reads at least every active segment; beyond this, the report would wait minutes. */
  private static final long MOST_RECOVERED_BYTES = 8L << 30;

  /** What the account finds in a partition, and the command that examined it does not. */
  private static final Set<Hazard.Cause> BEYOND_EXAMINATION =
      EnumSet.of(
          DELETED_SEGMENTS,
          DOUBTFUL_DELETED_SEGMENTS,
          TRUNCATED_SEGMENTS,
          RETENTION_LOWERED,
          Hazard.Cause.FILES_DISAGREE);

  /**
   * A start does not change a stray directory. The others are usual in a copy, or if one broker's
   * properties file was given for all.
   */
  private static final Set<Hazard.Cause> IRRELEVANT =
      EnumSet.of(
          UNEXPLAINED_STRAY,
          META_PROPERTIES,
          Hazard.Cause.NO_PERMISSION,
          Hazard.Cause.MAC_FILES,
          Hazard.Cause.NODE_SETTINGS,
          Hazard.Cause.LOG_DIR_NOT_LOADED);

  /** A running broker does this within minutes, whether it is restarted or not. */
  private static final Set<Hazard.Cause> DONE_WITHOUT_START =
      EnumSet.of(
          DELETED_SEGMENTS,
          TRUNCATED_SEGMENTS,
          RETENTION_LOWERED,
          Hazard.Cause.DELETED_TOPIC,
          Hazard.Cause.DELETE_DIRECTORY_HOLDS_RECORDS);

  /** How a plan depends on the start of a broker. */
  private enum Start {
    NONE,

    OF_RUNNING_BROKER,
    OF_STOPPED_BROKER
  }

  private final EvidenceView view;
  private final GivenCluster cluster;
  private final Plan plan;

  /** The replicas that the command has examined, each as its partition and node id. */
  private final Set<String> examined;

  private final Set<String> known;

  PlannedStarts(EvidenceView view, GivenCluster cluster, Result<?> result, Set<String> known) {
    this.view = view;
    this.cluster = cluster;
    this.known = known;
    plan = result.plan();
    examined = examinedIn(result);
  }

  private static String key(String partition, Integer nodeId) {
    return partition + " " + nodeId;
  }

  private static Set<String> examinedIn(Result<?> result) {
    return result.partitions().stream()
        .map(PartitionResult::assessment)
        .filter(partition -> !partition.isLogDir())
        .flatMap(partition ->
            partition.replicas().stream()
                .map(replica -> key(partition.partition(), replica.broker().nodeId())))
        .collect(Collectors.toSet());
  }

  List<PartitionFacts> simulate(Progress progress) throws IOException {
    List<Path> started = new ArrayList<>();
    for (List<LogDirectory> logDirs : cluster.brokers()) {
      boolean hasOwnFiles = logDirs.stream().anyMatch(each -> each.stoppedCleanly().isPresent());
      Path first = logDirs.get(0).path();
      if (hasOwnFiles && startOf(brokerOf("", first)) != Start.NONE && isAffordable(logDirs)) {
        started.add(first);
      }
    }
    if (started.isEmpty()) {
      return List.of();
    }
    StartReport report = cluster.startOf(started, progress);
    List<PartitionFacts> found = new ArrayList<>();
    for (StartReport.StartedBroker each : report.brokers()) {
      Path logDir = each.logDirs().get(0).path();
      Broker broker = brokerOf(each.name(), logDir);
      Start start =
          report.partitions().stream()
                  .anyMatch(facts -> facts.placement().presenceOf(broker) == Presence.DOWN)
              ? Start.OF_STOPPED_BROKER
              : startOf(broker);
      found.addAll(findingsOf(each, broker, start == Start.OF_STOPPED_BROKER, report));
    }
    return found;
  }

  private Start startOf(Broker broker) {
    NeededStarts starts = new NeededStarts(plan);
    if (starts.include(broker)) {
      return switch (presenceOf(broker)) {
        case RUNS, PROBABLY_RUNS -> Start.OF_RUNNING_BROKER;
        case UNKNOWN, DOWN -> Start.OF_STOPPED_BROKER;
      };
    }
    return starts.includeIfDown(broker) && presenceOf(broker) == Presence.DOWN
        ? Start.OF_STOPPED_BROKER
        : Start.NONE;
  }

  /** As the planner sees the broker, if the command has examined one of its replicas. */
  private Presence presenceOf(Broker broker) {
    Integer node = broker.nodeId();
    if (node == null) {
      return Presence.UNKNOWN;
    }
    return plan.assessments().stream()
        .filter(partition -> partition.placement().brokers().containsKey(node))
        .map(partition ->
            partition.replicas().stream()
                    .anyMatch(each -> broker.isSame(each.broker()) && partition.isStopped(each))
                ? Presence.DOWN
                : partition.placement().presenceOf(broker))
        .max(Comparator.naturalOrder())
        .orElseGet(() -> cluster.copies().of(node).presence());
  }

  private static boolean isAffordable(List<LogDirectory> logDirs) throws IOException {
    long bytes = 0;
    for (LogDirectory logDir : logDirs) {
      if (logDir.stoppedCleanly().orElse(true)
          || SlimCopies.of(logDir.view()).holding(logDir.path()).isPresent()) {
        continue;
      }
      for (PartitionDirectoryName name : logDir.partitions()) {
        List<SegmentFiles> segments =
            logDir.partition(name).map(PartitionDirectory::segments).orElse(List.of());
        bytes += segments.isEmpty() ? 0 : segments.get(segments.size() - 1).log().sizeBytes();
      }
    }
    return bytes <= MOST_RECOVERED_BYTES;
  }

  /** Under the name that the plan has for it. */
  private Broker brokerOf(String name, Path logDir) throws IOException {
    Broker broker =
        new Broker(
            name, LogDirectory.nodeIdOf(view, logDir).stream().boxed().findFirst().orElse(null));
    return plan.assessments().stream()
        .flatMap(assessment -> assessment.replicas().stream())
        .map(replica -> replica.broker())
        .filter(broker::isSame)
        .findFirst()
        .orElse(broker);
  }

  private List<PartitionFacts> findingsOf(
      StartReport.StartedBroker started, Broker broker, boolean isDown, StartReport report)
      throws IOException {
    Path logDir = started.logDirs().get(0).path();
    List<PartitionFacts> found = new ArrayList<>();
    Set<String> present =
        started.logs().stream()
            .map(log -> log.directory().getFileName().toString())
            .collect(Collectors.toSet());
    Set<String> reported =
        plan.assessments().stream()
            .flatMap(assessment -> assessment.allFindings().stream())
            .filter(finding -> !finding.detail().files().isOutsideQuestion())
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    // A lost disk takes its checkpoints with it; a partial copy keeps them.
    Set<String> checkpointed = checkpointedIn(view, started);
    int absent = 0;
    for (PartitionFacts facts : report.partitions()) {
      if (facts.topic().equals(PartitionStart.METADATA_TOPIC)
          || !facts.firstBroker().isSame(broker)) {
        continue;
      }
      String partition = facts.partition();
      List<Finding> findings =
          facts.findings().stream()
              .filter(finding -> matters(finding, partition, broker, isDown))
              .filter(finding -> !isUnevenRetention(finding, partition, started, isDown))
              .filter(finding -> !reported.contains(finding.fingerprint()))
              .toList();
      if (partition.equals(Assessment.LOG_DIR) || present.contains(partition)) {
        add(partition, broker, logDir, findings, facts.placement(), found);
      } else if (!findings.isEmpty() && !checkpointed.contains(partition)) {
        absent++;
      }
    }
    if (absent > 0) {
      Optional<Finding> finding =
          new StartFindings(broker.name(), Optional.ofNullable(broker.nodeId()), Assessment.LOG_DIR)
              .of(
                  view,
                  new Hazard(
                      Hazard.Cause.PARTITIONS_NOT_GIVEN,
                      logDir,
                      Figures.count(absent, "partition")));
      add(Assessment.LOG_DIR, broker, logDir, finding.stream().toList(), Placement.UNKNOWN, found);
    }
    return found;
  }

  private static Set<String> checkpointedIn(EvidenceView view, StartReport.StartedBroker broker)
      throws IOException {
    Set<String> partitions = new HashSet<>();
    for (StartReport.StartedLogDir logDir : broker.logDirs()) {
      Optional<LogDirectory> listing = LogDirectory.list(view, logDir.path());
      if (listing.isPresent()) {
        listing.get().offsetCheckpoint(OffsetCheckpoint.Kind.RECOVERY_POINT).value().stream()
            .flatMap(checkpoint -> checkpoint.offsets().keySet().stream())
            .forEach(partition -> partitions.add(partition.toString()));
      }
    }
    return partitions;
  }

  /**
   * Each broker applies retention at its own time, so another replica often has segments that this
   * one has deleted in the regular way. The comparison accepts that in the partitions that it
   * examines. A stopped broker is held back only if the settings show that retention was lowered.
   */
  private static boolean isUnevenRetention(
      Finding finding, String partition, StartReport.StartedBroker started, boolean isDown) {
    Hazard hazard = finding.detail().hazard();
    return hazard.cause() == Hazard.Cause.MISSING_SEGMENTS
        && started.balances().stream()
            .filter(balance -> balance.partition().toString().equals(partition))
            .flatMap(balance -> balance.absent().stream())
            .filter(entry -> entry.isDeletedOnlyHere() && entry.offsets().equals(hazard.offsets()))
            .anyMatch(entry -> !isDown || entry.reason() == Reason.DELETION_UNEXPLAINED);
  }

  private boolean matters(Finding finding, String partition, Broker broker, boolean isDown) {
    Hazard hazard = finding.detail().hazard();
    if (!KindMeaning.isOfStart(finding.kind())
        && finding.kind() != FindingKind.UNACCOUNTED_RECORDS
        && finding.kind() != FindingKind.FILES_DISAGREE) {
      return false;
    }
    if (!isDown && (RunningCopy.canCause(hazard) || DONE_WITHOUT_START.contains(hazard.cause()))) {
      return false;
    }
    // The log has grown between its two reads. The step simulates the start after the stop.
    if (!isDown
        && hazard.cause() == Hazard.Cause.NOT_LOADED
        && broker.nodeId() != null
        && cluster.copies().of(broker.nodeId()).wasSeenRunning()) {
      return false;
    }
    return examined.contains(key(partition, broker.nodeId()))
        ? BEYOND_EXAMINATION.contains(hazard.cause())
        : !IRRELEVANT.contains(hazard.cause()) && !TopicIdsLeftOut.explains(view, hazard);
  }

  private void add(
      String partition,
      Broker broker,
      Path logDir,
      List<Finding> findings,
      Placement placement,
      List<PartitionFacts> found) {
    List<Finding> unknown =
        findings.stream()
            .filter(finding -> !known.contains(finding.fingerprint()))
            .map(finding ->
                finding.withReplica(broker.name()).withDetail(it -> it.files.isFoundForPlan = true))
            .toList();
    if (!unknown.isEmpty()) {
      found.add(
          PartitionFacts.ofDirectory(
              SlimCopies.of(view), partition, broker, logDir, unknown, placement));
    }
  }
}
