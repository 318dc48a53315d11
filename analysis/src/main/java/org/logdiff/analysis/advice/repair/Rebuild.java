package org.logdiff.analysis.advice.repair;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;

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
    boolean areKeysSaved) {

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
    return new Rebuild(
        partition,
        broker,
        sources,
        keepsDirectory,
        backup,
        isListWhole && KeyRepair.differsOnlyInKeys(compared));
  }
}
