package org.logdiff.analysis.diagnosis.compare.served;

import java.util.Arrays;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/** A pass over one chunk that is given each keyed record with the views that serve it. */
abstract class ServedScan extends QuietScan {
  final ConsumerViews views;

  /** By replica: the batch that was asked about last, and the views that serve it. */
  private final long[] askedOffset;

  private final int[] answer;

  ServedScan(ConsumerViews views) {
    this.views = views;
    askedOffset = new long[views.replicas()];
    answer = new int[views.replicas()];
    Arrays.fill(askedOffset, Long.MIN_VALUE);
  }

  /** Whether the records are needed of a batch that these views serve, and no others. */
  abstract boolean wants(int serving, SegmentCursor batch);

  /**
   * A record that at least one view serves.
   *
   * @param holder the lowest replica that has it
   */
  abstract void served(RecordCursor record, int serving, int holder);

  static KeyHash keyOf(RecordCursor record) {
    return KeyHash.of(record.array(), record.keyAt(), record.keyLength());
  }

  @Override
  public final boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public final boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    SegmentCursor batch = first.span();
    if (batch.isControl() || batch.recordsCount() == 0) {
      return false;
    }
    int serving = serving(mask, alignment);
    return serving != 0 && wants(serving, batch);
  }

  @Override
  public final void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    for (int rest = mask; rest != 0; ) {
      int holder = Alignment.lowestOf(rest);
      int same = areEqualBytes ? rest : withSameRecord(holder, rest, alignment);
      ReplicaCursor cursor = alignment.cursor(holder);
      if (!cursor.span().isControl() && cursor.records().hasKey()) {
        int serving = serving(same, alignment) & views.covering(offset);
        if (serving != 0) {
          served(cursor.records(), serving, holder);
        }
      }
      rest &= ~same;
    }
  }

  private static int withSameRecord(int holder, int mask, Alignment alignment) {
    RecordCursor record = alignment.cursor(holder).records();
    int same = 1 << holder;
    for (int rest = mask & ~same; rest != 0; rest &= rest - 1) {
      if (record.hasSameContent(alignment.cursor(Alignment.lowestOf(rest)).records())) {
        same |= Integer.lowestOneBit(rest);
      }
    }
    return same;
  }

  private int serving(int mask, Alignment alignment) {
    int serving = 0;
    for (int rest = mask; rest != 0; rest &= rest - 1) {
      int r = Alignment.lowestOf(rest);
      SegmentCursor batch = alignment.cursor(r).span();
      if (askedOffset[r] != batch.lastOffset()) {
        askedOffset[r] = batch.lastOffset();
        answer[r] = views.serving(r, batch);
      }
      serving |= answer[r];
    }
    return serving;
  }
}
