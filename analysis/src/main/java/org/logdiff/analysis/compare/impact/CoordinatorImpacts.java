package org.logdiff.analysis.compare.impact;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.compare.ExaminedPartition;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.message.InternalTopic;

/**
 * Loads each replica of a coordinator's partition as its broker would, for just the groups or
 * transactional ids that the findings touch, and tells how the results differ.
 */
final class CoordinatorImpacts {
  private final ExaminedPartition partition;
  private final KeyDecoder keys;
  private final List<Loss> losses;

  /** Places of the replicas: those that are right first, then those with fewer losses. */
  private final List<Integer> soundestFirst;

  /** Per replica: its findings by the group or transactional id that they touch. */
  private final List<Map<Name, Set<Finding>>> touched = new ArrayList<>();

  private final List<CoordinatorState> states = new ArrayList<>();

  /** Replicas of which not everything could be read. */
  private final Set<Integer> damaged = new HashSet<>();

  /**
   * @param right names of the replicas that nothing speaks against
   */
  CoordinatorImpacts(
      ExaminedPartition partition, KeyDecoder keys, List<Loss> losses, List<String> right) {
    this.partition = partition;
    this.keys = keys;
    this.losses = losses;
    soundestFirst =
        IntStream.range(0, partition.replicas().size())
            .boxed()
            .sorted(
                Comparator.<Integer, Boolean>comparing(r -> !right.contains(replica(r).name()))
                    .thenComparingInt(r -> findingsOf(r).size())
                    .thenComparingLong(r -> -end(r))
                    .thenComparing(r -> replica(r).name()))
            .toList();
  }

  List<Impact> impacts() throws IOException {
    for (int r = 0; r < soundestFirst.size(); r++) {
      touched.add(touchedBy(findingsOf(r)));
    }
    Set<String> names =
        touched.stream()
            .flatMap(byOwner -> byOwner.keySet().stream())
            .map(Name::value)
            .collect(Collectors.toSet());
    for (int r = 0; r < soundestFirst.size(); r++) {
      states.add(load(r, names));
    }
    List<Impact> impacts = new ArrayList<>();
    losses.forEach(loss -> impacts.addAll(of(loss)));
    return impacts;
  }

  private List<Impact> of(Loss loss) {
    List<Impact> impacts = new ArrayList<>();
    List<OwnerDifference> differences = new ArrayList<>();
    touched
        .get(loss.replica())
        .forEach(
            (name, findings) ->
                reference(loss.replica(), name)
                    .ifPresent(
                        other ->
                            differences.add(
                                new OwnerDifference(
                                    name,
                                    loss.only(List.copyOf(findings)),
                                    states.get(loss.replica()).of(name),
                                    states.get(other).of(name)))));
    // Damage may hide the record that makes loading succeed.
    Optional<OwnerDifference> failing =
        differences.stream()
            .filter(difference -> difference.failsToLoad() && !damaged.contains(loss.replica()))
            .min(Comparator.comparingLong(each -> each.wrong().failure.recordOffset()));
    if (failing.isPresent()) {
      return List.of(GroupImpacts.ofFailure(failing.get()));
    }
    for (OwnerDifference difference : differences) {
      impacts.addAll(
          keys.topic() == InternalTopic.TRANSACTION_STATE
              ? TransactionalIdImpacts.of(difference)
              : GroupImpacts.of(difference, keys));
    }
    List<Finding> hashed =
        loss.findings().stream()
            .filter(finding -> finding.key() != null && keys.isHashed(finding.key().bytes()))
            .toList();
    if (!hashed.isEmpty()) {
      impacts.add(
          loss.only(hashed)
              .impact(
                  Impact.Kind.GROUP_DIFFERS,
                  NamedText.of(
                      "Records of groups or their members differ. A redacted slim copy does not"
                          + " show which, nor whether the group coordinator can load them.")));
    }
    return impacts;
  }

  /** The soundest other replica that has lost nothing of a group or transactional id. */
  private Optional<Integer> reference(int wrong, Name name) {
    return soundestFirst.stream()
        .filter(r -> r != wrong && !touched.get(r).containsKey(name))
        .findFirst();
  }

  /** A lost marker names no key: its records do, on the replicas that still have them. */
  private Map<Name, Set<Finding>> touchedBy(List<Finding> findings) throws IOException {
    Map<Name, Set<Finding>> byOwner = new LinkedHashMap<>();
    NavigableMap<Long, Map.Entry<OffsetRange, Finding>> ranges = new TreeMap<>();
    for (Finding finding : findings) {
      if (finding.key() != null) {
        keys.decode(finding.key().bytes()).ifPresent(key -> note(byOwner, key, finding));
      } else {
        Loss.records(finding)
            .forEach(range -> ranges.put(range.first(), Map.entry(range, finding)));
      }
    }
    if (ranges.isEmpty()) {
      return byOwner;
    }
    long until = ranges.lastEntry().getValue().getKey().last() + 1;
    for (int r : soundestFirst) {
      LogRecords.read(
          replica(r),
          ranges.firstKey(),
          Math.min(until, end(r)),
          (batch, record) -> {
            Map.Entry<OffsetRange, Finding> range = ranges.floorEntry(record.offset()).getValue();
            if (range.getKey().contains(record.offset())) {
              keys.decode(record.key().orElseThrow())
                  .ifPresent(key -> note(byOwner, key, range.getValue()));
            }
          });
    }
    return byOwner;
  }

  private static void note(Map<Name, Set<Finding>> byOwner, CoordinatorKey key, Finding finding) {
    byOwner.computeIfAbsent(key.owner(), owner -> new LinkedHashSet<>()).add(finding);
  }

  /** A replica leads only once it has caught up, so its log goes on with the longest one. */
  private CoordinatorState load(int r, Set<String> names) throws IOException {
    CoordinatorState state = new CoordinatorState(keys, names);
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
