package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.OffsetRange;

/**
 * What becomes of a producer's open transactions, why its aborted ones were aborted, and which of
 * its markers a replica lacks.
 */
public record WholeFates(
    List<Open> open, Map<Ended, AbortCause> causes, List<LostMarker> lostMarkers) {

  /** A transaction's part in one partition. */
  public record Open(String partition, Outlook outlook) {}

  /** A transaction, known by its producer and the time of its first marker. */
  public record Ended(long producerId, int epoch, Long endedMs) {}

  public Optional<AbortCause> causeOf(long producerId, int epoch, Long endedMs) {
    return Optional.ofNullable(causes.get(new Ended(producerId, epoch, endedMs)));
  }

  /** Of the transaction that is open at an offset of a partition. */
  public Optional<Outlook> outlookOf(String partition, long producerId, long offset) {
    return open.stream()
        .filter(each -> each.partition().equals(partition))
        .map(Open::outlook)
        .filter(each ->
            each.data().producerId() == producerId
                && each.data().firstOffset() <= offset
                && offset <= each.data().lastOffset())
        .findFirst();
  }

  /** The lost markers that ended some records of a producer; the records may be null. */
  public Stream<LostMarker> lostMarkersOf(long producerId, String partition, OffsetRange records) {
    return lostMarkers.stream().filter(each -> each.ends(producerId, partition, records));
  }
}
