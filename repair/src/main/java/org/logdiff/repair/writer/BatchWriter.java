package org.logdiff.repair.writer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.writer.Batch.Attempt;

/**
 * Writes one batch so that no record of a producer is lost. Kafka has no conditional write, so a
 * producer's record can land between the check and the write. The log is therefore read back, and
 * such a record is written once more, until the producer's latest record is the last of its key.
 */
final class BatchWriter {
  private static final int MOST_ROUNDS = 100;
  private static final int END_WAIT_SECONDS = 25;
  private static final ReentrantLock UNDER_WAY = new ReentrantLock(true);

  /** A leader appends a record within this time or never, even if its clock is off. */
  private static final long LONGEST_DELIVERY_MS = Duration.ofHours(1).toMillis();

  private record Produced(long offset, Message message) {}

  private final Session session;
  private final Leaders leaders;
  private final Batch batch;
  private final TopicPartition partition;
  private final TopicRules topic;

  /** The keys whose record was recognised in the log by its content alone. */
  private final Set<String> guessed = new HashSet<>();

  private long endOffset;

  BatchWriter(Session session, Batch batch, TopicRules topic) {
    this.session = session;
    this.batch = batch;
    this.topic = topic;
    leaders = session.leaders();
    partition = batch.partition();
    endOffset = batch.checkedOffset();
  }

  /** A record of the waiting batch can appear at any moment, and must not pass for a producer's. */
  static BatchWriter next(
      Session session, String job, TopicPartition partition, TopicRules topic, long checkedOffset)
      throws IOException {
    Optional<Batch> waiting = session.journal().waiting(partition);
    Batch batch =
        new Batch(
            job,
            partition,
            topic.id(),
            waiting.map(Batch::checkedOffset).orElse(checkedOffset),
            waiting.map(Batch::attempts).orElseGet(ArrayList::new));
    return new BatchWriter(session, batch, topic);
  }

  /**
   * After a failure the batch stays in the journal, because a record may still arrive.
   *
   * @param messages with the timestamps that they are to have
   */
  Leaders.Sent write(List<Message> messages, long checkedOffset) throws IOException {
    endOffset = checkedOffset;
    UNDER_WAY.lock();
    try {
      Leaders.Sent sent = send(messages, false);
      restoreOverwritten();
      session.journal().finish(batch, Set.of());
      return sent;
    } finally {
      UNDER_WAY.unlock();
    }
  }

  /** For a process that is told to end: lets the present batch be read back, and no other begin. */
  static void endBetweenBatches(Consumer<String> out) {
    try {
      if (!UNDER_WAY.tryLock(END_WAIT_SECONDS, TimeUnit.SECONDS)) {
        out.accept("The writer ends before its records are read back. Run this again soon.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Completes the batch of a run that was interrupted.
   *
   * @return how many keys were named because they can no longer be checked; no later run names them
   */
  int resume() throws IOException {
    restoreOverwritten();
    List<String> doubtful = new RemovedRecords(leaders, batch).doubtfulKeys();
    if (!doubtful.isEmpty()) {
      session.say(
          "  %s: some offsets from %s on have no record. They were compacted since the interruption, unless they are transaction markers. If a producer wrote one of these keys between the check and the write, its record is lost:",
          partition, batch.checkedOffset());
      doubtful.forEach(key -> session.say("    %s", key));
    }
    session.journal().finish(batch, Set.copyOf(doubtful));
    return doubtful.size();
  }

  /** The offsets of the writer's records, without the copies of producers' records. */
  OffsetSet ownOffsets() {
    return batch.ownOffsets();
  }

  void check(Leaders.Sent sent) throws IOException {
    if (sent.failure().isPresent()) {
      throw new IOException(
          "a record could not be written to " + partition + ": " + sent.failure().get());
    }
  }

  private Leaders.Sent send(List<Message> messages, boolean areCopies) throws IOException {
    List<Attempt> attempts = batch.attempts();
    int first = attempts.size();
    for (Message each : messages) {
      attempts.add(
          new Attempt(
              each.key(),
              each.digest(),
              each.timestampMs(),
              areCopies,
              endOffset,
              Leaders.UNACKNOWLEDGED));
    }
    session.journal().save(batch);
    Leaders.Sent sent =
        session.send(partition, messages, areCopies ? ", which repeat records of producers" : "");
    for (int i = 0; i < messages.size(); i++) {
      attempts.set(first + i, attempts.get(first + i).at(sent.offsets().get(i)));
    }
    attempts.removeIf(each -> each.offset() == Leaders.REJECTED);
    session.journal().save(batch);
    return sent;
  }

  private void restoreOverwritten() throws IOException {
    for (int round = 0; round < MOST_ROUNDS; round++) {
      endOffset = leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
      batch.attempts().forEach(each -> endOffset = Math.max(endOffset, each.offset() + 1));
      findUnacknowledged();
      Map<String, Attempt> lastOwn = new HashMap<>();
      batch.attempts().stream()
          .filter(Attempt::isInLog)
          .forEach(each ->
              lastOwn.merge(
                  each.key(), each, (one, other) -> one.offset() > other.offset() ? one : other));
      Map<String, Long> raced = racedKeys(lastOwn);
      if (raced.isEmpty()) {
        return;
      }
      long stableOffset =
          Math.min(endOffset, leaders.endOffset(partition, IsolationLevel.READ_COMMITTED));
      Map<String, Produced> committed = lastCommitted(raced.keySet(), stableOffset);
      List<Produced> overwritten = new ArrayList<>();
      boolean isAnyOpen = false;
      for (Map.Entry<String, Long> key : raced.entrySet()) {
        Attempt own = lastOwn.get(key.getKey());
        Produced theirs = committed.get(key.getKey());
        if (theirs != null && theirs.offset() > own.offset()) {
          continue;
        }
        if (key.getValue() >= stableOffset) {
          isAnyOpen = true;
        } else if (theirs != null && theirs.message().digest() != own.digest()) {
          overwritten.add(theirs);
        }
      }
      if (!overwritten.isEmpty()) {
        writeAgain(overwritten);
      } else if (isAnyOpen) {
        awaitTransactions(stableOffset);
      } else {
        return;
      }
    }
    throw new IOException(
        "producers keep writing the same keys of " + partition + " as the writer");
  }

  /** Looks for the records whose acknowledgement was lost in a kill or a timeout. */
  private void findUnacknowledged() throws IOException {
    List<Attempt> attempts = batch.attempts();
    Map<String, List<Integer>> missing = new HashMap<>();
    for (int i = 0; i < attempts.size(); i++) {
      if (!attempts.get(i).isInLog()) {
        missing.computeIfAbsent(attempts.get(i).key(), any -> new ArrayList<>()).add(i);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    readOthers(
        IsolationLevel.READ_UNCOMMITTED,
        endOffset,
        (offset, message) -> {
          Integer index =
              missing.getOrDefault(message.key(), List.of()).stream()
                  .filter(each -> isRecordOf(attempts.get(each), offset, message))
                  .findFirst()
                  .orElse(null);
          if (index != null) {
            attempts.set(index, attempts.get(index).at(offset));
            missing.get(message.key()).remove(index);
            if (topic.hasLogAppendTime()) {
              guessed.add(message.key());
            }
          }
        });
  }

  private boolean isRecordOf(Attempt attempt, long offset, Message message) {
    return offset >= attempt.lowestOffset()
        && message.digest() == attempt.digest()
        && (topic.hasLogAppendTime()
            ? message.timestampMs() < attempt.timestampMs() + LONGEST_DELIVERY_MS
            : message.timestampMs() == attempt.timestampMs());
  }

  /** The keys that a producer wrote before the writer, each with the producers' last offset. */
  private Map<String, Long> racedKeys(Map<String, Attempt> lastOwn) throws IOException {
    Map<String, Long> raced = new LinkedHashMap<>();
    readOthers(
        IsolationLevel.READ_UNCOMMITTED,
        endOffset,
        (offset, message) -> {
          Attempt own = lastOwn.get(message.key());
          if (own != null && (offset < own.offset() || raced.containsKey(message.key()))) {
            raced.put(message.key(), offset);
          }
        });
    return raced;
  }

  private Map<String, Produced> lastCommitted(Set<String> keys, long stableOffset)
      throws IOException {
    Map<String, Produced> last = new HashMap<>();
    readOthers(
        IsolationLevel.READ_COMMITTED,
        stableOffset,
        (offset, message) -> {
          if (keys.contains(message.key())) {
            last.put(message.key(), new Produced(offset, message));
          }
        });
    return last;
  }

  /** Reads the records since the check that are not known to be the writer's own. */
  private void readOthers(IsolationLevel isolation, long to, Leaders.Records into)
      throws IOException {
    Set<Long> own = batch.attempts().stream().map(Attempt::offset).collect(Collectors.toSet());
    Map<String, Long> checkedOffsets =
        batch.attempts().stream()
            .collect(Collectors.toMap(Attempt::key, Attempt::lowestOffset, Math::min));
    leaders.read(
        partition,
        isolation,
        Math.max(batch.checkedOffset(), leaders.logStartOffset(partition)),
        to,
        (offset, message) -> {
          if (!own.contains(offset)
              && offset >= checkedOffsets.getOrDefault(message.key(), Long.MAX_VALUE)) {
            into.accept(offset, message);
          }
        });
  }

  private void writeAgain(List<Produced> overwritten) throws IOException {
    for (Produced each : overwritten) {
      session.say(
          "  %s: a producer wrote %s at offset %s, between the check and the write. The producer's record is written again, so that it is the last one.",
          partition, each.message().key(), each.offset());
      if (guessed.remove(each.message().key())) {
        session.say(
            "  Have the topic's team check that key. With LogAppendTime, the record of the interrupted run cannot be distinguished from an equal record of a producer.");
      }
    }
    long nowMs = System.currentTimeMillis();
    check(
        send(
            overwritten.stream().map(each -> topic.stamped(each.message(), nowMs)).toList(), true));
  }

  private void awaitTransactions(long stableOffset) throws IOException {
    session.say(
        "  %s: a producer wrote between the check and the write. Waiting until the transaction at offset %s has ended.",
        partition, stableOffset);
    if (!leaders.awaitStable(partition, stableOffset + 1, session.longWait())) {
      throw new IOException(
          "the transaction at offset %s of %s is still open (WAIT_SECONDS), and the writer's record may hide a producer's record until the next run"
              .formatted(stableOffset, partition));
    }
  }
}
