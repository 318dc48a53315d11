package org.logdiff.live.state;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.EarlierFingerprints;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * The aliases that are stored with a group of lost markers, so that {@code --known} also matches
 * them in a run that does not compare the partition. An alias is one fingerprint, or several that
 * count only together, as after a merge of groups. Each comparison hands the aliases on to the new
 * groups. A group of keys has its {@link EarlierFingerprints} as aliases.
 */
final class StoredAliases {
  private static final String AND = "+";

  /** An alias is the name of a JSON field, and Jackson reads names of up to 50,000 characters. */
  private static final int MOST_JOINED = 1000;

  private final List<StoredFindings> earlier;
  private final Map<String, Aliases> byReplica;
  private final Set<String> known;

  StoredAliases(List<Finding> found, List<StoredFindings> earlier, Set<String> known) {
    this.earlier = earlier.stream().filter(each -> each.lack().isMarker()).toList();
    byReplica = Aliases.byReplica(found);
    this.known = known;
  }

  /** Tests the fingerprint of a stored group, or that of one of its members. */
  static Predicate<String> mutedIn(StoredFindings stored, Set<String> known) {
    Set<String> byAlias = meantBy(known, stored);
    return each -> known.contains(each) || byAlias.contains(each);
  }

  private static Set<String> meantBy(Set<String> known, StoredFindings stored) {
    Set<String> byAlias = new HashSet<>();
    stored
        .aliases()
        .forEach((alias, meant) -> {
          if (known.contains(alias) || (alias.contains(AND) && known.containsAll(parts(alias)))) {
            byAlias.addAll(meant);
          }
        });
    return byAlias;
  }

  /** Fingerprints of the muted markers that a comparison recognises, however it groups them. */
  static List<String> lastingOfMuted(StoredFindings stored, Set<String> known) {
    Predicate<String> isMuted = mutedIn(stored, known);
    if (!isMuted.test(stored.fingerprint())) {
      return stored.members().isEmpty()
          ? List.copyOf(meantBy(known, stored))
          : stored.members().stream().filter(isMuted).toList();
    }
    return stored.members().isEmpty()
        ? stored.aliases().getOrDefault(stored.fingerprint(), List.of(stored.fingerprint()))
        : stored.members();
  }

  /**
   * @param stored the form in which the group is stored
   */
  StoredFindings addedTo(StoredFindings stored, FindingGroup group) {
    return withEarlierFingerprints(withAliasesOfMarkers(stored, group), group);
  }

  private static StoredFindings withEarlierFingerprints(StoredFindings stored, FindingGroup group) {
    if (!EarlierFingerprints.existFor(group)) {
      return stored;
    }
    Map<String, List<String>> aliases = new TreeMap<>(stored.aliases());
    if (stored.members().isEmpty()) {
      aliases.put(EarlierFingerprints.of(group), List.of(stored.fingerprint()));
    } else {
      EarlierFingerprints.forEach(
          group.findings(), (earlier, present) -> aliases.put(earlier, List.of(present)));
    }
    return stored.withAliases(aliases);
  }

  /**
   * A group of keys has only earlier fingerprints, and is muted only while its keys are the same.
   */
  static boolean areOfMarkers(StoredFindings stored) {
    return stored.aliases().containsKey(stored.fingerprint())
        || (stored.lack().isMarker() && !stored.aliases().isEmpty());
  }

  private StoredFindings withAliasesOfMarkers(StoredFindings stored, FindingGroup group) {
    Aliases markers = byReplica.get(group.first().replica());
    if (markers == null || group.first().detail().aliases().isEmpty()) {
      return stored;
    }
    List<StoredFindings> before = earlier.stream().filter(stored::blamesSameAs).toList();
    List<Finding> findings = EachMarker.in(group.findings());
    List<String> whole = List.of(stored.fingerprint());
    Map<String, List<String>> aliases = new TreeMap<>();
    for (String alias : candidates(before, markers)) {
      Set<String> parts = parts(alias);
      Set<String> given = new HashSet<>(parts);
      before.forEach(each -> given.addAll(lastingOfMuted(each, parts)));
      Set<String> muted = markers.mutedBy(given);
      List<Finding> members = LazyList.filter(findings, each -> muted.contains(each.fingerprint()));
      if (members.size() == findings.size()) {
        aliases.put(alias, whole);
      } else if (!members.isEmpty()) {
        aliases.put(
            alias,
            stored.members().isEmpty()
                ? List.of(Aliases.lasting(new FindingGroup(members)))
                : members.stream().map(Finding::fingerprint).toList());
      }
    }
    if (!stored.members().isEmpty()) {
      for (Finding each : findings) {
        each.detail().aliases().forEach(alias -> aliases.put(alias, List.of(each.fingerprint())));
      }
    }
    Aliases.of(group.findings()).forEach(alias -> aliases.put(alias, whole));
    String lasting = Aliases.lasting(group);
    aliases.put(lasting, whole);
    aliases.put(stored.fingerprint(), List.of(lasting));
    return stored.withAliases(aliases);
  }

  /** The earlier aliases, all earlier groups together, and what this run mutes on the replica. */
  private Set<String> candidates(List<StoredFindings> before, Aliases markers) {
    Set<String> candidates = new HashSet<>();
    for (StoredFindings each : before) {
      candidates.add(each.fingerprint());
      candidates.addAll(each.aliases().keySet());
    }
    Set<String> stored =
        candidates.stream().flatMap(each -> parts(each).stream()).collect(Collectors.toSet());
    Stream.of(
            before.stream().map(StoredFindings::fingerprint),
            known.stream().filter(stored::contains),
            known.stream().filter(each -> stored.contains(each) || markers.recognises(each)))
        .map(parts -> parts.sorted().toList())
        .filter(parts -> !parts.isEmpty() && parts.size() <= MOST_JOINED)
        .forEach(parts -> candidates.add(String.join(AND, parts)));
    return candidates;
  }

  private static Set<String> parts(String alias) {
    return Set.copyOf(List.of(alias.split("\\" + AND)));
  }
}
