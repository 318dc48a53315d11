package org.logdiff.analysis.command.export;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * How far two replicas are proven to be copies of one log. Kafka's replication rests on this: logs
 * that have the same leader epoch at an offset are the same up to it (KIP-101). Without epochs, a
 * record that both have at the same offset shows it. A record in which they differ ends it.
 */
final class SharedHistory {

  private SharedHistory() {}

  /** Exclusive; 0 if they share nothing. */
  static long endOffset(GivenReplica own, GivenReplica other) throws IOException {
    if (own.topicId().isPresent()
        && other.topicId().isPresent()
        && !own.topicId().equals(other.topicId())) {
      return 0;
    }
    long byEpochs = byEpochs(own.replica(), other.replica());
    long byRecords = 0;
    LogWalk walk = new LogWalk(own, false).skipTo(other.replica().logStartOffset());
    Seeker seeker = new Seeker(other);
    RecordCursor records = new RecordCursor();
    for (Piece piece = walk.next(); piece != null; piece = walk.next()) {
      if (!(piece instanceof IntactBatch batch)) {
        continue;
      }
      Piece there = seeker.reaching(batch.firstOffset());
      if (there == null) {
        break;
      }
      if (there instanceof IntactBatch same && isSame(batch.header, same.header)) {
        byRecords = batch.lastOffset() + 1;
        continue;
      }
      records.open(batch.array, batch.at);
      while (records.next()) {
        RecordCursor theirs = seeker.recordAt(records.offset());
        if (theirs != null && !records.hasSameContent(theirs)) {
          // Epochs that agree on different records prove nothing.
          return records.offset() < byEpochs ? byRecords : Math.max(byRecords, byEpochs);
        }
        byRecords = theirs == null ? byRecords : records.offset() + 1;
      }
    }
    return Math.max(byRecords, byEpochs);
  }

  private static boolean isSame(RecordBatchHeader one, RecordBatchHeader other) {
    return !one.isLegacy() && one.baseOffset() == other.baseOffset() && one.crc() == other.crc();
  }

  /** The end of the last stretch to which both give the same epoch. */
  private static long byEpochs(Replica own, Replica other) {
    long end = 0;
    for (LeaderEpochs.Entry entry : own.leaderEpochs().entries()) {
      for (LeaderEpochs.Entry theirs : other.leaderEpochs().entries()) {
        if (entry.epoch() == theirs.epoch()) {
          long until =
              Math.min(
                  own.leaderEpochs().nextStartAbove(entry.startOffset()),
                  Math.min(
                      other.leaderEpochs().nextStartAbove(theirs.startOffset()),
                      other.logEndOffset()));
          end = until > Math.max(entry.startOffset(), theirs.startOffset()) ? until : end;
        }
      }
    }
    return end;
  }
}
