package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import java.util.Collection;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Refuses a partition whose aborted transactions cannot fit the heap, before its logs are read. The
 * sizes are lower bounds, so that no partition is refused that could be compared.
 */
final class HeapLimits {
  /** For each entry of each replica's transaction indexes. */
  private static final int ENTRY_BYTES = 80;

  /** For each producer that such an entry names. */
  private static final int PRODUCER_BYTES = 240;

  private final long heapBytes = Runtime.getRuntime().maxMemory();
  private final long entries;

  private HeapLimits(long entries) {
    this.entries = entries;
  }

  /** Goes by the sizes of the files. One that is too large to be read takes no heap. */
  static HeapLimits require(Collection<PartitionDirectory> replicas) throws IOException {
    HeapLimits limits =
        new HeapLimits(
            replicas.stream()
                .flatMap(replica -> replica.segments().stream())
                .flatMap(segment -> segment.transactionIndex().stream())
                .mapToLong(LogFile::sizeBytes)
                .filter(bytes -> bytes <= TransactionIndex.LIMIT_BYTES)
                .map(bytes -> bytes / TransactionIndex.ENTRY_SIZE_BYTES)
                .sum());
    limits.requireRoom(0);
    return limits;
  }

  /** Goes by the producers too, which are known once a replica is open. */
  void require(Replica replica) throws IOException {
    if (bytesWith(replica.abortedTransactions().size()) > heapBytes) {
      requireRoom(
          replica.abortedTransactions().stream()
              .map(each -> each.entry().producerId())
              .sorted()
              .distinct()
              .count());
    }
  }

  private long bytesWith(long producers) {
    return entries * ENTRY_BYTES + producers * PRODUCER_BYTES;
  }

  private void requireRoom(long producers) throws IOException {
    if (bytesWith(producers) > heapBytes) {
      throw new IOException(
          "too many aborted transactions for this heap: the replicas list %s, which take at least %s. Allow more with LOGDIFF_OPTS=-Xmx%dg"
              .formatted(
                  Figures.count(entries, "transaction"),
                  Figures.bytes(bytesWith(producers)),
                  Math.ceilDiv(4 * bytesWith(producers), 1L << 30)));
    }
  }
}
