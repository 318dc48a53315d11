package org.logdiff.cli.output.json;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.logdiff.analysis.report.OffsetRange;

/** How single values are written. */
public final class Names {
  private Names() {}

  /** A constant in lower case; no constant of the report has two words. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** A constant of several words, in lower case with hyphens. */
  public static String hyphenated(Enum<?> constant) {
    return of(constant).replace('_', '-');
  }

  /** Returns the value, or null if there is none. */
  public static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }

  /** {@code [first, last]}, both inclusive; null for null. */
  public static List<Long> of(OffsetRange offsets) {
    return offsets == null ? null : List.of(offsets.first(), offsets.last());
  }
}
