package org.logdiff.cli.compare;

import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.cli.option.MemorySize;
import org.logdiff.live.state.StateSchedule;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** How much one comparison with a state file takes, and for how long a verdict counts. */
public final class ScheduleOptions {
  private static final long DAY_MS = 86_400_000;

  @Option(
      names = "--budget",
      paramLabel = "SIZE",
      converter = Budget.class,
      description =
          "With --state: compare at most SIZE of replicas, such as 200G. Partitions that had an outage come first, then those compared longest ago.")
  private Long budgetBytes;

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      converter = Age.class,
      description =
          "With --state: exit with status 3 while a partition has no verdict newer than TIME, such as 36h. Default: 7d.")
  private Long maxAgeMs;

  /**
   * @throws ParameterException if one of them is given without a state file
   */
  public StateSchedule.Limits given(CommandLine command, boolean hasState) {
    if (!hasState && (budgetBytes != null || maxAgeMs != null)) {
      throw new ParameterException(
          command,
          (budgetBytes != null ? "--budget" : "--max-age")
              + " needs --state FILE, which remembers when each partition was compared");
    }
    return new StateSchedule.Limits(
        budgetBytes == null ? OptionalLong.empty() : OptionalLong.of(budgetBytes),
        maxAgeMs == null ? StateSchedule.Limits.DEFAULT_MAX_AGE_MS : maxAgeMs);
  }

  /** A number of bytes, as in {@code 200G}. */
  static final class Budget implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      long bytes = MemorySize.bytes(text);
      if (bytes == 0) {
        throw new TypeConversionException("a budget of 0 would compare nothing");
      }
      return bytes;
    }
  }

  /** A length of time in milliseconds, from a number with a unit. */
  public static final class Age implements ITypeConverter<Long> {
    private static final Pattern AGE = Pattern.compile("([0-9]{1,9})([smhdw])");
    private static final Map<String, Long> UNITS_MS =
        Map.of("s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", DAY_MS, "w", 7 * DAY_MS);

    @Override
    public Long convert(String text) {
      Matcher age = AGE.matcher(text.toLowerCase(Locale.ROOT));
      if (!age.matches()) {
        throw new TypeConversionException(
            "'" + text + "' is not a length of time such as 90s, 30m, 36h, 7d or 2w");
      }
      return Long.parseLong(age.group(1)) * UNITS_MS.get(age.group(2));
    }
  }
}
