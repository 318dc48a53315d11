package org.logdiff.cli.output.decode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.logdiff.cli.output.decode.StoredSchema.Reference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Parses each Avro schema once, after the schemas that it needs. */
final class AvroSchemas {
  private static final Pattern QUOTED_NAME = Pattern.compile("\"([\\w.]++)\"");

  /** One of the two is null. */
  private record Parsed(Schema schema, UndecodableException failure) {}

  /** {@link GivenSchemas} has parsed each file, which may have several values. */
  private static final ObjectReader FIRST_VALUE =
      JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final SchemaReferences referenced;
  private final Map<StoredSchema, Parsed> parsed = new ConcurrentHashMap<>();
  private final Set<StoredSchema> files;

  /** A file lists no references, so the types that it uses are found by their names. */
  private final Map<String, List<StoredSchema>> filesByType = new HashMap<>();

  AvroSchemas(SchemaReferences referenced, Set<StoredSchema> files) {
    this.referenced = referenced;
    this.files = files;
    for (StoredSchema file : files) {
      JsonNode type = FIRST_VALUE.readTree(file.text());
      String name = type.path("name").asString("");
      String namespace = name.contains(".") ? "" : type.path("namespace").asString("");
      filesByType
          .computeIfAbsent(
              namespace.isEmpty() ? name : namespace + "." + name, any -> new ArrayList<>())
          .add(file);
    }
  }

  Schema of(StoredSchema stored) throws UndecodableException {
    Parsed result = parsed.computeIfAbsent(stored, this::parse);
    if (result.schema() == null) {
      throw result.failure();
    }
    return result.schema();
  }

  private Parsed parse(StoredSchema stored) {
    try {
      List<StoredSchema> ordered = new ArrayList<>();
      gather(stored, 0, new HashSet<>(), ordered);
      if (ordered.stream().mapToLong(each -> each.text().length()).sum()
          > DecodingLimits.SCHEMA_BYTES) {
        throw new UndecodableException(
            "the schema and its references exceed " + DecodingLimits.SCHEMA_BYTES + " bytes");
      }
      // Registries accept names and defaults that Avro's own checks refuse, and no byte of a
      // record depends on either.
      Schema.Parser parser =
          new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
      Schema last = null;
      for (StoredSchema each : ordered) {
        last = parser.parse(each.text());
      }
      return new Parsed(last, null);
    } catch (UndecodableException e) {
      return new Parsed(null, e);
    } catch (RuntimeException e) { // Avro 1.12 also throws NullPointerException for a wrong name
      return new Parsed(null, UndecodableException.of("the schema is not valid Avro", e));
    } catch (StackOverflowError e) {
      return new Parsed(null, new UndecodableException("the schema is nested too deeply"));
    }
  }

  private void gather(
      StoredSchema schema, int depth, Set<StoredSchema> seen, List<StoredSchema> ordered)
      throws UndecodableException {
    if (depth > DecodingLimits.DEPTH) {
      throw new UndecodableException(
          "the schema's references are more than " + DecodingLimits.DEPTH + " levels deep");
    }
    if (seen.add(schema)) {
      for (StoredSchema needed :
          files.contains(schema) ? filesUsedBy(schema) : references(schema)) {
        gather(needed, depth + 1, seen, ordered);
      }
      ordered.add(schema);
    }
  }

  private List<StoredSchema> references(StoredSchema schema) throws UndecodableException {
    List<StoredSchema> all = new ArrayList<>();
    for (Reference reference : schema.references()) {
      all.add(referenced.resolve(reference));
    }
    return all;
  }

  /** None if the file defines all of its types itself. */
  private List<StoredSchema> filesUsedBy(StoredSchema file) throws UndecodableException {
    try {
      new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false).parse(file.text());
      return List.of();
    } catch (RuntimeException e) {
      Set<String> words = new HashSet<>();
      for (Matcher name = QUOTED_NAME.matcher(file.text()); name.find(); ) {
        words.add(name.group(1));
      }
      List<StoredSchema> used = new ArrayList<>();
      for (Map.Entry<String, List<StoredSchema>> type : filesByType.entrySet()) {
        if (isNamed(type.getKey(), words) && !type.getValue().contains(file)) {
          if (type.getValue().size() > 1) {
            throw new UndecodableException("several files define the type " + type.getKey());
          }
          used.addAll(type.getValue());
        }
      }
      return used;
    }
  }

  private static boolean isNamed(String fullName, Set<String> words) {
    int dot = fullName.lastIndexOf('.');
    return words.contains(fullName)
        || (dot > 0
            && words.contains(fullName.substring(0, dot))
            && words.contains(fullName.substring(dot + 1)));
  }

  /** Empty if the schema is not that of a record. */
  Optional<String> recordName(StoredSchema stored) throws UndecodableException {
    return Optional.of(of(stored))
        .filter(schema -> schema.getType() == Schema.Type.RECORD)
        .map(Schema::getFullName);
  }
}
