package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Conclusion;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;

/**
 * What brokers do when they start.
 *
 * @param quorum the metadata logs of all nodes that were given
 * @param otherErrors what the comparison has found on the brokers beside
 * @param failures what was asked for and could not be done
 * @param partitions the partitions and log dirs that have findings
 * @param areRecordsRead false if only the loading was simulated
 * @param areReplicasCompared whether other brokers' replicas were compared with these
 */
public record StartReport(
    long atMs,
    List<StartedBroker> brokers,
    List<MetadataCopy> quorum,
    List<ReplicaError> otherErrors,
    List<String> failures,
    List<NotExamined> notExamined,
    List<PartitionFacts> partitions,
    boolean areRecordsRead,
    boolean areReplicasCompared) {
  public StartReport {
    partitions = List.copyOf(partitions);
    brokers = List.copyOf(brokers);
    quorum = List.copyOf(quorum);
    otherErrors = List.copyOf(otherErrors);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }

  /** Whether they can be started. */
  public enum Answer {
    NOT_SAFE,
    UNDETERMINED,
    SAFE
  }

  /**
   * One broker.
   *
   * @param logs as each would be loaded if the process lived that long
   * @param findings of the start, the gravest first
   * @param replicaErrors what is wrong with its replicas, whether it starts or not
   * @param balances for each directory, the offsets that the broker serves after the start, and why
   *     it does not serve the others
   * @param absent the partitions that are assigned to it, and for which it creates an empty log
   * @param uncheckedElections the partitions whose election cannot be judged without more files
   * @param hasCrashed whether that is known; a running broker has no clean shutdown marker either
   */
  public record StartedBroker(
      String name,
      boolean processStarts,
      List<StartedLogDir> logDirs,
      List<LoadedLog> logs,
      List<Finding> findings,
      List<ReplicaError> replicaErrors,
      List<Balance> balances,
      List<TopicPartition> absent,
      List<TopicPartition> uncheckedElections,
      boolean hasCrashed) {
    public StartedBroker {
      logDirs = List.copyOf(logDirs);
      logs = List.copyOf(logs);
      findings = findings.stream().sorted(PartitionReport.ORDER).toList();
      replicaErrors = List.copyOf(replicaErrors);
      balances = List.copyOf(balances);
      absent = List.copyOf(absent);
    }

    /**
     * The same broker without its known findings. All offsets that rule out a green answer have a
     * finding, so the remaining findings decide.
     */
    public StartedBroker accepting(List<Finding> otherFindings, List<ReplicaError> otherErrors) {
      if (otherFindings.size() == findings.size() && otherErrors.size() == replicaErrors.size()) {
        return this;
      }
      return new StartedBroker(
          name,
          processStarts,
          logDirs,
          logs,
          otherFindings,
          otherErrors,
          balances.stream()
              .map(balance ->
                  balance.with(entry ->
                      entry.status().isOpen() ? entry.judged(Reason.Status.ACCEPTED) : entry))
              .toList(),
          absent,
          uncheckedElections,
          hasCrashed);
    }

    /**
     * Whether records, markers or committed offsets may drop out that the evidence does not account
     * for, or files disagree.
     */
    public boolean hasUnaccountedRecords() {
      return findings.stream()
          .anyMatch(finding ->
              finding.kind() == FindingKind.UNACCOUNTED_RECORDS
                  || finding.kind() == FindingKind.FILES_DISAGREE
                  || finding.kind() == FindingKind.MISPLACED_GROUP_OFFSETS
                  || finding.kind() == FindingKind.START_SKIPS_MARKER);
    }

    /**
     * Whether the start may cost records. Offsets that all replicas have lost, and of which this
     * broker has no file left, are not its doing.
     */
    public boolean mayLoseRecords() {
      return hasUnaccountedRecords()
          || Conclusion.of(balances.stream().map(this::withoutLossOfAll).toList(), List.of(), false)
              .isOpen();
    }

    private Balance withoutLossOfAll(Balance balance) {
      List<OffsetRange> lost =
          replicaErrors.stream()
              .filter(error -> error.partition().equals(balance.partition().toString()))
              .filter(error -> error.finding().kind() == FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS)
              .flatMap(error -> error.finding().candidateOffsets().stream())
              .toList();
      return balance.with(entry ->
          entry.location() == Location.NOWHERE
                  && lost.stream().anyMatch(each -> each.contains(entry.offsets().last()))
              ? entry.judged(Reason.Status.ACCEPTED)
              : entry);
    }

    /** Whether the start itself does harm, or fails. */
    public boolean mustNotStart() {
      return findings.stream().anyMatch(finding -> finding.kind().severity() == Severity.ERROR);
    }

    /**
     * Whether it must not start after a crash, and its files also fit the copy of a running broker.
     */
    public boolean mustNotStartIfDown() {
      return mustNotStart()
          && findings.stream()
              .filter(finding -> finding.kind().severity() == Severity.ERROR)
              .allMatch(finding -> finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN));
    }
  }

  /**
   * An error of the comparison.
   *
   * @param finding its summary begins with the partition, for the JSON's one list of findings
   * @param withoutPartition the same finding, for a text that names the partition itself
   */
  public record ReplicaError(
      String partition, Finding finding, Finding withoutPartition, boolean isOfPreferredLeader) {}

  /** One of its log dirs. */
  public record StartedLogDir(Path path, boolean wasCleanShutdown, boolean goesOffline) {}

  public Answer answer() {
    Conclusion conclusion =
        Conclusion.of(
            brokers.stream().flatMap(broker -> broker.balances().stream()).toList(),
            notExamined,
            brokers.stream()
                .anyMatch(broker ->
                    (broker.mustNotStart() && !broker.mustNotStartIfDown())
                        || !broker.replicaErrors().isEmpty()));
    if (conclusion.hasError()) {
      return Answer.NOT_SAFE;
    }
    return conclusion.isGreen()
            && failures.isEmpty()
            && brokers.stream().noneMatch(StartedBroker::mustNotStart)
            && brokers.stream().noneMatch(StartedBroker::hasUnaccountedRecords)
        ? Answer.SAFE
        : Answer.UNDETERMINED;
  }
}
