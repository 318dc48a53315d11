package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.FileFault;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.KafkaPartition;
import org.logdiff.analysis.model.OneFault;
import org.logdiff.analysis.model.TopicConfig;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;

/**
 * Sets the comparison against what Kafka serves after {@link OneFault}, with and without the
 * metadata log. Arguments: the first seed, the number of seeds, and optionally a part of the names
 * of the faults to draw.
 */
final class OneFaultCampaign {
  private static final Set<String> NO_REPAIR =
      Set.of(
          "copy-again",
          "check-cleaner",
          "check-disk",
          "keep-stopped",
          "run-start",
          "keep-uncommitted-tail");

  /** A row of the table. */
  enum Count {
    ANSWERS("answers", false),
    DIFFERENT("the replicas serve different data", false),
    CONSISTENT_THOUGH_DIFFERENT("\"consistent\" though different", true),
    SOUND_IS_WRONG("a sound replica is \"wrong\"", true),
    SOUND_IS_PROBABLY_WRONG("a sound replica is \"probably wrong\"", false),
    HARMED_IS_CORRECT("a harmed replica is \"correct\"", true),
    FALSE_ALARM("an alarm without a fault", true),
    NO_REPAIR("the plan has no repair", false),
    RACES("true missed tombstones and markers", false),
    RACES_BLAMED("of those, blamed with certainty", false),
    REFUSED("histories that Kafka itself could not go on with", false);

    private final String words;
    private final boolean breaksLaw;

    Count(String words, boolean breaksLaw) {
      this.words = words;
      this.breaksLaw = breaksLaw;
    }
  }

  /** What can happen to one replica. */
  record Fault(String name, LongFunction<Optional<OneFault>> history) {
    static final Fault NONE = new Fault("NONE", OneFault::healthy);

    static Stream<Fault> ofFiles(boolean areOfSegments) {
      return Stream.of(FileFault.values())
          .filter(fault -> fault.isOfSegment() == areOfSegments)
          .map(fault ->
              new Fault(
                  fault.name(),
                  seed ->
                      OneFault.of(
                          fault,
                          FileFault.Place.values()[new SplittableRandom(~seed).nextInt(3)],
                          seed)));
    }

    static Stream<Fault> races() {
      return Stream.of(OneFault.Race.values())
          .map(race -> new Fault("RACE_" + race, seed -> OneFault.of(race, seed)));
    }

    static List<Fault> all() {
      return Stream.of(ofFiles(false), ofFiles(true), races(), Stream.of(NONE))
          .flatMap(each -> each)
          .toList();
    }
  }

  private final Map<Count, List<String>> counted = new EnumMap<>(Count.class);

  /** The seeds take the faults in turn. */
  OneFaultCampaign(List<Fault> faults, LongStream seeds) {
    Stream.of(Count.values()).forEach(count -> counted.put(count, new ArrayList<>()));
    seeds.forEach(seed -> judge(faults.get(Math.floorMod(seed, faults.size())), seed));
  }

  public static void main(String[] args) {
    long first = Long.parseLong(args[0]);
    OneFaultCampaign campaign =
        new OneFaultCampaign(
            Fault.all().stream()
                .filter(fault -> args.length < 3 || fault.name().contains(args[2]))
                .toList(),
            LongStream.range(first, first + Long.parseLong(args[1])));
    for (Count count : Count.values()) {
      if (count.breaksLaw || count == Count.SOUND_IS_PROBABLY_WRONG || count == Count.NO_REPAIR) {
        campaign.of(count).forEach(each -> System.out.println(count.words + ": " + each));
      }
    }
    campaign.counted.forEach(
        (count, all) -> System.out.printf("%6d  %s%n", all.size(), count.words));
    System.exit(campaign.violations().isEmpty() ? 0 : 1);
  }

  List<String> of(Count count) {
    return counted.get(count);
  }

  List<String> violations() {
    return Stream.of(Count.values())
        .filter(count -> count.breaksLaw)
        .flatMap(count -> of(count).stream().map(each -> count.words + ": " + each))
        .toList();
  }

  private void judge(Fault fault, long seed) {
    String name = "seed " + seed + ", " + fault.name();
    Optional<OneFault> drawn = fault.history().apply(seed);
    if (drawn.isEmpty()) {
      of(Count.REFUSED).add(name);
      return;
    }
    OneFault cluster = drawn.get();
    for (boolean hasMetadata : List.of(true, false)) {
      Result<ComparisonReport> result = compare(cluster, hasMetadata);
      String answer =
          "%s on broker %d, %s, %s the metadata log: %s"
              .formatted(
                  name,
                  cluster.faultyNodeId(),
                  cluster.policy(),
                  hasMetadata ? "with" : "without",
                  result.report().partitions().get(0).findings().stream()
                      .map(each -> each.kind().id() + " on " + each.replica())
                      .distinct()
                      .toList());
      rows(fault, cluster, result).forEach(count -> of(count).add(answer));
    }
  }

  private static List<Count> rows(Fault fault, OneFault cluster, Result<ComparisonReport> result) {
    List<Count> rows = new ArrayList<>(List.of(Count.ANSWERS));
    boolean differs = Set.copyOf(cluster.served().values()).size() > 1;
    boolean isGreen = result.report().partitions().get(0).verdict() == Verdict.CONSISTENT;
    boolean isRace = differs && fault.name().startsWith("RACE");
    if (differs) {
      rows.add(Count.DIFFERENT);
      if (isGreen) {
        rows.add(Count.CONSISTENT_THOUGH_DIFFERENT);
      } else if (result.plan().actions().stream()
          .allMatch(action -> NO_REPAIR.contains(action.type().id()))) {
        rows.add(Count.NO_REPAIR);
      }
    } else if (!isGreen && fault.equals(Fault.NONE)) {
      rows.add(Count.FALSE_ALARM);
    }
    if (isRace) {
      rows.add(Count.RACES);
    }
    for (AssessedReplica replica : result.partition("foo-0").assessment().replicas()) {
      int nodeId = replica.broker().nodeId();
      if (nodeId != cluster.faultyNodeId()) {
        if (replica.is(ReplicaState.WRONG)) {
          rows.add(Count.SOUND_IS_WRONG);
        } else if (replica.is(ReplicaState.PROBABLY_WRONG)) {
          rows.add(Count.SOUND_IS_PROBABLY_WRONG);
        }
      } else if (differs && !isGreen && replica.is(ReplicaState.CORRECT)) {
        rows.add(Count.HARMED_IS_CORRECT);
      } else if (isRace && replica.is(ReplicaState.WRONG)) {
        rows.add(Count.RACES_BLAMED);
      }
    }
    return rows.stream().distinct().toList();
  }

  /** The files of the metadata log, by their paths within a log dir. */
  static Map<String, byte[]> metadataOf(KafkaPartition cluster, long untilMs) {
    TopicConfig settings =
        TopicConfig.standard().withDeleteRetentionMs(OneFault.DELETE_RETENTION_MS);
    return NotedHistory.of(
            new History(settings, cluster.nodeIds().size(), List.of()),
            cluster.policy(),
            cluster.controllerNotes(),
            untilMs)
        .files();
  }

  static Result<ComparisonReport> compare(OneFault cluster, boolean hasMetadata) {
    cluster
        .served()
        .forEach((nodeId, served) -> {
          if (nodeId != cluster.faultyNodeId() && !served.equals(cluster.produced())) {
            throw new IllegalStateException("broker " + nodeId + " is not sound");
          }
        });
    try (MemoryDirectory directory =
        new MemoryDirectory(filesOf(cluster, hasMetadata), cluster.nowMs())) {
      return compare(directory, cluster.nodeIds(), OperatorStatement.NONE);
    }
  }

  /** The log dirs of all brokers, by relative path. */
  static Map<String, byte[]> filesOf(KafkaPartition cluster, boolean hasMetadata) {
    Map<String, byte[]> files = new HashMap<>(cluster.files());
    if (hasMetadata) {
      metadataOf(cluster, cluster.nowMs())
          .forEach((path, bytes) ->
              cluster.nodeIds().forEach(id -> files.put("kafka" + id + "/" + path, bytes)));
    }
    return files;
  }

  static Result<ComparisonReport> compare(
      MemoryDirectory directory, List<Integer> nodeIds, OperatorStatement statement) {
    List<Path> logDirs =
        nodeIds.stream().map(id -> directory.path().resolve("kafka" + id)).toList();
    return Comparison.result(
        EvidenceView.shared().newRun(),
        ComparedHistory.request(logDirs, "foo", statement, GivenConfig.NONE),
        Progress.NONE);
  }
}
