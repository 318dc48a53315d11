package org.logdiff.cli.output.decode;

/**
 * The sizes beyond which a record or a schema is refused. docs/reference/decoding.md lists them.
 */
final class DecodingLimits {
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The objects of a parsed Protobuf message can take a hundred times its size. */
  static final int RECORD_BYTES = (int) Math.min(16 << 20, HEAP_BYTES / 256);

  /** One schema together with the schemas that it references, or one descriptor set. */
  static final int SCHEMA_BYTES = RECORD_BYTES;

  static final long ALL_SCHEMAS_BYTES = HEAP_BYTES / 4;

  /** Levels of records, messages, arrays and maps, and of references between schemas. */
  static final int DEPTH = 100;

  private DecodingLimits() {}

  /**
   * The longest JSON for a payload. An Avro array of nulls or of empty records takes no bytes for
   * its items, so that five bytes can claim billions of them.
   */
  static long jsonChars(int payloadBytes) {
    return Math.min((64L << 10) + 256L * payloadBytes, 8L * RECORD_BYTES);
  }
}
