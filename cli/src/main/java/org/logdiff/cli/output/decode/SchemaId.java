package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * The name of a schema in a record: a number, or a GUID.
 *
 * @param guid null if it is a number
 */
record SchemaId(long number, UUID guid) {
  private static final byte MAGIC_OF_NUMBER = 0;
  private static final byte MAGIC_OF_GUID = 1;

  static SchemaId of(long number) {
    return new SchemaId(number, null);
  }

  static SchemaId of(UUID guid) {
    return new SchemaId(0, guid);
  }

  static boolean isMagic(byte first) {
    return first == MAGIC_OF_NUMBER || first == MAGIC_OF_GUID;
  }

  /** Reads the magic byte and the id, as Confluent's {@code SchemaId.fromBytes} does (8.x). */
  static Optional<SchemaId> read(ByteBuffer bytes) {
    byte magic = bytes.hasRemaining() ? bytes.get() : -1;
    if (magic == MAGIC_OF_NUMBER && bytes.remaining() >= Integer.BYTES) {
      return Optional.of(of(bytes.getInt()));
    }
    return magic == MAGIC_OF_GUID && bytes.remaining() >= 2 * Long.BYTES
        ? Optional.of(of(new UUID(bytes.getLong(), bytes.getLong())))
        : Optional.empty();
  }

  /** Whether a registry is likely to have assigned it. Other binary data has magic bytes too. */
  boolean isPlausible() {
    return guid == null && number > 0 && number < 1 << 24;
  }

  @Override
  public String toString() {
    return guid == null ? "schema id " + number : "schema GUID " + guid;
  }
}
