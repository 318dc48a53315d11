package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * Keeps a half-copied replica from leading, because the other replicas would truncate their logs to
 * match it. Unclean elections are switched off while a replica copies, and one that somebody forces
 * is noticed.
 */
final class UncleanElections {
  private static final String SETTING = TopicState.UNCLEAN_ELECTIONS;
  private static final String OFF = "false";

  private final Run run;

  /** The earlier values that this run has restored, which a broker may not describe yet. */
  private final Map<String, String> restored = new HashMap<>();

  /** The copies that this run has seen in the ISR of another leader. */
  private final Set<Map.Entry<TopicPartition, Integer>> caughtUp = new HashSet<>();

  UncleanElections(Run run) {
    this.run = run;
  }

  /** Before a copy begins. It goes by the last look at the cluster. */
  void switchOff(Collection<TopicPartition> partitions) throws IOException {
    List<String> topics = Lists.topics(partitions);
    for (String topic : Lists.those(topics, each -> isOn(each) || restored.containsKey(each))) {
      run.operator.say(
          "  %s: %s=false until the copy is complete, so that it cannot lead with a part of the log"
              .formatted(topic, SETTING));
      if (run.acts()) {
        switchOff(topic);
      }
    }
    if (run.acts() && !stillOn(topics).isEmpty()) {
      throw new Stop(
          "%s of %s is still true, so a half-copied replica could become the leader. Set it to false in whatever manages the topic, such as an operator or Terraform, and run this again."
              .formatted(SETTING, String.join(", ", stillOn(topics))));
    }
  }

  /** While a replica copies, a stop would help nobody. */
  void renew(Collection<TopicPartition> partitions) throws IOException {
    for (String topic : stillOn(Lists.topics(partitions))) {
      run.operator.warn(
          "%s of %s is true, and is set to false until the copy is complete."
              .formatted(SETTING, topic));
      switchOff(topic);
    }
  }

  private List<String> stillOn(List<String> topics) {
    if (topics.stream().anyMatch(this::isOn)) {
      run.picture.lookUntil(() -> topics.stream().noneMatch(this::isOn));
    }
    return Lists.those(topics, this::isOn);
  }

  private boolean isOn(String topic) {
    return run.picture.topics().get(topic).allowsUncleanElections();
  }

  private String ownValue(String topic) {
    return run.picture.topics().get(topic).ownSettings().getOrDefault(SETTING, "");
  }

  private void switchOff(String topic) throws IOException {
    String earlier = isOn(topic) ? ownValue(topic) : restored.get(topic);
    restored.remove(topic);
    run.rememberRepair();
    run.state().unclean.remember(1, List.of(Notes.Line.of(topic, earlier)));
    run.changes.configure(KafkaCluster.topic(topic), Map.of(SETTING, OFF), List.of());
  }

  /** Gives a topic its earlier setting, unless somebody else has changed the setting since. */
  void restore(String topic) throws IOException {
    for (Notes.Line line : run.state().unclean.lines()) {
      if (line.topic().equals(topic)) {
        run.picture.lookUntil(() -> ownValue(topic).equals(OFF));
        String earlier = line.field(1);
        if (ownValue(topic).equals(OFF)) {
          run.operator.say("  %s: %s is true again".formatted(topic, SETTING));
          run.changes.restore(KafkaCluster.topic(topic), SETTING, earlier);
          restored.put(topic, earlier);
        }
        run.state().unclean.forget(line::equals);
      }
    }
  }

  /** Notes how far the logs reach before their copies begin. */
  void noteHighWatermarks(Collection<TopicPartition> partitions) throws IOException {
    caughtUp.clear();
    List<Notes.Line> rows = new ArrayList<>();
    partitions.forEach(each -> rows.add(Notes.Line.of(each, highWatermark(each))));
    run.state().highWatermarks.replace(rows);
  }

  private long highWatermark(TopicPartition partition) {
    return run.cluster().leaders().endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
  }

  /**
   * Stops if a copy leads, and was not in the ISR before. It can have joined the ISR between two
   * looks, so only a lower high watermark proves a loss. A run that gives up is only warned.
   */
  void checkCopy(TopicPartition partition, int copier, List<Integer> sources) {
    PartitionState now = run.picture.of(partition);
    Map.Entry<TopicPartition, Integer> copy = Map.entry(partition, copier);
    if (now.leader() != copier) {
      if (now.isr().contains(copier)) {
        caughtUp.add(copy);
      }
    } else if (!caughtUp.contains(copy)) {
      List<Integer> absent = Lists.except(sources, now.isr());
      long before = highWatermarkBefore(partition);
      long present = highWatermark(partition);
      if (present < before) {
        report(loss(partition, copier, absent, present, before));
      } else if (absent.size() == sources.size()) {
        report(doubt(partition, copier, absent));
      }
      caughtUp.add(copy);
    }
  }

  private long highWatermarkBefore(TopicPartition partition) {
    return run.state().highWatermarks.lines().stream()
        .filter(line -> line.partition().equals(partition))
        .mapToLong(line -> Long.parseLong(line.field(2)))
        .findAny()
        .orElse(0);
  }

  private String loss(
      TopicPartition partition, int copier, List<Integer> absent, long present, long before) {
    return "broker %s leads %s without having been in the ISR: after an unclean election its log ends at offset %s, and the partition had reached offset %s. %s The backup is in %s. To give this repair up, run the script with --restore."
        .formatted(
            copier,
            partition,
            present,
            before,
            absent.isEmpty()
                ? "The other replicas have truncated their logs already."
                : "Stop the producers, and copy the directory %s of %s, which must not start: a start would truncate the records that the leader lacks."
                    .formatted(partition, brokers(absent)),
            run.folder.path());
  }

  private String doubt(TopicPartition partition, int copier, List<Integer> absent) {
    return "broker %s leads %s, and this run has not seen it in the ISR before. If that election was unclean, %s must not start, because a start would truncate the records that the leader lacks. logdiff start shows that. If it finds no loss, start the broker, and run this again. The backup is in %s."
        .formatted(copier, partition, brokers(absent), run.folder.path());
  }

  private static String brokers(List<Integer> ids) {
    return Words.and(ids.stream().map(id -> "broker " + id).toList());
  }

  private void report(String message) {
    if (!run.arguments.restores()) {
      throw new Stop(message);
    }
    run.operator.warn("Warning: " + message);
  }
}
