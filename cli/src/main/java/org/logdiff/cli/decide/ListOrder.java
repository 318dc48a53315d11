package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says which keys a list may have lost behind its last undisputed key, where a cut leaves no sign.
 * A sorted list may have lost those that would follow its last entry. Any other list is doubted if
 * it ends with a disputed key. A last line that marks the end removes these doubts.
 */
final class ListOrder {
  /** A line of the owner's, or the footer of psql, mysql, sqlcmd or SQL*Plus. */
  private static final Pattern END =
      Pattern.compile(
          "(?i)\"?(END|\\(?\\d+ rows?( affected| selected| in set \\([\\w. ]+)?[).]?)[\",;|\\s]*");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,20}");

  private final List<Comparator<String>> orders = new ArrayList<>();
  private final boolean hasEnd;
  private String last;
  private boolean endsWithDisputedKey;

  ListOrder(TextFile file) throws IOException {
    AtomicReference<String> lastLine = new AtomicReference<>("");
    file.readLines((line, number) -> lastLine.set(line.get(0)));
    hasEnd = isEnd(lastLine.get());
    if (!hasEnd) {
      Stream.of(
              Comparator.<String>naturalOrder(),
              String.CASE_INSENSITIVE_ORDER,
              Comparator.comparing(ListOrder::padded))
          .forEach(order -> orders.addAll(List.of(order, order.reversed())));
    }
  }

  static boolean isEnd(String line) {
    return END.matcher(line.strip()).matches();
  }

  private static String padded(String key) {
    return NUMBER
        .matcher(key)
        .replaceAll(number -> "0".repeat(20 - number.group().length()) + number.group());
  }

  /** Takes the entries that are known as keys, which leaves out a head and half a last line. */
  void add(String entry, boolean isDisputed) {
    endsWithDisputedKey = isDisputed;
    if (last != null) {
      orders.removeIf(order -> order.compare(last, entry) > 0);
    }
    last = entry;
  }

  boolean mayBeCutBefore(String key) {
    if (orders.isEmpty()) {
      return !hasEnd && endsWithDisputedKey;
    }
    return last != null && orders.stream().anyMatch(order -> order.compare(last, key) < 0);
  }
}
