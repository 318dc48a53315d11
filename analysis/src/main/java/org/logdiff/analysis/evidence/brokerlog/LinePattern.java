package org.logdiff.analysis.evidence.brokerlog;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of a broker's text log that logdiff recognises. All are logged at level INFO or above,
 * and each pattern matches only the message, so the layout does not matter. The patterns were taken
 * from real brokers, and checked against the sources of Kafka 2.8 to 4.3.
 */
public enum LinePattern {
  /** {@code Partition.makeLeader}. Kafka 3.3 added the topic id and the partition epoch. */
  LEADER_STARTS(
      " starts at leader epoch ",
      "{broker} Leader {partition}(?: with topic id {topicId})? starts at leader epoch {#leaderEpoch} from offset {#offset}"
          + " with (?:partition epoch {#partitionEpoch}, )?high watermark {#highWatermark},? ISR \\[{*isr}\\],?"
          + " adding ?[rR]eplicas \\[{*adding}\\](?: and)? removing ?[rR]eplicas \\[[\\d, ]*\\] *(?:\\(under-min-isr\\))?\\."
          + " (?:Previous leader {previous} and p|P)revious leader epoch was {#previousEpoch}\\."),
  /**
   * {@code Partition.makeFollower}. Kafka 3.3 added the partition epoch and the leader. The
   * "previous" leader and leader epoch that follow are the new ones in Kafka 3.9.
   */
  FOLLOWER_STARTS(
      " starts at leader epoch ",
      "{broker} Follower {partition} starts at leader epoch {#leaderEpoch} from offset {#offset}"
          + " with (?:partition epoch {#partitionEpoch} and )?high watermark {#highWatermark}\\.(?: Current leader is {#leader}\\.)?"
          + "(?: Previous leader {previous} and previous leader epoch was {#previousEpoch}\\.)?"),
  /** The same methods from Kafka 3.3 on, for a change within a leader epoch. */
  STATE_CHANGES(
      "Skipped the become-",
      "{broker} Skipped the become-(?:leader|follower) state change for {partition} with topic id {topicId}"
          + "(?:,| and) partition (?:registration|state) \\w+[({](?<fields>[\\w=\\[\\], '.-]{1,2000})[)}]"
          + "(?:(?: and isNew=\\w+)? since it is already the leader with leader epoch \\d+\\. Current high watermark {#highWatermark},)?"),
  /** {@code Partition.handleAlterPartitionUpdate}: the leader has changed the ISR itself. */
  ISR_UPDATED(
      "ISR updated to ",
      "\\[Partition {partition} broker={#node}\\] ISR updated to {*isr}(?:\\(under-min-isr\\) )?and version updated to \\[?{#partitionEpoch}\\]?"),
  /** {@code Partition.makeLeader} from Kafka 3.2 on, after an unclean election. */
  RECOVERING(
      " was marked as RECOVERING",
      "{broker} The topic partition {partition} was marked as RECOVERING"),
  /** {@code Partition.createLog}: the broker has started, or has been given the replica. */
  LOG_LOADED(
      "Log loaded for partition ",
      "\\[Partition {partition} broker={#node}\\] Log loaded for partition [\\w.-]+ with initial high watermark {#highWatermark}"),
  /**
   * {@code AbstractFetcherManager.addFetcherForPartitions}, in server.log. It lists many
   * partitions, each with its leader epoch and the offset from which the follower fetches.
   */
  FETCHER_ADDED(
      "Added fetcher to broker ",
      "\\[ReplicaFetcherManager on broker {#node}\\] Added fetcher to broker {#leader} for partitions \\w*[({]"
          + "{partition}(?: -> |=)InitialFetchState\\((?:{topicId},)?BrokerEndPoint[(\\[][^>]{0,400}?[)\\]],{#leaderEpoch},{#offset}\\)"),
  /** {@code ZkPartitionStateMachine}, on the broker that is the controller. */
  ELECTED(
      " to OnlinePartition with state ",
      "{controller} Changed partition {partition} from (?<from>\\w+) to OnlinePartition with state LeaderAndIsr\\(leader={#leader}, leaderEpoch={#leaderEpoch},"
          + " isr\\w*=(?<isr>[\\w=,()\\[\\] -]{1,2000}?), (?:leaderRecoveryState=\\w+, )?(?:zkVersion|partitionEpoch)={#partitionEpoch}\\)"),
  /** {@code ZkReplicaStateMachine}. The leader logs no "Shrinking ISR" for such a removal. */
  REMOVED_FROM_ISR(
      " state changed to (Leader:",
      "{controller} Partition {partition} state changed to \\(Leader:{#leader},ISR:{*isr},(?:LeaderRecoveryState:\\w+,)?LeaderEpoch:{#leaderEpoch},(?:ZkVersion:{#partitionEpoch},)?"),
  /** {@code KafkaController.updateLeaderEpoch}, in a reassignment on ZooKeeper. */
  EPOCH_RAISED(
      "Updated leader epoch for partition ",
      "{controller} Updated leader epoch for partition {partition} to {#leaderEpoch}(?:, zkVersion={#partitionEpoch})?"),
  /** {@code LogManager.getOrCreateLog}. */
  LOG_CREATED(
      "Created log for partition ",
      "{broker?}Created log for partition (?<topic>[\\w.-]+)-\\d+ in .{1,4096}? with properties \\{(?<settings>.*)"),
  /** {@code DynamicConfigPublisher}, on KRaft. It is also logged at each start. */
  TOPIC_UPDATED(
      " with new configuration ",
      "(?:\\[\\w+ \\w* ?id={#node}\\] )?Updating topic (?<topic>[\\w.-]+) with new configuration :(?<settings>.*)"),
  /**
   * {@code ZkConfigManager}, on ZooKeeper. It logs an entityType for a notification of version 1,
   * which CMAK writes.
   */
  TOPIC_OVERRIDDEN(
      "Processing override for entity",
      "{broker?}Processing override for entity(?:Path: topics/|Type: topics, entity: )(?<topic>[\\w.-]+) with config:(?<settings>.*)"),
  /**
   * {@code TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue}. The transactional id that
   * follows is private, and is not kept.
   */
  MARKER_SKIPPED(
      "find leader endpoint for partitions ",
      "(?:\\[Transaction Marker Channel Manager {#node}\\]: Couldn\\S{1,6}t )?find leader endpoint for partitions \\w*[(\\[]{partition}(?<others>(?:, [\\w., -]*+)?)[)\\]]"),

  /** {@code ReplicaFetcherThread.truncate} or {@code UnifiedLog.truncateTo}, at level WARN. */
  TRUNCATED_COMMITTED(
      " below high watermark ",
      "{broker?}Truncating {partition} to offset {#offset} below high watermark {#highWatermark}"),
  /** {@code UnifiedLog.deleteRetentionMsBreachedSegments}. It has the retention.ms in force. */
  SEGMENT_EXPIRED(
      "ms breach",
      "{broker?}\\[(?:Unified)?Log partition={partition}(?:, dir=.{0,4096}?)?\\] Deleting segment LogSegment\\(baseOffset={#offset}"
          + ".{0,200}? due to (?:log )?retention time {#retentionMs}ms breach"),
  /** {@code Cleaner.buildOffsetMap}. */
  CLEANER_PASS(
      "Building offset map for log ",
      "{broker?}Building offset map for log {partition} for \\d+ segments in offset range \\[{#offset}, {#endOffset}\\)"),
  /**
   * The one value that is taken from the settings that {@code AbstractConfig.logAll} lists at each
   * start and after each dynamic change. A layout for JSON has the whole list in one line. For
   * other layouts, {@link SettingsList} adds the time and the node from the next two patterns.
   */
  BROKER_RETENTION(
      "log.cleaner.delete.retention.ms = ",
      "{broker?}(?:KafkaConfig values:(?s:.*?)(?:\\s|\\\\t|#011)broker\\.id = (?<brokerId>-?\\d{1,9})(?s:.*?))?"
          + "log\\.cleaner\\.delete\\.retention\\.ms = {#retentionMs}"),

  SETTINGS_BEGIN("KafkaConfig values:", "\\bKafkaConfig values:"),

  SETTINGS_NODE("broker.id = ", "(?<!\\.)broker\\.id = (?<brokerId>-?\\d{1,9})"),

  /** {@code KafkaServer.startup}, on ZooKeeper. Clients log another form, about any cluster. */
  CLUSTER_FOUND("Cluster ID = ", "{broker?}Cluster ID = {clusterId}"),

  /** {@code BrokerLifecycleManager}, on KRaft. */
  CLUSTER_JOINED(
      " is now STARTING", "{broker?}of broker \\d+ in cluster {clusterId} is now STARTING"),

  /** No broker logs this or the next two. {@link UnknownWording} puts them in place of a line. */
  UNREAD_STATE(
      UnknownWording.MARKER, "{broker?}" + UnknownWording.MARKER + "the state of {partition}"),

  UNREAD_SETTINGS(
      UnknownWording.MARKER,
      "{broker?}" + UnknownWording.MARKER + "the settings of (?<topic>[\\w.-]+)"),

  UNREAD_BROKER_RETENTION(
      UnknownWording.MARKER, "{broker?}" + UnknownWording.MARKER + "the broker's retention"),

  /** {@code AppInfoParser}. The time of this line shows the time zone of the log. */
  PROCESS_STARTS("Kafka startTimeMs: ", "{broker?}Kafka startTimeMs: {#startTimeMs}");

  private final String marker;
  private final Pattern pattern;
  private final List<String> groups;

  LinePattern(String marker, String template) {
    this.marker = marker;
    pattern =
        Pattern.compile(
            template
                .replace("{broker}", "\\[Broker id={#node}\\]")
                .replace("{broker?}", "(?:\\[Broker id={#node}\\] )?")
                .replace("{controller}", "\\[Controller id={#node}(?: epoch=\\d+)?\\]")
                .replace(
                    "{previous}",
                    "(?:(?:Some\\(|Optional\\[)(?<previousLeader>-?\\d{1,9})[)\\]]|[\\w.-]{1,30})")
                .replace("{clusterId}", "(?<clusterId>[\\w-]{22})(?![\\w-])")
                .replace("{partition}", "(?<partition>[\\w.-]+-\\d+)")
                .replace("{topicId}", "(?:Some\\(|Optional\\[)?(?<topicId>[\\w.-]+)[)\\]]?")
                .replaceAll("\\{#(node|leader|\\w+Epoch)\\}", "(?<$1>-?\\\\d{1,9}+)(?!\\\\d)")
                .replaceAll("\\{#(\\w+)\\}", "(?<$1>\\\\d{1,18}+)(?!\\\\d)")
                .replaceAll("\\{\\*(\\w+)\\}", "(?<$1>[\\\\d, ]{0,2000}?)"));
    groups =
        Pattern.compile("\\(\\?<(\\w+)>")
            .matcher(pattern.pattern())
            .results()
            .map(group -> group.group(1))
            .toList();
  }

  /**
   * Text that every such line has. Most lines have none, and are dropped without a regular
   * expression.
   */
  String marker() {
    return marker;
  }

  /** Most lines of that list have no time, and their numbers could be mistaken for one. */
  boolean isOfSettingsList() {
    return this == BROKER_RETENTION || this == SETTINGS_NODE;
  }

  Matcher matcher(String line) {
    return pattern.matcher(line);
  }

  /** The names of the pattern's groups. */
  List<String> groups() {
    return groups;
  }

  /**
   * Whether every broker writes it to the logger state.change.logger, and so to state-change.log.
   */
  boolean isStateChange() {
    return this == LEADER_STARTS || this == FOLLOWER_STARTS || this == STATE_CHANGES;
  }
}
