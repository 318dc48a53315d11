package org.logdiff.cli.output.decode;

import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the message type of a Protobuf key or value, and decodes it. */
final class ProtobufDecoder {
  private static final int MOST_NAMES_LISTED = 10;

  private final GivenSchemas source;
  private final ProtoSchemas texts;
  private final ProtobufDescriptors given;

  ProtobufDecoder(GivenSchemas source, SchemaReferences references) throws IOException {
    this.source = source;
    Map<String, StoredSchema> files = source.catalog().files(StoredSchema.PROTOBUF);
    texts = new ProtoSchemas(references, files, source::noteUse);
    given = new ProtobufDescriptors(source.descriptorSets());
    for (StoredSchema file : files.values()) {
      Optional.ofNullable(texts.of(file).file()).ifPresent(given::add);
    }
  }

  /**
   * @throws IllegalArgumentException if no given file has that message type
   */
  void require(String typeName) {
    if (given.named(typeName).isEmpty()) {
      List<String> known = given.names();
      throw new IllegalArgumentException(
          known.isEmpty()
              ? "the message type '%s' needs its .proto file or a descriptor set: give one with --schemas"
                  .formatted(typeName)
              : "the given files have no message type '%s'; they have %s%s"
                  .formatted(
                      typeName,
                      String.join(
                          ", ", known.subList(0, Math.min(known.size(), MOST_NAMES_LISTED))),
                      known.size() > MOST_NAMES_LISTED ? " and more" : ""));
    }
  }

  /**
   * A message whose schema is known by its id. That schema is the writer's, so a given type is only
   * used where the schema's text is incomplete or cannot be read.
   */
  DecodedField registered(StoredSchema schema, Envelope envelope, FieldForm fields)
      throws UndecodableException {
    ProtobufMessage message = ProtobufMessage.of(envelope);
    ProtoSchemas.Built built = texts.of(schema);
    Optional<Descriptor> type = Optional.ofNullable(built.file()).flatMap(message::typeIn);
    ProtobufJson.Result result = ProtobufJson.of(type, message.payload(), fields);
    DecodedField decoded = decoded(result, type, ", " + envelope.id());
    if (type.isPresent() && !result.hasUnknownFields()) {
      return decoded;
    }
    Map<String, DecodedField> fitting = fitting(envelope, fields);
    if (type.isPresent() ? fitting.containsKey(type.get().getFullName()) : fitting.size() == 1) {
      source.noteUse();
      return type.isPresent()
          ? fitting.get(type.get().getFullName())
          : fitting
              .values()
              .iterator()
              .next()
              .noting("read as the only given message type that fits");
    }
    if (built.problem() != null) {
      return decoded.noting("some fields have no names, because " + built.problem());
    }
    return type.isPresent()
        ? decoded
        : decoded.noting("the schema lacks the record's message type");
  }

  /**
   * A message whose schema is unknown.
   *
   * @param typeName empty to show the fields by their numbers
   */
  DecodedField unregistered(Optional<String> typeName, Envelope envelope, FieldForm fields)
      throws UndecodableException {
    Optional<Descriptor> type = typeName.flatMap(given::named);
    return decoded(
        ProtobufJson.of(type, ProtobufMessage.of(envelope).payload(), fields),
        type,
        ", " + envelope.id());
  }

  /** A message without a schema id. */
  DecodedField plain(String typeName, ByteBuffer payload, FieldForm fields)
      throws UndecodableException {
    Optional<Descriptor> type = given.named(typeName);
    return decoded(ProtobufJson.of(type, payload, fields), type, "");
  }

  private static DecodedField decoded(
      ProtobufJson.Result result, Optional<Descriptor> type, String afterName) {
    return DecodedField.of(
            DecodedField.Format.PROTOBUF,
            result.json(),
            "Protobuf" + type.map(it -> " " + it.getFullName()).orElse("") + afterName)
        .ofType(type.map(Descriptor::getFullName));
  }

  /** The message as each given type that it may have, and that knows all of its fields. */
  Map<String, DecodedField> fitting(Envelope envelope, FieldForm fields) {
    Map<String, DecodedField> found = new LinkedHashMap<>();
    ProtobufMessage message;
    try {
      message = ProtobufMessage.of(envelope);
    } catch (UndecodableException e) {
      return found;
    }
    for (Descriptor type : given.typesOf(message)) {
      try {
        ProtobufJson.Result result = ProtobufJson.of(Optional.of(type), message.payload(), fields);
        if (!result.hasUnknownFields()) {
          found.putIfAbsent(
              type.getFullName(), decoded(result, Optional.of(type), ", " + envelope.id()));
        }
      } catch (UndecodableException e) {
        // Another type may fit.
      }
    }
    return found;
  }
}
