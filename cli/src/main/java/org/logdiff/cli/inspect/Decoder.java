package org.logdiff.cli.inspect;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.logdiff.analysis.inspect.RecordValueDecoder;
import org.logdiff.analysis.inspect.ValueDecoder;
import org.logdiff.cli.output.decode.JsonOutput;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/** The decoders that are built in. */
public enum Decoder implements ValueDecoder {
  /** Text if the value is well-formed UTF-8 without control characters. */
  AUTO {
    @Override
    public Optional<String> decode(Bytes value) {
      return WellFormedText.of(value).filter(text -> !hasControl(text));
    }
  },
  /** As {@link #AUTO}; in addition, {@code --format} prints decoded keys and values. */
  SCHEMA {
    @Override
    public Optional<String> decode(Bytes value) {
      return AUTO.decode(value);
    }
  },
  /** None: bytes, escaped. */
  NONE {
    @Override
    public Optional<String> decode(Bytes value) {
      return Optional.empty();
    }
  },
  /** UTF-8. */
  STRING {
    @Override
    public Optional<String> decode(Bytes value) {
      return WellFormedText.of(value);
    }
  },
  /** Hexadecimal digits. */
  HEX {
    @Override
    public Optional<String> decode(Bytes value) {
      return Optional.of(HexFormat.of().formatHex(value.toArray()));
    }
  },
  /** JSON, without the spaces between. */
  JSON {
    @Override
    public Optional<String> decode(Bytes value) {
      return WellFormedText.of(value).flatMap(JsonOutput::compact);
    }
  },
  /** A Protobuf message without a schema id, by its field numbers. */
  PROTOBUF {
    @Override
    public Optional<String> decode(Bytes value) {
      return RecordDecoder.byFieldNumbers(value);
    }
  },
  /** A number of 8 bytes, big-endian. */
  INT64 {
    @Override
    public Optional<String> decode(Bytes value) {
      return value.length() == Long.BYTES
          ? Optional.of(Long.toString(ByteBuffer.wrap(value.toArray()).getLong()))
          : Optional.empty();
    }
  };

  /** The one of a word; empty for other words. */
  public static Optional<Decoder> of(String word) {
    for (Decoder decoder : values()) {
      if (decoder.name().toLowerCase(Locale.ROOT).equals(word)) {
        return Optional.of(decoder);
      }
    }
    return Optional.empty();
  }

  /** Whether it decodes internal topics, and keys and values with their schemas. */
  public boolean isAutomatic() {
    return this == AUTO || this == SCHEMA;
  }

  /** The text that a search matches: the JSON of a value with a schema, or the value's own text. */
  public static ValueDecoder auto(RecordDecoder schemas) {
    return new WithSchemas(schemas);
  }

  private record WithSchemas(RecordDecoder schemas) implements ValueDecoder, RecordValueDecoder {
    @Override
    public Optional<String> decode(Bytes value) {
      return decode("", value, List.of());
    }

    @Override
    public Optional<String> decode(String topic, Bytes value, List<RecordHeader> headers) {
      return schemas
          .translate(RecordDecoder.Part.VALUE, topic, value, headers)
          .json()
          .or(() -> AUTO.decode(value));
    }
  }

  /** A loop, because a search passes every character of a log through here. */
  private static boolean hasControl(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' && c != '\t' && c != '\n' && c != '\r') {
        return true;
      }
    }
    return false;
  }
}
