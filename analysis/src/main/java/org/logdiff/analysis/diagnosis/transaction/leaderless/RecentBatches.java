package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

/**
 * The latest batches of one producer, as a {@link TransactionAlignment} needs them. The memory does
 * not grow with the producer's transactions.
 */
public final class RecentBatches {
  /** Enough for 64 transactions, whose markers measure the skew of the clocks. */
  private static final int MOST_EARLIER = 192;

  private static final int MOST_LATER = 96;

  private final InterruptionScan.Offsets gaps;
  private final BatchRing batches = new BatchRing(MOST_EARLIER);
  private List<Growing> growing = List.of();

  /** Null before the first batch. Its data goes on up to {@link #lastOffset}. */
  private ProducerBatch latest;

  /** Of data that gaps split into many pieces, those between the first and the latest; or null. */
  private ProducerBatch middle;

  private boolean isLatestLaterPiece;
  private long lastOffset = -1;
  private long lastMs;

  private record Growing(List<ProducerBatch> batches, int finalSize) {}

  /**
   * @param gaps the offsets that may have had a marker which is not given
   */
  public RecentBatches(InterruptionScan.Offsets gaps) {
    this.gaps = gaps;
  }

  /** Takes a batch. The same batch may come again from another replica. */
  public void add(ProducerEvent event, int leaderEpoch) {
    boolean isData = event.kind() == ProducerEvent.Kind.DATA;
    if (latest != null && latest.isData() == isData && event.lastOffset() <= lastOffset) {
      return;
    }
    boolean goesOn =
        isData
            && latest != null
            && latest.isData()
            && latest.epoch() == event.producerEpoch()
            && latest.leaderEpoch() == leaderEpoch;
    boolean followsGap = leaderEpoch < 0 || gaps.areBetween(lastOffset, event.firstOffset());
    if (!goesOn || followsGap) {
      if (goesOn && isLatestLaterPiece) {
        middle = (middle == null ? latest : middle).until(lastOffset, lastMs);
      } else {
        settle();
      }
      isLatestLaterPiece = goesOn;
      latest =
          new ProducerBatch(
              typeOf(event),
              event.producerEpoch(),
              event.firstOffset(),
              event.lastOffset(),
              event.lastTimestamp(),
              event.lastTimestamp(),
              leaderEpoch,
              event.coordinatorEpoch(),
              followsGap,
              true);
    }
    lastOffset = event.lastOffset();
    lastMs = event.lastTimestamp();
  }

  private static ProducerBatch.Type typeOf(ProducerEvent event) {
    return switch (event.kind()) {
      case DATA -> ProducerBatch.Type.DATA;
      case COMMIT -> ProducerBatch.Type.COMMIT;
      case ABORT -> ProducerBatch.Type.ABORT;
      case GRAVESTONE, OTHER_CONTROL -> ProducerBatch.Type.EMPTY_MARKER;
    };
  }

  /** -1 before the first batch. */
  long lastOffset() {
    return lastOffset;
  }

  /** Ends the latest element. */
  void settle() {
    if (middle != null) {
      keep(middle);
    }
    if (latest != null) {
      keep(latest.lastOffset() == lastOffset ? latest : latest.until(lastOffset, lastMs));
    }
    middle = null;
    latest = null;
  }

  private void keep(ProducerBatch settled) {

    batches.add(settled);
    if (!growing.isEmpty()) {
      growing.forEach(each -> each.batches().add(settled));
      growing.removeIf(each -> each.batches().size() == each.finalSize());
    }
  }

  /** The batches around the present one. The list is complete after the log end. */
  List<ProducerBatch> around() {
    List<ProducerBatch> around = batches.toList();
    growing = growing.isEmpty() ? new ArrayList<>() : growing;
    growing.add(new Growing(around, around.size() + MOST_LATER));
    return Collections.unmodifiableList(around);
  }

  /** Returns the last batches of the log. */
  public List<ProducerBatch> finish() {
    settle();
    return around();
  }
}
