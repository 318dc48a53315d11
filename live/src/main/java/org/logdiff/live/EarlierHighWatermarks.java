package org.logdiff.live;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.FetchedReplica.EarlierHighWatermark;
import org.logdiff.format.TopicPartition;

/**
 * The leaders' high watermarks before {@code __transaction_state} is fetched. A comparison fetches
 * that topic before the data, so only these offsets show that the coordinators' logs are newer than
 * an open transaction's records. Serves several threads.
 */
final class EarlierHighWatermarks {
  private static final int BROKERS_AT_ONCE = 8;

  private final Map<TopicPartition, EarlierHighWatermark> answers = new ConcurrentHashMap<>();

  void ask(Brokers brokers, Collection<ListedPartition> partitions) throws IOException {
    Map<Integer, List<TopicPartition>> byLeader =
        partitions.stream()
            .filter(each -> each.leader() >= 0)
            .collect(
                Collectors.groupingBy(
                    ListedPartition::leader,
                    Collectors.mapping(ListedPartition::name, Collectors.toList())));
    Parallel.forEach(
        List.copyOf(byLeader.keySet()),
        BROKERS_AT_ONCE,
        leader -> {
          Map<TopicPartition, Long> offsets = offsetsOn(brokers, leader, byLeader.get(leader));
          long answeredMs = System.currentTimeMillis();
          offsets.forEach(
              (name, offset) -> answers.put(name, new EarlierHighWatermark(offset, answeredMs)));
        });
  }

  private static Map<TopicPartition, Long> offsetsOn(
      Brokers brokers, int leader, List<TopicPartition> partitions) {
    try {
      return brokers.highWatermarks(leader, partitions);
    } catch (Refusal e) {
      return Map.of(); // the fetch of the replicas reports a broker that refuses
    }
  }

  /**
   * Outdated after an election, because a new leader may have written other records at those
   * offsets.
   */
  Optional<EarlierHighWatermark> of(ListedPartition listed, Brokers.Partition now) {
    boolean isSameLog =
        listed.leaderEpoch() == now.leaderEpoch()
            && Objects.equals(listed.topicId(), now.topicId());
    return Optional.ofNullable(answers.get(listed.name()))
        .map(answer -> isSameLog ? answer : answer.outdated());
  }

  void forget() {
    answers.clear();
  }
}
