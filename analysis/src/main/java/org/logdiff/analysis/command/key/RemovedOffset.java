package org.logdiff.analysis.command.key;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;

/**
 * A group's committed offset that its coordinator has removed with a tombstone. The tombstone is
 * the same whether the offset has expired or was deleted, so only the times tell those apart.
 *
 * @param committed empty if the cleaner has removed the last commit
 * @param ageMs of that commit at the time of the tombstone; negative if unknown
 */
public record RemovedOffset(OptionalLong committed, long ageMs, Reason reason) {

  /** Why the coordinator wrote the tombstone. */
  public enum Reason {
    /** The commit has an expiry time, and that had passed. */
    EXPIRED,
    /** The commit was older than the retention, but the group may have been deleted as well. */
    PROBABLY_EXPIRED,
    /** The commit was younger than its expiry time, or than the known retention. */
    PROBABLY_DELETED,
    UNKNOWN
  }

  /**
   * Empty unless the key is that of a committed offset, and ends with a tombstone.
   *
   * @param lastValue of the key before that tombstone
   */
  public static Optional<RemovedOffset> of(KeyAnswer answer, Optional<Bytes> lastValue) {
    InternalTopic topic = InternalTopic.CONSUMER_OFFSETS;
    if (!answer.topic().name().equals(topic.topic())
        || (answer.cause() != KeyCause.DELETED
            && answer.cause() != KeyCause.NOT_COMPACTED_YET
            && answer.cause() != KeyCause.TOMBSTONE_BEYOND_LAST_STABLE_OFFSET)) {
      return Optional.empty();
    }
    RecordReading commit = topic.read(Optional.of(answer.subject().key().bytes()), lastValue);
    if (number(commit.key(), "partition").isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        of(
            commit.value(),
            answer.subject().tombstone().orElseThrow().timestampMs(),
            answer.topic().config().value(ConfigKey.OFFSETS_RETENTION_MINUTES)));
  }

  private static RemovedOffset of(
      Optional<MessageReading> value, long removedMs, ConfigValue retention) {
    long committedMs = number(value, "commitTimestamp").orElse(-1);
    long expiryMs = number(value, "expireTimestamp").orElse(-1);
    long ageMs = committedMs < 0 ? -1 : removedMs - committedMs;
    Reason reason;
    if (ageMs < 0) {
      reason = Reason.UNKNOWN;
    } else if (expiryMs >= 0) {
      reason = removedMs >= expiryMs ? Reason.EXPIRED : Reason.PROBABLY_DELETED;
    } else if (ageMs >= TimeUnit.MINUTES.toMillis(retention.asLong())) {
      reason = Reason.PROBABLY_EXPIRED;
    } else {
      reason = retention.isKnown() ? Reason.PROBABLY_DELETED : Reason.UNKNOWN;
    }
    return new RemovedOffset(number(value, "offset"), ageMs, reason);
  }

  private static OptionalLong number(Optional<MessageReading> message, String field) {
    return message.orElse(null) instanceof MessageReading.Read read
            && read.damage().isEmpty()
            && read.fields().field(field).orElse(null) instanceof MessageValue.Whole whole
        ? OptionalLong.of(whole.value())
        : OptionalLong.empty();
  }
}
