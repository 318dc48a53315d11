package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ExtraValues;
import org.logdiff.analysis.report.LifeEvent;

/**
 * Chooses the few keys of which the owners are asked whether they should exist. One key that should
 * exist refutes the deletion, so each key is taken from where another rival cause would show.
 */
public final class AskedKeys {
  private static final int MOST = 4;

  /** What a key can add to the question, the most telling first. */
  private enum Novelty {
    CAUSE_ON_HOLDER,
    TOPIC,
    CAUSE_IN_TOPIC,
    PARTITION,
    CAUSE_IN_PARTITION
  }

  /** A key, and the partition that has it. */
  public record Key(Assessment partition, ExtraValues.Example example) {
    private Stream<Trait> traits() {
      return Stream.concat(
          Stream.of(
              new Trait(Novelty.CAUSE_ON_HOLDER, example.holder(), null),
              new Trait(Novelty.TOPIC, partition.topic(), null),
              new Trait(Novelty.PARTITION, partition.partition(), null)),
          example.rivals().stream()
              .flatMap(rival ->
                  Stream.of(
                      new Trait(Novelty.CAUSE_ON_HOLDER, example.holder(), rival),
                      new Trait(Novelty.CAUSE_IN_TOPIC, partition.topic(), rival),
                      new Trait(Novelty.CAUSE_IN_PARTITION, partition.partition(), rival))));
    }
  }

  private record Trait(Novelty novelty, String name, LifeEvent rival) {}

  private final List<Key> chosen = new ArrayList<>();
  private final Set<Trait> covered = new HashSet<>();

  private AskedKeys() {}

  /** Empty unless the action is {@link ClusterAction#ASK_ABOUT_KEYS}. */
  public static List<Key> of(Action action) {
    if (action.type() != ClusterAction.ASK_ABOUT_KEYS) {
      return List.of();
    }
    List<Key> candidates = new ArrayList<>();
    for (Assessment partition : action.assessments()) {
      partition.extraValues().orElseThrow().examples().stream()
          .sorted(Comparator.comparingLong(ExtraValues.Example::offset).reversed())
          .forEach(example -> candidates.add(new Key(partition, example)));
    }
    AskedKeys keys = new AskedKeys();
    while (keys.chosen.size() < MOST && !candidates.isEmpty()) {
      Key best = keys.best(candidates);
      candidates.remove(best);
      keys.chosen.add(best);
      best.traits().forEach(keys.covered::add);
    }
    return List.copyOf(keys.chosen);
  }

  /** Two causes seldom strike at one time, so ties go to a value far from the chosen ones. */
  private Key best(List<Key> candidates) {
    Comparator<Key> order = (one, other) -> 0;
    for (Novelty novelty : Novelty.values()) {
      order = order.thenComparingLong(key -> added(key, novelty));
    }
    return Collections.max(candidates, order.thenComparingLong(this::offsetDistance));
  }

  private long added(Key key, Novelty novelty) {
    return key.traits().filter(each -> each.novelty == novelty && !covered.contains(each)).count();
  }

  private long offsetDistance(Key key) {
    return chosen.stream()
        .filter(other -> other.partition() == key.partition())
        .mapToLong(other -> Math.abs(other.example().offset() - key.example().offset()))
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
