package org.logdiff.repair.writer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;

/**
 * The writer's tasks. A record that was written for the same job may be replaced, and any other
 * record of a key is newer than the decision.
 */
public final class KeyWriter {
  /** The job of the scripts that carry their tombstones. Any later job may undo those. */
  public static final String TOMBSTONES_JOB = "tombstones";

  private final Session session;

  /**
   * What has become of the rows.
   *
   * @param openKeys how many wait for an open transaction
   * @param hasSkipped whether a producer has written one of the keys since
   * @param expiredOffsets by partition, the offset up to which retention has kept values from being
   *     written
   */
  public record Outcome(long openKeys, boolean hasSkipped, Map<String, Long> expiredOffsets) {}

  /**
   * @param journal the directory in which the writer notes its records, to recognise them after an
   *     interruption
   * @param shortWait for an open transaction, before a key is skipped
   * @param longWait for an open transaction whose record the writer may have overwritten
   * @param log is told of each batch before it is sent, without its keys
   */
  public KeyWriter(
      Leaders leaders,
      Path journal,
      Duration shortWait,
      Duration longWait,
      Consumer<String> out,
      Consumer<String> log) {
    session = new Session(leaders, new Journal(journal), shortWait, longWait, out, log);
  }

  /** For a process that is told to end: lets the present batch be read back, and no other begin. */
  public static void endBetweenBatches(Consumer<String> out) {
    BatchWriter.endBetweenBatches(out);
  }

  /** Whether a record of an interrupted run may hide a producer's record. */
  public static boolean hasOpenBatch(Path journal) throws IOException {
    return new Journal(journal).hasOpenBatch();
  }

  /** Whether a job has written records with this journal. */
  public static boolean hasWritten(Path journal, String job) throws IOException {
    return new Journal(journal).hasWritten(job);
  }

  public Outcome write(Path rows, String job) throws IOException {
    try (Closeable _ = session.journal().lock()) {
      completeBatches();
      Outcome outcome = new RowWriter(session, job, false).write(rows);
      completeBatches();
      reportWaiting();
      return outcome;
    }
  }

  public Outcome dryRun(Path rows, String job) throws IOException {
    return new RowWriter(session, job, true).write(rows);
  }

  /** Only completes an interrupted batch. */
  public void resume() throws IOException {
    try (Closeable _ = session.journal().lock()) {
      completeBatches();
      reportWaiting();
    }
  }

  /** Completes an interrupted batch, and keeps other writers out until the result is closed. */
  public SequenceWriter sequences() throws IOException {
    Closeable lock = session.journal().lock();
    try {
      completeBatches();
      reportWaiting();
      return new SequenceWriter(session, lock);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** See {@link NewValues#find}. */
  public long countNewValues(Path rows, Map<TopicPartition, Long> searched) throws IOException {
    return new NewValues(session).find(rows, searched);
  }

  public void checkMayWrite(Collection<String> topics) throws IOException {
    for (String topic : topics) {
      session.writable(topic);
    }
  }

  private void reportWaiting() throws IOException {
    for (Batch batch : session.journal().allWaiting()) {
      session.say(
          "A record for %s was never acknowledged, and may still appear. Each run looks for it again.",
          batch.partition());
    }
  }

  private void completeBatches() throws IOException {
    Optional<Batch> unfinished = session.journal().unfinished();
    long doubtfulKeys = unfinished.isPresent() ? complete(unfinished.get()) : 0;
    for (Batch batch : session.journal().allWaiting()) {
      if (unfinished.filter(each -> each.partition().equals(batch.partition())).isEmpty()) {
        doubtfulKeys += complete(batch);
      }
    }
    if (doubtfulKeys > 0) {
      throw new BadInput(
          "the log cannot show whether the interrupted run has overwritten a producer's record of the %s above. Have the topic's team check each key, and produce its latest value again if that is missing. Keep this output, because the next run goes on without naming the keys again."
              .formatted(doubtfulKeys == 1 ? "key" : doubtfulKeys + " keys"));
    }
  }

  /** Returns the number of keys that can no longer be checked. */
  private int complete(Batch batch) throws IOException {
    Optional<TopicRules> topic =
        session
            .leaders()
            .describe(batch.partition().topic())
            .filter(each -> each.id().equals(batch.topicId()));
    if (topic.isPresent()) {
      session.say(
          "An earlier run was interrupted while it wrote to %s. Its records are read back first.",
          batch.partition());
      return new BatchWriter(session, batch, topic.get()).resume();
    }
    session.journal().drop(batch);
    return 0;
  }
}
