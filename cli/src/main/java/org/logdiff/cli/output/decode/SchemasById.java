package org.logdiff.cli.output.decode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.cli.output.decode.StoredSchema.Reference;
import org.logdiff.cli.output.decode.StoredSchema.Version;
import tools.jackson.databind.JsonNode;

/**
 * Schemas by their ids. Nothing is ever removed, because records outlive the deletion of their
 * subject. An id can have several schemas: each context of a registry counts its own ids, and so
 * does a registry that was set up again.
 */
final class SchemasById {
  /** Roughly what the maps take for one version of a subject. */
  private static final int ENTRY_BYTES = 600;

  /** A schema under one subject, which is empty if it is not known. */
  record Entry(StoredSchema schema, String subject) {}

  /** The id is 0 if it is not known. */
  private record Registration(StoredSchema schema, long id) {}

  private final Map<StoredSchema, StoredSchema> distinct = new HashMap<>();
  private final Map<SchemaId, Set<Entry>> byId = new HashMap<>();
  private final Map<Version, Set<Registration>> byVersion = new HashMap<>();
  private final Map<String, Map<String, StoredSchema>> filesByType = new HashMap<>();

  /** The id that each version has at this point of the log that is being read. */
  private final Map<Version, Long> currentIds = new HashMap<>();

  private long sizeBytes;
  private boolean isFull;

  /** The entries that follow are those of another replica or file. */
  void beginSource() {
    currentIds.clear();
  }

  /**
   * Adds a value of {@code _schemas}, or an answer of the registry's REST API.
   *
   * @param known the id, if the entry does not state one
   * @param isInLog whether the entries come in the order in which the registry wrote them
   * @throws IllegalArgumentException if the entry states a malformed GUID
   */
  void add(JsonNode entry, Optional<SchemaId> known, boolean isInLog) {
    String subject = entry.path("subject").asString("");
    long id = entry.path("id").asLong(0);
    List<Reference> references = new ArrayList<>();
    for (JsonNode reference : entry.path("references")) {
      references.add(reference(reference, subject, isInLog ? id : 0));
    }
    StoredSchema schema =
        kept(
            new StoredSchema(
                entry.path("schemaType").asString(StoredSchema.AVRO),
                entry.path("schema").asString(""),
                references));
    if (schema == null) {
      return;
    }
    (entry.path("id").isInt() ? Optional.of(SchemaId.of(entry.get("id").asInt(0))) : known)
        .ifPresent(stated -> index(stated, schema, subject));
    index(SchemaId.of(SchemaGuid.of(entry)), schema, subject);
    Version version = new Version(subject, entry.path("version").asInt(0));
    byVersion
        .computeIfAbsent(version, any -> new LinkedHashSet<>())
        .add(new Registration(schema, id));
    currentIds.put(version, id);
  }

  /**
   * A registry accepts a schema only after the versions that it references. If the log has such a
   * version only later, it was either written again by a soft deletion, which keeps its id, or it
   * is a new schema, whose id is higher than the referrer's.
   *
   * @param referrerId 0 if the order of the entries says nothing
   */
  private Reference reference(JsonNode stated, String referrer, long referrerId) {
    String name = stated.path("name").asString("");
    Version version =
        new Version(
            Subjects.referenced(stated.path("subject").asString(""), referrer),
            stated.path("version").asInt(0));
    Long current = currentIds.get(version);
    if (current != null) {
      return new Reference(name, version, current, current);
    }
    boolean countsAlike =
        referrerId > 0 && Subjects.context(version.subject()).equals(Subjects.context(referrer));
    return new Reference(name, version, 0, countsAlike ? referrerId : Long.MAX_VALUE);
  }

  /** Adds a file that has a schema and nothing else. */
  void addFile(String name, Optional<SchemaId> id, StoredSchema content) {
    StoredSchema schema = kept(content);
    if (schema != null) {
      id.ifPresent(known -> index(known, schema, ""));
      filesByType.computeIfAbsent(schema.type(), any -> new LinkedHashMap<>()).put(name, schema);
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
    return byVersion.getOrDefault(reference.version(), Set.of()).stream()
        .filter(each -> each.id() >= reference.lowestId() && each.id() <= reference.highestId())
        .map(Registration::schema)
        // Two replicas can differ in how well they show what the schema's own references mean.
        .collect(
            Collectors.toMap(
                StoredSchema::text, each -> each, SchemasById::moreExact, LinkedHashMap::new))
        .values()
        .stream()
        .toList();
  }

  private static StoredSchema moreExact(StoredSchema first, StoredSchema second) {
    return first.references().stream().allMatch(each -> each.lowestId() == each.highestId())
        ? first
        : second;
  }

  boolean has(Version version) {
    return byVersion.containsKey(version);
  }

  /** The schemas of one type that were given as files, by the files' paths. */
  Map<String, StoredSchema> files(String type) {
    return filesByType.getOrDefault(type, Map.of());
  }
}
