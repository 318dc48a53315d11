package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.message.InternalTopic;

/**
 * Asks the other partitions of a transaction. Each new question reads segments, so it is for those
 * that stay open, and several are best {@linkplain #prepare prepared} together. Serves several
 * threads.
 *
 * <p>A segment is read if a producer snapshot around it names the producer at a fitting epoch, or
 * if it has 64 KiB at most. So a producer is missed that came and expired within one larger
 * segment. One partition asks 100 questions at most.
 */
public final class Siblings {
  /** The default of transaction.max.timeout.ms. */
  static final long LONGEST_TRANSACTION_MS = 15 * 60_000;

  /**
   * Of one question. With more the siblings are silent, since the one that matters may be missing.
   */
  private static final int MOST_TRACES = 500_000;

  private static final int MOST_TRACES_TOGETHER = 100_000;

  /** A segment up to this size is read even if no producer snapshot names the producer. */
  public static final long ALWAYS_READ_BYTES = 64 << 10;

  private final Traces traces;
  private final Map<Map.Entry<TopicPartition, CoordinatorWord.Question>, Optional<SiblingVerdict>>
      answers = new HashMap<>();
  private final Map<Data, List<CoordinatorWord.Neighbour>> neighbours = new HashMap<>();

  private record Data(
      TopicPartition partition,
      long producerId,
      ProducerBatch batch,
      long endMs,
      Set<TopicPartition> others) {
    /** A producer snapshot has the timestamp of a record or of a marker. */
    Traces.Window window() {
      return new Traces.Window(
          batch.epoch(),
          batch.epoch() + 1,
          Math.min(batch.firstMs(), endMs) - LONGEST_TRANSACTION_MS,
          Math.max(batch.lastMs(), endMs) + LONGEST_TRANSACTION_MS);
    }

    /** The records of __consumer_offsets have a broker's timestamps. */
    boolean isWorthReading(TopicPartition other) {
      return !other.equals(partition)
          && InternalTopic.of(other.topic()).isEmpty()
          && (others.isEmpty() ? other.topic().equals(partition.topic()) : others.contains(other));
    }
  }

  /**
   * @param logDirs the brokers' names by log dir
   */
  public Siblings(EvidenceView view, Map<Path, String> logDirs) {
    traces = new Traces(view, logDirs);
  }

  /**
   * What they say of a transaction's end.
   *
   * @param partitions those that have its marker
   */
  public record Answer(CoordinatorWord.Decision decision, long markerMs, List<String> partitions) {}

  /**
   * @param lastMs timestamp of the transaction's last data in the partition that asks
   */
  public synchronized Optional<Answer> ask(
      TopicPartition asking, long producerId, short epoch, long lastMs) {
    CoordinatorWord.Question question = new CoordinatorWord.Question(producerId, epoch, lastMs);
    prepare(asking, List.of(question));
    return answers
        .get(Map.entry(asking, question))
        .map(verdict ->
            new Answer(
                verdict.toDecision(),
                verdict.marker().timestampMs(),
                verdict.own().stream()
                    .map(trace -> trace.partition().toString())
                    .distinct()
                    .toList()));
  }

  /** In the place of the coordinator's log. */
  public CoordinatorWord wordFor(TopicPartition asking) {
    return new CoordinatorWord() {
      @Override
      public Optional<Decision> decision(long producerId, short epoch, long firstMs, long lastMs) {
        return ask(asking, producerId, epoch, lastMs).map(Answer::decision);
      }

      @Override
      public void prepare(List<Question> questions) {
        Siblings.this.prepare(asking, questions);
      }

      @Override
      public List<Neighbour> neighboursOf(
          long producerId, ProducerBatch data, long endMs, Set<TopicPartition> partitions) {
        return neighbours(new Data(asking, producerId, data, endMs, partitions));
      }

      @Override
      public boolean mayBeElsewhere(long producerId) {
        synchronized (Siblings.this) {
          return !traces.hasOtherPartitionThan(asking);
        }
      }
    };
  }

  /**
   * Answers some questions with one pass over the segments, unless their traces are too many for
   * that.
   */
  synchronized void prepare(TopicPartition asking, List<CoordinatorWord.Question> questions) {
    List<CoordinatorWord.Question> open =
        questions.stream()
            .distinct()
            .filter(each -> !answers.containsKey(Map.entry(asking, each)))
            .toList();
    if (!open.isEmpty() && !answer(asking, open)) {
      prepare(asking, open.subList(0, open.size() / 2));
      prepare(asking, open.subList(open.size() / 2, open.size()));
    }
  }

  /** Each replica of a partition asks the same. */
  private synchronized List<CoordinatorWord.Neighbour> neighbours(Data data) {
    return neighbours.computeIfAbsent(
        data,
        any -> {
          NearestTraces nearest = new NearestTraces(data.batch);
          traces.find(
              List.of(new Traces.Search(data.producerId, data.window(), nearest)),
              Set.of(),
              data::isWorthReading,
              () -> false);
          return nearest.neighbours();
        });
  }

  /** Whether a question has been asked, with or without an answer. */
  public synchronized boolean wereAsked() {
    return !answers.isEmpty();
  }

  /** What could not be read. */
  public synchronized List<NotExamined> notes() {
    return traces.notes();
  }

  /** Returns false, and answers none, if several questions have too many traces. */
  private boolean answer(TopicPartition asking, List<CoordinatorWord.Question> questions) {
    int most = questions.size() == 1 ? MOST_TRACES : MOST_TRACES_TOGETHER;
    AtomicLong count = new AtomicLong();
    Map<CoordinatorWord.Question, List<Trace>> found = new HashMap<>();
    traces.find(
        questions.stream()
            .map(question ->
                around(
                    question,
                    trace -> {
                      if (count.incrementAndGet() <= most) {
                        found.computeIfAbsent(question, any -> new ArrayList<>()).add(trace);
                      }
                    }))
            .toList(),
        Set.of(),
        () -> count.get() > most);
    if (count.get() > most) {
      if (questions.size() > 1) {
        return false;
      }
      found.clear();
    }
    questions.forEach(each ->
        answers.put(
            Map.entry(asking, each),
            SiblingVerdict.of(
                found.getOrDefault(each, List.of()), asking, each.epoch(), each.lastMs())));
    return true;
  }

  private static Traces.Search around(CoordinatorWord.Question question, Consumer<Trace> sink) {
    short epoch = question.epoch();
    long lastMs = question.lastMs();
    Traces.Window window =
        new Traces.Window(
            epoch, epoch + 1, lastMs - LONGEST_TRANSACTION_MS, lastMs + LONGEST_TRANSACTION_MS);
    return new Traces.Search(
        question.producerId(),
        window,
        trace -> {
          int at = trace.data() == null ? trace.marker().epoch() : trace.data().epoch();
          long atMs = trace.hasMarkerOf(epoch) ? trace.marker().timestampMs() : lastMs;
          if (!window.beginsAfter(at, atMs) && !window.endsBefore(at, atMs)) {
            sink.accept(trace);
          }
        });
  }

  /**
   * All transactions of a producer; empty if they are too many to hold.
   *
   * @param named partitions that are read whatever their snapshots say
   * @param protocol2From the first epoch at which the coordinator saw it use transaction protocol 2
   * @param comparison finds the lost markers of the partitions that the producer has written to
   */
  public synchronized Optional<List<WholeTransaction>> transactionsOf(
      long producerId,
      Set<TopicPartition> named,
      int protocol2From,
      TransactionCoordinatorLog log,
      Function<Set<TopicPartition>, List<LostMarker>> comparison) {
    List<Trace> found = new ArrayList<>();
    traces.find(
        List.of(
            new Traces.Search(
                producerId,
                Traces.Window.ALL,
                trace -> {
                  if (found.size() <= MOST_TRACES) {
                    found.add(trace);
                  }
                })),
        named,
        () -> found.size() > MOST_TRACES);
    if (found.size() > MOST_TRACES) {
      return Optional.empty();
    }
    Set<TopicPartition> written = new TreeSet<>(named);
    found.forEach(trace -> written.add(trace.partition()));
    return Optional.of(
        new TraceGroups(
                producerId,
                comparison.apply(written),
                partition -> log.sequenceOf(producerId, partition),
                log.currentAsOfMs(producerId))
            .of(found, protocol2From));
  }

  /** Of log dirs that go by their own names. */
  public static Siblings in(EvidenceView view, List<Path> logDirs, BrokerNames names) {
    return new Siblings(
        view, logDirs.stream().distinct().collect(Collectors.toMap(path -> path, names::ofLogDir)));
  }

  /** Whether a question could find a transaction in a partition. */
  public static boolean mayAsk(PartitionDirectory directory) throws IOException {
    return Traces.mayHoldAny(directory);
  }
}
