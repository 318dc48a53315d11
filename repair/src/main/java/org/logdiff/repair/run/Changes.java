package org.logdiff.repair.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.logdiff.analysis.evidence.words.Words;

/**
 * The one way to the changes of a cluster's settings, replicas and leaders. Each is logged first.
 */
public final class Changes {
  private static final long END_WAIT_SECONDS = 10;

  private final ReentrantLock underWay = new ReentrantLock(true);
  private final Run run;

  Changes(Run run) {
    this.run = run;
  }

  public void configure(
      ConfigResource resource, Map<String, String> set, Collection<String> removed) {
    String name = resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name();
    make(
        List.of(name + ": " + inWords(set, removed)),
        () -> run.cluster().configure(resource, set, removed));
  }

  /**
   * @param earlier empty if the resource had no such setting
   */
  public void restore(ConfigResource resource, String name, String earlier) {
    configure(
        resource,
        earlier.isEmpty() ? Map.of() : Map.of(name, earlier),
        earlier.isEmpty() ? List.of(name) : List.of());
  }

  /** As in "sets a=1, and removes b". */
  public static String inWords(Map<String, String> set, Collection<String> removed) {
    List<String> parts = new ArrayList<>();
    if (!set.isEmpty()) {
      parts.add("sets " + Words.and(set.entrySet().stream().map(Object::toString).toList()));
    }
    if (!removed.isEmpty()) {
      parts.add("removes " + Words.and(List.copyOf(removed)));
    }
    return String.join(", and ", parts);
  }

  public void reassign(Map<TopicPartition, List<Integer>> lists) {
    make(
        lists.entrySet().stream()
            .map(each ->
                "%s: reassigns the replicas from %s to %s"
                    .formatted(
                        each.getKey(),
                        Lists.ids(run.picture.of(each.getKey()).replicas()),
                        Lists.ids(each.getValue())))
            .toList(),
        () -> run.cluster().reassign(lists));
  }

  public void cancelReassignments(Set<TopicPartition> partitions) {
    make(
        partitions.stream().map(each -> each + ": cancels the reassignment").toList(),
        () -> run.cluster().cancelReassignments(partitions));
  }

  public void electPreferredLeaders(Set<TopicPartition> partitions) {
    make(
        partitions.stream()
            .map(each ->
                "%s: elects broker %s".formatted(each, run.picture.of(each).preferredLeader()))
            .toList(),
        () -> run.cluster().electPreferredLeaders(partitions));
  }

  private void make(List<String> words, Runnable change) {
    if (!run.acts()) {
      throw new IllegalStateException("a dry run changes nothing");
    }
    underWay.lock();
    try {
      words.forEach(line -> run.log.add("change", line));
      change.run();
    } finally {
      underWay.unlock();
    }
  }

  /** For a process that is told to end: lets the present change finish, and no other begin. */
  public void end() {
    try {
      if (!underWay.tryLock(END_WAIT_SECONDS, TimeUnit.SECONDS)) {
        run.operator.warn("The cluster has not answered the last change, and may still make it.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
