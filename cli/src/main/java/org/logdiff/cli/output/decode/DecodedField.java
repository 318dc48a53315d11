package org.logdiff.cli.output.decode;

import java.util.Optional;

/**
 * The result of decoding one key or value.
 *
 * @param json on one line; empty if the bytes are to be shown as they are
 * @param source the format and the schema, as in {@code Avro, schema id 3}; empty for plain JSON
 *     and for bytes that were not decoded
 * @param note why the bytes were not decoded, or what the decoding had to assume
 * @param recordType the full name of the Avro record or the Protobuf message
 * @param doubt the reason that the note gives
 */
public record DecodedField(
    Optional<String> json,
    Optional<String> source,
    Optional<String> note,
    Optional<String> recordType,
    Format format,
    Optional<String> doubt) {
  /** The bytes are in no format that needs decoding. */
  public static final DecodedField NOTHING =
      new DecodedField(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Format.JSON,
          Optional.empty());

  /** Whose mapping to JSON the result follows. */
  public enum Format {
    JSON,
    AVRO,
    PROTOBUF
  }

  static DecodedField plain(String json) {
    return new DecodedField(
        Optional.of(json),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Format.JSON,
        Optional.empty());
  }

  static DecodedField of(Format format, String json, String source) {
    return new DecodedField(
        Optional.of(json),
        Optional.of(source),
        Optional.empty(),
        Optional.empty(),
        format,
        Optional.empty());
  }

  static DecodedField refused(String reason) {
    return new DecodedField(
        Optional.empty(),
        Optional.empty(),
        Optional.of("not decoded: " + reason),
        Optional.empty(),
        Format.JSON,
        Optional.of(reason));
  }

  DecodedField noting(String text) {
    return new DecodedField(json, source, Optional.of(text), recordType, format, Optional.of(text));
  }

  DecodedField ofType(Optional<String> name) {
    return new DecodedField(json, source, note, name, format, doubt);
  }

  /** The JSON, unless the stored bytes are that JSON already. */
  public Optional<String> translation() {
    return source.flatMap(any -> json);
  }
}
