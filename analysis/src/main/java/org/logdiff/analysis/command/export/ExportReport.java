package org.logdiff.analysis.command.export;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Origin;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Conclusion;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * What an export has written, and what it has left out.
 *
 * @param offsets from the first record written to the last; empty without any
 * @param abortedRecords that {@code read_committed} has dropped
 * @param holes among the offsets asked for
 * @param unended transactions for which records were left out
 * @param heldBackRecords that lie behind the last stable offset and are in no open transaction
 * @param refused offsets that the form cannot carry, by reason
 * @param deletedKeys left out of the latest values, since their latest record is a tombstone
 * @param keylessRecords left out of the latest values
 * @param compactedElsewhere records written that another replica lacks within the history that it
 *     shares, so that its cleaner may have removed them as deleted or aborted
 * @param balance of the offsets that were asked for
 * @param aboveHighWatermark offsets written that the stored high watermark does not show to be
 *     committed
 */
public record ExportReport(
    Optional<TopicPartition> partition,
    Path directory,
    IsolationLevel isolation,
    long records,
    Optional<OffsetRange> offsets,
    long abortedRecords,
    List<Hole> holes,
    List<UnendedTransaction> unended,
    long heldBackRecords,
    Map<String, List<OffsetRange>> refused,
    long deletedKeys,
    long keylessRecords,
    long compactedElsewhere,
    Balance balance,
    Optional<OffsetRange> aboveHighWatermark,
    Origin origin,
    List<NotExamined> notExamined) {

  /** Whether records that were asked for could not be read, or not be written. */
  public boolean hasLoss() {
    return holes.stream().anyMatch(Hole::isLoss)
        || !refused.isEmpty()
        || unended.stream().anyMatch(transaction -> transaction.outcome() == LogOutcome.UNKNOWN);
  }

  /** Whether every record that was asked for is written. */
  public boolean isComplete() {
    return conclusion().isGreen() && unended.isEmpty();
  }

  public Conclusion conclusion() {
    return Conclusion.of(List.of(balance), notExamined, hasLoss());
  }

  /** The absent offsets that are no holes. Beside a hole, unexplained ones say nothing new. */
  public List<Entry> omissions() {
    return balance.dropouts().stream()
        .filter(entry -> entry.reason() != Reason.UNREADABLE)
        .filter(entry -> entry.reason() != Reason.UNEXPLAINED || holes.isEmpty())
        .toList();
  }

  /** Whether records may be missing for another reason. */
  public boolean isOpen() {
    return !unended.isEmpty() || conclusion().isOpen();
  }
}
