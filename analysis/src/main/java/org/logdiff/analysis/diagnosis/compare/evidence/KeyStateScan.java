package org.logdiff.analysis.diagnosis.compare.evidence;

import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.KeyUpdates;
import org.logdiff.analysis.evidence.replica.key.TouchedKeyFilter;
import org.logdiff.analysis.evidence.replica.key.TouchedKeys;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The second pass over one chunk if the notes did not fit: the latest record of each touched key,
 * in each of the {@link KeyViews}.
 */
final class KeyStateScan extends QuietScan {
  private final TouchedKeys keys;
  private final KeyViews views;

  // The transactional batch that was asked about last, and the views in which it counts.
  private long askedOffset = Long.MIN_VALUE;
  private long askedProducer;
  private long answer;

  KeyStateScan(KeyTable table, TouchedKeyFilter touched, KeyViews views) {
    keys = new TouchedKeys(new KeyUpdates(table), touched);
    this.views = views;
  }

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return !first.span().isControl() && first.span().recordsCount() > 0;
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    for (int rest = mask; rest != 0; ) {
      int agreeing = areEqualBytes ? rest : alignment.agreeingWithFirst(rest);
      raise(offset, agreeing, alignment.cursor(Alignment.lowestOf(agreeing)));
      rest &= ~agreeing;
    }
  }

  private void raise(long offset, int holders, ReplicaCursor first) {
    RecordCursor record = first.records();
    if (first.span().isControl() || !record.hasKey()) {
      return;
    }
    long states = views.ofHolders(holders, offset) & viewsOf(first.span(), offset);
    if (states != 0) {
      KeyHash key = KeyHash.of(record.array(), record.keyAt(), record.keyLength());
      keys.raise(key, states, views.state(offset, !record.hasValue(), holders));
    }
  }

  private long viewsOf(SegmentCursor batch, long offset) {
    if (!batch.isTransactional()) {
      return views.ofNonTransactional(offset);
    }
    if (askedOffset != batch.baseOffset() || askedProducer != batch.producerId()) {
      askedOffset = batch.baseOffset();
      askedProducer = batch.producerId();
      answer = views.ofTransactional(askedProducer, askedOffset, batch.lastOffset());
    }
    return answer;
  }

  @Override
  public void end() {
    keys.flush();
  }
}
