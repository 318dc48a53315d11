package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartListener;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ReplicaBytes;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.RunningCluster;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.disk.EvidenceView;

/**
 * A {@link RealLife} on disk. One life in four ends with an unclean election, and another one in
 * four with a crash of all brokers, in which one of them loses its last writes.
 */
final class ReplicaIncident {
  static final String PARTITION = "foo-0";

  private final SplittableRandom random;
  private final Path work;
  private final RealLife life;
  private final RunningCluster cluster;
  private final List<Path> logDirs;
  private final Map<ReplicaState, Path> written = new HashMap<>();
  private Optional<ReplicaState> crash = Optional.empty();

  /** A broker stores its high watermark only every few seconds. */
  private long storedHighWatermark = Long.MAX_VALUE;

  ReplicaIncident(long seed, Path work) throws IOException {
    this.work = work;
    random = new SplittableRandom(seed);
    cluster = new RunningCluster(RealLife.of(seed).history());
    if (seed % 2 != 0) {
      loseLastWrites(seed % 4 == 1);
    }
    life = new RealLife(cluster.history(), seed);
    Map<String, byte[]> files =
        life.files(random.nextBoolean() ? Knowledge.METADATA : Knowledge.NO_METADATA);
    logDirs = life.logDirs(work.resolve("brokers"));
    for (ReplicaState replica : life.aftermath().replicas()) {
      String name = "kafka" + replica.nodeId();
      ReplicaState onDisk = crash.filter(each -> each.nodeId() == replica.nodeId()).orElse(replica);
      files.keySet().removeIf(file -> file.startsWith(name + "/" + PARTITION));
      filesOf(onDisk).forEach((file, bytes) -> files.put(name + "/" + file, bytes));
      written.put(replica, work.resolve("brokers").resolve(name));
    }
    files.keySet().removeIf(file -> crash.isPresent() && file.endsWith(".kafka_cleanshutdown"));
    // The coordinator's log has no partition.metadata, so with it a plan also starts brokers for
    // the sake of another partition.
    if (seed % 2 != 0 && random.nextInt(3) > 0) {
      files.keySet().removeIf(file -> file.contains("__transaction_state"));
    }
    write(files, work.resolve("brokers"));
  }

  private void loseLastWrites(boolean isElected) {
    for (int node : cluster.replicas()) {
      if (!cluster.isr().contains(node)) {
        cluster.apply(new Event.Return(node, cluster.leader()));
      }
    }
    cluster.endTransactions(Outcome.COMMIT);
    cluster.write("flushed", "1");
    int node = cluster.replicas().get(random.nextInt(cluster.replicas().size()));
    ReplicaState shortest = cluster.aftermath().replica(node);
    if (isElected) {
      cluster.stop(node);
    }
    for (int i = random.nextInt(3); i >= 0; i--) {
      cluster.write("last" + i, "1");
    }
    storedHighWatermark = shortest.logEndOffset() + random.nextInt(-1, 3);
    if (isElected) {
      cluster.apply(new Event.ElectUncleanly(node, false));
      cluster.write("later", "1");
    } else {
      crash = Optional.of(shortest);
    }
  }

  private Map<String, byte[]> filesOf(ReplicaState replica) {
    Map<String, byte[]> files = new HashMap<>(ReplicaBytes.of(replica));
    String checkpoint =
        "0\n1\nfoo 0 " + Math.min(storedHighWatermark, replica.logEndOffset()) + "\n";
    files.put("replication-offset-checkpoint", checkpoint.getBytes(StandardCharsets.UTF_8));
    return files;
  }

  private void write(Map<String, byte[]> files, Path parent) throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = parent.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.setLastModifiedTime(Files.write(path, file.getValue()), FileTime.fromMillis(nowMs()));
    }
  }

  /** A log dir with the replica as a plan has left it so far. */
  Path logDirOf(ReplicaState replica) {
    if (!written.containsKey(replica)) {
      Path logDir = work.resolve("later" + written.size());
      assertDoesNotThrow(() -> write(filesOf(replica), logDir));
      written.put(replica, logDir);
    }
    return written.get(replica);
  }

  /** The answers of the comparison and, if brokers are down, of {@code start}. */
  List<Result<?>> results() {
    List<Result<?>> results = new ArrayList<>();
    ComparisonRequest comparison =
        ComparedHistory.request(logDirs, "foo", OperatorStatement.NONE, GivenConfig.NONE);
    Result<ComparisonReport> compared =
        Comparison.result(EvidenceView.shared().newRun(), comparison, Progress.NONE);
    results.add(compared);
    List<List<Path>> down = new ArrayList<>();
    List<List<Path>> running = new ArrayList<>();
    for (ReplicaState replica : life.aftermath().replicas()) {
      (crash.isEmpty() && replica.inSync() ? running : down).add(List.of(written.get(replica)));
    }
    if (!down.isEmpty()) {
      StartRequest request =
          new StartRequest(
              down,
              running,
              GivenConfig.NONE,
              nowMs(),
              MetadataVersions.any(),
              false,
              BrokerNames.STORED);
      Starts.Reading reading =
          new Starts.Reading(
              new ReplicaExamination(
                  EvidenceView.shared(), comparison, Optional.of(compared.report())),
              new Silent());
      results.add(new Starts(EvidenceView.shared(), request).result(Optional.of(reading)));
    }
    return results;
  }

  static final class Silent implements StartListener {
    @Override
    public <T> T during(Function<Progress, T> step) {
      return step.apply(Progress.NONE);
    }

    @Override
    public void harmFound(String broker, List<Finding> errors, long bytesToRead) {}
  }

  /**
   * The values in the files that are the latest of their keys, either in the true log or in a tail
   * that an election has cut off. Those that the leader has deleted by retention are left out.
   */
  Set<ModelRecord> committedValues() {
    Set<ModelRecord> values = new HashSet<>(cluster.trueRecords().values());
    long logStart = life.aftermath().replica(cluster.leader()).logStartOffset();
    values.removeIf(each -> each.offset() < logStart);
    for (int node : cluster.replicas()) {
      Map<String, ModelRecord> latest = new HashMap<>();
      cluster.tailOf(node).forEach(each -> latest.put(each.key(), each));
      values.addAll(latest.values());
    }
    return life.aftermath().replicas().stream()
        .flatMap(replica -> replica.records().stream())
        .filter(each -> each.key() != null && each.value() != null && values.contains(each))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** If all brokers have crashed, the replica that has lost its last writes. */
  Optional<ReplicaState> crash() {
    return crash;
  }

  History history() {
    return life.history();
  }

  long nowMs() {
    return life.aftermath().nowMs();
  }

  List<Path> logDirs() {
    return logDirs;
  }

  List<List<Path>> directories() {
    return logDirs.stream().map(List::of).toList();
  }
}
