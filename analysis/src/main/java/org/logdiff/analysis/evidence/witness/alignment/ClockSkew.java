package org.logdiff.analysis.evidence.witness.alignment;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Time;

/**
 * How far another host's clock can be ahead of a coordinator's clock. All tolerances with which
 * times are matched to transactions are here.
 *
 * <p>A leader writes a marker between the coordinator's Prepare and Complete entries, so each
 * marker bounds the skew. A duration needs only one clock. Any other comparison of two clocks only
 * ranks.
 */
public record ClockSkew(long leastMs, long mostMs) {
  static final ClockSkew ANY = new ClockSkew(Time.EARLIEST.ms() / 2, Time.LATEST.ms() / 2);

  /**
   * The skew between a coordinator and the controller that a finding may assume, and then names.
   */
  public static final long ASSUMED_MS = 1000;

  public static final String ASSUMED =
      "the clocks of the brokers and the controller differ by less than a second";

  /** The assumption of a rule that leaves a margin of {@code Invariant.CLOCKS_APART_MS}. */
  public static final String WITHIN_MARGIN = "the brokers' clocks differ by less than 45 s";

  /** Clocks of a cluster's hosts are hardly ever kept closer than that. */
  public static final long CLOSE_MS = 100;

  /** A record's timestamp that is this far off is not the time of sending. */
  public static final long UNRELATED_MS = 3_600_000;

  /** Both clocks are read in whole milliseconds. */
  private static final long ROUNDING_MS = 2;

  /** Two clocks drift apart by at most a millisecond in this time, which is 200 ppm. */
  private static final long DRIFT_PERIOD_MS = 5000;

  /** The brokers learn of a change of leader this soon after the controller. */
  private static final long METADATA_DELAY_MS = 2000;

  /** The leader's skew, if a marker is that of a transaction. */
  static ClockSkew of(ProducerBatch marker, LoggedTransaction transaction) {
    return new ClockSkew(
        marker.lastMs()
            - transaction.times().completed().msIn(marker.coordinatorEpoch())
            - ROUNDING_MS,
        marker.lastMs()
            - transaction.times().decided().msIn(marker.coordinatorEpoch())
            + ROUNDING_MS);
  }

  /**
   * The producer's skew, if some data is that of a transaction and its timestamps are the times of
   * sending.
   */
  static ClockSkew ofSender(ProducerBatch data, LoggedTransaction transaction) {
    return new ClockSkew(
        data.lastMs() - transaction.decidedMs(),
        data.firstMs() - transaction.times().previousDecidedMs());
  }

  public static ClockSkew atMost(long mostMs) {
    return new ClockSkew(ANY.leastMs, mostMs);
  }

  ClockSkew and(ClockSkew other) {
    return new ClockSkew(Math.max(leastMs, other.leastMs), Math.min(mostMs, other.mostMs));
  }

  ClockSkew or(ClockSkew other) {
    return new ClockSkew(Math.min(leastMs, other.leastMs), Math.max(mostMs, other.mostMs));
  }

  /** The skew some time earlier or later. */
  public ClockSkew drifted(long elapsedMs) {
    long driftMs = (Math.abs(elapsedMs) + DRIFT_PERIOD_MS / 2) / DRIFT_PERIOD_MS;
    return new ClockSkew(leastMs - driftMs, mostMs + driftMs);
  }

  /** The possible skew that is closest to equal clocks. */
  public long likeliestMs() {
    return Math.max(leastMs, Math.min(0, mostMs));
  }

  boolean allowsCloseClocks() {
    return Math.abs(likeliestMs()) <= CLOSE_MS;
  }

  /** The offset of the last marker that seems no later than a time of the coordinator; or -1. */
  public static long lastMarkerBy(long coordinatorMs, List<ProducerBatch> batches) {
    return batches.stream()
        .filter(each -> !each.isData() && each.lastMs() <= coordinatorMs)
        .mapToLong(ProducerBatch::lastOffset)
        .max()
        .orElse(-1);
  }

  /** Whether a transaction can have been open both before and after a time without a leader. */
  public static boolean mayOutlast(LoggedTransaction transaction, long leaderlessMs) {
    return transaction.times().lifetimeMs() >= leaderlessMs - METADATA_DELAY_MS;
  }

  /**
   * Whether the timestamps suggest that data which began in one transaction went on into a later
   * one. An application can set the timestamps, so this only ever adds doubt. This skew is the
   * producer's, and counts if it is narrow.
   */
  boolean seemsToReach(ProducerBatch data, LoggedTransaction first, LoggedTransaction later) {
    if (leastMs <= mostMs && mostMs - leastMs < UNRELATED_MS / 2) {
      return data.lastMs() - (leastMs + mostMs) / 2 > later.times().previousDecidedMs();
    }
    long startMs = first.times().startMs();
    long spanMs = data.lastMs() - data.firstMs();
    if (startMs - ASSUMED_MS <= data.firstMs() && data.firstMs() <= first.decidedMs()) {
      return data.lastMs() > later.times().previousDecidedMs();
    }
    // With another clock, only the span counts. The partition may have been added late.
    return spanMs > ASSUMED_MS && startMs + 2 * spanMs > later.times().previousDecidedMs();
  }

  /**
   * The outcome that the records' timestamps make likely.
   *
   * @param toleranceMs how far the clocks of the producer and the coordinator may differ
   * @param fitting the transactions that fit within that tolerance
   */
  public record Ranking(boolean isCommit, long toleranceMs, List<LoggedTransaction> fitting) {}

  /** Empty if transactions with different outcomes fit the timestamps, or if none fits. */
  public static Optional<Ranking> rank(List<LoggedTransaction> owners, long firstMs, long lastMs) {
    return Match.outcomeOf(fitting(owners, firstMs, lastMs, CLOSE_MS))
        .map(isCommit -> {
          long toleranceMs =
              owners.stream()
                      .filter(each -> !isCommit.equals(each.isCommit()))
                      .mapToLong(each -> distanceMs(each, firstMs, lastMs))
                      .reduce(UNRELATED_MS, Math::min)
                  - 1;
          return new Ranking(isCommit, toleranceMs, fitting(owners, firstMs, lastMs, toleranceMs));
        });
  }

  /**
   * A busy producer sends the next record within milliseconds of a commit, which is too close for
   * the clocks. But the marker below the data has ended that transaction, and all earlier ones.
   */
  public static Optional<Ranking> rankAfter(
      long markerMs, List<LoggedTransaction> owners, long firstMs, long lastMs) {
    List<LoggedTransaction> later =
        owners.stream()
            .dropWhile(each ->
                each.isCommit() == null
                    || markerMs < each.decidedMs() - CLOSE_MS
                    || markerMs > each.completedMs() + CLOSE_MS)
            .skip(1)
            .toList();
    List<LoggedTransaction> fitting = fitting(later, firstMs, lastMs, CLOSE_MS);
    return Match.outcomeOf(fitting).map(isCommit -> new Ranking(isCommit, CLOSE_MS, fitting));
  }

  /** The transactions in which a record with a timestamp of some range can have been sent. */
  private static List<LoggedTransaction> fitting(
      List<LoggedTransaction> owners, long firstMs, long lastMs, long toleranceMs) {
    return firstMs < 0 || lastMs < firstMs
        ? List.of()
        : owners.stream().filter(each -> distanceMs(each, firstMs, lastMs) <= toleranceMs).toList();
  }

  /**
   * A producer that commits has sent all records before. A fenced one may go on until the markers
   * are written.
   */
  static long distanceMs(LoggedTransaction transaction, long firstMs, long lastMs) {
    long untilMs =
        Boolean.TRUE.equals(transaction.isCommit())
            ? transaction.decidedMs()
            : transaction.completedMs();
    return Math.max(transaction.times().previousDecidedMs() - lastMs, firstMs - untilMs);
  }
}
