package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Holds the runs of a {@link StagedRepair} against the model, and collects what they violate. */
final class RepairJudge {
  private static final Pattern REASON = Pattern.compile("(?m)^(Stopped|Left out): \\S");

  private final StagedRepair repair;
  private final List<String> violations = new ArrayList<>();
  private final List<Host.Run> runs = new ArrayList<>();

  RepairJudge(StagedRepair repair) {
    this.repair = repair;
  }

  void judge(Host.Run run) {
    runs.add(run);
    if (run.status() == 0) {
      repair.startBrokers();
      repair.topics.values().forEach(this::expectRepaired);
      for (int broker : repair.site.brokerIds()) {
        expectEqual(
            "the settings of broker " + broker,
            repair.wantedBrokerSettings,
            repair.cluster.ownSettings(broker));
      }
    } else if (!run.said().contains("UnknownError")) {
      expect(run.status() == 1 && REASON.matcher(run.said()).find(), "it gives no reason");
      expect(!run.said().contains("is carried out"), "it claims that the plan is carried out");
    }
    for (ReplicatedTopic topic : repair.topics.values()) {
      List<String> lost = repair.lostValues(topic);
      expect(lost.isEmpty(), "no replica and no backup has " + lost);
    }
    expect(
        !repair.hasSpare()
            || repair.topics.values().stream()
                .allMatch(topic -> topic.state.fewestReplicas >= repair.site.replicas().size()),
        "a partition was short of a replica, although the cluster has a spare broker");
  }

  private void expectRepaired(ReplicatedTopic topic) {
    for (int broker : topic.state.replicas) {
      Map<String, String> served = topic.servedBy(broker);
      List<String> wrong =
          Stream.concat(served.keySet().stream(), topic.truth.keySet().stream())
              .filter(key -> !Objects.equals(served.get(key), topic.truth.get(key)))
              .distinct()
              .toList();
      expect(
          wrong.isEmpty(),
          "broker %s is wrong in %s about %s".formatted(broker, topic.name, wrong));
    }
    expectEqual("the replicas of " + topic.name, repair.site.replicas(), topic.state.replicas);
    expect(topic.state.isr.containsAll(topic.state.replicas), "a replica is not in the ISR");
    expectEqual(
        "the settings of " + topic.name,
        repair.wantedSettings.get(topic.name),
        topic.state.settings);
  }

  void expectEnd(Host.Run run) {
    expect(run.status() == 0, "nothing stands in the way of the repair, but it stops");
  }

  /** The records that a run writes are less than a third of a log. */
  void expectTwoFetchesSince(Map<String, Map<Integer, Long>> servedBytes) {
    for (ReplicatedTopic topic : repair.topics.values()) {
      topic
          .log
          .servedBytes()
          .forEach((broker, bytes) -> {
            long fetchedBytes = bytes - servedBytes.get(topic.name).getOrDefault(broker, 0L);
            expect(
                fetchedBytes <= 2.5 * topic.largestSizeInBytes(),
                "it fetches %s bytes of %s from broker %s, whose log has %s"
                    .formatted(fetchedBytes, topic.name, broker, topic.largestSizeInBytes()));
          });
    }
  }

  private void expectEqual(String what, Object wanted, Object present) {
    expect(wanted.equals(present), "%s are %s instead of %s".formatted(what, present, wanted));
  }

  private void expect(boolean holds, String violation) {
    if (!holds) {
      violations.add(
          "Run %s has status %s, and %s."
              .formatted(runs.size(), runs.getLast().status(), violation));
    }
  }

  Executable verdict(String event) {
    StringBuilder story = new StringBuilder(event + "\n" + String.join("\n", violations));
    runs.forEach(run -> story.append("\n\n").append(run.said()));
    return () -> assertTrue(violations.isEmpty(), story.toString());
  }
}
