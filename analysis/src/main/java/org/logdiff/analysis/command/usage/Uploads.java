package org.logdiff.analysis.command.usage;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.account.UploadHistory;
import org.logdiff.analysis.diagnosis.check.account.UploadHistory.Attempt;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;

/** The uploads to tiered storage that keep local segments from being deleted. */
final class Uploads {
  private static final long LONG_MS = Duration.ofHours(1).toMillis();

  private final UploadHistory history;

  Uploads(UploadHistory history) {
    this.history = history;
  }

  /** The first offset that tiered storage is not known to have. */
  long uploadedEndOffset(Optional<KafkaUuid> topicId, TopicPartition partition) {
    return history.uploadedEndOffset(topicId, partition).orElse(0);
  }

  /**
   * An upload that began and did not end, if bytes wait behind it or it began long ago.
   *
   * @param waitingBytes beyond the local retention
   */
  Optional<Obstacle> unfinished(
      Optional<KafkaUuid> topicId,
      TopicPartition partition,
      StoredLog log,
      long waitingBytes,
      long atMs) {
    List<Attempt> attempts =
        history.unfinished(topicId, partition).stream()
            .filter(
                attempt -> attempt.endOffset() > log.logStartOffset() && attempt.timeMs() <= atMs)
            .sorted(Comparator.comparingLong(Attempt::timeMs))
            .toList();
    if (attempts.isEmpty() || (waitingBytes == 0 && atMs - attempts.get(0).timeMs() < LONG_MS)) {
      return Optional.empty();
    }
    Attempt first = attempts.get(0);
    int from = log.segmentOf(first.startOffset());
    return Optional.of(
        new Obstacle(
                Kind.UNFINISHED_UPLOAD,
                log.bytes(from, log.active()),
                "Broker %d began to upload offsets %d-%d to tiered storage at %s%s, and __remote_log_metadata has no end of it %s later."
                    .formatted(
                        first.brokerId(),
                        first.startOffset(),
                        first.endOffset() - 1,
                        Times.readable(first.timeMs()),
                        attempts.size() == 1 ? "" : " (" + attempts.size() + " attempts)",
                        Figures.duration((atMs - first.timeMs()) / 1000 * 1000)),
                Figures.count(log.active() - from, "closed segment stays", "closed segments stay")
                    + " until that upload ends.")
            .at(first.startOffset()));
  }

  /** Segments are beyond the local retention, and no upload of them has begun. */
  Obstacle notBegun(
      Optional<KafkaUuid> topicId,
      TopicPartition partition,
      long waitingBytes,
      TopicRetention limits) {
    return new Obstacle(
        Kind.NOT_UPLOADED,
        waitingBytes,
        "Segments are beyond "
            + Words.or(limits.limits().stream().map(ConfigValue::readable).toList())
            + (history.uploadedEndOffset(topicId, partition).isPresent()
                ? ", and no upload of them to tiered storage has begun."
                : ", and the given log dirs have no entry about them in __remote_log_metadata; give other brokers with --beside."),
        "They go once the leader has uploaded them.",
        limits.limits().toArray(ConfigValue[]::new));
  }
}
