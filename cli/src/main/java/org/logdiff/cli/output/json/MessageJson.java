package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.format.Damage;
import org.logdiff.format.internal.UnknownTaggedField;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;

/**
 * What a key or a value of an internal topic says.
 *
 * @param name of the message; null for a kind that is not known
 * @param kind the number by which its topic names it; null where it has none
 * @param version null if it could not be read
 * @param data its fields by Kafka's names; null if it was not read at all
 * @param trouble what could not be read, and why; null if nothing
 */
public record MessageJson(
    String name, Integer kind, Integer version, Map<String, Object> data, String trouble) {

  /** A field that may hold a secret, or data of users, and is not shown. */
  record Hidden(boolean hidden) {}

  /**
   * Bytes.
   *
   * @param base64 if shown
   * @param message what they say, if that is known
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record RawJson(
      @JsonInclude(JsonInclude.Include.ALWAYS) int size, String base64, MessageJson message) {}

  /** A tagged field of a later release. */
  record TaggedJson(long tag, String base64) {
    static TaggedJson of(UnknownTaggedField field) {
      return new TaggedJson(
          /* tag= */ Integer.toUnsignedLong(field.tag()),
          /* base64= */ Base64.getEncoder().encodeToString(field.value().toArray()));
    }
  }

  public static MessageJson of(MessageReading reading, boolean showsPrivate) {
    return switch (reading) {
      case MessageReading.Read read ->
          new MessageJson(
              read.name(),
              /* kind= */ read.type().isPresent() ? read.type().getAsInt() : null,
              read.version(),
              /* data= */ fields(read.fields(), showsPrivate),
              /* trouble= */ read.damage().map(damage -> "damaged: " + damage).orElse(null));
      case MessageReading.UnknownType unknown ->
          new MessageJson(
              /* name= */ null,
              /* kind= */ unknown.type(),
              /* version= */ unknown.version().isPresent() ? unknown.version().getAsInt() : null,
              /* data= */ null,
              /* trouble= */ "a kind that Kafka 4.4 does not know");
      case MessageReading.UnknownVersion unknown ->
          new MessageJson(
              unknown.name(),
              /* kind= */ unknown.type().isPresent() ? unknown.type().getAsInt() : null,
              unknown.version(),
              /* data= */ null,
              /* trouble= */ "a version that Kafka 4.4 does not know; the highest is "
                  + unknown.highestKnownVersion());
      case MessageReading.Unreadable(Damage damage) ->
          new MessageJson(
              /* name= */ null,
              /* kind= */ null,
              /* version= */ null,
              /* data= */ null,
              /* trouble= */ "damaged: " + damage);
    };
  }

  private static Map<String, Object> fields(MessageValue.Struct struct, boolean showsPrivate) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (MessageValue.Entry entry : struct.fields()) {
      boolean isHidden =
          entry.isPrivate() && !showsPrivate && !(entry.value() instanceof MessageValue.Null);
      fields.put(entry.name(), isHidden ? new Hidden(true) : value(entry.value(), showsPrivate));
    }
    if (!struct.unknownTaggedFields().isEmpty()) {
      fields.put(
          "unknownTaggedFields",
          struct.unknownTaggedFields().stream().map(TaggedJson::of).toList());
    }
    return fields;
  }

  private static Object value(MessageValue value, boolean showsPrivate) {
    return switch (value) {
      case MessageValue.Whole whole -> whole.value();
      case MessageValue.Named named -> named.name();
      case MessageValue.Real real -> real.value();
      case MessageValue.Flag flag -> flag.value();
      case MessageValue.Text text -> text.value();
      case MessageValue.Id id -> id.value().toString();
      case MessageValue.Raw raw -> raw(raw, showsPrivate);
      case MessageValue.Items items -> {
        List<MessageValue> values = items.values();
        yield values.stream().map(item -> value(item, showsPrivate)).toList();
      }
      case MessageValue.Struct struct -> fields(struct, showsPrivate);
      case MessageValue.Null _ -> null;
    };
  }

  private static RawJson raw(MessageValue.Raw raw, boolean showsPrivate) {
    return new RawJson(
        /* size= */ raw.value().length(),
        /* base64= */ showsPrivate
            ? Base64.getEncoder().encodeToString(raw.value().toArray())
            : null,
        /* message= */ raw.embedded().map(message -> of(message, showsPrivate)).orElse(null));
  }
}
