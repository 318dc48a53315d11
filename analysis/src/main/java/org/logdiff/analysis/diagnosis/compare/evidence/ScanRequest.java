package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.ProducerProtocols;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookSource;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.TopicPartition;

/**
 * What to scan, and with what.
 *
 * @param topicId null if unknown
 * @param replicas at least two, opened
 * @param coordinator asked only if the partition has transactions, with what their batches show
 * @param transactionUse by the coordinators' logs; asked only if something is suspicious
 * @param siblings asked only about transactions that something suspicious depends on
 * @param outlooks asked only about transactions that are open on all replicas
 * @param originals asked only about a replica that conflicts with another
 * @param listing how the keys of a loss are kept
 * @param listsTransactions whether the report lists the latest transactions, or only counts them
 * @param progress gives, for the name of a pass, who takes the bytes that it reads
 */
public record ScanRequest(
    String partition,
    String topic,
    String topicId,
    List<Replica> replicas,
    Function<ProducerProtocols, CoordinatorWord> coordinator,
    Supplier<TransactionUse> transactionUse,
    CoordinatorWord siblings,
    OutlookSource outlooks,
    OutlookSource.Losses lostOnAll,
    ClusterWord cluster,
    Originals originals,
    OperatorStatement statement,
    Observations observations,
    int threads,
    PagePool memory,
    Listing listing,
    boolean listsTransactions,
    Function<String, LongConsumer> progress,
    KeyProgress.Listener keyProgress) {

  /**
   * @param mostKeys of the suspicious keys, so many get a stored finding, if the options ask for
   *     any
   * @param withExhibits reads the bytes that a finding cites
   */
  public record Listing(
      LossOptions options, Scratch scratch, int mostKeys, UnaryOperator<Finding> withExhibits) {
    /** For findings that one step of the diagnosis hands to the next. */
    public Spool<Finding> spool() {
      return new Spool<>(scratch, Finding.class, options.fewTransactions());
    }
  }

  /** Finds the partition of which a replica is proven to be a copy. */
  public interface Originals {
    Optional<TopicPartition> of(Replica replica) throws IOException;
  }

  /** Of the suspicious keys, so many get a stored finding at most. */
  public int storedKeys(int suspiciousKeys) {
    long logBytes = replicas.stream().mapToLong(Replica::sizeBytes).sum();
    return listing.options.storesFindingsOf(Math.min(suspiciousKeys, listing.mostKeys), logBytes)
        ? listing.mostKeys
        : 0;
  }

  /** The same under another statement. */
  public ScanRequest with(OperatorStatement stated) {
    return with(stated, observations, listing);
  }

  /** The same, but what earlier runs have observed rules causes out. */
  public ScanRequest decidedByObservations() {
    return with(statement, observations.rulingOut(), listing);
  }

  /** The same, but the findings say that the observations leave no cause. */
  public ScanRequest contradictedByObservations() {
    return with(statement, observations.contradicting(), listing);
  }

  /** The same with other options for the keys of a loss. */
  public ScanRequest with(LossOptions options) {
    return with(
        statement,
        observations,
        new Listing(options, listing.scratch, listing.mostKeys, listing.withExhibits));
  }

  private ScanRequest with(OperatorStatement stated, Observations observed, Listing listed) {
    return new ScanRequest(
        partition,
        topic,
        topicId,
        replicas,
        coordinator,
        transactionUse,
        siblings,
        outlooks,
        lostOnAll,
        cluster,
        originals,
        stated,
        observed,
        threads,
        memory,
        listed,
        listsTransactions,
        progress,
        keyProgress);
  }
}
