package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** Reads batch headers to learn how a pass sees the transactions of some records. */
final class FollowedTransactions {
  private final CleanedTransactions transactions = new CleanedTransactions();
  private final Deque<FollowedRecord> ahead = new ArrayDeque<>();
  private final Map<Long, List<FollowedRecord>> openByProducer = new HashMap<>();

  private FollowedTransactions() {}

  /**
   * Stops at the last marker that matters.
   *
   * @param records in the order of their offsets
   */
  static void read(LogState log, List<FollowedRecord> records, LongConsumer bytesRead)
      throws IOException {
    FollowedTransactions walk = new FollowedTransactions();
    records.stream().filter(record -> record.batch.isTransactional()).forEach(walk.ahead::add);
    walk.read(log, bytesRead);
    walk.ahead.forEach(record -> record.isUncertain = true);
  }

  private void read(LogState log, LongConsumer bytesRead) throws IOException {
    SegmentCursor batches = SegmentCursor.ofHeaders();
    List<LogSegment> segments = log.segments();
    for (int i = 0; i < segments.size() && !isDone(); i++) {
      LogSegment segment = segments.get(i);
      long end = i + 1 < segments.size() ? segments.get(i + 1).baseOffset() : log.logEndOffset();
      transactions.expect(log.abortedTransactions(segment.baseOffset(), end));
      segment.openAt(batches, -1);
      for (SpanKind kind = batches.next(); kind != null && !isDone(); kind = batches.next()) {
        bytesRead.accept(batches.length());
        if (kind == SpanKind.BATCH) {
          meet(batches);
        } else if (kind != SpanKind.PREALLOCATED) {
          return;
        }
      }
    }
  }

  private boolean isDone() {
    return ahead.isEmpty() && openByProducer.isEmpty();
  }

  private void meet(SegmentCursor batch) {
    ControlBatch control = batch.isControl() ? ControlBatch.meet(batch, transactions) : null;
    boolean isAborted =
        control == null
            && transactions.isAborted(
                batch.isTransactional(), batch.producerId(), batch.lastOffset());
    while (!ahead.isEmpty() && ahead.peek().offset <= batch.lastOffset()) {
      FollowedRecord record = ahead.poll();
      if (control == null) {
        record.isAborted = isAborted;
        openByProducer.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(record);
      } else {
        record.isTransactionMet = control.ended().isMet();
      }
    }
    if (control != null
        && control.kind() == BatchCase.ControlKind.END
        && openByProducer.containsKey(batch.producerId())) {
      openByProducer
          .remove(batch.producerId())
          .forEach(record -> record.markerOffset = batch.lastOffset());
    }
  }
}
