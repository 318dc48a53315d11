package org.logdiff.cli.output.decode;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import tools.jackson.core.JsonGenerator;

/**
 * Writes an Avro datum as JSON while reading it. Avro's GenericDatumReader is not used, because it
 * allocates whatever size a record claims, and accepts bytes that are left over.
 */
final class AvroJson {
  /** Printing a number takes quadratic time. Databases have at most 1,000 digits. */
  private static final int LONGEST_DECIMAL_BYTES = 512;

  private static final int LARGEST_SCALE = 1000;

  private final ByteArrayInputStream rest;
  private final BinaryDecoder in;
  private final JsonOutput out;
  private final FieldForm form;

  private AvroJson(ByteBuffer payload, FieldForm form) throws IOException {
    this.form = form;
    rest =
        new ByteArrayInputStream(
            payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
    in = DecoderFactory.get().directBinaryDecoder(rest, null);
    out = new JsonOutput(payload.remaining());
  }

  /**
   * @param isApicurios whether Apicurio's serializer wrote it, which gives all bytes a length
   */
  static String of(Schema schema, ByteBuffer payload, boolean isApicurios, FieldForm form)
      throws UndecodableException {
    try {
      AvroJson json = new AvroJson(payload, form);
      if (schema.getType() == Schema.Type.BYTES && !isApicurios) {
        // Confluent's AbstractKafkaAvroSerializer writes these without a length.
        json.binary(schema, json.bytes(payload.remaining()));
      } else {
        json.value(schema);
      }
      int left = json.rest.available();
      if (left > 0) {
        throw new UndecodableException(
            (left == 1 ? "1 byte is" : left + " bytes are") + " left after the last field");
      }
      return json.out.finish();
    } catch (EOFException e) {
      throw new UndecodableException("it ends before the last field");
    } catch (IOException e) {
      throw UndecodableException.of("it has a malformed number", e);
    }
  }

  private void value(Schema schema) throws IOException, UndecodableException {
    JsonGenerator json = out.next();
    switch (schema.getType()) {
      case NULL -> json.writeNull();
      case BOOLEAN -> json.writeBoolean(choice(bytes(1)[0], List.of(false, true), "a boolean"));
      case INT -> number(schema, in.readInt());
      case LONG -> number(schema, in.readLong());
      case FLOAT -> json.writeNumber(in.readFloat());
      case DOUBLE -> json.writeNumber(in.readDouble());
      case STRING -> json.writeString(string());
      case BYTES -> binary(schema, bytes(in.readLong()));
      case FIXED -> binary(schema, bytes(schema.getFixedSize()));
      case ENUM -> json.writeString(choice(in.readInt(), schema.getEnumSymbols(), "an enum"));
      case UNION -> union(schema.getTypes());
      case RECORD -> {
        json.writeStartObject();
        for (Schema.Field field : schema.getFields()) {
          json.writeName(field.name());
          value(field.schema());
        }
        json.writeEndObject();
      }
      case ARRAY -> {
        json.writeStartArray();
        items(schema.getElementType(), false);
        json.writeEndArray();
      }
      case MAP -> {
        json.writeStartObject();
        items(schema.getValueType(), true);
        json.writeEndObject();
      }
    }
  }

  /** A record is wrapped in its type's name if the union has other records too. */
  private void union(List<Schema> types) throws IOException, UndecodableException {
    Schema type = choice(in.readInt(), types, "a union");
    if (type.getType() == Schema.Type.RECORD
        && types.stream().anyMatch(other -> other != type && other.getType() == type.getType())) {
      out.next().writeStartObject();
      out.next().writeName(type.getFullName());
      value(type);
      out.next().writeEndObject();
    } else {
      value(type);
    }
  }

  /** Reads blocks of items. A negative count is followed by the block's size in bytes. */
  private void items(Schema type, boolean hasNames) throws IOException, UndecodableException {
    for (long count = in.readLong(); count != 0; count = in.readLong()) {
      if (count < 0) {
        in.readLong();
      }
      for (long left = Math.abs(count); left != 0; left--) {
        if (hasNames) {
          out.next().writeName(string());
        }
        value(type);
      }
    }
  }

  private static <T> T choice(int index, List<T> choices, String what) throws UndecodableException {
    if (index < 0 || index >= choices.size()) {
      throw new UndecodableException(
          what + " with " + choices.size() + " choices has the index " + index);
    }
    return choices.get(index);
  }

  private String string() throws IOException, UndecodableException {
    return JsonOutput.utf8(ByteBuffer.wrap(bytes(in.readLong())))
        .orElseThrow(() -> new UndecodableException("a string is not UTF-8"));
  }

  private byte[] bytes(long length) throws IOException, UndecodableException {
    if (length < 0 || length > rest.available()) {
      throw new UndecodableException(
          "a field claims " + length + " bytes, but the record has " + rest.available() + " left");
    }
    return rest.readNBytes((int) length);
  }

  /** Avro's parser drops a logical type that is invalid, as the specification demands. */
  private static String logicalType(Schema schema) {
    return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
  }

  private void binary(Schema schema, byte[] bytes) throws IOException, UndecodableException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    String decimal =
        schema.getLogicalType() instanceof LogicalTypes.Decimal type
            ? decimal(bytes, type.getScale())
            : logicalType(schema).equals("big-decimal") ? bigDecimal(buffer) : null;
    if (decimal != null) {
      out.next().writeNumber(decimal);
    } else if (logicalType(schema).equals("uuid") && bytes.length == 2 * Long.BYTES) {
      out.next().writeString(new UUID(buffer.getLong(), buffer.getLong()).toString());
    } else if (logicalType(schema).equals("duration") && bytes.length == 3 * Integer.BYTES) {
      out.next().writeString(duration(buffer.order(ByteOrder.LITTLE_ENDIAN)));
    } else {
      out.next().writeBinary(bytes);
    }
  }

  /** Null for a number that is empty or too long to print. */
  static String decimal(byte[] unscaled, int scale) {
    return unscaled.length > 0
            && unscaled.length <= LONGEST_DECIMAL_BYTES
            && Math.abs((long) scale) <= LARGEST_SCALE
        ? new BigDecimal(new BigInteger(unscaled), scale).toPlainString()
        : null;
  }

  /** The bytes are Avro again: the unscaled value and the scale. Null if they are not. */
  private static String bigDecimal(ByteBuffer bytes) {
    try {
      AvroJson parts = new AvroJson(bytes, FieldForm.PRESENT);
      String decimal = decimal(parts.bytes(parts.in.readLong()), parts.in.readInt());
      return parts.rest.available() == 0 ? decimal : null;
    } catch (IOException | UndecodableException e) {
      return null;
    }
  }

  /** Months, days and milliseconds, each without a sign, in ISO 8601. */
  private static String duration(ByteBuffer parts) {
    return "P"
        + Integer.toUnsignedString(parts.getInt())
        + "M"
        + Integer.toUnsignedString(parts.getInt())
        + "DT"
        + BigDecimal.valueOf(Integer.toUnsignedLong(parts.getInt()), 3)
            .stripTrailingZeros()
            .toPlainString()
        + "S";
  }

  private void number(Schema schema, long number) throws IOException, UndecodableException {
    String time = time(logicalType(schema), number);
    if (time == null && form == FieldForm.AS_COLUMNS) {
      time = time(ConnectJson.avroTypeOf(schema.getProp("connect.name")), number);
    }
    if (time == null) {
      out.next().writeNumber(number);
    } else {
      out.next().writeString(time);
    }
  }

  /** In ISO 8601; null for other logical types, and for a number that is out of range. */
  static String time(String logicalType, long number) {
    ChronoUnit unit =
        logicalType.endsWith("-millis")
            ? ChronoUnit.MILLIS
            : logicalType.endsWith("-micros") ? ChronoUnit.MICROS : ChronoUnit.NANOS;
    try {
      return switch (logicalType) {
        case "date" -> LocalDate.ofEpochDay(number).toString();
        case "time-millis", "time-micros", "time-nanos" ->
            LocalTime.ofNanoOfDay(Math.multiplyExact(number, unit.getDuration().toNanos()))
                .format(DateTimeFormatter.ISO_LOCAL_TIME);
        case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
            Instant.EPOCH.plus(number, unit).toString();
        case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
            LocalDateTime.ofInstant(Instant.EPOCH.plus(number, unit), ZoneOffset.UTC)
                .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
        default -> null;
      };
    } catch (DateTimeException | ArithmeticException e) {
      return null;
    }
  }
}
