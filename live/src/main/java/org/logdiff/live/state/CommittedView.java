package org.logdiff.live.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.live.state.Symptoms.Transaction;

/**
 * What one replica's committed records say about some keys, and how some transactions end. It keeps
 * no producer state: only the pending records of those keys, and only the transactions asked for.
 */
final class CommittedView {
  /** The last committed record of a key. */
  record Last(long offset, boolean hasValue) {}

  /** The marker that ends a transaction. */
  record End(long offset, boolean isCommit) {}

  private final Set<Long> hashes;
  private final Map<Long, List<Transaction>> transactionsByProducer;
  private final Map<Long, Last> lastByHash = new HashMap<>();
  private final Map<Long, Long> firstOffsetsByHash = new HashMap<>();
  private final Map<Long, Map<Long, Last>> openByProducer = new HashMap<>();
  private final Set<Transaction> open = new HashSet<>();
  private final Map<Transaction, End> ends = new HashMap<>();
  private final RecordCursor records = new RecordCursor();
  private long startOffset;

  private CommittedView(Set<Long> hashes, Set<Transaction> transactions) {
    this.hashes = hashes;
    transactionsByProducer =
        transactions.stream().collect(Collectors.groupingBy(Transaction::producerId));
  }

  /**
   * Reads a partition directory once.
   *
   * @param hashes of the keys, by {@link Symptoms#hashOf}
   * @return empty if some records cannot be read
   */
  static Optional<CommittedView> read(
      EvidenceView view, Path directory, Set<Long> hashes, Set<Transaction> transactions)
      throws IOException {
    List<SegmentFiles> segments =
        PartitionDirectory.list(view, directory)
            .map(PartitionDirectory::segments)
            .orElse(List.of());
    if (segments.isEmpty()) {
      return Optional.empty();
    }
    CommittedView committed = new CommittedView(hashes, transactions);
    committed.startOffset = segments.get(0).baseOffset();
    SegmentCursor batches = new SegmentCursor();
    for (SegmentFiles segment : segments) {
      try (ReadOnlyFile file = view.open(segment.log().path())) {
        batches.open(file, segment.baseOffset());
        for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
          if (kind != SpanKind.PREALLOCATED
              && !(kind == SpanKind.BATCH && committed.add(batches))) {
            return Optional.empty();
          }
        }
      }
    }
    return Optional.of(committed);
  }

  /** Returns whether all records of the batch could be read. */
  private boolean add(SegmentCursor batch) {
    if (!batch.isInMemory() || !records.open(batch.array(), batch.at())) {
      return false;
    }
    while (records.next()) {
      if (batch.isControl()) {
        ControlRecord.of(records.record())
            .map(ControlRecord::type)
            .filter(ControlRecord.Type::isEndTransaction)
            .ifPresent(type ->
                end(batch.producerId(), new End(records.offset(), type.commitsTransaction())));
      } else {
        addData(batch);
      }
    }
    if (batch.isTransactional() && !batch.isControl()) {
      for (Transaction each : transactionsOf(batch.producerId())) {
        if (batch.baseOffset() <= each.lastOffset()
            && each.firstOffset() <= batch.lastOffset()
            && !ends.containsKey(each)) {
          open.add(each);
        }
      }
    }
    return records.trouble() == null;
  }

  private void addData(SegmentCursor batch) {
    if (!records.hasKey()) {
      return;
    }
    long hash = Symptoms.hashOf(records.array(), records.keyAt(), records.keyLength());
    if (hashes.contains(hash)) {
      firstOffsetsByHash.putIfAbsent(hash, records.offset());
      Map<Long, Last> target =
          batch.isTransactional()
              ? openByProducer.computeIfAbsent(batch.producerId(), any -> new HashMap<>())
              : lastByHash;
      target.put(hash, new Last(records.offset(), records.hasValue()));
    }
  }

  private void end(long producerId, End end) {
    Map<Long, Last> written = openByProducer.remove(producerId);
    if (written != null && end.isCommit()) {
      written.forEach((hash, last) ->
          lastByHash.merge(hash, last, (one, other) -> one.offset > other.offset ? one : other));
    }
    for (Transaction each : transactionsOf(producerId)) {
      if (open.remove(each)) {
        ends.put(each, end);
      }
    }
  }

  private List<Transaction> transactionsOf(long producerId) {
    return transactionsByProducer.getOrDefault(producerId, List.of());
  }

  long startOffset() {
    return startOffset;
  }

  Optional<Last> lastOf(long hash) {
    return Optional.ofNullable(lastByHash.get(hash));
  }

  /** Whether the log has any record of a key up to an offset, committed or not. */
  boolean hasRecordUpTo(long hash, long offset) {
    return firstOffsetsByHash.getOrDefault(hash, Long.MAX_VALUE) <= offset;
  }

  boolean isOpen(Transaction transaction) {
    return open.contains(transaction);
  }

  /** Empty if the transaction is open, or the log has none of its batches. */
  Optional<End> endOf(Transaction transaction) {
    return Optional.ofNullable(ends.get(transaction));
  }
}
