package org.logdiff.analysis.advice.repair;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;

/**
 * The id of a control row. It looks like any other id, and carries the right answer in its check
 * digits, so a table can be checked on any host and against any later comparison.
 *
 * @param group stands for the rows that this control tests: those of one topic with one form of key
 */
public record ControlId(int keyHash, int group, boolean isLive) {
  public static final Pattern ANY_ID = Pattern.compile("k[0-9a-f]{20}");

  public static int groupOf(String topic, String formOfKey) {
    return (topic + " " + formOfKey).hashCode() & 0xffff;
  }

  public static int hashOf(String topic, Bytes key) {
    return (int) SavedIndex.hash(SavedIndex.name(topic, key)).low();
  }

  public static Optional<ControlId> parse(String id) {
    if (!ANY_ID.matcher(id).matches()) {
      return Optional.empty();
    }
    int keyHash = HexFormat.fromHexDigits(id, 1, 9);
    int group = (HexFormat.fromHexDigits(id, 9, 13) ^ keyHash) & 0xffff;
    return Stream.of(true, false)
        .map(isLive -> new ControlId(keyHash, group, isLive))
        .filter(each -> each.text().equals(id))
        .findFirst();
  }

  public String text() {
    String start = "k%08x%04x".formatted(keyHash, (group ^ keyHash) & 0xffff);
    return start
        + DisputedKey.idOf(start, isLive ? 1 : 0, Bytes.ofUtf8("control"))
            .substring(start.length());
  }
}
