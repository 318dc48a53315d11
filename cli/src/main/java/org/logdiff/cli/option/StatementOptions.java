package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.config.OperatorStatement.Outage;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** What the operator knows of the cluster's past: the same for every command that compares. */
public final class StatementOptions {
  private static final String NOBODY = "none";

  @Option(
      names = "--no-unclean-election",
      description =
          "State that there was no unclean leader election, and that no leader lost data.")
  private boolean hadNoUncleanElection;

  @Option(
      names = "--away",
      paramLabel = "BROKER",
      split = ",",
      description =
          "State all brokers that were out of the ISR for delete.retention.ms or longer, or"
              + " that fetched a replica from scratch. Use node ids or names, with times if known:"
              + " 2, 2=2026-11-30T21:00Z..2026-12-02T08:00Z, or none. May be repeated.")
  private List<String> away = new ArrayList<>();

  /**
   * What was stated.
   *
   * @throws ParameterException if a value of {@code --away} cannot be read
   */
  public OperatorStatement given(CommandLine command) {
    List<Outage> outages = new ArrayList<>();
    for (String each : away) {
      try {
        if (!each.strip().equals(NOBODY)) {
          outages.add(outage(each.strip()));
        } else if (away.size() > 1) {
          throw new IllegalArgumentException("it cannot be given together with a broker");
        }
      } catch (IllegalArgumentException | TypeConversionException e) {
        throw new ParameterException(command, "--away " + each + ": " + e.getMessage());
      }
    }
    return new OperatorStatement(
        hadNoUncleanElection, away.isEmpty() ? Optional.empty() : Optional.of(outages));
  }

  /** What a recorded command line states; nothing if that cannot be read. */
  public static OperatorStatement in(List<String> commandLine) {
    StatementOptions options = new StatementOptions();
    CommandLine parser =
        new CommandLine(options).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false);
    try {
      parser.parseArgs(commandLine.toArray(String[]::new));
      return options.given(parser);
    } catch (ParameterException e) {
      return OperatorStatement.NONE;
    }
  }

  private static Outage outage(String text) {
    String[] brokerAndTimes = text.split("=", 2);
    if (brokerAndTimes[0].isEmpty()) {
      throw new IllegalArgumentException("name a broker, as in 2, or say " + NOBODY);
    }
    if (brokerAndTimes.length == 1) {
      return new Outage(text);
    }
    String[] times = brokerAndTimes[1].split("\\.\\.", -1);
    if (times.length != 2) {
      throw new IllegalArgumentException("give the times as FROM..UNTIL; either may be left out");
    }
    return new Outage(
        brokerAndTimes[0],
        times[0].isEmpty() ? Long.MIN_VALUE : Moment.parse(times[0], false).toEpochMilli(),
        times[1].isEmpty() ? Long.MAX_VALUE : Moment.parse(times[1], true).toEpochMilli());
  }
}
