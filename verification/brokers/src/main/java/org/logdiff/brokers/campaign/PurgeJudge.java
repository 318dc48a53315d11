package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Judges the comparison after a {@link PurgeHistory}: a partition is consistent exactly if no
 * election changes what consumers get. A third of the topics is left alone, a third is rebuilt by
 * the plan, and in a third the plan's other way finishes the purge.
 */
record PurgeJudge(Questions questions, Tally tally) {
  private static final String LEFT = "left";
  private static final String REBUILT = "rebuilt";
  private static final String PURGED = "purged";

  void run(String release, long seed, ClassArchives archives) throws Exception {
    try (Site site = new Site(questions.folder(), release, archives, PurgeHistory.settings())) {
      new PurgeHistory(site, new Random(seed)).play(List.of(LEFT, REBUILT, PURGED));
      Path copies = questions.folder().resolve("copies");
      site.copyTo(copies);
      Questions.Answer ofCluster = askCluster(site, "cluster", "");
      Questions.Answer ofFiles = questions.ask("files", List.of(), copies, Cluster.BROKERS);
      Map<String, Recording.View> before = served(site);

      KafkaTools tools = site.tools(questions.folder(), site.cluster.release());
      tools.speedUp();
      carryOut(askCluster(site, REBUILT, REBUILT), false, site, tools);
      carryOut(askCluster(site, PURGED, PURGED), true, site, tools);
      Questions.Answer repaired = askCluster(site, "repaired", "");
      Map<String, Recording.View> after = served(site);
      Map<String, Map<Integer, Recording.View>> elected = Readers.ofEachReplica(site);

      for (String partition : before.keySet()) {
        Set<Recording.View> views = Set.copyOf(elected.get(partition).values());
        boolean isUnchanged = views.equals(Set.of(before.get(partition)));
        if (partition.startsWith(LEFT)
            || partition.startsWith(PurgeHistory.EXPIRING)
            || isConsistent(ofCluster, partition)) {
          boolean isSound = isUnchanged || partition.startsWith(PurgeHistory.EXPIRING);
          judge("after purges, from files", ofFiles, partition, isSound);
          judge("after purges, from the running cluster", ofCluster, partition, isSound);
        } else {
          boolean isRebuilt = partition.startsWith(REBUILT);
          boolean isRight =
              isConsistent(repaired, partition)
                  && views.equals(Set.of(after.get(partition)))
                  && isUnchanged == isRebuilt
                  && (isRebuilt
                      || highestStart(repaired, partition) == highestStart(ofCluster, partition));
          tally.add(
              isRebuilt ? "rebuilds of short replicas" : "finished purges",
              repaired.file(),
              partition,
              isRight ? Outcome.REPAIRED : Outcome.NOT_REPAIRED);
        }
      }
    }
  }

  private void judge(String question, Questions.Answer answer, String partition, boolean isSound)
      throws Exception {
    Outcome ifSound =
        isConsistent(answer, partition) ? Outcome.SOUND_AND_CONSISTENT : Outcome.FALSE_ALARM;
    Outcome ifNot =
        isConsistent(answer, partition) ? Outcome.DIFFERENCE_MISSED : Outcome.DIFFERENCE_REPORTED;
    tally.add(question, answer.file(), partition, isSound ? ifSound : ifNot);
  }

  private Questions.Answer askCluster(Site site, String name, String prefix) throws Exception {
    return questions.ask(
        name,
        List.of("--bootstrap-server", site.cluster.bootstrapServers(), "-t", prefix + "*"),
        questions.folder(),
        List.of());
  }

  private static JsonNode reportOf(Questions.Answer answer, String partition) {
    return answer
        .json()
        .path("partitions")
        .valueStream()
        .filter(each -> each.path("partition").asText().equals(partition))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isConsistent(Questions.Answer answer, String partition) {
    return reportOf(answer, partition).path("verdict").asText().equals("consistent");
  }

  private static long highestStart(Questions.Answer answer, String partition) {
    return reportOf(answer, partition)
        .path("replicas")
        .valueStream()
        .mapToLong(each -> each.required("logStartOffset").asLong())
        .max()
        .orElseThrow();
  }

  private static Map<String, Recording.View> served(Site site) throws Exception {
    return Readers.ofLeaders(site, site.partitions().keySet()).entrySet().stream()
        .collect(Collectors.toMap(each -> each.getKey().toString(), Map.Entry::getValue));
  }

  /**
   * Runs the commands as they are printed. Waiting for the cluster replaces those that only show
   * it.
   */
  private static void carryOut(
      Questions.Answer answer, boolean finishesPurge, Site site, KafkaTools tools)
      throws Exception {
    for (JsonNode step : answer.json().at("/plan/steps")) {
      List<JsonNode> purges =
          step.path("alternatives")
              .valueStream()
              .filter(each -> finishesPurge && each.path("type").asText().equals("finish-purge"))
              .toList();
      for (JsonNode action : purges.isEmpty() ? step.path("actions") : purges) {
        List<String> commands = Questions.commands(action);
        // There is an export for each partition, and each starts two JVMs.
        for (String command :
            action.path("type").asText().equals("export-beginning")
                ? commands.subList(0, 1)
                : commands) {
          if (!command.contains("--describe")) {
            tools.run(command);
          }
          if (command.startsWith("kafka-")) {
            site.settle();
          }
        }
      }
    }
  }
}
