package org.logdiff.analysis.evidence.replica.slim;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.logdiff.format.privacy.Shown;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Writes and reads the JSON of a slim copy: its {@link SlimManifest} and the {@link Stored}
 * results.
 */
public final class SlimJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(Visibility.NONE))
          .addModule(
              new SimpleModule()
                  .addSerializer(String.class, new TextWriter())
                  .addSerializer(Path.class, ToStringSerializer.instance)
                  .addDeserializer(Path.class, new PathReader()))
          .build();

  private SlimJson() {}

  /**
   * @param words changes every text before it is written
   */
  public static byte[] write(Object value, UnaryOperator<String> words) throws IOException {
    return MAPPER
        .writer()
        .withAttribute(Wording.class, new Wording(words))
        .writeValueAsBytes(value);
  }

  private record Wording(UnaryOperator<String> words) {}

  private static final class TextWriter extends ValueSerializer<String> {
    @Override
    public void serialize(String text, JsonGenerator out, SerializationContext provider) {
      out.writeString(
          provider.getAttribute(Wording.class) instanceof Wording own
              ? own.words.apply(text)
              : text);
    }
  }

  /** Changes each text, which is given with the name of its field. */
  static byte[] rewritten(byte[] json, BinaryOperator<String> change) throws IOException {
    return MAPPER.writeValueAsBytes(rewritten("", MAPPER.readTree(json), change));
  }

  private static JsonNode rewritten(String field, JsonNode node, BinaryOperator<String> change) {
    if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, rewritten(field, array.get(i), change));
      }
    }
    node.properties()
        .forEach(each -> each.setValue(rewritten(each.getKey(), each.getValue(), change)));
    return node.isString() ? StringNode.valueOf(change.apply(field, node.stringValue(null))) : node;
  }

  /** Paths below one directory are read as paths below another. */
  record Move(Path from, Path to) {
    Path of(Path path) {
      return path.startsWith(from) ? to.resolve(from.relativize(path)) : path;
    }
  }

  /**
   * @param mapping throws an unchecked exception for a missing field or an unknown name
   * @param move null to leave paths as they are
   */
  static <S, T> T read(byte[] json, Class<S> type, Function<S, T> mapping, Move move)
      throws IOException {
    String why = "null";
    try {
      S read = MAPPER.readerFor(type).withAttribute(Move.class, move).readValue(json);
      if (read != null) {
        return mapping.apply(read);
      }
    } catch (JacksonException e) {
      why = Shown.foreign(e.getOriginalMessage());
    } catch (NullPointerException e) {
      why = "a field is missing";
    } catch (IllegalArgumentException e) {
      why = Shown.foreign(String.valueOf(e.getMessage()));
    }
    // The file has the right hash, so it is not damaged. Another version of logdiff has written it.
    throw new IOException(
        "this slim copy holds JSON that cannot be read here ("
            + why
            + "); read it with the logdiff that has collected it");
  }

  private static final class PathReader extends ValueDeserializer<Path> {
    @Override
    public Path deserialize(JsonParser in, DeserializationContext context) {
      Path path = Path.of(in.getString());
      return context.getAttribute(Move.class) instanceof Move move ? move.of(path) : path;
    }
  }
}
