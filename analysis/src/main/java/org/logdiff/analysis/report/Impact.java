package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;

/**
 * What a replica's losses do to a coordinator, to Kafka Streams, to Kafka Connect or to a Schema
 * Registry while that replica is the leader.
 *
 * @param isLeader whether the cluster's metadata shows the replica as the leader at its end
 * @param fingerprints of the findings that it comes from
 * @param statement whole sentences
 * @param offset a group's committed or start offset by this replica; null if there is none
 * @param expectedOffset the same by a replica without these losses
 * @param leadership whether applications can have been served these losses
 */
public record Impact(
    Kind kind,
    String replica,
    boolean isLeader,
    List<String> fingerprints,
    NamedText statement,
    Long offset,
    Long expectedOffset,
    Leadership leadership) {
  /** The gravest first. */
  public enum Kind {
    COORDINATOR_CANNOT_LOAD,
    OFFSET_PENDING,
    OFFSET_DIFFERS,
    TRANSACTION_RETURNS,
    GROUP_RETURNS,
    MEMBERS_RETURN,
    GROUP_DIFFERS,
    TRANSACTIONAL_ID_DIFFERS,
    STREAMS_RESTORE,
    CONNECT_RESTORE,
    SCHEMA_REGISTRY_RESTORE
  }

  /** Whether the replica has been the leader since it has had its losses. The gravest first. */
  public enum Leadership {
    HAS_LED,
    /** The evidence does not show it, or the losses may have been copied from another leader. */
    MAY_HAVE_LED,
    HAS_NOT_LED
  }

  public Impact {
    fingerprints = CitedFindings.copyOf(fingerprints);
  }
}
