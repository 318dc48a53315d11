package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * What a fetch from a running cluster has beside the replica that is listed.
 *
 * @param statePartitions how many partitions {@code __transaction_state} has
 */
public record OtherBrokers(List<Path> logDirs, OptionalInt statePartitions, OpenOnBrokers running) {
  public static final OtherBrokers NONE =
      new OtherBrokers(List.of(), OptionalInt.empty(), OpenOnBrokers.NONE);
}
