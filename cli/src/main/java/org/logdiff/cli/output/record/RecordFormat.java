package org.logdiff.cli.output.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.RecordHeader;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A format string as that of {@code kcat -f}, version 1.7.1. As there, null prints as nothing and
 * has the length -1, a header's null value prints as {@code NULL}, and no line break is added.
 */
public final class RecordFormat {

  /** For an option's help, in which picocli wants each percent sign twice. */
  public static final String HELP =
      "As kcat -f: %%k key, %%s value, %%K and %%S their lengths (-1 for null), %%R the value's"
          + " length in 4 bytes, %%h headers, %%o offset, %%T timestamp, %%t topic, %%p partition;"
          + " \\n, \\r, \\t, \\xNN.";

  private static final String FIELDS = "kKsSRhoTtp";
  private static final char LITERAL = 0;
  private static final byte[] NULL = "NULL".getBytes(UTF_8);

  private record Part(char field, byte[] literal) {}

  private final Part[] parts;

  /** Null if bytes are written as they are. */
  private final Printable printable;

  private final RecordDecoder decoder;

  private RecordFormat(Part[] parts, Printable printable, RecordDecoder decoder) {
    this.decoder = decoder;
    this.parts = parts;
    this.printable = printable;
  }

  /** Reads an option's value. */
  public static final class Converter implements ITypeConverter<RecordFormat> {
    @Override
    public RecordFormat convert(String text) {
      return parse(text);
    }
  }

  /**
   * @throws TypeConversionException if a field is unknown or an escape is incomplete
   */
  public static RecordFormat parse(String format) {
    List<Part> parts = new ArrayList<>();
    ByteArrayOutputStream literal = new ByteArrayOutputStream();
    byte[] text = format.getBytes(UTF_8);
    int at = 0;
    while (at < text.length) {
      byte first = text[at++];
      if (first == '\\' && at < text.length) {
        at = unescape(text, at, literal);
      } else if (first != '%') {
        literal.write(first);
      } else if (at < text.length && text[at] == '%') {
        literal.write(text[at++]);
      } else if (at < text.length && FIELDS.indexOf(text[at]) >= 0) {
        parts.add(new Part(LITERAL, literal.toByteArray()));
        parts.add(new Part((char) text[at++], null));
        literal.reset();
      } else {
        throw new TypeConversionException(
            "in '" + format + "', % must be followed by one of k, K, s, S, R, h, o, T, t, p and %");
      }
    }
    parts.add(new Part(LITERAL, literal.toByteArray()));
    parts.removeIf(part -> part.field() == LITERAL && part.literal().length == 0);
    return new RecordFormat(parts.toArray(Part[]::new), null, RecordDecoder.NONE);
  }

  /** Reads what follows a backslash, and returns where the format goes on. */
  private static int unescape(byte[] text, int from, ByteArrayOutputStream into) {
    int at = from + 1;
    switch (text[from]) {
      case 'n' -> into.write('\n');
      case 'r' -> into.write('\r');
      case 't' -> into.write('\t');
      case 'x' -> {
        int value = 0;
        while (at < Math.min(text.length, from + 3) && HexFormat.isHexDigit(text[at])) {
          value = value << 4 | HexFormat.fromHexDigit(text[at++]);
        }
        if (at == from + 1) {
          throw new TypeConversionException("\\x must be followed by hexadecimal digits");
        }
        into.write(value);
      }
      default -> into.write(text[from]);
    }
    return at;
  }

  /** The same for a terminal: control characters in keys, values and headers are escaped. */
  public RecordFormat escapedBy(Printable escapes) {
    return new RecordFormat(parts, escapes, decoder);
  }

  /** The same, but %k and %s print the JSON of a key or value that can be decoded. */
  public RecordFormat decodedBy(RecordDecoder given) {
    return new RecordFormat(parts, printable, given);
  }

  /**
   * Adds the record that a cursor stands on.
   *
   * @param topic empty if it is not known
   * @param partition -1 if it is not known
   */
  public void append(String topic, int partition, RecordCursor record, ByteBuilder out) {
    if (decoder != RecordDecoder.NONE) {
      append(topic, partition, record.record(), out);
      return;
    }
    for (Part part : parts) {
      switch (part.field()) {
        case 'k' -> content(record.array(), record.keyAt(), record.keyLength(), out);
        case 's' -> content(record.array(), record.valueAt(), record.valueLength(), out);
        case 'K' -> out.number(record.keyLength());
        case 'S' -> out.number(record.valueLength());
        case 'R' -> binary(record.valueLength(), out);
        case 'h' -> headers(record.hasHeaders() ? record.headers() : List.of(), out);
        default -> place(part, topic, partition, record.offset(), record.timestamp(), out);
      }
    }
  }

  /** The same for a record that was kept. */
  public void append(String topic, int partition, Record record, ByteBuilder out) {
    for (Part part : parts) {
      switch (part.field()) {
        case 'k' ->
            record
                .key()
                .ifPresent(
                    key -> content(decoded(RecordDecoder.Part.KEY, topic, key, record), out));
        case 's' ->
            record
                .value()
                .ifPresent(
                    value -> content(decoded(RecordDecoder.Part.VALUE, topic, value, record), out));
        case 'K' -> out.number(length(record.key()));
        case 'S' -> out.number(length(record.value()));
        case 'R' -> binary(length(record.value()), out);
        case 'h' -> headers(record.headers(), out);
        default -> place(part, topic, partition, record.offset(), record.timestamp(), out);
      }
    }
  }

  private Bytes decoded(RecordDecoder.Part part, String topic, Bytes data, Record record) {
    return decoder
        .translate(part, topic, data, record.headers())
        .json()
        .map(Bytes::ofUtf8)
        .orElse(data);
  }

  private void place(
      Part part, String topic, int partition, long offset, long timestampMs, ByteBuilder out) {
    switch (part.field()) {
      case 'o' -> out.number(offset);
      case 'T' -> out.number(timestampMs);
      case 't' -> content(Bytes.ofUtf8(topic), out);
      case 'p' -> out.number(partition);
      default -> out.add(part.literal());
    }
  }

  private void headers(List<RecordHeader> headers, ByteBuilder out) {
    for (int i = 0; i < headers.size(); i++) {
      if (i > 0) {
        out.add(',');
      }
      content(headers.get(i).key(), out);
      out.add('=');
      headers.get(i).value().ifPresentOrElse(value -> content(value, out), () -> out.add(NULL));
    }
  }

  private static int length(Optional<Bytes> bytes) {
    return bytes.map(Bytes::length).orElse(-1);
  }

  private void binary(int number, ByteBuilder out) {
    content(ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), 0, Integer.BYTES, out);
  }

  private void content(Bytes bytes, ByteBuilder out) {
    content(bytes.toArray(), 0, bytes.length(), out);
  }

  private void content(byte[] array, int at, int length, ByteBuilder out) {
    if (length <= 0) {
      return;
    }
    if (printable == null) {
      out.add(array, at, length);
    } else {
      out.add(printable.text(new String(array, at, length, UTF_8)).getBytes(UTF_8));
    }
  }
}
