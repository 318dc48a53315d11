package org.logdiff.analysis.assess;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.replica.finding.Fingerprint;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;

/** Recognises lost markers by the fingerprints that runs with other evidence have printed. */
public final class Aliases {
  /** Every combination of so many findings or groups is tried. */
  private static final int MOST_COMBINED = 10;

  private Aliases() {}

  /** The fingerprints that some findings get as one group, for each type of marker. */
  public static List<String> of(List<Finding> findings) {
    int count = findings.stream().mapToInt(each -> each.detail().aliases().size()).min().orElse(0);
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                Fingerprint.ofGroup(
                    findings.stream().map(each -> each.detail().aliases().get(i)).toList()))
        .toList();
  }

  /** For each of some fingerprints that is an alias, the present fingerprints of its findings. */
  public static Map<String, Set<String>> meantBy(Set<String> fingerprints, List<Finding> findings) {
    if (fingerprints.isEmpty()) {
      return Map.of();
    }
    Map<String, List<Finding>> byReplica =
        findings.stream()
            .filter(each -> !each.detail().aliases().isEmpty())
            .collect(Collectors.groupingBy(Finding::replica));
    Map<String, Set<String>> meant = new HashMap<>();
    for (List<Finding> markers : byReplica.values()) {
      for (List<Finding> group : possibleGroups(markers)) {
        for (String alias : of(group)) {
          if (fingerprints.contains(alias)) {
            meant.put(alias, group.stream().map(Finding::fingerprint).collect(Collectors.toSet()));
          }
        }
      }
    }
    return meant;
  }

  /** Transactional ids expire one by one, which splits a group and merges it with others. */
  private static List<List<Finding>> possibleGroups(List<Finding> markers) {
    List<List<Finding>> singles = markers.stream().map(List::of).toList();
    if (singles.size() <= MOST_COMBINED) {
      return combinations(singles);
    }
    List<List<Finding>> groups =
        FindingGroup.of(markers).stream().map(FindingGroup::findings).toList();
    List<List<Finding>> all = new ArrayList<>(singles);
    all.addAll(groups.size() <= MOST_COMBINED ? combinations(groups) : groups);
    return all;
  }

  private static List<List<Finding>> combinations(List<List<Finding>> parts) {
    return IntStream.range(1, 1 << parts.size())
        .mapToObj(
            mask ->
                IntStream.range(0, parts.size())
                    .filter(i -> (mask & (1 << i)) != 0)
                    .mapToObj(parts::get)
                    .flatMap(List::stream)
                    .toList())
        .toList();
  }
}
