package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which replicas of a partition are wrong and which are right. One is right only if no finding,
 * known ones included, no reading of one and no open question speaks against it, and its log goes
 * far enough to tell.
 */
public final class Trust {
  private static final Set<FindingKind> LACKING =
      EnumSet.of(
          FindingKind.LOST_TOMBSTONE,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_END_MARKER,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
          FindingKind.MARKER_GONE_BEFORE_CATCH_UP,
          FindingKind.UNEXPLAINED_LOSS,
          FindingKind.DAMAGED_BATCH);
  private static final Set<FindingKind> WAITING =
      EnumSet.of(FindingKind.TOMBSTONE_AT_RISK, FindingKind.MARKER_AT_RISK);
  private static final Set<FindingKind> CONTRADICTORY =
      EnumSet.of(
          FindingKind.CONFLICTING_RECORD,
          FindingKind.POSSIBLY_COMMITTED_TAIL,
          FindingKind.DISPUTED_VALUE,
          FindingKind.ONLY_COPY);

  private final Set<String> lacking = new TreeSet<>();
  private final Set<String> waiting = new TreeSet<>();
  private final Set<String> incomplete = new TreeSet<>();
  private final Set<String> withTail = new TreeSet<>();
  private final Set<String> unsafeToStart = new TreeSet<>();
  private final Set<String> withOnlyCopy = new TreeSet<>();

  /** Those that are at fault by a reading of a finding about another. */
  private final Set<String> doubted = new TreeSet<>();

  /** Those that lack something by every reading of a finding. */
  private final Set<String> wrong = new TreeSet<>();

  private final List<ReplicaSummary> right = new ArrayList<>();

  /** Without fault, but they end before those that are right, and may still miss something. */
  private final List<ReplicaSummary> behind = new ArrayList<>();

  private final long logEndOffset;
  private boolean isContradictory;

  /** The highest offset at which something is missing: who ends before it cannot tell of that. */
  private long lastMissingOffset = -1;

  private Trust(PartitionReport partition) {
    partition.findings().forEach(this::weigh);
    partition.background().knownFindings().forEach(this::weigh);
    waiting.removeAll(lacking);
    List<ReplicaSummary> ofLineage =
        partition.replicas().stream()
            .filter(replica -> !withTail.contains(replica.name()))
            .toList();
    logEndOffset = farthest(ofLineage);
    Set<String> unfit = new HashSet<>(lacking);
    unfit.addAll(waiting);
    unfit.addAll(unsafeToStart);
    unfit.addAll(incomplete);
    partition.notExamined().stream()
        .filter(NotExamined::leavesVerdictOpen)
        .map(NotExamined::replica)
        .forEach(unfit::add);
    List<ReplicaSummary> faultless =
        ofLineage.stream()
            .filter(
                replica -> !isContradictory && doubted.isEmpty() && !unfit.contains(replica.name()))
            .toList();
    long farthest = farthest(faultless);
    for (ReplicaSummary replica : faultless) {
      boolean isFarEnough =
          replica.logEndOffset() == null
              || (replica.logEndOffset() == farthest && farthest > lastMissingOffset);
      (isFarEnough ? right : behind).add(replica);
    }
  }

  public static Trust of(PartitionReport partition) {
    return new Trust(partition);
  }

  /** Whether a finding says that its replica lacks something, which another could give it. */
  public static boolean needsHealing(Finding finding) {
    return LACKING.contains(finding.kind());
  }

  /** Whether a finding raises the question who is right. */
  public static boolean isShakenBy(Finding finding) {
    return needsHealing(finding)
        || WAITING.contains(finding.kind())
        || CONTRADICTORY.contains(finding.kind())
        || finding.mayBeOfIncompleteCopy();
  }

  private void weigh(Finding finding) {
    String replica = finding.replica();
    List<String> others =
        finding.readings().stream()
            .map(Reading::replica)
            .filter(other -> other != null && !other.equals(replica))
            .toList();
    doubted.addAll(others);
    isContradictory |=
        CONTRADICTORY.contains(finding.kind()) || (needsHealing(finding) && replica == null);
    if (replica == null) {
      return;
    }
    if (finding.mayBeOfIncompleteCopy() || needsHealing(finding)) {
      finding.candidateOffsets().stream()
          .limit(1)
          .forEach(
              range ->
                  lastMissingOffset =
                      Math.max(
                          lastMissingOffset,
                          finding.kind() == FindingKind.MISSING_SEGMENT
                              ? range.last()
                              : range.first()));
    }
    if (finding.mayBeOfIncompleteCopy()) {
      incomplete.add(Objects.requireNonNullElse(finding.readings().get(0).replica(), replica));
    } else if (needsHealing(finding)) {
      lacking.add(replica);
      if (others.isEmpty()) {
        wrong.add(replica);
      }

    } else if (WAITING.contains(finding.kind())) {
      waiting.add(replica);
    } else if (CONTRADICTORY.contains(finding.kind())) {
      withOnlyCopy.add(replica);
    } else if (finding.kind().isOfStart()) {
      unsafeToStart.add(replica);
    } else if (finding.kind() == FindingKind.DIVERGED_TAIL) {
      withTail.add(replica);
    }
  }

  /** Those that others may be rebuilt from. */
  public List<String> right() {
    return right.stream().map(ReplicaSummary::name).toList();
  }

  /** Those that lack something by every reading of a finding. */
  public List<String> wrong() {
    return List.copyOf(wrong);
  }

  /** Those that lack something by the likeliest reading of a finding. */
  List<String> lacking() {
    return List.copyOf(lacking);
  }

  /** Those whose files may not have been copied whole. */
  List<String> incomplete() {
    return List.copyOf(incomplete);
  }

  /** Those that have records which their brokers drop when they start. */
  List<String> withOnlyCopy() {
    return List.copyOf(withOnlyCopy);
  }

  /** Those with which their brokers lose records or fail when they start. */
  List<String> unsafeToStart() {
    return List.copyOf(unsafeToStart);
  }

  /** Who is right and why, in words. */
  String inWords() {
    if (!withOnlyCopy.isEmpty()) {
      return "Some records are only on "
          + Words.and(withOnlyCopy)
          + ". No replica has everything, so none is called right.";
    }
    if (isContradictory) {
      return "Which replica is right cannot be told from these files: they contradict each other, or either side may be at fault.";
    }
    if (!doubted.isEmpty()) {
      return "Which replica is right cannot be told yet: what was found can also be read as a fault of "
          + Words.and(doubted)
          + ". See the readings of the findings.";
    }
    if (right.isEmpty()) {
      return "No replica is known to be right: each lacks something, is about to, ends too early, or could not be examined whole.";
    }
    boolean isOne = right.size() == 1;
    long end = farthest(right);
    return Words.and(right())
        + (isOne ? " is" : " are")
        + " correct"
        + (end >= 0 && end < logEndOffset
            ? " up to " + end + ", where " + (isOne ? "its log ends" : "their logs end")
            : "")
        + "; compaction explains everything "
        + (isOne ? "it lacks." : "they lack.")
        + sentence(
            lacking,
            lacking.size() == 1 ? " is not: see the findings." : " are not: see the findings.")
        + sentence(incomplete, " may not have been copied whole.")
        + sentence(waiting, " can still catch up, if that comes in time.")
        + behind.stream()
            .map(
                replica ->
                    " " + replica.name() + " ends earlier, at " + replica.logEndOffset() + ".")
            .collect(Collectors.joining());
  }

  private static String sentence(Set<String> replicas, String rest) {
    return replicas.isEmpty() ? "" : " " + Words.and(replicas) + rest;
  }

  private static long farthest(List<ReplicaSummary> replicas) {
    return replicas.stream()
        .map(ReplicaSummary::logEndOffset)
        .filter(Objects::nonNull)
        .mapToLong(Long::longValue)
        .max()
        .orElse(-1);
  }
}
