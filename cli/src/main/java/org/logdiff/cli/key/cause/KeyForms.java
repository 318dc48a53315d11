package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.command.key.KeyForm;
import org.logdiff.analysis.command.key.KeyForm.Kind;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.decode.RecordDecoder.Part;
import org.logdiff.cli.output.decode.SchemaPrefix;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.message.InternalTopic;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reduces a key to what it means: JSON with sorted fields and without white space, or the content
 * of a string. Neither a schema id nor the schema in Kafka Connect's JSON is part of that.
 */
public final class KeyForms implements KeyForm.Reader {
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
          .build();

  private final RecordDecoder decoder;

  public KeyForms(RecordDecoder decoder) {
    this.decoder = decoder;
  }

  /** The JSON that a key decodes to by its schema, or else its own bytes. */
  public Bytes readable(String topic, Bytes key) {
    return decoder.mayHaveSchema(RecordDecoder.Part.KEY, key, List.of())
        ? decoder
            .decode(RecordDecoder.Part.KEY, topic, key, List.of())
            .translation()
            .map(Bytes::ofUtf8)
            .orElse(key)
        : key;
  }

  @Override
  public KeyForm key(String topic, Bytes key, List<RecordHeader> headers) {
    boolean mayBeEncoded = decoder.mayHaveSchema(Part.KEY, key, headers) || beginsAsJson(key);
    return mayBeEncoded && InternalTopic.of(topic).isEmpty()
        ? decoded(topic, key, headers)
        : KeyForm.plain(key, headers);
  }

  private KeyForm decoded(String topic, Bytes key, List<RecordHeader> headers) {
    DecodedField decoded = decoder.translate(Part.KEY, topic, key, headers);
    Optional<SchemaPrefix> prefix = SchemaPrefix.ofKey(key, headers);
    Optional<Bytes> meaning = decoded.json().flatMap(KeyForms::tree).map(KeyForms::meaning);
    Kind kind = meaning.isPresent() && decoded.note().isEmpty() ? Kind.DECODED : Kind.GUESSED;
    meaning = meaning.or(() -> prefix.flatMap(found -> guess(key, found)));
    if (meaning.isPresent()) {
      return new KeyForm(
          key,
          meaning.get(),
          kind,
          decoded.recordType(),
          prefix.map(SchemaPrefix::schema),
          prefix.map(SchemaPrefix::lengthBytes).orElse(0),
          headers);
    }
    Optional<JsonNode> json = json(key);
    return new KeyForm(
        key,
        json.map(KeyForms::meaning).orElse(key),
        json.isPresent() ? Kind.JSON : Kind.PLAIN,
        json.map(node -> node.path("schema").path("name").stringValue(null)),
        Optional.empty(),
        0,
        headers);
  }

  @Override
  public boolean spellsNull(String topic, Bytes value, List<RecordHeader> headers) {
    return WellFormedText.of(value)
            .filter(text -> text.strip().equalsIgnoreCase("null"))
            .isPresent()
        || decoder
            .translate(Part.VALUE, topic, value, headers)
            .json()
            .flatMap(KeyForms::tree)
            .or(() -> json(value))
            .map(KeyForms::payload)
            .filter(node -> node.isNull() || "null".equals(node.stringValue(null)))
            .isPresent();
  }

  /**
   * What follows a prefix whose schema is unknown. Keys that consist of numbers also begin with a
   * zero, and their length is a multiple of four.
   */
  private static Optional<Bytes> guess(Bytes key, SchemaPrefix prefix) {
    Bytes rest = after(key, prefix.lengthBytes());
    if (!prefix.isPlausible() || rest.length() == 0) {
      return Optional.empty();
    }
    boolean isAvroString = rest.length() > 2 && rest.at(0) == 2 * (rest.length() - 1);
    return json(rest)
        .map(KeyForms::meaning)
        .or(() -> Optional.of(after(rest, 1)).filter(any -> isAvroString))
        .or(() -> Optional.of(rest).filter(any -> key.length() % Integer.BYTES != 0));
  }

  private static Bytes after(Bytes bytes, int position) {
    return Bytes.copyOf(bytes.toArray(), position, bytes.length() - position);
  }

  /** An object, an array or a string. */
  private static Optional<JsonNode> json(Bytes bytes) {
    return beginsAsJson(bytes)
        ? WellFormedText.of(bytes).flatMap(KeyForms::tree)
        : Optional.empty();
  }

  private static boolean beginsAsJson(Bytes bytes) {
    for (int at = 0; at < bytes.length(); at++) {
      byte next = bytes.at(at);
      if (next != ' ') {
        return next == '{' || next == '[' || next == '"';
      }
    }
    return false;
  }

  private static Optional<JsonNode> tree(String text) {
    try {
      return Optional.of(JSON.readTree(text));
    } catch (JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Connect's JsonConverter writes this envelope if schemas.enable is true. */
  private static JsonNode payload(JsonNode node) {
    return node.size() == 2 && node.has("schema") && node.has("payload")
        ? node.get("payload")
        : node;
  }

  private static Bytes meaning(JsonNode node) {
    JsonNode payload = payload(node);
    return Bytes.ofUtf8(
        payload.isString() ? payload.stringValue() : JSON.writeValueAsString(payload));
  }
}
