package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.output.decode.RecordDecoder.Part;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A key or value with the id of its schema, as Confluent's or Apicurio's serializers write it.
 *
 * @param afterId the bytes that follow the id: the rest of the header, or of the data. For
 *     Protobuf, they begin with the message indexes.
 * @param data the whole key or value
 * @param isJsonText whether a header says that the data is in Avro's JSON encoding
 * @param messageName the Protobuf message type that a header names, without its package
 */
record Envelope(
    Framing framing,
    SchemaId id,
    ByteBuffer afterId,
    ByteBuffer data,
    boolean isJsonText,
    Optional<String> messageName) {
  /** Earlier times would hide the first ids of Confluent Cloud, which counts from 100,001. */
  private static final long YEAR_2024_MS = 1_704_067_200_000L;

  private static final long YEAR_2050_MS = 2_524_608_000_000L;

  /** Where the id is. */
  enum Framing {
    /** Confluent's prefix. Apicurio 3 writes the same five bytes by default. */
    PREFIX,
    HEADER,

    /** A zero and an id of eight bytes. */
    APICURIO_PREFIX,
    APICURIO_HEADER
  }

  /** The names of the headers that describe a key, or a value. */
  private record Names(
      Bytes confluent, Bytes globalId, Bytes contentId, Bytes encoding, Bytes messageName) {
    static final Names KEY = of("key", "apicurio.protobuf.type.key");
    static final Names VALUE = of("value", "apicurio.protobuf.type");

    static Names of(String part, String messageName) {
      return new Names(
          Bytes.ofUtf8("__" + part + "_schema_id"),
          Bytes.ofUtf8("apicurio." + part + ".globalId"),
          Bytes.ofUtf8("apicurio." + part + ".contentId"),
          Bytes.ofUtf8("apicurio." + part + ".encoding"),
          Bytes.ofUtf8(messageName));
    }
  }

  /**
   * The last header of a name overrides a prefix, as in Confluent's {@code
   * DualSchemaIdDeserializer} (8.x) and Apicurio's {@code KafkaDeserializer} (3.1).
   */
  static Optional<Envelope> of(Part part, Bytes data, List<RecordHeader> headers) {
    Names names = part == Part.KEY ? Names.KEY : Names.VALUE;
    Optional<ByteBuffer> confluent = last(headers, names.confluent()).map(Envelope::buffer);
    if (confluent.isPresent()) {
      return SchemaId.read(confluent.get())
          .map(id -> of(Framing.HEADER, id, confluent.get(), buffer(data)));
    }
    Optional<ByteBuffer> apicurio =
        last(headers, names.globalId())
            .or(() -> last(headers, names.contentId()))
            .filter(id -> id.length() == Long.BYTES)
            .map(Envelope::buffer);
    if (apicurio.isPresent()) {
      return Optional.of(
          new Envelope(
              Framing.APICURIO_HEADER,
              SchemaId.of(apicurio.get().getLong()),
              apicurio.get(),
              buffer(data),
              text(headers, names.encoding()).equals(Optional.of("JSON")),
              text(headers, names.messageName())));
    }
    return data.length() > 0 && SchemaId.isMagic(data.at(0))
        ? prefixed(buffer(data))
        : Optional.empty();
  }

  /** No registry assigns the id 0, which is how the first half of an eight-byte id reads. */
  private static Optional<Envelope> prefixed(ByteBuffer data) {
    ByteBuffer rest = data.duplicate();
    return SchemaId.read(rest)
        .map(id ->
            id.equals(SchemaId.of(0)) && rest.remaining() >= Integer.BYTES
                ? of(Framing.APICURIO_PREFIX, SchemaId.of(rest.getInt()), rest, data)
                : of(Framing.PREFIX, id, rest, data));
  }

  private static Envelope of(Framing framing, SchemaId id, ByteBuffer afterId, ByteBuffer data) {
    return new Envelope(framing, id, afterId, data, false, Optional.empty());
  }

  private static Optional<Bytes> last(List<RecordHeader> headers, Bytes name) {
    Optional<Bytes> found = Optional.empty();
    for (RecordHeader each : headers) {
      found = each.key().equals(name) ? each.value() : found;
    }
    return found;
  }

  private static Optional<String> text(List<RecordHeader> headers, Bytes name) {
    return last(headers, name).map(value -> new String(value.toArray(), StandardCharsets.UTF_8));
  }

  private static ByteBuffer buffer(Bytes bytes) {
    return ByteBuffer.wrap(bytes.toArray());
  }

  boolean isInHeader() {
    return framing == Framing.HEADER || framing == Framing.APICURIO_HEADER;
  }

  /** Whether only Apicurio writes this framing, so that the id is not one of {@code _schemas}. */
  boolean isApicurios() {
    return framing == Framing.APICURIO_PREFIX || framing == Framing.APICURIO_HEADER;
  }

  /** The payload of Avro and of JSON Schema, which have no message indexes. */
  ByteBuffer payload() {
    return (isInHeader() ? data : afterId).slice();
  }

  /**
   * Whether other binary data is likely to look like this. The values of Kafka Streams' suppression
   * buffers begin with a time in milliseconds, which reads as a schema id a little above 100,000.
   * Its windowed keys may begin with a small 64-bit number, which reads as an eight-byte id.
   */
  boolean mayBeOtherData() {
    return framing == Framing.APICURIO_PREFIX
        || asLong().isPresent()
        || (framing == Framing.PREFIX
            && data.limit() >= Long.BYTES
            && data.getLong(0) >= YEAR_2024_MS
            && data.getLong(0) < YEAR_2050_MS);
  }

  /** Eight bytes may just as well be a number, as Kafka's {@code LongSerializer} writes it. */
  Optional<Long> asLong() {
    return !isInHeader() && data.limit() == Long.BYTES
        ? Optional.of(data.getLong(0))
        : Optional.empty();
  }
}
