package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.diagnosis.compare.scan.MarkerKeys;
import org.logdiff.analysis.diagnosis.compare.scan.ProducerSequences;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.compare.scan.Suspects;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransaction;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * What the files and the witnesses show of one partition.
 *
 * @param missing per replica: the segments that seem to be missing
 * @param details empty if nothing is suspicious about keys and transactions
 */
public record PartitionEvidence(
    PartitionContext context,
    Survey survey,
    Lineage lineage,
    PartitionTransactions transactions,
    List<List<Entry>> missing,
    Suspects suspects,
    Optional<Details> details) {
  /**
   * What was gathered because something is suspicious.
   *
   * @param keys the samples of all groups, with their histories, by offset
   * @param evaluation of any suspicious key, by its number
   * @param abortsInOutages see {@link AbortsInOutages}
   */
  public record Details(
      List<KeyEvaluation> keys,
      KeyGroups groups,
      LackedRuns runs,
      IntFunction<KeyEvaluation> evaluation,
      KeysOfParts keysOfParts,
      UncontestedCommits uncontested,
      UnsupersededRecords unsuperseded,
      Set<TransactionPart> abortsInOutages,
      RecordGaps gaps,
      UnseenRecords unseen,
      Outages outages,
      LeaderlessTimes leaderless,
      TransactionUse transactionUse,
      MarkerKeys markerKeys,
      DeletedSegments deletedSegments,
      List<VanishedTransaction> vanished) {}

  /** Made anew by each call if nothing is suspicious, and then without the gaps between records. */
  public Outages outages() {
    return details
        .map(Details::outages)
        .orElseGet(() ->
            new Outages(context, transactions.ledger(), new RecordGaps(Long.MAX_VALUE, 0), survey));
  }

  /** One more pass, if there is anything to ask. */
  public interface Sequences {
    ProducerSequences of(Map<Long, OffsetRanges> gapsByProducer) throws IOException;
  }
}
