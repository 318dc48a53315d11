package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.format.privacy.Shown;

/**
 * Matches groups with the internal topics of Kafka Streams. An application.id is both the id of the
 * group and the prefix of those topics.
 */
final class StreamsGroups {
  private final NavigableSet<String> internalTopics;
  private final Set<String> groups = new HashSet<>();

  StreamsGroups(Stream<String> topics) {
    internalTopics =
        topics
            .filter(topic -> topic.endsWith("-changelog") || topic.endsWith("-repartition"))
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Takes a group that has committed in any partition. */
  void note(String group) {
    groups.add(group);
  }

  /** Names the groups that read a partition, and the application of a changelog. */
  void addTo(PartitionDraft draft, List<String> readers) {
    Disputes disputes = draft.differingKeys().disputes();
    Downstream known =
        disputes
            .downstream()
            .withGroups(
                readers.stream().map(Shown::group).toList(),
                readers.stream().filter(this::isStreams).map(Shown::group).toList());
    draft.setDisputes(
        disputes.with(
            applicationOf(draft.topicPartition().topic())
                .filter(any -> known.isOf(Application.Framework.STREAMS))
                .map(id ->
                    known.withApplication(
                        new Application(Application.Framework.STREAMS, Shown.group(id)), List.of()))
                .orElse(known)));
  }

  private boolean isStreams(String group) {
    String next = internalTopics.ceiling(group + "-");
    return next != null && next.startsWith(group + "-");
  }

  private Optional<String> applicationOf(String topic) {
    for (int end = topic.lastIndexOf('-'); end > 0; end = topic.lastIndexOf('-', end - 1)) {
      if (groups.contains(topic.substring(0, end))) {
        return Optional.of(topic.substring(0, end));
      }
    }
    return Optional.empty();
  }
}
