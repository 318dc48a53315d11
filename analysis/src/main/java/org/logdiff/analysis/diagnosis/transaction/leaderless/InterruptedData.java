package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Transactional data of one producer epoch that was open when the leader changed, or that is open
 * at the log end. Most such data belongs to healthy transactions.
 *
 * @param stretches the data, split at each change of leader; not empty
 * @param markerBefore the producer's last marker before the data; null if the log has none
 * @param nextMarker the marker whose outcome the data is served with; null while the data is open
 * @param isEpochRaised whether the producer's next batch has an epoch that the data's own marker
 *     cannot have
 * @param showsProtocol2 whether the markers around the data show transaction.version=2
 * @param isEndedBySameLeader whether the next marker came before the change of leader, as the last
 *     one of the producer
 * @param batches the producer's batches around the data
 * @param producersInLog empty unless the producer id is {@link #OTHER_PRODUCERS}
 */
public record InterruptedData(
    long producerId,
    short epoch,
    List<Stretch> stretches,
    Marker markerBefore,
    Marker nextMarker,
    boolean isEpochRaised,
    boolean showsProtocol2,
    boolean isEndedBySameLeader,
    Remains remains,
    List<ProducerBatch> batches,
    Set<Long> producersInLog) {

  /** Stands for each producer that has no batch left in the log. */
  private static final long OTHER_PRODUCERS = -1;

  /** What is left of the data. */
  public enum Remains {
    BATCHES,
    /**
     * Only batches from after the outage. The stretch has the leader epochs of the gap before them.
     */
    RETRIED_BATCHES,
    /** The batches are below the log start, so their leader epoch is unknown. */
    PRODUCER_STATE,
    /** The only stretch is a gap in which the producer may have had data. */
    NOTHING
  }

  /** A COMMIT or an ABORT. */
  public record Marker(long offset, short epoch, long timestampMs, boolean isCommit) {}

  /**
   * The data that one leader has appended, and what follows up to the producer's next batch.
   *
   * @param previousOffset the last offset of the producer's open data before; -1 if there is none
   * @param laterLeaderEpoch the leader epoch of the producer's next batch, or of the log end
   * @param skipsLeaderEpoch whether a leader epoch in between has no batch, as one without a leader
   * @param isAtLogEnd whether the producer has no later batch
   * @param hasGapAfter whether compaction may have removed a marker in between
   */
  public record Stretch(
      long previousOffset,
      OffsetRange offsets,
      long lastTimestampMs,
      int leaderEpoch,
      int laterLeaderEpoch,
      boolean skipsLeaderEpoch,
      boolean isAtLogEnd,
      boolean hasGapAfter) {

    private Stretch gapUntil(long nextOffset) {
      return new Stretch(
          offsets.last(),
          new OffsetRange(offsets.last() + 1, nextOffset - 1),
          -1,
          leaderEpoch,
          laterLeaderEpoch,
          skipsLeaderEpoch,
          false,
          true);
    }

    /**
     * A leader that is cut off from the controller can take the next transaction's data before it
     * steps down.
     */
    Stretch before(Stretch next) {
      return next.leaderEpoch != leaderEpoch || hasGapAfter
          ? this
          : new Stretch(
              previousOffset,
              offsets,
              lastTimestampMs,
              leaderEpoch,
              next.laterLeaderEpoch,
              next.skipsLeaderEpoch,
              false,
              false);
    }
  }

  /** The data that a producer may have had in a gap. */
  static InterruptedData goneFrom(
      Stretch gap, long producerId, Marker markerBefore, List<ProducerBatch> batches) {
    return new InterruptedData(
        producerId,
        (short) -1,
        List.of(gap),
        markerBefore,
        null,
        false,
        false,
        false,
        Remains.NOTHING,
        batches,
        Set.of());
  }

  /** The same for the producers that only the coordinators' logs can name. */
  static InterruptedData ofOtherProducers(Stretch gap, Set<Long> producersInLog) {
    return new InterruptedData(
        OTHER_PRODUCERS,
        (short) -1,
        List.of(gap),
        null,
        null,
        false,
        false,
        false,
        Remains.NOTHING,
        List.of(),
        producersInLog);
  }

  boolean isOfOtherProducers() {
    return producerId == OTHER_PRODUCERS;
  }

  /** Whose entries in the coordinators' logs are needed to judge data with these producer ids. */
  public static LongPredicate producersAmong(Set<Long> producerIds) {
    return id -> producerIds.contains(OTHER_PRODUCERS) || producerIds.contains(id);
  }

  /** Without the open data of some producers. */
  public static List<InterruptedData> withoutOpenOf(
      Set<Long> producerIds, List<InterruptedData> all) {
    return all.stream()
        .filter(data -> !data.isOpen() || !producerIds.contains(data.producerId))
        .toList();
  }

  public boolean isOpen() {
    return nextMarker == null;
  }

  public boolean isOpenAt(long offset) {
    return stretches.get(0).offsets.first() <= offset && (isOpen() || offset < nextMarker.offset);
  }

  /** Whether the producer goes on at a higher epoch after a stretch, without a marker. */
  boolean endsEpochWith(Stretch stretch) {
    return isEpochRaised && stretch.equals(last());
  }

  Stretch last() {
    return stretches.get(stretches.size() - 1);
  }

  /**
   * The gaps between this data and a later leader's batches, which can have held more transactions.
   */
  List<InterruptedData> gapsAfter() {
    return stretches.stream()
        .filter(each -> each.hasGapAfter && !isOpen() && !isEndedBySameLeader)
        .flatMap(each ->
            batches.stream()
                .filter(next -> next.firstOffset() > each.offsets.last())
                .limit(1)
                .map(next -> each.gapUntil(next.firstOffset())))
        .map(gap -> goneFrom(gap, producerId, markerBefore, batches))
        .toList();
  }

  /** The same data, in a log whose end is known to lie in a leader epoch that has no batch yet. */
  InterruptedData until(int presentEpoch) {
    Stretch last = last();
    // A leader that was cut off may have taken the next transaction's data too.
    boolean isOfLastLeader =
        isOpen()
            && remains == Remains.BATCHES
            && !last.hasGapAfter
            && batches.get(batches.size() - 1).leaderEpoch() == last.leaderEpoch;
    if (!(last.isAtLogEnd || isOfLastLeader) || presentEpoch <= last.laterLeaderEpoch) {
      return this;
    }
    List<Stretch> all = new ArrayList<>(stretches.subList(0, stretches.size() - 1));
    all.add(
        new Stretch(
            last.previousOffset,
            last.offsets,
            last.lastTimestampMs,
            last.leaderEpoch,
            presentEpoch,
            last.skipsLeaderEpoch || presentEpoch > last.laterLeaderEpoch + 1,
            last.isAtLogEnd,
            last.hasGapAfter));
    return new InterruptedData(
        producerId,
        epoch,
        all,
        markerBefore,
        nextMarker,
        isEpochRaised,
        showsProtocol2,
        isEndedBySameLeader,
        remains,
        batches,
        producersInLog);
  }
}
