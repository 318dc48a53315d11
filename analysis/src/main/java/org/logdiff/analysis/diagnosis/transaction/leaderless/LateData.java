package org.logdiff.analysis.diagnosis.transaction.leaderless;

import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.report.Verdict;

/**
 * The data arrived after its transaction's marker (KAFKA-12671). No broker takes such data from a
 * client of transaction.version=2 (KIP-890).
 */
final class LateData implements OtherCause {
  static final String NOT_LATE =
      "the data did not arrive after its own marker, which brokers refuse by default from Kafka 3.6 on";

  private static final Verdict UNLIKELY = Verdict.ruledOutIf(NOT_LATE).unless(Proviso.LATE_DATA);

  @Override
  public Verdict judge(UnmarkedData suspect) {
    Match match = suspect.match();
    if (!isPossible(suspect)) {
      return Verdict.RULED_OUT;
    }
    if (isUnlikely(suspect)) {
      return UNLIKELY;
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
    return hasKnownCause ? UNLIKELY : Verdict.leaves(Doubt.MAY_BE_LATE_DATA);
  }

  static boolean isPossible(UnmarkedData suspect) {
    return suspect.match().isLogged()
        ? suspect.match().mayBeLate()
        : !suspect.data().showsProtocol2();
  }

  static boolean isUnlikely(UnmarkedData suspect) {
    return hasSkippedOwner(suspect) || isOnlyDataOfCommit(suspect);
  }

  /**
   * Late data follows its transaction's marker, and a committed transaction has records of its own.
   * The log has neither before this data, as with a transactional id that is used once.
   */
  private static boolean isOnlyDataOfCommit(UnmarkedData suspect) {
    InterruptedData data = suspect.data();
    if (!data.isOpen()
        || !suspect.history().maySkipMarkerOf(data)
        || !suspect.match().isCommit().orElse(false)
        || !suspect.isEachOwner(owner -> owner.kind() == LoggedTransaction.Kind.REGISTERED)) {
      return false;
    }
    return data.batches().stream()
        .filter(each -> each.epoch() == data.epoch())
        .limit(1)
        .anyMatch(first ->
            first.isDataIn(suspect.stretches().get(0).offsets())
                && (!first.followsGap() || new SecondWitnesses(suspect).isCommittedElsewhere()));
  }

  /** Whether a transaction that can have had the data ended without a leader. */
  private static boolean hasSkippedOwner(UnmarkedData suspect) {
    return suspect.match().isComplete()
        && suspect.match().owners().stream().anyMatch(each -> suspect.isSkipped(each, 0));
  }
}
