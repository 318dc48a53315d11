package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Notices that a list is sorted. Such a list can be cut short behind its last undisputed key
 * without any sign, so it says nothing about the keys that would follow its last entry.
 */
final class ListOrder {
  /** A line of the owner's, or the footer of psql, sqlcmd or SQL*Plus. */
  private static final Pattern END =
      Pattern.compile("(?i)\"?(END|\\(?\\d+ rows?( affected| selected)?[).]?)[\",;|\\s]*");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,20}");

  private final List<Comparator<String>> orders = new ArrayList<>();
  private String last;

  ListOrder(TextFile file) throws IOException {
    AtomicReference<String> lastLine = new AtomicReference<>("");
    file.readLines((line, number) -> lastLine.set(line.get(0)));
    if (!END.matcher(lastLine.get().strip()).matches()) {
      Stream.of(
              Comparator.<String>naturalOrder(),
              String.CASE_INSENSITIVE_ORDER,
              Comparator.comparing(ListOrder::padded))
          .forEach(order -> orders.addAll(List.of(order, order.reversed())));
    }
  }

  private static String padded(String key) {
    return NUMBER
        .matcher(key)
        .replaceAll(number -> "0".repeat(20 - number.group().length()) + number.group());
  }

  /** Takes the entries that are known as keys, which leaves out a head and half a last line. */
  void add(String entry) {
    if (last != null) {
      orders.removeIf(order -> order.compare(last, entry) > 0);
    }
    last = entry;
  }

  boolean mayBeCutBefore(String key) {
    return last != null && orders.stream().anyMatch(order -> order.compare(last, key) < 0);
  }
}
