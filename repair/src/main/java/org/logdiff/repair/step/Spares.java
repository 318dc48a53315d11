package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * Chooses the spare brokers for the rebuilds of one broker, and divides those rebuilds into
 * batches. A spare is no replica of a partition, and takes the broker's place while that broker is
 * out. An instance asks each broker once, so it serves for one decision.
 */
final class Spares {
  /** Notes that a partition had a spare, so that no later run does without one unasked. */
  private static final String THROUGH = "through";

  private final Run run;
  private final int broker;
  private final Map<Integer, String> racks;
  private final Collection<Integer> candidates;
  private final Map<Integer, Optional<Cluster.LogDirs>> logDirs = new HashMap<>();

  /**
   * @param spares for all of the partitions, or for none
   */
  record Batch(List<TopicPartition> partitions, Map<TopicPartition, Integer> spares) {}

  Spares(Run run, int broker) {
    this.run = run;
    this.broker = broker;
    racks = run.cluster().racks();
    candidates = run.arguments.spares().isPresent() ? run.arguments.spares().get() : allBrokers();
  }

  private Collection<Integer> allBrokers() {
    Collection<Integer> all = new TreeSet<>(run.cluster().fencedBrokers());
    all.addAll(racks.keySet());
    return all;
  }

  /**
   * Without a spare, the smallest partition goes first and alone: if something keeps replicas from
   * coming back, only that partition is short.
   */
  List<Batch> batches(Collection<TopicPartition> partitions) throws IOException {
    Map<TopicPartition, Integer> chosen = choose(partitions);
    List<Batch> batches = withSpares(chosen);
    List<TopicPartition> rest =
        Lists.except(partitions, chosen.keySet()).stream()
            .sorted(Comparator.comparingLong(this::bytesOf))
            .toList();
    boolean hasComeBack =
        run.notes().rebuilt().values().stream().anyMatch(ids -> ids.contains(broker));
    int alone = hasComeBack ? 0 : 1;
    rest.stream().limit(alone).forEach(each -> batches.add(new Batch(List.of(each), Map.of())));
    rest.stream()
        .skip(alone)
        .gather(Gatherers.windowFixed(run.variables.batchPartitions()))
        .forEach(each -> batches.add(new Batch(each, Map.of())));
    return batches;
  }

  /** Leaves out the partitions that have no spare, and stops if one of them must have one. */
  Map<TopicPartition, Integer> choose(Collection<TopicPartition> partitions) throws IOException {
    List<TopicPartition> noted = run.notes().notedPartitions(THROUGH);
    Map<TopicPartition, Integer> chosen = new LinkedHashMap<>();
    for (TopicPartition partition : partitions) {
      candidates.stream()
          .filter(each -> whyUnfit(each, partition).isEmpty())
          .min(preference(partition))
          .ifPresent(spare -> chosen.put(partition, spare));
      if (!chosen.containsKey(partition) && !candidates.isEmpty()) {
        checkMayDoWithout(partition, noted.contains(partition));
      }
    }
    run.notes().notePartitions(THROUGH, Lists.except(chosen.keySet(), noted));
    return chosen;
  }

  /** A cordon or a full disk lasts, but a stopped broker is usually back soon. */
  private void checkMayDoWithout(TopicPartition partition, boolean hadSpare) {
    if (hadSpare
        || run.arguments.spares().isPresent()
        || candidates.stream()
            .anyMatch(each -> !isReplica(each, partition) && logDirsOf(each).isEmpty())) {
      List<String> reasons = new ArrayList<>(whyNone(partition));
      if (run.picture.of(partition).leader() == broker) {
        reasons.add(
            "Broker %s still leads %s, so consumers get its faults.".formatted(broker, partition));
      }
      throw new Stop(
          "no broker can take the place of broker %s in %s%s. Run this again when one can, or name others with --through. With --through none, the partition has one replica fewer during its rebuild."
              .formatted(broker, partition, hadSpare ? " any more" : ""),
          reasons);
    }
  }

  /** A sentence for each broker that might have been a spare. */
  List<String> whyNone(TopicPartition partition) {
    return candidates.stream()
        .filter(each -> run.arguments.spares().isPresent() || !isReplica(each, partition))
        .flatMap(each -> whyUnfit(each, partition).map(why -> sentence(each, why)).stream())
        .toList();
  }

  private static String sentence(int spare, String why) {
    return "Broker %s %s.".formatted(spare, why);
  }

  private boolean isReplica(int spare, TopicPartition partition) {
    return run.picture.of(partition).replicas().contains(spare);
  }

  private Optional<String> whyUnfit(int spare, TopicPartition partition) {
    return whyUnable(spare, partition)
        .or(() ->
            bytesOf(partition) <= roomOn(spare)
                ? Optional.empty()
                : Optional.of(
                    "has room for %s, and %s has %s"
                        .formatted(
                            Figures.bytes(roomOn(spare)),
                            partition,
                            Figures.bytes(bytesOf(partition)))));
  }

  private Optional<String> whyUnable(int spare, TopicPartition partition) {
    if (isReplica(spare, partition)) {
      return Optional.of("is a replica of " + partition);
    }
    if (run.picture.of(partition).electable().contains(spare)) {
      return Optional.of("is in the ELR of " + partition + ", so it could lead with an empty log");
    }
    return Optional.ofNullable(
        switch (logDirsOf(spare).orElse(null)) {
          case null -> "is not running";
          case Cluster.LogDirs dirs when dirs.isCordoned() -> "has cordoned all its log dirs";
          case Cluster.LogDirs dirs when dirs.isAnyOffline() -> "has an offline log dir";
          case Cluster.LogDirs dirs when dirs.sizesInBytes().containsKey(partition) ->
              "still has an old directory of " + partition;
          default -> null;
        });
  }

  /** A full disk stops a broker, so one that nobody has named keeps half of its free space. */
  private long roomOn(int spare) {
    long usable =
        logDirsOf(spare).map(dirs -> dirs.usableBytes().orElse(Long.MAX_VALUE)).orElse(0L);
    return run.arguments.spares().isPresent() ? usable : usable / 2;
  }

  /** A spare in a rack of the other replicas comes last, and is still better than none. */
  private Comparator<Integer> preference(TopicPartition partition) {
    List<String> others =
        Lists.except(run.picture.of(partition).replicas(), List.of(broker)).stream()
            .map(this::rackOf)
            .toList();
    return Comparator.<Integer, Boolean>comparing(each -> !rackOf(each).equals(rackOf(broker)))
        .thenComparing(each -> others.contains(rackOf(each)))
        .thenComparing(each -> -roomOn(each))
        .thenComparing(Comparator.naturalOrder());
  }

  private String rackOf(int id) {
    return racks.getOrDefault(id, "");
  }

  /** A batch ends where a spare would be too full, because each batch frees its space again. */
  private List<Batch> withSpares(Map<TopicPartition, Integer> chosen) {
    List<Batch> batches = new ArrayList<>();
    Map<TopicPartition, Integer> open = new LinkedHashMap<>();
    chosen.forEach((partition, spare) -> {
      if (open.size() == run.variables.batchPartitions()
          || bytesOn(spare, open) + bytesOf(partition) > roomOn(spare)) {
        batches.add(new Batch(List.copyOf(open.keySet()), new LinkedHashMap<>(open)));
        open.clear();
      }
      open.put(partition, spare);
    });
    if (!open.isEmpty()) {
      batches.add(new Batch(List.copyOf(open.keySet()), open));
    }
    return batches;
  }

  private long bytesOn(int spare, Map<TopicPartition, Integer> spares) {
    return Lists.those(spares.keySet(), each -> spares.get(each) == spare).stream()
        .mapToLong(this::bytesOf)
        .sum();
  }

  /** Whether the spares have room for a batch that was planned earlier. Stops if one is unable. */
  boolean haveRoomFor(Map<TopicPartition, Integer> spares) {
    spares.forEach((partition, spare) ->
        whyUnable(spare, partition)
            .ifPresent(why -> {
              throw new Stop(
                  "broker %s was to take the place of broker %s, but %s. Run this again."
                      .formatted(spare, broker, why));
            }));
    return spares.values().stream().distinct().allMatch(id -> bytesOn(id, spares) <= roomOn(id));
  }

  /** What each spare of a batch takes on. */
  List<String> inWords(Map<TopicPartition, Integer> spares) {
    return spares.values().stream().distinct().map(id -> inWords(id, spares)).toList();
  }

  private String inWords(int spare, Map<TopicPartition, Integer> spares) {
    String free =
        logDirsOf(spare).stream()
            .flatMapToLong(dirs -> dirs.usableBytes().stream())
            .mapToObj(bytes -> "has " + Figures.bytes(bytes) + " free")
            .findAny()
            .orElse("does not report its free space");
    return "Broker %s holds %s meanwhile, and %s.%s"
        .formatted(
            spare,
            Figures.bytes(bytesOn(spare, spares)),
            free,
            rackOf(spare).equals(rackOf(broker))
                ? ""
                : " It is not in the rack of broker " + broker + ".");
  }

  long bytesOf(TopicPartition partition) {
    PartitionState now = run.picture.of(partition);
    return logDirsOf(now.leader()).map(dirs -> dirs.sizesInBytes().get(partition)).orElse(0L);
  }

  private Optional<Cluster.LogDirs> logDirsOf(int id) {
    return logDirs.computeIfAbsent(
        id, _ -> racks.containsKey(id) ? run.cluster().logDirs(id) : Optional.empty());
  }
}
