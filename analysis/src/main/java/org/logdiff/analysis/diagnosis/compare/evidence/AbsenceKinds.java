package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.compare.logged.IsrBounds;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Chooses the {@link AbsenceKind} of each absence in a list of ISR changes. An absence is given by
 * the index of the event with which the node left the ISR, and by that of the event with which it
 * was back, or else the number of events.
 *
 * <p>The first that fits applies: no offset missing, shorter than a known retention, unknown
 * length, not over. Otherwise the length decides. If something is lost although no absence
 * outlasted the most likely retention, half of the longest absence is taken for the retention.
 */
final class AbsenceKinds {
  private final PartitionContext context;
  private final List<PartitionEvent> events;

  /** Null if the events are those of the metadata log alone. */
  private final IsrBounds logged;

  private final MissingOffsets missing;
  private final Map<Integer, LastRestart> lastRestartByNode;
  private final DeleteRetention likeliestRetention;
  private final DeleteRetention lowestRetention;

  /** The indexes of the events, by their times. */
  private final Map<Long, Integer> firstEventAt = new HashMap<>();

  private final Map<Long, Integer> lastEventAt = new HashMap<>();

  /**
   * The most that an unknown delete.retention.ms is taken to be. If something is lost although no
   * absence outlasted the most likely value, a properties file has set a lower one. That does not
   * follow if the metadata log is trimmed, because the outage may be older than that log.
   */
  private final long mostAssumedRetentionMs;

  AbsenceKinds(
      PartitionContext context,
      List<PartitionEvent> events,
      IsrBounds logged,
      MissingOffsets missing,
      Map<Integer, LastRestart> lastRestartByNode,
      DeleteRetention lowestRetention) {
    this.context = context;
    this.events = events;
    this.logged = logged;
    this.missing = missing;
    this.lastRestartByNode = lastRestartByNode;
    this.lowestRetention = lowestRetention;
    likeliestRetention = context.cluster().deleteRetention();
    for (int i = 0; i < events.size(); i++) {
      firstEventAt.putIfAbsent(events.get(i).timestampMs(), i);
      lastEventAt.put(events.get(i).timestampMs(), i);
    }
    mostAssumedRetentionMs = mostAssumedRetentionMs();
  }

  private long mostAssumedRetentionMs() {
    List<ClusterWord.Absence> over =
        events.stream()
            .flatMap(event -> event.replicas().stream())
            .distinct()
            .flatMap(node -> context.cluster().absences(node).stream())
            .filter(ClusterWord.Absence::isOver)
            .toList();
    boolean isPlausible =
        (logged == null
                && !events.isEmpty()
                && events.get(0).kind() == PartitionEvent.Kind.SNAPSHOT)
            || likeliestRetention.ever().isCertain()
            || likeliestRetention.ever().ms() == 0
            || over.stream()
                .anyMatch(each -> each.lengthMs() >= likeliestRetention.during(each).ms());
    return isPlausible
        ? Long.MAX_VALUE
        : over.stream().mapToLong(ClusterWord.Absence::lengthMs).max().orElse(0) / 2;
  }

  /** Of an absence that the evidence shows. Next to a gap in the lines, it may have been longer. */
  AbsenceKind ofShown(int node, int left, int back) {
    if (logged == null
        || back == events.size()
        || !logged.absences(node).hasUnknownLength(left, back)) {
      return ofLongestPossible(node, left, back);
    }
    // A start without the ISR before or after it shows no more than the files do.
    if (!(logged.isGap(left) && logged.isGap(back))
        && missing.areIn(logged.absences(node).stopOffset(left, back), logged.endOffset(back))) {
      return AbsenceKind.UNKNOWN_LENGTH;
    }
    AbsenceKind kind = ofLongestPossible(node, left, back);
    return kind == AbsenceKind.LONGER_THAN_RETENTION ? AbsenceKind.HIDDEN_BY_MISSING_LINES : kind;
  }

  /** Of an absence that includes the gaps in the lines next to it. */
  AbsenceKind ofLongestPossible(int node, int left, int back) {
    if (back < events.size() && events.get(left).kind() == PartitionEvent.Kind.SNAPSHOT) {
      return AbsenceKind.UNKNOWN_LENGTH;
    }
    if (!hasMissingOffsets(node, left, back)) {
      return AbsenceKind.NO_OFFSET_MISSING;
    }
    if (back == events.size()) {
      return AbsenceKind.NOT_OVER;
    }
    return logged == null || logged.isTimed(left, back)
        ? byLength(left, back)
        : AbsenceKind.HIDDEN_BY_MISSING_LINES;
  }

  private AbsenceKind byLength(int left, int back) {
    long lengthMs = events.get(back).timestampMs() - events.get(left).timestampMs();
    DeleteRetention.Shortest lowest = during(lowestRetention, left, back);
    if (lengthMs < lowest.provenMs()) {
      return AbsenceKind.SHORTER_THAN_KNOWN_RETENTION;
    }
    if (lengthMs >= assumedMs(during(likeliestRetention, left, back))) {
      return AbsenceKind.LONGER_THAN_RETENTION;
    }
    if (lengthMs >= assumedMs(lowest)) {
      return AbsenceKind.HIDDEN_BY_MISSING_LINES;
    }
    return lengthMs < lowest.restartMs()
        ? AbsenceKind.RESTART_UNDER_LATER_RETENTION
        : AbsenceKind.SHORTER_THAN_ASSUMED_RETENTION;
  }

  private long assumedMs(DeleteRetention.Shortest retention) {
    return retention.isCertain()
        ? retention.ms()
        : Math.min(retention.ms(), mostAssumedRetentionMs);
  }

  /**
   * A follower fetches only from leaders, so the other brokers' values cannot make it miss
   * anything.
   */
  private DeleteRetention.Shortest during(DeleteRetention values, int left, int back) {
    List<PartitionEvent> meanwhile = events.subList(left, back + 1);
    return values.between(
        events.get(left).timestampMs(),
        events.get(back).timestampMs(),
        node -> meanwhile.stream().anyMatch(event -> event.leader() == node));
  }

  /** The same between two times, which are usually those of events. */
  DeleteRetention.Shortest between(DeleteRetention values, long fromMs, long untilMs) {
    Integer left = firstEventAt.get(fromMs);
    Integer back = lastEventAt.get(untilMs);
    return left == null || back == null || back < left
        ? values.between(fromMs, untilMs)
        : during(values, left, back);
  }

  private boolean hasMissingOffsets(int node, int left, int back) {
    if (logged != null) {
      return missing.areIn(logged.firstOffset(node, left, back), logged.endOffset(back));
    }
    long firstOffset =
        back == events.size()
            ? 0
            : firstFetchedOffset(
                node, events.get(left).timestampMs(), events.get(back).timestampMs());
    return firstOffset == 0
        || missing.areIn(firstOffset, context.startOfEpoch(events.get(back).leaderEpoch() + 1));
  }

  /** The lowest offset that a node can have fetched in an absence that the metadata log shows. */
  long firstFetchedOffset(int node, long fromMs, long untilMs) {
    LastRestart restart = lastRestartByNode.get(node);
    return restart != null && restart.bounds(fromMs, untilMs) ? restart.logEndOffset() : 0;
  }
}
