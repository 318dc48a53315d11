package org.logdiff.analysis.command.export;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** The transactions that a save is asked for. */
public record WantedTransactions(List<SavedTransaction> named, boolean takesAllOpen) {
  /** The producers whose open transactions are searched in all partitions; empty for none. */
  public Optional<LongPredicate> openProducers() {
    Set<Long> producers =
        named.stream()
            .filter(SavedTransaction::reachesMarker)
            .map(SavedTransaction::producerId)
            .collect(Collectors.toSet());
    return producers.isEmpty() && !takesAllOpen
        ? Optional.empty()
        : Optional.of(id -> takesAllOpen || producers.contains(id));
  }
}
