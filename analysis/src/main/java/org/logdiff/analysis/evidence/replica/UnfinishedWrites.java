package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SmallFile;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * Tells a write that a running broker has not finished from damage. A reader can see the first
 * pages of an append, and an empty producer snapshot that was just created ({@code
 * ProducerStateManager.writeSnapshot}, Kafka 4.4.0). Only such a file goes on growing.
 */
public final class UnfinishedWrites {
  /** For so long after its last change, a file's writer may merely be waiting for a processor. */
  private static final long PATIENCE_MS = 2_000;

  private static final long POLL_MS = 10;

  private UnfinishedWrites() {}

  /**
   * The last segment of a replica, without the batch that was being appended when it was opened.
   */
  static Segment without(EvidenceView view, BrokerCopy copy, Segment active, LogEnd.Last last)
      throws IOException {
    if (last.cutPosition() < 0 || !grows(view, copy, active.log().path(), active.sizeBytes())) {
      return active;
    }
    active.log().endAt(last.cutPosition());
    return new Segment(view, active.baseOffset(), active.log(), active.index(), active.extent());
  }

  public static SmallFile<ProducerSnapshot> producerSnapshot(
      EvidenceView view, BrokerCopy copy, LogFile file) throws IOException {
    return awaited(
        view, copy, file.entry(), () -> PartitionDirectory.readProducerSnapshot(view, file));
  }

  public static SmallFile<TransactionIndex> transactionIndex(
      EvidenceView view, BrokerCopy copy, LogFile file) throws IOException {
    return awaited(
        view, copy, file.entry(), () -> PartitionDirectory.readTransactionIndex(view, file));
  }

  /** Reads a small file again for as long as it is damaged and its broker goes on writing it. */
  private static <T> SmallFile<T> awaited(
      EvidenceView view, BrokerCopy copy, DirectoryEntry listed, SmallFiles.Reading<T> reading)
      throws IOException {
    SmallFile<T> content = reading.read();
    long sizeBytes = listed.sizeBytes();
    for (int tries = 0;
        tries < ReplicaOpener.TRIES
            && !content.damages().isEmpty()
            && grows(view, copy, listed.path(), sizeBytes);
        tries++) {
      DirectoryEntry now = view.describe(listed.path());
      sizeBytes = now == null ? sizeBytes : now.sizeBytes();
      content = reading.read();
    }
    return content;
  }

  /** Waits only for a file that a broker at work has changed a moment ago. */
  private static boolean grows(EvidenceView view, BrokerCopy copy, Path file, long sizeBytes)
      throws IOException {
    if (copy.wasStoppedCleanly()) {
      return false;
    }
    DirectoryEntry now = view.describe(file);
    boolean isRecent =
        now != null
            && copy.reason() == BrokerCopy.Reason.READ_IN_PLACE
            && System.currentTimeMillis() - now.lastModifiedMs() < PATIENCE_MS;
    for (long waitedMs = 0;
        isRecent && waitedMs < PATIENCE_MS && now != null && now.sizeBytes() <= sizeBytes;
        waitedMs += POLL_MS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
      now = view.describe(file);
    }
    return now != null && now.sizeBytes() > sizeBytes;
  }
}
