package org.logdiff.analysis.evidence.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Counts, sizes and durations as they stand in a sentence. */
public final class Figures {
  private static final List<String> BYTE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
  private static final long[] UNIT_MS = {86_400_000, 3_600_000, 60_000, 1_000};
  private static final String[] TIME_UNITS = {"d", "h", "min", "s"};

  private Figures() {}

  /** As in {@code 1200} and {@code 18,420}: four digits can be read without a comma. */
  public static String number(long number) {
    if (number < 10_000) {
      return Long.toString(number);
    }
    StringBuilder digits = new StringBuilder().append(number);
    for (int at = digits.length() - 3; at > 0; at -= 3) {
      digits.insert(at, ',');
    }
    return digits.toString();
  }

  /** For a noun whose plural ends in a plain s. */
  public static String count(long number, String noun) {
    return count(number, noun, noun + "s");
  }

  public static String count(long number, String one, String many) {
    return number(number) + " " + (number == 1 ? one : many);
  }

  /** As in {@code 3.8 KiB}: powers of 1024, as du and df count. */
  public static String bytes(long bytes) {
    if (bytes < 1024) {
      return bytes + " B";
    }
    int unit = 0;
    double value = bytes / 1024.0;
    for (; value >= 999.95; unit++) {
      value /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", value, BYTE_UNITS.get(unit));
  }

  /** As in {@code 250 ms}, {@code 1.5 s}, {@code 23 h 59 min} and {@code 7 d}, rounded down. */
  public static String duration(long ms) {
    if (ms < 1000) {
      return ms == 0 ? "0 s" : ms + " ms";
    }
    long tenths = ms % 1000 / 100;
    if (ms < 10_000 && tenths > 0) {
      return ms / 1000 + "." + tenths + " s";
    }
    List<String> words = new ArrayList<>();
    long rest = ms;
    for (int unit = 0; unit < UNIT_MS.length && words.size() < 2; unit++) {
      long count = rest / UNIT_MS[unit];
      rest %= UNIT_MS[unit];
      if (count > 0) {
        words.add(count + " " + TIME_UNITS[unit]);
      } else if (!words.isEmpty()) {
        break;
      }
    }
    return String.join(" ", words);
  }
}
