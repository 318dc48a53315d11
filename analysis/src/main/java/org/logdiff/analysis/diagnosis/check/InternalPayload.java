package org.logdiff.analysis.diagnosis.check;

import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.ControlMessage;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.RecordReading;

/** Whether a record of an internal topic follows the schemas of its topic. */
final class InternalPayload {
  private InternalPayload() {}

  /**
   * What is wrong with the record that a cursor stands on; empty if nothing is, or if it is of a
   * kind or version that is newer than we know.
   */
  static Optional<Damage> damage(InternalTopic topic, boolean isControl, RecordCursor record) {
    if (isControl) {
      return ControlRecord.of(record.record())
          .flatMap(ControlMessage::read)
          .flatMap(InternalPayload::damage);
    }
    Optional<Bytes> value =
        record.hasValue()
            ? Optional.of(Bytes.copyOf(record.array(), record.valueAt(), record.valueLength()))
            : Optional.empty();
    RecordReading reading = topic.read(record.key(), value);
    return reading
        .key()
        .flatMap(InternalPayload::damage)
        .or(() -> reading.value().flatMap(InternalPayload::damage));
  }

  private static Optional<Damage> damage(MessageReading reading) {
    Optional<Damage> damage = Optional.empty();
    if (reading instanceof MessageReading.Read read) {
      damage = read.damage();
    } else if (reading instanceof MessageReading.Unreadable unreadable) {
      damage = Optional.of(unreadable.damage());
    }
    return damage.filter(d -> d.kind() != DamageKind.VERSION);
  }
}
