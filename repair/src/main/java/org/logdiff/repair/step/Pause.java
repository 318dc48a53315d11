package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.run.Changes;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/** Pauses compaction as {@link CompactionPause} says, watches that pause, and ends it. */
final class Pause {
  private final Run run;
  private final Strimzi strimzi;

  /** The topics on whose pause the next steps rely. */
  private List<String> reliedOn = List.of();

  private final Proof proof;

  private boolean isPausedElsewhere;

  Pause(Run run, Strimzi strimzi, Proof proof) {
    this.proof = proof;
    this.run = run;
    this.strimzi = strimzi;
  }

  void relyOn(List<String> topics) {
    reliedOn = topics;
  }

  /** Whether this run has found a pause, or a rebuild, that its state directory does not know. */
  boolean isPausedElsewhere() {
    return isPausedElsewhere;
  }

  void noticeOtherRun() {
    isPausedElsewhere = true;
  }

  /** Whether the topic's own lags are those that logdiff sets. */
  boolean isOwn(String topic) {
    return run.picture.topics().containsKey(topic)
        && run.picture.topics().get(topic).ownSettings().entrySet().stream()
            .anyMatch(each -> CompactionPause.isOwn(each.getKey(), each.getValue()));
  }

  boolean isNoted(String topic) {
    return run.state().paused.topics().contains(topic);
  }

  boolean isPaused(String topic) {
    return run.picture.topics().containsKey(topic) && run.picture.topics().get(topic).isPaused();
  }

  /** Something may have reverted the pause, so each run does this again. */
  void pauseStep(List<String> topics) throws IOException {
    if (run.acts()) {
      run.picture.describe();
      run.rememberRepair();
      strimzi.annotate(topics);
    }
    for (String topic : topics) {
      if (isPaused(topic)) {
        explainEarlierPause(topic);
      } else if (run.acts()) {
        if (isNoted(topic)) {

          run.operator.say("  Something has lifted the pause of " + topic + ". It is set again.");
        }
        // The pause protects the partitions that the plan has not compared too.
        run.state()
            .repairing
            .remember(
                2,
                Lists.except(
                        run.picture.partitionsOf(List.of(topic)), run.plan.rounds().leftAlone())
                    .stream()
                    .map(Notes.Line::of)
                    .toList());
        pause(topic);
      } else {
        run.operator.say(
            "  %s: %s and %s of more than 3,000 years"
                .formatted(topic, CompactionPause.MIN_LAG, CompactionPause.MAX_LAG));
      }
    }
    reliedOn = topics;
  }

  /** For a rebuild or a write in topics that no step has paused, or whose pause has ended. */
  void extendTo(List<String> topics) throws IOException {
    if (!run.acts()) {
      return;
    }
    List<String> further =
        Lists.those(
            Lists.except(topics, reliedOn), topic -> run.picture.topics().get(topic).isCompacted());
    if (further.isEmpty()) {
      return;
    }
    run.picture.describe();
    run.state()
        .topics
        .remember(
            1,
            further.stream()
                .map(topic -> Notes.Line.of(topic, run.picture.topics().get(topic).id()))
                .toList());
    List<String> unpaused = Lists.those(further, topic -> !isPaused(topic));
    if (!unpaused.isEmpty()) {
      run.operator.say("Pausing compaction of " + String.join(", ", unpaused) + ".");
      strimzi.annotate(unpaused);
    }
    for (String topic : unpaused) {
      pause(topic);
    }
    reliedOn = Stream.concat(reliedOn.stream(), further.stream()).toList();
  }

  /** Ends the pauses that only a write has needed. A repair ends its own after the proof. */
  void endAfterWrites(List<String> written) throws IOException {
    List<String> topics =
        Lists.those(written, topic -> isNoted(topic) && run.picture.topics().containsKey(topic));
    if (run.acts() && !topics.isEmpty() && !isWriteOpen()) {
      run.operator.say("Resuming compaction of " + String.join(", ", topics) + ".");
      end(topics, Map.of());
      Attempts attempts = new Attempts();
      strimzi.resume(topics, attempts);
      attempts.check();
    }
  }

  /** A record of an open batch may hide a producer's record, which a cleaner would then remove. */
  private boolean isWriteOpen() throws IOException {
    for (Path journal : run.state().allJournals()) {
      if (KeyWriter.hasOpenBatch(journal)) {
        return true;
      }
    }
    return false;
  }

  private void explainEarlierPause(String topic) {
    run.operator.say("  " + topic + ": compaction is paused already");
    if (!isNoted(topic)
        && (isPausedElsewhere || !run.state().hasChangesIn(run.picture.topics().keySet()))) {
      noticeOtherRun();
      run.operator.say(
          "  No script has noted that pause in %s. If an earlier round ran on another host, give a copy of its state directory as STATE_DIR, or the preferred leaders that it moved can stay moved."
              .formatted(run.variables.stateDirectory(run.cluster().id())));
    }
  }

  private void pause(String topic) throws IOException {
    Map<String, String> lags =
        CompactionPause.settings(run.picture.topics().get(topic).ownSettings());
    run.operator.say("  " + topic + ": " + Changes.inWords(lags, List.of()));
    proof.noteLiftedPause(topic);
    run.state().paused.remember(1, List.of(Notes.Line.of(topic)));
    run.changes.configure(KafkaCluster.topic(topic), lags, List.of());
  }

  private List<String> unpaused() {
    return Lists.those(
        reliedOn, topic -> run.picture.topics().containsKey(topic) && !isPaused(topic));
  }

  /** For each step that relies on the pause. It looks at the cluster again. */
  void check() throws IOException {
    if (!run.acts() || reliedOn.isEmpty()) {
      return;
    }
    run.picture.lookUntil(() -> unpaused().isEmpty());
    if (!unpaused().isEmpty()) {
      run.state().paused.forgetTopics(unpaused());
      throw new Stop(
          "compaction of %s is no longer paused: something has reverted the topic's settings, or the cluster ignores them. Stop whatever manages the topic, such as an operator or Terraform. For Strimzi's Topic Operator, set TOPIC_NAMESPACE to the namespace of the KafkaTopic resources, and the script pauses their reconciliation. Then run this again, which pauses compaction again."
              .formatted(String.join(", ", unpaused())));
    }
  }

  /** Before an interrupted write goes on, because something may have lifted its pause. */
  void renewNoted() throws IOException {
    extendTo(Lists.those(run.state().paused.topics(), run.picture.topics()::containsKey));
  }

  /** While a replica is missing or catches up, a stop would help nobody. */
  void renew() throws IOException {
    for (String topic : unpaused()) {
      run.operator.warn("Something has reverted the pause of " + topic + ". It is set again.");
      pause(topic);
    }
  }

  /**
   * @param lagsInEvidence by topic, for a pause that was set by hand and does not hold the earlier
   *     values
   */
  void end(List<String> topics, Map<String, Map<String, String>> lagsInEvidence)
      throws IOException {
    if (!run.acts()) {
      topics.forEach(topic ->
          run.operator.say("  " + topic + ": the compaction lags as they were before the pause"));
      return;
    }
    reliedOn = List.of();
    if (topics.isEmpty()) {
      return;
    }
    if (isWriteOpen()) {
      throw new Stop(
          "compaction stays paused until the interrupted write is finished. Run this again.");
    }
    run.picture.lookUntil(() -> topics.stream().filter(this::isNoted).allMatch(this::isPaused));
    for (String topic : topics) {
      end(topic, isNoted(topic) ? Map.of() : lagsInEvidence.getOrDefault(topic, Map.of()));
    }
    run.state().paused.forgetTopics(topics);
  }

  private void end(String topic, Map<String, String> lagsInEvidence) {
    Map<String, String> restored = new TreeMap<>();
    Set<String> removed = new TreeSet<>();
    run.picture
        .topics()
        .get(topic)
        .ownSettings()
        .forEach((name, value) -> {
          if (CompactionPause.isOwn(name, value)) {
            CompactionPause.earlier(name, value)
                .or(() -> Optional.ofNullable(lagsInEvidence.get(name)))
                .ifPresentOrElse(earlier -> restored.put(name, earlier), () -> removed.add(name));
          }
        });
    if (!restored.isEmpty() || !removed.isEmpty()) {
      run.operator.say("  " + topic + ": " + Changes.inWords(restored, removed));
      run.changes.configure(KafkaCluster.topic(topic), restored, removed);
    }
  }
}
