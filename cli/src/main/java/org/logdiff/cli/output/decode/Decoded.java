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
public record Decoded(
    Optional<String> json,
    Optional<String> source,
    Optional<String> note,
    Optional<String> recordType,
    Format format,
    Optional<String> doubt) {
  /** The bytes are in no format that needs decoding. */
  public static final Decoded NOTHING =
      new Decoded(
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

  static Decoded plain(String json) {
    return new Decoded(
        Optional.of(json),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Format.JSON,
        Optional.empty());
  }

  static Decoded of(Format format, String json, String source) {
    return new Decoded(
        Optional.of(json),
        Optional.of(source),
        Optional.empty(),
        Optional.empty(),
        format,
        Optional.empty());
  }

  static Decoded refused(String reason) {
    return new Decoded(
        Optional.empty(),
        Optional.empty(),
        Optional.of("not decoded: " + reason),
        Optional.empty(),
        Format.JSON,
        Optional.of(reason));
  }

  Decoded noting(String text) {
    return new Decoded(json, source, Optional.of(text), recordType, format, Optional.of(text));
  }

  Decoded ofType(Optional<String> name) {
    return new Decoded(json, source, note, name, format, doubt);
  }

  /** The JSON, unless the stored bytes are that JSON already. */
  public Optional<String> translation() {
    return source.flatMap(any -> json);
  }
}
