package org.logdiff.analysis.diagnosis.transaction;

import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * What a {@link ProducerReplay} knows of one producer. Source: {@code ProducerStateEntry}, Kafka
 * 4.4.0.
 */
public final class ProducerState {
  /** An offset or a timestamp that is unknown or not there. */
  public static final long NONE = -1;

  private final long producerId;
  private short epoch = -1;
  private int lastSequence = -1;
  private long lastOffset = NONE;
  private int offsetDelta;
  private long timestampMs = NONE;
  private long seenOffset = NONE;
  private int coordinatorEpoch = -1;
  private boolean isOpen;
  private long openFirstOffset = NONE;
  private long openLastOffset = NONE;
  private short openEpoch = -1;
  private long openEpochOffset = NONE;
  private long endOffset = NONE;
  private short endEpoch = -1;
  private ProducerEvent.Kind endKind;
  private boolean speaksProtocol2;
  private boolean hasGoneBack;

  ProducerState(long producerId) {
    this.producerId = producerId;
  }

  /** The state that a producer snapshot has stored. */
  public ProducerState(ProducerEntry stored) {
    producerId = stored.producerId();
    epoch = stored.epoch();
    lastSequence = stored.lastSequence();
    lastOffset = stored.lastOffset();
    offsetDelta = stored.offsetDelta();
    timestampMs = stored.timestamp();
    coordinatorEpoch = stored.coordinatorEpoch();
    if (stored.hasOpenTransaction()) {
      joinTransaction(stored.currentTxnFirstOffset());
      openLastOffset = Math.max(openFirstOffset, lastOffset);
    }
  }

  /** A new state that has only the open transaction's epoch and first offset. */
  public ProducerState copyOfTransaction() {
    ProducerState copy = new ProducerState(producerId);
    copy.moveTo(openEpoch);
    copy.joinTransaction(openFirstOffset);
    return copy;
  }

  /**
   * Takes a batch of magic 2, if it changes nothing but how far the producer has come: data at the
   * same epoch, in no transaction or in the one that is open.
   */
  public boolean goOn(byte[] bytes, int at) {
    boolean isTransactional = HeaderFields.isTransactional(bytes, at);
    if (HeaderFields.isControl(bytes, at)
        || HeaderFields.producerEpoch(bytes, at) != epoch
        || (isTransactional && !(isOpen && openEpoch == epoch))) {
      return false;
    }
    wrote(
        HeaderFields.baseOffset(bytes, at),
        HeaderFields.lastOffset(bytes, at),
        HeaderFields.lastSequence(bytes, at),
        HeaderFields.maxTimestamp(bytes, at),
        isTransactional);
    return true;
  }

  void moveTo(short nextEpoch) {
    hasGoneBack |= nextEpoch < epoch;
    if (nextEpoch != epoch) {
      epoch = nextEpoch;
      lastSequence = -1;
      lastOffset = NONE;
      offsetDelta = 0;
    }
  }

  /** Returns whether the data at this offset begins the transaction. */
  boolean joinTransaction(long offset) {
    boolean begins = !isOpen;
    if (begins) {
      isOpen = true;
      openFirstOffset = offset;
    }
    if (begins || openEpoch != epoch) {
      openEpoch = epoch;
      openEpochOffset = offset;
    }
    return begins;
  }

  void wrote(long first, long last, int sequence, long maxTimestampMs, boolean isTransactional) {
    lastOffset = last;
    seenOffset = last;
    offsetDelta = (int) (last - first);
    lastSequence = sequence;
    timestampMs = maxTimestampMs;
    if (isTransactional) {
      openLastOffset = last;
    }
  }

  void ended(RecordBatchHeader marker, ProducerEvent.Kind kind, int markersCoordinatorEpoch) {
    moveTo(marker.producerEpoch());
    if (isOpen) {
      speaksProtocol2 =
          speaksProtocol2After(
              speaksProtocol2, epoch - openEpoch, kind == ProducerEvent.Kind.COMMIT);
    }
    isOpen = false;
    openFirstOffset = NONE;
    openEpochOffset = NONE;
    timestampMs = marker.maxTimestamp();
    seenOffset = marker.lastOffset();
    coordinatorEpoch = markersCoordinatorEpoch;
    endOffset = marker.baseOffset();
    endEpoch = epoch;
    endKind = kind;
  }

  /**
   * Whether a producer is known to use transaction.version=2 after a marker. Under the older
   * protocol, only an ABORT by the coordinator bumps the epoch.
   *
   * @param bump how far the marker's epoch is above that of its data
   */
  public static boolean speaksProtocol2After(boolean didBefore, int bump, boolean isCommit) {
    return bump != 0 && (didBefore || (bump == 1 && isCommit));
  }

  public long producerId() {
    return producerId;
  }

  public short epoch() {
    return epoch;
  }

  public int lastSequence() {
    return lastSequence;
  }

  /** The last offset of its data at the current epoch. */
  public long lastOffset() {
    return lastOffset;
  }

  public int offsetDelta() {
    return offsetDelta;
  }

  /** The timestamp of its last data or marker. */
  public long timestampMs() {
    return timestampMs;
  }

  /** The last offset of its last data or marker. */
  public long seenOffset() {
    return seenOffset;
  }

  public int coordinatorEpoch() {
    return coordinatorEpoch;
  }

  public boolean isOpen() {
    return isOpen;
  }

  public long openFirstOffset() {
    return openFirstOffset;
  }

  public long openLastOffset() {
    return openLastOffset;
  }

  /** The epoch of the open transaction's latest data. */
  public short openEpoch() {
    return openEpoch;
  }

  /** Where the open transaction's data of its latest epoch begins. */
  public long openEpochOffset() {
    return openEpochOffset;
  }

  /** The offset of its last COMMIT or ABORT. */
  public long endOffset() {
    return endOffset;
  }

  public short endEpoch() {
    return endEpoch;
  }

  public ProducerEvent.Kind endKind() {
    return endKind;
  }

  /** Whether a COMMIT has raised the epoch, and no marker has kept it since. */
  public boolean speaksProtocol2() {
    return speaksProtocol2;
  }

  /** Whether a batch ever had a lower producer epoch than one before it. */
  public boolean hasGoneBack() {
    return hasGoneBack;
  }
}
