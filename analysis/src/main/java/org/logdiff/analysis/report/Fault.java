package org.logdiff.analysis.report;

import java.util.Collection;
import java.util.List;
import org.logdiff.analysis.evidence.bulk.LazyList;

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
    place = LazyList.copyOf(place);
    records = LazyList.copyOf(records);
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
