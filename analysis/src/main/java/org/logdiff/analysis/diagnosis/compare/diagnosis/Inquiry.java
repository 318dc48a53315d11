package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One difference, and the possible causes that have been found for it so far. */
public final class Inquiry {
  private final Difference difference;
  private final ElectionTraces elections;
  private final List<PossibleCause> found = new ArrayList<>();
  private ElectionTraces.Sign election;

  Inquiry(Difference difference, ElectionTraces elections) {
    this.difference = difference;
    this.elections = elections;
  }

  public Difference difference() {
    return difference;
  }

  /** What speaks for an unclean election. The answer can need a read of the logs, so it is kept. */
  public ElectionTraces.Sign uncleanElection() throws IOException {
    if (election == null) {
      election = elections.sign(difference);
    }
    return election;
  }

  public void add(int replica, Support support, ReplicaEvent event) {
    found.add(new PossibleCause(replica, support, event));
  }

  public void addForHolder(Support support, ReplicaEvent event) {
    add(difference.holder(), support, event);
  }

  public void addForLosers(Support support, ReplicaEvent event) {
    difference.losers().forEach(loser -> add(loser, support, event));
  }

  /** What the causes earlier in the list have added. */
  public List<PossibleCause> found() {
    return Collections.unmodifiableList(found);
  }

  public boolean hasFound(Class<? extends ReplicaEvent> event) {
    return found.stream().map(PossibleCause::event).anyMatch(event::isInstance);
  }

  public boolean hasTracedCause() {
    return found.stream().anyMatch(cause -> cause.support() == Support.TRACED);
  }

  boolean isInDoubt() {
    return found.get(0).event() instanceof Doubt doubt && doubt != Doubt.CATCHES_UP;
  }
}
