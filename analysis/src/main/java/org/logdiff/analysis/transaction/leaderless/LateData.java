package org.logdiff.analysis.transaction.leaderless;

import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.witness.alignment.Match;

/**
 * The data arrived after its transaction's marker (KAFKA-12671). No broker takes such data from a
 * client of transaction.version=2 (KIP-890).
 */
final class LateData implements OtherCause {
  static final String NOT_LATE =
      "the data did not arrive after its own marker, which brokers refuse by default from Kafka 3.6 on";

  @Override
  public Verdict judge(UnmarkedData suspect) {
    Match match = suspect.match();
    if (!isPossible(suspect)) {
      return Verdict.RULED_OUT;
    }
    if (hasSkippedOwner(suspect)) {
      return Verdict.ruledOutIf(NOT_LATE);
    }
    boolean mayHaveOwner = match.mayBeRemoved() || match.lastDecided().isPresent();
    LeaderHistory history = suspect.history();
    boolean maySkip = history.maySkipMarkers() && history.mayLoseMarkerAfter(suspect.interrupted());
    if (suspect.data().isOpen()) {

      return Verdict.leaves(
          mayHaveOwner && (maySkip || suspect.followsUncleanElection())
              ? Doubt.MAY_BE_LATE_DATA
              : Doubt.NO_SIGN_OF_LOSS);
    }
    boolean hasKnownCause =
        suspect.line().isPresent()
            || suspect.followsUncleanElection()
            || (history.maySkipMarkers() && !suspect.outages().isEmpty());
    if (!mayHaveOwner || !(hasKnownCause || maySkip)) {
      return Verdict.EXPLAINS;
    }
    return hasKnownCause ? Verdict.ruledOutIf(NOT_LATE) : Verdict.leaves(Doubt.MAY_BE_LATE_DATA);
  }

  static boolean isPossible(UnmarkedData suspect) {
    return suspect.match().isLogged()
        ? suspect.match().mayBeLate()
        : !suspect.data().showsProtocol2();
  }

  /** Whether a transaction that can have had the data ended without a leader. */
  static boolean hasSkippedOwner(UnmarkedData suspect) {
    return suspect.match().isComplete()
        && suspect.match().owners().stream().anyMatch(each -> suspect.isSkipped(each, 0));
  }
}
