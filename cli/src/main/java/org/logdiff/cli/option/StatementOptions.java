package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.OperatorStatement.Outage;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** What the operator knows of the cluster's past: the same for every command that compares. */
public final class StatementOptions {
  private static final String NOBODY = "none";
  private static final String AWAY = "--away";
  private static final String NO_UNCLEAN_ELECTION = "--no-unclean-election";
  private static final String CANNOT_ANSWER = "--cannot-answer";

  @Option(
      names = NO_UNCLEAN_ELECTION,
      description =
          "State that there was no unclean leader election, and that no leader lost data.")
  private boolean hadNoUncleanElection;

  @Option(
      names = AWAY,
      paramLabel = "BROKER",
      split = ",",
      description =
          "State all brokers that were out of the ISR for delete.retention.ms or longer, or"
              + " that fetched a replica from scratch. Use node ids or names, with times if known:"
              + " 2, 2=2026-11-30T21:00Z..2026-12-02T08:00Z, or none. May be repeated.")
  private List<String> away = new ArrayList<>();

  @Option(
      names = CANNOT_ANSWER,
      description =
          "State that you cannot answer the question with which the plan ends, or cannot get a replica that it asks for. The plan then goes on with steps that can lose data.")
  private boolean cannotAnswer;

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
        hadNoUncleanElection,
        away.isEmpty() ? Optional.empty() : Optional.of(outages),
        cannotAnswer,
        otherArguments(command));
  }

  /** None under --redact, since they hold paths and names. */
  private static List<String> otherArguments(CommandLine command) {
    if (command.getParseResult().hasMatchedOption("--redact")) {
      return List.of();
    }
    List<String> others = new ArrayList<>();
    Iterator<String> arguments =
        command.getCommandSpec().root().commandLine().getParseResult().originalArgs().iterator();
    while (arguments.hasNext()) {
      String argument = arguments.next();
      if (argument.equals(AWAY) && arguments.hasNext()) {
        arguments.next();
      } else if (!Set.of(AWAY, NO_UNCLEAN_ELECTION, CANNOT_ANSWER)
          .contains(argument.split("=", 2)[0])) {
        others.add(argument);
      }
    }
    return others;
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
