package org.logdiff.analysis.evidence.config;

import java.util.List;
import java.util.Optional;

/**
 * What the operator knows of the cluster's past and no file may show. It is about the time since
 * the records that differ were written.
 *
 * @param hadNoUncleanElection there was no unclean leader election, and no leader lost data
 * @param outages all of them; empty if nothing is stated, and an empty list if no broker was away
 * @param cannotAnswer the operator cannot find out more, so the plan must do without an answer
 * @param commandLine the arguments of this run, without those of this statement, for a question to
 *     repeat with its answer; empty if there are none to show
 */
public record OperatorStatement(
    boolean hadNoUncleanElection,
    Optional<List<Outage>> outages,
    boolean cannotAnswer,
    List<String> commandLine) {
  public static final OperatorStatement NONE = new OperatorStatement(false, Optional.empty());

  public OperatorStatement {
    outages = outages.map(List::copyOf);
    commandLine = List.copyOf(commandLine);
  }

  /** Of an operator who may still be asked, and has no command line. */
  public OperatorStatement(boolean hadNoUncleanElection, Optional<List<Outage>> outages) {
    this(hadNoUncleanElection, outages, false, List.of());
  }

  /** The same without the list of outages. */
  public OperatorStatement withoutOutages() {
    return new OperatorStatement(hadNoUncleanElection, Optional.empty(), cannotAnswer, commandLine);
  }

  /** Whether nothing is stated about the past. */
  public boolean isEmpty() {
    return !hadNoUncleanElection && outages.isEmpty();
  }

  /**
   * A broker was away: out of the ISR for {@code delete.retention.ms} or longer, or it copied its
   * replica anew, as after a reassignment or on a new disk.
   *
   * @param broker its node id, or its name in the report
   * @param fromMs milliseconds since 1970; {@link Long#MIN_VALUE} if not known
   * @param untilMs likewise; {@link Long#MAX_VALUE} if not known, or if it is not back
   */
  public record Outage(String broker, long fromMs, long untilMs) {
    /**
     * @throws IllegalArgumentException if it ends before it begins
     */
    public Outage {
      if (untilMs < fromMs) {
        throw new IllegalArgumentException("the outage of " + broker + " ends before it begins");
      }
    }

    /** At a time that is not known. */
    public Outage(String broker) {
      this(broker, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Whether the broker is given as a number. */
    public boolean isByNodeId() {
      return broker.matches("[0-9]{1,9}");
    }

    /** Whether it is of a broker; its node id is empty if not known. */
    public boolean isOf(String name, Optional<Integer> nodeId) {
      return isByNodeId()
          ? nodeId.equals(Optional.of(Integer.valueOf(broker)))
          : broker.equals(name);
    }
  }
}
