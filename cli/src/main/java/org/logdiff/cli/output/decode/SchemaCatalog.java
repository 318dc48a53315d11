package org.logdiff.cli.output.decode;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.cli.output.decode.StoredSchema.Reference;

/**
 * Schemas by their ids. Nothing is ever removed, because records outlive the deletion of their
 * subject. An id can have several schemas: each context of a registry counts its own ids, and so
 * does a registry that was set up again.
 */
final class SchemaCatalog {
  private static final String CONTEXT_START = ":.";

  /** Roughly what the maps take for one version of a subject. */
  private static final int ENTRY_BYTES = 600;

  /** A schema under one subject, which is empty if it is not known. */
  record Entry(StoredSchema schema, String subject) {}

  private final Map<StoredSchema, StoredSchema> distinct = new HashMap<>();
  private final Map<SchemaId, Set<Entry>> byId = new HashMap<>();
  private final Map<Reference, Set<StoredSchema>> byVersion = new HashMap<>();
  private final Map<String, StoredSchema> avroFiles = new LinkedHashMap<>();
  private long sizeBytes;
  private boolean isFull;

  /**
   * Adds a value of {@code _schemas}, or an answer of the registry's REST API.
   *
   * @param known the id, if the entry does not state one
   * @throws IllegalArgumentException if the entry states a malformed GUID
   */
  void add(JsonNode entry, Optional<SchemaId> known) {
    String subject = entry.path("subject").asText("");
    List<Reference> references = new ArrayList<>();
    for (JsonNode reference : entry.path("references")) {
      String named = reference.path("subject").asText();
      references.add(
          new Reference(
              named.startsWith(CONTEXT_START)
                  ? named.replaceFirst("^:[.]:", "")
                  : context(subject) + named,
              reference.path("version").asInt()));
    }
    StoredSchema schema =
        kept(
            new StoredSchema(
                entry.path("schemaType").asText(StoredSchema.AVRO),
                entry.path("schema").asText(),
                references));
    if (schema == null) {
      return;
    }
    (entry.path("id").isInt() ? Optional.of(SchemaId.of(entry.get("id").asInt())) : known)
        .ifPresent(id -> index(id, schema, subject));
    index(SchemaId.of(SchemaGuid.of(entry)), schema, subject);
    byVersion
        .computeIfAbsent(
            new Reference(subject, entry.path("version").asInt()), any -> new LinkedHashSet<>())
        .add(schema);
  }

  /** Adds a file that has a schema and nothing else. */
  void addFile(String name, Optional<SchemaId> id, StoredSchema content) {
    StoredSchema schema = kept(content);
    if (schema != null) {
      id.ifPresent(known -> index(known, schema, ""));
      if (schema.type().equals(StoredSchema.AVRO)) {
        avroFiles.put(name, schema);
      }
    }
  }

  private void index(SchemaId id, StoredSchema schema, String subject) {
    if (byId.computeIfAbsent(id, any -> new LinkedHashSet<>()).add(new Entry(schema, subject))) {
      sizeBytes += ENTRY_BYTES + 2L * subject.length();
    }
  }

  /** The one copy of a schema; null if there is no room for it. */
  private StoredSchema kept(StoredSchema schema) {
    isFull |= sizeBytes > DecodingLimits.ALL_SCHEMAS_BYTES;
    if (isFull) {
      return null;
    }
    StoredSchema earlier = distinct.putIfAbsent(schema, schema);
    if (earlier != null) {
      return earlier;
    }
    sizeBytes += schema.text().length() + (long) ENTRY_BYTES * (1 + schema.references().size());
    return schema;
  }

  /** Whether schemas were left out for lack of memory. */
  boolean isFull() {
    return isFull;
  }

  boolean isEmpty() {
    return distinct.isEmpty();
  }

  List<Entry> withId(SchemaId id) {
    return List.copyOf(byId.getOrDefault(id, Set.of()));
  }

  List<StoredSchema> referenced(Reference reference) {
    return List.copyOf(byVersion.getOrDefault(reference, Set.of()));
  }

  /** The Avro schemas that were given as files, by the files' names. */
  Map<String, StoredSchema> avroFiles() {
    return avroFiles;
  }

  /** As in {@code :.staging:}; empty for the default context. See Confluent's QualifiedSubject. */
  static String context(String subject) {
    return subject.startsWith(CONTEXT_START)
        ? subject.substring(0, subject.indexOf(':', 1) + 1)
        : "";
  }
}
