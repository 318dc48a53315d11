package org.logdiff.live.state;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;

/**
 * The settings that a topic had before the client lost DescribeConfigs. The warnings and the
 * schedule go by them. They may have been changed since, so they are not written into the history,
 * which is evidence of which replica is wrong.
 *
 * @param unreadSinceMs the first observation without the settings
 */
public record LastSettings(long deleteRetentionMs, boolean isPaused, long unreadSinceMs) {
  static final LastSettings NONE = new LastSettings(ObservedPeriod.UNKNOWN, false, 0);

  /** After one more observation. They are kept for as long as a period lacks its settings. */
  LastSettings then(ObservedPeriod before, ObservedHistory now) {
    if (isUnread(now.last()) && !isUnread(before)) {
      return new LastSettings(before.deleteRetentionMs(), before.isPaused(), now.last().firstMs());
    }
    return now.periods().stream().anyMatch(LastSettings::isUnread) ? this : NONE;
  }

  /** Whether they stand in for the settings of the last observation. */
  boolean areUsedIn(ObservedHistory history) {
    return !equals(NONE) && isUnread(history.last());
  }

  /**
   * A pause of compaction that was last seen is assumed to go on, so that a replica that is still
   * out of the ISR raises no false warning. But the pause may have ended unseen, so it does not
   * excuse an absence that is over, and that replica is still compared.
   */
  List<ObservedAbsence> absencesIn(ObservedHistory history) {
    if (equals(NONE)) {
      return history.absences();
    }
    return Stream.concat(
            filledIn(history, false).absences().stream().filter(ObservedAbsence::isOver),
            filledIn(history, isPaused).absences().stream().filter(each -> !each.isOver()))
        .toList();
  }

  private ObservedHistory filledIn(ObservedHistory history, boolean withPause) {
    return new ObservedHistory(
        history.topicId(),
        history.periods().stream()
            .map(each ->
                isUnread(each)
                    ? each.withSettings(
                        deleteRetentionMs, withPause && each.firstMs() >= unreadSinceMs)
                    : each)
            .toList(),
        history.agreedAtMs());
  }

  private static boolean isUnread(ObservedPeriod period) {
    return period.deleteRetentionMs() == ObservedPeriod.UNKNOWN;
  }
}
