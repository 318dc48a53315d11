package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The cluster at the end of a history, to which more can happen. */
public final class RunningCluster {
  private final History past;
  private final Cluster cluster;
  private final List<Event> events = new ArrayList<>();

  /** What a copy lacks is no part of it. */
  public RunningCluster(History past) {
    this.past = past;
    cluster = new Cluster(past.config(), past.replicas());
    past.events().stream()
        .filter(event -> !(event instanceof Event.LoseSegment))
        .forEach(this::apply);
  }

  public void apply(Event event) {
    cluster.apply(event);
    events.add(event);
  }

  /**
   * @param value null for a tombstone
   */
  public void write(String key, String value) {
    apply(new Event.Append("", List.of(new Write(key, value)), Codec.NONE));
  }

  /** Each producer ends the transaction that it is running. */
  public void endTransactions(Outcome outcome) {
    aftermath().transactions().stream()
        .filter(ModelTransaction::isOpen)
        .forEach(each -> apply(new Event.End(each.producer(), outcome)));
  }

  public void elect(int nodeId) {
    evenOutLogEnds();
    apply(new Event.Elect(nodeId));
  }

  /** If it leads, another in the ISR does from then on. */
  public void stop(int nodeId) {
    evenOutLogEnds();
    apply(new Event.Leave(nodeId, Event.Absence.AWAY));
  }

  /** A log that was truncated into a gap reaches the leader's end with the next append. */
  private void evenOutLogEnds() {
    if (cluster.inSync().stream()
        .anyMatch(each -> each.logEndOffset() != cluster.leader().logEndOffset())) {
      write("unrelated", "1");
    }
  }

  /** Until nothing is left to clean on the replicas in the ISR. */
  public void clean() {
    History.history(past.config(), "clean").events().forEach(this::apply);
  }

  public int leader() {
    return cluster.leader().nodeId();
  }

  public List<Integer> replicas() {
    return cluster.replicas().stream().map(ModelReplica::nodeId).toList();
  }

  public List<Integer> isr() {
    return cluster.inSync().stream().map(ModelReplica::nodeId).toList();
  }

  /** The records that it truncates when it follows the leader again. */
  public List<ModelRecord> tailOf(int nodeId) {
    ModelReplica replica = cluster.replica(nodeId);
    long from = replica.partsAt().orElse(Long.MAX_VALUE);
    return replica.state().records().stream().filter(record -> record.offset() >= from).toList();
  }

  public Aftermath aftermath() {
    return cluster.aftermath();
  }

  public History history() {
    return new History(past.config(), past.replicas(), events);
  }

  /** By key, the latest record that took effect, whatever is left of it. */
  public Map<String, ModelRecord> trueRecords() {
    Set<Long> withoutEffect = new HashSet<>();
    aftermath().transactions().stream()
        .filter(each -> each.outcome().filter(Outcome.COMMIT::equals).isEmpty())
        .flatMap(each -> each.batches().stream())
        .forEach(batch -> withoutEffect.add(batch.baseOffset()));
    Map<String, ModelRecord> latest = new HashMap<>();
    cluster.written().stream()
        .filter(batch -> batch.marker().isEmpty() && !withoutEffect.contains(batch.baseOffset()))
        .flatMap(batch -> batch.records().stream())
        .filter(record -> record.key() != null)
        .forEach(record -> latest.put(record.key(), record));
    return latest;
  }
}
