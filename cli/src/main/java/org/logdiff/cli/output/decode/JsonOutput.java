package org.logdiff.cli.output.decode;

import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Collects the JSON of one key or value, within {@link DecodingLimits}. */
public final class JsonOutput {
  private static final JsonFactory FACTORY = new JsonFactory();

  private final StringWriter text = new StringWriter();
  private final JsonGenerator generator;
  private final long mostChars;

  JsonOutput(int payloadBytes) {
    generator = FACTORY.createGenerator(ObjectWriteContext.empty(), text);
    mostChars = DecodingLimits.jsonChars(payloadBytes);
  }

  /** The generator for one more value. */
  JsonGenerator next() throws UndecodableException {
    if (generator.streamWriteContext().getNestingDepth() > DecodingLimits.DEPTH) {
      throw new UndecodableException(
          "it is nested more than " + DecodingLimits.DEPTH + " levels deep");
    }
    if (text.getBuffer().length() > mostChars) {
      throw new UndecodableException("its JSON would be longer than " + mostChars + " characters");
    }
    return generator;
  }

  String finish() {
    generator.close();
    return text.toString();
  }

  /**
   * One whole JSON text without its white space; empty for anything else. Numbers keep their
   * digits, and repeated names are kept.
   */
  public static Optional<String> compact(String json) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
      JsonOutput out = new JsonOutput(json.length());
      do {
        JsonToken token = parser.nextToken();
        if (token == null) {
          return Optional.empty();
        } else if (token.isNumeric()) {
          out.next().writeNumber(parser.getString());
        } else {
          out.next().copyCurrentEvent(parser);
        }
      } while (!parser.streamReadContext().inRoot());
      return parser.nextToken() == null ? Optional.of(out.finish()) : Optional.empty();
    } catch (JacksonException | UndecodableException e) {
      return Optional.empty();
    }
  }

  /** The content of a JSON text that is one string; empty for other JSON. */
  public static Optional<String> string(String json) {
    if (!json.startsWith("\"")) {
      return Optional.empty();
    }
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
      return Optional.ofNullable(parser.nextStringValue());
    } catch (JacksonException e) {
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
