package org.logdiff.repair.step;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Differences;
import org.logdiff.analysis.advice.repair.Sight;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** What the plan has seen and approved of each partition, which a {@link Look} must find again. */
final class Approved {
  private final Run run;
  private Map<String, Differences> differences;

  Approved(Run run) {
    this.run = run;
  }

  Sight.Planned of(TopicPartition partition) throws IOException {
    return new Sight.Planned(
        differencesOf(partition),
        provenSourcesOf(partition),
        rebuildsOf(partition)
            .map(Step::broker)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet()));
  }

  /** A script without this list, as earlier releases wrote it, has seen no difference. */
  Differences differencesOf(TopicPartition partition) throws IOException {
    if (differences == null) {
      differences = read();
    }
    return differences.getOrDefault(partition.toString(), new Differences());
  }

  private Map<String, Differences> read() throws IOException {
    Map<String, Differences> all = new HashMap<>();
    try (Stream<String> lines = Files.lines(run.file.list(Listing.DIFFERENCES), ISO_8859_1)) {
      lines.forEach(line -> {
        Notes.Line row = new Notes.Line(line);
        all.computeIfAbsent(row.field(0), _ -> new Differences()).add(row.from(1).text());
      });
    } catch (IllegalArgumentException _) {
      throw new Stop(
          "the list %s of %s was edited. Use the file as logdiff wrote it, or compare again for a new script."
              .formatted(Listing.DIFFERENCES.head(), run.file.name()));
    }
    return all;
  }

  private Stream<Step> rebuildsOf(TopicPartition partition) {
    return run.plan.steps().stream().filter(step -> step.rebuilds().containsKey(partition));
  }

  private Set<Integer> provenSourcesOf(TopicPartition partition) {
    if (run.plan.gatedPartitions().contains(partition)) {
      return Set.copyOf(run.plan.keys().get(partition).provenCorrect());
    }
    return rebuildsOf(partition)
        .flatMap(step -> step.rebuilds().get(partition).sources().stream())
        .collect(Collectors.toSet());
  }

  /**
   * The replicas that must still lack what they lacked: the proven sources, and all replicas while
   * an answer is awaited for keys that an earlier run has saved. Otherwise somebody may have
   * carried out the plan with an answer that keeps those values.
   */
  List<Integer> unchangedSourcesOf(TopicPartition partition) {
    boolean isSaved =
        run.state().values.topics().contains(run.plan.origin().planId())
            && run.plan.gatedPartitions().contains(partition);
    return Lists.except(
        isSaved ? run.picture.today(partition).replicas() : provenSourcesOf(partition),
        run.notes().rebuilt().getOrDefault(partition, Set.of()));
  }
}
