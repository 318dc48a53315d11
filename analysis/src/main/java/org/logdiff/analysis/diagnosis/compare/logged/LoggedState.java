package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.brokerlog.LogMessage;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * A partition in one partition epoch, put together from all lines about that epoch. A field is null
 * until some line gives it.
 */
final class LoggedState {
  static final int UNKNOWN = -1;

  final int leaderEpoch;
  final List<LogLine> lines = new ArrayList<>();
  int partitionEpoch;
  Integer leader;
  List<Integer> isr;
  List<Integer> replicas;
  List<Integer> adding;
  List<Integer> elr;

  /** The same state in the metadata log. */
  PartitionEvent noted;

  /** The line that shows that the leader was elected uncleanly. */
  LogLine recovering;

  LoggedState(int leaderEpoch, int partitionEpoch) {
    this.leaderEpoch = leaderEpoch;
    this.partitionEpoch = partitionEpoch;
  }

  void add(LogLine line) throws UnusableLogs {
    LogMessage message = line.message();
    boolean isByLeader = line.is(LinePattern.LEADER_STARTS) || line.is(LinePattern.ISR_UPDATED);
    OptionalInt named = isByLeader ? OptionalInt.of(line.node()) : message.integer("leader");
    leader =
        agreed(leader, named.isPresent() ? Integer.valueOf(named.getAsInt()) : null, line.place());
    isr = agreed(isr, message.nodes("isr").orElse(null), line.place());
    replicas = message.nodes("replicas").orElse(replicas);
    adding = message.nodes("adding").orElse(adding);
    elr = message.nodes("elr").orElse(elr);
    if (message
        .text("leaderRecoveryState")
        .filter(Set.of("1", "RECOVERING")::contains)
        .isPresent()) {
      recovering = line;
    }
    lines.add(line);
  }

  void add(PartitionEvent event) throws UnusableLogs {
    leader = agreed(leader, event.leader(), "the metadata log");
    isr = agreed(isr, event.isr().stream().sorted().toList(), "the metadata log");
    replicas = event.replicas();
    elr = event.eligibleLeaderReplicas();
    noted = event;
  }

  private <T> T agreed(T known, T other, String source) throws UnusableLogs {
    if (known != null && other != null && !known.equals(other)) {
      throw new UnusableLogs(
          source + " and " + lines.get(0).place() + " disagree about leader epoch " + leaderEpoch);
    }
    return known == null ? other : known;
  }

  /** Whether no change of the partition lies between another state and this one. */
  boolean follows(LoggedState before) {
    return before.partitionEpoch != UNKNOWN && partitionEpoch == before.partitionEpoch + 1;
  }

  Stream<LogLine> lines(LinePattern pattern) {
    return lines.stream().filter(line -> line.is(pattern));
  }

  /** The line with which the leader has begun its leader epoch in this state. */
  Optional<LogLine> leaderStart() {
    return lines(LinePattern.LEADER_STARTS).findFirst();
  }

  /** The line to cite: the leader's own, if there is one. */
  Optional<LogLine> line() {
    return lines.stream()
        .filter(line -> leader != null && line.node() == leader)
        .findFirst()
        .or(() -> lines.stream().findFirst());
  }

  /** The leader of the leader epoch before, if the new leader's first line names one. */
  Optional<Integer> previousLeader() {
    return leaderStart().flatMap(this::previousLeader);
  }

  /**
   * Whether the previous leader became a follower, and had committed nothing that the new one
   * lacks.
   */
  boolean isHandedOver() {
    long startOffset = leaderStart().map(Returns::offset).orElse(-1L);
    return lines(LinePattern.FOLLOWER_STARTS)
        .anyMatch(line ->
            previousLeader(line).equals(Optional.of(line.node()))
                && line.message().offset("highWatermark").orElseThrow() <= startOffset);
  }

  private Optional<Integer> previousLeader(LogLine line) {
    int previous = line.message().integer("previousLeader").orElse(-1);
    return previous >= 0 && line.message().integer("previousEpoch").orElseThrow() == leaderEpoch - 1
        ? Optional.of(previous)
        : Optional.empty();
  }

  /** Not 0, which a leader also logs after it has lost its checkpoint. */
  OptionalLong leadersHighWatermark() {
    return lines.stream()
        .filter(line -> leader != null && line.node() == leader)
        .flatMapToLong(line -> line.message().offset("highWatermark").stream())
        .filter(offset -> offset > 0)
        .max();
  }

  /** Any other broker can still have a high watermark from before an unclean election. */
  boolean isOfIsr(LogLine line) {
    return isr != null && isr.contains(line.node());
  }
}
