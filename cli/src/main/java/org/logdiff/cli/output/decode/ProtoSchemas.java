package org.logdiff.cli.output.decode;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Builds the descriptor of each {@code .proto} text once, after the texts that it imports. */
final class ProtoSchemas {
  /**
   * @param file null if the text cannot be used
   * @param problem why the text cannot be used, or which import it lacks; null if there is none
   */
  record Built(FileDescriptor file, String problem) {}

  private final SchemaReferences references;
  private final Map<String, StoredSchema> files;
  private final Runnable usesFile;
  private final Map<StoredSchema, Built> built = new ConcurrentHashMap<>();

  /**
   * @param files the given {@code .proto} files, by their paths
   * @param usesFile is run if a registered schema imports one of those files
   */
  ProtoSchemas(SchemaReferences references, Map<String, StoredSchema> files, Runnable usesFile) {
    this.usesFile = usesFile;
    this.references = references;
    this.files = files;
  }

  Built of(StoredSchema schema) {
    Built known = built.get(schema);
    if (known != null) {
      return known;
    }
    synchronized (this) {
      return of(schema, new LinkedHashSet<>());
    }
  }

  private Built of(StoredSchema schema, Set<StoredSchema> importers) {
    Built result = built.get(schema);
    if (result == null) {
      if (importers.size() > DecodingLimits.DEPTH || !importers.add(schema)) {
        return new Built(
            null,
            "the schema's imports form a cycle, or are more than "
                + DecodingLimits.DEPTH
                + " levels deep");
      }
      try {
        result = build(schema, importers);
      } catch (UndecodableException e) {
        result = new Built(null, e.getMessage());
      }
      importers.remove(schema);
      built.put(schema, result);
    }
    return result;
  }

  /** A type of a missing import is shown by its field numbers, and the other fields by name. */
  private Built build(StoredSchema schema, Set<StoredSchema> importers)
      throws UndecodableException {
    FileDescriptorProto parsed = ProtoText.parse(schema.text());
    List<String> problems = new ArrayList<>();
    Set<FileDescriptor> imports = new LinkedHashSet<>();
    for (String name : parsed.getDependencyList()) {
      try {
        FileDescriptor known = ProtobufDescriptors.WELL_KNOWN.get(name);
        Built imported =
            known != null ? new Built(known, null) : of(imported(schema, name), importers);
        if (imported.file() != null) {
          imports.add(imported.file());
          // These include its public imports, whose types the importer may use.
          imports.addAll(imported.file().getDependencies());
        }
        if (imported.problem() != null) {
          problems.add(imported.problem());
        }
      } catch (UndecodableException e) {
        // Confluent's meta.proto declares only options.
        problems.add(name.equals("confluent/meta.proto") ? 0 : problems.size(), e.getMessage());
      }
    }
    try {
      return new Built(
          FileDescriptor.buildFrom(
              parsed.toBuilder().clearDependency().build(),
              imports.toArray(FileDescriptor[]::new),
              true),
          problems.isEmpty() ? null : problems.get(problems.size() - 1));
    } catch (DescriptorValidationException | RuntimeException e) {
      throw UndecodableException.of("the schema is not valid Protobuf", e);
    }
  }

  private StoredSchema imported(StoredSchema importer, String name) throws UndecodableException {
    for (StoredSchema.Reference reference : importer.references()) {
      if (reference.name().equals(name)) {
        return references.resolve(reference);
      }
    }
    // Files are often copied into one folder, or get their id in front of their names.
    String fileName = name.substring(name.lastIndexOf('/') + 1);
    for (String ending : List.of("/" + name, "/" + fileName, "-" + fileName)) {
      List<StoredSchema> found =
          files.entrySet().stream()
              .filter(file -> ("/" + file.getKey().replace('\\', '/')).endsWith(ending))
              .map(Map.Entry::getValue)
              .filter(file -> !file.equals(importer))
              .distinct()
              .toList();
      if (found.size() > 1) {
        throw new UndecodableException("several given files may be the import " + name);
      } else if (found.size() == 1) {
        if (!files.containsValue(importer)) {
          usesFile.run();
        }
        return found.get(0);
      }
    }
    throw new UndecodableException("the schema imports " + name + ", which is unknown");
  }
}
