package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.internal.MetadataBody;

/**
 * The changes of partitions and brokers that a log has below its only snapshot. A controller that
 * has restarted serves those records, but no snapshot that they could be applied to. A record has
 * only the new value of a field. So each history begins where all fields are known: from an earlier
 * record, from the snapshot if no record has changed them, or from the broker that has just left.
 *
 * <p>Source: {@code ReplicationControlManager.handleBrokerFenced} and {@code
 * handleBrokerInControlledShutdown}, and {@code PartitionChangeBuilder}, Kafka 4.4.0.
 */
final class EarlierChanges {
  private static final int NO_BROKER = -1;

  /**
   * Before metadata.version 3.6-IV0, each shrinking ISR names its leader, also an unchanged one.
   */
  private static final int FIRST_VERSION_WITHOUT_EPOCH_BUMP = 12;

  private record Partition(KafkaUuid topicId, int number) {}

  private static final class Change {
    final MetadataBody.PartitionChange body;
    final RecordPoint at;

    /** The broker whose fencing or shutdown has caused this change. */
    int leaving = NO_BROKER;

    Change(MetadataBody.PartitionChange body, RecordPoint at) {
      this.body = body;
      this.at = at;
    }
  }

  private final MetadataState snapshot;
  private final long changeLimit;
  private final Map<Partition, List<Change>> changes = new HashMap<>();
  private final Map<Partition, PartitionEvent> created = new HashMap<>();

  /** A ClearElrRecord changes only these, and does not name them. */
  private final Set<Partition> withElr = new HashSet<>();

  /** The changes of partitions that directly follow each other in one batch. */
  private final List<Change> run = new ArrayList<>();

  private MetadataState brokers = new MetadataState(_ -> false);
  private int shuttingDown = NO_BROKER;
  private long runMs;
  private long count;
  private RecordPoint first;

  EarlierChanges(MetadataState snapshot, long changeLimit) {
    this.snapshot = snapshot;
    this.changeLimit = changeLimit;
  }

  /** For a record that is missing or cannot be followed: the histories begin after it. */
  void forget() {
    changes.clear();
    created.clear();
    run.clear();
    brokers = new MetadataState(_ -> false);
    count = 0;
    first = null;
  }

  void add(MetadataBody body, RecordPoint at) {
    if (count + brokers.changes() >= changeLimit) {
      forget();
    }
    if (first == null) {
      first = at;
    }
    if (at.timestampMs() != runMs) {
      endRun();
      runMs = at.timestampMs();
    }
    switch (body) {
      case MetadataBody.PartitionChange change -> add(new Change(change, at));
      // A slim copy has these in place of the changes of other topics.
      case MetadataBody.Undecoded _, MetadataBody.Config _ -> {}
      case MetadataBody.Partition partition -> {
        Partition id = new Partition(partition.topicId(), partition.partitionId());
        if (snapshot.has(id.topicId())) {
          created.put(id, MetadataState.eventOf(partition, asSnapshot(at)));
        }
      }
      case MetadataBody.ClearElr _ -> {
        if (!withElr.isEmpty()) {
          forget();
        }
      }
      case MetadataBody.EndTransaction _, MetadataBody.AbortTransaction _ -> forget();
      default -> {
        brokers.apply(body, at);
        if (body instanceof MetadataBody.BrokerRegistrationChange change) {
          // The changes of the partitions precede a fencing, and follow the start of a shutdown.
          if (change.fenced() > 0) {
            run.forEach(each -> each.leaving = change.brokerId());
          }
          endRun();
          shuttingDown = change.inControlledShutdown() == 1 ? change.brokerId() : NO_BROKER;
        } else {
          endRun();
        }
      }
    }
  }

  private void add(Change change) {
    if (snapshot.has(change.body.topicId())) {
      change.leaving = shuttingDown;
      if (shuttingDown == NO_BROKER) {
        run.add(change);
      }
      Partition id = new Partition(change.body.topicId(), change.body.partitionId());
      changes.computeIfAbsent(id, _ -> new ArrayList<>()).add(change);
      change
          .body
          .eligibleLeaderReplicas()
          .ifPresent(elr -> {
            if (elr.isEmpty()) {
              withElr.remove(id);
            } else {
              withElr.add(id);
            }
          });
      count++;
    }
  }

  private void endRun() {
    run.clear();
    shuttingDown = NO_BROKER;
  }

  /** The events that lead to a partition's state in the snapshot, in place of that state. */
  List<PartitionEvent> leadingTo(KafkaUuid topicId, int number, PartitionEvent last) {
    if (first == null) {
      return List.of(last);
    }
    Partition id = new Partition(topicId, number);
    List<Change> all = changes.getOrDefault(id, List.of());
    int from = created.containsKey(id) ? 0 : firstKnown(all, last);
    List<PartitionEvent> events = new ArrayList<>();
    events.add(created.containsKey(id) ? created.get(id) : before(all, from, last));
    for (Change change : all.subList(from, all.size())) {
      events.add(MetadataState.after(events.getLast(), change.body, change.at));
    }
    return events;
  }

  /** The index of the first change before which all fields are known. */
  private int firstKnown(List<Change> all, PartitionEvent last) {
    Integer version = snapshot.finalizedVersion();
    boolean namesOnlyNewLeader = version != null && version >= FIRST_VERSION_WITHOUT_EPOCH_BUMP;
    Predicate<Change> isDeparture =
        each ->
            last.replicas().contains(each.leaving)
                && each.body.isr().filter(isr -> !isr.contains(each.leaving)).isPresent();
    return IntStream.of(
            afterFirst(all, MetadataBody.PartitionChange::replicas, EarlierChanges::onlyReorders),
            afterFirst(
                all, MetadataBody.PartitionChange::directories, EarlierChanges::onlyReorders),
            afterFirst(
                all,
                MetadataBody.PartitionChange::lastKnownElr,
                each -> each.body.leader() == NO_BROKER),
            afterFirst(all, MetadataBody.PartitionChange::isr, isDeparture),
            afterFirst(all, MetadataBody.PartitionChange::eligibleLeaderReplicas, isDeparture),
            afterFirst(all, EarlierChanges::leader, isDeparture.and(_ -> namesOnlyNewLeader)),
            afterFirst(all, EarlierChanges::isUnclean, _ -> false))
        .max()
        .orElseThrow();
  }

  /**
   * The replicas were the same before, and their earlier order is lost. Kafka names the leader if a
   * replica goes, and the added replicas if one comes.
   */
  private static boolean onlyReorders(Change change) {
    return change.body.replicas().isPresent()
        && change.body.addingReplicas().isEmpty()
        && change.body.removingReplicas().isEmpty()
        && leader(change.body).isEmpty();
  }

  /** From which change on a field is known, if its first change may tell the value before it. */
  private static int afterFirst(
      List<Change> all,
      Function<MetadataBody.PartitionChange, Optional<?>> field,
      Predicate<Change> tellsEarlierValue) {
    for (int i = 0; i < all.size(); i++) {
      if (field.apply(all.get(i).body).isPresent()) {
        return tellsEarlierValue.test(all.get(i)) ? 0 : i + 1;
      }
    }
    return 0;
  }

  private PartitionEvent before(List<Change> all, int from, PartitionEvent last) {
    List<Change> later = all.subList(from, all.size());
    Fields fields = new Fields(all.subList(0, from).reversed(), later);
    return new PartitionEvent(
        PartitionEvent.Kind.SNAPSHOT,
        asSnapshot(from == 0 ? first : all.get(from - 1).at),
        fields.of(EarlierChanges::leader, last.leader(), (_, leaving) -> leaving),
        last.leaderEpoch()
            - (int) later.stream().filter(each -> leader(each.body).isPresent()).count(),
        fields.of(MetadataBody.PartitionChange::replicas, last.replicas()),
        fields.of(
            MetadataBody.PartitionChange::isr,
            last.isr(),
            (isr, leaving) -> Stream.concat(isr.stream(), Stream.of(leaving)).toList()),
        fields.of(EarlierChanges::isUnclean, last.isUnclean()),
        fields.of(
            MetadataBody.PartitionChange::eligibleLeaderReplicas,
            last.eligibleLeaderReplicas(),
            (elr, leaving) -> elr.stream().filter(each -> !each.equals(leaving)).toList()),
        fields.of(MetadataBody.PartitionChange::directories, last.directories()),
        last.partitionEpoch() - later.size(),
        fields.of(
            MetadataBody.PartitionChange::lastKnownElr, last.lastKnownElr(), (_, _) -> List.of()));
  }

  /**
   * The values between some changes.
   *
   * @param earlier the latest first
   */
  private record Fields(List<Change> earlier, List<Change> later) {
    <T> T of(Function<MetadataBody.PartitionChange, Optional<T>> field, T last) {
      return of(field, last, (value, _) -> value);
    }

    /**
     * @param undo gives the value before a broker has left
     */
    <T> T of(
        Function<MetadataBody.PartitionChange, Optional<T>> field,
        T last,
        BiFunction<T, Integer, T> undo) {
      return Stream.concat(
              earlier.stream().map(each -> field.apply(each.body)),
              later.stream()
                  .map(
                      each -> field.apply(each.body).map(value -> undo.apply(value, each.leaving))))
          .flatMap(Optional::stream)
          .findFirst()
          .orElse(last);
    }
  }

  private static Optional<Integer> leader(MetadataBody.PartitionChange change) {
    return Optional.of(change.leader())
        .filter(leader -> leader != MetadataBody.PartitionChange.NO_LEADER_CHANGE);
  }

  private static Optional<Boolean> isUnclean(MetadataBody.PartitionChange change) {
    return Optional.of(change.leaderRecoveryState())
        .filter(state -> state >= 0)
        .map(state -> state == 1);
  }

  /** The events that lead to those of the snapshot, in their place. */
  List<BrokerEvent> leadingTo(List<BrokerEvent> last) {
    if (first == null) {
      return last;
    }
    Map<Integer, BrokerEvent.Kind> firstKinds = new LinkedHashMap<>();
    brokers.brokerEvents().forEach(each -> firstKinds.putIfAbsent(each.nodeId(), each.kind()));
    List<BrokerEvent> events = new ArrayList<>();
    last.stream()
        .filter(each -> !firstKinds.containsKey(each.nodeId()))
        .forEach(
            each -> events.add(new BrokerEvent(each.nodeId(), each.kind(), asSnapshot(first))));
    firstKinds.forEach((node, kind) ->
        kindsBefore(kind)
            .forEach(each -> events.add(new BrokerEvent(node, each, asSnapshot(first)))));
    events.addAll(brokers.brokerEvents());
    return events;
  }

  private static List<BrokerEvent.Kind> kindsBefore(BrokerEvent.Kind kind) {
    return switch (kind) {
      case REGISTERED, UNREGISTERED -> List.of();
      case UNFENCED -> List.of(BrokerEvent.Kind.REGISTERED);
      case FENCED, CONTROLLED_SHUTDOWN ->
          List.of(BrokerEvent.Kind.REGISTERED, BrokerEvent.Kind.UNFENCED);
    };
  }

  List<BrokerEvent> withNewLogDirs() {
    return brokers.withNewLogDirs();
  }

  private static RecordPoint asSnapshot(RecordPoint at) {
    return new RecordPoint(at.offset(), at.timestampMs(), true, at.sighting());
  }
}
