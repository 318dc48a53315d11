package org.logdiff.analysis.diagnosis.check.start;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.Balance;

/**
 * The account of one partition directory, held against its simulated start.
 *
 * @param balance empty for a directory that has no account of its own, such as the metadata log
 * @param hazards for the absent offsets that are not intended and that the simulation has not
 *     reported
 * @param servedFromOffset below it, the log certainly serves nothing once retention has run
 */
public record AccountedLog(Optional<Balance> balance, List<Hazard> hazards, long servedFromOffset) {
  public static final AccountedLog NOTHING = new AccountedLog(Optional.empty(), List.of(), 0);

  public AccountedLog {
    hazards = List.copyOf(hazards);
  }
}
