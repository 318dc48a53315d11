package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.index.AbortedTxn;

/** Copies one replica from its own broker into a directory. */
final class ReplicaFetch {
  /** So many responses in a row may bring nothing: an offset may have moved during each. */
  private static final int MOST_EMPTY_RESPONSES = 4;

  private static final long PAUSE_MS = 50;
  private static final int MOST_WAITS_FOR_COMMIT = 40;

  /** So many responses in a row may leave the reader no nearer to the end than it has been. */
  private static final int MOST_RESPONSES_WITHOUT_GAIN = 500;

  private final Brokers brokers;
  private final int node;
  private final Brokers.Partition partition;
  private final Path directory;
  private final Meter meter;
  private final long startMs = System.currentTimeMillis();
  private final int responseBytes;
  private final long startOffset;
  private final long lastWantedOffset;
  private final boolean isCut;
  private final long endOffsetAtStart;
  private final LogWriter log;
  private final RebuiltTransactionIndex aborted = new RebuiltTransactionIndex();
  private final RecordCursor records = new RecordCursor();
  private long nextOffset;
  private long firstBatchOffset = Long.MAX_VALUE;
  private int lastEpoch = -1;
  private long logStartOffset;
  private long lastStableOffset = Long.MAX_VALUE;
  private long highWatermark;

  /** Is told of each response. It may wait to keep a pace, or end the copy with an exception. */
  interface Meter {
    /**
     * @param logBytes of the copy so far
     */
    void fetched(int bytes, long logBytes) throws IOException;
  }

  /**
   * @param responseBytes the limit of one response
   */
  ReplicaFetch(
      Brokers brokers,
      int node,
      Brokers.Partition partition,
      Path directory,
      OffsetWindow window,
      int responseBytes,
      Meter meter)
      throws IOException {
    this.brokers = brokers;
    this.node = node;
    this.partition = partition;
    this.directory = directory;
    this.responseBytes = responseBytes;
    this.meter = meter;
    long localStartOffset = brokers.localStartOffset(node, partition);
    endOffsetAtStart = brokers.logEndOffset(node, partition);
    startOffset = window.firstIn(localStartOffset, endOffsetAtStart);
    lastWantedOffset = window.lastIn(localStartOffset, endOffsetAtStart);
    isCut = window.isCutIn(localStartOffset, endOffsetAtStart);
    nextOffset = startOffset;
    log = new LogWriter(directory, startOffset);
  }

  /** Whether a window has been read, with the markers of the transactions in it. */
  private boolean isPastWindow() {
    return nextOffset > lastWantedOffset && !aborted.isAnyOpenUpTo(lastWantedOffset);
  }

  /**
   * Reads on until the high watermark has passed all that the replica had at first. After a crash
   * it starts from a checkpoint, and the cleaner may have gone by records above that. One that
   * stays low in the ISR is the partition's own, as below min.insync.replicas.
   */
  void readAll() throws IOException {
    readToEnd();
    if (isPastWindow()) {
      return;
    }
    for (int wait = 0; nextOffset < endOffsetAtStart && wait < MOST_WAITS_FOR_COMMIT; wait++) {
      PartitionFetch.pause(PAUSE_MS);
      readToEnd();
    }
    if (nextOffset < endOffsetAtStart && !partition.isr().contains(node)) {
      throw new Refusal(
          Refusal.Kind.OTHER,
          "is out of the ISR, and serves only the part of its log that it knows to be committed; give its log dir, or try again when it follows the leader");
    }
  }

  /**
   * Reads on to the high watermark of the latest response. An end that was fixed beforehand would
   * not do: the cleaner removes records ahead of the reader for the sake of newer ones, and without
   * those the keys would look deleted.
   */
  void readToEnd() throws IOException {
    long leastLag = Long.MAX_VALUE;
    int withoutGain = 0;
    int empty = 0;
    do {
      // A read_committed fetch in a gap just below the last stable offset stays empty for ever.
      empty = fetchOnce(nextOffset < lastStableOffset && empty == 0) ? 0 : empty + 1;
      long lag = highWatermark - nextOffset;
      withoutGain = lag < leastLag ? 0 : withoutGain + 1;
      leastLag = Math.min(leastLag, lag);
      if (lag < 0 && nextOffset > startOffset) {
        throw new Refusal(Refusal.Kind.LOG_CHANGED, "has lowered its high watermark");
      }
      if (empty > MOST_EMPTY_RESPONSES) {
        throw new Refusal(
            Refusal.Kind.OTHER,
            "serves no valid batch at offset "
                + nextOffset
                + ", below its high watermark; run logdiff check on its log dir");
      }
      if (withoutGain > MOST_RESPONSES_WITHOUT_GAIN) {
        throw new Refusal(
            Refusal.Kind.OTHER,
            "is written to faster than it can be read; raise --io-nice or this client's quota");
      }
      if (empty > 1) {
        PartitionFetch.pause(PAUSE_MS);
      }
    } while (nextOffset < highWatermark && !isPastWindow());
  }

  /** Whether a longer span of the window would give more of the log. */
  boolean isCut() {
    return isCut;
  }

  /** As of the latest response. */
  long logStartOffset() {
    return logStartOffset;
  }

  /** The offset after the last batch that has been copied. */
  long endOffset() {
    return nextOffset;
  }

  /** Returns whether the response had a batch. */
  private boolean fetchOnce(boolean isReadCommitted) throws IOException {
    Brokers.Records response =
        brokers.fetch(node, partition, nextOffset, isReadCommitted, responseBytes);
    logStartOffset = response.logStartOffset();
    lastStableOffset = response.lastStableOffset();
    highWatermark = response.highWatermark();
    aborted.reported(response.aborted());
    WholeBatches batches =
        new WholeBatches(response.batches(), nextOffset, nextOffset == startOffset, highWatermark);
    log.append(batches, batch -> note(batch, isReadCommitted));
    nextOffset = batches.lastOffset() + 1;
    meter.fetched(response.batches().limit(), log.totalBytes());
    return batches.endAt() > 0;
  }

  private void note(WholeBatches batch, boolean isReadCommitted) throws IOException {
    firstBatchOffset = Math.min(firstBatchOffset, batch.baseOffset());
    RecordBatchHeader header = batch.header().orElse(null);
    if (header == null) {
      return;
    }
    lastEpoch = header.partitionLeaderEpoch();
    if (!header.isControl()) {
      if (header.isTransactional()) {
        aborted.data(header.producerId(), header.baseOffset(), isReadCommitted);
      }
      return;
    }
    ControlRecord.Type type = batch.controlType(records);
    if (type.isEndTransaction()) {
      Optional<AbortedTxn> entry =
          aborted.marker(header.producerId(), header.baseOffset(), type.abortsTransaction());
      if (entry.isPresent()) {
        log.add(entry.get());
      }
    }
  }

  /**
   * Asks for what the broker knows beside the batches, and writes the replica's manifest.
   *
   * @param now the partition after the fetch
   */
  void finish(Brokers.Partition now, Optional<FetchedReplica.EarlierHighWatermark> earlier)
      throws IOException {
    log.finish();
    long logEndOffset = brokers.logEndOffset(node, partition);
    FetchedReplica manifest =
        new FetchedReplica(
            FetchManifest.VERSION,
            startMs,
            System.currentTimeMillis(),
            Math.min(logStartOffset, nextOffset),
            startOffset,
            nextOffset,
            Math.min(lastStableOffset, nextOffset),
            logEndOffset,
            log.totalBytes(),
            partition.isr().contains(node) && now.isr().contains(node),
            aborted.isComplete(nextOffset, logEndOffset),
            leaderEpochs(),
            brokers.producers(node, partition).orElse(null),
            // Newer records of an open transaction may have been deleted, or be of a leader that no
            // broker has described yet.
            earlier
                .map(each ->
                    each.offset() >= logStartOffset && lastEpoch <= now.leaderEpoch()
                        ? each
                        : each.outdated())
                .orElse(null),
            endOffsetAtStart);
    if (partition.topicId() != null) {
      Files.writeString(
          directory.resolve(PartitionMetadata.FILE_NAME),
          "version: 0\ntopic_id: " + partition.topicId());
    }
    Files.write(directory.resolve(FetchedReplica.FILE_NAME), manifest.toJson());
  }

  /**
   * Walks the broker's leader epoch cache backwards: an epoch starts where the one before it ends.
   * For an epoch older than all that it has, a broker names that very epoch and the start of its
   * oldest ({@code LeaderEpochFileCache.endOffsetFor}, Kafka 4.2.1).
   */
  private List<FetchedReplica.Epoch> leaderEpochs() throws Refusal {
    List<FetchedReplica.Epoch> epochs = new ArrayList<>();
    Optional<Brokers.EpochEnd> current =
        lastEpoch < 0 ? Optional.empty() : brokers.endOfEpoch(node, partition, lastEpoch);
    while (current.isPresent()) {
      Brokers.EpochEnd end = current.get();
      if (end.epoch() == 0) {
        if (Math.max(firstBatchOffset, logStartOffset) < end.endOffset()) {
          epochs.add(new FetchedReplica.Epoch(0, logStartOffset));
        }
        break;
      }
      current =
          brokers
              .endOfEpoch(node, partition, end.epoch() - 1)
              .filter(older -> older.epoch() < end.epoch() && older.endOffset() < end.endOffset());
      current.ifPresent(
          older -> epochs.add(new FetchedReplica.Epoch(end.epoch(), older.endOffset())));
    }
    Collections.reverse(epochs);
    return epochs;
  }

  /** A replica is in the evidence completely or not at all: see {@link #readToEnd}. */
  void discard() throws IOException {
    log.close();
    EvidenceDirectory.delete(directory);
  }
}
