package org.logdiff.cli.inspect;

import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.key.DecodedKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.output.key.ListingDigest;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageText;
import org.logdiff.format.message.RecordReading;

/** A record's key and value for one line of a table, as far as the user has asked to see them. */
public final class RecordCells {
  private static final String GAP = "  ";

  /** A message's kind, version and fields. Beside a key, the fields say more than the kind. */
  private static final Pattern VERSION =
      Pattern.compile("^(\\w+?)(?:Value|Record)? \\d+: (.*)", Pattern.DOTALL);

  private final InspectionStyle style;
  private final ShownBytes bytes;

  public RecordCells(InspectionStyle style, ShownBytes bytes) {
    this.style = style;
    this.bytes = bytes;
  }

  /** Empty in an internal topic whose records have no keys. */
  public String key(Item.LogRecord item) {
    Optional<DecodedKey> decoded = item.reading().flatMap(DecodedKey::of);
    if (decoded.isPresent()) {
      return decoded.get().text();
    }
    return item.record()
        .key()
        .map(key ->
            style.showsKeys()
                ? bytes.shown(key, style.decoder().key(item))
                : ListingDigest.tagOf(key))
        .orElse(item.reading().isPresent() ? "" : "null");
  }

  /** The value of a record of an internal topic. */
  public static String textOf(MessageReading message, boolean showsValues, boolean hasKey) {
    return VERSION
        .matcher(MessageText.of(message, showsValues))
        .replaceFirst(hasKey ? "$2 ($1)" : "$1: $2");
  }

  public String value(Item.LogRecord item) {
    String value = withoutHeaders(item);
    if (!style.showsValues()) {
      return value;
    }
    StringBuilder text = new StringBuilder(value);
    for (RecordHeader header : item.record().headers()) {
      text.append(GAP)
          .append(bytes.shown(header.key()))
          .append('=')
          .append(header.value().map(bytes::shown).orElse("null"));
    }
    return text.toString();
  }

  private String withoutHeaders(Item.LogRecord item) {
    Record record = item.record();
    if (record.value().isEmpty()) {
      return (item.kind() == RecordKind.TOMBSTONE ? "tombstone" : "null")
          + item.reading().flatMap(DecodedKey::of).map(key -> " of " + key.kind()).orElse("");
    }
    Optional<MessageReading> message = item.reading().flatMap(RecordReading::value);
    if (message.isPresent()) {
      return bytes.message(textOf(message.get(), style.showsValues(), record.key().isPresent()));
    }
    if (!style.showsValues()) {
      return Figures.count(record.value().get().length(), "byte", "bytes");
    }
    return item.decoded()
        .filter(any -> !style.decodesPlainText())
        .map(bytes::decoded)
        .orElseGet(() -> bytes.shown(record.value().get(), style.decoder().value(item)));
  }
}
