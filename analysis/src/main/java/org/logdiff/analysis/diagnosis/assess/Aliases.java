package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;

/**
 * Recognises the lost markers of one replica by the fingerprints that runs with other evidence have
 * printed. Transactional ids expire one by one, which changes the kinds of the findings, splits
 * their groups, and merges them with others.
 */
public final class Aliases {
  /** Every combination of so many markers, producers or groups is tried. */
  private static final int MOST_COMBINED = 10;

  /** Limits the number of combinations times the number of markers. */
  private static final long MOST_COMBINED_MARKERS = 1 << 19;

  /**
   * @param aliases the first of them is the same for all findings of one marker
   */
  private record Marker(
      String fingerprint, List<String> aliases, String cause, Long producerId, long firstOffset) {
    String identity() {
      return aliases.get(0);
    }
  }

  /** The findings of each marker, in the order of the log. Each BitSet has indexes of this list. */
  private final List<List<Marker>> markers;

  private final long[] sums;
  private final Map<String, Integer> singles = new HashMap<>();
  private final Set<String> anchors = new HashSet<>();
  private final List<BitSet> groups;
  private Map<String, BitSet> guessedGroups;

  private Aliases(List<Marker> findings) {
    markers =
        List.copyOf(
            findings.stream()
                .sorted(Comparator.comparingLong(Marker::firstOffset))
                .collect(
                    Collectors.groupingBy(
                        Marker::identity, LinkedHashMap::new, Collectors.toList()))
                .values());
    sums = new long[markers.size()];
    for (int i = 0; i < sums.length; i++) {
      sums[i] = MarkerSums.sum(marker(i).identity());
      anchors.add(MarkerSums.anchor(marker(i).identity()));
      for (String alias : marker(i).aliases()) {
        singles.put(alias, i);
      }
    }
    groups = combinations(parts(Marker::cause));
  }

  /** The fingerprints that the lost markers of a source get on a replica that is a copy of it. */
  public static Stream<String> ofCopy(
      Assessment partition, AssessedReplica source, AssessedReplica copy) {
    String node = Fingerprint.node(Optional.ofNullable(copy.broker().nodeId()), copy.name());
    return EachMarker.in(partition.findings()).stream()
        .filter(each -> isMarker(each) && source.name().equals(each.replica()))
        .map(each ->
            Fingerprint.of(
                each.kind(),
                partition.partition(),
                partition.topicId(),
                node,
                null,
                firstOffset(each)));
  }

  /** By replica, for those findings of a partition that are lost markers. */
  public static Map<String, Aliases> byReplica(List<Finding> findings) {
    return byReplica(findings, UnaryOperator.identity());
  }

  private static Map<String, Aliases> byReplica(
      List<Finding> findings, UnaryOperator<String> shown) {
    return EachMarker.in(findings).stream()
        .filter(Aliases::isMarker)
        .collect(
            Collectors.groupingBy(
                Finding::replica,
                Collectors.mapping(
                    each ->
                        new Marker(
                            each.fingerprint(),
                            each.detail().aliases().stream().map(shown).toList(),
                            FindingGroup.cause(each).intern(),
                            each.producerId(),
                            firstOffset(each)),
                    Collectors.collectingAndThen(Collectors.toList(), Aliases::new))));
  }

  /**
   * As {@link #mutedBy}, for all replicas of a partition.
   *
   * @param shown returns a fingerprint in the form that the known ones have
   */
  public static Set<String> muted(
      List<Finding> findings, Set<String> known, UnaryOperator<String> shown) {
    Set<String> muted = new HashSet<>();
    byReplica(findings, shown).values().forEach(each -> muted.addAll(each.mutedBy(known)));
    return muted;
  }

  /** The fingerprints that some findings get as one group, for each type of marker. */
  public static List<String> of(List<Finding> findings) {
    return ofGroup(
        EachMarker.in(findings).stream()
            .map(each -> List.copyOf(each.detail().aliases()))
            .toList());
  }

  private static List<String> ofGroup(List<List<String>> aliases) {
    int count = aliases.stream().mapToInt(List::size).min().orElse(0);
    return IntStream.range(0, count)
        .mapToObj(i -> Fingerprint.ofGroup(aliases.stream().map(each -> each.get(i)).toList()))
        .toList();
  }

  /** The fingerprint to offer for {@code --known}: see {@link MarkerSums}. */
  public static String lasting(FindingGroup group) {
    return group.count() > 1 && group.findings().stream().allMatch(Aliases::isMarker)
        ? MarkerSums.fingerprint(
            EachMarker.in(group.findings()).stream().map(Aliases::identity).distinct().toList())
        : group.fingerprint();
  }

  /** Whether a fingerprint may stand for some of these markers. */
  public boolean recognises(String fingerprint) {
    return singles.containsKey(fingerprint)
        || isSum(fingerprint)
        || guessed(fingerprint).isPresent();
  }

  /** The present fingerprints of the findings that some fingerprints mute together. */
  public Set<String> mutedBy(Set<String> known) {
    BitSet muted = new BitSet();
    Set<Long> givenSums = new TreeSet<>();
    Set<Long> otherSums = new TreeSet<>();
    for (String each : known) {
      Integer single = singles.get(each);
      if (single != null) {
        muted.set(single);
        otherSums.add(sums[single]);
      } else if (isSum(each)) {
        givenSums.add(MarkerSums.sum(each));
      } else {
        guessed(each)
            .ifPresent(group -> {
              muted.or(group);
              otherSums.add(sum(group));
            });
      }
    }
    if (!givenSums.isEmpty()) {
      addCovered(givenSums, otherSums, muted);
    }
    return muted.stream()
        .mapToObj(markers::get)
        .flatMap(List::stream)
        .map(Marker::fingerprint)
        .collect(Collectors.toSet());
  }

  /** A group was shown either whole, or without the markers that were muted by then. */
  private void addCovered(Set<Long> givenSums, Set<Long> otherSums, BitSet muted) {
    MarkerSums given = new MarkerSums();
    givenSums.forEach(given::add);
    otherSums.forEach(given::add);
    for (BitSet leftOut : List.of(new BitSet(), (BitSet) muted.clone())) {
      for (BitSet group : groups) {
        // The markers of a later outage come after those of the muted groups.
        long sum = 0;
        int end = 0;
        for (int i = group.nextSetBit(0); i >= 0; i = group.nextSetBit(i + 1)) {
          sum ^= leftOut.get(i) ? 0 : sums[i];
          if (given.combineTo(sum) || givenSums.contains(sum)) {
            end = i + 1;
          }
        }
        muted.or(group.get(0, end));
      }
    }
  }

  private boolean isSum(String fingerprint) {
    return Fingerprint.isWellFormed(fingerprint)
        && anchors.contains(MarkerSums.anchor(fingerprint));
  }

  /** {@link Fingerprint#ofGroup} does not show its members, so the likely ones are tried. */
  private Optional<BitSet> guessed(String fingerprint) {
    if (!Fingerprint.mayBeOfGroup(fingerprint)) {
      return Optional.empty();
    }
    if (guessedGroups == null) {
      Set<BitSet> likely = new HashSet<>(groups);
      likely.addAll(combinations(parts(Marker::producerId)));
      LongStream.range(1, 1L << Math.min(markers.size(), MOST_COMBINED))
          .forEach(mask -> likely.add(BitSet.valueOf(new long[] {mask})));
      guessedGroups = new HashMap<>();
      for (BitSet group : likely) {
        ofGroup(group.stream().mapToObj(i -> marker(i).aliases()).toList())
            .forEach(alias -> guessedGroups.put(alias, group));
      }
    }
    return Optional.ofNullable(guessedGroups.get(fingerprint));
  }

  private List<List<Integer>> parts(Function<Marker, ?> property) {
    Map<Object, List<Integer>> parts = new HashMap<>();
    for (int i = 0; i < markers.size(); i++) {
      parts.computeIfAbsent(property.apply(marker(i)), any -> new ArrayList<>()).add(i);
    }
    return List.copyOf(parts.values());
  }

  /** If there are too many, only the whole and each part that has several markers. */
  private List<BitSet> combinations(List<List<Integer>> parts) {
    if (parts.size() > MOST_COMBINED
        || (long) markers.size() << parts.size() > MOST_COMBINED_MARKERS) {
      return Stream.concat(
              Stream.of(union(parts.stream())),
              parts.stream().filter(part -> part.size() > 1).map(part -> union(Stream.of(part))))
          .toList();
    }
    return LongStream.range(1, 1L << parts.size())
        .mapToObj(mask -> union(BitSet.valueOf(new long[] {mask}).stream().mapToObj(parts::get)))
        .toList();
  }

  private static BitSet union(Stream<List<Integer>> parts) {
    return parts.flatMap(List::stream).collect(BitSet::new, BitSet::set, BitSet::or);
  }

  private long sum(BitSet group) {
    return group.stream().mapToLong(i -> sums[i]).reduce(0, (a, b) -> a ^ b);
  }

  private Marker marker(int index) {
    return markers.get(index).get(0);
  }

  /** The aliases of an example say nothing of the keys that it stands for. */
  private static boolean isMarker(Finding finding) {
    return !finding.detail().aliases().isEmpty()
        && (finding.key() == null || FurtherKeys.count(finding) == 1);
  }

  private static String identity(Finding marker) {
    return marker.detail().aliases().get(0);
  }

  private static long firstOffset(Finding marker) {
    return marker.fault() == null || marker.fault().records().isEmpty()
        ? Objects.requireNonNullElse(marker.offset(), 0L)
        : marker.fault().records().get(0).first();
  }
}
