package org.logdiff.analysis.command.collect;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.TopicConfigSynonyms;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SubstitutedBatch;
import org.logdiff.format.internal.MetadataBody;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.internal.MetadataRecordType;

/**
 * Keeps of {@code __cluster_metadata} what is known to be needed and to be no secret. Every other
 * record becomes a NoOpRecord, so that no offset is missing. Snapshots must pass before the log:
 * they name the topics.
 */
final class MetadataCut implements Function<RecordCursor, SubstitutedBatch.Substitute> {
  private static final byte[] NO_OP = {
    MetadataRecord.FRAME_VERSION, (byte) MetadataRecordType.NO_OP_RECORD.id(), 0, 0
  };

  /** Frame version, api key and version. */
  private static final int FRAME_BYTES = 3;

  private static final Set<String> HARMLESS_CONFIG =
      Stream.concat(
              Stream.of(ConfigKey.values()).map(ConfigKey::kafkaName),
              Stream.of("internal.segment.bytes"))
          .collect(Collectors.toSet());

  private final PartitionSelection selection;
  private final Set<KafkaUuid> otherTopics = new HashSet<>();

  MetadataCut(PartitionSelection selection) {
    this.selection = selection;
  }

  boolean isOfOtherTopic(KafkaUuid topicId) {
    return otherTopics.contains(topicId);
  }

  @Override
  public SubstitutedBatch.Substitute apply(RecordCursor record) {
    byte[] value = SubstitutedBatch.valueOf(record);
    return new SubstitutedBatch.Substitute(
        null,
        MetadataRecord.decode(record.array(), record.valueAt(), record.valueLength())
            .value()
            .map(decoded -> cut(decoded, value))
            .orElse(null),
        null);
  }

  private byte[] cut(MetadataRecord record, byte[] value) {
    if (record.type().filter(type -> record.version() > type.latestVersion()).isPresent()) {
      return Arrays.copyOf(value, FRAME_BYTES); // a reader must still see that it cannot go on
    }
    if (record.body() instanceof MetadataBody.Topic topic && !isKept(topic.name())) {
      otherTopics.add(topic.topicId());
    }
    return isNeeded(record.body()) ? value : NO_OP;
  }

  private boolean isNeeded(MetadataBody body) {
    if (body instanceof MetadataBody.Topic topic) {
      return !isOfOtherTopic(topic.topicId());
    }
    if (body instanceof MetadataBody.Partition partition) {
      return !isOfOtherTopic(partition.topicId());
    }
    if (body instanceof MetadataBody.PartitionChange change) {
      return !isOfOtherTopic(change.topicId());
    }
    if (body instanceof MetadataBody.ClearElr clear) {
      return clear.topicName().isEmpty() || isKept(clear.topicName());
    }
    if (body instanceof MetadataBody.Config config) {
      return (TopicConfigSynonyms.isKnown(config.name()) || HARMLESS_CONFIG.contains(config.name()))
          && (config.resourceType() == MetadataBody.Config.BROKER
              || (config.resourceType() == MetadataBody.Config.TOPIC
                  && isKept(config.resourceName())));
    }
    return body instanceof MetadataBody.RemoveTopic
        || body instanceof MetadataBody.RegisterBroker
        || body instanceof MetadataBody.UnregisterBroker
        || body instanceof MetadataBody.BrokerRegistrationChange
        || body instanceof MetadataBody.FenceBroker
        || body instanceof MetadataBody.UnfenceBroker
        || body instanceof MetadataBody.FeatureLevel
        || body instanceof MetadataBody.BeginTransaction
        || body instanceof MetadataBody.EndTransaction
        || body instanceof MetadataBody.AbortTransaction;
  }

  /** Whether a transaction can end depends on the leader and the ISR of its coordinator. */
  private boolean isKept(String topic) {
    return selection.takesAnyOf(topic) || topic.equals(TransactionCoordinatorLog.TOPIC);
  }
}
