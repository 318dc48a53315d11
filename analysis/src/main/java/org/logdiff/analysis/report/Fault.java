package org.logdiff.analysis.report;

import java.util.Collection;
import java.util.List;

/**
 * What a finding or a reading says has happened to its replica, as data.
 *
 * @param producerId null for none, or any
 * @param place where the missing thing can have been; empty if that is not known
 * @param isPlaceAssumed whether an assumption has narrowed the place, or chosen the finding's
 *     offset
 * @param records that consumers get wrongly, or miss, because of it
 */
public record Fault(
    LifeEvent event,
    Long producerId,
    List<OffsetRange> place,
    boolean isPlaceAssumed,
    List<OffsetRange> records) {
  public Fault {
    place = List.copyOf(place);
    records = List.copyOf(records);
  }

  /** An event, and the offsets of the records that it concerns. */
  public static Fault of(LifeEvent event, Collection<Long> records) {
    return new Fault(
        event,
        null,
        List.of(),
        false,
        records.stream().map(at -> new OffsetRange(at, at)).toList());
  }
}
