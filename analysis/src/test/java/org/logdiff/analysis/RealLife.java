package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.DisputedKeys;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.OperatorStatement.Outage;
import org.logdiff.analysis.evidence.witness.NotedTransactions;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.CoordinatorNote;
import org.logdiff.analysis.model.CoordinatorWorkload;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryGenerator;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.InterruptedTransaction;
import org.logdiff.analysis.model.Life;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ReplicaBytes;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.TopicConfig;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.model.WorkloadHistory;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.disk.EvidenceView;

/**
 * The life of a cluster that runs applications, compared with each {@link Knowledge}. A seed
 * chooses what a history does not say: how far the metadata log is trimmed, and how exact the
 * operator is.
 */
final class RealLife {
  private static final List<Life> RARER_LIVES =
      List.of(
          Life.MADE_ANEW,
          Life.UNCLEAN_ELECTIONS,
          Life.CLOCKS_OFF,
          Life.RETENTION,
          Life.SLOW_COPIES,
          Life.INCOMPLETE_COPIES,
          Life.PROPERTIES_FILES,
          Life.RECOVERIES);

  /** These are drawn apart from the others, so that a seed can be run without them. */
  private static final List<Life> LIVES_OF_PIPELINES =
      List.of(Life.HOT_KEYS, Life.CHANGING_SETTINGS, Life.OLD_TIMESTAMPS);

  /** Lives are not to be like those of other properties with the same seed. */
  private static final long SALT = 0x6c69766573L;

  private static final long DAY_MS = 86_400_000;

  private final Witnessed life;
  private final long seed;

  /** Where the trimmed copies of the metadata log begin; empty if there are none. */
  private final Function<Witnessed, OptionalLong> trim;

  private final Map<String, byte[]> logs = new HashMap<>();

  /** Copies of the metadata log, by the times at which they begin and end. */
  private final Map<List<OptionalLong>, Map<String, byte[]>> metadata = new HashMap<>();

  /** The reports without the whole metadata log; several operators make the same statement. */
  private final Map<OperatorStatement, ComparisonReport> compared = new HashMap<>();

  private OptionalLong chosenTrimMs = OptionalLong.empty();
  private final Map<Knowledge, ComparisonReport> answers = new HashMap<>();

  RealLife(History history, long seed) {
    this(history, seed, life -> MetadataTrim.ANYWHERE.beginMs(life, seed));
  }

  private RealLife(History history, long seed, Function<Witnessed, OptionalLong> trim) {
    this.trim = trim;
    this.life = history.witness();
    this.seed = seed;
    Map<List<CoordinatorNote>, Map<String, byte[]>> encoded = new HashMap<>();
    for (ReplicaState replica : aftermath().replicas()) {
      add(logs, replica, ReplicaBytes.of(replica, history.topic()));
      List<CoordinatorNote> notes =
          life.coordinatorNotes().getOrDefault(replica.nodeId(), List.of());
      if (!notes.isEmpty()) {
        add(
            logs,
            replica,
            encoded.computeIfAbsent(notes, any -> NotedTransactions.files(notes, life.brokers())));
      }
    }
  }

  /** The lives of negative seeds have their retention only in the brokers' properties files. */
  static RealLife of(long seed) {
    if (seed < 0) {
      return of(seed, List.of(Life.HIDDEN_RETENTION));
    }
    SplittableRandom random = new SplittableRandom(~seed ^ SALT);
    return of(seed, LIVES_OF_PIPELINES.stream().filter(life -> random.nextInt(5) == 0).toList());
  }

  /**
   * @param ofPipelines which of {@link #LIVES_OF_PIPELINES} happen
   */
  static RealLife of(long seed, List<Life> ofPipelines) {
    return new RealLife(HistoryGenerator.generate(options(seed, ofPipelines), seed), seed);
  }

  /**
   * An old cluster with one long outage. In one life of five, the broker is killed within a
   * transaction, and another one of five is of an internal topic.
   */
  static RealLife ordinary(long seed) {
    return switch (Math.floorMod(seed, 5)) {
      case 1 -> killedIn(inTurn(InterruptedTransaction.values(), seed / 5), seed);
      case 3 -> internal(inTurn(CoordinatorWorkload.Kind.values(), seed / 5), seed);
      default -> withRandomWrites(seed);
    };
  }

  private static <T> T inTurn(T[] choices, long turn) {
    return choices[Math.floorMod(turn, choices.length)];
  }

  static RealLife killedIn(InterruptedTransaction transaction, long seed) {
    return trimmedAsKafka(WorkloadHistory.generate(transaction.workload(seed), seed), seed);
  }

  static RealLife internal(CoordinatorWorkload.Kind kind, long seed) {
    return trimmedAsKafka(
        WorkloadHistory.generate(new CoordinatorWorkload(kind, seed), seed), seed);
  }

  private static RealLife trimmedAsKafka(History history, long seed) {
    return new RealLife(history, seed, life -> MetadataTrim.AS_KAFKA.beginMs(life, seed));
  }

  /** A life of {@link Life#ORDINARY}. Half of these topics have transactions. */
  static RealLife withRandomWrites(long seed) {
    HistoryOptions options =
        HistoryOptions.small()
            .withKeys(20)
            .withLives(Life.APPLICATIONS, Life.ORDINARY)
            .withConfig(TopicConfig.standard().withDeleteRetentionMs(DAY_MS));
    return trimmedAsKafka(
        HistoryGenerator.generate(seed % 2 == 0 ? options : options.withTransactions(), seed),
        seed);
  }

  /** With a metadata log that begins at a time. */
  static RealLife trimmedAt(History history, long beginMs) {
    return new RealLife(history, 0, any -> OptionalLong.of(beginMs));
  }

  /** The same cluster with another history, such as a shortened one. */
  RealLife with(History other) {
    return new RealLife(other, seed, trim);
  }

  /** One or two long outages, and each other thing in one life of five. */
  private static HistoryOptions options(long seed, List<Life> ofPipelines) {
    SplittableRandom random = new SplittableRandom(seed ^ SALT);
    List<Life> lives = new ArrayList<>(List.of(Life.APPLICATIONS, Life.LONG_OUTAGES));
    lives.addAll(ofPipelines);
    RARER_LIVES.stream().filter(life -> random.nextInt(5) == 0).forEach(lives::add);
    HistoryOptions options = HistoryOptions.small().withLives(lives.toArray(Life[]::new));
    if (random.nextInt(4) > 0) {
      options = options.withTransactions();
    }
    if (random.nextInt(4) > 0) {
      options = options.withoutOutages();
    }
    return random.nextInt(8) > 0 ? options : options.withReplicas(random.nextBoolean() ? 2 : 4);
  }

  /** Lets the trimmed metadata log begin at a time, instead of where the seed has it. */
  void trimMetadataAt(long timeMs) {
    chosenTrimMs = OptionalLong.of(timeMs);
    compared.clear();
    answers.clear();
  }

  History history() {
    return life.history();
  }

  Witnessed witnessed() {
    return life;
  }

  Aftermath aftermath() {
    return life.aftermath();
  }

  ComparisonReport compare(Knowledge knowledge) {
    if (!answers.containsKey(knowledge)) {
      answers.put(knowledge, answer(knowledge));
    }
    return answers.get(knowledge);
  }

  private ComparisonReport answer(Knowledge knowledge) {
    if (knowledge == Knowledge.METADATA_AND_RETENTION) {
      return withRetentionIfAsked(Knowledge.METADATA);
    }
    if (knowledge == Knowledge.LOGS_AND_RETENTION) {
      return withRetentionIfAsked(Knowledge.LOGS_AS_ASKED);
    }
    if (knowledge.hasTextLogs()) {
      return compare(
          knowledge, GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(textLogs(knowledge))));
    }
    return knowledge == Knowledge.METADATA
        ? compare(knowledge, GivenConfig.NONE)
        : compared.computeIfAbsent(
            statement(knowledge), statement -> compare(knowledge, statement, GivenConfig.NONE));
  }

  private ComparisonReport withRetentionIfAsked(Knowledge knowledge) {
    ComparisonReport first = compare(knowledge);
    if (first.partitions().stream()
        .map(partition -> partition.background().premises().question())
        .noneMatch(question -> question != null && question.options().contains("--config"))) {
      return first;
    }
    long lowestMs =
        life.absences().stream().mapToLong(life::shortestRetentionMs).min().orElseThrow();
    GivenConfig stated =
        assertDoesNotThrow(() -> GivenConfig.of(List.of("delete.retention.ms=" + lowestMs)));
    return compare(
        knowledge,
        knowledge.hasTextLogs()
            ? stated.withBrokerLogs(WrittenLogs.read(textLogs(knowledge)))
            : stated);
  }

  ComparisonReport compare(Knowledge knowledge, GivenConfig config) {
    return compare(knowledge, statement(knowledge), config);
  }

  private ComparisonReport compare(
      Knowledge knowledge, OperatorStatement statement, GivenConfig config) {
    try (MemoryDirectory directory = new MemoryDirectory(files(knowledge), aftermath().nowMs())) {
      return Comparison.run(
          ComparedHistory.request(logDirs(directory.path()), history().topic(), statement, config),
          Progress.NONE);
    }
  }

  /** Compares only some of the files, by their paths, with the whole metadata log among them. */
  ComparisonReport compareOnly(Predicate<String> isGiven, GivenConfig config) {
    Map<String, byte[]> files = files(Knowledge.METADATA);
    files.keySet().removeIf(isGiven.negate());
    try (MemoryDirectory directory = new MemoryDirectory(files, aftermath().nowMs())) {
      List<Path> given =
          files.keySet().stream()
              .map(file -> directory.path().resolve(Path.of(file).getName(0)))
              .distinct()
              .sorted()
              .toList();
      return Comparison.run(
          ComparedHistory.request(given, history().topic(), OperatorStatement.NONE, config),
          Progress.NONE);
    }
  }

  /** Compares the same files, under the same paths, with each of several options. */
  List<ComparisonReport> compare(Knowledge knowledge, List<LossOptions> ways) {
    GivenConfig config =
        textLogs(knowledge).isEmpty()
            ? GivenConfig.NONE
            : GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(textLogs(knowledge)));
    try (MemoryDirectory directory = new MemoryDirectory(files(knowledge), aftermath().nowMs())) {
      ComparisonRequest request =
          ComparedHistory.request(
              logDirs(directory.path()), history().topic(), statement(knowledge), config);
      return ways.stream()
          .map(way ->
              Comparison.result(
                      EvidenceView.shared().newRun(), request.withLosses(way), Progress.NONE)
                  .report())
          .toList();
    }
  }

  /** The content of the file of {@code --disputed-keys}, for a comparison of this life. */
  List<DisputedKey> savedKeys(Assessment partition) {
    List<DisputedKey> keys = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    Path parent = partition.replicas().get(0).directory().getParent().getParent();
    MemoryDirectory directory = new MemoryDirectory(parent, logs, aftermath().nowMs());
    try (directory) {
      DisputedKeys.read(
          EvidenceView.shared(),
          Planner.resultOf(partition.facts()).plan(),
          partition,
          new MemoryScratch(),
          keys::add,
          gaps);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!gaps.isEmpty()) {
      throw new IllegalStateException("the saved keys are incomplete: " + gaps);
    }
    return keys;
  }

  /** The brokers' text logs, by path. */
  Map<String, String> textLogs(Knowledge knowledge) {
    return switch (knowledge) {
      case BROKER_LOGS -> new WrittenLogs(life, seed).whole();
      case LOGS_WITH_HOLES -> new WrittenLogs(life, seed).withHoles();
      case LOGS_OF_30_DAYS -> new WrittenLogs(life, seed).since(aftermath().nowMs() - 30 * DAY_MS);
      case LOGS_OF_7_DAYS -> new WrittenLogs(life, seed).since(aftermath().nowMs() - 7 * DAY_MS);
      case LOGS_SINCE_WRITE, LOGS_AND_STATEMENTS ->
          new WrittenLogs(life, seed).since(disputedWriteMs());
      case LOGS_AS_ASKED, LOGS_AND_RETENTION ->
          new WrittenLogs(life, seed).since(lastStartOfEachBeforeMs(disputedWriteMs()));
      case LOGS_IN_UNKNOWN_WORDS -> new WrittenLogs(life, seed).inUnknownWords();
      case SERVER_LOGS -> new WrittenLogs(life, seed).withoutStateChanges();
      default -> Map.of();
    };
  }

  /** By its producer's clock; 0 if no finding is about a record. */
  private long disputedWriteMs() {
    long offset =
        compare(Knowledge.NO_METADATA).partitions().stream()
            .flatMap(partition -> partition.findings().stream())
            .flatMap(RealLife::offsetsOfRecords)
            .min(Long::compare)
            .orElse(-1L);
    return life.written().stream()
        .filter(batch -> batch.baseOffset() <= offset)
        .flatMap(batch -> batch.records().stream())
        .mapToLong(ModelRecord::timestampMs)
        .max()
        .orElse(0);
  }

  private static Stream<Long> offsetsOfRecords(Finding finding) {
    return Stream.of(
            Stream.ofNullable(finding.offset()),
            Stream.ofNullable(finding.fault())
                .flatMap(fault -> fault.records().stream())
                .map(OffsetRange::first),
            finding.effects().stream()
                .map(Effect::seen)
                .filter(seen -> seen != null && seen.kind() == Effect.Kind.VALUE)
                .map(Effect.Seen::offset))
        .flatMap(offsets -> offsets);
  }

  private long lastStartOfEachBeforeMs(long timeMs) {
    Map<Integer, Long> byNode = new HashMap<>();
    for (ControllerNote note : life.controllerNotes()) {
      if (note instanceof ControllerNote.BrokerRegistered start && start.atMs() < timeMs) {
        byNode.put(start.nodeId(), start.atMs());
      }
    }
    return byNode.values().stream().min(Long::compare).orElse(0L);
  }

  /** By how much the clocks that date an outage can be ahead. */
  Set<Long> clocksAheadMs(Knowledge knowledge) {
    return knowledge.hasTextLogs() ? new WrittenLogs(life, seed).clocksAheadMs() : Set.of(0L);
  }

  /** Writes the log dirs, and returns them. */
  List<Path> write(Path parent, Knowledge knowledge) throws IOException {
    for (Map.Entry<String, byte[]> file : files(knowledge).entrySet()) {
      Path path = parent.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue(), StandardOpenOption.CREATE_NEW);
      Files.setLastModifiedTime(path, FileTime.fromMillis(aftermath().nowMs()));
    }
    return logDirs(parent);
  }

  List<Path> logDirs(Path parent) {
    return aftermath().replicas().stream().map(replica -> parent.resolve(name(replica))).toList();
  }

  private static String name(ReplicaState replica) {
    return "kafka" + replica.nodeId();
  }

  /** All that lies on the brokers' disks, by path. */
  Map<String, byte[]> files(Knowledge knowledge) {
    Map<String, byte[]> files = new HashMap<>(logs);
    OptionalLong fromMs =
        knowledge == Knowledge.METADATA || knowledge == Knowledge.METADATA_AND_RETENTION
            ? OptionalLong.of(Long.MIN_VALUE)
            : chosenTrimMs.isPresent() ? chosenTrimMs : trim.apply(life);
    if (fromMs.isPresent()) {
      for (ReplicaState replica : aftermath().replicas()) {
        OptionalLong downSinceMs = life.downSinceMs(replica.nodeId());
        add(
            files,
            replica,
            metadata.computeIfAbsent(
                List.of(fromMs, downSinceMs),
                any -> NotedHistory.between(life, fromMs.getAsLong(), downSinceMs).files()));
      }
    }
    return files;
  }

  private static void add(
      Map<String, byte[]> all, ReplicaState replica, Map<String, byte[]> files) {
    files.forEach((path, bytes) -> all.put(name(replica) + "/" + path, bytes));
  }

  OperatorStatement statement(Knowledge knowledge) {
    return switch (knowledge) {
      case STATEMENTS, LOGS_AND_STATEMENTS -> trueStatement();
      case SUGGESTIONS -> questioned().runningWhatIsPrinted();
      case LITERAL_ANSWERS -> questioned().answering(OptionalLong.empty());
      case ONE_FORGOTTEN -> questioned().answering(OptionalLong.of(seed));
      default -> OperatorStatement.NONE;
    };
  }

  private QuestionedOperator questioned() {
    return new QuestionedOperator(
        life,
        statement ->
            compared.computeIfAbsent(
                statement, any -> compare(Knowledge.NO_METADATA, statement, GivenConfig.NONE)));
  }

  /**
   * Odd seeds give times. One seed of five names short absences too, which the operator need not.
   */
  private OperatorStatement trueStatement() {
    List<Outage> outages =
        (seed % 5 == 4 ? life.absences(0) : life.longAbsences())
            .stream()
                .map(away ->
                    seed % 2 == 0
                        ? new Outage("" + away.nodeId())
                        : new Outage(
                            "" + away.nodeId(),
                            away.fromMs(),
                            away.untilMs().orElse(Long.MAX_VALUE)))
                .distinct()
                .toList();
    return new OperatorStatement(!life.hadUncleanElection(), Optional.of(outages));
  }
}
