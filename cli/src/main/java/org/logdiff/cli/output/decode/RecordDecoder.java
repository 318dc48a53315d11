package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;

/**
 * Decodes the keys and values of applications. It does not decide what may be shown: its callers
 * do. Several threads may use it.
 */
public final class RecordDecoder {
  /** Leaves all bytes as they are. */
  public static final RecordDecoder NONE = new RecordDecoder(null, null, MessageTypes.NONE);

  /** Which of a record's two parts is decoded. */
  public enum Part {
    KEY,
    VALUE
  }

  /** The Protobuf message types of keys and values that do not name a known schema. */
  public record MessageTypes(Optional<String> key, Optional<String> value) {
    public static final MessageTypes NONE = new MessageTypes(Optional.empty(), Optional.empty());

    Optional<String> of(Part part) {
      return part == Part.KEY ? key : value;
    }
  }

  /** Null if nothing is decoded. */
  private final SchemaDecoder schemas;

  private final EvidenceView view;
  private final MessageTypes types;
  private volatile DecodedKeyFilter lastSearch;

  private RecordDecoder(EvidenceView view, SchemaDecoder schemas, MessageTypes types) {
    this.view = view;
    this.schemas = schemas;
    this.types = types;
  }

  /**
   * Reads the given schemas now, and the other sources when a record needs them.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static RecordDecoder of(
      EvidenceView view, SchemaSources sources, MessageTypes types, Consumer<String> warnings) {
    GivenSchemas read = new GivenSchemas(view, warnings);
    for (Path path : sources.given()) {
      try {
        read.add(path);
      } catch (IOException e) {
        throw new IllegalArgumentException("--schemas " + path + ": " + OutputFile.reason(e), e);
      }
    }
    SchemaDecoder schemas =
        new SchemaDecoder(read, new KnownSchemas(view, read, sources, warnings), warnings);
    for (Part part : Part.values()) {
      types.of(part).ifPresent(name -> schemas.protobuf().require(name));
    }
    return new RecordDecoder(view, schemas, types);
  }

  /** Whether a given schema was chosen for any key or value so far. */
  public boolean hasUsedGivenSchemas() {
    return schemas != null && schemas.hasUsedGiven();
  }

  /**
   * Finds keys by the JSON that they decode to. A key that decodes to one string is also found by
   * that string, without quotes.
   *
   * @param asTyped finds the typed text or regular expression
   */
  public RecordFilter keysLike(String typed, KeyFilter asTyped) {
    DecodedKeyFilter filter = new DecodedKeyFilter(this, typed, asTyped);
    lastSearch = filter;
    return filter;
  }

  /** Sentences about the keys that the last filter of {@link #keysLike} could not decode. */
  public List<String> undecodedKeys() {
    return lastSearch == null ? List.of() : lastSearch.doubts();
  }

  /** The replicas of {@code _schemas} in the evidence. */
  public List<Path> schemaReplicas() {
    return schemas == null ? List.of() : schemas.survey().schemaReplicas();
  }

  /**
   * A record from a finding's evidence, whose headers may have the schema id. Empty if nothing is
   * decoded.
   */
  public Optional<Record> recordIn(Exhibit exhibit, Predicate<Record> isWanted) {
    return schemas == null ? Optional.empty() : ExhibitRecords.first(view, exhibit, isWanted);
  }

  public DecodedField key(Item.LogRecord item) {
    return decode(Part.KEY, item, item.record().key());
  }

  public DecodedField value(Item.LogRecord item) {
    return decode(Part.VALUE, item, item.record().value());
  }

  private DecodedField decode(Part part, Item.LogRecord item, Optional<Bytes> data) {
    if (schemas == null
        || data.isEmpty()
        || item.batch().isControl()
        || item.reading().isPresent()) {
      return DecodedField.NOTHING;
    }
    Bytes bytes = data.get();
    List<RecordHeader> headers = item.record().headers();
    return mayHaveSchema(part, bytes, headers)
        ? decode(part, RecordFilter.topicOf(item.file()), bytes, headers)
        : plainJson(bytes);
  }

  /** Spares most plain records any further work. */
  public boolean mayHaveSchema(Part part, Bytes data, List<RecordHeader> headers) {
    return mayHaveSchema(part, !headers.isEmpty(), data.length() > 0 ? data.at(0) : -1);
  }

  private boolean mayHaveSchema(Part part, boolean hasHeaders, byte first) {
    return hasHeaders || SchemaId.isMagic(first) || types.of(part).isPresent();
  }

  /**
   * Decodes a part of the record that a cursor stands on, if that part is not its own text. Plain
   * JSON is therefore left alone, and most other data is dismissed without being copied.
   */
  public DecodedField translate(Part part, String topic, RecordCursor record) {
    int at = part == Part.KEY ? record.keyAt() : record.valueAt();
    int length = part == Part.KEY ? record.keyLength() : record.valueLength();
    if (schemas == null
        || length < 0
        || !mayHaveSchema(part, record.hasHeaders(), length > 0 ? record.array()[at] : -1)) {
      return DecodedField.NOTHING;
    }
    return translate(
        part,
        topic,
        Bytes.copyOf(record.array(), at, length),
        record.hasHeaders() ? record.headers() : List.of());
  }

  /**
   * @param topic empty if it is not known
   */
  public DecodedField decode(Part part, String topic, Bytes data, List<RecordHeader> headers) {
    DecodedField translated = translate(part, topic, data, headers);
    return translated == DecodedField.NOTHING && schemas != null ? plainJson(data) : translated;
  }

  /** The same as {@link #decode}, but leaves plain JSON alone. */
  public DecodedField translate(Part part, String topic, Bytes data, List<RecordHeader> headers) {
    return translate(part, topic, data, headers, FieldForm.PRESENT);
  }

  /** A key that has a schema, as JSON with the fields as a database has them. */
  public Optional<String> keyAsColumns(String topic, Bytes key, List<RecordHeader> headers) {
    return translate(Part.KEY, topic, key, headers, FieldForm.AS_COLUMNS).json();
  }

  DecodedField translate(
      Part part, String topic, Bytes data, List<RecordHeader> headers, FieldForm fields) {
    if (schemas == null || InternalTopic.of(topic).isPresent()) {
      return DecodedField.NOTHING;
    }
    Optional<Envelope> envelope = Envelope.of(part, data, headers);
    Optional<String> typeName = types.of(part);
    if (envelope.isEmpty() && typeName.isEmpty()) {
      return DecodedField.NOTHING;
    }
    if (part == Part.KEY ? schemas.survey().hasHashedKeys() : schemas.survey().hasHashedValues()) {
      return DecodedField.NOTHING;
    }
    if (data.length() > DecodingLimits.RECORD_BYTES) {
      return DecodedField.refused("it is larger than " + DecodingLimits.RECORD_BYTES + " bytes");
    }
    SchemaDecoder.Request request = new SchemaDecoder.Request(part, topic, typeName, fields);
    return envelope.isPresent()
        ? schemas.decode(envelope.get(), request)
        : schemas.plain(ByteBuffer.wrap(data.toArray()), request);
  }

  /** A Protobuf message without a schema id, by its field numbers; empty for other bytes. */
  public static Optional<String> byFieldNumbers(Bytes data) {
    try {
      return data.length() > DecodingLimits.RECORD_BYTES
          ? Optional.empty()
          : Optional.of(
              ProtobufJson.of(Optional.empty(), ByteBuffer.wrap(data.toArray()), FieldForm.NUMBERED)
                  .json());
    } catch (UndecodableException e) {
      return Optional.empty();
    }
  }

  /** An object or an array. One that is on one line keeps its spaces, which matter in a key. */
  static DecodedField plainJson(Bytes data) {
    int first = 0;
    while (first < data.length() && Character.isWhitespace(data.at(first))) {
      first++;
    }
    if (first == data.length()
        || (data.at(first) != '{' && data.at(first) != '[')
        || data.length() > DecodingLimits.RECORD_BYTES) {
      return DecodedField.NOTHING;
    }
    return JsonOutput.utf8(ByteBuffer.wrap(data.toArray()))
        .flatMap(text ->
            JsonOutput.compact(text)
                .map(compact -> text.chars().anyMatch(c -> c < ' ') ? compact : text))
        .map(DecodedField::plain)
        .orElse(DecodedField.NOTHING);
  }
}
