package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;

/**
 * Loads each replica of a coordinator's partition as its broker would, for just the groups or
 * transactional ids that the findings touch, and tells how the results differ. If those are more
 * than the heap holds, it takes them in several rounds.
 */
final class CoordinatorImpacts {
  /** Of heap, for a key that is the only one of its group, on three replicas. */
  private static final int BYTES_PER_KEY = 2560;

  private final ExaminedPartition partition;
  private final KeyDecoder keys;
  private final List<ReplicaLoss> losses;

  /** Places of the replicas: those that are right first, then those with fewer losses. */
  private final List<Integer> soundestFirst;

  /** Per replica, for the current round. */
  private final List<TouchedOwners> touched = new ArrayList<>();

  private final List<LoadedCoordinator> states = new ArrayList<>();

  /** Replicas of which not everything could be read. */
  private final Set<Integer> damaged = new HashSet<>();

  /** By replica: the first record that its coordinator cannot load, and the impact of that. */
  private final Map<Integer, Map.Entry<Long, Impact>> failures = new HashMap<>();

  /**
   * @param right names of the replicas that nothing speaks against
   */
  CoordinatorImpacts(
      ExaminedPartition partition, KeyDecoder keys, List<ReplicaLoss> losses, List<String> right) {
    this.partition = partition;
    this.keys = keys;
    this.losses = losses;
    soundestFirst =
        IntStream.range(0, partition.replicas().size())
            .boxed()
            .sorted(
                Comparator.<Integer, Boolean>comparing(r -> !right.contains(replica(r).name()))
                    .thenComparingLong(r -> FurtherKeys.count(findingsOf(r)))
                    .thenComparingLong(r -> -end(r))
                    .thenComparing(r -> replica(r).name()))
            .toList();
  }

  /** In the order of the losses, and then by kind. */
  List<Impact> impacts(Scratch scratch, long heapBytes) throws IOException {
    long rounds =
        1
            + losses.stream().mapToLong(loss -> FurtherKeys.count(loss.findings())).sum()
                * BYTES_PER_KEY
                / heapBytes;
    Map<Integer, ImpactLists> lists = new HashMap<>();
    losses.forEach(loss -> lists.put(loss.replica(), new ImpactLists(scratch, loss)));
    for (long round = 0; round < rounds; round++) {
      loadRound(round, rounds);
      losses.forEach(loss -> compare(loss, lists.get(loss.replica())));
    }
    return LazyList.concat(
        losses.stream()
            .map(loss ->
                failures.containsKey(loss.replica())
                    ? List.of(failures.get(loss.replica()).getValue())
                    : LazyList.concat(
                        List.of(lists.get(loss.replica()).toList(), ofHashedKeys(loss))))
            .toList());
  }

  private void loadRound(long round, long rounds) throws IOException {
    touched.clear();
    states.clear();
    Set<String> names = new HashSet<>();
    for (int r = 0; r < soundestFirst.size(); r++) {
      TouchedOwners own =
          new TouchedOwners(
              keys,
              name -> Math.floorMod(KeyHash.of(Bytes.ofUtf8(name.value())).low(), rounds) == round,
              findingsOf(r));
      for (int holder : soundestFirst) {
        own.addRecordsOf(replica(holder), end(holder));
      }
      own.all().keySet().forEach(name -> names.add(name.value()));
      touched.add(own);
    }
    for (int r = 0; r < soundestFirst.size() && !names.isEmpty(); r++) {
      states.add(load(r, names));
    }
  }

  private void compare(ReplicaLoss loss, ImpactLists into) {
    TouchedOwners own = touched.get(loss.replica());
    own.all()
        .forEach((name, owner) ->
            reference(loss.replica(), name)
                .ifPresent(other ->
                    add(
                        new OwnerDifference(
                            name,
                            own.partOf(loss, owner),
                            owner,
                            states.get(loss.replica()).of(name),
                            states.get(other).of(name)),
                        into)));
    into.endRound();
  }

  private void add(OwnerDifference difference, ImpactLists into) {
    int wrong = difference.loss().replica();
    // Damage may hide the record that makes loading succeed.
    if (difference.failsToLoad() && !damaged.contains(wrong)) {
      failures.merge(
          wrong,
          Map.entry(difference.wrong().failure.recordOffset(), GroupImpacts.ofFailure(difference)),
          BinaryOperator.minBy(Map.Entry.comparingByKey()));
      return;
    }
    List<Impact> impacts =
        keys.topic() == InternalTopic.TRANSACTION_STATE
            ? TransactionalIdImpacts.of(difference)
            : GroupImpacts.of(difference, keys);
    impacts.forEach(each -> into.add(difference.touched().rank(), each));
  }

  private List<Impact> ofHashedKeys(ReplicaLoss loss) {
    List<Finding> hashed =
        loss.findings().stream()
            .filter(finding ->
                keys.isRedacted()
                    && FurtherKeys.keys(List.of(finding)).stream().anyMatch(keys::isHashed))
            .toList();
    return hashed.isEmpty()
        ? List.of()
        : List.of(
            loss.only(hashed)
                .impact(
                    Impact.Kind.GROUP_DIFFERS,
                    NamedText.of(
                        "Records of groups or their members differ. A redacted slim copy does not"
                            + " show which, nor whether the group coordinator can load them.")));
  }

  /** The soundest other replica that has lost nothing of a group or transactional id. */
  private Optional<Integer> reference(int wrong, Name name) {
    return soundestFirst.stream()
        .filter(r -> r != wrong && !touched.get(r).all().containsKey(name))
        .findFirst();
  }

  /** A replica leads only once it has caught up, so its log goes on with the longest one. */
  private LoadedCoordinator load(int r, Set<String> names) throws IOException {
    LoadedCoordinator state = new LoadedCoordinator(keys, names);
    int longest = soundestFirst.stream().max(Comparator.comparingLong(this::end)).orElseThrow();
    boolean isWhole = LogRecords.read(replica(r), replica(r).logStartOffset(), end(r), state);
    if (!LogRecords.read(replica(longest), end(r), end(longest), state) || !isWhole) {
      damaged.add(r);
    }
    return state;
  }

  private List<Finding> findingsOf(int r) {
    return losses.stream()
        .filter(loss -> loss.replica() == r)
        .flatMap(loss -> loss.findings().stream())
        .toList();
  }

  private Replica replica(int r) {
    return partition.replicas().get(r);
  }

  private long end(int r) {
    return partition.ranges().get(r).end();
  }
}
