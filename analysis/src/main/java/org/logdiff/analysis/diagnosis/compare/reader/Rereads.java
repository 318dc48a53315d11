package org.logdiff.analysis.diagnosis.compare.reader;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.GroupStanding.Standing;

/**
 * When a group may have read a partition again. Its committed offsets do not show that, because a
 * consumer that reloads its store reaches the log end before its first commit. Such a read begins
 * at a change of the group's members, and has ended or shows in the offsets by the next commit.
 */
final class Rereads {
  private static final int MOST_JOINS = 10;

  private final List<GroupJoin> joins;
  private final NavigableMap<Long, Integer> leaders;
  private final FollowerReads reads;

  /** For each of the first joins, the time of the commit that followed it. */
  private final List<Long> nextCommitsMs = new ArrayList<>();

  /** Most findings of a replica have the same answer. */
  private final Map<List<?>, List<GroupJoin>> exposed = new HashMap<>();

  /**
   * @param joins may still grow
   */
  Rereads(List<GroupJoin> joins, NavigableMap<Long, Integer> leaders, FollowerReads reads) {
    this.joins = joins;
    this.leaders = leaders;
    this.reads = reads;
  }

  void committed(long atMs) {
    while (nextCommitsMs.size() < joins.size() && joins.get(nextCommitsMs.size()).atMs() <= atMs) {
      nextCommitsMs.add(atMs);
    }
  }

  /** The first changes of the members after which the group may have got some records. */
  List<GroupJoin> exposedTo(WrongRecords records) {
    return exposed.computeIfAbsent(
        Arrays.asList(records.nodeId(), records.sources(), records.servedFromMs()),
        _ ->
            IntStream.range(0, joins.size())
                .filter(index -> mayGet(records, fromMs(joins.get(index)), nextCommitMs(index)))
                .limit(MOST_JOINS)
                .mapToObj(joins::get)
                .toList());
  }

  /**
   * Corrects a passage that clears the group by its committed offsets.
   *
   * @param isDeleted whether the group is gone, together with the records of its members
   */
  Passage corrected(Passage passage, WrongRecords records, boolean isDeleted) {
    if (passage.standing().compareTo(Standing.MAY_HAVE_READ) <= 0
        || passage.after().isShareGroup()) {
      return passage;
    }
    String when = " when " + records.finding().replica() + " may have served these records";
    List<GroupJoin> changes = exposedTo(records);
    String why =
        changes.stream()
            .min(Comparator.comparing(GroupJoin::kind))
            .map(change -> inWords(change) + "," + when)
            .orElse(null);
    if (why == null
        && joins.isEmpty()
        && !isDeleted
        && passage.standing() == Standing.SPARED
        && mayGet(records, 0, Long.MAX_VALUE)) {
      why = "these files do not show the group's members, so a consumer may have started" + when;
    }
    return why == null
        ? passage
        : new Passage(
            Standing.MAY_HAVE_READ,
            passage.before(),
            passage.after(),
            (passage.standing() == Standing.SPARED ? passage.why() + ", but " : "but ")
                + why
                + ". Such a consumer can read from the beginning without committing a lower offset");
  }

  private static String inWords(GroupJoin change) {
    Instant at = Instant.ofEpochMilli(change.atMs());
    return switch (change.kind()) {
      case JOIN -> "a member joined the group at " + at;
      case REBALANCE -> "the group's partitions were assigned again at " + at;
      case REMOVED -> "compaction has removed the group's joins before " + at;
    };
  }

  private static long fromMs(GroupJoin change) {
    return change.kind() == GroupJoin.Kind.REMOVED
        ? Objects.requireNonNullElse(change.sinceMs(), 0L)
        : change.atMs();
  }

  private long nextCommitMs(int index) {
    return index < nextCommitsMs.size() ? nextCommitsMs.get(index) : Long.MAX_VALUE;
  }

  private boolean mayGet(WrongRecords records, long fromMs, long untilMs) {
    long earliestMs = Math.max(fromMs, records.servedFromMs());
    if (earliestMs > untilMs || earliestMs == Long.MAX_VALUE) {
      return false;
    }
    Set<Integer> possible = Passage.during(leaders, earliestMs, untilMs);
    return !Passage.isOtherLeader(records, possible)
        || Passage.pastOtherLeader(records, possible, reads).isPresent();
  }
}
