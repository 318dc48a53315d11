package org.logdiff.analysis.diagnosis.check.core;

import java.nio.file.Path;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * A batch that a walk has come to; of magic 0 and 1, what its format has no field for is -1.
 *
 * @param segment number of its segment
 * @param position of the batch in that file
 * @param kind what it is for the producer's state; DATA, too, if it is not transactional
 * @param coordinatorEpoch of a full end marker, else -1
 */
public record WalkedBatch(
    int segment,
    Path file,
    long position,
    RecordBatchHeader header,
    ProducerEvent.Kind kind,
    int coordinatorEpoch) {

  public long baseOffset() {
    return header.baseOffset();
  }

  public long lastOffset() {
    return header.lastOffset();
  }

  public boolean isTransactionalData() {
    return kind == ProducerEvent.Kind.DATA && header.isTransactional() && header.hasProducerId();
  }

  public boolean isEnd() {
    return kind.isEnd() && header.hasProducerId();
  }
}
