package org.logdiff.cli.output.decode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Collects the JSON of one key or value, within {@link DecodingLimits}. */
public final class JsonOutput {
  private static final JsonFactory FACTORY = new JsonFactory();

  private final StringWriter text = new StringWriter();
  private final JsonGenerator generator;
  private final long mostChars;

  JsonOutput(int payloadBytes) throws IOException {
    generator = FACTORY.createGenerator(text);
    mostChars = DecodingLimits.jsonChars(payloadBytes);
  }

  /** The generator for one more value. */
  JsonGenerator next() throws UndecodableException {
    if (generator.getOutputContext().getNestingDepth() > DecodingLimits.DEPTH) {
      throw new UndecodableException(
          "it is nested more than " + DecodingLimits.DEPTH + " levels deep");
    }
    if (text.getBuffer().length() > mostChars) {
      throw new UndecodableException("its JSON would be longer than " + mostChars + " characters");
    }
    return generator;
  }

  String finish() throws IOException {
    generator.close();
    return text.toString();
  }

  /**
   * One whole JSON text without its white space; empty for anything else. Numbers keep their
   * digits, and repeated names are kept.
   */
  public static Optional<String> compact(String json) {
    try (JsonParser parser = FACTORY.createParser(json)) {
      JsonOutput out = new JsonOutput(json.length());
      do {
        JsonToken token = parser.nextToken();
        if (token == null) {
          return Optional.empty();
        } else if (token.isNumeric()) {
          out.next().writeNumber(parser.getText());
        } else {
          out.next().copyCurrentEvent(parser);
        }
      } while (!parser.getParsingContext().inRoot());
      return parser.nextToken() == null ? Optional.of(out.finish()) : Optional.empty();
    } catch (IOException | UndecodableException e) {
      return Optional.empty();
    }
  }

  /** The content of a JSON text that is one string; empty for other JSON. */
  public static Optional<String> string(String json) {
    if (!json.startsWith("\"")) {
      return Optional.empty();
    }
    try (JsonParser parser = FACTORY.createParser(json)) {
      return Optional.ofNullable(parser.nextTextValue());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The same JSON in ASCII. Other characters can only be in strings, where they may be escaped. */
  public static String ascii(String json) {
    StringBuilder escaped = new StringBuilder(json.length());
    for (int i = 0; i < json.length(); i++) {
      char c = json.charAt(i);
      if (c < 0x7f) {
        escaped.append(c);
      } else {
        escaped.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5);
      }
    }
    return escaped.toString();
  }

  /** Empty if the bytes are not well-formed UTF-8. */
  static Optional<String> utf8(ByteBuffer bytes) {
    try {
      return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
