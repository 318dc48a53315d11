package org.logdiff.analysis.compare.diagnosis;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.walk.Batches;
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

  /** Every diagnosis of one partition asks about the same few offsets. */
  private final Map<Cut, Long> known = new HashMap<>();

  /**
   * The highest offset of a record that another supersedes below an end; -1 if none is seen.
   *
   * @throws IOException if the medium fails
   */
  long lastSuperseded(Replica replica, long endOffset) throws IOException {
    Cut cut = new Cut(replica.name(), endOffset);
    if (!known.containsKey(cut)) {
      known.put(cut, read(replica, endOffset));
    }
    return known.get(cut);
  }

  private static long read(Replica replica, long endOffset) throws IOException {
    Map<KeyHash, Long> latest = new HashMap<>();
    RecordCursor records = new RecordCursor();
    long superseded = -1;
    Batches batches = new Batches(replica, Math.max(0, endOffset - REACH));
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
