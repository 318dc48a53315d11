package org.logdiff.analysis.diagnosis.check.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.samples.Effort;

/**
 * The replay against the raft layer of each version, on changed nodes. More of them: {@code
 * -Dlogdiff.starts=N}, from {@code -Dlogdiff.seed=N} on.
 */
@Tag(Effort.SLOW)
class RaftStartOracleTest {
  private static final int COUNT = Integer.getInteger("logdiff.starts", 40);
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  /** Errors after which a node may end, hang or go on with less; the replay does not say which. */
  private static final Set<Hazard.Cause> EITHER_WAY =
      EnumSet.of(
          Hazard.Cause.CUT_SNAPSHOT, Hazard.Cause.CUT_SPARE_SNAPSHOT, Hazard.Cause.METADATA_GAP);

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void predictsWhatKafkaDoes(BrokerVersion version) throws Exception {
    List<String> wrong = new ArrayList<>();
    Set<Boolean> outcomes = new HashSet<>();
    int unpredicted = 0;
    long first = SEED + (long) version.ordinal() * COUNT;
    for (long seed = first; seed < first + COUNT; seed++) {
      try (RamDirectory work = new RamDirectory()) {
        Path logDir = work.path().resolve("data");
        ChangedNode changed =
            new ChangedNode(seed, version == BrokerVersion.KAFKA_4_4 ? "4.4" : "3.9", logDir);
        Optional<String> predicted = predicted(version, logDir);
        if (predicted.isEmpty()) {
          unpredicted++;
          continue;
        }
        String truth = started(version, logDir, changed.nodeId);
        outcomes.add(truth.startsWith("ends"));
        if (!truth.startsWith(predicted.get())) {
          wrong.add(
              "\nseed " + seed + " " + changed.changes + ": " + predicted.get() + ", but " + truth);
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(unpredicted <= COUNT / 3, unpredicted + " were not predicted");
    assertEquals(Set.of(true, false), outcomes);
  }

  /** In the oracle's words; empty where the replay says neither that it ends nor what it loads. */
  private static Optional<String> predicted(BrokerVersion version, Path logDir) throws IOException {
    ClusterMetadataLog unread = ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of());
    LogDirStart start = new LogDirStart(LogDirectory.list(logDir).orElseThrow(), unread);
    LoadedLog log =
        start.load(
            start.partitions().get(0),
            start.wasClean(),
            new PartitionStart(
                start.meta(), unread, GivenConfig.NONE, topic -> false, 0, version.profile));
    List<Hazard.Cause> causes =
        Stream.concat(start.ownHazards().stream(), log.hazards().stream())
            .map(Hazard::cause)
            .toList();
    // The metadata log's directory cannot go offline without the process.
    if (causes.stream()
        .map(Hazard.Cause::result)
        .anyMatch(Set.of(Hazard.Result.PROCESS_ENDS, Hazard.Result.LOG_DIR_OFFLINE)::contains)) {
      return Optional.of("ends");
    }
    if (causes.stream()
        .anyMatch(
            cause -> EITHER_WAY.contains(cause) || cause.result() == Hazard.Result.NOT_REPLAYED)) {
      return Optional.empty();
    }
    RaftLog raft = log.raft();
    return Optional.of(
        "%d..%d epoch %d voters %s"
            .formatted(
                raft.startOffset(),
                raft.endOffset(),
                raft.lastEpoch(),
                raft.isDynamic() ? raft.voters().keySet() : Set.of()));
  }

  private static String started(BrokerVersion version, Path logDir, int nodeId) throws Exception {
    Class<?> oracle = version.oracle("KafkaRaftStart");
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(oracle.getClassLoader());
    try {
      return (String)
          oracle.getMethod("run", String.class, int.class).invoke(null, logDir.toString(), nodeId);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}
