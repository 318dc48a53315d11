package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The possible causes of one difference.
 *
 * @param causes the best supported first; not empty
 * @param inSync a replica that has the value and has received everything since; -1 if none is known
 * @param count null unless the gaps are too few for all tombstones that seem to be missed
 */
public record PossibleCauses(
    Difference difference,
    Tombstone tombstone,
    List<PossibleCause> causes,
    int inSync,
    Count count) {
  /**
   * @param isProbablyNotDeleted whether the key is one of a set of which most must have been lost
   */
  public record Count(OffsetShortage shortage, boolean isProbablyNotDeleted) {}

  public PossibleCauses(
      Difference difference, Tombstone tombstone, List<PossibleCause> causes, int inSync) {
    this(difference, tombstone, causes, inSync, null);
  }

  public PossibleCauses {
    causes = causes.stream().sorted(Comparator.comparing(PossibleCause::support)).toList();
  }

  static PossibleCauses ofDoubt(Difference difference, int replica, Doubt doubt) {
    return new PossibleCauses(
        difference,
        new Tombstone.Undetermined(doubt),
        List.of(new PossibleCause(replica, Support.ORDINARY, doubt)),
        -1);
  }

  public PossibleCause best() {
    return causes.get(0);
  }

  public boolean has(Class<? extends ReplicaEvent> event) {
    return causes.stream().map(PossibleCause::event).anyMatch(event::isInstance);
  }

  /** Whether likely causes blame both sides, so that no replica may be called correct. */
  public boolean isDisputed() {
    return likely().anyMatch(ReplicaEvent.WrongAssumption.class::isInstance)
        || (likely().anyMatch(ReplicaEvent.Deletion.class::isInstance)
            && likely().anyMatch(ReplicaEvent.Loss.class::isInstance));
  }

  /**
   * The causes that become findings: the best one, or, if the value was lost, the best one for each
   * loser.
   */
  public List<PossibleCause> reported() {
    if (!best().isLoss()) {
      return List.of(best());
    }
    Map<Integer, PossibleCause> byReplica = new TreeMap<>(Map.of(best().replica(), best()));
    causes.stream()
        .filter(cause -> cause.isLoss() && cause.isLikely())
        .forEach(cause -> byReplica.putIfAbsent(cause.replica(), cause));
    return List.copyOf(byReplica.values());
  }

  public PossibleCauses with(PossibleCause further) {
    return new PossibleCauses(
        difference,
        tombstone,
        Stream.concat(causes.stream(), Stream.of(further)).toList(),
        inSync,
        count);
  }

  /** The tombstone's offset, if only one cause is left and the offset needs no assumption. */
  Optional<OffsetRange> provenTombstone() {
    if (causes.size() > 1) {
      return Optional.empty();
    }
    if (tombstone instanceof Tombstone.Exists exists) {
      return Optional.of(new OffsetRange(exists.offset(), exists.offset()));
    }
    return tombstone instanceof Tombstone.Fits fits
            && fits.kind() == FindingKind.LOST_TOMBSTONE
            && fits.place().assumptions().isEmpty()
            && fits.place().beyond().isEmpty()
            && fits.place().within().only().isPresent()
        ? Optional.of(fits.place().candidates().get(0))
        : Optional.empty();
  }

  private Stream<ReplicaEvent> likely() {
    return causes.stream().filter(PossibleCause::isLikely).map(PossibleCause::event);
  }
}
