package org.logdiff.analysis;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.SnapshotFooterRecord;
import org.apache.kafka.common.message.SnapshotHeaderRecord;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.ControllerNote.BrokerFenced;
import org.logdiff.analysis.model.ControllerNote.BrokerRegistered;
import org.logdiff.analysis.model.ControllerNote.LeaderEpochBumped;
import org.logdiff.analysis.model.ControllerNote.PartitionState;
import org.logdiff.analysis.model.ControllerNote.TopicConfigured;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.Witnessed;

/**
 * The cluster's metadata of a history, with the records that Kafka 4.4.0 writes: a change names
 * only what has changed, see {@code org.apache.kafka.controller.PartitionChangeBuilder}.
 */
public final class NotedHistory {

  private static final String DIRECTORY = "__cluster_metadata-0";

  private final InternalLog log = new InternalLog();
  private final Map<Integer, Integer> lastDisks = new HashMap<>();
  private final Map<Integer, RegisterBrokerRecord> brokers = new TreeMap<>();
  private final Map<String, ConfigRecord> configs = new TreeMap<>();
  private final String topic;
  private final String policy;
  private final long trimmedAtMs;
  private long offset;
  private long lastMs;
  private PartitionState partition;
  private int leaderEpoch;
  private int partitionEpoch;

  /** What stands for the records below the log start; null if the log is whole. */
  private byte[] snapshot;

  private long logStartOffset;

  /**
   * @param trimmedAtMs what was noted before is in a snapshot
   * @param untilMs what was noted from then on is not in this copy
   */
  private NotedHistory(
      History history, List<ControllerNote> notes, long trimmedAtMs, long untilMs) {
    this(history, firstPolicy(history), notes, trimmedAtMs, untilMs);
  }

  private NotedHistory(
      History history, String policy, List<ControllerNote> notes, long trimmedAtMs, long untilMs) {
    topic = history.topic();
    this.policy = policy;
    this.trimmedAtMs = trimmedAtMs;
    for (ControllerNote note : notes) {
      if (note instanceof BrokerRegistered registered) {
        lastDisks.put(registered.nodeId(), registered.disk());
      }
    }
    for (ControllerNote note : notes) {
      if (partition != null && note.atMs() >= untilMs) {
        break;
      }
      if (note.atMs() >= trimmedAtMs) {
        trimOnce();
      }
      take(history, note);
    }
    trimOnce();
  }

  /** Kafka moves no log start of a topic that is only compacted. */
  private static String firstPolicy(History history) {
    return history.events().stream()
            .takeWhile(event -> !(event instanceof Event.SetPolicy))
            .anyMatch(
                event -> event instanceof Event.DeleteRecords || event instanceof Event.DeleteOld)
        ? "compact,delete"
        : "compact";
  }

  private void take(History history, ControllerNote note) {
    if (note instanceof BrokerRegistered registered) {
      register(registered);
    } else if (note instanceof BrokerFenced fenced) {
      fence(fenced);
    } else if (note instanceof TopicConfigured configured) {
      configure(configured.atMs(), configured.name(), configured.value());
    } else if (note instanceof LeaderEpochBumped) {
      write(note.atMs(), newChange().setLeader(partition.leader()), 2);
      leaderEpoch++;
    } else if (note instanceof PartitionState state) {
      if (partition == null) {
        create(history, state);
      } else {
        change(state);
      }
      partition = state;
    }
  }

  /** Lays {@code __cluster_metadata-0} into the first log dir. */
  public static ComparedHistory.Change noted(History history) {
    NotedHistory noted =
        new NotedHistory(history, history.controllerNotes(), Long.MIN_VALUE, Long.MAX_VALUE);
    return logDirs -> noted.log.writeTo(logDirs.get(0), DIRECTORY);
  }

  /** The same, but all of the history is in a snapshot. */
  static ComparedHistory.Change snapshotted(History history) {
    NotedHistory noted =
        new NotedHistory(history, history.controllerNotes(), Long.MAX_VALUE, Long.MAX_VALUE);
    return logDirs -> {
      Files.createDirectories(logDirs.get(0).resolve(DIRECTORY));
      for (Map.Entry<String, byte[]> file : noted.files().entrySet()) {
        Files.write(logDirs.get(0).resolve(file.getKey()), file.getValue());
      }
    };
  }

  /** The whole log for notes that no model has taken down, up to a NoOpRecord of now. */
  static NotedHistory of(History settings, String policy, List<ControllerNote> notes, long nowMs) {
    NotedHistory noted = new NotedHistory(settings, policy, notes, Long.MIN_VALUE, Long.MAX_VALUE);
    noted.write(nowMs, new NoOpRecord(), 0);
    return noted;
  }

  /**
   * One broker's copy.
   *
   * @param trimmedAtMs {@link Long#MIN_VALUE} if it is whole
   * @param downSinceMs empty if the broker runs; then the copy ends with a NoOpRecord of now
   */
  static NotedHistory between(Witnessed life, long trimmedAtMs, OptionalLong downSinceMs) {
    NotedHistory noted =
        new NotedHistory(
            life.history(),
            life.controllerNotes(),
            trimmedAtMs,
            downSinceMs.orElse(Long.MAX_VALUE));
    if (downSinceMs.isEmpty()) {
      noted.write(Math.max(trimmedAtMs, life.aftermath().nowMs()), new NoOpRecord(), 0);
    }
    return noted;
  }

  /** By their paths within a log dir. */
  Map<String, byte[]> files() {
    Map<String, byte[]> files = new HashMap<>(log.files(DIRECTORY, logStartOffset));
    if (snapshot != null) {
      files.put(DIRECTORY + "/%020d-%010d.checkpoint".formatted(logStartOffset, 0), snapshot);
    }
    return files;
  }

  /** Source: {@code MetadataImage.write}, {@code RecordsSnapshotWriter}. */
  private void trimOnce() {
    // Shrinking can make a history shorter than the retention of its metadata log.
    if (trimmedAtMs == Long.MIN_VALUE || snapshot != null || partition == null) {
      return;
    }
    logStartOffset = offset;
    InternalLog image = new InternalLog();
    long at = 1;
    for (RegisterBrokerRecord broker : brokers.values()) {
      image.metadata(at++, lastMs, broker, 3);
    }
    image.metadata(at++, lastMs, topicRecord(), 0);
    image.metadata(at++, lastMs, partitionRecord(partition), 1);
    for (ConfigRecord config : configs.values()) {
      image.metadata(at++, lastMs, config, 0);
    }
    ByteBuffer header =
        MemoryRecords.withSnapshotHeaderRecord(
                0,
                lastMs,
                0,
                ByteBuffer.allocate(256),
                new SnapshotHeaderRecord().setLastContainedLogTimestamp(lastMs))
            .buffer();
    ByteBuffer footer =
        MemoryRecords.withSnapshotFooterRecord(
                at, lastMs, 0, ByteBuffer.allocate(256), new SnapshotFooterRecord())
            .buffer();
    byte[] records = image.bytes();
    snapshot =
        ByteBuffer.allocate(header.remaining() + records.length + footer.remaining())
            .put(header)
            .put(records)
            .put(footer)
            .array();
  }

  private void write(long atMs, ApiMessage message, int version) {
    if (atMs >= trimmedAtMs) {
      log.metadata(offset, atMs, message, version);
    }
    lastMs = atMs;
    offset++;
  }

  private void register(BrokerRegistered broker) {
    RegisterBrokerRecord record =
        new RegisterBrokerRecord()
            .setBrokerId(broker.nodeId())
            .setIncarnationId(new Uuid(broker.nodeId(), offset + 1))
            .setBrokerEpoch(offset)
            .setFenced(true)
            .setLogDirs(List.of(directoryId(broker.nodeId(), broker.disk())));
    brokers.put(broker.nodeId(), record);
    write(broker.atMs(), record, 3);
  }

  private void fence(BrokerFenced broker) {
    RegisterBrokerRecord registration = brokers.get(broker.nodeId()).setFenced(broker.isFenced());
    write(
        broker.atMs(),
        new BrokerRegistrationChangeRecord()
            .setBrokerId(broker.nodeId())
            .setBrokerEpoch(registration.brokerEpoch())
            .setFenced((byte) (broker.isFenced() ? 1 : -1)),
        0);
  }

  private void configure(long atMs, String name, String value) {
    configs.put(name, set(name, value));
    write(atMs, configs.get(name), 0);
  }

  private void create(History history, PartitionState state) {
    write(state.atMs(), topicRecord(), 0);
    configure(state.atMs(), "cleanup.policy", policy);
    if (!history.events().contains(new Event.UsePropertiesFiles())) {
      configure(
          state.atMs(), "delete.retention.ms", Long.toString(history.config().deleteRetentionMs()));
    }
    write(state.atMs(), partitionRecord(state), 1);
  }

  private TopicRecord topicRecord() {
    return new TopicRecord().setName(topic).setTopicId(ReplicaWriter.TOPIC_ID);
  }

  private PartitionRecord partitionRecord(PartitionState state) {
    return new PartitionRecord()
        .setTopicId(ReplicaWriter.TOPIC_ID)
        .setPartitionId(0)
        .setReplicas(state.replicas())
        .setIsr(state.isr())
        .setLeader(state.leader())
        .setLeaderEpoch(leaderEpoch)
        .setPartitionEpoch(partitionEpoch)
        .setLeaderRecoveryState((byte) (state.isRecovering() ? 1 : 0))
        .setDirectories(directoryIds(state));
  }

  private PartitionChangeRecord newChange() {
    partitionEpoch++;
    return new PartitionChangeRecord().setTopicId(ReplicaWriter.TOPIC_ID).setPartitionId(0);
  }

  private void change(PartitionState state) {
    PartitionChangeRecord change = newChange();
    leaderEpoch += partition.leader() == state.leader() ? 0 : 1;
    ifChanged(partition.isr(), state.isr(), change::setIsr);
    ifChanged(partition.leader(), state.leader(), change::setLeader);
    ifChanged(partition.replicas(), state.replicas(), change::setReplicas);
    ifChanged(partition.adding(), state.adding(), change::setAddingReplicas);
    ifChanged(partition.removing(), state.removing(), change::setRemovingReplicas);
    ifChanged(directoryIds(partition), directoryIds(state), change::setDirectories);
    if (partition.isRecovering() != state.isRecovering()) {
      change.setLeaderRecoveryState((byte) (state.isRecovering() ? 1 : 0));
    }
    if (state.isr().isEmpty()) {
      change.setEligibleLeaderReplicas(List.of(partition.leader()));
      change.setLastKnownElr(List.of(partition.leader()));
    } else if (partition.isr().isEmpty()) {
      change.setEligibleLeaderReplicas(List.of());
      change.setLastKnownElr(List.of());
    }
    write(state.atMs(), change, 2);
  }

  private static <T> void ifChanged(T before, T now, Consumer<T> set) {
    if (!Objects.equals(before, now)) {
      set.accept(now);
    }
  }

  private List<Uuid> directoryIds(PartitionState state) {
    return IntStream.range(0, state.replicas().size())
        .mapToObj(i -> directoryId(state.replicas().get(i), state.disks().get(i)))
        .toList();
  }

  /** The last disk is the one that lies there at the end. */
  private Uuid directoryId(int nodeId, int disk) {
    return ReplicaWriter.directoryId(nodeId, lastDisks.get(nodeId) - disk);
  }

  private ConfigRecord set(String name, String value) {
    return new ConfigRecord()
        .setResourceType(ConfigResource.Type.TOPIC.id())
        .setResourceName(topic)
        .setName(name)
        .setValue(value);
  }
}
