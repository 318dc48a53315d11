package org.logdiff.analysis.start;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.PartitionCopy;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * The start of one broker with all its log dirs, and whether it can be elected with less than was
 * committed.
 */
final class BrokerStart {
  private final String name;
  private final StartRequest request;
  private final ClusterMetadataLog metadata;
  private final List<NotExamined> notes;
  private final List<LogDirStart> logDirs = new ArrayList<>();
  private final List<LoadedLog> logs = new ArrayList<>();
  private final List<Hazard> hazards = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  BrokerStart(
      String name,
      List<LogDirectory> listings,
      StartRequest request,
      ClusterMetadataLog metadata,
      List<NotExamined> notes)
      throws IOException {
    this.name = name;
    this.request = request;
    this.metadata = metadata;
    this.notes = notes;
    for (LogDirectory listing : listings) {
      logDirs.add(new LogDirStart(listing, metadata));
    }
  }

  /**
   * @param committed the highest stored high watermarks of all brokers
   * @param asFollower what it loses when it follows the others
   */
  StartReport.StartedBroker replay(Map<TopicPartition, Long> committed, List<Finding> asFollower)
      throws IOException {

    for (LogDirStart logDir : logDirs) {
      logDir.remark(name).ifPresent(notes::add);
      logDir.hazards().forEach(hazard -> tell(hazard, StartFindings.LOG_DIR));
      for (PartitionDirectoryName partition : logDir.partitions()) {
        LoadedLog log = logDir.load(partition, logDir.wasClean(), request.config(), request.atMs());
        logs.add(log);
        log.hazards().forEach(hazard -> tell(hazard, partition.name()));
        // The broker sees the name that is there, not the one under which it was read.
        LogDirStart.ifForeign(StandIns.real(log.directory()))
            .ifPresent(hazard -> tell(hazard, StartFindings.LOG_DIR));
      }
    }
    Map<TopicPartition, List<LoadedLog>> served =
        logs.stream()
            .filter(log -> log.use() == LoadedLog.Use.SERVED)
            .collect(
                Collectors.groupingBy(LoadedLog::partition, TreeMap::new, Collectors.toList()));
    served.forEach(this::requireOne);
    for (LoadedLog future :
        logs.stream().filter(log -> log.use() == LoadedLog.Use.FUTURE).toList()) {
      takeOver(future, served);
    }
    requireOneIdentity();
    asLeader(served, committed);
    findings.addAll(asFollower);
    List<StartReport.StartedLogDir> started =
        logDirs.stream()
            .map(
                logDir ->
                    new StartReport.StartedLogDir(
                        logDir.path(), logDir.wasClean(), goesOffline(logDir)))
            .toList();
    return new StartReport.StartedBroker(name, processStarts(), started, logs, findings);
  }

  Optional<Integer> nodeId() {
    return logDirs.stream()
        .flatMap(logDir -> logDir.meta().stream())
        .flatMap(meta -> meta.nodeId().stream().boxed())
        .findFirst();
  }

  private boolean processStarts() {
    return hazards.stream()
            .noneMatch(hazard -> hazard.cause().result() == Hazard.Result.PROCESS_ENDS)
        && !logDirs.stream().allMatch(this::goesOffline);
  }

  private boolean goesOffline(LogDirStart logDir) {
    return hazards.stream()
        .anyMatch(
            hazard ->
                hazard.cause().result() == Hazard.Result.LOG_DIR_OFFLINE
                    && hazard.path().startsWith(logDir.path()));
  }

  private void tell(Hazard hazard, String partition) {
    hazards.add(hazard);
    new StartFindings(name, nodeId(), partition)
        .of(hazard)
        .ifPresentOrElse(
            findings::add,
            () ->
                notes.add(
                    new NotExamined(
                        name,
                        hazard.path().toString(),
                        hazard.seen() + "; " + StartAdvice.of(hazard, partition).happens(),
                        true)));
  }

  private void requireOne(TopicPartition partition, List<LoadedLog> same) {
    if (same.size() > 1) {
      List<PartitionCopy> copies =
          same.stream().map(log -> PartitionCopy.of(log.directory(), partition)).toList();
      tell(
          new Hazard(
              Hazard.Cause.DUPLICATE_DIRECTORY,
              same.get(0).directory(),
              "the broker has it more than once: "
                  + copies
                  + "; "
                  + PartitionCopy.whichCounts(copies)),
          partition.toString());
    }
  }

  /** Source: {@code MetaPropertiesEnsemble.verify}, Kafka 4.4.0. */
  private void requireOneIdentity() {
    Set<List<?>> nodes = new HashSet<>();
    Set<KafkaUuid> directories = new HashSet<>();
    for (LogDirStart logDir : logDirs) {
      logDir
          .meta()
          .ifPresent(
              meta -> {
                boolean isOfOther =
                    nodes.add(List.of(meta.nodeId(), meta.clusterId())) && nodes.size() > 1;
                if (isOfOther
                    || meta.directoryId().filter(id -> !directories.add(id)).isPresent()) {
                  tell(
                      new Hazard(
                          Hazard.Cause.META_PROPERTIES,
                          logDir.path().resolve(MetaProperties.FILE_NAME),
                          isOfOther
                              ? "it names another node or cluster than the first log dir"
                              : "another log dir has the same directory.id"),
                      StartFindings.LOG_DIR);
                }
              });
    }
  }

  private void asLeader(
      Map<TopicPartition, List<LoadedLog>> served, Map<TopicPartition, Long> committed)
      throws IOException {
    Set<TopicPartition> failed =
        logs.stream()
            .filter(log -> !log.hazards().isEmpty())
            .map(LoadedLog::partition)
            .collect(Collectors.toSet());
    Predicate<TopicPartition> isUnknown =
        logDirs.stream().map(LogDirStart::notReplayed).reduce(failed::contains, Predicate::or);
    Map<TopicPartition, Hazard> shortLogs = new TreeMap<>();
    committed.forEach(
        (partition, highWatermark) -> {
          long end =
              served.containsKey(partition) ? served.get(partition).get(0).logEndOffset() : 0;
          if (end < highWatermark && !isUnknown.test(partition) && canBeElected(partition)) {
            shortLogs.put(
                partition,
                new Hazard(
                    Hazard.Cause.LEADS_WITH_SHORT_LOG,
                    logDirs.get(0).path().resolve(partition.toString()),
                    new OffsetRange(end, highWatermark - 1),
                    (served.containsKey(partition)
                            ? "its log ends at " + end
                            : "the directory is not there")
                        + ", a stored high watermark is "
                        + highWatermark
                        + ", and by the metadata the broker is an eligible leader replica or alone in the ISR"));
          }
        });
    boolean mayStartUnclean =
        !shortLogs.isEmpty() && mayStartUnclean(served.keySet(), shortLogs.keySet());
    shortLogs.forEach(
        (partition, hazard) -> {
          Finding finding =
              new StartFindings(name, nodeId(), partition.toString()).of(hazard).orElseThrow();
          findings.add(
              !mayStartUnclean
                  ? finding
                  : finding.withRemedy(
                      Stream.concat(
                              finding.remedy().stream(),
                              Stream.of(
                                  "Or move .kafka_cleanshutdown away: the broker then leaves every ELR and recovers all logs. By the replay, no other partition loses records or its last eligible leader."))
                          .toList()));
        });
  }

  /**
   * Without the clean shutdown file, the controller takes a broker out of the ELR when it
   * registers.
   */
  private boolean canBeElected(TopicPartition partition) {
    int node = nodeId().orElse(-1);
    return state(partition)
        .filter(
            last ->
                last.isr().equals(List.of(node))
                    || (last.eligibleLeaderReplicas().contains(node)
                        && logDirs.stream().allMatch(LogDirStart::wasClean)))
        .isPresent();
  }

  /** A stopped broker's own metadata may be too old to tell who else can lead. */
  private boolean mayStartUnclean(Set<TopicPartition> served, Set<TopicPartition> shortLogs)
      throws IOException {
    int node = nodeId().orElse(-1);
    boolean isLastEligible =
        Stream.concat(served.stream(), shortLogs.stream())
            .flatMap(partition -> state(partition).stream())
            .anyMatch(
                last ->
                    Stream.concat(last.isr().stream(), last.eligibleLeaderReplicas().stream())
                        .allMatch(other -> other == node));
    if (request.beside().isEmpty()
        || isLastEligible
        || logDirs.stream().anyMatch(LogDirStart::isQuoted)) {
      return false;
    }
    for (LogDirStart logDir : logDirs) {
      for (PartitionDirectoryName partition : logDir.partitions()) {
        if (!logDir.load(partition, false, request.config(), request.atMs()).hazards().isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  private Optional<PartitionEvent> state(TopicPartition partition) {
    return metadata
        .topic(partition.topic())
        .filter(topic -> topic.removed().isEmpty())
        .flatMap(topic -> metadata.partition(partition))
        .map(PartitionHistory::last);
  }

  /** Source: {@code LogManager.recoverAbandonedFutureLogs}, Kafka 4.4.0. */
  private void takeOver(LoadedLog future, Map<TopicPartition, List<LoadedLog>> served) {
    List<LoadedLog> current = served.getOrDefault(future.partition(), List.of());
    long end = current.stream().mapToLong(LoadedLog::logEndOffset).max().orElse(0);
    boolean isShorter = future.logEndOffset() < end;
    String ends = "it ends at " + future.logEndOffset() + ", the replica at " + end;
    Optional<KafkaUuid> assigned =
        state(future.partition()).flatMap(last -> nodeId().flatMap(last::directoryOf));
    if (assigned.isPresent()
        && logDirs.stream()
            .anyMatch(
                logDir ->
                    future.directory().startsWith(logDir.path())
                        && logDir.meta().flatMap(MetaProperties::directoryId).equals(assigned))) {
      LoadedLog promoted = future.usedAs(LoadedLog.Use.SERVED);
      logs.replaceAll(log -> current.contains(log) ? log.usedAs(LoadedLog.Use.DELETED) : log);
      logs.set(logs.indexOf(future), promoted);
      served.put(future.partition(), List.of(promoted));
      if (isShorter) {
        tell(
            new Hazard(
                Hazard.Cause.SHORT_FUTURE_LOG,
                future.directory(),
                new OffsetRange(future.logEndOffset(), end - 1),
                "the metadata assigns the partition to this log dir; " + ends),
            future.directory().getFileName().toString());
      }
    } else if (isShorter && (assigned.isEmpty() || request.beside().isEmpty())) {
      notes.add(
          new NotExamined(
              name,
              future.directory().toString(),
              "it replaces the replica if the controller has assigned the partition to this log dir since, which newer metadata tells (--beside); "
                  + ends,
              true));
    }
  }
}
