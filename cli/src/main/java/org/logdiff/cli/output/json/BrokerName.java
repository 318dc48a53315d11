package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Collection;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;

/**
 * Marks a field that holds a broker's name, or a list of such names. {@link JsonDocument} writes
 * the stored name, such as {@code kafka2}, on which users' scripts rely. Sentences keep the name
 * that the text report has, such as {@code broker 2}.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonSerialize(using = BrokerName.AsStored.class)
public @interface BrokerName {
  /** Writes a name, or each name of a list, as the stored name. */
  final class AsStored extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializationContext provider) {
      if (value instanceof Collection<?> several) {
        out.writeStartArray();
        for (Object each : several) {
          serialize(each, out, provider);
        }
        out.writeEndArray();
      } else {
        // A document that is turned into a tree, and not written, has no names.
        Object names = provider.getAttribute(BrokerNames.class);
        out.writeString(
            names instanceof BrokerNames known ? known.stored((String) value) : (String) value);
      }
    }
  }
}
