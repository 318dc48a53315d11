package org.logdiff.analysis.evidence.replica;

import java.util.EnumMap;

/** Which kinds of evidence there are for a replica. What nobody has stated is unknown. */
public final class Inventory {
  public static final Inventory NOTHING_KNOWN = new Inventory(new EnumMap<>(EvidenceKind.class));

  private final EnumMap<EvidenceKind, Availability> kinds;

  private Inventory(EnumMap<EvidenceKind, Availability> kinds) {
    this.kinds = kinds;
  }

  public Availability of(EvidenceKind kind) {
    return kinds.getOrDefault(kind, Availability.UNKNOWN);
  }

  public boolean has(EvidenceKind kind) {
    return of(kind) == Availability.PRESENT;
  }

  /** Whether the broker is known to have none. */
  public boolean lacks(EvidenceKind kind) {
    return of(kind) == Availability.ABSENT;
  }

  /** Whether what is here is all that the broker has, be it nothing. */
  public boolean knows(EvidenceKind kind) {
    return of(kind) != Availability.UNKNOWN;
  }

  public Inventory with(EvidenceKind kind, Availability availability) {
    EnumMap<EvidenceKind, Availability> more = new EnumMap<>(kinds);
    more.put(kind, availability);
    return new Inventory(more);
  }

  /**
   * @param wouldBeSeen whether it would be here if the broker had it
   */
  public Inventory with(EvidenceKind kind, boolean isHere, boolean wouldBeSeen) {
    return with(kind, Availability.of(isHere, wouldBeSeen));
  }
}
