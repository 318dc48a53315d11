package org.logdiff.analysis.evidence.replica.slim;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.logdiff.format.privacy.Shown;

/**
 * Writes and reads the JSON of a slim copy: its {@link SlimManifest} and the {@link Stored}
 * results.
 */
public final class SlimJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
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

  private static final class TextWriter extends JsonSerializer<String> {
    @Override
    public void serialize(String text, JsonGenerator out, SerializerProvider provider)
        throws IOException {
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
    return node.isTextual() ? TextNode.valueOf(change.apply(field, node.textValue())) : node;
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
    } catch (JsonProcessingException e) {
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

  private static final class PathReader extends JsonDeserializer<Path> {
    @Override
    public Path deserialize(JsonParser in, DeserializationContext context) throws IOException {
      Path path = Path.of(in.getText());
      return context.getAttribute(Move.class) instanceof Move move ? move.of(path) : path;
    }
  }
}
