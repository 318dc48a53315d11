package org.logdiff.cli.output.json;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/**
 * Encodes a field only once while its value stays the same, as the remedy of a loss's findings
 * does.
 */
final class RepeatedValue extends ValueSerializer<Object> {
  /** The last value of one field in one document. */
  private static final class Last {
    Object value;
    int level;
    SerializedString encoded;
  }

  @Override
  public void serialize(Object value, JsonGenerator out, SerializationContext provider) {
    // Only JsonDocument gives its writer. A tree, for example, could not take encoded text.
    if (!(provider.getAttribute(ObjectWriter.class) instanceof ObjectWriter writer)) {
      provider.writeValue(out, value);
      return;
    }
    Last last = lastIn(provider);
    int level = levelOf(out.streamWriteContext());
    if (level != last.level || !value.equals(last.value)) {
      last.value = value;
      last.level = level;
      last.encoded = null;
      provider.writeValue(out, value);
      return;
    }
    if (last.encoded == null) {
      last.encoded =
          new SerializedString(
              writer.writeValueAsString(value).replace("\n", JsonDocument.lineBreak(level)));
    }
    out.writeRawValue(last.encoded);
  }

  private Last lastIn(SerializationContext provider) {
    if (provider.getAttribute(this) == null) {
      provider.setAttribute(this, new Last());
    }
    return (Last) provider.getAttribute(this);
  }

  /** Arrays are not indented. */
  private static int levelOf(TokenStreamContext context) {
    return context == null ? 0 : (context.inObject() ? 1 : 0) + levelOf(context.getParent());
  }
}
