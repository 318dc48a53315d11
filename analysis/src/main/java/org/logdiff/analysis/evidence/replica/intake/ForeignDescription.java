package org.logdiff.analysis.evidence.replica.intake;

import java.io.Serializable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.privacy.Shown;

/**
 * A text of {@code --config}, or one topic in it, that does not fit the replicas and is not used.
 *
 * @param text the index of the text among those that were given
 * @param topic empty if the cluster id differs
 * @param described what the text says: an id, a list of brokers or a number of partitions
 * @param found what the replicas have in its place: an id, a broker or a partition's number
 * @param isWholeText whether nothing of the text is used, because none of its topics fits
 */
public record ForeignDescription(
    int text, Sign sign, String topic, String described, String found, boolean isWholeText)
    implements Serializable {

  /** What differs. */
  public enum Sign {
    CLUSTER_ID,
    TOPIC_ID,
    REPLICAS,
    PARTITION_COUNT
  }

  public ForeignDescription forWholeText() {
    return new ForeignDescription(text, sign, topic, described, found, true);
  }

  /** Whether an id differs. The other signs can also be left by a reassignment or by time. */
  public boolean hasOtherId() {
    return sign == Sign.CLUSTER_ID || sign == Sign.TOPIC_ID;
  }

  /** Whether the ids suggest that the wrong file was given, so that a command should not run. */
  public boolean isWrongFile() {
    return isWholeText && hasOtherId();
  }

  /** The difference and its possible causes, as sentences about the file. */
  public String reason() {
    return switch (sign) {
      case CLUSTER_ID ->
          "it has the cluster id %s, but the brokers have %s. It describes another cluster"
              .formatted(Shown.foreign(described), Shown.foreign(found));
      case TOPIC_ID ->
          "it describes another topic %s: its TopicId is %s, but the replicas have %s. %s"
              .formatted(
                  Shown.topic(topic),
                  Shown.foreign(described),
                  found,
                  isWholeText
                      ? "Either the file is from another cluster, or the topic was deleted and recreated"
                      : "The topic was probably deleted and recreated");
      case REPLICAS ->
          "it assigns a partition of %s to the brokers %s, but broker %s has a replica too. Without a TopicId that the replicas share, the file may be from another cluster"
              .formatted(Shown.topic(topic), Shown.foreign(described), found);
      case PARTITION_COUNT ->
          "it gives %s a PartitionCount of %s, but the log dirs have partition %s. Without a TopicId that the replicas share, the file may be from another cluster"
              .formatted(Shown.topic(topic), Shown.foreign(described), found);
    };
  }

  /** The replicas are judged as if the description had not been given. */
  public NotExamined note() {
    return new NotExamined(
            null,
            isWholeText ? "a file of --config" : "a topic in a file of --config",
            reason(),
            false)
        .withCause(NotExamined.Cause.LEFT_OUT_INPUT);
  }
}
