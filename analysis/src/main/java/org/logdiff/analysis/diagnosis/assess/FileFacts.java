package org.logdiff.analysis.diagnosis.assess;

import java.util.function.Consumer;

/**
 * What is known of the files or directories that a finding of a check or a start is about.
 *
 * @param doSegmentsOverlap the batches are intact, and out of order only because two segments
 *     overlap
 * @param blocksFollower another replica ends before the damage does, and has records to fetch from
 *     this one
 * @param isIndexBuiltAtStart the broker builds the missing index by itself
 * @param hasNoSnapshot the log has no producer snapshot that its broker would load
 * @param mayStartUnclean a start without the clean shutdown file costs no other partition anything
 * @param isBrokerDown the broker of the {@code -delete} directories is known to be down
 * @param wasFirstUsedLast of several directories of one partition, the first that is named was in
 *     use last
 * @param areOfSeveralNodes the log dirs that were given for one broker name different node ids or
 *     cluster ids
 * @param isFoundForPlan the report does not list the finding, because it comes from simulating a
 *     start that the plan has
 * @param isOutsideQuestion the files are of partitions that were not selected, and that no step of
 *     the plan harms
 */
public record FileFacts(
    boolean doSegmentsOverlap,
    boolean blocksFollower,
    boolean isIndexBuiltAtStart,
    boolean hasNoSnapshot,
    boolean mayStartUnclean,
    boolean isBrokerDown,
    boolean wasFirstUsedLast,
    boolean areOfSeveralNodes,
    boolean isFoundForPlan,
    boolean isOutsideQuestion) {
  static final FileFacts NONE =
      new FileFacts(false, false, false, false, false, false, false, false, false, false);

  /** The components of a copy, for {@link FindingDetail#with(Consumer)}. */
  public final class Draft {
    public boolean doSegmentsOverlap = FileFacts.this.doSegmentsOverlap;
    public boolean blocksFollower = FileFacts.this.blocksFollower;
    public boolean isIndexBuiltAtStart = FileFacts.this.isIndexBuiltAtStart;
    public boolean hasNoSnapshot = FileFacts.this.hasNoSnapshot;
    public boolean mayStartUnclean = FileFacts.this.mayStartUnclean;
    public boolean isBrokerDown = FileFacts.this.isBrokerDown;
    public boolean wasFirstUsedLast = FileFacts.this.wasFirstUsedLast;
    public boolean areOfSeveralNodes = FileFacts.this.areOfSeveralNodes;
    public boolean isFoundForPlan = FileFacts.this.isFoundForPlan;
    public boolean isOutsideQuestion = FileFacts.this.isOutsideQuestion;

    private Draft() {}

    FileFacts build() {
      return new FileFacts(
          doSegmentsOverlap,
          blocksFollower,
          isIndexBuiltAtStart,
          hasNoSnapshot,
          mayStartUnclean,
          isBrokerDown,
          wasFirstUsedLast,
          areOfSeveralNodes,
          isFoundForPlan,
          isOutsideQuestion);
    }
  }

  Draft draft() {
    return new Draft();
  }
}
