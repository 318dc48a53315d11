package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.brokerlog.LogTime;

/**
 * A time out of the ISR that the logs show.
 *
 * @param fromMs by the brokers' clocks
 * @param isLeftBefore whether it may have begun earlier, in a gap of the lines
 * @param untilMs null if the logs end first
 * @param isBackLater whether it may have ended later, in such a gap
 * @param hasZone whether these times are known to be in UTC
 * @param isMadeAnew whether the replica was added, or began with an empty log
 * @param leader when it ended
 * @param firstOffset from which the replica has fetched while it was out of the ISR
 * @param endOffset below which it has; MAX_VALUE if no line tells
 * @param left null if only the metadata log shows it
 * @param returned the line with the replica's log end at its broker's start; null if there is none
 * @param rejoined null if the logs end first, or if only the metadata log shows it
 */
public record LoggedAbsence(
    long fromMs,
    boolean isLeftBefore,
    Long untilMs,
    boolean isBackLater,
    boolean hasZone,
    boolean isMadeAnew,
    int leader,
    long firstOffset,
    long endOffset,
    LogLine left,
    LogLine returned,
    LogLine rejoined) {
  /** As in " (server.log:12, server.log:80)"; empty without lines. */
  public String places() {
    List<String> places =
        Stream.of(left, returned, rejoined).filter(Objects::nonNull).map(LogLine::place).toList();
    return places.isEmpty() ? "" : " (" + String.join(", ", places) + ")";
  }

  /** A time of this absence, with the zone only if that is known. */
  public String time(long ms) {
    return new LogTime(ms, hasZone).text();
  }

  /** Whether both its beginning and its end are known. */
  public boolean isWhole() {
    return untilMs != null && !isLeftBefore && !isBackLater;
  }
}
