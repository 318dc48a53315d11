package org.logdiff.cli.key.cause;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.format.Bytes;

/**
 * Where another serialization of a key differs from the stored one.
 *
 * @param otherName what the other bytes are, as in {@code tombstone}
 */
public record ByteDifference(Bytes stored, String otherName, Bytes other) {
  private static final int LABEL_COLUMNS = 11;
  private static final int COLUMNS = 57;
  private static final String CUT = "...";

  /** Counted from 0. */
  public int firstPosition() {
    return Arrays.mismatch(stored.toArray(), other.toArray());
  }

  /** Both keys around the first difference, as text or else in hex, and a mark below it. */
  public List<String> lines() {
    int width = isText(stored) && isText(other) ? 1 : 3;
    int most = COLUMNS / width;
    int from =
        Math.max(stored.length(), other.length()) <= most
            ? 0
            : Math.max(0, firstPosition() - most / 3);
    String before = from == 0 ? "" : CUT;
    return List.of(
        label("value") + before + part(stored, from, most, width),
        label(otherName) + before + part(other, from, most, width),
        " ".repeat(LABEL_COLUMNS + before.length() + width * (firstPosition() - from))
            + "^ byte "
            + firstPosition());
  }

  private static String label(String name) {
    return name + " ".repeat(LABEL_COLUMNS - name.length());
  }

  private static String part(Bytes key, int from, int most, int width) {
    int to = Math.min(key.length(), from + most);
    StringBuilder text = new StringBuilder();
    for (int i = from; i < to; i++) {
      text.append(
          width == 1 ? Character.toString(key.at(i)) : HexFormat.of().toHexDigits(key.at(i)) + " ");
    }
    return text + (to < key.length() ? CUT : "");
  }

  private static boolean isText(Bytes key) {
    return IntStream.range(0, key.length()).allMatch(i -> key.at(i) >= ' ' && key.at(i) <= '~');
  }
}
