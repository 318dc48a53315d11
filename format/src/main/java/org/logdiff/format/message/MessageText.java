package org.logdiff.format.message;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.format.Damage;
import org.logdiff.format.internal.UnknownTaggedField;

/**
 * A message on one line, as in {@code OffsetCommitValue 4: offset=7, metadata="x"}. Texts in it are
 * as stored: whoever shows it makes it printable.
 */
public final class MessageText {
  private static final String HIDDEN = "(hidden)";

  /**
   * {@code RecordState}, Kafka 4.4.0. The schemas leave it a number, as which JSON has always had
   * it.
   */
  private static final List<String> DELIVERY_STATES =
      List.of("AVAILABLE", "ACQUIRED", "ACKNOWLEDGED", "ARCHIVING", "ARCHIVED");

  /** {@code MemberState} of consumer and share groups, Kafka 4.4.0; likewise. */
  private static final List<String> MEMBER_STATES =
      List.of("STABLE", "UNREVOKED_PARTITIONS", "UNRELEASED_PARTITIONS");

  private static final Map<String, Map<String, List<String>>> STATE_NAMES =
      Map.of(
          "ShareSnapshotValue",
          Map.of("deliveryState", DELIVERY_STATES),
          "ShareUpdateValue",
          Map.of("deliveryState", DELIVERY_STATES),
          "ShareGroupCurrentMemberAssignmentValue",
          Map.of("state", MEMBER_STATES),
          "ConsumerGroupCurrentMemberAssignmentValue",
          Map.of("state", MEMBER_STATES));

  private final boolean showsPrivate;
  private final Map<String, List<String>> stateNames;

  private MessageText(MessageReading reading, boolean showsPrivate) {
    this.showsPrivate = showsPrivate;
    stateNames =
        reading instanceof MessageReading.Read read
            ? STATE_NAMES.getOrDefault(read.name(), Map.of())
            : Map.of();
  }

  /**
   * @param showsPrivate whether fields that may hold secrets or data of users are shown
   */
  public static String of(MessageReading reading, boolean showsPrivate) {
    return new MessageText(reading, showsPrivate).text(reading);
  }

  private String text(MessageReading reading) {
    return switch (reading) {
      case MessageReading.Read read -> {
        String fields = fields(read.fields());
        yield read.name()
            + " "
            + read.version()
            + (fields.isEmpty() ? "" : ": " + fields)
            + read.damage().map(damage -> "; damaged: " + damage).orElse("");
      }
      case MessageReading.UnknownType unknown ->
          "type "
              + unknown.type()
              + (unknown.version().isPresent() ? " version " + unknown.version().getAsInt() : "")
              + ", which Kafka 4.4 does not know";
      case MessageReading.UnknownVersion unknown ->
          unknown.name()
              + " "
              + unknown.version()
              + ", a version that Kafka 4.4 does not know (up to "
              + unknown.highestKnownVersion()
              + ")";
      case MessageReading.Unreadable(Damage damage) -> "damaged: " + damage;
    };
  }

  private String fields(MessageValue.Struct struct) {
    String known =
        struct.fields().stream()
            .map(entry -> entry.name() + "=" + shown(entry))
            .collect(Collectors.joining(", "));
    String unknown =
        struct.unknownTaggedFields().stream()
            .map(MessageText::unknown)
            .collect(Collectors.joining(", "));
    return known + (known.isEmpty() || unknown.isEmpty() ? "" : ", ") + unknown;
  }

  private static String unknown(UnknownTaggedField field) {
    return field + " of a later release";
  }

  private String shown(MessageValue.Entry entry) {
    List<String> names = stateNames.getOrDefault(entry.name(), List.of());
    if (entry.value() instanceof MessageValue.Whole state
        && state.value() >= 0
        && state.value() < names.size()) {
      return names.get((int) state.value());
    }
    boolean isHidden = entry.isPrivate() && !showsPrivate;
    return isHidden && !(entry.value() instanceof MessageValue.Null) ? HIDDEN : text(entry.value());
  }

  private String text(MessageValue value) {
    return switch (value) {
      case MessageValue.Whole whole -> Long.toString(whole.value());
      case MessageValue.Named named -> named.name();
      case MessageValue.Real real -> Double.toString(real.value());
      case MessageValue.Flag flag -> Boolean.toString(flag.value());
      case MessageValue.Text text ->
          '"' + text.value().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case MessageValue.Id id -> id.value().toString();
      case MessageValue.Raw raw ->
          raw.embedded().map(message -> "(" + text(message) + ")").orElseGet(() -> bytes(raw));
      case MessageValue.Items items -> list(items.values());
      case MessageValue.Struct struct -> "{" + fields(struct) + "}";
      case MessageValue.Null _ -> "null";
    };
  }

  private String list(List<MessageValue> values) {
    return values.stream().map(this::text).collect(Collectors.joining(", ", "[", "]"));
  }

  private String bytes(MessageValue.Raw raw) {
    return showsPrivate
        ? '"' + raw.value().toString().replace("\"", "\\x22") + '"'
        : "(" + raw.value().length() + " bytes)";
  }
}
