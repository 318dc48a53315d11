package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.logdiff.cli.output.decode.RecordDecoder.Part;

/**
 * Chooses the schema of a key or value that has a schema id. Avro's and Protobuf's classes are
 * loaded for the first record that needs them.
 */
final class SchemaDecoder {
  private final GivenSchemas given;
  private final KnownSchemas known;
  private final Consumer<String> warnings;
  private final Set<String> advised = ConcurrentHashMap.newKeySet();

  private AvroSchemas avro;
  private ProtobufDecoder protobuf;

  /**
   * @param topic empty if it is not known
   * @param typeName the Protobuf message type that the user has named
   */
  record Request(Part part, String topic, Optional<String> typeName, FieldForm fields) {}

  SchemaDecoder(GivenSchemas given, KnownSchemas known, Consumer<String> warnings) {
    this.given = given;
    this.known = known;
    this.warnings = warnings;
  }

  DecodedField decode(Envelope envelope, Request request) {
    boolean isPlausible = envelope.isInHeader() || envelope.id().isPlausible();
    List<SchemasById.Entry> entries = given.catalog().withId(envelope.id());
    boolean isGiven = !entries.isEmpty();
    // Asking a cluster is too costly for binary data that merely begins with a magic byte.
    if (!isGiven && !envelope.isApicurios()) {
      entries = known.registered(envelope.id(), isPlausible || envelope.id().guid() != null);
    }
    if (entries.isEmpty()) {
      return isPlausible ? unknown(envelope, request) : DecodedField.NOTHING;
    }
    List<SchemasById.Entry> own =
        entries.stream()
            .filter(entry -> Subjects.isDefaultOf(entry.subject(), request.topic(), request.part()))
            .toList();
    Optional<String> foreign =
        own.isEmpty() && envelope.id().guid() == null
            ? subjectOfAnotherTopic(entries, request.topic(), isGiven)
            : Optional.empty();
    DecodedField decoded =
        known(envelope, own.isEmpty() ? entries : own, foreign, request.fields());
    Optional<Long> number = own.isEmpty() ? envelope.asLong() : Optional.empty();
    if (number.isPresent() && decoded.json().isEmpty()) {
      return DecodedField.NOTHING;
    }
    if (isGiven) {
      given.noteUse();
    }
    if (number.isPresent()) {
      return decoded.noting("or the 64-bit number " + number.get());
    }
    if (foreign.isEmpty()) {
      return decoded;
    }
    advise(
        "some records have the schema id of another topic's subject; if their topic is mirrored,"
            + " give the source cluster's schemas with --schemas PATH");
    return decoded.json().isEmpty()
        ? decoded
        : decoded.noting(
            decoded.note().map(note -> note + "; ").orElse("")
                + envelope.id()
                + " is that of the subject "
                + foreign.get()
                + ", not of this topic");
  }

  /**
   * A mirrored record keeps the id that the source's registry has given it, and the same id means
   * another schema in this cluster's registry. A GUID is a hash, and means the same everywhere.
   *
   * @param isGiven whether the user has given the schemas. They are then taken to be the source's,
   *     whose subjects lack the prefix that MirrorMaker gives a topic.
   */
  private static Optional<String> subjectOfAnotherTopic(
      List<SchemasById.Entry> entries, String topic, boolean isGiven) {
    for (SchemasById.Entry entry : entries) {
      String named = Subjects.topicOf(entry.subject());
      if (topic.isEmpty()
          || named.isEmpty()
          || named.equals(topic)
          || (isGiven && topic.endsWith("." + named))) {
        return Optional.empty();
      }
    }
    return Optional.of(entries.get(0).subject());
  }

  private DecodedField known(
      Envelope envelope,
      List<SchemasById.Entry> entries,
      Optional<String> foreign,
      FieldForm fields) {
    // By text: one replica of _schemas may have lost a referenced schema that another still has.
    Map<String, List<DecodedField>> byText = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    for (StoredSchema schema :
        entries.stream().map(SchemasById.Entry::schema).distinct().toList()) {
      try {
        DecodedField decoded = with(schema, envelope, fields);
        byText.computeIfAbsent(schema.text(), any -> new ArrayList<>()).add(decoded);
      } catch (UndecodableException e) {
        reasons.add(e.getMessage());
      }
    }
    List<DecodedField> results = new ArrayList<>();
    for (List<DecodedField> alike : byText.values()) {
      List<DecodedField> whole = alike.stream().filter(each -> each.note().isEmpty()).toList();
      results.addAll(whole.isEmpty() ? alike : whole);
    }
    if (results.stream().map(DecodedField::json).distinct().count() > 1) {
      return DecodedField.refused(
          "several schemas have " + envelope.id() + "; give the right one with --schemas");
    }
    return results.isEmpty()
        ? DecodedField.refused(
            "with "
                + envelope.id()
                + foreign.map(" of the subject "::concat).orElse("")
                + ", "
                + reasons.get(0))
        : results.get(0);
  }

  private DecodedField with(StoredSchema schema, Envelope envelope, FieldForm fields)
      throws UndecodableException {
    return switch (schema.type()) {
      case StoredSchema.AVRO -> avro(schema, envelope, fields);
      case StoredSchema.PROTOBUF -> protobuf().registered(schema, envelope, fields);
      case StoredSchema.JSON -> anyJson(envelope);
      default -> throw new UndecodableException("the schema type " + schema.type() + " is unknown");
    };
  }

  /** Apicurio can write Avro's JSON encoding, and says so only where it writes headers. */
  private DecodedField avro(StoredSchema schema, Envelope envelope, FieldForm fields)
      throws UndecodableException {
    if (envelope.isJsonText()) {
      return anyJson(envelope);
    }
    try {
      return DecodedField.of(
              DecodedField.Format.AVRO,
              AvroJson.of(avro().of(schema), envelope.payload(), envelope.isApicurios(), fields),
              "Avro, " + envelope.id())
          .ofType(avro().recordName(schema));
    } catch (UndecodableException e) {
      return objectOrArray(envelope).orElseThrow(() -> e);
    }
  }

  private static DecodedField anyJson(Envelope envelope) throws UndecodableException {
    return json(envelope).orElseThrow(() -> new UndecodableException("it is not valid JSON"));
  }

  private static Optional<DecodedField> objectOrArray(Envelope envelope) {
    ByteBuffer payload = envelope.payload();
    return payload.hasRemaining() && "{[ \t\r\n".indexOf(payload.get(0)) >= 0
        ? json(envelope).filter(found -> "{[".indexOf(found.json().orElseThrow().charAt(0)) >= 0)
        : Optional.empty();
  }

  private static Optional<DecodedField> json(Envelope envelope) {
    return JsonOutput.utf8(envelope.payload())
        .flatMap(JsonOutput::compact)
        .map(json -> DecodedField.of(DecodedField.Format.JSON, json, "JSON, " + envelope.id()));
  }

  /** Every result that rests on a guess says so. */
  private DecodedField unknown(Envelope envelope, Request request) {
    Optional<DecodedField> json = objectOrArray(envelope);
    if (json.isPresent()) {
      return json.get();
    }
    if (request.typeName().isPresent()) {
      return named(
          request, () -> protobuf().unregistered(request.typeName(), envelope, request.fields()));
    }
    String reason = envelope.id() + " is unknown";
    Map<String, DecodedField> fitting = fitting(envelope, request.fields());
    if (fitting.values().stream().map(DecodedField::json).distinct().count() == 1) {
      Map.Entry<String, DecodedField> only = fitting.entrySet().iterator().next();
      given.noteUse();
      return only.getValue()
          .noting(
              reason
                  + "; guessed "
                  + only.getKey()
                  + envelope.asLong().map(it -> ", or the 64-bit number " + it).orElse(""));
    }
    if (envelope.mayBeOtherData()) {
      return DecodedField.NOTHING;
    }
    adviseOnUnknown(envelope);
    reason += fitting.isEmpty() ? "" : ", and " + fitting.size() + " of the given schemas fit";
    try {
      DecodedField numbered = protobuf().unregistered(Optional.empty(), envelope, request.fields());
      boolean mayBeProtobuf = !envelope.isApicurios() || envelope.messageName().isPresent();
      if (mayBeProtobuf && !numbered.json().orElseThrow().equals("{}")) {
        return numbered.noting(reason + "; guessed Protobuf");
      }
    } catch (UndecodableException e) {
      // It is not Protobuf.
    }
    return DecodedField.refused(reason);
  }

  /** A message without a schema id, whose type the user has named. */
  DecodedField plain(ByteBuffer data, Request request) {
    return named(
        request, () -> protobuf().plain(request.typeName().orElseThrow(), data, request.fields()));
  }

  private interface Decoding {
    DecodedField run() throws UndecodableException;
  }

  private DecodedField named(Request request, Decoding decoding) {
    given.noteUse();
    try {
      return decoding.run();
    } catch (UndecodableException e) {
      return DecodedField.refused("as " + request.typeName().orElseThrow() + ", " + e.getMessage());
    }
  }

  /** The record as each given Avro file and message type that it fits, by their names. */
  private Map<String, DecodedField> fitting(Envelope envelope, FieldForm fields) {
    Map<String, DecodedField> found = new LinkedHashMap<>();
    for (Map.Entry<String, StoredSchema> file :
        given.catalog().files(StoredSchema.AVRO).entrySet()) {
      try {
        found.put(
            Path.of(file.getKey()).getFileName().toString(),
            avro(file.getValue(), envelope, fields));
      } catch (UndecodableException e) {
        // Another file may fit.
      }
    }
    if (!given.descriptorSets().isEmpty()
        || !given.catalog().files(StoredSchema.PROTOBUF).isEmpty()) {
      found.putAll(protobuf().fitting(envelope, fields));
    }
    return found;
  }

  private void adviseOnUnknown(Envelope envelope) {
    if (envelope.isApicurios()) {
      advise(
          "some records have an unknown schema id of Apicurio Registry; give a folder of files such as"
              + " ID.avsc and ID.proto with --schemas PATH");
    } else {
      advise(
          known
                  .missingSource()
                  .map("some records seem to have a schema id, but "::concat)
                  .orElse("some records seem to have an unknown schema id")
              + "; give the registry's _schemas partition or schema files with --schemas PATH");
    }
  }

  private void advise(String message) {
    if (advised.add(message)) {
      warnings.accept(message);
    }
  }

  /** Whether a given schema was chosen for any record. */
  boolean hasUsedGiven() {
    return given.isUsed();
  }

  EvidenceSurvey survey() {
    return known.survey();
  }

  private synchronized AvroSchemas avro() {
    if (avro == null) {
      avro =
          new AvroSchemas(
              known, new LinkedHashSet<>(given.catalog().files(StoredSchema.AVRO).values()));
    }
    return avro;
  }

  synchronized ProtobufDecoder protobuf() {
    if (protobuf == null) {
      try {
        protobuf = new ProtobufDecoder(given, known);
      } catch (IOException e) {
        throw new IllegalStateException(e); // GivenSchemas has checked each set
      }
    }
    return protobuf;
  }
}
