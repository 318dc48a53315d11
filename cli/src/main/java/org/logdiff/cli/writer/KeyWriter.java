package org.logdiff.cli.writer;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The program that the scripts start. Its arguments are {@code HOST:PORT CLIENT.PROPERTIES JOURNAL
 * READ_TIMEOUT_MS WAIT_SECONDS}, and then one of these:
 *
 * <ul>
 *   <li>{@code write ROWS JOB} or {@code dry-run ROWS JOB}. A record that was written for the same
 *       job may be replaced, and any other record of a key is newer than the decision.
 *   <li>{@code resume}, which only completes an interrupted batch.
 *   <li>{@code new-values ROWS PARTITIONS}, where the lines of the second file are {@code TOPIC
 *       PARTITION OFFSET}.
 *   <li>{@code gaps PARTITIONS}, which looks for offsets without a record from those offsets on.
 *   <li>{@code confirm ROWS LIST PARTITIONS}, which needs no cluster; see {@link Candidates}.
 *   <li>{@code may-write TOPIC...}
 *   <li>{@code reassign LISTS}, whose lines are {@code TOPIC PARTITION REPLICAS}.
 * </ul>
 *
 * Without arguments it only shows that this Java and this class path can run it.
 */
public final class KeyWriter {
  private static final int FAILED = 1;

  /**
   * The exit status if keys wait for an open transaction, have new values, or are not confirmed.
   */
  private static final int KEYS_IN_USE = 3;

  private KeyWriter() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 0) {
      System.out.println("The writer is ready, with " + KafkaProducer.class.getName() + ".");
      return;
    }
    Properties client = new Properties();
    try (InputStream in = Files.newInputStream(Path.of(arguments[1]))) {
      client.load(in);
    }
    client.put("bootstrap.servers", arguments[0]);
    Runtime.getRuntime().addShutdownHook(new Thread(BatchWriter::endBetweenBatches));
    int status;
    try (Leaders leaders =
        new KafkaLeaders(client, Duration.ofMillis(Long.parseLong(arguments[3])))) {
      status = run(List.of(arguments), leaders, System.out);
    }
    System.exit(status);
  }

  /** Returns the exit status. */
  public static int run(List<String> arguments, Leaders leaders, PrintStream out) {
    Session session =
        new Session(
            leaders,
            new Journal(Path.of(arguments.get(2))),
            Duration.ofMillis(Long.parseLong(arguments.get(3))),
            Duration.ofSeconds(Long.parseLong(arguments.get(4))),
            out);
    try {
      return run(session, arguments.get(5), arguments.subList(6, arguments.size())) == 0
          ? 0
          : KEYS_IN_USE;
    } catch (IOException | KafkaException e) {
      session.say(
          "The writer has stopped: %s.", e.getClass() == IOException.class ? e.getMessage() : e);
      for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
        session.say("  %s", cause);
      }
      return FAILED;
    }
  }

  /** Returns how many keys are in use. */
  private static long run(Session session, String task, List<String> operands) throws IOException {
    switch (task) {
      case "write", "resume" -> {
        Closeable lock = session.journal().lock();
        try (lock) {
          resume(session);
          long inUse = 0;
          if (!operands.isEmpty()) {
            inUse = new RowWriter(session, operands.get(1), false).write(Path.of(operands.get(0)));
            resume(session);
          }
          for (Batch batch : session.journal().allWaiting()) {
            session.say(
                "A record for %s was never acknowledged, and may still appear. Each run looks for it again.",
                batch.partition());
          }
          return inUse;
        }
      }
      case "new-values" -> {
        return new NewValues(session)
            .find(Path.of(operands.get(0)), offsetsIn(Path.of(operands.get(1))));
      }
      case "confirm" -> {
        Optional<String> obstacle =
            Candidates.confirm(
                Path.of(operands.get(0)),
                Path.of(operands.get(1)),
                offsetsIn(Path.of(operands.get(2))));
        obstacle.ifPresent(session.out()::println);
        return obstacle.isPresent() ? 1 : 0;
      }
      case "gaps" -> {
        return countGaps(session, offsetsIn(Path.of(operands.get(0))));
      }
      case "dry-run" ->
          new RowWriter(session, operands.get(1), true).write(Path.of(operands.get(0)));
      case "reassign" ->
          session
              .leaders()
              .reassign(
                  byPartition(
                      Path.of(operands.get(0)),
                      ids -> Stream.of(ids.split(",", -1)).map(Integer::valueOf).toList()));
      case "may-write" -> {
        for (String topic : operands) {
          session.writable(topic);
        }
      }
      default -> throw new IllegalArgumentException(task);
    }
    return 0;
  }

  private static void resume(Session session) throws IOException {
    Optional<Batch> unfinished = session.journal().unfinished();
    if (unfinished.isPresent()) {
      resume(session, unfinished.get());
    }
    for (Batch batch : session.journal().allWaiting()) {
      if (unfinished.filter(each -> each.partition().equals(batch.partition())).isEmpty()) {
        resume(session, batch);
      }
    }
  }

  private static void resume(Session session, Batch batch) throws IOException {
    Optional<TopicRules> topic =
        session
            .leaders()
            .describe(batch.partition().topic())
            .filter(each -> each.id().equals(batch.topicId()));
    if (topic.isPresent()) {
      session.say(
          "An earlier run was interrupted while it wrote to %s. Its records are read back first.",
          batch.partition());
      new BatchWriter(session, batch, topic.get()).resume();
    } else {
      session.journal().drop(batch);
    }
  }

  /** A consumer cannot tell a compacted record from a transaction marker. */
  private static long countGaps(Session session, Map<TopicPartition, Long> fromOffsets)
      throws IOException {
    Leaders leaders = session.leaders();
    AtomicLong gaps = new AtomicLong();
    for (Map.Entry<TopicPartition, Long> each : fromOffsets.entrySet()) {
      long from = Math.max(each.getValue(), leaders.logStartOffset(each.getKey()));
      long to = leaders.endOffset(each.getKey(), IsolationLevel.READ_UNCOMMITTED);
      gaps.addAndGet(from > to ? 1 : to - from);
      leaders.read(
          each.getKey(),
          IsolationLevel.READ_UNCOMMITTED,
          from,
          to,
          (offset, message) -> gaps.decrementAndGet());
    }
    return gaps.get();
  }

  private static Map<TopicPartition, Long> offsetsIn(Path file) throws IOException {
    return byPartition(file, Long::valueOf);
  }

  private static <T> Map<TopicPartition, T> byPartition(Path file, Function<String, T> thirdField)
      throws IOException {
    Map<TopicPartition, T> values = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.split(" ", -1);
      values.put(
          new TopicPartition(fields[0], Integer.parseInt(fields[1])), thirdField.apply(fields[2]));
    }
    return values;
  }
}
