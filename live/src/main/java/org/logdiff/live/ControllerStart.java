package org.logdiff.live;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.internal.MetadataRecordType;
import org.logdiff.format.message.InternalTopic;

/**
 * Notices in the metadata log that the active controller has restarted a short while ago. Until it
 * next trims its log, that log starts with its first segment instead of its oldest snapshot ({@code
 * KafkaRaftLog.createLog}, Kafka 4.4.0). No response tells where that snapshot ends, and a request
 * for one that does not exist makes the controller log an error.
 */
final class ControllerStart {
  /** A controller writes a snapshot each hour by default, so it also trims one each hour. */
  private static final long UNTIL_TRIM_MS = Duration.ofMinutes(65).toMillis();

  private final int controllerId;
  private final RecordCursor records = new RecordCursor();
  private OptionalLong registeredMs = OptionalLong.empty();
  private long lastMs;

  ControllerStart(int controllerId) {
    this.controllerId = controllerId;
  }

  /** Takes the current batch. */
  void note(WholeBatches batches) {
    if (batches.header().filter(header -> !header.isControl()).isEmpty()
        || !batches.open(records)) {
      return;
    }
    while (records.next()) {
      lastMs = records.timestamp();
      if (records.hasValue() && isRegistration()) {
        registeredMs = OptionalLong.of(lastMs);
      }
    }
  }

  boolean isRecent() {
    return registeredMs.isPresent() && lastMs - registeredMs.getAsLong() < UNTIL_TRIM_MS;
  }

  private boolean isRegistration() {
    return MetadataRecord.decode(records.array(), records.valueAt(), records.valueLength())
            .value()
            .flatMap(MetadataRecord::type)
            .equals(Optional.of(MetadataRecordType.REGISTER_CONTROLLER_RECORD))
        && InternalTopic.controllerIdIn(
                Bytes.copyOf(records.array(), records.valueAt(), records.valueLength()))
            .equals(OptionalInt.of(controllerId));
  }
}
