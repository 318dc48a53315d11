package org.logdiff.cli.output.decode;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a Protobuf message as JSON. Fields that the message type does not know are shown by their
 * numbers, so that a descriptor set that is older than the record hides nothing.
 */
final class ProtobufJson {
  private final JsonOutput out;
  private final boolean writesDefaults;
  private boolean hasUnknownFields;

  /** A decoded message. */
  record Result(String json, boolean hasUnknownFields) {}

  private ProtobufJson(int payloadBytes, boolean writesDefaults) throws IOException {
    this.writesDefaults = writesDefaults;
    out = new JsonOutput(payloadBytes);
  }

  /** Without a type, all fields are shown by their numbers. */
  static Result of(Optional<Descriptor> type, ByteBuffer payload, FieldForm form)
      throws UndecodableException {
    try {
      ProtobufJson json =
          new ProtobufJson(
              payload.remaining(), form == FieldForm.WITH_DEFAULTS || form == FieldForm.AS_COLUMNS);
      ByteString bytes =
          UnsafeByteOperations.unsafeWrap(
              payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
      if (type.isPresent() && form != FieldForm.NUMBERED) {
        CodedInputStream in = input(bytes);
        Message message = DynamicMessage.newBuilder(type.get()).mergeFrom(in).buildPartial();
        in.checkLastTagWas(0);
        json.message(message);
      } else {
        json.group(fields(bytes));
      }
      return new Result(
          /* json= */ json.out.finish(),
          /* hasUnknownFields= */ json.hasUnknownFields && form != FieldForm.NUMBERED);
    } catch (IOException e) {
      throw new UndecodableException(
          String.valueOf(e.getMessage()).contains("nesting")
              ? "it is nested more than " + DecodingLimits.DEPTH + " levels deep"
              : String.valueOf(e.getMessage()).contains("UTF-8")
                  ? "a string is not UTF-8"
                  : "it is not a whole Protobuf message");
    }
  }

  /** Without aliasing, each level of nested messages would be another copy of the payload. */
  private static CodedInputStream input(ByteString bytes) {
    CodedInputStream in = bytes.newCodedInput();
    in.enableAliasing(true);
    in.setRecursionLimit(DecodingLimits.DEPTH);
    return in;
  }

  private static UnknownFieldSet fields(ByteString bytes) throws IOException {
    CodedInputStream in = input(bytes);
    UnknownFieldSet fields = UnknownFieldSet.parseFrom(in);
    in.checkLastTagWas(0);
    return fields;
  }

  private void message(Message message) throws IOException, UndecodableException {
    JsonGenerator json = out.next();
    Optional<Instant> time = time(message);
    if (time.isPresent()) {
      json.writeString(time.get().toString());
      return;
    }
    json.writeStartObject();
    Map<FieldDescriptor, Object> fields = new LinkedHashMap<>(message.getAllFields());
    if (writesDefaults) {
      message.getDescriptorForType().getFields().stream()
          .filter(field -> !field.hasPresence())
          .forEach(field -> fields.put(field, message.getField(field)));
    }
    for (Map.Entry<FieldDescriptor, Object> entry : fields.entrySet()) {
      FieldDescriptor field = entry.getKey();
      json.writeName(field.getName());
      if (field.isMapField()) {
        map(field.getMessageType(), (List<?>) entry.getValue());
      } else if (field.isRepeated()) {
        json.writeStartArray();
        for (Object item : (List<?>) entry.getValue()) {
          value(field, item);
        }
        json.writeEndArray();
      } else {
        value(field, entry.getValue());
      }
    }
    numbered(message.getUnknownFields());
    json.writeEndObject();
  }

  private static Optional<Instant> time(Message message) throws IOException {
    if (!message.getDescriptorForType().getFullName().equals("google.protobuf.Timestamp")
        || !message.getUnknownFields().asMap().isEmpty()) {
      return Optional.empty();
    }
    Timestamp time = Timestamp.parseFrom(message.toByteString());
    try {
      return Optional.of(Instant.ofEpochSecond(time.getSeconds(), time.getNanos()));
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private void map(Descriptor entryType, List<?> entries) throws IOException, UndecodableException {
    FieldDescriptor key = entryType.findFieldByNumber(1);
    FieldDescriptor value = entryType.findFieldByNumber(2);
    if (key == null || value == null || key.isRepeated() || value.isRepeated()) {
      throw new UndecodableException("the descriptor of a map is malformed");
    }
    out.next().writeStartObject();
    for (Object entry : entries) {
      out.next().writeName(scalar(key, ((Message) entry).getField(key)));
      value(value, ((Message) entry).getField(value));
    }
    out.next().writeEndObject();
  }

  private void value(FieldDescriptor field, Object value) throws IOException, UndecodableException {
    JsonGenerator json = out.next();
    switch (field.getJavaType()) {
      case MESSAGE -> message((Message) value);
      case STRING -> json.writeString((String) value);
      case BYTE_STRING -> json.writeBinary(((ByteString) value).toByteArray());
      case BOOLEAN -> json.writeBoolean((Boolean) value);
      case FLOAT -> json.writeNumber((Float) value);
      case DOUBLE -> json.writeNumber((Double) value);
      case INT, LONG -> json.writeNumber(scalar(field, value));
      case ENUM -> {
        EnumValueDescriptor constant = (EnumValueDescriptor) value;
        if (constant.getIndex() < 0) { // a number that the descriptor does not have
          json.writeNumber(constant.getNumber());
        } else {
          json.writeString(constant.getName());
        }
      }
    }
  }

  private static String scalar(FieldDescriptor field, Object value) {
    return switch (field.getType()) {
      case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
      case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
      default -> value.toString();
    };
  }

  private void group(UnknownFieldSet fields) throws IOException, UndecodableException {
    out.next().writeStartObject();
    numbered(fields);
    out.next().writeEndObject();
  }

  private void numbered(UnknownFieldSet fields) throws IOException, UndecodableException {
    for (Map.Entry<Integer, UnknownFieldSet.Field> entry : fields.asMap().entrySet()) {
      hasUnknownFields = true;
      UnknownFieldSet.Field field = entry.getValue();
      boolean isRepeated =
          field.getVarintList().size()
                  + field.getFixed32List().size()
                  + field.getFixed64List().size()
                  + field.getLengthDelimitedList().size()
                  + field.getGroupList().size()
              > 1;
      out.next().writeName(entry.getKey().toString());
      if (isRepeated) {
        out.next().writeStartArray();
      }
      values(field);
      if (isRepeated) {
        out.next().writeEndArray();
      }
    }
  }

  /** Only the type says whether fixed bits are an integer or a float, so they are shown in hex. */
  private void values(UnknownFieldSet.Field field) throws IOException, UndecodableException {
    for (long number : field.getVarintList()) {
      out.next().writeNumber(number);
    }
    for (int bits : field.getFixed32List()) {
      out.next().writeString("0x%08x".formatted(bits));
    }
    for (long bits : field.getFixed64List()) {
      out.next().writeString("0x%016x".formatted(bits));
    }
    for (ByteString bytes : field.getLengthDelimitedList()) {
      delimited(bytes);
    }
    for (UnknownFieldSet group : field.getGroupList()) {
      group(group);
    }
  }

  /** A short text is often a valid message too, but a message seldom lacks control characters. */
  private void delimited(ByteString bytes) throws IOException, UndecodableException {
    boolean isText = bytes.isValidUtf8();
    Optional<UnknownFieldSet> nested =
        isText && !hasControlCharacter(bytes) ? Optional.empty() : asMessage(bytes);
    if (nested.isPresent()) {
      group(nested.get());
    } else if (isText) {
      out.next().writeString(bytes.toStringUtf8());
    } else {
      out.next().writeStartObject();
      out.next().writeBinaryProperty("base64", bytes.toByteArray());
      out.next().writeEndObject();
    }
  }

  private static boolean hasControlCharacter(ByteString bytes) {
    for (int i = 0; i < bytes.size(); i++) {
      if ((bytes.byteAt(i) & 0xff) < ' ') {
        return true;
      }
    }
    return false;
  }

  private static Optional<UnknownFieldSet> asMessage(ByteString bytes) {
    try {
      return Optional.of(fields(bytes));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
