package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.batch.Record;
import org.logdiff.format.disk.EvidenceView;

/**
 * Chooses the schema of a key or value that has a schema id. The evidence is read when the first id
 * is looked up, and Avro's and Protobuf's classes are loaded for the first record that needs them.
 */
final class SchemaDecoder {
  private final EvidenceView view;
  private final GivenSchemas given;
  private final Supplier<List<List<Path>>> evidence;
  private final Consumer<String> warnings;
  private final AtomicBoolean hasAdvised = new AtomicBoolean();

  private EvidenceSurvey survey;
  private SchemaCatalog inEvidence;
  private AvroSchemas avro;
  private ProtobufDecoder protobuf;

  SchemaDecoder(
      EvidenceView view,
      GivenSchemas given,
      Supplier<List<List<Path>>> evidence,
      Consumer<String> warnings) {
    this.view = view;
    this.given = given;
    this.evidence = evidence;
    this.warnings = warnings;
    warnIfFull(given.catalog());
  }

  /**
   * @param subject the one that Confluent's TopicNameStrategy would use
   * @param typeName the Protobuf message type that the user has named
   */
  Decoded decode(Envelope envelope, String subject, Optional<String> typeName) {
    List<SchemaCatalog.Entry> entries = given.catalog().withId(envelope.id());
    if (entries.isEmpty()) {
      entries = inEvidence().withId(envelope.id());
    }
    List<SchemaCatalog.Entry> own =
        entries.stream()
            .filter(
                entry -> entry.subject().equals(SchemaCatalog.context(entry.subject()) + subject))
            .toList();
    Optional<Long> number = own.isEmpty() ? envelope.asLong() : Optional.empty();
    if (entries.isEmpty()) {
      return envelope.isInHeader() || envelope.id().isPlausible()
          ? unknown(envelope, typeName, number)
          : Decoded.NOTHING;
    }
    Decoded decoded = known(envelope, own.isEmpty() ? entries : own);
    if (number.isEmpty()) {
      return decoded;
    }
    return decoded.json().isEmpty()
        ? Decoded.NOTHING
        : decoded.noting("or the 64-bit number " + number.get());
  }

  private Decoded known(Envelope envelope, List<SchemaCatalog.Entry> entries) {
    Map<Optional<String>, Decoded> results = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    for (StoredSchema schema :
        entries.stream().map(SchemaCatalog.Entry::schema).distinct().toList()) {
      try {
        Decoded decoded = with(schema, envelope);
        results.putIfAbsent(decoded.json(), decoded);
      } catch (UndecodableException e) {
        reasons.add(e.getMessage());
      }
    }
    if (results.size() > 1) {
      return Decoded.refused(
          "several schemas have " + envelope.id() + "; give the right one with --schemas");
    }
    return results.values().stream()
        .findFirst()
        .orElseGet(() -> Decoded.refused("with " + envelope.id() + ", " + reasons.get(0)));
  }

  private Decoded with(StoredSchema schema, Envelope envelope) throws UndecodableException {
    return switch (schema.type()) {
      case StoredSchema.AVRO ->
          Decoded.of(AvroJson.of(avro().of(schema), envelope.payload()), "Avro, " + envelope.id());
      case StoredSchema.PROTOBUF -> protobuf().registered(schema, envelope);
      case StoredSchema.JSON ->
          json(envelope).orElseThrow(() -> new UndecodableException("it is not valid JSON"));
      default -> throw new UndecodableException("the schema type " + schema.type() + " is unknown");
    };
  }

  private static Optional<Decoded> json(Envelope envelope) {
    return JsonOutput.utf8(envelope.payload())
        .flatMap(JsonOutput::compact)
        .map(json -> Decoded.of(json, "JSON, " + envelope.id()));
  }

  /** Every result that rests on a guess says so. */
  private Decoded unknown(Envelope envelope, Optional<String> typeName, Optional<Long> number) {
    Optional<Decoded> json =
        json(envelope).filter(found -> "{[".indexOf(found.json().orElseThrow().charAt(0)) >= 0);
    if (json.isPresent()) {
      return json.get();
    }
    if (typeName.isPresent()) {
      try {
        return protobuf().unregistered(typeName, envelope);
      } catch (UndecodableException e) {
        return Decoded.refused("as " + typeName.get() + ", " + e.getMessage());
      }
    }
    String reason = envelope.id() + " is unknown";
    Map<String, Decoded> fitting = fitting(envelope);
    if (fitting.values().stream().map(Decoded::json).distinct().count() == 1) {
      Map.Entry<String, Decoded> only = fitting.entrySet().iterator().next();
      return only.getValue()
          .noting(
              reason
                  + "; guessed "
                  + only.getKey()
                  + number.map(it -> ", or the 64-bit number " + it).orElse(""));
    }
    if (number.isPresent() || envelope.beginsWithTime()) {
      return Decoded.NOTHING;
    }
    advise();
    reason += fitting.isEmpty() ? "" : ", and " + fitting.size() + " of the given schemas fit";
    try {
      Decoded numbered = protobuf().unregistered(Optional.empty(), envelope);
      if (!numbered.json().orElseThrow().equals("{}")) {
        return numbered.noting(reason + "; guessed Protobuf");
      }
    } catch (UndecodableException e) {
      // It is not Protobuf.
    }
    return Decoded.refused(reason);
  }

  /** The record as each given Avro file and message type that it fits, by their names. */
  private Map<String, Decoded> fitting(Envelope envelope) {
    Map<String, Decoded> found = new LinkedHashMap<>();
    for (Map.Entry<String, StoredSchema> file : given.catalog().avroFiles().entrySet()) {
      try {
        found.put(Path.of(file.getKey()).getFileName().toString(), with(file.getValue(), envelope));
      } catch (UndecodableException e) {
        // Another file may fit.
      }
    }
    if (!given.descriptorSets().isEmpty()) {
      found.putAll(protobuf().fitting(envelope));
    }
    return found;
  }

  private void advise() {
    if (!hasAdvised.getAndSet(true)) {
      warnings.accept(
          (survey().schemaReplicas().isEmpty() && given.catalog().isEmpty()
                  ? "some records seem to have a schema id, but the directories have no partition of _schemas"
                  : "some records seem to have an unknown schema id")
              + "; give the registry's _schemas partition or schema files with --schemas PATH");
    }
  }

  Optional<Record> recordIn(Exhibit exhibit, Predicate<Record> isWanted) {
    return ExhibitRecords.first(view, exhibit, isWanted);
  }

  synchronized EvidenceSurvey survey() {
    if (survey == null) {
      survey = EvidenceSurvey.of(view, evidence.get());
    }
    return survey;
  }

  /** Reads every replica, because one may be behind or damaged. */
  private synchronized SchemaCatalog inEvidence() {
    if (inEvidence == null) {
      inEvidence = SchemaTopic.read(view, survey().schemaReplicas(), new SchemaCatalog(), warnings);
      warnIfFull(inEvidence);
    }
    return inEvidence;
  }

  private void warnIfFull(SchemaCatalog catalog) {
    if (catalog.isFull()) {
      warnings.accept(
          "some schemas were not read, because the others fill a quarter of the heap;"
              + " raise -Xmx in LOGDIFF_OPTS");
    }
  }

  private synchronized AvroSchemas avro() {
    if (avro == null) {
      avro =
          new AvroSchemas(
              reference -> {
                List<StoredSchema> found = given.catalog().referenced(reference);
                return found.isEmpty() ? inEvidence().referenced(reference) : found;
              },
              new LinkedHashSet<>(given.catalog().avroFiles().values()));
    }
    return avro;
  }

  synchronized ProtobufDecoder protobuf() {
    if (protobuf == null) {
      try {
        protobuf = new ProtobufDecoder(given.descriptorSets());
      } catch (IOException e) {
        throw new IllegalStateException(e); // GivenSchemas has checked each set
      }
    }
    return protobuf;
  }
}
