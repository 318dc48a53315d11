package org.logdiff.brokers.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/** What the mishaps and the operator of one drill share. */
final class Scene {
  /** Something that only a person can do, such as mounting a disk again. */
  interface Act {
    void run() throws Exception;
  }

  final Site cluster;
  final Ledger ledger;
  final Terminal terminal;
  final Random random;
  final Warnings warnings = new Warnings();

  /** What was wrong with logdiff's answers, apart from the records. */
  final List<String> failures = new ArrayList<>();

  /** By the id of an action: what the operator does if, and only if, a plan has that action. */
  final Map<String, Act> byHand = new HashMap<>();

  /** The ids of the alternatives that the operator takes in place of a step's own actions. */
  final Set<String> alternatives = new HashSet<>();

  /** The ids of the steps of which the operator has left nothing out. */
  final Set<String> carriedOut = new TreeSet<>();

  /** Whether the disk fills during the next command that copies a salvaged directory. */
  boolean isNextCopyCut;

  /** Whether the operator wants the records to go that retention is about to delete. */
  boolean isExpiryIntended;

  private final Set<String> topicsTaken = new HashSet<>();

  Scene(Site cluster, Ledger ledger, Terminal terminal, Random random) {
    this.cluster = cluster;
    this.ledger = ledger;
    this.terminal = terminal;
    this.random = random;
  }

  /** One of these partitions, by the seed, whose topic no other mishap of the drill has taken. */
  TopicPartition take(TopicPartition... partitions) {
    TopicPartition taken =
        any(
            List.of(partitions).stream()
                .filter(partition -> !topicsTaken.contains(partition.topic()))
                .toList());
    topicsTaken.add(taken.topic());
    return taken;
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  Application application() {
    return new Application(cluster, ledger);
  }

  /** Ends the drill at once, so that it does not wait for the effect of a missing step. */
  void requireCarriedOut(String... steps) {
    if (!carriedOut.containsAll(List.of(steps))) {
      throw new IllegalStateException("the plans lack one of " + List.of(steps));
    }
  }

  void expect(boolean holds, String otherwise) {
    if (!holds) {
      failures.add(otherwise);
    }
  }
}
