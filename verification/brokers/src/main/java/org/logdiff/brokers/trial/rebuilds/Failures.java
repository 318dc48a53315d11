package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Engineer.EVERY_CHANGE;
import static org.logdiff.brokers.trial.rebuilds.Part.THREE_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Part.TWO_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Site.expect;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.brokers.trial.rebuilds.Engineer.Held;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/** Rebuilds beside running producers, in which a broker or the program dies during a copy. */
final class Failures {
  /** How long a run may act on an outage before the broker returns. */
  private static final long OUTAGE_MS = 20_000;

  /** The copy during which something dies. */
  enum Copy {
    /** To the spare broker, or to broker 2 if the run uses no spare broker. */
    FIRST(List.of(2, 3, 4)),
    BACK(List.of(2));

    private final List<Integer> targets;

    Copy(List<Integer> targets) {
      this.targets = targets;
    }
  }

  private Failures() {}

  /** The only source dies while a replica is half copied, and unclean elections are enabled. */
  static void uncleanElection(Part part, Copy copy, String options) throws Exception {
    Topic topic = part.topic(TWO_REPLICAS, Map.of("unclean.leader.election.enable", "true"));
    topic.writeLargeValues("large", 2000);
    part.missTombstones();
    part.site.await(Phase.UNCLEAN_ELECTION);
    part.engineer.plan("plan.sh", topic);
    part.engineer.answerQuestion(options);
    part.startProducers();
    Held run = heldInCopy(part, List.of(topic), copy, options);
    part.site.awaitKill(Phase.UNCLEAN_ELECTION, 1);
    goOnThroughOutage(part, List.of(topic), run, Phase.UNCLEAN_ELECTION, 1);
    part.engineer.finish(options);
    part.expectRepaired();
  }

  static void nothingDies(Part part) throws Exception {
    List<Topic> topics = onFourBrokers(part, Phase.FOURTH_BROKER, "");
    Object before = part.site.brokerSettings();
    expect(0, part.engineer.execute("--throttle 5M"), "the status of the repair");
    Site.expectSoon(before, part.site::brokerSettings, "the settings of the brokers");
    expectNeverShort(part, topics, Set.of());
  }

  static void programDies(Part part, Copy copy) throws Exception {
    List<Topic> topics = onFourBrokers(part, Phase.PROGRAM_DIES, "");
    heldInCopy(part, topics, copy, "").kill();
    letCopy(topics);
    expect(0, part.engineer.execute(""), "the status of the second run");
    expectNeverShort(part, topics, Set.of());
  }

  static void brokerDies(Part part, Phase phase, int broker, Copy copy) throws Exception {
    String options = broker == 4 ? "--through 4" : "";
    List<Topic> topics = onFourBrokers(part, phase, options);
    Held run = heldInCopy(part, topics, copy, options);
    part.site.awaitKill(phase, broker);
    goOnThroughOutage(part, topics, run, phase, broker);
    part.engineer.finish(options);
    expectNeverShort(part, topics, Set.of(broker));
  }

  /** Somebody moves the replica to broker 4 while broker 2 copies. */
  static void reassignedMeanwhile(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    topic.writeLargeValues("large", 250);
    part.missTombstones();
    part.engineer.plan("plan.sh", topic);
    part.site.await(Phase.PROGRAM_DIES);
    topic.electPreferredLeader();
    Held run = heldInCopy(part, List.of(topic), Copy.BACK, "--through none");
    topic.reassign(List.of(1, 3, 4));
    letCopy(List.of(topic));
    part.engineer.judged(run.status());
    part.engineer.finish("--through none");
    part.expectRepaired();
  }

  /** One plan for a topic with three replicas and one with two, with its question answered. */
  private static List<Topic> onFourBrokers(Part part, Phase phase, String options)
      throws Exception {
    List<Topic> topics =
        List.of(
            part.topic(THREE_REPLICAS, Map.of("min.insync.replicas", "2")),
            part.topic(TWO_REPLICAS));
    for (Topic topic : topics) {
      topic.writeLargeValues("large", 250);
    }
    part.missTombstones();
    part.site.await(phase);
    part.engineer.plan("plan.sh", topics.toArray(Topic[]::new));
    part.startProducers();
    part.engineer.answerQuestion(options);
    return topics;
  }

  /**
   * The trial's own throttle keeps the copy from ending. It names only brokers that are no replica,
   * because a throttled follower in the ISR would hold up the producers.
   */
  private static Held heldInCopy(Part part, List<Topic> topics, Copy copy, String options)
      throws Exception {
    part.site.slowDownThrottledCopies();
    return part.engineer
        .executeHeld(EVERY_CHANGE, options)
        .until(
            "a copy has begun",
            () -> {
              for (Topic topic : topics) {
                for (int broker : copy.targets) {
                  if (topic.hasAdded(broker)) {
                    return true;
                  }
                }
              }
              for (Topic topic : topics) {
                List<Integer> replicas = topic.now().replicas();
                topic.set(
                    Site.THROTTLED_REPLICAS,
                    copy.targets.stream()
                        .filter(broker -> !replicas.contains(broker))
                        .map(broker -> "0:" + broker)
                        .collect(Collectors.joining(",")));
              }
              return false;
            });
  }

  private static void letCopy(List<Topic> topics) throws Exception {
    for (Topic topic : topics) {
      topic.set(Site.THROTTLED_REPLICAS, null);
    }
  }

  private static void goOnThroughOutage(
      Part part, List<Topic> topics, Held run, Phase phase, int broker) throws Exception {
    letCopy(topics);
    run.goOn(OUTAGE_MS);
    part.site.awaitReturn(phase, broker);
    part.engineer.judged(run.status());
  }

  private static void expectNeverShort(Part part, List<Topic> topics, Set<Integer> dead)
      throws Exception {
    for (Topic topic : topics) {
      topic.expectNeverShort(dead);
    }
    part.expectRepaired();
  }
}
