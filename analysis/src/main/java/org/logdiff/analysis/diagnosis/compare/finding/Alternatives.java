package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.LostRange;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedTombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/** Lists the possible causes of a finding, each once. */
record Alternatives(PartitionContext context) {

  /**
   * Empty if the finding has only one possible cause. Otherwise the finding's own cause comes
   * first, except that an incomplete copy must be checked before all else.
   */
  List<Reading> of(PossibleCauses explanation, PossibleCause reported) {
    String own = context.name(reported.replica());
    List<Integer> alsoBlamed =
        explanation.reported().stream()
            .map(PossibleCause::replica)
            .filter(r -> r != reported.replica())
            .toList();
    List<CauseWords> others =
        explanation.causes().stream()
            .filter(cause -> cause != reported && !alsoBlamed.contains(cause.replica()))
            .map(cause -> words(explanation.difference(), cause))
            .toList();
    List<Reading> alternatives =
        new ArrayList<>(
            own(
                explanation.difference(),
                reported,
                others.stream().flatMap(other -> other.otherwise().stream()).distinct().toList()));
    others.forEach(other -> alternatives.add(other.alternative()));
    ofCopy(explanation).ifPresent(copy -> alternatives.add(0, copy));
    return alternatives.size() == 1
        ? List.of()
        : alternatives.stream()
            .map(alternative ->
                own.equals(alternative.replica()) ? alternative.on(null) : alternative)
            .distinct()
            .toList();
  }

  /** The causes of a disputed value, each with the name of its replica. */
  List<Reading> ofAll(List<PossibleCauses> explanations) {
    return explanations.stream()
        .flatMap(each ->
            Stream.concat(
                ofCopy(each).stream(),
                each.causes().stream()
                    .sorted(Comparator.comparingInt(this::rank))
                    .map(cause -> words(each.difference(), cause).alternative())))
        .distinct()
        .toList();
  }

  /** If an incomplete copy is the most likely cause, it becomes the finding's doubt. */
  static Finding withDoubt(Finding finding) {
    List<Reading> causes = finding.causes();
    return causes.isEmpty() || causes.get(0).kind() != FindingKind.MISSING_SEGMENT
        ? finding
        : finding.toBuilder()
            .doubted(CopyDoubt.Reason.SEGMENT_LEFT_OUT, causes.get(0).replica())
            .causes(causes.subList(1, causes.size()))
            .build();
  }

  /** A copy that has left out a segment looks like a broker that has lost it. */
  private Optional<Reading> ofCopy(PossibleCauses explanation) {
    return explanation.causes().stream()
        .filter(cause -> cause.event() instanceof LostRange.Event lost && lost.endsWithSegment())
        .map(cause -> context.replicas().get(cause.replica()))
        .filter(replica -> !replica.copy().wasSeenRunning())
        .findFirst()
        .map(replica ->
            new Reading(
                FindingKind.MISSING_SEGMENT,
                replica.name(),
                List.of("a segment was left out of the copy")));
  }

  /** A lost value comes first, unless the topic's settings speak against its cause. */
  private int rank(PossibleCause cause) {
    if (cause.event().isAgainstSettings() && cause.support() != Support.TRACED) {
      return 2;
    }
    return cause.event() instanceof ReplicaEvent.Loss ? 0 : 1;
  }

  private List<Reading> own(
      Difference difference, PossibleCause reported, List<String> assumptions) {
    Reading plain = words(difference, reported).alternative();

    if (reported.event() instanceof MissedTombstone.Removed gone
        && gone.tombstone().kind() != FindingKind.LOST_TOMBSTONE
        && !gone.tombstone().place().within().isEmpty()) {
      return List.of(
          at(gone.tombstone().kind(), gone.tombstone().place().beyond(), assumptions),
          at(FindingKind.LOST_TOMBSTONE, gone.tombstone().place().within(), assumptions));
    }
    boolean isPlain =
        reported.event() instanceof MissedTombstone.Removed
            || reported.event() instanceof MissedTombstone.Existing
            || reported.event() instanceof LostRange.Unexplained
            || reported.event() instanceof LostRange.Event;
    return List.of(isPlain ? new Reading(plain.kind(), null, assumptions, plain.faults()) : plain);
  }

  private static Reading at(FindingKind kind, CandidateOffsets place, List<String> assumptions) {
    return new Reading(
        kind,
        null,
        Stream.concat(
                assumptions.stream(), Stream.of("the tombstone was at " + Offsets.text(place)))
            .toList(),
        List.of(new Fault(LifeEvent.AWAY, null, place.ranges(), false, List.of())));
  }

  private CauseWords words(Difference difference, PossibleCause cause) {
    return cause.event().words(context.name(cause.replica()), difference, context);
  }
}
