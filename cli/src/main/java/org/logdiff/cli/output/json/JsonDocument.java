package org.logdiff.cli.output.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.console.Utf8Writer;

/** How a document is written. All ASCII, the rest escaped, so that it is safe to look at. */
public final class JsonDocument {
  private static final JsonMapper MAPPER = newMapper();
  private static final ObjectWriter WRITER =
      MAPPER.writer(new DefaultPrettyPrinter().withObjectIndenter(new Indentation()));

  private JsonDocument() {}

  /**
   * @param names gives the stored names for the fields that are marked with {@link BrokerName}
   */
  public static void write(Object document, BrokerNames names, Writer out) throws IOException {
    ObjectWriter ofParts = WRITER.withAttribute(BrokerNames.class, names);
    ObjectWriter writer = ofParts.withAttribute(ObjectWriter.class, ofParts);
    if (out instanceof Utf8Writer ascii) {
      writer.writeValue(ascii.bytes(), document);
    } else {
      writer.writeValue(out, document);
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

  private static JsonMapper newMapper() {
    JsonMapper mapper =
        JsonMapper.builder()
            .addModule(new SimpleModule().addSerializer(Path.class, ToStringSerializer.instance))
            .addMixIn(ReplicaSummary.class, NamedReplica.class)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .build();
    mapper.getFactory().setCharacterEscapes(new EscapeDelete());
    return mapper;
  }

  /** Two blanks for each level. A third of a large document is these, so they are encoded once. */
  private static final class Indentation implements DefaultPrettyPrinter.Indenter {
    private final List<SerializedString> levels =
        IntStream.range(0, 16).mapToObj(level -> new SerializedString(lineBreak(level))).toList();

    @Override
    public void writeIndentation(JsonGenerator out, int level) throws IOException {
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
