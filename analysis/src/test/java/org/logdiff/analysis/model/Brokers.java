package org.logdiff.analysis.model;

/** Which Kafka the brokers of a history run. */
public enum Brokers {
  /**
   * As with ZooKeeper: transaction.version 0, the cleaner of 3.9, and a new leader epoch whenever a
   * broker leaves the ISR. KRaft's controller does that below metadata.version 3.6-IV0, see {@code
   * PartitionChangeBuilder.triggerLeaderEpochBumpForIsrShrinkIfNeeded}.
   */
  V3(0),
  /** Kafka 4.4 with transaction.version 2; clients may still speak the older protocol. */
  V4(2);

  private final int transactionVersion;

  Brokers(int transactionVersion) {
    this.transactionVersion = transactionVersion;
  }

  public int transactionVersion() {
    return transactionVersion;
  }
}
