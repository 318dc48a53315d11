package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A key or value in Confluent's wire format.
 *
 * @param afterId the bytes that follow the id: the rest of the header, or of the data. For
 *     Protobuf, they begin with the message indexes.
 * @param data the whole key or value if the id is in a header, and otherwise null
 */
record Envelope(SchemaId id, ByteBuffer afterId, ByteBuffer data) {
  /** Earlier times would hide the first ids of Confluent Cloud, which counts from 100,001. */
  private static final long YEAR_2024_MS = 1_704_067_200_000L;

  private static final long YEAR_2050_MS = 2_524_608_000_000L;

  /**
   * The last header of that name overrides a prefix, as in Confluent's {@code
   * DualSchemaIdDeserializer} (8.x).
   */
  static Optional<Envelope> of(Bytes data, List<RecordHeader> headers, Bytes headerName) {
    Optional<Bytes> header = Optional.empty();
    for (RecordHeader each : headers) {
      header = each.key().equals(headerName) ? each.value() : header;
    }
    if (header.isEmpty() && (data.length() == 0 || !SchemaId.isMagic(data.at(0)))) {
      return Optional.empty();
    }
    ByteBuffer whole = ByteBuffer.wrap(data.toArray());
    ByteBuffer prefix = header.map(value -> ByteBuffer.wrap(value.toArray())).orElse(whole);
    ByteBuffer separate = header.isPresent() ? whole : null;
    return SchemaId.read(prefix).map(id -> new Envelope(id, prefix, separate));
  }

  boolean isInHeader() {
    return data != null;
  }

  /** The payload of Avro and of JSON Schema, which have no message indexes. */
  ByteBuffer payload() {
    return (isInHeader() ? data : afterId).slice();
  }

  /**
   * Whether the data begins with a recent time in milliseconds, as the values of Kafka Streams'
   * suppression buffers do. Such a time reads as a schema id a little above 100,000.
   */
  boolean beginsWithTime() {
    return !isInHeader()
        && afterId.limit() >= Long.BYTES
        && afterId.getLong(0) >= YEAR_2024_MS
        && afterId.getLong(0) < YEAR_2050_MS;
  }

  /** Eight bytes may just as well be a number, as Kafka's {@code LongSerializer} writes it. */
  Optional<Long> asLong() {
    return !isInHeader() && afterId.limit() == Long.BYTES
        ? Optional.of(afterId.getLong(0))
        : Optional.empty();
  }
}
