package org.logdiff.analysis.evidence.witness;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.privacy.Shown;

/**
 * How a transaction ended by the word of its coordinator, and why it is that transaction.
 *
 * @param isCommit true for COMMIT, false for ABORT
 * @param clockToleranceMs how far the clocks of producer and coordinator may be apart before the
 *     answer changes; empty if it does not rest on times
 * @param assumptions what the answer rests on besides the entries; empty if on nothing
 * @param markerTime when its markers were written; empty if several transactions that ended alike
 *     remain
 * @param entries that prove it, in order
 */
public record CoordinatorOutcome(
    boolean isCommit,
    Basis basis,
    OptionalLong clockToleranceMs,
    List<String> assumptions,
    Optional<MarkerTime> markerTime,
    List<CoordinatorEntry> entries) {
  public CoordinatorOutcome {
    assumptions = List.copyOf(assumptions);
    entries = List.copyOf(entries);
  }

  /** Why the entries speak of the data that was asked for. */
  public enum Basis {
    /** The only transaction that the epoch and the order of the batches allow. */
    ONLY_TRANSACTION,
    /** Several can be meant, and all of them ended alike; no entry can be missing. */
    ALL_ENDED_ALIKE,
    /** The client spoke protocol 2, so the end one epoch above the data is that of all of it. */
    EPOCH_BUMP,
    /** Only this one fits the times of the data. */
    TIMES
  }

  /** What the coordinator says, as the beginning of a sentence. */
  public String statement() {
    return "the transaction coordinator's log says "
        + (isCommit ? "COMMIT" : "ABORT")
        + (entries.isEmpty()
            ? ""
            : " (transactional id "
                + Shown.transactionalId(entries.get(entries.size() - 1).transactionalId())
                + ")");
  }

  /** Where its entries lie, one place for each. */
  public List<Exhibit> exhibits() {
    return entries.stream().flatMap(entry -> entry.exhibits().stream()).toList();
  }

  /** How it is known: by Kafka's rules, or under an assumption about clocks as well. */
  public Confidence confidence() {
    return basis == Basis.TIMES ? Confidence.INFERRED : Confidence.DERIVED;
  }
}
