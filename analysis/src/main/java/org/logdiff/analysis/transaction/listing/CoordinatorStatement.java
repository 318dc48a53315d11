package org.logdiff.analysis.transaction.listing;

import java.util.Optional;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;

/**
 * What {@code __transaction_state} in the same log dirs says of a producer with an open
 * transaction.
 *
 * @param lastEntry the latest about this producer id
 * @param outcome how the transaction ended, as far as the entries prove it
 * @param markerBeforeData offset of the marker of that outcome, if this replica has it and the open
 *     data came after it (KAFKA-12671)
 */
public record CoordinatorStatement(
    long producerId,
    CoordinatorEntry lastEntry,
    Optional<CoordinatorOutcome> outcome,
    Optional<Long> markerBeforeData) {}
