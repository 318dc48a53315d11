package org.logdiff.analysis.report;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;

/**
 * What to do about a partition as a whole.
 *
 * @param truthful replicas that lack nothing, as far as was found, and go as far as any of these;
 *     empty if there is none, or if any reading of any finding says otherwise
 * @param truth which replica tells the truth and why, in words
 * @param actions in order; those whose titles begin with "Or" are alternatives where they heal the
 *     same
 */
public record OverallRemedy(List<String> truthful, String truth, List<Action> actions) {

  /** By these the tombstone was there: it was lost, is still to come, or was taken for aborted. */
  private static final Set<FindingKind> DELETED =
      EnumSet.of(
          FindingKind.LOST_TOMBSTONE,
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP);

  public OverallRemedy {
    truthful = List.copyOf(truthful);
    actions = List.copyOf(actions);
  }

  /**
   * One thing to do.
   *
   * @param title in a few words
   * @param steps in order
   * @param risk what can go wrong, in words
   */
  public record Action(String title, List<Step> steps, String risk) {
    public Action {
      steps = List.copyOf(steps);
    }
  }

  /**
   * One step of it.
   *
   * @param text in words
   * @param command to be pasted; null if it is none
   */
  public record Step(String text, String command) {
    Step(String text) {
      this(text, null);
    }
  }

  /** Of a partition as it is reported; null if nothing of it has to be healed. */
  public static OverallRemedy of(PartitionReport partition) {
    if (partition.findings().stream().noneMatch(Trust::isShakenBy)) {
      return null;
    }
    Trust trust = Trust.of(partition);
    return new OverallRemedy(
        trust.right(),
        (trust.inWords() + " " + partition.background().premises().inWords()).strip(),
        new RemedyPlan(partition, trust).actions());
  }

  /**
   * The lost tombstones whose deletion can be written again: every reading has the key deleted, and
   * no later value of it can be out of sight.
   */
  public static List<Finding> lostDeletions(PartitionReport partition) {
    List<Finding> all =
        Stream.concat(
                partition.findings().stream(), partition.background().knownFindings().stream())
            .toList();
    if (leaveOffsetsUncovered(partition.replicas())
        || all.stream()
            .anyMatch(
                f ->
                    f.kind() == FindingKind.CONFLICTING_RECORD
                        || f.kind() == FindingKind.POSSIBLY_COMMITTED_TAIL
                        || f.kind() == FindingKind.MISSING_SEGMENT)) {
      return List.of();
    }
    Set<Bytes> disputed =
        all.stream()
            .filter(f -> f.kind() == FindingKind.DISPUTED_VALUE && f.key() != null)
            .map(f -> f.key().bytes())
            .collect(Collectors.toSet());
    return partition.findings().stream()
        .filter(f -> f.kind() == FindingKind.LOST_TOMBSTONE && f.key() != null)
        .filter(f -> disputed.isEmpty() || !disputed.contains(f.key().bytes()))
        .filter(f -> f.readings().stream().map(Reading::kind).allMatch(DELETED::contains))
        .toList();
  }

  /**
   * Whether a log starts above the end of two others, which can then differ, and none shows what
   * was written between.
   */
  private static boolean leaveOffsetsUncovered(List<ReplicaSummary> replicas) {
    List<ReplicaSummary> known =
        replicas.stream()
            .filter(r -> r.logStartOffset() != null && r.logEndOffset() != null)
            .toList();
    for (ReplicaSummary later : known) {
      List<ReplicaSummary> earlier =
          known.stream().filter(r -> r.logStartOffset() < later.logStartOffset()).toList();
      if (earlier.size() > 1
          && earlier.stream().allMatch(r -> r.logEndOffset() < later.logStartOffset())) {
        return true;
      }
    }
    return false;
  }
}
