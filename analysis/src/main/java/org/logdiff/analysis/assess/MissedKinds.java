package org.logdiff.analysis.assess;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** Whether the files leave open which kind of record a finding's replica has missed. */
public final class MissedKinds {
  private MissedKinds() {}

  /**
   * The kinds that fit, as in "tombstone or ABORT marker"; empty if only that of the finding does.
   * A tombstone that went with a missed COMMIT of its own transaction is still a missed tombstone.
   */
  public static Optional<String> choice(Finding finding) {
    Optional<Lack> own = kind(finding.kind());
    if (own.isEmpty() || finding.replica() == null) {
      return Optional.empty();
    }
    Set<Lack> kinds = EnumSet.of(own.get());
    finding.readings().stream()
        .filter(cause -> cause.replica() == null || cause.replica().equals(finding.replica()))
        .flatMap(cause -> kind(cause.kind()).stream())
        .filter(kind -> own.get() != Lack.TOMBSTONE || kind != Lack.COMMIT)
        .forEach(kinds::add);
    boolean mayBeTombstone = kinds.remove(Lack.TOMBSTONE);
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    if (!mayBeTombstone) {
      return kinds.equals(EnumSet.of(Lack.COMMIT, Lack.ABORT))
          ? Optional.of("COMMIT or ABORT marker")
          : Optional.empty();
    }
    // A marker that is missing for certain has tombstones beside it, not in its place.
    if (finding.kind() == FindingKind.LOST_END_MARKER) {
      return Optional.empty();
    }
    return Optional.of(
        kinds.size() == 1 && !kinds.contains(Lack.ANY_MARKER)
            ? "tombstone or " + kinds.iterator().next() + " marker"
            : "tombstone or transaction marker");
  }

  private static Optional<Lack> kind(FindingKind kind) {
    KindTable row = KindTable.of(kind);
    return row.isLoss() && row.lack() != Lack.RECORDS ? Optional.of(row.lack()) : Optional.empty();
  }
}
