package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.cli.collect.ForRepair;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;

/**
 * Fetches the replicas, and remembers the whole copies that this run has. As long as those are
 * current, it fetches only what was written since.
 */
final class Fetches {
  private final Run run;
  private final Logdiff logdiff;

  /** By partition and broker. A rebuilt broker has the copy of its source. */
  private final Map<TopicPartition, Map<Integer, Path>> latest = new HashMap<>();

  private final Map<TopicPartition, Set<Integer>> rebuilt = new HashMap<>();
  private Optional<Path> temporary = Optional.empty();

  /** Works on the replicas as they are now. */
  interface Use<T> {
    T of(Copies copies, boolean areWhole) throws IOException;
  }

  /** Where copies are, and whether they are of all replicas. */
  record Fetched(Path directory, boolean isWhole) {}

  Fetches(Run run) {
    this.run = run;
    logdiff = new Logdiff(run);
  }

  /** Fetches whole copies into an empty directory, and says why if some are missing. */
  Fetched into(Path directory, List<TopicPartition> partitions, List<String> options)
      throws IOException {
    run.picture.look();
    watchAnew(partitions);
    boolean mayCleanerRun =
        Lists.topics(partitions).stream()
            .map(run.picture.topics()::get)
            .anyMatch(topic -> topic.isCompacted() && !topic.isPaused());
    List<String> words = new ArrayList<>(options);
    if (!mayCleanerRun) {
      words.add(ForRepair.READ_ONCE);
    }
    boolean isWhole = fetch(partitions, directory, words);
    try (EvidenceView view = run.console.view().newRun()) {
      Copies copies = FreshCopies.in(view, directory);
      for (TopicPartition partition : partitions) {
        latest.put(partition, copies.wholeCopiesOf(partition.toString()));
        rebuilt.put(partition, new HashSet<>());
      }
    }
    return new Fetched(directory, isWhole);
  }

  /** The same for copies that stay only until the next such fetch, or the end of the run. */
  Fetched temporarily(List<TopicPartition> partitions) throws IOException {
    temporary.ifPresent(earlier -> {
      latest
          .values()
          .removeIf(copies -> copies.values().stream().anyMatch(each -> each.startsWith(earlier)));
      TemporaryFiles.remove(earlier);
    });
    temporary = Optional.of(run.removedAtEnd(TemporaryFiles.directory(run.folder.create())));
    return into(temporary.get().resolve("copies"), partitions, List.of());
  }

  private boolean fetch(List<TopicPartition> partitions, Path directory, List<String> options)
      throws IOException {
    Logdiff.Said said = logdiff.showProgress(logdiff.fetching(partitions, directory, options));
    if (said.status() != 0) {
      said.lines().forEach(run.operator::warn);
    }

    return said.status() == 0;
  }

  /** Whether the latest copies of a partition are in this directory, and are current. */
  boolean isCurrent(TopicPartition partition, Path directory) {
    return isCurrent(partition)
        && latest.get(partition).values().stream().allMatch(each -> each.startsWith(directory));
  }

  /** Whether this run has copies, and none of their replicas has left the ISR since. */
  private boolean isCurrent(TopicPartition partition) {
    Map<Integer, Path> copies = latest.getOrDefault(partition, Map.of());
    return !copies.isEmpty()
        && !run.isrs.hasChanged(partition, Lists.except(copies.keySet(), rebuilt.get(partition)));
  }

  /** The watch forgets what it has seen, so no earlier copy is known to be current any more. */
  void watchAnew(List<TopicPartition> partitions) {
    partitions.forEach(latest::remove);
    run.isrs.begin(partitions);
  }

  /** Before a replica is dropped. Its broker then leaves the ISR, and copies the source. */
  void noteRebuild(TopicPartition partition, int broker, int source) {
    latest.get(partition).put(broker, latest.get(partition).get(source));
    rebuilt.get(partition).add(broker);
  }

  <T> T withPresent(List<TopicPartition> partitions, Use<T> use) throws IOException {
    run.picture.look();
    if (partitions.stream().allMatch(each -> isCurrent(each) && hasAllReplicas(each))) {
      Path tails = TemporaryFiles.directory(run.folder.create());
      try (EvidenceView view = run.console.view().newRun()) {
        Optional<Copies> extended = extended(view, partitions, tails.resolve("copies"));
        if (extended.isPresent()) {
          return use.of(extended.get(), true);
        }
      } finally {
        TemporaryFiles.remove(tails);
      }
    }
    Fetched fetched = temporarily(partitions);
    try (EvidenceView view = run.console.view().newRun()) {
      return use.of(FreshCopies.in(view, fetched.directory()), fetched.isWhole());
    }
  }

  private boolean hasAllReplicas(TopicPartition partition) {
    return Lists.haveSameMembers(
        latest.get(partition).keySet(), run.picture.today(partition).replicas());
  }

  /**
   * The latest copies with what was written since. Empty if a cleaner has removed some of that,
   * because it may then have removed records of the copies too.
   */
  private Optional<Copies> extended(
      EvidenceView view, List<TopicPartition> partitions, Path directory) throws IOException {
    Map<String, Map<Integer, Path>> whole = new HashMap<>();
    partitions.forEach(each -> whole.put(each.toString(), latest.get(each)));
    Copies earlier = new Copies(view, whole);
    Map<String, Long> endOffsets = new TreeMap<>();
    for (String name : whole.keySet()) {
      for (int broker : earlier.brokersOf(name)) {
        endOffsets.merge(name, earlier.endOffset(name, broker), Math::min);
      }
    }
    List<String> options = new ArrayList<>(List.of("--no-coordinators"));
    endOffsets.forEach((name, offset) -> options.add(ForRepair.FROM + "=" + name + "=" + offset));
    if (logdiff.capture(logdiff.fetching(partitions, directory, options)).status() != 0) {
      return Optional.empty();
    }
    Copies tails = FreshCopies.in(view, directory);
    for (String name : whole.keySet()) {
      for (int broker : tails.brokersOf(name)) {
        if (tails.readAndFindGap(name, broker, endOffsets.get(name), (_, _) -> {})
            || tails.endOffset(name, broker) < endOffsets.get(name)) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(new Copies(view, whole, tails.directories()));
  }
}
