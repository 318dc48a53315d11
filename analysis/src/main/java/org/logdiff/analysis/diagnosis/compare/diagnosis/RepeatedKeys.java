package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Shows that a replica's cleaner has never passed an offset: a key occurs twice below it. Its
 * checkpoint cannot show that, for a truncation sets it back.
 */
public final class RepeatedKeys {
  /** Offsets looked at. Fewer prove less, and nothing false. */
  private static final int REACH = 50_000;

  private record Cut(String replica, long offset) {}

  /**
   * @param lastSuperseded the highest offset from there on whose key occurs again; -1 if none does
   */
  private record Searched(long fromOffset, long lastSuperseded) {}

  /** Every diagnosis of one partition asks about the same few offsets. */
  private final Map<Cut, Searched> known = new HashMap<>();

  /**
   * Whether a key is seen twice between two offsets, both exclusive. Only the records between them
   * are read, so the questions about hundreds of leader epochs together read the log about once.
   *
   * @throws IOException if the medium fails
   */
  boolean areBetween(Replica replica, long offset, long endOffset) throws IOException {
    Cut cut = new Cut(replica.name(), endOffset);
    long lowest = Math.max(0, endOffset - REACH);
    Searched searched = known.getOrDefault(cut, new Searched(endOffset, -1));
    if (searched.lastSuperseded < 0 && searched.fromOffset > Math.max(lowest, offset + 1)) {
      long twiceAsFar = searched.fromOffset - (endOffset - searched.fromOffset);
      long from = Math.max(lowest, Math.min(offset + 1, twiceAsFar));
      searched = new Searched(from, lastSuperseded(replica, from, endOffset));
      known.put(cut, searched);
    }
    return searched.lastSuperseded > offset;
  }

  private static long lastSuperseded(Replica replica, long fromOffset, long endOffset)
      throws IOException {
    Map<KeyHash, Long> latest = new HashMap<>();
    RecordCursor records = new RecordCursor();
    long superseded = -1;
    Batches batches = new Batches(replica, fromOffset);
    for (SegmentCursor batch = batches.next();
        batch != null && batch.lastOffset() < endOffset;
        batch = batches.next()) {
      boolean counts =
          !batch.isTransactional() && !batch.isControl() && records.open(batch.array(), batch.at());
      while (counts && records.next()) {
        Long before =
            records.hasKey()
                ? latest.put(
                    KeyHash.of(records.array(), records.keyAt(), records.keyLength()),
                    records.offset())
                : null;
        superseded = before == null ? superseded : Math.max(superseded, before);
      }
    }
    return superseded;
  }
}
