package org.logdiff.format.batch;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.logdiff.format.Bytes;

/**
 * The record of a control batch: its key says which kind, its value depends on the kind.
 *
 * <p>Key: version (2 bytes), type (2 bytes); a newer version may append to it. An end transaction
 * marker's value: version (2 bytes), coordinatorEpoch (4 bytes); version 1 and newer append to it.
 *
 * <p>Source: {@code org.apache.kafka.common.record.ControlRecordType}, {@code
 * EndTransactionMarker}.
 *
 * @param version of the key
 * @param typeId as stored
 * @param type {@link Type#UNKNOWN} for a type that Kafka 4.4 does not know
 * @param coordinatorEpoch of an end transaction marker; empty for other kinds or a short value
 * @param value as stored; empty for null
 */
public record ControlRecord(
    short version,
    short typeId,
    Type type,
    Optional<Integer> coordinatorEpoch,
    Optional<Bytes> value) {

  /** The effect of a control record on its producer's open transaction. */
  private enum Effect {
    COMMITS,
    ABORTS,
    NONE
  }

  /**
   * The types of control records. This is the only place that says which of them end a transaction,
   * and how.
   */
  public enum Type {
    ABORT(0, Effect.ABORTS),
    COMMIT(1, Effect.COMMITS),
    LEADER_CHANGE(2, Effect.NONE),
    SNAPSHOT_HEADER(3, Effect.NONE),
    SNAPSHOT_FOOTER(4, Effect.NONE),
    KRAFT_VERSION(5, Effect.NONE),
    KRAFT_VOTERS(6, Effect.NONE),
    UNKNOWN(-1, Effect.NONE);

    private final int id;
    private final Effect effect;

    Type(int id, Effect effect) {
      this.id = id;
      this.effect = effect;
    }

    public int id() {
      return id;
    }

    static Type of(int id) {
      for (Type type : values()) {
        if (type.id == id) {
          return type;
        }
      }
      return UNKNOWN;
    }

    /** Whether this ends a transaction. */
    public boolean isEndTransaction() {
      return effect != Effect.NONE;
    }

    /** Whether this ends a transaction so that {@code read_committed} consumers get its records. */
    public boolean commitsTransaction() {
      return effect == Effect.COMMITS;
    }

    /**
     * Whether this ends a transaction so that {@code read_committed} consumers skip its records.
     */
    public boolean abortsTransaction() {
      return effect == Effect.ABORTS;
    }
  }

  private static final int KEY_SIZE_BYTES = 4;
  private static final int END_TRANSACTION_VALUE_SIZE_BYTES = 6;

  /** Decodes a control batch's record; empty if its key is too short to be one. */
  public static Optional<ControlRecord> of(Record record) {
    if (record.key().isEmpty() || record.key().get().length() < KEY_SIZE_BYTES) {
      return Optional.empty();
    }
    ByteBuffer key = ByteBuffer.wrap(record.key().get().toArray());
    short version = key.getShort();
    short typeId = key.getShort();
    Type type = version < 0 ? Type.UNKNOWN : Type.of(typeId);
    Optional<Integer> coordinatorEpoch = Optional.empty();
    if (type.isEndTransaction()
        && record.value().isPresent()
        && record.value().get().length() >= END_TRANSACTION_VALUE_SIZE_BYTES) {
      ByteBuffer value = ByteBuffer.wrap(record.value().get().toArray());
      if (value.getShort() >= 0) {
        coordinatorEpoch = Optional.of(value.getInt());
      }
    }
    return Optional.of(new ControlRecord(version, typeId, type, coordinatorEpoch, record.value()));
  }
}
