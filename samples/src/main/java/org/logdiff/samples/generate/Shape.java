package org.logdiff.samples.generate;

import java.util.Locale;

/** In what the replicas differ. All of them are healthy, unless the shape has an outage. */
public enum Shape {
  /** All replicas have the same bytes; nothing was cleaned yet. */
  EQUAL,
  /**
   * The same records, but each replica was cleaned in a round of its own: every batch with a
   * tombstone has another delete horizon, and so other bytes.
   */
  REWRITTEN,
  /** The first replica is cleaned, the others are not: they still have all superseded records. */
  BEHIND,
  /** As {@link #REWRITTEN}, in batches of one record. */
  SINGLE,
  /**
   * Interleaved transactions, every tenth aborted. The first replica is cleaned, so that it has no
   * aborted data; the others are not.
   */
  TRANSACTIONS,
  /** As {@link #TRANSACTIONS}, as Kafka Streams writes them: few producers, small batches. */
  CHANGELOG,
  /**
   * As {@link #CHANGELOG}, with keys that are written again. Each replica's cleaner has got to
   * another place, the first one's farthest.
   */
  UNEVEN,
  /** Many partitions like {@link #CHANGELOG}, and the internal topics that go with them. */
  CLUSTER,

  /**
   * While broker 2 was down, a tenth of the keys was deleted and a tenth updated, and the
   * tombstones are gone. The keys are written three times: to {@code foo-0}, spread over the
   * partitions of {@code bar}, and half of them in transactions to {@code store-changelog-0}.
   */
  OUTAGE,

  /**
   * Each producer had a transaction open when broker 2 went down, and broker 2 missed its ABORT.
   */
  LOST_ABORTS,

  /** As {@link #LOST_ABORTS}, with a COMMIT. */
  LOST_COMMITS,

  /** The loss of {@link #OUTAGE} in each partition of {@code foo}, without the other topics. */
  BROKEN,

  /**
   * Each key is inserted, and then random keys are updated or deleted. The three cleaners are at
   * different points of their cycle, and broker 2 has missed five tombstones.
   */
  LARGE,

  /** Equal replicas of a tiny topic, beside the large internal topics of many other clients. */
  BUSY,

  /**
   * As {@link #BUSY}, and the coordinator has skipped an ABORT while {@code foo-0} had no leader.
   */
  BUSY_BROKEN,

  /**
   * As {@link #BUSY}, with a damaged batch in broker 2's {@code foo-0}. The copy fits both running
   * and crashed brokers.
   */
  BUSY_COPIED;

  boolean isBusy() {
    return this == BUSY || this == BUSY_BROKEN || this == BUSY_COPIED;
  }

  boolean hasOutage() {
    return losesTombstones() || this == LOST_ABORTS || this == LOST_COMMITS || this == LARGE;
  }

  boolean losesTombstones() {
    return this == OUTAGE || this == BROKEN;
  }

  static Shape named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean hasTransactions() {
    return this == TRANSACTIONS || isChangelog();
  }

  boolean isChangelog() {
    return this == CHANGELOG || this == UNEVEN || this == CLUSTER;
  }

  /** Whether a replica was cleaned. */
  boolean isCleaned(int replica) {
    return switch (this) {
      case EQUAL, BUSY, BUSY_BROKEN, BUSY_COPIED -> false;
      case REWRITTEN, SINGLE, UNEVEN, OUTAGE, LOST_ABORTS, LOST_COMMITS, BROKEN, LARGE -> true;
      case BEHIND, TRANSACTIONS, CHANGELOG, CLUSTER -> replica == 0;
    };
  }
}
