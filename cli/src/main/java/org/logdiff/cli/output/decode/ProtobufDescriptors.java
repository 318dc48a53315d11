package org.logdiff.cli.output.decode;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The message types of the descriptor sets and {@code .proto} files that the user has given. */
final class ProtobufDescriptors {
  /** A registry does not store these, and a set lacks them without {@code --include_imports}. */
  static final Map<String, FileDescriptor> WELL_KNOWN =
      Stream.of(
              AnyProto.getDescriptor(),
              ApiProto.getDescriptor(),
              DescriptorProtos.getDescriptor(),
              DurationProto.getDescriptor(),
              EmptyProto.getDescriptor(),
              FieldMaskProto.getDescriptor(),
              SourceContextProto.getDescriptor(),
              StructProto.getDescriptor(),
              TimestampProto.getDescriptor(),
              TypeProto.getDescriptor(),
              WrappersProto.getDescriptor())
          .collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, file -> file));

  private final List<FileDescriptor> files = new ArrayList<>();
  private final Map<String, Descriptor> byName = new LinkedHashMap<>();

  ProtobufDescriptors(List<byte[]> sets) throws IOException {
    for (byte[] set : sets) {
      Map<String, FileDescriptorProto> declared = new LinkedHashMap<>();
      try {
        FileDescriptorSet.parseFrom(set)
            .getFileList()
            .forEach(file -> declared.put(file.getName(), file));
      } catch (InvalidProtocolBufferException e) {
        declared.clear();
      }
      if (declared.isEmpty()) {
        throw new IOException(
            "it is neither a schema, a Protobuf descriptor set, nor a partition of _schemas");
      }
      Map<String, FileDescriptor> built = new HashMap<>(WELL_KNOWN);
      for (String name : declared.keySet()) {
        FileDescriptor file = build(name, declared, built, 0);
        if (name.startsWith("google/") || name.startsWith("confluent/")) {
          file.getMessageTypes().forEach(this::add);
        } else {
          add(file);
        }
      }
    }
  }

  void add(FileDescriptor file) {
    files.add(file);
    file.getMessageTypes().forEach(this::add);
  }

  static void check(byte[] set) throws IOException {
    new ProtobufDescriptors(List.of(set));
  }

  private static FileDescriptor build(
      String name,
      Map<String, FileDescriptorProto> declared,
      Map<String, FileDescriptor> built,
      int depth)
      throws IOException {
    if (depth > DecodingLimits.DEPTH) {
      throw new IOException(
          "its imports form a cycle, or are more than " + DecodingLimits.DEPTH + " levels deep");
    }
    if (!built.containsKey(name)) {
      List<FileDescriptor> imports = new ArrayList<>();
      for (String imported : declared.get(name).getDependencyList()) {
        if (declared.containsKey(imported) || built.containsKey(imported)) {
          imports.add(build(imported, declared, built, depth + 1));
        }
      }
      try {
        built.put(
            name,
            FileDescriptor.buildFrom(
                declared.get(name), imports.toArray(FileDescriptor[]::new), true));
      } catch (DescriptorValidationException | RuntimeException e) {
        throw new IOException(
            UndecodableException.of("it is not a valid descriptor set", e).getMessage(), e);
      }
    }
    return built.get(name);
  }

  private void add(Descriptor type) {
    if (!type.getOptions().getMapEntry()) {
      byName.putIfAbsent(type.getFullName(), type);
      type.getNestedTypes().forEach(this::add);
    }
  }

  Optional<Descriptor> named(String fullName) {
    return Optional.ofNullable(byName.get(fullName));
  }

  List<String> names() {
    return byName.keySet().stream().filter(name -> !name.startsWith("google.")).toList();
  }

  /** The type that the message would have in each of the user's own files. */
  List<Descriptor> typesOf(ProtobufMessage message) {
    return files.stream().flatMap(file -> message.typeIn(file).stream()).toList();
  }
}
