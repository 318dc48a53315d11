package org.logdiff.cli.output.decode;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Protobuf message, and which of its schema's types it has. Confluent's serializers give the
 * type's position in the schema, and Apicurio's give its name.
 *
 * @param indexes count only if there is no name
 */
record ProtobufMessage(List<Integer> indexes, Optional<String> name, ByteBuffer payload) {
  private static final List<Integer> FIRST = List.of(0);
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");

  /** The length of Apicurio's message {@code Ref}, the tag of its one field, and that's length. */
  private static final int REF_HEAD_BYTES = 3;

  private static final int REF_TAG = 0x0a;

  static ProtobufMessage of(Envelope envelope) throws UndecodableException {
    ByteBuffer payload = envelope.payload();
    Optional<String> named =
        envelope.framing() == Envelope.Framing.HEADER
            ? Optional.empty()
            : nameInFront(payload).filter(name -> envelope.messageName().orElse(name).equals(name));
    if (named.isPresent()) {
      return new ProtobufMessage(
          FIRST, named, payload.position(REF_HEAD_BYTES + named.get().length()));
    }
    return envelope.isApicurios()
        ? new ProtobufMessage(FIRST, envelope.messageName(), payload)
        : indexed(envelope);
  }

  /** Apicurio's {@code ProtobufSerializer} (3.1) writes it always, and 2.6 only after a prefix. */
  private static Optional<String> nameInFront(ByteBuffer payload) {
    int length = payload.remaining() > REF_HEAD_BYTES ? payload.get(2) : 0;
    if (length <= 0
        || payload.get(0) != length + 2
        || payload.get(1) != REF_TAG
        || payload.remaining() < REF_HEAD_BYTES + length) {
      return Optional.empty();
    }
    return Optional.of(
            StandardCharsets.US_ASCII.decode(payload.slice(REF_HEAD_BYTES, length)).toString())
        .filter(NAME.asMatchPredicate());
  }

  /** The indexes are zigzag varints after their count; a count of 0 stands for the index 0. */
  private static ProtobufMessage indexed(Envelope envelope) throws UndecodableException {
    ByteBuffer afterId = envelope.afterId().slice();
    CodedInputStream in = CodedInputStream.newInstance(afterId.slice());
    List<Integer> indexes = new ArrayList<>();
    try {
      int count = envelope.isInHeader() && in.isAtEnd() ? 0 : in.readSInt32();
      for (int i = 0; i < count && count <= DecodingLimits.DEPTH; i++) {
        indexes.add(in.readSInt32());
      }
      if (indexes.size() == count && indexes.stream().allMatch(index -> index >= 0)) {
        return new ProtobufMessage(
            count == 0 ? FIRST : indexes,
            Optional.empty(),
            envelope.isInHeader() ? envelope.payload() : afterId.position(in.getTotalBytesRead()));
      }
    } catch (IOException e) {
      // The indexes are cut off.
    }
    throw new UndecodableException("its message indexes are malformed");
  }

  /** Empty if the file has no type of that name, or at those indexes. */
  Optional<Descriptor> typeIn(FileDescriptor file) {
    if (name.isPresent()) {
      return named(file.getMessageTypes());
    }
    List<Descriptor> level = file.getMessageTypes();
    // The indexes count a map's entry type if the text declares it. protoc generates such types.
    boolean isFromText = file.getName().equals(ProtoText.FILE_NAME);
    Descriptor type = null;
    for (int index : indexes) {
      if (index >= level.size()) {
        return Optional.empty();
      }
      type = level.get(index);
      level =
          type.getNestedTypes().stream()
              .filter(each -> isFromText || !each.getOptions().getMapEntry())
              .toList();
    }
    return Optional.of(type);
  }

  private Optional<Descriptor> named(List<Descriptor> level) {
    return level.isEmpty()
        ? Optional.empty()
        : level.stream()
            .filter(type -> type.getName().equals(name.orElseThrow()))
            .findFirst()
            .or(() ->
                named(level.stream().flatMap(type -> type.getNestedTypes().stream()).toList()));
  }
}
