package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/**
 * What has happened to the transactions and the suspicious keys of a partition.
 *
 * @param outcomes of the transactions that nothing proves
 * @param keys explains any suspicious key
 * @param doubts about replicas that are at fault by only one outcome of a transaction
 * @param assumedPresent the replicas that escape such a doubt only because nothing shows an outage
 */
public record Diagnosis(
    OutcomeDecisions outcomes,
    List<LostEnds.LostEnd> ends,
    CauseSearch keys,
    List<PossibleCauses> doubts,
    Set<Integer> assumedPresent) {
  /** Empty if nothing is suspicious. */
  public static Optional<Diagnosis> of(
      PartitionEvidence evidence,
      RepeatedKeys repeated,
      KeyProgress progress,
      Function<OutcomeEvidence, OutcomeRule.Table> rules,
      Function<CauseEvidence, List<Cause>> causes)
      throws IOException {
    if (evidence.details().isEmpty()) {
      return Optional.empty();
    }
    PartitionEvidence.Details details = evidence.details().get();
    ElectionTraces elections =
        new ElectionTraces(evidence.context(), details.gaps(), details.outages(), repeated);

    OutcomeDecisions outcomes =
        new OutcomeDecisions(evidence, elections.explained(details.keys()), rules, progress);
    LostEnds lostEnds =
        new LostEnds(evidence.context(), evidence.transactions(), outcomes, details.keys());
    // An offset can have held a marker or a tombstone, but not both. So each narrows down where the
    // other was.
    List<LostEnds.LostEnd> ends = lostEnds.beside(OffsetRanges.firstOf(1));
    CauseEvidence shared =
        new CauseEvidence(
            evidence,
            outcomes,
            new TombstoneSearch(
                evidence, new TombstoneGaps(details.gaps(), ends), outcomes, elections),
            elections,
            new AbortTraces(evidence, outcomes.assumed()));
    CauseSearch search = new CauseSearch(shared, causes.apply(shared));
    List<OffsetRange> proven = new ArrayList<>();
    Set<Integer> blamed = new HashSet<>();
    search.explainSamples(
        progress,
        value -> {
          value.provenTombstone().ifPresent(proven::add);
          value.causes().stream()
              .filter(cause -> cause.event() != Doubt.CATCHES_UP)
              .forEach(cause -> blamed.add(cause.replica()));
        });
    OffsetRanges tombstones = OffsetRanges.of(proven);
    OpenOutcomes.Result open = new OpenOutcomes(shared).weigh(blamed);
    return Optional.of(
        new Diagnosis(
            outcomes,
            ends.isEmpty() || tombstones.isEmpty() ? ends : lostEnds.beside(tombstones),
            search,
            open.doubts(),
            open.assumedPresent()));
  }
}
