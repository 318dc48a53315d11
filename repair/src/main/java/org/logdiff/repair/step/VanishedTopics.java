package org.logdiff.repair.step;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Picture;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * Takes a topic that is deleted, or created anew, out of the notes and out of the plan. A topic
 * that this client may not see is not forgotten, because it can still lack a replica.
 */
final class VanishedTopics {
  private final Run run;

  /** By topic of the plan, what has become of it. */
  private final Map<String, String> unplanned = new LinkedHashMap<>();

  /** What one description shows. Each value says what has become of its topic. */
  private record Survey(
      Set<String> visible, Map<String, String> noted, Map<String, String> planned) {
    boolean hasVanished() {
      return !noted.isEmpty() || !planned.isEmpty();
    }
  }

  VanishedTopics(Run run) {
    this.run = run;
  }

  /** Returns whether any topic has vanished since the last call. */
  boolean forget() throws IOException {
    Survey found = survey();
    if (found.hasVanished()) {
      // A broker that has just started under ZooKeeper knows no topic yet.
      run.outside.sleep(Picture.LONGEST_LAG_MS);
      Survey first = found;
      found = survey();
      found.noted().keySet().retainAll(first.noted().keySet());
      found.planned().keySet().retainAll(first.planned().keySet());
    }
    found.noted().forEach(this::sayForgotten);
    run.state().forgetTopics(found.noted().keySet());
    unplanned.putAll(found.planned());
    run.plan = run.plan.without(found.planned().keySet());
    checkRebuildIsVisible(found.visible());
    run.expectTopics(found.visible());
    return found.hasVanished();
  }

  /** After a failure, which stands if the cluster does not answer this either. */
  boolean explainFailure() throws IOException {
    try {
      return forget();
    } catch (ClusterFailure | Stop _) {
      return false;
    }
  }

  private Survey survey() {
    Map<String, String> noted = run.state().topicIds();
    // --write-keys holds its saved file against the plan's ids, so these must stay.
    Map<String, String> planned =
        run.arguments.onlyWrites() ? Map.of() : run.plan.origin().topicIds();
    Set<String> names = new LinkedHashSet<>(planned.keySet());
    names.addAll(noted.keySet());
    Map<String, TopicState> present = names.isEmpty() ? Map.of() : run.cluster().describe(names);
    Survey survey = new Survey(present.keySet(), fates(noted, present), fates(planned, present));
    planned.forEach((topic, id) -> {
      if (id.equals(RepairPlan.UNKNOWN) && survey.noted().containsKey(topic)) {
        survey.planned().put(topic, survey.noted().get(topic));
      }
    });
    return survey;
  }

  private Map<String, String> fates(Map<String, String> ids, Map<String, TopicState> present) {
    Map<String, String> fates = new LinkedHashMap<>();
    ids.forEach((topic, id) ->
        fate(topic, id, present.get(topic)).ifPresent(what -> fates.put(topic, what)));
    return fates;
  }

  private Optional<String> fate(String topic, String id, TopicState present) {
    if (present == null) {
      return Optional.of("the cluster has no topic " + topic)
          .filter(_ -> run.cluster().isDeleted(topic));
    }
    return Optional.of(
            "the id of topic %s is %s, but the replicas were of topic id %s"
                .formatted(topic, present.id(), id))
        .filter(_ -> !id.equals(RepairPlan.UNKNOWN) && !id.equals(present.id()));
  }

  private void sayForgotten(String topic, String fate) {
    String line =
        "Topic %s is gone, so what the scripts have noted about it is forgotten: %s."
            .formatted(topic, fate);
    run.operator.say(line);
    run.log.add("gone", line);
    if (run.state().resources.topics().contains(topic)) {
      run.operator.say(
          "  If its KafkaTopic is still there, remove the annotation strimzi.io/pause-reconciliation when the operator is to manage that topic again.");
    }
  }

  private void checkRebuildIsVisible(Set<String> visible) {
    Notes rebuild = run.state().rebuild;
    List<String> hidden = Lists.except(rebuild.topics(), visible);
    if (!hidden.isEmpty()) {
      throw new Stop(
          "a rebuild in topic %s is not finished, and this client lacks the ACL Describe on that topic. Grant it, and run this again. If the topic is deleted, you can instead take its lines out of %s."
              .formatted(String.join(", ", hidden), rebuild.file()));
    }
  }

  boolean isWholePlanGone() {
    return !unplanned.isEmpty() && run.plan.origin().topicIds().isEmpty();
  }

  Stop nothingToRepair() {
    return new Stop(String.join(", and ", unplanned.values()) + ". Nothing is left to repair.");
  }

  /** Status 0 would claim that these topics are repaired too. */
  void leaveOut() {
    unplanned.forEach((topic, fate) ->
        run.operator.leaveOut(
            "topic %s, which is gone: %s. The steps above cover the other topics, so this alone needs no further run."
                .formatted(topic, fate)));
  }
}
