package org.logdiff.analysis.report;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.KindTable;

/**
 * One of several ways to read the evidence.
 *
 * @param replica name of the replica that is at fault by this reading; null for that of the finding
 * @param assumptions under which this reading is the right one
 * @param faults one of these has happened by it
 */
public record Reading(
    FindingKind kind, String replica, List<String> assumptions, List<Fault> faults) {
  public Reading {
    assumptions = List.copyOf(assumptions);
    faults = List.copyOf(faults);
  }

  /** With the event that its kind says. */
  public Reading(FindingKind kind, String replica, List<String> assumptions) {
    this(
        kind,
        replica,
        assumptions,
        Stream.ofNullable(KindTable.of(kind).event())
            .map(event -> Fault.of(event, List.of()))
            .toList());
  }

  /** A reading by which the finding's own replica is at fault. */
  public Reading(FindingKind kind, List<String> assumptions) {
    this(kind, null, assumptions);
  }

  /** The same, told of another replica. */
  public Reading on(String other) {
    return new Reading(kind, other, assumptions, faults);
  }

  /** The same by another event. */
  public Reading by(LifeEvent event, Collection<Long> records) {
    return new Reading(kind, replica, assumptions, List.of(Fault.of(event, records)));
  }
}
