package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.BrokerBatches.Batch;
import org.logdiff.format.Bytes;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.MetadataBody;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.internal.MetadataRecordType;
import org.logdiff.format.message.ControlMessage;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;

/**
 * Decodes batches of the metadata log and of its snapshots as a starting node does, which ends at
 * the first record that it cannot read. Source: {@code RecordsIterator}, {@code
 * KRaftControlRecordStateMachine}, Kafka 4.4.0.
 */
final class RaftRecords {
  private static final Damage NO_MESSAGE =
      new Damage(
          DamageKind.FIELD, "record", 0, 0, "something else", "a record of the metadata log");

  private final RecordCursor records = new RecordCursor();
  private final Map<Integer, String> voters = new TreeMap<>();
  private int metadataVersion;
  private int firstMetadataVersion;
  private int highestMetadataVersion;
  private final Map<String, Integer> features = new TreeMap<>();
  private final Map<Integer, Map<String, Integer>> registeredFeatures = new TreeMap<>();
  private long lastChangeOffset = -1;
  private long lastContainedTimestampMs = -1;
  private ControlRecord.Type firstType;
  private ControlRecord.Type lastType;

  /** By the last VotersRecord; none in a static quorum. */
  Map<Integer, String> voters() {
    return voters;
  }

  /** 0 if no record has set it. */
  int metadataVersion() {
    return metadataVersion;
  }

  int firstMetadataVersion() {
    return firstMetadataVersion;
  }

  int highestMetadataVersion() {
    return highestMetadataVersion;
  }

  /** The last level of each feature but metadata.version. */
  Map<String, Integer> features() {
    return features;
  }

  /** By node id, the highest level of each feature in the broker's last registration. */
  Map<Integer, Map<String, Integer>> registeredFeatures() {
    return registeredFeatures;
  }

  /** Confluent Server, for example, has confluent.metadata.version in place of metadata.version. */
  private boolean isOfOtherDistribution() {
    return Stream.concat(Stream.of(features), registeredFeatures.values().stream())
        .flatMap(levels -> levels.keySet().stream())
        .anyMatch(name -> name.endsWith(".metadata.version"));
  }

  long lastChangeOffset() {
    return lastChangeOffset;
  }

  /** By the header of a snapshot. */
  long lastContainedTimestampMs() {
    return lastContainedTimestampMs;
  }

  /**
   * Reads a snapshot. A node stops without complaint where no further batch fits into the file.
   *
   * @return whether it has a footer, and no batch behind that
   */
  boolean readSnapshot(EvidenceView view, Path file, long endOffset, Hazard.Cause cause)
      throws IOException, LoadFailure {
    lastType = null;
    long unreadBytes = 0;
    try (BrokerBatches batches = new BrokerBatches(view, file, Long.MAX_VALUE)) {
      for (Batch batch = next(batches, 0, cause);
          batch != null;
          batch = next(batches, batch.end(), cause)) {
        if (lastType == ControlRecord.Type.SNAPSHOT_FOOTER) {
          return false;
        }
        if (batches.validAt(batch.position()) == null) {
          throw new LoadFailure(
              cause, file, "the checksum of the batch at position " + batch.position() + " fails");
        }
        read(batch, batches, cause);
        if (batch.position() == 0 && firstType != ControlRecord.Type.SNAPSHOT_HEADER) {
          throw new LoadFailure(cause, file, "it does not begin with a snapshot header");
        }
        unreadBytes = batches.bytesBehind(batch);
      }
    }
    // Unlike a segment it is read from memory, where offset and length are enough for a batch.
    if (lastType == ControlRecord.Type.SNAPSHOT_FOOTER
        && unreadBytes >= RecordBatchHeader.LOG_OVERHEAD_BYTES) {
      throw new LoadFailure(cause, file, unreadBytes + " bytes follow its footer");
    }
    lastChangeOffset = endOffset - 1;
    return lastType == ControlRecord.Type.SNAPSHOT_FOOTER;
  }

  /** Of {@code bootstrap.checkpoint} no checksum is verified ({@code BatchFileReader}). */
  static void readBootstrap(EvidenceView view, Path file) throws IOException, LoadFailure {
    RaftRecords records = new RaftRecords();
    Hazard.Cause cause = Hazard.Cause.BOOTSTRAP_CHECKPOINT;
    try (BrokerBatches batches = new BrokerBatches(view, file, Long.MAX_VALUE)) {
      for (Batch batch = next(batches, 0, cause);
          batch != null;
          batch = next(batches, batch.end(), cause)) {
        if (batches.validAt(batch.position()) == null) {
          throw new LoadFailure(
              Hazard.Cause.DOUBTFUL_BOOTSTRAP_CHECKPOINT,
              file,
              "the checksum of the batch at position " + batch.position() + " fails");
        }
        records.read(batch, batches, cause);
      }
    }
    if (!records.voters.isEmpty()) {
      throw new LoadFailure(
          Hazard.Cause.DOUBTFUL_BOOTSTRAP_CHECKPOINT,
          file,
          "it names voters, as only a snapshot of the metadata log does");
    }
    if (records.metadataVersion == 0 && !records.isOfOtherDistribution()) {
      throw new LoadFailure(cause, file, "it has no record of metadata.version");
    }
  }

  private static Batch next(BrokerBatches batches, long position, Hazard.Cause cause)
      throws IOException, LoadFailure {
    try {
      return batches.at(position);
    } catch (LoadFailure e) {
      throw new LoadFailure(cause, batches.path(), e.hazard().seen());
    }
  }

  void read(Batch batch, BrokerBatches batches, Hazard.Cause cause)
      throws IOException, LoadFailure {
    String trouble = "its magic is " + batch.header().magic();
    firstType = null;
    if (!batch.isLegacy()) {
      trouble = batches.open(batch, records) ? readRecords(batch, batches) : "it is unreadable";
    }
    if (trouble != null) {
      throw new LoadFailure(
          cause,
          batches.path(),
          "the batch at position " + batch.position() + " cannot be decoded: " + trouble);
    }
  }

  /** Why not; null if all were read. */
  private String readRecords(Batch batch, BrokerBatches batches) throws LoadFailure {
    for (int i = 0; records.next(); i++) {
      lastType = null;
      Optional<MessageReading> reading = batch.header().isControl() ? control() : data();
      firstType = i == 0 ? lastType : firstType;
      if (reading.isEmpty()
          || (reading.get() instanceof MessageReading.UnknownType && isOfOtherDistribution())) {
        continue;
      }
      if (reading.get() instanceof MessageReading.Unreadable unreadable) {
        return unreadable.damage().toString();
      }
      if (!(reading.get() instanceof MessageReading.Read read)) {
        throw new LoadFailure(
            Hazard.Cause.METADATA_OF_LATER_RELEASE,
            batches.path(),
            "the batch at position "
                + batch.position()
                + " has a record that Kafka 4.4 does not know");
      }
      if (read.damage().isPresent()) {
        return read.damage().get().toString();
      }
      take(read.fields());
    }
    return records.trouble();
  }

  private Optional<MessageReading> control() {
    Optional<ControlRecord> control = ControlRecord.of(records.record());
    lastType = control.map(ControlRecord::type).orElse(null);
    return control
        .flatMap(ControlMessage::read)
        .or(() -> Optional.of(new MessageReading.Unreadable(NO_MESSAGE)));
  }

  /** Empty if the short way has read it. */
  private Optional<MessageReading> data() {
    if (!records.hasValue() || records.hasKey()) {
      return Optional.of(new MessageReading.Unreadable(NO_MESSAGE));
    }
    Optional<MetadataRecord> record =
        MetadataRecord.decode(records.array(), records.valueAt(), records.valueLength()).value();
    if (record.flatMap(MetadataRecord::type).equals(Optional.of(MetadataRecordType.NO_OP_RECORD))) {
      return Optional.empty();
    }
    lastChangeOffset = records.offset();
    MetadataBody body = record.map(MetadataRecord::body).orElse(null);
    switch (body) {
      case MetadataBody.FeatureLevel level when level.name().equals("metadata.version") -> {
        metadataVersion = level.featureLevel();
        firstMetadataVersion = firstMetadataVersion == 0 ? metadataVersion : firstMetadataVersion;
        highestMetadataVersion = Math.max(highestMetadataVersion, metadataVersion);
      }
      case MetadataBody.FeatureLevel level ->
          features.put(level.name(), (int) level.featureLevel());
      case MetadataBody.RegisterBroker broker -> {
        Map<String, Integer> highest = new TreeMap<>();
        broker
            .features()
            .forEach(each -> highest.put(each.name(), (int) each.maxSupportedVersion()));
        registeredFeatures.put(broker.brokerId(), highest);
      }
      case null, default -> {}
    }
    return body != null && !(body instanceof MetadataBody.Undecoded)
        ? Optional.empty()
        : InternalTopic.CLUSTER_METADATA
            .read(
                Optional.empty(),
                Optional.of(
                    Bytes.copyOf(records.array(), records.valueAt(), records.valueLength())))
            .value();
  }

  private void take(MessageValue.Struct fields) {
    if (lastType == ControlRecord.Type.SNAPSHOT_HEADER) {
      lastContainedTimestampMs = whole(fields, "lastContainedLogTimestamp");
    } else if (lastType == ControlRecord.Type.KRAFT_VOTERS) {
      voters.clear();
      for (MessageValue item : ((MessageValue.Items) field(fields, "voters")).values()) {
        MessageValue.Struct voter = (MessageValue.Struct) item;
        voters.put(
            (int) whole(voter, "voterId"),
            ((MessageValue.Id) field(voter, "voterDirectoryId")).value().toString());
      }
    }
  }

  private static long whole(MessageValue.Struct fields, String name) {
    return ((MessageValue.Whole) field(fields, name)).value();
  }

  private static MessageValue field(MessageValue.Struct fields, String name) {
    return fields.field(name).orElseThrow();
  }
}
