package org.logdiff.cli.output.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;

/**
 * Encodes a field only once while its value stays the same, as the remedy of a loss's findings
 * does.
 */
final class RepeatedValue extends JsonSerializer<Object> {
  /** The last value of one field in one document. */
  private static final class Last {
    Object value;
    int level;
    SerializedString encoded;
  }

  @Override
  public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    // Only JsonDocument gives its writer. A tree, for example, could not take encoded text.
    if (!(provider.getAttribute(ObjectWriter.class) instanceof ObjectWriter writer)) {
      provider.defaultSerializeValue(value, out);
      return;
    }
    Last last = lastIn(provider);
    int level = levelOf(out.getOutputContext());
    if (level != last.level || !value.equals(last.value)) {
      last.value = value;
      last.level = level;
      last.encoded = null;
      provider.defaultSerializeValue(value, out);
      return;
    }
    if (last.encoded == null) {
      last.encoded =
          new SerializedString(
              writer.writeValueAsString(value).replace("\n", JsonDocument.lineBreak(level)));
    }
    out.writeRawValue(last.encoded);
  }

  private Last lastIn(SerializerProvider provider) {
    if (provider.getAttribute(this) == null) {
      provider.setAttribute(this, new Last());
    }
    return (Last) provider.getAttribute(this);
  }

  /** Arrays are not indented. */
  private static int levelOf(JsonStreamContext context) {
    return context == null ? 0 : (context.inObject() ? 1 : 0) + levelOf(context.getParent());
  }
}
