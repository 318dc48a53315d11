package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;

/**
 * Says in a finding if another cause is left out only because the other replicas' files show no
 * outage (docs/internals/semantics.md, 5.7). That cause is a marker or a tombstone that they
 * missed, or an unclean election.
 */
final class TraceAssumptions {
  private final PartitionContext context;
  private final Outages outages;
  private final boolean mayHaveMarkers;

  /**
   * A marker can be missing for certain, and yet explain the differing keys only if these had no
   * outage.
   */
  private final Set<Integer> besideLostMarkers;

  TraceAssumptions(PartitionEvidence evidence, Set<Integer> besideLostMarkers) {
    this.besideLostMarkers = besideLostMarkers;
    context = evidence.context();
    PartitionEvidence.Details details = evidence.details().orElseThrow();
    outages = details.outages();
    mayHaveMarkers = details.transactionUse().compareTo(TransactionUse.IN_CLUSTER) >= 0;
  }

  Finding addedTo(Finding finding) {
    SortedSet<Integer> replicas =
        finding.confidence() == Confidence.INFERRED ? assumedPresent(finding) : new TreeSet<>();
    String contrast = replicas.isEmpty() ? "" : ", and " + finding.replica() + " had one";
    if (finding.replica() != null && KindTable.of(finding).lack().isMarker()) {
      besideLostMarkers.stream()
          .filter(r -> !context.name(r).equals(finding.replica()))
          .forEach(replicas::add);
    }
    if (replicas.isEmpty()) {
      return restsOnLastStop(finding)
          ? finding.withAssumption(
              "no leader was elected uncleanly after the last stop that the other replicas' files show")
          : finding;
    }
    return finding
        .withDetail(finding.detail().assuming(Assumption.NO_OUTAGE_OF_OTHERS))
        .withAssumption(
            Words.and(replicas.stream().map(context::name).toList())
                + " had no outage: the files show none"
                + contrast);
  }

  private SortedSet<Integer> assumedPresent(Finding finding) {
    long offset = FindingOffsets.of(finding);
    Outages.Miss miss = outages.above(offset);
    Map<Boolean, List<Integer>> isBlamed =
        IntStream.range(0, context.replicas().size())
            .boxed()
            .collect(Collectors.partitioningBy(r -> context.name(r).equals(finding.replica())));
    SortedSet<Integer> replicas = new TreeSet<>();
    if (mayHaveMarkers) {
      replicas.addAll(miss.assumedPresent(isBlamed.get(false), isBlamed.get(true)));
    }
    if (mayFollowUncleanElection(offset)) {
      replicas.addAll(miss.assumedPresentByTraces(isBlamed.get(false), isBlamed.get(true)));
    }
    return replicas;
  }

  /**
   * {@code ElectionTraces} rules out the elections after the last stop of a replica that lacks the
   * value. But a broker can leave the ISR without a stop.
   */
  private boolean restsOnLastStop(Finding finding) {
    if (finding.confidence() != Confidence.INFERRED
        || finding.replica() == null
        || !finding.readings().isEmpty()) {
      return false;
    }
    long offset = FindingOffsets.of(finding);
    return IntStream.range(0, context.replicas().size())
        .filter(r -> !context.name(r).equals(finding.replica()))
        .mapToLong(r -> outages.lastStopOffset(r).orElse(-1))
        .anyMatch(stop -> stop > offset && mayFollowUncleanElection(stop));
  }

  private boolean mayFollowUncleanElection(long offset) {
    int epoch = context.epochAt(offset);
    return context.startOfEpoch(epoch + 1) != Long.MAX_VALUE
        && !context.knowsElectionsAfter(epoch)
        && !context.statement().hadNoUncleanElection();
  }
}
