package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Part.THREE_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Part.TWO_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Site.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/** Plans that are run when they are no longer true. */
final class StalePlans {
  private static final List<String> DELETED_LATER = Topic.keys("live", 5);

  private StalePlans() {}

  /** After the plan, both of its sources miss tombstones. */
  static void bothSourcesMissTombstones(Part part) throws Exception {
    Topic topic = plannedAt(Phase.OUTAGE_OF_BOTH_SOURCES, part, part.topic(THREE_REPLICAS));
    missMoreTombstones(Phase.OUTAGE_OF_BOTH_SOURCES, part, topic, 1, 3);
    expectNewPlan(part, topic);
  }

  /** After the plan, the source that it would elect misses tombstones. */
  static void sourceMissesTombstones(Part part) throws Exception {
    Topic topic = plannedAt(Phase.OUTAGE_OF_SOURCE, part, part.topic(THREE_REPLICAS));
    missMoreTombstones(Phase.OUTAGE_OF_SOURCE, part, topic, 1);
    expectNewPlan(part, topic);
  }

  /** After the plan, the source that it would elect loses a segment in the middle of its log. */
  static void sourceLosesSegment(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    topic.writeLargeValues("large", 1500);
    plannedAt(Phase.OUTAGE_OF_SOURCE, part, topic);
    part.site.awaitStop(Phase.OUTAGE_OF_SOURCE, 1);
    List<Path> files = DataFiles.list(topic.directory(1));
    Path second =
        files.stream().filter(file -> file.toString().endsWith(".log")).sorted().toList().get(1);
    for (Path file : files) {
      if (file.toString().startsWith(second.toString().replaceAll("log$", ""))) {
        Files.delete(file);
      }
    }
    part.site.awaitReturn(Phase.OUTAGE_OF_SOURCE, 1);
    expectNewPlan(part, topic);
  }

  /** The plan is carried out, its source misses tombstones, and the plan is run again. */
  static void runAgainAfterOutage(Part part) throws Exception {
    Topic topic = plannedAt(Phase.OUTAGE_OF_SOURCE, part, part.topic(THREE_REPLICAS));
    part.engineer.finish("");
    missMoreTombstones(Phase.OUTAGE_OF_SOURCE, part, topic, 1);
    topic.awaitAllInSync();
    topic.mark();
    expect(1, part.engineer.execute(""), "the status with the notes of the first run");
    topic.expectUntouched();
    part.engineer.useStateDirectory("other-host");
    expectNewPlan(part, topic);
  }

  /** A plan that is carried out is run again with its decisions, and without its notes. */
  static void runAgainWithDecisions(Part part) throws Exception {
    Topic topic = part.topic(TWO_REPLICAS);
    part.missTombstones();
    part.engineer.plan("plan.sh", topic);
    part.engineer.answerQuestion("");
    expect(0, part.engineer.execute(""), "the status of the repair");
    topic.mark();
    part.engineer.useStateDirectory("other-host");
    expect(0, part.engineer.execute(""), "the status of the second run");
    topic.expectUntouched();
    part.expectRepaired();
  }

  private static Topic plannedAt(Phase phase, Part part, Topic topic) throws Exception {
    part.missTombstones();
    // Before the other outages, which would make the plan less sure of its sources.
    part.engineer.plan("plan.sh", topic);
    part.site.await(phase);
    topic.electPreferredLeader();
    return topic;
  }

  private static void missMoreTombstones(Phase phase, Part part, Topic topic, int... brokers)
      throws Exception {
    part.site.awaitStop(phase, brokers);
    topic.deleteWithoutTrace(DELETED_LATER);
    part.site.awaitReturn(phase, brokers);
  }

  /** The plan is older than delete.retention.ms, so not even the leader may move. */
  private static void expectNewPlan(Part part, Topic topic) throws Exception {
    topic.awaitAllInSync();
    expect(false, topic.wrongKeys(1).isEmpty(), "broker 1 is still correct");
    topic.mark();
    expect(1, part.engineer.execute(""), "the status of the stale plan");
    topic.expectUntouched();
    expect(true, part.engineer.nextScript().isPresent(), "a new plan is written");
    part.engineer.finish("");
    part.expectRepaired();
  }
}
