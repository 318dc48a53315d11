package org.logdiff.cli.watch;

import java.time.Duration;
import java.util.OptionalLong;
import org.logdiff.cli.compare.ScheduleOptions;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** How often {@code watch} does what. */
final class TimetableOptions {
  @Option(
      names = "--observe-every",
      paramLabel = "TIME",
      defaultValue = "1m",
      converter = ScheduleOptions.Age.class,
      description = "The time between two observations of the ISRs. Default: 1m.")
  private long observeEveryMs;

  @Option(
      names = "--compare-every",
      paramLabel = "TIME",
      defaultValue = "1d",
      converter = ScheduleOptions.Age.class,
      description =
          "The time between two scheduled comparisons, each of which may spend the budget. Default: 1d.")
  private long compareEveryMs;

  @Option(
      names = "--compare-at",
      paramLabel = "HH:MM",
      description =
          "The time of day of the scheduled comparison, in UTC. The very first one begins at once.")
  private String timeOfDay;

  @Option(
      names = "--stall-limit",
      paramLabel = "TIME",
      defaultValue = "30m",
      converter = ScheduleOptions.Age.class,
      description =
          "End a comparison that reports no progress for this long, and try it again later. Default: 30m.")
  private long stallLimitMs;

  /**
   * @throws ParameterException if a time is 0, or the time of day is none
   */
  Timetable given(CommandLine command) {
    if (observeEveryMs == 0 || compareEveryMs == 0 || stallLimitMs == 0) {
      throw new ParameterException(
          command, "--observe-every, --compare-every and --stall-limit must be at least 1s");
    }
    if (timeOfDay == null) {
      return new Timetable(observeEveryMs, compareEveryMs, OptionalLong.empty(), stallLimitMs);
    }
    if (!timeOfDay.matches("([01]?[0-9]|2[0-3]):[0-5][0-9]")) {
      throw new ParameterException(
          command, "--compare-at: '" + timeOfDay + "' is not a time of day such as 01:30");
    }
    String[] parts = timeOfDay.split(":", 2);
    Duration sinceMidnight =
        Duration.ofHours(Long.parseLong(parts[0])).plusMinutes(Long.parseLong(parts[1]));
    return new Timetable(
        observeEveryMs, compareEveryMs, OptionalLong.of(sinceMidnight.toMillis()), stallLimitMs);
  }
}
