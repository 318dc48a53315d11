package org.logdiff.analysis.assess;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;

/**
 * What is to be thought of one partition, by whatever command. Findings that {@code --known} hides
 * count too, and a redacted report gives the same assessment under other names.
 */
public final class Assessment {
  /** In place of a partition's name, for the files of a log dir itself. */
  public static final String LOG_DIR = "log dir";

  private final PartitionReport report;
  private final List<Finding> allFindings;
  private final List<AssessedReplica> replicas;
  private final boolean isContradictory;
  private final List<RecordAtRisk> needed;
  private final List<Broker> stopped;

  private Assessment(PartitionReport report, List<RecordAtRisk> needed, List<Broker> stopped) {
    this.report = report;
    this.needed = needed;
    this.stopped = stopped;
    allFindings =
        Stream.concat(report.findings().stream(), report.background().knownFindings().stream())
            .toList();
    ReplicaStates states = new ReplicaStates(allFindings, report.notExamined());
    replicas = states.of(report.replicas(), isCompared());
    isContradictory = states.isContradictory();
  }

  public static Assessment of(PartitionReport compared) {
    return new Assessment(compared, List.of(), List.of());
  }

  /**
   * Of one replica that was examined by itself.
   *
   * @param partition as in {@code foo-0}; {@link #LOG_DIR} for the files of a log dir
   * @param topicId null if unknown
   */
  public static Assessment ofOne(
      String partition,
      String topicId,
      ReplicaSummary replica,
      List<Finding> findings,
      Placement placement) {
    return of(
        new PartitionReport(
                partition,
                topicId,
                Verdict.UNDETERMINED,
                List.of(replica),
                findings,
                0,
                null,
                List.of())
            .withBackground(PartitionBackground.NONE.withPlacement(placement)));
  }

  /** Likewise, of a replica of which no offsets are known. */
  public static Assessment ofOne(
      String partition,
      Broker broker,
      Path directory,
      List<Finding> findings,
      Placement placement) {
    return ofOne(
        partition,
        null,
        new ReplicaSummary(
            broker.name(),
            directory,
            broker.nodeId(),
            null,
            null,
            null,
            null,
            null,
            0,
            0,
            0,
            null,
            null),
        findings,
        placement);
  }

  /** The same of another form of its report, as a redacted one. */
  public Assessment with(UnaryOperator<PartitionReport> change) {
    return new Assessment(change.apply(report), needed, stopped);
  }

  /** The same with those of further findings that it does not have yet. */
  public Assessment withFindings(List<Finding> further) {
    Set<String> had = allFindings.stream().map(Finding::fingerprint).collect(Collectors.toSet());
    return with(
        own ->
            own.withNotes(further.stream().filter(f -> !had.contains(f.fingerprint())).toList()));
  }

  /** The same, knowing the tombstones and markers that replicas still need. */
  public Assessment withNeeded(List<RecordAtRisk> records) {
    return new Assessment(report, List.copyOf(records), stopped);
  }

  /** The same, of brokers that somebody is about to start. */
  public Assessment withStopped(List<Broker> brokers) {
    return new Assessment(report, needed, List.copyOf(brokers));
  }

  /** What it is made of. */
  public PartitionReport report() {
    return report;
  }

  /** As in {@code foo-0}. */
  public String partition() {
    return report.partition();
  }

  /** Empty if it is about the files of a log dir, or a directory that is not in use. */
  public Optional<TopicPartition> topicPartition() {
    return TopicPartition.parse(report.partition());
  }

  public String topic() {
    return report.topic();
  }

  /** Null if unknown. */
  public String topicId() {
    return report.topicId();
  }

  /** Null if unknown. */
  public String clusterId() {
    return report.background().clusterId();
  }

  public boolean isLogDir() {
    return partition().equals(LOG_DIR);
  }

  public boolean isMetadataLog() {
    return topic().equals(InternalTopic.CLUSTER_METADATA.topic());
  }

  /** Whether only Kafka itself may write to the topic. */
  public boolean isInternal() {
    return InternalTopic.of(topic()).isPresent();
  }

  /** Whether a replica was fetched from a running broker: only then are segment borders unknown. */
  public boolean isFetched() {
    return report.background().coverage().unknown().stream()
        .anyMatch(unknown -> unknown.kind().equals("segment-borders"));
  }

  public boolean isCompared() {
    return report.replicas().size() > 1;
  }

  /** Whether the partition is known to have no second replica. */
  public boolean hasOneReplica() {
    return !isCompared() && placement().replicas().size() == 1;
  }

  /** Whether the replicas contradict each other, so that none is called correct. */
  public boolean isContradictory() {
    return isContradictory;
  }

  public Placement placement() {
    return report.background().placement();
  }

  /** Those that were examined. */
  public List<AssessedReplica> replicas() {
    return replicas;
  }

  public List<AssessedReplica> replicas(ReplicaState state) {
    return replicas.stream().filter(replica -> replica.is(state)).toList();
  }

  public Optional<AssessedReplica> replica(String name) {
    return replicas.stream().filter(replica -> replica.name().equals(name)).findFirst();
  }

  /** Those that others may be rebuilt from. */
  public List<AssessedReplica> correct() {
    return replicas(ReplicaState.CORRECT);
  }

  /** Those that lack something, at least by the most likely cause. */
  public List<AssessedReplica> lacking() {
    return replicas.stream().filter(AssessedReplica::lacksSomething).toList();
  }

  /** Whether somebody is about to start its broker. */
  public boolean isAboutToStart(AssessedReplica replica) {
    return stopped.stream().anyMatch(replica.broker()::isSame);
  }

  /**
   * Whether its broker is stopped, or so far behind that it is treated so. A partition without a
   * leader may need any of its replicas to get one.
   */
  public boolean isStopped(AssessedReplica replica) {
    return isAboutToStart(replica)
        || (placement().leader() >= 0 && placement().isOutOfIsr(replica.broker()))
        || allFindings.stream()
            .anyMatch(
                finding ->
                    replica.name().equals(finding.replica())
                        && KindMeaning.of(finding).isOfReplicaBehind());
  }

  /** Those that are reported. */
  public List<Finding> findings() {
    return report.findings();
  }

  /** With those that are known and being dealt with. */
  public List<Finding> allFindings() {
    return allFindings;
  }

  /** Tombstones and markers that a replica still needs; only {@code risk} looks for them. */
  public List<RecordAtRisk> needed() {
    return needed;
  }

  /** The one that would decide which replica is correct. */
  public Optional<Premises.Question> question() {
    return Optional.ofNullable(report.background().premises().question());
  }

  /** The lost tombstones whose keys are deleted, whichever of the possible causes is true. */
  public List<Finding> deletedKeys() {
    return DeletedKeys.of(report.findings(), allFindings, report.replicas());
  }

  /** Whether something was not examined that could change the verdict. */
  public boolean hasGaps() {
    return report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
  }

  /** Whether there are more findings than are listed. */
  public boolean hasUnlistedFindings() {
    return report.findingsNotListed() > 0;
  }

  /** Whether read_committed consumers of some replica stop earlier than those of another. */
  public boolean hasStuckReplica() {
    return report.replicas().stream()
        .filter(replica -> replica.beyondStable() != null && replica.lastStableOffset() != null)
        .anyMatch(
            stuck ->
                report.replicas().stream()
                    .map(ReplicaSummary::lastStableOffset)
                    .anyMatch(other -> other != null && other > stuck.lastStableOffset()));
  }

  /** Empty unless it is set, on the topic or the brokers. */
  public OptionalInt minInSyncReplicas() {
    return settings(ConfigKey.MIN_INSYNC_REPLICAS)
        .mapToInt(setting -> Integer.parseInt(setting.value()))
        .filter(count -> count > 1)
        .max();
  }

  public boolean isCompactionPaused() {
    return settings(ConfigKey.MIN_COMPACTION_LAG_MS)
        .anyMatch(setting -> KafkaCommands.isPause(setting.name(), setting.value()));
  }

  /** Whether the pause of one of logdiff's plans is in force. */
  public boolean isPausedByPlan() {
    return settings(ConfigKey.MIN_COMPACTION_LAG_MS)
        .anyMatch(setting -> CompactionPause.isOwn(setting.name(), setting.value()));
  }

  /** By name, the compaction lags that the topic itself had before any pause. */
  public Map<String, String> lagsBeforePause() {
    Map<String, String> before = new TreeMap<>();
    Stream.of(ConfigKey.MIN_COMPACTION_LAG_MS, ConfigKey.MAX_COMPACTION_LAG_MS)
        .flatMap(this::settings)
        .forEach(
            setting ->
                Optional.ofNullable(setting.valueToRestore())
                    .or(() -> CompactionPause.earlier(setting.name(), setting.value()))
                    .ifPresent(value -> before.put(setting.name(), value)));
    return before;
  }

  /** Whether the evidence shows that Strimzi runs the cluster, or manages the topic. */
  public boolean isUnderStrimzi() {
    return !isMetadataLog()
        && (placement().isUnderStrimzi()
            || replicas.stream().anyMatch(AssessedReplica::isInStrimziVolume));
  }

  private Stream<ReplicaEvidence.Setting> settings(ConfigKey key) {
    return report.evidence().stream()
        .flatMap(evidence -> evidence.configuration().stream())
        .filter(setting -> setting.name().equals(key.kafkaName()));
  }
}
