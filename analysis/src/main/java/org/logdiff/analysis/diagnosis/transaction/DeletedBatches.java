package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * What segments that await deletion still tell of a log (docs/internals/semantics.md, section 6).
 *
 * @param ends the full end markers there, by offset, with an empty mask: no log needs to have them
 * @param offsets of all batches there, so that it is known what was at these
 */
public record DeletedBatches(List<ProducerEvent> ends, OffsetRanges offsets) {
  public static final DeletedBatches NONE = new DeletedBatches(List.of(), OffsetRanges.firstOf(1));

  public DeletedBatches {
    ends = List.copyOf(ends);
  }

  public boolean isEmpty() {
    return ends.isEmpty() && offsets.isEmpty();
  }
}
