package org.logdiff.analysis.diagnosis.transaction;

import java.util.BitSet;
import java.util.List;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

/**
 * At which epochs a producer's batches in one partition show transaction protocol 2, under which an
 * epoch has one transaction only (docs/internals/semantics.md, section 4). It is no property of the
 * producer id: that outlives upgrades of the client and of the brokers.
 *
 * <p>An end at the epoch of its data shows the older protocol. A COMMIT one above its data shows
 * protocol 2, and so does any end one above that data of its own epoch follows, unless the older
 * protocol shows at either epoch. The producer is *seen to speak protocol 2* at e if that shows at
 * e+1 or below, and it cannot have gone back since.
 */
public final class ProducerProtocol {
  /** Epochs of data that a COMMIT one above follows, or an end one above and then data at that. */
  private final BitSet raised = new BitSet(0);

  /** Epochs of data that an end of the same epoch follows, as under the older protocol. */
  private final BitSet kept = new BitSet(0);

  private int dataEpoch = -1;
  private boolean hasEndOneAbove;

  /** Whether a producer's last batches show protocol 2 at an epoch. */
  public static boolean isProtocol2In(List<ProducerBatch> batches, int epoch) {
    ProducerProtocol protocol = new ProducerProtocol();
    batches.forEach(each ->
        protocol.add(each.epoch(), each.isData(), each.type() == ProducerBatch.Type.COMMIT));
    return protocol.isProtocol2(epoch);
  }

  /** Takes the producer's next batch. */
  void add(ProducerEvent event) {
    if (event.kind() != ProducerEvent.Kind.OTHER_CONTROL) {
      add(
          event.producerEpoch(),
          event.kind() == ProducerEvent.Kind.DATA,
          event.kind() == ProducerEvent.Kind.COMMIT);
    }
  }

  private void add(int epoch, boolean isData, boolean isCommit) {
    if (isData) {
      if (hasEndOneAbove && epoch == dataEpoch + 1) {
        raise();
      }
      dataEpoch = epoch;
      hasEndOneAbove = false;
    } else if (dataEpoch >= 0) {
      if (epoch == dataEpoch) {
        keep();
      } else if (epoch == dataEpoch + 1) {
        hasEndOneAbove = true;
        if (isCommit) {
          raise();
        }
      }
    }
  }

  private void raise() {
    raised.set(dataEpoch, !isOlderAround(dataEpoch));
  }

  private void keep() {
    kept.set(dataEpoch);
    raised.clear(Math.max(0, dataEpoch - 1), dataEpoch + 1);
  }

  /**
   * Whether the older protocol is seen at an epoch or at the next. Then an end one above the data
   * can be a fence, or the end of a transaction of the next epoch whose data is compacted away.
   */
  boolean isOlderAround(int epoch) {
    return epoch < 0 || kept.get(epoch) || kept.get(epoch + 1);
  }

  /**
   * Whether protocol 2 is seen at an epoch, at the next, or at an earlier one, and nothing shows
   * that the producer may have gone back to the older protocol by then.
   */
  boolean isProtocol2(int epoch) {
    if (isOlderAround(epoch) || raised.previousSetBit(epoch + 1) <= kept.previousSetBit(epoch)) {
      return false;
    }
    int nextOlder = kept.nextSetBit(epoch);
    return nextOlder < 0 || raised.previousSetBit(nextOlder) >= epoch;
  }
}
