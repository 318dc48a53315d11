package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Stop;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.words.Words;

/** Names the partitions that the stop of running brokers harms. */
record StopWords(Stop stop) {
  private static final int MOST_TOPICS = 20;

  /** The evidence is older than the stop, and may have only some of a broker's partitions. */
  private static final String LIVE_CHECK =
      "run kafka-topics.sh --describe --at-min-isr-partitions, and the same with --under-min-isr-partitions. Listed partitions with that broker in their ISR will refuse acks=all or be offline, so go on only if that is acceptable. Before one goes offline, pause its transactional producers between two transactions, or Kafka 4.3 and 4.4 skip its markers (KAFKA-20734).";

  /** Whole sentences that come before the stop. */
  String warning() {
    return quorum()
        + harm()
        + "If a broker that this step needs stopped is running, first "
        + LIVE_CHECK;
  }

  /** The same for a broker that the evidence shows stopped, and whose stop harms nothing. */
  String ifStillRunning(String broker) {
    return "If you have to stop "
        + broker
        + ", first "
        + LIVE_CHECK
        + " After the stop, check the leader again.";
  }

  /** The same after an instruction that may end in a restart. */
  String restartWarning() {
    return quorum() + harm() + "Before the restart, " + LIVE_CHECK;
  }

  /** Whether the last known state shows no harm of the stop. */
  boolean isHarmless() {
    return !stop.losesQuorum() && stop.harmed().isEmpty();
  }

  private String quorum() {
    return !stop.losesQuorum()
        ? ""
        : "This stop takes the majority of the KRaft controllers away. No leader is elected and no ISR shrinks without that majority, so any partition of a stopped broker can fail. "
            + (stop.fencedControllers().isEmpty()
                ? ""
                : "First bring back "
                    + ShortIsr.brokers(stop.fencedControllers())
                    + ", if this plan and logdiff start allow that. ");
  }

  private String harm() {
    if (stop.harmed().isEmpty()) {
      return "";
    }
    return "By the last known ISRs, while "
        + ShortIsr.brokers(stop.nodeIds())
        + (stop.nodeIds().size() == 1 ? " is" : " are")
        + " down, "
        + stop.harmed().entrySet().stream()
            .map(each -> named(each.getValue()) + effectOf(each.getKey()))
            .collect(Collectors.joining("; "))
        + ". ";
  }

  /**
   * For the end of a title, which people may follow without reading the step. Empty if nothing is
   * harmed.
   */
  String remark() {
    if (stop.losesQuorum()) {
      return "The KRaft controllers lose their majority during the stop";
    }
    List<ClusterIsrs.Isr> all = stop.harmed().values().stream().flatMap(List::stream).toList();
    return all.isEmpty()
        ? ""
        : "During the stop, "
            + Words.some(
                all.stream().map(each -> each.shownTopic() + "-" + each.number()).toList(), 2)
            + (stop.harmed().containsKey(ClusterIsrs.Harm.PERHAPS_BELOW_MIN_ISR) ? " may" : " will")
            + " refuse acks=all";
  }

  private static String effectOf(ClusterIsrs.Harm harm) {
    return switch (harm) {
      case OFFLINE -> " will be offline";
      case BELOW_MIN_ISR -> " will be below min.insync.replicas";
      case PERHAPS_BELOW_MIN_ISR ->
          " will have one in-sync replica, which may be below min.insync.replicas";
    };
  }

  private static String named(List<ClusterIsrs.Isr> partitions) {
    Map<String, SortedSet<Integer>> byTopic = new LinkedHashMap<>();
    partitions.forEach(each ->
        byTopic.computeIfAbsent(each.shownTopic(), any -> new TreeSet<>()).add(each.number()));
    List<String> names = new ArrayList<>();
    byTopic.keySet().stream()
        .limit(MOST_TOPICS)
        .forEach(topic -> names.add(named(topic, byTopic.get(topic))));
    int more = byTopic.values().stream().skip(MOST_TOPICS).mapToInt(Set::size).sum();
    if (more > 0) {
      names.add(more + (more == 1 ? " more partition" : " more partitions"));
    }
    return Words.and(names);
  }

  /** As in {@code foo-3}, or {@code foo (partitions 0-2, 5)}. */
  private static String named(String topic, SortedSet<Integer> numbers) {
    if (numbers.size() == 1) {
      return topic + "-" + numbers.first();
    }
    StringJoiner ranges = new StringJoiner(", ", topic + " (partitions ", ")");
    int first = 0;
    for (int number : numbers) {
      first = numbers.contains(number - 1) ? first : number;
      if (!numbers.contains(number + 1)) {
        ranges.add(first == number ? "" + first : first + "-" + number);
      }
    }
    return ranges.toString();
  }
}
