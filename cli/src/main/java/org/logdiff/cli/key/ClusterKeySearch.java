package org.logdiff.cli.key;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.ClusterStream;

/** Searches the replicas of a running cluster for a key, part by part. */
final class ClusterKeySearch {
  private ClusterKeySearch() {}

  /**
   * @param stopped the log dirs of brokers that are not running
   */
  static KeySearch run(
      EvidenceView view,
      ClusterStream stream,
      List<List<Path>> stopped,
      PartitionSelection selection,
      KeyFilter key,
      int limit,
      BrokerNames names,
      KeyQuestion question)
      throws IOException {
    ClusterFetch fetch = stream.fetch();
    List<KeySearch> searches = new ArrayList<>();
    BiFunction<List<List<Path>>, Predicate<TopicPartition>, KeySearch> search =
        (brokers, isWanted) -> {
          KeySearch found = KeySearch.runOn(view, brokers, isWanted, key, limit, names);
          question.follow(brokers, isWanted, found);
          return found;
        };
    for (List<TopicPartition> part = stream.next(); !part.isEmpty(); part = stream.next()) {
      List<List<Path>> brokers = new ArrayList<>(stopped);
      fetch.directories().forEach(directory -> brokers.add(List.of(directory)));
      searches.add(search.apply(brokers, Set.copyOf(part)::contains));
    }
    if (!stopped.isEmpty()) {
      Set<TopicPartition> fetched = fetch.available();
      searches.add(search.apply(stopped, each -> selection.takes(each) && !fetched.contains(each)));
    }
    searches.add(omissions(fetch, selection));
    return KeySearch.joined(searches);
  }

  /** What was not fetched may hold records of the key. */
  static KeySearch omissions(ClusterFetch fetch, PartitionSelection selection) {
    List<String> failures = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    fetch.shownNotes().stream()
        .filter(note -> note.leavesVerdictOpen() || fetch.goneTopics().containsKey(note.what()))
        .forEach(note ->
            (note.leavesVerdictOpen() ? failures : gaps).add(note.what() + ": " + note.why()));
    if (selection.takesAll()) {
      fetch
          .forbiddenTopics()
          .forEach(topic -> gaps.add("this client may not read the topic " + Shown.topic(topic)));
    }
    Map<String, List<String>> partitionsByReason = new LinkedHashMap<>();
    fetch
        .partitions()
        .forEach((partition, described) -> {
          if (!described.unread().isEmpty()) {
            partitionsByReason
                .computeIfAbsent(
                    FetchManifest.Partition.inWords(described.unread()), any -> new ArrayList<>())
                .add(Shown.partition(partition));
          }
        });
    partitionsByReason.forEach((why, shown) -> gaps.add(Words.some(shown, 5) + ": " + why));
    return new KeySearch(List.of(), 0, failures, gaps);
  }
}
