package org.logdiff.analysis.check.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.invariant.Contradiction;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.ClusterMetadataLog;

/**
 * The parts of an examination that read every record. They lie above this package, because {@code
 * check} and the comparison simulate starts themselves.
 */
public interface Examination {
  /** Compares the replicas of all given brokers. It is asked only if there are several. */
  ComparisonReport compare();

  /**
   * Checks the records and indexes of one broker's logs, as {@code check} does.
   *
   * @param logDirs of all stopped brokers, in which the transaction coordinators' logs are sought
   * @return by partition directory
   */
  Map<Path, CheckedLog> read(
      List<Path> logDirs, List<ReplicaSource> logs, ClusterMetadataLog metadata);

  /**
   * Told before each long step, if the start of a broker is already known to do harm.
   *
   * @param errors of that broker
   * @param bytesToRead of the logs that are still to be read
   */
  default void harmFound(String broker, List<Finding> errors, long bytesToRead) {}

  /**
   * What the check of one log has found.
   *
   * @param openTransactions those that begin below the log start, if it is unknown whether they
   *     will end
   * @param contradiction between the log and the transaction coordinator
   * @param failures what could not be read
   */
  record CheckedLog(
      List<Finding> findings,
      List<NotExamined> notes,
      List<NotExamined> openTransactions,
      Optional<Contradiction> contradiction,
      List<String> failures) {}
}
