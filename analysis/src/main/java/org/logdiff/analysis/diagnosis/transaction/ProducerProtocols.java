package org.logdiff.analysis.diagnosis.transaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@link ProducerProtocol} of each producer of a partition. Several threads may ask. */
public final class ProducerProtocols {
  private static final ProducerProtocol UNSEEN = new ProducerProtocol();

  private final List<ProducerEvent> events;
  private Map<Long, ProducerProtocol> byProducer;

  /**
   * @param events of all replicas, by offset; read at the first question
   */
  public ProducerProtocols(List<ProducerEvent> events) {
    this.events = events;
  }

  /** Whether the batches show that a producer had one transaction only at an epoch. */
  public synchronized boolean speaksProtocol2(long producerId, short epoch) {
    if (byProducer == null) {
      byProducer = new HashMap<>();
      for (ProducerEvent event : events) {
        byProducer.computeIfAbsent(event.producerId(), id -> new ProducerProtocol()).add(event);
      }
    }
    return byProducer.getOrDefault(producerId, UNSEEN).isProtocol2(epoch);
  }
}
