package org.logdiff.analysis.evidence.replica.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.checkpoint.PartitionMetadata;

/** The small files of a partition directory, in the layouts that their readers describe. */
public final class StateFiles {

  private StateFiles() {}

  /** See {@link PartitionMetadata}. */
  public static byte[] partitionMetadata(KafkaUuid topicId) {
    return ("version: " + PartitionMetadata.VERSION + "\ntopic_id: " + topicId).getBytes(UTF_8);
  }

  /** See {@code LeaderEpochCheckpoint}. */
  public static byte[] leaderEpochs(List<LeaderEpochs.Entry> entries) {
    StringBuilder text = new StringBuilder("0\n").append(entries.size()).append('\n');
    entries.forEach(
        entry -> text.append(entry.epoch()).append(' ').append(entry.startOffset()).append('\n'));
    return text.toString().getBytes(UTF_8);
  }
}
