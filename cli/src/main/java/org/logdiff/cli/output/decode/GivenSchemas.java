package org.logdiff.cli.output.decode;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.cli.file.InputFile;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.Unicode;
import org.logdiff.format.disk.EvidenceView;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** The schemas and descriptor sets that {@code --schemas} names. */
final class GivenSchemas {
  private static final Pattern SEGMENT = Pattern.compile("[0-9]{20}[.]log");
  private static final Pattern TEXT = Pattern.compile(".*[.](avsc|json|jsonl|proto)");
  private static final Pattern DESCRIPTORS = Pattern.compile(".*[.](desc|dsc|pb|binpb|protoset)");

  /** The id at the start of a file's name. */
  private static final Pattern ID =
      Pattern.compile(
          "(?:(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})|([0-9]{1,9}))[-_.].*");

  private static final int MOST_FILES = 100_000;

  private final EvidenceView view;
  private final SchemasById catalog = new SchemasById();
  private final List<byte[]> descriptorSets = new ArrayList<>();
  private final Consumer<String> warnings;
  private volatile boolean isUsed;

  GivenSchemas(EvidenceView view, Consumer<String> warnings) {
    this.view = view;
    this.warnings = warnings;
  }

  SchemasById catalog() {
    return catalog;
  }

  /** One of them was chosen for a record, or completes the schema that was. */
  void noteUse() {
    isUsed = true;
  }

  boolean isUsed() {
    return isUsed;
  }

  /** Each was parsed once, to check it. */
  List<byte[]> descriptorSets() {
    return descriptorSets;
  }

  /**
   * Reads a partition, a segment, a log dir, an archive, a folder of files or one file.
   *
   * @throws IOException if it cannot be read or has no schema
   */
  void add(Path path) throws IOException {
    String name = name(path);
    if (TEXT.matcher(name).matches() && !Files.isDirectory(path)) {
      file(path);
      return;
    }
    List<Path> partitions =
        DESCRIPTORS.matcher(name).matches() ? List.of() : partitions(view, path);
    if (!partitions.isEmpty()) {
      SchemaTopic.read(view, partitions, catalog, warnings);
      if (catalog.isEmpty()) {
        throw new IOException("no record in it is a schema");
      }
    } else if (Files.isDirectory(path)) {
      folder(path);
    } else {
      file(path);
    }
  }

  /** A partition that is given by itself may have any name, as {@code kafkastore.topic} allows. */
  private static List<Path> partitions(EvidenceView view, Path path) throws IOException {
    if (Files.isDirectory(path)) {
      try (Stream<Path> files = Files.list(path)) {
        if (files.anyMatch(file -> SEGMENT.matcher(name(file)).matches())) {
          return List.of(path);
        }
      }
    } else if (!Files.isRegularFile(path)) {
      return List.of();
    } else if (name(path).endsWith(".log")) {
      return List.of(path);
    }
    List<HeldReplicas.HeldReplica> held = HeldReplicas.of(view, List.of(List.of(path))).replicas();
    boolean isOnePartition =
        held.stream().map(HeldReplicas.HeldReplica::partition).distinct().count() == 1;
    List<Path> found =
        held.stream()
            .filter(
                replica -> isOnePartition || replica.partition().topic().equals(SchemaTopic.NAME))
            .map(HeldReplicas.HeldReplica::directory)
            .toList();
    if (found.isEmpty() && !held.isEmpty()) {
      throw new IOException(
          "it has no partition of "
              + SchemaTopic.NAME
              + "; if the registry's topic has another name, give that partition's directory");
    }
    return found;
  }

  private void folder(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      files =
          all.limit(MOST_FILES + 1)
              .filter(file -> !isHidden(folder.relativize(file)))
              .sorted()
              .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (files.size() > MOST_FILES) {
      throw new IOException("it has more than " + MOST_FILES + " files");
    }
    List<String> unused = new ArrayList<>();
    int used = 0;
    for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
      try {
        if (!TEXT.matcher(name(file)).matches() && !DESCRIPTORS.matcher(name(file)).matches()) {
          throw new IOException("its name is not that of a schema file");
        }
        file(file);
        used++;
      } catch (IOException e) {
        unused.add(file + ": " + OutputFile.reason(e));
      }
    }
    String others = unused.size() > 1 ? " (and " + (unused.size() - 1) + " more files)" : "";
    if (used == 0) {
      throw new IOException(
          "it has no schema that can be used"
              + (unused.isEmpty() ? "" : "; " + unused.get(0))
              + others);
    } else if (!unused.isEmpty()) {
      warnings.accept("--schemas does not use " + unused.get(0) + others);
    }
  }

  private static boolean isHidden(Path relative) {
    return ("/" + relative).contains("/.");
  }

  private void file(Path file) throws IOException {
    byte[] bytes = InputFile.readAll(file, DecodingLimits.SCHEMA_BYTES);
    String name = name(file);
    String text = Unicode.text(bytes);
    OptionalLong strayLine = Unicode.lineOfStrayByte(() -> new ByteArrayInputStream(bytes));
    boolean isProto = name.endsWith(".proto");
    if (strayLine.isPresent() && (isProto || TEXT.matcher(name).matches())) {
      throw new IOException(
          "line " + strayLine.getAsLong() + " is not text in UTF-8; save the file as UTF-8");
    } else if (isProto) {
      proto(file, text);
    } else if (TEXT.matcher(name).matches()
        || (strayLine.isEmpty() && (text.startsWith("{") || text.startsWith("[")))) {
      json(file, text);
    } else {
      ProtobufDescriptors.check(bytes);
      descriptorSets.add(bytes);
    }
  }

  /** A file with an id in its name can still be shown by field numbers if it cannot be parsed. */
  private void proto(Path file, String text) throws IOException {
    Optional<SchemaId> id = id(name(file));
    try {
      if (id.isEmpty()) {
        ProtoText.parse(text);
      }
    } catch (UndecodableException e) {
      throw new IOException(e.getMessage(), e);
    }
    catalog.addFile(file.toString(), id, new StoredSchema(StoredSchema.PROTOBUF, text, List.of()));
  }

  private void json(Path file, String text) throws IOException {
    List<JsonNode> nodes = new ArrayList<>();
    // Reads one object, an array of objects, or one object on each line.
    try (MappingIterator<JsonNode> all =
        JsonMapper.shared().readerFor(JsonNode.class).readValues(text)) {
      all.readAll(nodes);
    } catch (JacksonException e) {
      throw new IOException(UndecodableException.of("it is not JSON", e).getMessage(), e);
    }
    Optional<SchemaId> id = id(name(file));
    List<JsonNode> entries = nodes.stream().filter(node -> node.path("schema").isString()).toList();
    if (!entries.isEmpty()) {
      try {
        catalog.beginSource();
        entries.forEach(entry -> catalog.add(entry, id, false));
      } catch (IllegalArgumentException e) {
        throw new IOException("it has a malformed GUID", e);
      }
    } else if (nodes.isEmpty()) {
      throw new IOException("it is empty");
    } else {
      boolean isAvro = name(file).endsWith(".avsc") || nodes.get(0).has("fields");
      catalog.addFile(
          file.toString(),
          id,
          new StoredSchema(isAvro ? StoredSchema.AVRO : StoredSchema.JSON, text, List.of()));
    }
  }

  private static Optional<SchemaId> id(String name) {
    Matcher id = ID.matcher(name);
    if (!id.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        id.group(1) != null
            ? SchemaId.of(UUID.fromString(id.group(1)))
            : SchemaId.of(Integer.parseInt(id.group(2))));
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT);
  }
}
