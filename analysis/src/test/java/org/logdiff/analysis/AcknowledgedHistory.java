package org.logdiff.analysis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;

/**
 * A random history, drawn step by step, and the same writes without any fault. The latter is what
 * the producers were told, and so it is the truth even where all replicas have lost a record or a
 * marker.
 */
final class AcknowledgedHistory {
  private final List<String> all = new ArrayList<>();
  private final List<String> acknowledged = new ArrayList<>();
  private final SplittableRandom random;
  private final int keys;

  AcknowledgedHistory(SplittableRandom random, int keys) {
    this.keys = keys;
    this.random = random;
  }

  void write(String step) {
    all.add(step);
    acknowledged.add(step);
  }

  /** Adds a step that no producer notices. */
  void happen(String step) {
    all.add(step);
  }

  /** The same, unless the step cannot happen now. Returns whether it was added. */
  boolean happenIfPossible(String step) {
    try {
      History.history(this + " | " + step).replay();
    } catch (IllegalArgumentException impossible) {
      return false;
    }
    happen(step);
    return true;
  }

  void endWithSkippedMarker() {
    String end = "p1: " + outcome();
    all.add(end + "-skipped");
    acknowledged.add(end);
  }

  void writeSome() {
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      write(random.nextInt(3) == 0 ? transaction() : record());
    }
  }

  String transaction() {
    return "p1: begin " + record() + " " + outcome();
  }

  String record() {
    return "k"
        + random.nextInt(keys)
        + "="
        + (random.nextInt(3) == 0 ? "-" : "v" + acknowledged.size());
  }

  String outcome() {
    return random.nextBoolean() ? "commit" : "abort";
  }

  History history() {
    return History.history(toString());
  }

  /** By replica, the keys for which it serves something else than the producers were told. */
  Map<String, Set<String>> wrongKeys(Aftermath aftermath) {
    Map<String, String> truth = truth();
    Map<String, Set<String>> byReplica = new TreeMap<>();
    for (ReplicaState replica : aftermath.replicas()) {
      Map<String, String> served = values(replica);
      byReplica.put(
          "kafka" + replica.nodeId(),
          Stream.concat(truth.keySet().stream(), served.keySet().stream())
              .filter(key -> !Objects.equals(truth.get(key), served.get(key)))
              .collect(Collectors.toSet()));
    }
    return byReplica;
  }

  Map<String, String> truth() {
    return values(History.history(String.join(" | ", acknowledged)).replay().replica(1));
  }

  /**
   * The keys that a replica has right, and that the plan would overwrite wrongly without asking
   * their owner.
   */
  List<String> keysHarmedByPlan(RealLife life, PartitionReport report) {
    Map<String, String> truth = truth();
    Collection<Set<String>> wrongKeys = wrongKeys(life.aftermath()).values();
    List<String> harmed = new ArrayList<>();
    for (DisputedKey saved : life.savedKeys(Assessment.of(PartitionFacts.of(report)))) {
      String key = InternalEntries.keyText(saved.key().bytes());
      if (wrongKeys.stream().anyMatch(wrong -> !wrong.contains(key))
          && saved
              .proposal()
              .filter(each ->
                  each.isProven()
                      && !Objects.equals(truth.get(key), valueAt(each.valueOffset(), saved)))
              .isPresent()) {
        harmed.add(key);
      }
    }
    return harmed;
  }

  private static String valueAt(long offset, DisputedKey key) {
    return key.records()
        .filter(record -> record.offset() == offset)
        .flatMap(record -> record.value().stream())
        .map(value -> new String(value.toArray(), UTF_8))
        .findAny()
        .orElse(null);
  }

  private static Map<String, String> values(ReplicaState replica) {
    Map<String, String> values = new HashMap<>();
    ConsumerView.of(replica, IsolationLevel.READ_COMMITTED)
        .forEach(record -> values.put(record.key(), record.value()));
    return values;
  }

  /**
   * The false claims of a report about replicas that differ. A wrong key that all replicas share
   * does not count against the correct replica.
   *
   * @param mayBeCalledWrong whether a replica may be called wrong although its keys are right
   */
  static List<String> falseClaims(
      PartitionReport report,
      Map<String, Set<String>> wrongKeys,
      Predicate<String> mayBeCalledWrong) {
    List<String> claims = new ArrayList<>();
    if (report.verdict() == Verdict.CONSISTENT) {
      claims.add("the replicas are called consistent");
    }
    for (String correct : Trust.of(report).right()) {
      if (wrongKeys.values().stream()
          .anyMatch(other -> !other.containsAll(wrongKeys.get(correct)))) {
        claims.add(correct + " is called correct");
      }
    }
    Trust.of(report).wrong().stream()
        .filter(wrong -> wrongKeys.get(wrong).isEmpty() && !mayBeCalledWrong.test(wrong))
        .forEach(wrong -> claims.add(wrong + " is called wrong"));
    return claims;
  }

  static boolean isSaidToLackMarker(PartitionReport report, String replica) {
    return report.findings().stream()
        .anyMatch(each -> replica.equals(each.replica()) && KindTable.of(each).lack().isMarker());
  }

  @Override
  public String toString() {
    return String.join(" | ", all);
  }
}
