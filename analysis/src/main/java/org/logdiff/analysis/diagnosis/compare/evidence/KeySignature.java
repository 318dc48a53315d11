package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.replica.key.KeyHash;

/**
 * Everything that the diagnosis can ask about a key, apart from its exact offsets. Keys with equal
 * signatures are one of the {@link KeyGroups}. All sets of replicas are bit masks.
 *
 * @param records the key's {@link RecordTraits#relevant} records, the latest first
 */
record KeySignature(List<OfRecord> records) {
  static final int NO_ZONE = -1;

  /**
   * @param zone see {@link RecordTraits#zoneOf}
   * @param betweenSegments where the record is missing after the last batch of a segment
   * @param zoneOfDeletedTombstone of a later tombstone that only a deleted segment has, or {@link
   *     #NO_ZONE}
   */
  record OfRecord(
      int holders,
      boolean isTombstone,
      Transaction transaction,
      int zone,
      List<SegmentEnd> betweenSegments,
      int zoneOfDeletedTombstone) {
    /** It is called for each key, and a record's own is slow without the JVM's second compiler. */
    @Override
    public boolean equals(Object other) {
      return other instanceof OfRecord that
          && holders == that.holders
          && isTombstone == that.isTombstone
          && Objects.equals(transaction, that.transaction)
          && zone == that.zone
          && betweenSegments.equals(that.betweenSegments)
          && zoneOfDeletedTombstone == that.zoneOfDeletedTombstone;
    }

    @Override
    public int hashCode() {
      return Objects.hash(
          holders, isTombstone, transaction, zone, betweenSegments, zoneOfDeletedTombstone);
    }

    private void write(Block out) {
      out.putLong(holders).putLong(isTombstone ? 1 : 0).putLong(zone);
      transaction.write(out);
      out.putList(betweenSegments, end -> out.putLong(end.replica).putLong(end.segment));
      out.putLong(zoneOfDeletedTombstone);
    }
  }

  record SegmentEnd(int replica, int segment) {}

  /** The transaction of a record. */
  sealed interface Transaction {
    /** Begins with a number that no other kind of transaction has. */
    void write(Block out);
  }

  /** The record is not transactional, or the ledger does not have its transaction. */
  enum Without implements Transaction {
    TRANSACTION,
    LEDGER_ENTRY;

    @Override
    public void write(Block out) {
      out.putLong(this == TRANSACTION ? 0 : 1);
    }
  }

  /**
   * A transaction whose COMMIT nothing disputes.
   *
   * @param abortedLater where a later ABORT of the producer can have ended a tombstone's
   *     transaction
   */
  record Committed(int holders, int withMarker, int endingWithCommit, int abortedLater)
      implements Transaction {
    @Override
    public void write(Block out) {
      out.putLong(2).putLong(holders).putLong(withMarker);
      out.putLong(endingWithCommit).putLong(abortedLater);
    }
  }

  /** One of the {@link UncontestedCommits}. */
  record Uncontested(Committed commit, boolean isHintedByCoordinator) implements Transaction {
    @Override
    public void write(Block out) {
      commit.write(out.putLong(3).putLong(isHintedByCoordinator ? 1 : 0));
    }
  }

  /** Any other transaction. Its keys share no group with those of another. */
  record Particular(long producerId, long firstOffset) implements Transaction {
    @Override
    public void write(Block out) {
      out.putLong(4).putLong(producerId).putLong(firstOffset);
    }
  }

  /** Stands for the signature where there are too many for the heap. */
  KeyHash hash() {
    Block out = new Block();
    byte[] bytes = out.putList(records, each -> each.write(out)).drain();
    return KeyHash.of(bytes, 0, bytes.length);
  }
}
