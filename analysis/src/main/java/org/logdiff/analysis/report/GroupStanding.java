package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;

/**
 * Where a group stands to the records that some findings are about.
 *
 * @param replica that serves them wrongly, or holds the group up; null for a group that is ahead of
 *     the log
 * @param fingerprints of those findings
 * @param position the group's last committed offset
 * @param atMs of the commit that shows where it stands
 * @param statement the times and the leader that show it for the first of the findings; without the
 *     group's name
 * @param lag only for a group that is held up; else null
 * @param joins the first changes of the group's members after which it may have read the records
 */
public record GroupStanding(
    String group,
    boolean isShareGroup,
    Standing standing,
    String replica,
    List<String> fingerprints,
    long position,
    long atMs,
    String statement,
    Lag lag,
    List<Exhibit> exhibits,
    List<GroupJoin> joins) {
  /** What no committed offset shows. */
  public static final String CAVEAT =
      "Committed offsets and joins do not show the seeks of a running consumer, groups that never commit, commits that were compacted away, reads from followers, the isolation level, or what the application did with the records.";

  public GroupStanding {
    fingerprints = CitedFindings.copyOf(fingerprints);
    exhibits = List.copyOf(exhibits);
    joins = List.copyOf(joins);
  }

  /** The gravest first. */
  public enum Standing {
    /** It has read records that the log has lost. */
    AHEAD_OF_LOG,
    /** It has passed the records while the replica served them wrongly, or hid them. */
    HAS_READ,
    MAY_HAVE_READ,
    /** If it reads with read_committed, it stops at the replica's last stable offset. */
    HELD_UP,
    /** It has passed a deleted value while that was right, but may never get the tombstone. */
    MAY_MISS_TOMBSTONE,
    /** Its position lies before them: it can still be spared. */
    NOT_YET,
    /**
     * It has passed them while another replica led, and no member has joined while this one did.
     */
    SPARED
  }

  /** In offsets, from the group's position; 0 if that is beyond. */
  public record Lag(long toLastStableOffset, long toHighWatermark) {}

  public GroupStanding with(List<Exhibit> others) {
    return new GroupStanding(
        group,
        isShareGroup,
        standing,
        replica,
        fingerprints,
        position,
        atMs,
        statement,
        lag,
        others,
        joins);
  }

  public GroupStanding withJoins(List<GroupJoin> others) {
    return new GroupStanding(
        group,
        isShareGroup,
        standing,
        replica,
        fingerprints,
        position,
        atMs,
        statement,
        lag,
        exhibits,
        others);
  }
}
