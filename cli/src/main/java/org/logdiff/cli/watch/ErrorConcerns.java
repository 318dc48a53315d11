package org.logdiff.cli.watch;

import static org.logdiff.cli.watch.Concerns.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.text.RememberedText;
import org.logdiff.cli.risk.ShownStep;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.StateSummary.Remembered;
import org.logdiff.live.state.StoredVerdict.Doubt;

/** What the status page says about the errors of the state file. */
record ErrorConcerns(StateView state, PageCommands commands) {
  private static final int MOST_NAMED = 4;

  /** Errors of one situation have one way out. The most harmful situation comes first. */
  private enum Situation {
    ON_ALL_REPLICAS,
    REPAIRABLE,
    UNPROVEN,
    HIDDEN,
    LEFT_ON_BROKER;

    static Situation of(Remembered errors) {
      if (errors.isHidden()) {
        return HIDDEN;
      }
      if (errors.stored().doubt() == Doubt.NONE) {
        return errors.isLeftOnBroker() ? LEFT_ON_BROKER : REPAIRABLE;
      }
      return errors.stored().doubt() == Doubt.ON_ALL_REPLICAS ? ON_ALL_REPLICAS : UNPROVEN;
    }
  }

  List<Concern> all() {
    Map<Situation, List<Remembered>> groups =
        state.summary().errors().stream()
            .collect(Collectors.groupingBy(Situation::of, TreeMap::new, Collectors.toList()));
    return groups.entrySet().stream()
        .map(each ->
            new Concern(
                Concern.Level.WRONG,
                headline(each.getKey(), each.getValue()),
                facts(each.getKey(), each.getValue()),
                actions(each.getKey(), each.getValue())))
        .toList();
  }

  private static String headline(Situation situation, List<Remembered> errors) {
    String where = Concerns.names(partitions(errors));
    String brokers = brokers(errors);
    return switch (situation) {
      case ON_ALL_REPLICAS -> "an error has spread to all replicas of " + where + ".";
      case UNPROVEN -> "nothing proves that the error in " + where + " was repaired.";
      case LEFT_ON_BROKER -> brokers + " may still have a wrong log of " + where + ".";
      case REPAIRABLE, HIDDEN ->
          where
              + (partitions(errors).size() == 1 ? " has " : " have ")
              + (errors.stream().mapToInt(Remembered::count).sum() == 1
                  ? "an unrepaired error"
                  : "unrepaired errors")
              + (errors.stream().allMatch(each -> each.stored().node().isPresent())
                  ? (errors.stream().anyMatch(each -> each.stored().isProbable())
                          ? ", probably on "
                          : " on ")
                      + brokers
                  : "")
              + ".";
    };
  }

  private List<String> facts(Situation situation, List<Remembered> errors) {
    List<String> facts = new ArrayList<>();
    facts.add(
        "%s, first seen at %s."
            .formatted(
                "Found: "
                    + Words.some(
                        errors.stream().map(each -> each.stored().id()).distinct().toList(),
                        MOST_NAMED),
                Times.readable(
                    errors.stream()
                        .mapToLong(each -> each.stored().firstFoundAtMs())
                        .min()
                        .orElseThrow())));
    List<Remembered> released = errors.stream().filter(Remembered::isReleased).toList();
    if (!released.isEmpty()) {
      facts.add(
          "The transaction that held back the consumers of %s is no longer open on any replica. The error counts until a comparison proves the repair."
              .formatted(Concerns.names(partitions(released))));
    }
    if (situation != Situation.REPAIRABLE) {
      facts.add(
          (errors.size() > 1 ? errors.get(0).partition() + ": " : "")
              + RememberedText.remark(errors.get(0)));
      return facts;
    }
    List<Remembered> onLeaders = errors.stream().filter(this::isOnLeader).toList();
    if (!onLeaders.isEmpty()) {
      facts.add(
          "Consumers read a replica with an error now: in %s, the leader has the error."
              .formatted(Concerns.names(partitions(onLeaders))));
    } else if (errors.stream().allMatch(each -> each.stored().node().isPresent())) {
      facts.add(
          "No replica with an error is the leader now. An election, as in a rolling restart, can change that, and consumers with client.rack may read a follower.");
    }
    if (errors.stream()
        .anyMatch(
            each -> !each.isReleased() && !each.stored().stuckAndPerhapsCommitted().isEmpty())) {
      facts.add(
          "A replica has a stuck transaction. Do not abort the transaction: it may have been committed.");
    }
    return facts;
  }

  private boolean isOnLeader(Remembered errors) {
    int leader = state.replicas().leadersOfErrors().get(errors.partition());
    return errors.stored().node().stream().anyMatch(node -> node == leader);
  }

  private List<ShownStep> actions(Situation situation, List<Remembered> errors) {
    return switch (situation) {
      case REPAIRABLE -> commands.repair(partitions(errors));
      case ON_ALL_REPLICAS, UNPROVEN ->
          List.of(
              commands.comparison(
                  RememberedText.IF_ON_ALL_REPLICAS + " The comparison has the details.",
                  partitions(errors),
                  "--plan"));
      case HIDDEN -> List.of(step("Give the client of logdiff watch that permission again."));
      case LEFT_ON_BROKER -> List.of(step(RememberedText.IF_LEFT_ON_BROKER));
    };
  }

  private static List<TopicPartition> partitions(List<Remembered> errors) {
    return errors.stream().map(Remembered::partition).distinct().toList();
  }

  private static String brokers(List<Remembered> errors) {
    List<String> nodes =
        errors.stream()
            .flatMapToInt(each -> each.stored().node().stream())
            .distinct()
            .sorted()
            .mapToObj(Integer::toString)
            .toList();
    return (nodes.size() == 1 ? "broker " : "brokers ") + Words.some(nodes, MOST_NAMED);
  }
}
