package org.logdiff.live.state;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.assess.Aliases;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * Chooses the aliases that are stored with a partition's findings, so that {@code --known} also
 * matches them in a run that does not compare the partition.
 *
 * @param meant as {@link Aliases#meantBy} returns it
 */
record StoredAliases(Map<String, Set<String>> meant) {
  static StoredAliases of(List<Finding> found, List<StoredFindings> earlier) {
    Set<String> candidates = new HashSet<>();
    for (StoredFindings each : earlier) {
      candidates.add(each.fingerprint());
      candidates.addAll(each.aliases().keySet());
    }
    for (FindingGroup group : FindingGroup.of(found)) {
      candidates.addAll(Aliases.of(group.findings()));
      if (group.findings().size() <= StoredFindings.MOST_MEMBERS) {
        group.findings().forEach(each -> candidates.addAll(each.detail().aliases()));
      }
    }
    return new StoredAliases(Aliases.meantBy(candidates, found));
  }

  Map<String, List<String>> ofGroup(FindingGroup group) {
    Map<String, List<String>> aliases = new TreeMap<>();
    if (!group.first().detail().aliases().isEmpty()) {
      meant.forEach(
          (alias, fingerprints) -> {
            List<String> members =
                group.findings().stream()
                    .map(Finding::fingerprint)
                    .filter(fingerprints::contains)
                    .toList();
            if (!members.isEmpty()) {
              aliases.put(
                  alias,
                  members.size() == group.findings().size()
                      ? List.of(group.fingerprint())
                      : members);
            }
          });
    }
    return aliases;
  }
}
