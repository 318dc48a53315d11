package org.logdiff.analysis.diagnosis.transaction.survey;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/**
 * Asks a broker what is open now, after the coordinators' logs were fetched. A transaction that the
 * coordinator had completed by then has its marker on every in-sync replica, whatever the clocks
 * say.
 */
public interface OpenOnBrokers {
  OpenOnBrokers NONE = (partition, nodeId) -> Optional.empty();

  /** Empty if the broker does not answer, or its replica is not in the ISR. */
  Optional<List<FetchedReplica.Producer>> producers(TopicPartition partition, int nodeId);
}
