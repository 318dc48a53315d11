package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;
import org.logdiff.format.message.InternalTopic;

/**
 * Finds the disputed entries of an internal topic that a coordinator would have deleted by now.
 * Source: {@code OffsetMetadataManager.cleanupExpiredOffsets}, {@code
 * OffsetExpirationConditionImpl} and {@code TransactionStateManager.shouldExpire}, Kafka 4.4.0. The
 * state of a share group never expires.
 */
public final class ExpiredEntries implements LogRecords.Visitor {
  private final InternalTopic topic;
  private final KeyIndex disputed;
  private final long retentionMs;

  /** For each disputed key, the time at which its last value in any replica expires. */
  private final LongTable expiryMs;

  /** The groups whose metadata all replicas have. Their offsets stay while they have members. */
  private final Set<Name> knownGroups = new HashSet<>();

  /** By group, when the retention of its disputed metadata ends. Its offsets stay until then. */
  private final Map<Name, Long> groupExpiryMs = new HashMap<>();

  private long lastWriteMs;

  private ExpiredEntries(
      InternalTopic topic, KeyIndex disputed, LongTable expiryMs, long retentionMs) {
    this.topic = topic;
    this.disputed = disputed;
    this.expiryMs = expiryMs;
    this.retentionMs = retentionMs;
  }

  /**
   * Marks the expired entries, where a rebuild may need a question.
   *
   * @param metadataEndMs the time of the metadata log's last record
   */
  public static void addTo(
      PartitionDraft draft,
      ExaminedPartition partition,
      Supplier<TopicConfiguration> configuration,
      long metadataEndMs)
      throws IOException {
    Disputes disputes = draft.differingKeys().disputes();
    Optional<InternalTopic> topic =
        InternalTopic.of(partition.topic())
            .filter(each ->
                each == InternalTopic.CONSUMER_OFFSETS || each == InternalTopic.TRANSACTION_STATE);
    if (topic.isEmpty()
        || disputes.keys().isEmpty()
        || (!disputes.silence().exists()
            && !draft.replicasThatAre(ReplicaState.CORRECT).isEmpty())) {
      return;
    }
    PagePool memory = PagePool.unlimited();
    try (KeyIndex index = new KeyIndex(memory, disputes.keys().size());
        LongTable expiryMs = new LongTable(memory, 1)) {
      disputes.keys().forEach(key -> index.add(KeyHash.of(key.bytes())));
      expiryMs.add(disputes.keys().size());
      ConfigValue retention = retention(topic.get(), partition, configuration.get());
      ExpiredEntries entries =
          new ExpiredEntries(
              topic.get(),
              index,
              expiryMs,
              topic.get() == InternalTopic.TRANSACTION_STATE
                  ? retention.asLong()
                  : TimeUnit.MINUTES.toMillis(retention.asLong()));
      // The longest log comes last, because it shows which groups exist now.
      for (Replica replica :
          partition.replicas().stream()
              .sorted(Comparator.comparingLong(Replica::logEndOffset))
              .toList()) {
        if (!LogRecords.read(replica, replica.logStartOffset(), replica.logEndOffset(), entries)) {
          return;
        }
      }
      long nowMs = Math.max(metadataEndMs, entries.lastWriteMs);
      draft.setDisputes(
          disputes
              .withKeys(
                  disputes.keys(),
                  LazyList.filter(disputes.keys(), key -> !entries.hasExpired(key, nowMs)))
              .withAssumedRetention(
                  Optional.of(retention)
                      .filter(each -> !each.isKnown())
                      .map(each -> each.key().kafkaName() + "=" + each.text())));
    }
  }

  private static ConfigValue retention(
      InternalTopic topic, ExaminedPartition partition, TopicConfiguration configuration) {
    ConfigKey setting =
        topic == InternalTopic.TRANSACTION_STATE
            ? ConfigKey.TRANSACTIONAL_ID_EXPIRATION_MS
            : ConfigKey.OFFSETS_RETENTION_MINUTES;
    return partition.replicas().stream()
        .map(replica -> configuration.last(replica.nodeId()).value(setting))
        .max(Comparator.comparingLong(ConfigValue::asLong))
        .orElseThrow();
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    long writtenMs = record.record().timestamp();
    lastWriteMs = Math.max(lastWriteMs, writtenMs);
    Bytes bytes = record.key().orElseThrow();
    CoordinatorKey key = CoordinatorKey.of(topic, bytes).orElse(null);
    if (key == null) {
      return;
    }
    int row = disputed.numberOf(KeyHash.of(bytes));
    boolean isOfGroup =
        topic == InternalTopic.CONSUMER_OFFSETS
            && key.groupRecord().part() == GroupRecordType.Part.GROUP;
    if (row >= 0 && record.hasValue()) {
      long untilMs = writtenMs < 0 ? Long.MAX_VALUE : expiryMs(key, record, writtenMs);
      expiryMs.set(row, 0, Math.max(expiryMs.get(row, 0), untilMs));
      if (isOfGroup) {
        groupExpiryMs.merge(key.owner(), untilMs, Math::max);
      }
    } else if (isOfGroup && record.hasValue()) {
      knownGroups.add(key.owner());
    } else if (isOfGroup) {
      knownGroups.remove(key.owner());
    }
  }

  private long expiryMs(CoordinatorKey key, RecordCursor record, long writtenMs) {
    if (topic == InternalTopic.TRANSACTION_STATE) {
      // A running transaction first times out, unless it belongs to a two-phase commit.
      return TransactionLogRecord.decode(record.key(), record.record().value()).value().orElse(null)
                  instanceof TransactionLogRecord.State state
              && state.timeoutMs() != Integer.MAX_VALUE
          ? writtenMs
              + retentionMs
              + (state.status() == TransactionStatus.ONGOING ? state.timeoutMs() : 0)
          : Long.MAX_VALUE;
    }
    if (key.groupRecord().group() == GroupRecordType.GroupType.SHARE) {
      return Long.MAX_VALUE;
    }
    // Old clients can ask for a retention of their own.
    return Math.max(
        writtenMs + retentionMs,
        key.valueOf(record)
            .filter(fields -> fields.field("expireTimestamp").isPresent())
            .map(fields -> CoordinatorKey.number(fields, "expireTimestamp"))
            .orElse(0L));
  }

  private boolean hasExpired(Disputes.Key entry, long nowMs) {
    return entry.key().decoded() != null
        && CoordinatorKey.of(topic, entry.bytes())
            .map(CoordinatorKey::owner)
            .filter(owner ->
                !knownGroups.contains(owner) && groupExpiryMs.getOrDefault(owner, 0L) <= nowMs)
            .isPresent()
        && expiryMs.get(disputed.numberOf(KeyHash.of(entry.bytes())), 0) <= nowMs;
  }
}
