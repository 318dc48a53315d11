package org.logdiff.cli.output.decode;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The message types of the descriptor sets that the user has given. */
final class ProtobufDescriptors {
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
      Map<String, FileDescriptor> built = new HashMap<>();
      // A set that was made without --include_imports lacks these.
      for (FileDescriptor known :
          List.of(
              TimestampProto.getDescriptor(),
              DurationProto.getDescriptor(),
              WrappersProto.getDescriptor())) {
        built.put(known.getName(), known);
      }
      for (String name : declared.keySet()) {
        FileDescriptor file = build(name, declared, built, 0);
        file.getMessageTypes().forEach(this::add);
        if (!name.startsWith("google/") && !name.startsWith("confluent/")) {
          files.add(file);
        }
      }
    }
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

  /** The type at these message indexes in each of the user's own files. */
  List<Descriptor> at(List<Integer> indexes) {
    List<Descriptor> found = new ArrayList<>();
    for (FileDescriptor file : files) {
      List<Descriptor> level = file.getMessageTypes();
      Descriptor type = null;
      for (int index : indexes) {
        type = index < level.size() ? level.get(index) : null;
        level =
            type == null
                ? List.of()
                : type.getNestedTypes().stream()
                    .filter(nested -> !nested.getOptions().getMapEntry())
                    .toList();
      }
      if (type != null && byName.get(type.getFullName()) == type) {
        found.add(type);
      }
    }
    return found;
  }
}
