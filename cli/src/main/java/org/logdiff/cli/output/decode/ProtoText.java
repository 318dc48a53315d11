package org.logdiff.cli.output.decode;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FeatureSet.MessageEncoding;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the text of a {@code .proto} file into a descriptor. Wire parses the text, and
 * protobuf-java resolves the type names later. Services, extensions and the options that do not
 * change the decoding are left out.
 */
final class ProtoText {
  /** The name of each descriptor that is made from a text. */
  static final String FILE_NAME = "the text";

  private static final Set<String> SCALARS =
      Set.of(
          "double float int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string bytes"
              .split(" "));

  private static final Pattern MAP = Pattern.compile("map<\\s*(\\S+?)\\s*,\\s*(\\S+?)\\s*>");

  /** Wire refuses editions. Their fields are written as the optional fields of proto3 are. */
  private static final Pattern EDITION =
      Pattern.compile("(?m)^[ \\t]*+edition\\s*+=\\s*+[\"'][0-9]++[\"']");

  private final boolean isEdition;

  private ProtoText(boolean isEdition) {
    this.isEdition = isEdition;
  }

  static FileDescriptorProto parse(String text) throws UndecodableException {
    try {
      Matcher edition = EDITION.matcher(text);
      return new ProtoText(edition.find())
          .file(
              ProtoParser.Companion.parse(
                  Location.get(FILE_NAME), edition.replaceFirst("syntax = \"proto3\"")));
    } catch (RuntimeException e) {
      throw UndecodableException.of("the schema is not valid Protobuf", e);
    } catch (StackOverflowError e) {
      throw new UndecodableException("the schema is nested too deeply");
    }
  }

  private FileDescriptorProto file(ProtoFileElement parsed) throws UndecodableException {
    DescriptorProto.Builder types = DescriptorProto.newBuilder();
    addTypes(parsed.getTypes(), types, 0);
    FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    if (isEdition) {
      file.setSyntax("editions").setEdition(Edition.EDITION_2023);
    } else {
      file.setSyntax(parsed.getSyntax() == Syntax.PROTO_3 ? "proto3" : "proto2");
    }
    encoding(parsed.getOptions())
        .ifPresent(
            value -> file.getOptionsBuilder().getFeaturesBuilder().setMessageEncoding(value));
    return file.setName(FILE_NAME)
        .setPackage(parsed.getPackageName() == null ? "" : parsed.getPackageName())
        .addAllDependency(parsed.getImports())
        .addAllDependency(parsed.getPublicImports())
        .addAllDependency(parsed.getWeakImports())
        .addAllMessageType(types.getNestedTypeList())
        .addAllEnumType(types.getEnumTypeList())
        .build();
  }

  private void addTypes(List<TypeElement> types, DescriptorProto.Builder parent, int depth)
      throws UndecodableException {
    if (depth > DecodingLimits.DEPTH) {
      throw new UndecodableException("the schema is nested too deeply");
    }
    for (TypeElement type : types) {
      if (type instanceof MessageElement message) {
        addMessage(message, parent.addNestedTypeBuilder(), depth);
      } else if (type instanceof EnumElement constants) {
        EnumDescriptorProto.Builder built = parent.addEnumTypeBuilder().setName(type.getName());
        constants
            .getConstants()
            .forEach(
                each -> built.addValueBuilder().setName(each.getName()).setNumber(each.getTag()));
      }
    }
  }

  /**
   * The declared types come before those of maps and groups, because a record's message indexes
   * count only the declared ones: see Confluent's {@code ProtobufSchema.toMessageName} (8.x).
   */
  private void addMessage(MessageElement message, DescriptorProto.Builder built, int depth)
      throws UndecodableException {
    built.setName(message.getName());
    if (option(message.getOptions(), "map_entry").equals(Optional.of("true"))) {
      built.getOptionsBuilder().setMapEntry(true);
    }
    addTypes(message.getNestedTypes(), built, depth + 1);
    for (FieldElement field : message.getFields()) {
      FieldDescriptorProto.Builder added = addField(field, built);
      if (added.getLabel() != FieldDescriptorProto.Label.LABEL_REPEATED
          && (isEdition || field.getLabel() == Field.Label.OPTIONAL)) {
        // As protoc does for proto3: a field in a oneof is kept even if it has its default value.
        added.setOneofIndex(addOneof(built));
      }
    }
    message.getGroups().forEach(group -> addGroup(group, built));
    for (OneOfElement oneof : message.getOneOfs()) {
      if (!oneof.getFields().isEmpty() || !oneof.getGroups().isEmpty()) {
        int index = addOneof(built);
        oneof.getFields().forEach(field -> addField(field, built).setOneofIndex(index));
        oneof.getGroups().forEach(group -> addGroup(group, built).setOneofIndex(index));
      }
    }
  }

  private static int addOneof(DescriptorProto.Builder message) {
    int index = message.getOneofDeclCount();
    message.addOneofDeclBuilder().setName("__oneof" + index);
    return index;
  }

  private static FieldDescriptorProto.Builder addField(
      FieldElement field, DescriptorProto.Builder message) {
    FieldDescriptorProto.Builder added =
        addField(field.getName(), field.getTag(), field.getLabel(), message);
    encoding(field.getOptions())
        .ifPresent(
            value -> added.getOptionsBuilder().getFeaturesBuilder().setMessageEncoding(value));
    Matcher map = MAP.matcher(field.getType());
    if (!map.matches()) {
      return typed(added, field.getType());
    }
    DescriptorProto.Builder entry =
        message.addNestedTypeBuilder().setName("__Entry" + field.getTag());
    entry.getOptionsBuilder().setMapEntry(true);
    typed(addField("key", 1, null, entry), map.group(1));
    typed(addField("value", 2, null, entry), map.group(2));
    return added.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED).setTypeName(entry.getName());
  }

  private static FieldDescriptorProto.Builder addGroup(
      GroupElement group, DescriptorProto.Builder message) {
    DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(group.getName());
    group.getFields().forEach(field -> addField(field, type));
    return addField(
            group.getName().toLowerCase(Locale.ROOT), group.getTag(), group.getLabel(), message)
        .setType(FieldDescriptorProto.Type.TYPE_GROUP)
        .setTypeName(group.getName());
  }

  /** A required field counts as optional, so that a record without it can still be shown. */
  private static FieldDescriptorProto.Builder addField(
      String name, int number, Field.Label label, DescriptorProto.Builder message) {
    return message
        .addFieldBuilder()
        .setName(name)
        .setNumber(number)
        .setLabel(
            label == Field.Label.REPEATED
                ? FieldDescriptorProto.Label.LABEL_REPEATED
                : FieldDescriptorProto.Label.LABEL_OPTIONAL);
  }

  private static FieldDescriptorProto.Builder typed(
      FieldDescriptorProto.Builder field, String type) {
    return SCALARS.contains(type)
        ? field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
        : field.setTypeName(type);
  }

  /** With DELIMITED, an edition writes a nested message as proto2 writes a group. */
  private static Optional<MessageEncoding> encoding(List<OptionElement> options) {
    return option(options, "features.message_encoding").map(MessageEncoding::valueOf);
  }

  private static Optional<String> option(List<OptionElement> options, String name) {
    return options.stream()
        .filter(option -> !option.isParenthesized() && option.getName().equals(name))
        .map(option -> option.getValue().toString())
        .findFirst();
  }
}
