package org.logdiff.analysis.advice.repair;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.report.FindingKind;

/**
 * A replica that a script is about to drop, and what is known to be saved of it.
 *
 * @param sources the brokers that may lead while it is copied again
 * @param keepsDirectory false for a reassignment, after which the broker deletes the replica
 * @param backup the whole copies in the backup that has this replica; empty if none has it
 * @param areKeysSaved whether a file has all that the replica differs in
 */
public record Rebuild(
    String partition,
    int broker,
    Set<Integer> sources,
    boolean keepsDirectory,
    Map<Integer, Path> backup,
    boolean areKeysSaved,
    boolean isSourceDamaged) {

  /**
   * @param backups the newest first. Days can pass after a backup, so its files are looked at
   *     again.
   */
  public static Rebuild of(
      String partition,
      int broker,
      Set<Integer> sources,
      boolean keepsDirectory,
      List<Copies> backups,
      boolean areKeysSaved) {
    Map<Integer, Path> backup =
        backups.stream()
            .map(each -> each.wholeCopiesOf(partition))
            .filter(each -> each.containsKey(broker))
            .max(Comparator.comparingInt(Map::size))
            .orElse(Map.of());
    return new Rebuild(partition, broker, sources, keepsDirectory, backup, areKeysSaved, false);
  }

  /** A rebuild on disk is for a stopped broker, from which nothing can be fetched. */
  public boolean needsNewBackup() {
    return !keepsDirectory
        && (sources.isEmpty() ? backup.isEmpty() : !showsChange(backup.keySet()));
  }

  /**
   * The copies that show what the rebuild changes.
   *
   * @param evidence those that the plan was made from, as far as they are on this host
   */
  public Optional<Map<Integer, Path>> copiesToCompare(Map<Integer, Path> evidence) {
    return Stream.of(backup, evidence).filter(each -> showsChange(each.keySet())).findFirst();
  }

  public boolean showsChange(Set<Integer> copiedBrokers) {
    return copiedBrokers.contains(broker) && !Collections.disjoint(copiedBrokers, sources);
  }

  /**
   * @param isListWhole whether every disputed key of that comparison was saved
   */
  public Rebuild after(Assessment compared, boolean isListWhole) {
    boolean isDamaged =
        compared.findings(FindingKind.DAMAGED_BATCH).stream()
            .flatMap(finding -> compared.replica(finding.replica()).stream())
            .map(replica -> replica.broker().nodeId())
            .anyMatch(id -> id != null && sources.contains(id));
    return new Rebuild(
        partition,
        broker,
        sources,
        keepsDirectory,
        backup,
        isListWhole && KeyRepair.differsOnlyInKeys(compared),
        isDamaged);
  }
}
