package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Goes back to the start that destroyed records in the most partitions, and this time carries out
 * the step {@code elect-complete-replica} of its plan first.
 */
record ElectionReplay(Path directory, Recording recording, Questions questions) {
  void run(ClassArchives archives, Tally tally) throws Exception {
    Recording.Start worst = null;
    Map<String, List<Recording.Write>> destroyed = Map.of();
    for (Recording.Start start : recording.starts()) {
      Map<String, List<Recording.Write>> own = destroyedByElection(start);
      if (own.size() > destroyed.size()) {
        worst = start;
        destroyed = own;
      }
    }
    if (worst == null) {
      return;
    }
    Questions.Answer answer =
        questions.start(
            worst.folder(), directory.resolve(worst.folder()), worst.broker(), Given.ALL);
    try (Site site = new Site(questions.folder(), recording.release(), archives)) {
      site.resume(directory.resolve(worst.folder()), worst.running());
      Set<String> open = new HashSet<>(destroyed.keySet());
      for (JsonNode action : answer.actions()) {
        if (action.path("type").asText().equals("elect-complete-replica")) {
          follow(action, site, open);
        }
      }
      open.retainAll(site.leaders().keySet());
      site.start(Cluster.BROKERS);
      Map<String, Map<Integer, Recording.View>> views = Readers.ofEachReplica(site);
      for (String partition : destroyed.keySet()) {
        tally.add(
            "plan of a start that had destroyed records",
            answer.file(),
            partition,
            !open.contains(partition)
                ? Outcome.LEFT_TO_ANOTHER_PLAN
                : areServed(destroyed.get(partition), views.get(partition).values())
                    ? Outcome.RECORDS_KEPT
                    : Outcome.RECORDS_LOST);
      }
    }
  }

  /** Topics that allow unclean elections would hide the rarer losses of the others. */
  private Map<String, List<Recording.Write>> destroyedByElection(Recording.Start start)
      throws IOException {
    Map<String, List<Recording.Write>> destroyed = new TreeMap<>();
    for (String partition : recording.writes().keySet()) {
      if (!start.leadersBefore().containsKey(partition) && !partition.contains(".unclean")) {
        destroyed.put(
            partition,
            new StartJudge(directory, recording, start).destroyed(partition, Cluster.BROKERS));
      }
    }
    destroyed
        .values()
        .removeIf(
            writes -> writes.stream().noneMatch(write -> write.fate() == Recording.Fate.COMMITTED));
    return destroyed;
  }

  /**
   * @param open loses the partitions for which logdiff refuses a start of this step
   */
  private void follow(JsonNode action, Site site, Set<String> open) throws Exception {
    for (JsonNode operation : action.path("operations")) {
      List<Integer> brokers =
          operation
              .at("/nodes/listed")
              .valueStream()
              .map(node -> node.path("nodeId").asInt())
              .toList();
      if (operation.path("type").asText().equals("stop")) {
        site.stop(brokers);
      }
      for (int broker :
          operation.path("type").asText().equals("start") ? brokers : List.<Integer>of()) {
        String name = "before-" + broker;
        site.copyTo(questions.folder().resolve(name));
        Questions.Answer again =
            questions.start(name, questions.folder().resolve(name), broker, Given.ALL);
        open.removeIf(partition -> StartJudge.refuses(StartJudge.idsAbout(partition, again)));
        site.start(List.of(broker));
      }
    }
    KafkaTools tools = site.tools(questions.folder(), site.cluster.release());
    // The history's copies are the backup, and the starts have been simulated.
    for (String command : Questions.commands(action)) {
      if (!command.contains("BROKER_LOG_DIR")) {
        tools.run(command);
      }
    }
    site.settle();
  }

  /** Only the last record of a key is safe from compaction. A transaction may still be open. */
  private static boolean areServed(List<Recording.Write> writes, Collection<Recording.View> views) {
    Map<String, Recording.Write> last = new HashMap<>();
    writes.stream()
        .sorted(Comparator.comparingLong(Recording.Write::offset))
        .forEach(write -> last.put(write.key(), write));
    return last.values().stream()
        .filter(write -> write.fate() == Recording.Fate.COMMITTED)
        .allMatch(
            write ->
                views.stream()
                    .allMatch(
                        view ->
                            Objects.equals(view.values().get(write.key()), write.value())
                                || view.hidden().contains(write.value())));
  }
}
