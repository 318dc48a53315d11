package org.logdiff.analysis.deletion;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.witness.group.CommittedOffsets;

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
 */
public record KeyDiagnosis(
    List<KeyAnswer> answers,
    List<TopicFacts> topics,
    List<TopicFacts.Searched> mayHaveLostTombstones,
    Optional<CommittedOffsets> groups,
    Map<Long, String> transactionalIds,
    long movedKeys) {

  /** The groups that have not read the record at an offset. */
  public List<CommittedOffsets.Commit> groupsNotPast(TopicFacts.Searched searched, long offset) {
    return groups
        .map(offsets -> offsets.notPast(searched.partition().toString(), offset))
        .orElse(List.of());
  }
}
