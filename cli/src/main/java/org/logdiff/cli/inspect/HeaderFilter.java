package org.logdiff.cli.inspect;

import java.util.Optional;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/**
 * Finds the records that have a header.
 *
 * @param value empty for any value, null included
 */
public record HeaderFilter(Bytes name, Optional<KeyFilter> value) implements RecordFilter {
  /**
   * Reads {@code NAME} or {@code NAME=VALUE}. The value is typed like a key: text, {@code 0x} and
   * hex digits, or {@code /REGEX/}.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static HeaderFilter parse(String typed) {
    String[] parts = typed.split("=", 2);
    if (parts[0].isEmpty()) {
      throw new IllegalArgumentException(
          "'" + typed + "' names no header; give NAME or NAME=VALUE");
    }
    return new HeaderFilter(
        Bytes.ofUtf8(parts[0]),
        parts.length == 1
            ? Optional.empty()
            : Optional.of(KeyArgument.parse(parts[1], Optional.empty())));
  }

  @Override
  public boolean matches(String topic, RecordCursor record) {
    return record.hasHeaders()
        && record.headers().stream()
            .anyMatch(header -> header.key().equals(name) && isWanted(header.value()));
  }

  private boolean isWanted(Optional<Bytes> found) {
    return value.isEmpty()
        || (found.isPresent()
            && value.get().matches(found.get().toArray(), 0, found.get().length()));
  }
}
