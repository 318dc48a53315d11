package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What a history leaves, with all that the controller, the coordinator and an operator saw of it.
 *
 * @param logEnds of each node, at each of the controller's notes
 * @param coordinatorNotes what each broker has of {@code __transaction_state}, by node id
 * @param copyings when brokers began to copy the replica anew
 * @param written every batch of the log, as it was before any cleaning
 * @param received the offsets of the records and markers that each replica has fetched, by node id
 */
public record Witnessed(
    History history,
    Aftermath aftermath,
    List<ControllerNote> controllerNotes,
    List<Map<Integer, LogEnd>> logEnds,
    Brokers brokers,
    Map<Integer, List<CoordinatorNote>> coordinatorNotes,
    List<Away> copyings,
    List<ModelBatch> written,
    Map<Integer, Set<Long>> received) {

  /**
   * A broker was down or out of the ISR, for any reason.
   *
   * @param untilMs empty if it still is
   */
  public record Away(int nodeId, long fromMs, OptionalLong untilMs) {}

  public boolean hadUncleanElection() {
    return history.events().stream()
        .anyMatch(
            event -> event instanceof Event.ElectUncleanly || event instanceof Event.LosePower);
  }

  /** Since when a broker is down or cut off; empty if it runs. */
  public OptionalLong downSinceMs(int nodeId) {
    OptionalLong since = OptionalLong.empty();
    for (ControllerNote note : controllerNotes) {
      if (note instanceof ControllerNote.BrokerFenced broker && broker.nodeId() == nodeId) {
        since = broker.isFenced() ? OptionalLong.of(broker.atMs()) : OptionalLong.empty();
      }
    }
    return since;
  }

  /**
   * Those that have lasted so long, or in which the replica was copied anew. Also of brokers that
   * hold no replica any more.
   */
  public List<Away> absences(long leastMs) {
    return absences().stream()
        .filter(away -> untilMs(away) - away.fromMs() >= leastMs || hasCopying(away))
        .toList();
  }

  /** Those that outlasted a delete.retention.ms that was in force meanwhile, or had a copying. */
  public List<Away> longAbsences() {
    return absences().stream()
        .filter(
            away -> untilMs(away) - away.fromMs() >= shortestRetentionMs(away) || hasCopying(away))
        .toList();
  }

  public long shortestRetentionMs(Away away) {
    long shortestMs = history.config().deleteRetentionMs();
    for (ControllerNote note : controllerNotes) {
      if (note instanceof ControllerNote.TopicConfigured set
          && set.name().equals("delete.retention.ms")
          && set.atMs() <= untilMs(away)) {
        long ms = Long.parseLong(set.value());
        shortestMs = set.atMs() < away.fromMs() ? ms : Math.min(shortestMs, ms);
      }
    }
    return shortestMs;
  }

  public long untilMs(Away away) {
    return away.untilMs().orElse(aftermath.nowMs());
  }

  /** Whether a replica's log ended at or below an offset in an absence, and above it afterwards. */
  public boolean hadToFetch(Away away, long offset) {
    List<LogEnd> ends =
        IntStream.range(0, controllerNotes.size())
            .filter(i ->
                away.fromMs() <= controllerNotes.get(i).atMs()
                    && controllerNotes.get(i).atMs() <= untilMs(away))
            .mapToObj(i -> logEnds.get(i).getOrDefault(away.nodeId(), new LogEnd(0, 0)))
            .toList();
    return ends.stream().anyMatch(end -> end.highWatermark() <= offset)
        && (away.untilMs().isEmpty() || ends.get(ends.size() - 1).offset() > offset);
  }

  private boolean hasCopying(Away away) {
    return copyings.stream()
        .filter(copying -> copying.nodeId() == away.nodeId())
        .anyMatch(
            copying -> away.fromMs() <= copying.fromMs() && copying.fromMs() <= untilMs(away));
  }

  /** Whether the ISR lacked a node from one time to another, be it a replica then or not. */
  public boolean wasOutsideIsr(int nodeId, long fromMs, long untilMs) {
    boolean isInAtFirst = false;
    for (ControllerNote note : controllerNotes) {
      if (note instanceof ControllerNote.PartitionState state && state.atMs() < untilMs) {
        boolean isIn = state.leader() >= 0 && state.isr().contains(nodeId);
        if (state.atMs() <= fromMs) {
          isInAtFirst = isIn;
        } else if (isIn) {
          return false;
        }
      }
    }
    return !isInAtFirst;
  }

  /** Of any length. */
  public List<Away> absences() {
    List<Away> absences = new ArrayList<>();
    Map<Integer, Long> since = new TreeMap<>();
    for (ControllerNote note : controllerNotes) {
      if (note instanceof ControllerNote.PartitionState state) {
        List<Integer> out =
            state.replicas().stream()
                .filter(node -> state.leader() < 0 || !state.isr().contains(node))
                .toList();
        out.forEach(node -> since.putIfAbsent(node, state.atMs()));
        for (int node : List.copyOf(since.keySet())) {
          if (!out.contains(node)) {
            absences.add(new Away(node, since.remove(node), OptionalLong.of(state.atMs())));
          }
        }
      }
    }
    since.forEach((node, fromMs) -> absences.add(new Away(node, fromMs, OptionalLong.empty())));
    return absences;
  }
}
