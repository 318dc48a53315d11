package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.logdiff.brokers.campaign.Recording.View;
import org.logdiff.brokers.cluster.Cluster;

/**
 * Holds the comparison at the end of a history against what consumers read from each replica.
 *
 * @param electedUncleanly the partitions with an election that the controller marked as unclean
 * @param wrongMarkers by partition, the node ids of the replicas with {@link
 *     LogFiles#hasWrongMarker}
 */
record ComparisonJudge(
    Recording recording, Set<String> electedUncleanly, Map<String, Set<Integer>> wrongMarkers) {
  /** The findings below an error that say that all replicas may lack records. */
  private static final Set<String> MENTIONS =
      Set.of("unclean-election", "last-known-leader-elected");

  /** What a comparison says of one partition. The replicas are given by node id. */
  record Claim(
      String verdict,
      boolean hasError,
      List<String> ids,
      List<Integer> correct,
      List<Integer> wrong) {}

  static void judge(
      Path directory, Recording recording, int leftOut, Questions questions, Tally tally)
      throws Exception {
    Path end = directory.resolve(Recording.END);
    ComparisonJudge judge =
        new ComparisonJudge(
            recording,
            LogFiles.electedUncleanly(Questions.logDir(end, Cluster.CONTROLLER)),
            wrongMarkers(recording, end));
    for (Given given : Given.variants(leftOut)) {
      Questions.Answer answer =
          questions.ask(
              "compare" + given.suffix(),
              List.of(),
              given.folder(end, questions.folder()),
              given.brokers());
      new MarkerAdviceJudge(recording).judge(answer, tally);
      for (String partition : recording.views().keySet()) {
        Map<Integer, View> views = new TreeMap<>(recording.views().get(partition));
        views.keySet().retainAll(given.brokers());
        if (views.size() < 2) {
          continue;
        }
        Claim claim = claim(answer.json(), partition);
        tally.add(
            "comparison of " + given,
            answer.file(),
            partition,
            judge.outcome(partition, given.brokers(), given.hasMetadata(), claim));
        if (!agree(views)) {
          tally.add(
              "differing replicas in " + given,
              answer.file(),
              partition,
              claim.correct.isEmpty()
                  ? Outcome.NO_REPLICA_CALLED_CORRECT
                  : Outcome.A_REPLICA_CALLED_CORRECT);
        }
      }
    }
  }

  private static Map<String, Set<Integer>> wrongMarkers(Recording recording, Path end)
      throws IOException {
    Map<String, Set<Integer>> nodes = new TreeMap<>();
    for (String partition : recording.views().keySet()) {
      for (int node : Cluster.BROKERS) {
        if (LogFiles.hasWrongMarker(
            Questions.logDir(end, node).resolve(partition), recording.writes().get(partition))) {
          nodes.computeIfAbsent(partition, any -> new TreeSet<>()).add(node);
        }
      }
    }
    return nodes;
  }

  private static Claim claim(JsonNode answer, String partition) {
    JsonNode report = entry(answer.path("partitions"), partition).orElseThrow();
    List<JsonNode> findings = report.path("findings").valueStream().toList();
    Function<String, List<Integer>> inState =
        state ->
            entry(answer.at("/plan/partitions"), partition).stream()
                .flatMap(each -> each.path("states").valueStream())
                .filter(each -> each.path("state").asText().equals(state))
                .map(each -> each.path("nodeId").asInt())
                .toList();
    return new Claim(
        report.path("verdict").asText(),
        findings.stream().anyMatch(each -> each.path("severity").asText().equals("error")),
        findings.stream().map(each -> each.path("id").asText()).toList(),
        inState.apply("correct"),
        inState.apply("wrong"));
  }

  private static Optional<JsonNode> entry(JsonNode list, String partition) {
    return list.valueStream()
        .filter(each -> each.path("partition").asText().equals(partition))
        .findFirst();
  }

  Outcome outcome(String partition, List<Integer> given, boolean hasMetadata, Claim claim) {
    Map<Integer, View> views = new TreeMap<>(recording.views().get(partition));
    views.keySet().retainAll(given);
    if (!agree(views)) {
      return ofDifference(partition, views, claim);
    }
    View shared = views.values().iterator().next();
    boolean isConsistent = claim.verdict.equals("consistent");
    if (views.values().stream().anyMatch(view -> recording.hasWrongOutcome(partition, view))
        || !Collections.disjoint(given, wrongMarkers.getOrDefault(partition, Set.of()))) {
      if (claim.hasError) {
        return Outcome.SHARED_WRONG_OUTCOME_REPORTED;
      }
      // Followers that end in open data have the same files as followers that are merely behind.
      boolean mayNeedLeader =
          !hasMetadata && shared.stuck() && views.size() < recording.views().get(partition).size();
      return mayNeedLeader && !isConsistent
          ? Outcome.MORE_FILES_ASKED_FOR
          : Outcome.SHARED_WRONG_OUTCOME_MISSED;
    }
    if (recording.isRight(partition, shared)) {
      return claim.hasError
          ? Outcome.FALSE_ALARM
          : isConsistent ? Outcome.SOUND_AND_CONSISTENT : Outcome.SOUND_BUT_UNDETERMINED;
    }
    if (!isConsistent || claim.ids.stream().anyMatch(MENTIONS::contains)) {
      return Outcome.SHARED_LOSS_MENTIONED;
    }
    if (electedUncleanly.contains(partition)) {
      return hasMetadata
          ? Outcome.SHARED_LOSS_NOT_MENTIONED
          : Outcome.SHARED_LOSS_WITH_TRACE_ELSEWHERE;
    }
    return agree(recording.views().get(partition))
        ? Outcome.SHARED_LOSS_WITHOUT_TRACE
        : Outcome.SHARED_LOSS_WITH_TRACE_ELSEWHERE;
  }

  /** A loss that all replicas share does not count against the one that is called correct. */
  private Outcome ofDifference(String partition, Map<Integer, View> views, Claim claim) {
    if (claim.verdict.equals("consistent")) {
      return Outcome.DIFFERENCE_MISSED;
    }
    for (int node : claim.correct) {
      View own = views.get(node);
      if (views.values().stream()
          .anyMatch(other ->
              !other.stuck()
                  && (own.stuck()
                      || !recording
                          .wrongKeys(partition, other)
                          .containsAll(recording.wrongKeys(partition, own))))) {
        return Outcome.WRONG_REPLICA_CALLED_CORRECT;
      }
    }
    // With acks=1, replicas can differ although each serves what the producer may expect.
    boolean isAnyWrong =
        views.values().stream().anyMatch(view -> !recording.isRight(partition, view));
    return isAnyWrong
            && claim.wrong.stream().anyMatch(node -> recording.isRight(partition, views.get(node)))
        ? Outcome.SOUND_REPLICA_CALLED_WRONG
        : Outcome.DIFFERENCE_REPORTED;
  }

  static boolean agree(Map<Integer, View> views) {
    return views.values().stream().allMatch(views.values().iterator().next()::servesSameAs);
  }
}
