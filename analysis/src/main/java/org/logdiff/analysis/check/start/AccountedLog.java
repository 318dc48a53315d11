package org.logdiff.analysis.check.start;

import java.util.List;
import org.logdiff.analysis.assess.Hazard;

/**
 * The account of one partition directory, held against its simulated start.
 *
 * @param hazards for the dropouts that are not intended and that the simulation has not reported
 */
public record AccountedLog(List<Dropout> dropouts, List<Hazard> hazards) {
  static final AccountedLog NOTHING = new AccountedLog(List.of(), List.of());

  public AccountedLog {
    dropouts = List.copyOf(dropouts);
    hazards = List.copyOf(hazards);
  }
}
