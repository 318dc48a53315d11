package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/** States a loss with its outcome, its cause and its proof. */
record LossStatement(LostOnAllJudge evidence, UnmarkedData suspect) {
  private static final int MOST_CITED_TRANSACTIONS = 3;

  /**
   * @param assumed to rule out the other causes
   */
  LostOnAll with(Doubt doubt, Set<String> assumed, Set<Proviso> provisos) {
    InterruptedData data = suspect.data();
    Match match = suspect.match();
    boolean mayBeLate = LateData.isPossible(suspect) && !LateData.isUnlikely(suspect);
    Optional<CoordinatorWord.Decision> sibling =
        match.isLogged() || mayBeLate ? Optional.empty() : askSiblings();
    Optional<Boolean> isCommit =
        match
            .isCommit()
            .filter(any -> !mayBeLate)
            .or(() -> sibling.map(CoordinatorWord.Decision::isCommit));
    Optional<LoggedTransaction> last = match.lastDecided().filter(any -> match.isComplete());
    LossCause cause =
        LossCause.of(
            suspect.history(),
            suspect.interrupted(),
            last.filter(any -> match.owners().size() == 1)
                .map(LoggedTransaction::completedMs)
                .orElse(null),
            suspect.controllerSkewMs(),
            suspect.line());
    Stretch first = suspect.stretches().get(0);
    return new LostOnAll(
        data.producerId(),
        evidence.transactionalIdOf(data.producerId()),
        first.previousOffset(),
        new OffsetRange(first.offsets().first(), suspect.last().offsets().last()),
        false,
        evidence.logStartOffset(),
        isCommit.orElse(null),
        last.map(LoggedTransaction::completedMs).orElse(null),
        data.nextMarker(),
        doubt,
        cause.event(),
        cause.sentence(),
        proof(cause, sibling, assumed, testimony(isCommit.isPresent(), doubt)),
        Set.copyOf(provisos),
        null);
  }

  private Optional<CoordinatorWord.Decision> askSiblings() {
    InterruptedData data = suspect.data();
    boolean mayBeRunning =
        evidence
            .log()
            .presentEntryOf(data.producerId())
            .filter(entry -> !entry.isAfterEpoch(data.producerId(), data.epoch()))
            .isPresent();
    return mayBeRunning
        ? Optional.empty()
        : evidence
            .siblings()
            .decision(
                data.producerId(),
                data.epoch(),
                suspect.stretches().get(0).lastTimestampMs(),
                suspect.last().lastTimestampMs())
            .filter(each -> each.assumptions().isEmpty());
  }

  private LostOnAll.Proof proof(
      LossCause cause,
      Optional<CoordinatorWord.Decision> sibling,
      Set<String> assumed,
      Testimony testimony) {
    Match match = suspect.match();
    List<Exhibit> exhibits = new ArrayList<>(cause.exhibits());
    sibling.ifPresent(each -> exhibits.addAll(each.exhibits()));
    List<String> assumptions = new ArrayList<>(assumed);
    if (match.isLogged()) {
      match.owners().stream()
          .limit(MOST_CITED_TRANSACTIONS)
          .flatMap(each -> entriesOf(each).stream())
          .forEach(entry -> exhibits.addAll(entry.exhibits()));
      assumptions.addAll(match.assumptions());
    }
    List<Step> steps = new ArrayList<>();
    steps.add(new Step(Confidence.OBSERVED, logInWords(), null));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            sibling.map(CoordinatorWord.Decision::text).orElseGet(this::outcomeInWords),
            null));
    if (assumed.contains(LateData.NOT_LATE) && match.isCommit().isPresent()) {
      for (CoordinatorWord.Neighbour each : new SecondWitnesses(suspect).namedNeighbours()) {
        steps.add(new Step(Confidence.OBSERVED, each.text(), null));
        exhibits.add(each.exhibit());
      }
    }
    return new LostOnAll.Proof(
        steps,
        assumptions,
        assumed.contains(MarkerCompactedAway.NO_OTHER_REPLICA),
        exhibits,
        cause.citations(),
        testimony);
  }

  private Testimony testimony(boolean isDecided, Doubt doubt) {
    boolean isVetoed = suspect.match().isVetoed();
    boolean mayMetadataDecide =
        suspect.history().events().isEmpty()
            && suspect.history().maySkipMarkers()
            && !isVetoed
            && suspect.match().lastDecided().isPresent();
    if (!suspect.data().isOpen() && !isVetoed) {
      return new Testimony(
          List.of(), false, mayMetadataDecide && doubt == Doubt.MAY_HAVE_HAD_MARKER, false);
    }
    SecondWitnesses witnesses = new SecondWitnesses(suspect);
    return isDecided
        ? Testimony.NONE
        : new Testimony(
            witnesses.testimony(),
            isVetoed,
            mayMetadataDecide
                && (suspect.stretches().get(0).isAtLogEnd() || doubt == Doubt.MAY_HAVE_JOINED_NEXT),
            witnesses.lackOtherPartitions());
  }

  private List<CoordinatorEntry> entriesOf(LoggedTransaction owner) {
    return evidence.entriesOf(suspect.data().producerId(), owner);
  }

  private String logInWords() {
    Stretch last = suspect.last();
    return "the data of producer epoch %d ends at offset %d, %s, and %s%s"
        .formatted(
            suspect.data().epoch(),
            last.offsets().last(),
            switch (suspect.data().remains()) {
              case BATCHES -> "in leader epoch " + last.leaderEpoch();
              case RETRIED_BATCHES -> "in leader epoch " + last.laterLeaderEpoch();
              case PRODUCER_STATE, NOTHING -> "below the log start";
            },
            suspect.endsEpoch()
                ? "the producer's next batch has a higher epoch than its marker can have"
                : suspect.data().isOpen()
                    ? "no marker follows"
                    : "the next marker cannot be that of its transaction",
            last.hasGapAfter()
                ? ""
                : "; no offset is missing at which another replica could have the marker");
  }

  private String outcomeInWords() {
    Match match = suspect.match();
    if (!match.isLogged()) {
      return "no entry in the given partitions of __transaction_state can be matched to just this transaction";
    }
    if (match.isVetoed()) {
      return "the order of the markers suggests one outcome, but other evidence contradicts it: "
          + String.join("; ", match.vetoes());
    }
    if (match.isCommit().isEmpty()) {
      return "by the order of the markers, the data can belong to any of %d transactions in the coordinator's log, and their outcomes differ"
          .formatted(match.owners().size());
    }
    List<CoordinatorEntry> entries = entriesOf(match.owners().get(0));
    return entries.get(entries.size() - 1).statement()
        + ", so no coordinator will write that marker again"
        + (match.isByEpoch()
            ? ""
            : "; the order of the markers leaves no transaction with another outcome for this data");
  }
}
