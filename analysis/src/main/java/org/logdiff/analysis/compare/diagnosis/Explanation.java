package org.logdiff.analysis.compare.diagnosis;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The stories that are left for one difference.
 *
 * @param stories the best supported first; not empty
 * @param inSync a replica that has the value and has received everything since; -1 if none is known
 *     to
 * @param count null unless the gaps are too few for all tombstones that seem to be missed
 */
public record Explanation(Difference difference, List<Story> stories, int inSync, Count count) {
  /**
   * @param isProbablyNotDeleted whether the key is one of a set of which most must have been lost
   */
  public record Count(OffsetShortage shortage, boolean isProbablyNotDeleted) {}

  public Explanation(Difference difference, List<Story> stories, int inSync) {
    this(difference, stories, inSync, null);
  }

  public Explanation {
    stories = stories.stream().sorted(Comparator.comparing(Story::support)).toList();
  }

  public Story best() {
    return stories.get(0);
  }

  public boolean has(Class<? extends Story.Cause> cause) {
    return stories.stream().map(Story::cause).anyMatch(cause::isInstance);
  }

  /**
   * Whether each side is at fault in a story that nothing speaks against. A copy that is not whole
   * is nobody's fault.
   */
  public boolean isDisputed() {
    return likely().anyMatch(Story.OtherOutcome.class::isInstance)
        || (likely().anyMatch(Story.Deletion.class::isInstance)
            && likely()
                .anyMatch(
                    cause ->
                        cause instanceof Story.Loss && !(cause instanceof Story.SegmentNotCopied)));
  }

  /**
   * Those that make findings: the best one; where the value was lost, the best for each replica
   * that lacks it.
   */
  public List<Story> told() {
    Set<Integer> replicas = new HashSet<>();
    return best().cause() instanceof Story.Loss
        ? stories.stream()
            .filter(
                story ->
                    story.cause() instanceof Story.Loss
                        && (story.support() != Story.Support.POSSIBLE || replicas.isEmpty())
                        && replicas.add(story.replica()))
            .toList()
        : List.of(best());
  }

  Explanation with(Story further) {
    return new Explanation(
        difference, Stream.concat(stories.stream(), Stream.of(further)).toList(), inSync, count);
  }

  /** Where the lost tombstone was in every story, without any assumption. */
  Optional<OffsetRange> provenTombstone() {
    if (stories.size() == 1
        && best().cause() instanceof Story.TombstoneGone gone
        && gone.kind() == FindingKind.LOST_TOMBSTONE
        && gone.place().assumptions().isEmpty()
        && gone.place().beyond().isEmpty()
        && gone.place().within().only().isPresent()) {
      return Optional.of(gone.place().candidates().get(0));
    }
    return stories.size() == 1 && best().cause() instanceof Story.TombstoneSeen seen
        ? Optional.of(new OffsetRange(seen.offset(), seen.offset()))
        : Optional.empty();
  }

  private Stream<Story.Cause> likely() {
    return stories.stream()
        .filter(story -> story.support() != Story.Support.POSSIBLE)
        .map(Story::cause);
  }
}
