package org.logdiff.analysis.diagnosis.compare.reader;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupStanding.Standing;

/**
 * A group's step across wrong records, and what it shows (docs/internals/semantics.md, "Who has
 * read it").
 *
 * <p>The first row that fits counts:
 *
 * <ul>
 *   <li>None lies beyond the records. The group: not yet.
 *   <li>The replica's log still ends below the missing record. The group: spared.
 *   <li>The later is from before the loss; or the wrong replica did not lead from 5 minutes before
 *       the earlier until the later. The group: spared.
 *   <li>Both are from after the loss, and the wrong replica led all that time. The group: has read.
 *   <li>The later is from after the loss, and lies just behind an aborted record; or just behind a
 *       deleted value, and the earlier is left. The group: has read.
 *   <li>Else. The group: may have read.
 * </ul>
 *
 * <p>Where consumers can fetch from followers, the leaders neither spare a group nor prove that it
 * has read the records.
 *
 * <p>A group that is spared can still keep a deleted key: see {@link UnreadTombstone}.
 *
 * <p>If the replica was copied after the loss, each broker from which it can have inherited the
 * fault counts as it does: a group that read while such a broker led is not spared ({@code
 * CopySources}).
 *
 * <p>A share group's acknowledgement counts as two commits at one time. Offsets sent in a
 * transaction count from its COMMIT on. Times are those of the group coordinator and of the
 * controller. {@code OffsetCommitValue.leaderEpoch} is the epoch of the last record read, not of
 * who served it; it only shows group-ahead-of-log.
 *
 * @param before null if no earlier position is left; the same as {@code after} for an
 *     acknowledgement
 */
record Passage(Standing standing, GroupPosition before, GroupPosition after, String why) {
  /** A consumer can hold fetched records for so long: the default of max.poll.interval.ms. */
  static final long FETCHED_AHEAD_MS = 300_000;

  /**
   * @param leaders node ids by the time from which they led; nothing is known before the first
   */
  static Passage of(
      WrongRecords records,
      GroupPosition before,
      GroupPosition after,
      NavigableMap<Long, Integer> leaders,
      FollowerReads reads) {
    String replica = records.finding().replica();
    if (records.isReplicaStillBehind()) {
      return new Passage(
          Standing.SPARED,
          before,
          after,
          replica + " has been stopped or behind since before the tombstone was written");
    }
    if (records.isBeforeFault(after.offset(), after.atMs())) {
      return new Passage(Standing.SPARED, before, after, "before the fault on " + replica);
    }
    long earliestMs =
        Math.max(
            after.atMs() < records.wrongFromMs() ? 0 : records.wrongFromMs(),
            before == null ? 0 : before.atMs() - FETCHED_AHEAD_MS);
    Set<Integer> possible = during(leaders, earliestMs, after.atMs());
    // A share group always reads from the leader.
    FollowerReads followers = after.isShareGroup() ? FollowerReads.NONE : reads;
    if (isOtherLeader(records, possible)) {
      return pastOtherLeader(records, possible, followers)
          .map(why -> new Passage(Standing.MAY_HAVE_READ, before, after, why))
          .orElse(
              new Passage(
                  Standing.SPARED, before, after, replica + " was not the leader at that time"));
    }
    if (before != null
        && before.atMs() >= records.surelyWrongFromMs()
        && followers.reach(records.nodeId()) == FollowerReads.Answer.NO
        && during(leaders, before.atMs(), after.atMs())
            .equals(Collections.singleton(records.nodeId()))) {
      return new Passage(
          Standing.HAS_READ, before, after, replica + " was the leader all that time");
    }
    // A deleted value was once read rightly, and an idle group commits the same position again and
    // again.
    boolean mayBeOldPosition =
        before == null && records.finding().kind() == FindingKind.LOST_TOMBSTONE;
    if (!after.isShareGroup()
        && !mayBeOldPosition
        && after.atMs() >= records.surelyWrongFromMs()
        && records.leadsTo(after.offset())) {
      return new Passage(
          Standing.HAS_READ,
          before,
          after,
          "a consumer commits that offset only after it got the record at offset "
              + (after.offset() - 1));
    }
    return new Passage(
        Standing.MAY_HAVE_READ,
        before,
        after,
        leaders.isEmpty()
            ? "there is no metadata log to tell who was the leader"
            : possible.isEmpty()
                ? "the metadata log does not reach back far enough to tell who was the leader"
                : before == null
                    ? "no earlier commit is left, and " + replica + " had been the leader by then"
                    : replica + " was the leader at about that time");
  }

  /** Whether the replica is known to be none of the possible leaders. */
  static boolean isOtherLeader(WrongRecords records, Set<Integer> possible) {
    return !possible.isEmpty() && records.nodeId() != null && !possible.contains(records.nodeId());
  }

  /** Why a consumer may have got the records although other brokers led; empty if it cannot. */
  static Optional<String> pastOtherLeader(
      WrongRecords records, Set<Integer> possible, FollowerReads followers) {
    String replica = records.finding().replica();
    if (possible.stream()
        .anyMatch(leader ->
            leader >= 0 && followers.reach(records.nodeId(), leader) != FollowerReads.Answer.NO)) {
      return Optional.of(
          replica
              + " was not the leader at that time, but a consumer with client.rack can fetch from a follower"
              + (followers.reach(records.nodeId()) == FollowerReads.Answer.YES
                  ? ""
                  : " if the brokers set replica.selector.class"));
    }
    return Collections.disjoint(records.sources(), possible)
        ? Optional.empty()
        : Optional.of(
            replica
                + " may have copied the fault from the broker that was the leader at about that time");
  }

  /** Empty if unknown. */
  static Set<Integer> during(NavigableMap<Long, Integer> leaders, long fromMs, long untilMs) {
    Long since = leaders.floorKey(fromMs);
    return since == null || untilMs < fromMs
        ? Set.of()
        : new HashSet<>(leaders.subMap(since, true, untilMs, true).values());
  }

  boolean isAcknowledgement() {
    return before != null
        && before.exhibit().position() == after.exhibit().position()
        && !after.acknowledged().isEmpty();
  }

  String inWords() {
    return (isAcknowledgement()
            ? "acknowledged at " + Instant.ofEpochMilli(after.atMs())
            : "committed " + (before == null ? "" : at(before) + " and ") + at(after))
        + "; "
        + why;
  }

  List<GroupPosition> commits() {
    return before == null || isAcknowledgement() ? List.of(after) : List.of(before, after);
  }

  static String at(GroupPosition position) {
    return "offset " + position.offset() + " at " + Instant.ofEpochMilli(position.atMs());
  }
}
