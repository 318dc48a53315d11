package org.logdiff.analysis.advice.repair;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The proposals for a partition whose keys have several causes, small enough for a script to carry.
 * The keys of one cause are held by the same replicas, and mostly lie side by side. So each pattern
 * of holders has a few runs of offsets, and each run proposes one replica's value.
 *
 * <p>A key is given as the offsets of its values: the committed one of each replica, and then the
 * open one of each, with -1 for none.
 *
 * @param nodeIds of the replicas in that order; -1 if unknown
 * @param runs by pattern and first offset, the index of the proposed value in the key's offsets
 */
public record ProposalRuns(List<Integer> nodeIds, Map<String, NavigableMap<Long, Integer>> runs) {
  private static final int DELETE = -1;
  private static final int NO_PROPOSAL = -2;

  /** Where causes alternate more often, the remaining keys of that pattern get no proposal. */
  private static final int MOST_RUNS = 100;

  /** Takes the keys by the lowest offset of their values. */
  static final class Builder {
    private final Map<String, NavigableMap<Long, Integer>> runs = new TreeMap<>();
    private final Map<String, Long> reachedOffsets = new HashMap<>();

    /**
     * @param proposed the offset of a value, or -1 for a deletion
     */
    void add(List<Long> offsets, Optional<Long> proposed) {
      String pattern = patternOf(offsets);
      long offset = lowest(offsets);
      int choice =
          proposed.map(each -> each < 0 ? DELETE : offsets.indexOf(each)).orElse(NO_PROPOSAL);
      NavigableMap<Long, Integer> own =
          runs.computeIfAbsent(pattern, any -> new TreeMap<>(Map.of(0L, choice)));
      Map.Entry<Long, Integer> run = own.floorEntry(offset);
      if (run.getValue() != choice) {
        if (offset <= reachedOffsets.get(pattern)) { // the run has keys on both sides of this one
          own.put(run.getKey(), NO_PROPOSAL);
        } else if (own.size() <= MOST_RUNS) {
          own.put(offset, own.size() < MOST_RUNS ? choice : NO_PROPOSAL);
        }
      }
      reachedOffsets.merge(pattern, offset, Math::max);
    }

    ProposalRuns build(List<Integer> nodeIds) {
      return new ProposalRuns(nodeIds, runs);
    }
  }

  /** The offset of the proposed value, or -1 for a deletion. */
  Optional<Long> of(List<Long> offsets) {
    return Optional.ofNullable(runs.get(patternOf(offsets)))
        .map(own -> own.floorEntry(lowest(offsets)).getValue())
        .filter(choice -> choice != NO_PROPOSAL)
        .map(choice -> choice == DELETE ? Long.valueOf(-1) : offsets.get(choice));
  }

  /** Empty also if the file lacks one of the replicas. */
  Optional<Decision> of(SavedKey key) {
    if (!key.versions().stream().map(SavedKey.Version::nodeId).toList().containsAll(nodeIds)) {
      return Optional.empty();
    }
    List<Long> offsets = new ArrayList<>(Collections.nCopies(2 * nodeIds.size(), -1L));
    for (SavedKey.Version version : key.versions()) {
      int replica = nodeIds.indexOf(version.nodeId());
      if (replica >= 0 && version.value().isPresent()) {
        offsets.set(replica + (version.isOpen() ? nodeIds.size() : 0), version.offset());
      }
    }
    return of(offsets).flatMap(key::decisionAt);
  }

  /** Replaces each offset by its rank, as in {@code 0.1.0.0.0.0} if only the second has a value. */
  private static String patternOf(List<Long> offsets) {
    List<Long> ranked = offsets.stream().filter(each -> each >= 0).distinct().sorted().toList();
    return offsets.stream()
        .map(each -> Integer.toString(ranked.indexOf(each) + 1))
        .collect(Collectors.joining("."));
  }

  private static long lowest(List<Long> offsets) {
    return offsets.stream().filter(each -> each >= 0).min(Long::compare).orElse(0L);
  }
}
