package org.logdiff.analysis.evidence.witness.copy;

import java.util.List;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Reason;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.BrokerEvent.Kind;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;

/**
 * What the latest metadata log says of a broker for the time after its files end. The controller
 * fences a broker whose heartbeats stop ({@code BrokerHeartbeatManager}, Kafka 4.4.0).
 *
 * @param own the end of the broker's copy of that log
 * @param checkpointMs when the broker wrote its high watermarks; -1 without that file
 * @param isReportedDown whether a running cluster has had the broker in no ISR since then
 */
record Heartbeats(
    int nodeId,
    MetadataLogEnd own,
    long checkpointMs,
    ClusterMetadataLog latest,
    boolean isReportedDown) {
  /**
   * Above the defaults of broker.session.timeout.ms (9 s) and the checkpoint interval (5 s)
   * together.
   */
  private static final long FENCED_WITHIN_MS = 20_000;

  /** An idle controller writes twice as many in that time, and a clock that jumps writes none. */
  private static final int LEAST_RECORDS = 20;

  /**
   * A file's time and its last record's differ by less, unless the copying has changed that time.
   */
  private static final long SAME_TIME_MS = 60_000;

  BrokerCopy copy() {
    List<BrokerEvent> events = latest.brokerEvents(nodeId);
    List<BrokerEvent> later =
        events.stream()
            .filter(each -> own.offset() >= 0 && each.at().offset() >= own.offset())
            .toList();
    return new BrokerCopy(
        hasCrashed(events) ? Reason.FENCED : hasRunOn(later) ? Reason.NOT_FENCED : Reason.NO_SIGN,
        hasFileTimes() ? Math.min(own.timestampMs(), checkpointMs) : -1,
        hasFileTimes() ? untilMs() : -1,
        (events.isEmpty() || latest.isActive(nodeId)) && (!isReportedDown || hasRunOn(later)),
        later.stream().anyMatch(each -> each.kind() == Kind.REGISTERED && !each.at().isSnapshot()));
  }

  private boolean hasFileTimes() {
    return own.offset() >= 0
        && checkpointMs >= 0
        && Math.abs(own.modifiedMs() - own.timestampMs()) < SAME_TIME_MS;
  }

  /**
   * A power failure can shorten the broker's metadata log, but the checkpoint is synced to the
   * disk. Its time is raised if the broker's clock is behind.
   */
  private long untilMs() {
    return Math.max(
        Math.max(own.timestampMs(), own.modifiedMs()),
        checkpointMs + Math.max(0, own.timestampMs() - own.modifiedMs()));
  }

  private boolean hasCrashed(List<BrokerEvent> events) {
    return latest.endsWithoutShutdown(nodeId)
        && !events.isEmpty()
        && events.get(events.size() - 1).kind() == Kind.FENCED
        && !(hasFileTimes()
            && events.get(events.size() - 1).timestampMs() > untilMs() + SAME_TIME_MS
            && hasSameController());
  }

  private boolean hasRunOn(List<BrokerEvent> later) {
    if (!hasFileTimes() || !latest.isReadToTheEnd()) {
      return false;
    }
    if (later.isEmpty()) {
      return latest.isActive(nodeId)
          && hasSameController()
          && latest.lastRecordMs() > untilMs() + FENCED_WITHIN_MS
          && latest.endOffset() >= own.offset() + LEAST_RECORDS;
    }
    // The broker itself asks for these two changes.
    BrokerEvent next = later.get(0);
    return (next.kind() == Kind.CONTROLLED_SHUTDOWN || next.kind() == Kind.UNFENCED)
        && !next.at().isSnapshot()
        && next.timestampMs() > untilMs();
  }

  /** A new controller gives every broker a new session, however long the cluster was down. */
  private boolean hasSameController() {
    return latest.controllerChanges().stream().allMatch(offset -> offset < own.offset());
  }
}
