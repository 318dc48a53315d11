package org.logdiff.analysis.diagnosis.assess;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;

/**
 * Which replicas are wrong and which are correct. One is correct only if no finding, known ones
 * included, no possible cause of one and no gap in the examination speaks against it, and its log
 * goes far enough to tell.
 *
 * <p>It must also have the longest such log, unless it is a running member of the ISR that was only
 * read earlier: it has stayed in the ISR since, or no cleaner has passed its end. A replica that
 * lacks a marker is wrong even if a cause blames others as well.
 */
public final class ReplicaStates {
  private final Map<String, Set<ReplicaState>> states = new HashMap<>();
  private boolean isContradictory;
  private boolean hasAlternative;

  /**
   * Whether all replicas lack a marker, and no other fault needs a correct replica as its source.
   */
  private final boolean areAllAlikeWrong;

  /**
   * The highest offset at which a replica lacks something. A log that ends before it cannot show
   * whether it would have had that record.
   */
  private long lastMissingOffset = -1;

  private final Set<Integer> copiedEarlier;

  public ReplicaStates(List<Finding> findings, List<NotExamined> notes, Placement placement) {
    copiedEarlier = placement.copiedEarlier();
    findings.forEach(finding -> weigh(finding, hasAlternative(finding)));
    areAllAlikeWrong = areAllAlikeWrong(findings);
    notes.stream()
        .filter(NotExamined::leavesVerdictOpen)
        .forEach(note -> of(note.replica()).add(ReplicaState.IN_DOUBT));
  }

  /**
   * Once a later marker has given records the wrong outcome, the replicas can differ in the keys of
   * those records too. A {@link KeyRepair} then settles all keys, and needs no correct replica.
   */
  private static boolean areAllAlikeWrong(List<Finding> findings) {
    List<Finding> losses =
        findings.stream()
            .filter(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
            .toList();
    if (losses.stream().anyMatch(each -> each.detail().isMarkerReplaced())
        && findings.stream().allMatch(KeyRepair::costsOnlyKeys)) {
      return true;
    }
    return !losses.isEmpty()
        && findings.stream()
            .allMatch(each -> KindMeaning.of(each) == KindMeaning.NONE && each.replica() == null);
  }

  /** Whether a possible cause blames another replica than the finding does, or no cause fits. */
  static boolean hasAlternative(Finding finding) {
    return !othersBlamedBy(finding).isEmpty() || finding.detail().blame() == Blame.NO_CAUSE_FITS;
  }

  /** Whether the finding's own replica lacks nothing under one of the possible causes. */
  public static boolean isOnlyProbable(Finding finding) {
    return finding.detail().blame() == Blame.NO_CAUSE_FITS
        || finding.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN)
        || (hasAlternative(finding) && finding.detail().blame() != Blame.EVERY_CAUSE);
  }

  /** Whether nothing but a copy that may be torn keeps the finding from being proven. */
  public static boolean isProbableOnlyByCopy(Finding finding) {
    return finding.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN)
        && FindingCertainty.of(finding.toBuilder().doubt(finding.doubt().earlier()).build())
            == FindingCertainty.PROVEN;
  }

  private static List<String> othersBlamedBy(Finding finding) {
    // A witness whose copy may be torn is no source either, so no key changes on its word alone.
    Stream<String> witness =
        finding.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN)
            ? Stream.of(finding.doubt().replica())
            : Stream.empty();
    return Stream.concat(finding.readings().stream().map(Reading::replica), witness)
        .filter(other -> other != null && !other.equals(finding.replica()))
        .toList();
  }

  boolean isContradictory() {
    return isContradictory;
  }

  /** The names of the replicas in a state, in the order of the replicas. */
  public List<String> names(List<ReplicaSummary> replicas, ReplicaState state) {
    return of(replicas).stream().filter(each -> each.is(state)).map(AssessedReplica::name).toList();
  }

  List<AssessedReplica> of(List<ReplicaSummary> replicas) {
    boolean isCompared = replicas.size() > 1;
    long farthest =
        replicas.stream()
            .filter(replica -> of(replica.name()).isEmpty())
            .map(ReplicaSummary::logEndOffset)
            .filter(Objects::nonNull)
            .reduce(-1L, Math::max);
    return replicas.stream()
        .map(replica ->
            new AssessedReplica(
                new Broker(replica.name(), replica.nodeId()),
                replica.directory(),
                replica.logEndOffset(),
                statesOf(replica, isCompared, farthest)))
        .toList();
  }

  private Set<ReplicaState> statesOf(ReplicaSummary replica, boolean isCompared, long farthest) {
    Set<ReplicaState> own = EnumSet.copyOf(of(replica.name()));
    if (own.contains(ReplicaState.WRONG)) {
      own.remove(ReplicaState.PROBABLY_WRONG);
    }
    if (own.contains(ReplicaState.WRONG) || own.contains(ReplicaState.PROBABLY_WRONG)) {
      own.remove(ReplicaState.AT_RISK);
    }
    if (!own.isEmpty()) {
      return own;
    }
    if (!isCompared) {
      return Set.of(ReplicaState.NOT_COMPARED);
    }
    if (isContradictory || hasAlternative || areAllAlikeWrong) {
      return Set.of(ReplicaState.IN_DOUBT);
    }
    boolean wasCopiedEarlier = replica.nodeId() != null && copiedEarlier.contains(replica.nodeId());
    boolean isFarEnough =
        replica.logEndOffset() == null
            || ((replica.logEndOffset() == farthest || wasCopiedEarlier)
                && replica.logEndOffset() > lastMissingOffset);
    return Set.of(isFarEnough ? ReplicaState.CORRECT : ReplicaState.BEHIND);
  }

  private Set<ReplicaState> of(String replica) {
    return states.computeIfAbsent(replica, name -> EnumSet.noneOf(ReplicaState.class));
  }

  private void weigh(Finding finding, boolean isInDoubt) {
    String replica = finding.replica();
    KindMeaning meaning = KindMeaning.of(finding);
    if (isInDoubt) {
      othersBlamedBy(finding).forEach(other -> of(other).add(ReplicaState.NOT_RULED_OUT));
    }
    hasAlternative |= isInDoubt;
    isContradictory |=
        meaning == KindMeaning.CONTRADICTION || (meaning.isLack() && replica == null);
    finding.incompleteCopy().ifPresent(copy -> of(copy).add(ReplicaState.COPY_INCOMPLETE));
    if (replica == null) {
      return;
    }
    if ((finding.mayBeOfIncompleteCopy() || meaning.isLack())
        && !finding.candidateOffsets().isEmpty()) {
      lastMissingOffset =
          Math.max(
              lastMissingOffset,
              finding.kind() == FindingKind.MISSING_SEGMENT
                      || finding.detail().files().blocksFollower()
                  ? finding.candidateOffsets().get(0).last()
                  : finding.candidateOffsets().get(0).first());
    }
    Hazard hazard = finding.detail().hazard();
    if (hazard != null && hazard.isOfElection()) {
      lastMissingOffset = Math.max(lastMissingOffset, hazard.offsets().first());
    }
    if (finding.mayBeOfIncompleteCopy()) {
      return;
    }
    ReplicaState state =
        switch (meaning) {
          case MISSED, GONE_BEFORE_CATCH_UP, LOST_RECORDS, BROKEN_FILES ->
              isOnlyProbable(finding) || finding.kind() == FindingKind.POSSIBLY_MISSING_BEGINNING
                  ? ReplicaState.PROBABLY_WRONG
                  : ReplicaState.WRONG;
          case AT_RISK -> ReplicaState.AT_RISK;
          case CONTRADICTION ->
              finding.detail().divergence().is(DivergenceFacts.Type.ALTERED_RECORD)
                  ? ReplicaState.PROBABLY_WRONG
                  : ReplicaState.ONLY_COPY;
          case UNSAFE_TO_START -> ReplicaState.UNSAFE_TO_START;
          case DIVERGED_TAIL ->
              finding.detail().divergence().is(DivergenceFacts.Type.AWAITS_ELECTION)
                  ? null
                  : ReplicaState.DIVERGED_TAIL;
          case NONE ->
              finding.kind() != FindingKind.VALUE_OUTLIVES_TOMBSTONE
                  ? KindTable.of(finding).verdict() == Verdict.CONSISTENT
                      ? null
                      : ReplicaState.IN_DOUBT
                  : isOnlyProbable(finding) ? ReplicaState.PROBABLY_WRONG : ReplicaState.WRONG;
        };
    if (state != null) {
      of(replica).add(state);
    }
  }
}
