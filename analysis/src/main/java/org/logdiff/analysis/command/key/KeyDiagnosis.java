package org.logdiff.analysis.command.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;

/**
 * The result of an inquiry.
 *
 * @param answers the gravest first
 * @param topics all that were searched
 * @param mayHaveLostTombstones if the key has no record: the partitions from which its tombstone
 *     may have been removed, first those in which groups are behind
 * @param groups empty if no copy of {@code __consumer_offsets} was given
 * @param transactionalIds by producer id, for the records of the answers
 * @param movedKeys how many keys have a value beside a tombstone that deleted another value
 * @param groupOffsets for the keys of committed offsets that still have a commit in the log
 */
public record KeyDiagnosis(
    List<KeyAnswer> answers,
    List<TopicFacts> topics,
    List<TopicFacts.Searched> mayHaveLostTombstones,
    Optional<CommittedOffsets> groups,
    Map<Long, String> transactionalIds,
    long movedKeys,
    Map<StoredKey, GroupOffset> groupOffsets) {

  /** If the key has no record: the partitions from which its latest value may have been deleted. */
  public List<TopicFacts.Searched> mayHaveLostValues() {
    return mayHaveLostTombstones.stream().filter(each -> each.startOffset() > 0).toList();
  }

  /** The topics of some searched partitions. */
  public List<TopicFacts> topicsOf(List<TopicFacts.Searched> partitions) {
    Set<String> names =
        partitions.stream().map(each -> each.partition().topic()).collect(Collectors.toSet());
    return topics.stream().filter(topic -> names.contains(topic.name())).toList();
  }

  /** The groups that have not read the record at an offset. */
  public List<CommittedOffsets.Commit> groupsNotPast(TopicFacts.Searched searched, long offset) {
    return groups
        .map(offsets -> offsets.notPast(searched.partition().toString(), offset))
        .orElse(List.of());
  }
}
