package org.logdiff.analysis.command.salvage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.RestoredMarker;
import org.logdiff.analysis.command.export.UnendedTransaction;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Conclusion;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.ReplacementStart;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;

/**
 * What a salvage has written.
 *
 * @param kept from the first offset to the last, without those that are lost or filled
 * @param holes what is cut out and not made good
 * @param balance of the new directory
 * @param filled offsets by the replica that they are from
 * @param repairedMarkers offsets of those that their own checksum has put right
 * @param repairedEpochs base offsets of batches whose damaged leader epoch was put right
 * @param resetEpochs batches whose leader epoch was set to 0, for a topic that is created again
 * @param open transactions that were open, and still are
 * @param unusedReplicas why each has filled nothing, by name
 * @param errors what {@code check} and {@code start} hold against the new directory, in words
 */
public record SalvageReport(
    Path source,
    Optional<KafkaUuid> topicId,
    long logEndOffset,
    long keptRecords,
    List<OffsetRange> kept,
    List<Hole> holes,
    Balance balance,
    boolean mayBeCompacted,
    boolean hasTransactions,
    Map<String, List<OffsetRange>> filled,
    long filledRecords,
    List<RestoredMarker> restoredMarkers,
    List<Long> repairedMarkers,
    List<Long> repairedEpochs,
    long resetEpochs,
    List<UnendedTransaction> open,
    Map<String, String> unusedReplicas,
    ReplacementStart start,
    List<String> errors,
    Replacement replacement,
    List<NotExamined> notExamined) {

  /** Whether the new directory is complete, and may be installed. */
  public Conclusion conclusion() {
    return Conclusion.of(
        List.of(balance),
        notExamined,
        hasLoss() || !errors.isEmpty() || !replacement.objections().isEmpty());
  }

  /** Whether records may be missing or wrong. */
  public boolean isOpen() {
    return conclusion().isOpen();
  }

  /** Whether records may be missing although no hole shows it. */
  public boolean mayLackRecords() {
    return Conclusion.of(List.of(balance), List.of(), false).isOpen();
  }

  /** The absent offsets that are no holes. Beside a hole, unexplained ones say nothing new. */
  public List<Entry> omissions() {
    return balance.dropouts().stream()
        .filter(entry -> entry.reason() != Reason.UNREADABLE)
        .filter(entry -> entry.reason() != Reason.UNEXPLAINED || holes.isEmpty())
        .toList();
  }

  public boolean hasLoss() {
    return holes.stream().anyMatch(Hole::isLoss);
  }
}
