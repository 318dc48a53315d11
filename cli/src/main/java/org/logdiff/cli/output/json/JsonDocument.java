package org.logdiff.cli.output.json;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.console.Utf8Writer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** How a document is written. All ASCII, the rest escaped, so that it is safe to look at. */
public final class JsonDocument {
  private static final JsonMapper MAPPER =
      asciiMapper()
          .addModule(new SimpleModule().addSerializer(Path.class, ToStringSerializer.instance))
          .addMixIn(ReplicaSummary.class, NamedReplica.class)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();
  private static final ObjectWriter WRITER =
      MAPPER.writer().with(new DefaultPrettyPrinter().withObjectIndenter(new Indentation()));

  private JsonDocument() {}

  /**
   * @param names gives the stored names for the fields that are marked with {@link BrokerName}
   */
  public static void write(Object document, BrokerNames names, Writer out) throws IOException {
    ObjectWriter ofParts = WRITER.withAttribute(BrokerNames.class, names);
    ObjectWriter writer = ofParts.withAttribute(ObjectWriter.class, ofParts);
    try {
      if (out instanceof Utf8Writer ascii) {
        writer.writeValue(ascii.bytes(), document);
      } else {
        writer.writeValue(out, document);
      }
    } catch (JacksonException e) {
      // Jackson wraps a failed write once for each value that it was in.
      throw Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .filter(IOException.class::isInstance)
          .map(IOException.class::cast)
          .findFirst()
          .orElseThrow(() -> e);
    }
    out.write('\n');
  }

  /** As {@link #write}, on one line. */
  public static void writeLine(Object document, BrokerNames names, Writer out) throws IOException {
    out.write(MAPPER.writer().withAttribute(BrokerNames.class, names).writeValueAsString(document));
    out.write('\n');
  }

  static String lineBreak(int level) {
    return "\n" + "  ".repeat(level);
  }

  /** Escapes all but printable ASCII, and keeps the order in which a record has its fields. */
  public static JsonMapper.Builder asciiMapper() {
    return JsonMapper.builder(
            JsonFactory.builderWithJackson2Defaults()
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .characterEscapes(new EscapeDelete())
                .build())
        .configureForJackson2();
  }

  /** Two blanks for each level. A third of a large document is these, so they are encoded once. */
  private static final class Indentation implements DefaultPrettyPrinter.Indenter {
    private final List<SerializedString> levels =
        IntStream.range(0, 16).mapToObj(level -> new SerializedString(lineBreak(level))).toList();

    @Override
    public void writeIndentation(JsonGenerator out, int level) {
      out.writeRaw(
          level < levels.size() ? levels.get(level) : new SerializedString(lineBreak(level)));
    }

    @Override
    public boolean isInline() {
      return false;
    }
  }

  /** Marks the name in a record of the analysis, which knows nothing of JSON. */
  private interface NamedReplica {
    @BrokerName
    String name();
  }
}
