package org.logdiff.analysis.advice.repair;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Verdict;

/**
 * What a repair has seen of one partition when it compared its backup. Brokers are node ids.
 *
 * @param brokers those whose replicas the backup has
 * @param differs whether the backup shows a fault, or a key on which the replicas differ
 * @param isDetermined whether the comparison has examined all that could change its verdict
 * @param news what the plan has not seen and the backup does not prove, so that the plan is out of
 *     date
 * @param unequalRetention by broker, the settings by which it has deleted what another one keeps
 */
public record Sight(
    Set<Integer> brokers,
    Set<Integer> correct,
    boolean differs,
    boolean isDetermined,
    List<Differences.News> news,
    Map<Integer, String> unequalRetention) {

  /**
   * What a plan has approved for the partition.
   *
   * @param proven the sources that the plan has proven; none if answers decide the keys
   */
  public record Planned(Differences seen, Set<Integer> proven, Set<Integer> rebuilt) {}

  public static Sight of(Planned planned, Assessment backup, Verdict verdict) {
    Set<Integer> brokers = ids(backup.replicas().stream());
    Set<Integer> sources = new TreeSet<>(planned.proven());
    sources.retainAll(brokers);
    boolean provesSources =
        !sources.isEmpty()
            && ids(backup.provenSources().stream()).containsAll(sources)
            && backup.doCorrectReplicasDecideKeys();
    return new Sight(
        brokers,
        ids(backup.correct().stream()),
        RebuildNeed.faults(backup).findAny().isPresent() || !backup.disputes().keys().isEmpty(),
        verdict != Verdict.UNDETERMINED,
        provesSources ? List.of() : planned.seen().newsIn(backup, planned.rebuilt()),
        unequalRetentionIn(backup));
  }

  private static Map<Integer, String> unequalRetentionIn(Assessment backup) {
    Map<Integer, String> differences = new HashMap<>();
    for (Finding finding : backup.findings()) {
      String difference = finding.detail().logStart().unequalSettings();
      if (difference != null && finding.replica() != null) {
        ids(backup.replica(finding.replica()).stream())
            .forEach(broker -> differences.put(broker, difference));
      }
    }
    return differences;
  }

  /** For a backup with too few replicas to compare them. */
  public static Sight ofUncompared(Set<Integer> brokers) {
    return new Sight(brokers, Set.of(), false, false, List.of(), Map.of());
  }

  /**
   * Whether the backup still shows why a replica is rebuilt. Empty if the backup lacks that replica
   * or all its sources.
   *
   * @param showsInFetch as {@link RebuildNeed#showsInFetch} says of the plan's comparison
   */
  public Optional<RebuildNeed> need(Rebuild rebuild, boolean showsInFetch) {
    if (!rebuild.showsChange(brokers)) {
      return Optional.empty();
    } else if (differs && !rebuild.showsChange(correct)) {
      return Optional.of(RebuildNeed.SHOWN);
    }
    return Optional.of(showsInFetch && isDetermined ? RebuildNeed.GONE : RebuildNeed.UNSEEN);
  }

  private static Set<Integer> ids(Stream<AssessedReplica> replicas) {
    return replicas
        .map(each -> each.broker().nodeId())
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
