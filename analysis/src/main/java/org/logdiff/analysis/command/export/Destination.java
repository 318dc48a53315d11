package org.logdiff.analysis.command.export;

import java.util.Optional;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.KafkaUuid;

/** Which topic a salvaged directory is for, and the id that it gets. */
public record Destination(Replacement.Topic topic, Optional<KafkaUuid> topicId) {

  /**
   * @param givenId by the operator; it overrides the metadata, of which the copy may be older
   */
  public static Destination of(GivenReplica given, Optional<KafkaUuid> givenId) {
    Optional<TopicHistory> latest = given.metadata().topic(given.partition().orElseThrow().topic());
    Optional<KafkaUuid> liveId =
        latest.filter(topic -> topic.removed().isEmpty()).map(TopicHistory::topicId);
    Optional<KafkaUuid> wanted = givenId.or(() -> liveId);
    if (wanted.isPresent()) {
      // A directory that has lost its id is this topic's as long as the broker serves it.
      boolean isSame = given.topicId().map(wanted.get()::equals).orElse(!given.isSetAside());
      return new Destination(
          isSame ? Replacement.Topic.SAME : Replacement.Topic.CREATED_AGAIN, wanted);
    }
    return latest.isPresent() || given.isSetAside()
        ? new Destination(Replacement.Topic.DELETED, Optional.empty())
        : new Destination(Replacement.Topic.SAME, given.topicId());
  }

  public boolean isNewTopic() {
    return topic != Replacement.Topic.SAME;
  }
}
