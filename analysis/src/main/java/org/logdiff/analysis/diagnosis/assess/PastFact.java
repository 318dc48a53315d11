package org.logdiff.analysis.diagnosis.assess;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Premises;

/**
 * The facts about a cluster's past that the operator is asked for, each in a sentence of its own.
 * An operator who answers these sentences literally must give a true statement, so together they
 * cover every event of docs/internals/semantics.md, 5.7.
 */
public enum PastFact {
  LONG_OUTAGES("--away", "the metric UnderReplicatedPartitions, and the brokers' start times"),
  NEW_REPLICAS(
      "--away", "past reassignments and rebalances, and the records of disk and host replacements"),
  UNCLEAN_ELECTIONS(
      "--no-unclean-election", "the controllers' metric UncleanLeaderElectionsPerSec");

  private final String option;
  private final String source;

  PastFact(String option, String source) {
    this.option = option;
    this.source = source;
  }

  /** The facts whose answers go into some options, in the order in which they are asked. */
  public static List<PastFact> takenBy(Collection<String> options) {
    return Stream.of(values()).filter(fact -> options.contains(fact.option)).toList();
  }

  /** Where to look the fact up, as a sentence. */
  public String whereToLook() {
    return "See " + source + ".";
  }

  public String question(Premises.Inquiry inquiry) {
    return switch (this) {
      case LONG_OUTAGES ->
          "Which brokers were down or out of the ISR for "
              + (inquiry.shortestOutageMs() == null
                  ? "the topic's delete.retention.ms"
                  : Figures.duration(inquiry.shortestOutageMs()) + " (delete.retention.ms)")
              + " or longer?";
      case NEW_REPLICAS ->
          "On which brokers was a replica added, moved in, or copied again, as onto a new disk?";
      case UNCLEAN_ELECTIONS -> "Was there an unclean leader election, or did a leader lose data?";
    };
  }

  /** The period that the answers must cover, as in "since the topic was created". */
  public static String period(Premises.Inquiry inquiry) {
    return inquiry.sinceMs() == null
        ? "since the topic was created"
        : "since " + Times.readable(inquiry.sinceMs());
  }
}
