package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.assess.UtcTime;
import org.logdiff.analysis.evidence.config.ConfigValue;

/** Sizes, times and settings as they stand in a sentence. */
public final class Figures {
  private static final List<String> BYTE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
  private static final long[] UNIT_MS = {86_400_000, 3_600_000, 60_000, 1_000, 1};
  private static final String[] TIME_UNITS = {"d", "h", "min", "s", "ms"};

  private Figures() {}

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

  public static String count(long number, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
  }

  /** What a segment's age goes by, after "it has". */
  public static String age(long epochMs, boolean isTimestamp) {
    return (isTimestamp ? "a timestamp of " : "no timestamp, and a file time of ")
        + UtcTime.of(epochMs);
  }

  /** As in {@code 23 h 59 min}: the two largest units that count, rounded down. */
  public static String duration(long ms) {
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
    return words.isEmpty() ? "0 ms" : String.join(" ", words);
  }

  /** As in {@code segment.ms (7 d, assumed)}: a default is never stated as a fact. */
  public static String setting(ConfigValue value) {
    String name = value.key().kafkaName();
    String shown = value.text();
    if (name.endsWith(".ms") && value.asLong() >= 0) {
      shown = duration(value.asLong());
    } else if ((name.endsWith(".bytes") || name.endsWith(".size")) && value.asLong() >= 0) {
      shown = bytes(value.asLong());
    }
    return name + " (" + shown + (value.isKnown() ? ")" : ", assumed)");
  }

  /** A time plus a duration that may mean "for ever"; empty then. */
  public static OptionalLong after(long timeMs, long durationMs) {
    long sum = timeMs + durationMs;
    return sum < timeMs || sum > Long.MAX_VALUE / 2 ? OptionalLong.empty() : OptionalLong.of(sum);
  }
}
