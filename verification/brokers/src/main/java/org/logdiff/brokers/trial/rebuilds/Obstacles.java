package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Engineer.EVERY_CHANGE;
import static org.logdiff.brokers.trial.rebuilds.Part.THREE_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Part.TWO_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Site.THROTTLED_RATE;
import static org.logdiff.brokers.trial.rebuilds.Site.THROTTLED_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Site.expect;
import static org.logdiff.brokers.trial.rebuilds.Site.expectSoon;

import java.util.List;
import java.util.Map;
import org.logdiff.brokers.trial.rebuilds.Engineer.Held;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/** Settings that would keep a replica from coming back, and other people's changes during a run. */
final class Obstacles {
  private static final String CORDON = "cordoned.log.dirs";

  private Obstacles() {}

  static void cordonedBroker(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    part.missTombstones();
    part.site.await(Phase.ALONE);
    // Broker 1 is the preferred leader, so that no reordering fails before the replica is dropped.
    topic.reassign(List.of(1, 2, 3));
    part.site.control.setBroker(2, CORDON, "*");
    try {
      expectRefusal(part, topic);
    } finally {
      part.site.control.setBroker(2, CORDON, null);
    }
    part.engineer.finish("");
    part.expectRepaired();
  }

  /** A fetch returns more than the lowered segment.bytes, and the follower refuses it. */
  static void loweredSegmentBytes(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS, Map.of("segment.bytes", "8388608"));
    topic.writeLargeValues("large", 1000);
    part.missTombstones();
    part.site.await(Phase.ALONE);
    String usual = restartFetching(part.site, "4194304");
    try {
      topic.set("segment.bytes", "1048576");
      expectRefusal(part, topic);
      topic.set("segment.bytes", "8388608");
      part.engineer.finish("");
    } finally {
      restartFetching(part.site, usual);
    }
    part.expectRepaired();
  }

  /**
   * Kafka 4 allows no segment.bytes below the default size of a fetch. Returns the earlier size.
   */
  private static String restartFetching(Site site, String bytes) throws Exception {
    site.stop(2);
    String earlier = site.cluster.node(2).settings.put(Site.FETCH_BYTES, bytes);
    site.start(2);
    return earlier;
  }

  private static void expectRefusal(Part part, Topic topic) throws Exception {
    part.engineer.plan("plan.sh", topic);
    expect(1, part.engineer.execute(""), "the status");
    topic.expectUntouched();
  }

  /** The program is killed while a replica is out, and one of its two topics is deleted. */
  static void topicDeletedAfterKill(Part part) throws Exception {
    Topic kept = part.topic(THREE_REPLICAS);
    Topic deleted = part.topic(THREE_REPLICAS);
    Topic other = part.topic(THREE_REPLICAS);
    // The smaller partition is rebuilt first.
    kept.writeLargeValues("large", 50);
    part.missTombstones();
    part.site.await(Phase.ALONE);
    Object before = part.site.brokerSettings();
    part.engineer.plan("plan.sh", kept, deleted);
    part.engineer
        .executeHeld(EVERY_CHANGE, "--throttle 5M")
        .until("broker 2 is taken out", () -> !kept.now().replicas().contains(2))
        .kill();
    part.deleteTopic(deleted);
    expect(1, part.engineer.execute("--throttle 5M"), "the status, with one topic left out");
    kept.expectTruth();
    kept.expectNothingLeft();
    part.engineer.plan("other.sh", other);
    part.engineer.finish("");
    expectSoon(before, part.site::brokerSettings, "the settings of the brokers");
    part.expectRepaired();
  }

  static void topicDeletedAtQuestion(Part part) throws Exception {
    Topic kept = part.topic(TWO_REPLICAS);
    Topic deleted = part.topic(TWO_REPLICAS);
    part.missTombstones();
    part.engineer.plan("plan.sh", kept, deleted);
    part.engineer.answerQuestion("");
    part.deleteTopic(deleted);
    expect(0, part.engineer.run("--restore <<<yes"), "the status of --restore");
    kept.expectNothingLeft();
  }

  /** Somebody sets one of the two settings of the pause back, and the script pauses again. */
  static void pauseAppliedTwice(Part part) throws Exception {
    Topic topic =
        part.topic(
            TWO_REPLICAS,
            Map.of("min.compaction.lag.ms", "1000", "max.compaction.lag.ms", "604800000"));
    part.missTombstones();
    part.engineer.plan("plan.sh", topic);
    expect(1, part.engineer.execute(""), "the status at the question");
    topic.set("min.compaction.lag.ms", "1000");
    expect(1, part.engineer.execute(""), "the status at the second question");
    expect(0, part.engineer.run("--restore <<<yes"), "the status of --restore");
    topic.expectNothingLeft();
  }

  /** The second run begins its rebuild before the first ends its own, and ends later. */
  static void twoThrottledRuns(Part part) throws Exception {
    Topic one = part.topic(THREE_REPLICAS);
    Topic two = part.topic(THREE_REPLICAS);
    part.missTombstones();
    part.site.await(Phase.ALONE);
    Object before = part.site.brokerSettings();
    Held first = heldInThrottledCopy(part, one, "600K");
    Held second = heldInThrottledCopy(part, two, "2M");
    expect(0, first.status(), "the status of the first run");
    expect(0, second.status(), "the status of the second run");
    // The second run cannot know whose rate it has found, so it may put that back if it says so.
    if (part.engineer.lastOutput().contains(THROTTLED_RATE + "=" + 600 * 1024)) {
      part.site.control.setBroker(2, THROTTLED_RATE, null);
    }
    expectSoon(before, part.site::brokerSettings, "the settings of the brokers");
    part.expectRepaired();
  }

  static void foreignThrottleEnds(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    part.missTombstones();
    part.site.await(Phase.ALONE);
    part.site.control.setBroker(2, THROTTLED_RATE, "5000000");
    topic.set(THROTTLED_REPLICAS, "0:3");
    Held run = heldInThrottledCopy(part, topic, "1M");
    part.site.control.setBroker(2, THROTTLED_RATE, null);
    topic.set(THROTTLED_REPLICAS, null);
    expect(0, run.status(), "the status");
    expectSoon(Map.of(), () -> part.site.control.brokerConfig(2), "the settings of broker 2");
    part.expectRepaired();
  }

  private static Held heldInThrottledCopy(Part part, Topic topic, String rate) throws Exception {
    part.engineer.useStateDirectory(topic.name + ".state");
    part.engineer.plan(topic.name + ".sh", topic);
    return part.engineer
        .executeHeld(EVERY_CHANGE, "--throttle " + rate)
        .until("broker 2 copies", () -> topic.hasAdded(2));
  }
}
