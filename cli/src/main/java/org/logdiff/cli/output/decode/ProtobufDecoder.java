package org.logdiff.cli.output.decode;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the message type of a Protobuf key or value, and decodes it. */
final class ProtobufDecoder {
  private static final int MOST_NAMES_LISTED = 10;

  private record Message(List<Integer> indexes, ByteBuffer payload) {}

  private final ProtobufDescriptors descriptors;
  private final boolean hasDescriptors;
  private final Map<StoredSchema, ProtoMessageNames> names = new ConcurrentHashMap<>();

  ProtobufDecoder(List<byte[]> descriptorSets) throws IOException {
    descriptors = new ProtobufDescriptors(descriptorSets);
    hasDescriptors = !descriptorSets.isEmpty();
  }

  /**
   * @throws IllegalArgumentException if no descriptor set has that message type
   */
  void require(String typeName) {
    if (descriptors.named(typeName).isEmpty()) {
      List<String> known = descriptors.names();
      throw new IllegalArgumentException(
          hasDescriptors
              ? "the descriptor sets have no message type '%s'; they have %s%s"
                  .formatted(
                      typeName,
                      String.join(
                          ", ", known.subList(0, Math.min(known.size(), MOST_NAMES_LISTED))),
                      known.size() > MOST_NAMES_LISTED ? " and more" : "")
              : "the message type '%s' needs a descriptor set: give one with --schemas"
                  .formatted(typeName));
    }
  }

  /** A message whose schema is in the registry's topic. */
  Decoded registered(StoredSchema schema, Envelope envelope) throws UndecodableException {
    Message message = message(envelope);
    Optional<String> name =
        names
            .computeIfAbsent(schema, any -> new ProtoMessageNames(any.text()))
            .at(message.indexes());
    Optional<Descriptor> type = name.flatMap(descriptors::named);
    if (name.isEmpty()) {
      List<Decoded> fitting = List.copyOf(fitting(envelope).values());
      if (fitting.size() == 1) {
        return fitting.get(0).noting("read as the only given message type that fits");
      }
    }
    Decoded decoded =
        Decoded.of(
            ProtobufJson.of(type, message.payload()).json(),
            "Protobuf" + name.map(" "::concat).orElse("") + ", " + envelope.id());
    return hasDescriptors && type.isEmpty()
        ? decoded.noting("the descriptor sets lack " + name.orElse("its message type"))
        : decoded;
  }

  /**
   * A message whose schema is unknown.
   *
   * @param typeName empty to show the fields by their numbers
   */
  Decoded unregistered(Optional<String> typeName, Envelope envelope) throws UndecodableException {
    return plain(typeName, message(envelope).payload(), ", " + envelope.id());
  }

  /** A message without a schema id. */
  Decoded plain(Optional<String> typeName, ByteBuffer payload) throws UndecodableException {
    return plain(typeName, payload, "");
  }

  private Decoded plain(Optional<String> typeName, ByteBuffer payload, String afterName)
      throws UndecodableException {
    return Decoded.of(
        ProtobufJson.of(typeName.flatMap(descriptors::named), payload).json(),
        "Protobuf" + typeName.map(" "::concat).orElse("") + afterName);
  }

  /** The message as each given type that is at its indexes and knows all of its fields. */
  Map<String, Decoded> fitting(Envelope envelope) {
    Map<String, Decoded> found = new LinkedHashMap<>();
    Message message;
    try {
      message = message(envelope);
    } catch (UndecodableException e) {
      return found;
    }
    for (Descriptor type : descriptors.at(message.indexes())) {
      try {
        ProtobufJson.Result result = ProtobufJson.of(Optional.of(type), message.payload());
        if (!result.hasUnknownFields()) {
          found.put(
              type.getFullName(),
              Decoded.of(result.json(), "Protobuf " + type.getFullName() + ", " + envelope.id()));
        }
      } catch (UndecodableException e) {
        // Another type may fit.
      }
    }
    return found;
  }

  /** The indexes are zigzag varints after their count; a count of 0 stands for the index 0. */
  private static Message message(Envelope envelope) throws UndecodableException {
    ByteBuffer afterId = envelope.afterId().slice();
    CodedInputStream in = CodedInputStream.newInstance(afterId.slice());
    List<Integer> indexes = new ArrayList<>();
    try {
      int count = envelope.isInHeader() && in.isAtEnd() ? 0 : in.readSInt32();
      for (int i = 0; i < count && count <= DecodingLimits.DEPTH; i++) {
        indexes.add(in.readSInt32());
      }
      if (indexes.size() == count && indexes.stream().allMatch(index -> index >= 0)) {
        return new Message(
            count == 0 ? List.of(0) : indexes,
            envelope.isInHeader() ? envelope.payload() : afterId.position(in.getTotalBytesRead()));
      }
    } catch (IOException e) {
      // The indexes are cut off.
    }
    throw new UndecodableException("its message indexes are malformed");
  }
}
