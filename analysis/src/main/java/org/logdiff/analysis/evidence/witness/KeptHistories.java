package org.logdiff.analysis.evidence.witness;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;

/** The producers' histories, as long as the heap has room for them. Serves several threads. */
final class KeptHistories {
  private final LongFunction<Optional<ProducerHistory>> builder;
  private final Map<Long, SoftReference<ProducerHistory>> kept = new ConcurrentHashMap<>();

  KeptHistories(LongFunction<Optional<ProducerHistory>> builder) {
    this.builder = builder;
  }

  /** Empty if no entry of the producer id is left. */
  Optional<ProducerHistory> of(long producerId) {
    Optional<ProducerHistory> history =
        Optional.ofNullable(kept.get(producerId)).map(SoftReference::get);
    if (history.isEmpty()) {
      history = builder.apply(producerId);
      history.ifPresent(built -> kept.put(producerId, new SoftReference<>(built)));
    }
    return history;
  }
}
