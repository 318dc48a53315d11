package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.config.OperatorStatement.Outage;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Brokers;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.CoordinatorNote;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryGenerator;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.Life;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.witness.NotedTransactions;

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

  /** Lives are not to be like those of other properties with the same seed. */
  private static final long SALT = 0x6c69766573L;

  private final Witnessed life;
  private final long seed;

  RealLife(History history, long seed) {
    this.life = history.witness();
    this.seed = seed;
  }

  static RealLife of(long seed) {
    return new RealLife(HistoryGenerator.generate(options(seed), seed), seed);
  }

  /** One or two long outages, and each other thing in one life of five. */
  static HistoryOptions options(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ SALT);
    List<Life> lives = new ArrayList<>(List.of(Life.APPLICATIONS, Life.LONG_OUTAGES));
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

  History history() {
    return life.history();
  }

  Aftermath aftermath() {
    return life.aftermath();
  }

  ComparisonReport compare(Knowledge knowledge) {
    return compare(Set.of(knowledge)).get(knowledge);
  }

  /** The replicas are written once for all. */
  Map<Knowledge, ComparisonReport> compare(Set<Knowledge> knowledges) {
    Map<Knowledge, ComparisonReport> reports = new EnumMap<>(Knowledge.class);
    try (RamDirectory directory = new RamDirectory()) {
      List<Path> logDirs = writeLogs(directory.path());
      if (knowledges.contains(Knowledge.METADATA)) {
        writeMetadata(logDirs, Knowledge.METADATA);
        reports.put(Knowledge.METADATA, ComparedHistory.compare(logDirs, OperatorStatement.NONE));
        NotedHistory.remove(logDirs);
      }
      writeMetadata(logDirs, Knowledge.NO_METADATA);
      for (Knowledge knowledge : knowledges) {
        reports.computeIfAbsent(knowledge, k -> ComparedHistory.compare(logDirs, statement(k)));
      }
    }
    return reports;
  }

  /** Writes the log dirs, and returns them. */
  List<Path> write(Path parent, Knowledge knowledge) {
    List<Path> logDirs = writeLogs(parent);
    writeMetadata(logDirs, knowledge);
    return logDirs;
  }

  private List<Path> writeLogs(Path parent) {
    List<Path> logDirs = ReplicaWriter.write(aftermath(), parent);
    Map<List<CoordinatorNote>, NotedTransactions> encoded = new HashMap<>();
    for (int i = 0; i < logDirs.size(); i++) {
      List<CoordinatorNote> notes = life.coordinatorNotes().get(replica(i).nodeId());
      if (notes != null && !notes.isEmpty()) {
        encoded
            .computeIfAbsent(notes, any -> new NotedTransactions(notes, life.brokers()))
            .writeTo(logDirs.get(i));
      }
    }
    return logDirs;
  }

  private ReplicaState replica(int index) {
    return aftermath().replicas().get(index);
  }

  private void writeMetadata(List<Path> logDirs, Knowledge knowledge) {
    OptionalLong fromMs =
        knowledge == Knowledge.METADATA ? OptionalLong.of(Long.MIN_VALUE) : trimmedAtMs();
    if (fromMs.isEmpty()) {
      return;
    }
    Map<OptionalLong, NotedHistory> encoded = new HashMap<>();
    for (int i = 0; i < logDirs.size(); i++) {
      encoded
          .computeIfAbsent(
              life.downSinceMs(replica(i).nodeId()),
              untilMs -> NotedHistory.between(life, fromMs.getAsLong(), untilMs))
          .writeTo(logDirs.get(i));
    }
  }

  /** By the seed: no metadata log, one with nothing but a snapshot, or one with the later part. */
  private OptionalLong trimmedAtMs() {
    if (life.brokers() == Brokers.V3 || seed % 3 == 0) {
      return OptionalLong.empty();
    }
    List<ControllerNote> notes = life.controllerNotes();
    double share = new SplittableRandom(seed).nextDouble();
    int last = seed % 3 == 1 ? notes.size() - 1 : (int) (share * notes.size());
    return OptionalLong.of(notes.get(last).atMs() + 1);
  }

  /**
   * Odd seeds give times. One seed of five names short absences too, which the operator need not.
   */
  OperatorStatement statement(Knowledge knowledge) {
    if (knowledge != Knowledge.STATEMENTS) {
      return OperatorStatement.NONE;
    }
    List<Outage> outages =
        life.absences(seed % 5 == 4 ? 0 : history().config().deleteRetentionMs()).stream()
            .map(
                away ->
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
