package org.logdiff.analysis.diagnosis.cleaner;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.report.NotExamined;

/**
 * What passes over one replica would do.
 *
 * @param partition as in {@code foo-0}; empty if none could be chosen
 * @param replica empty if none could be opened
 * @param isProfileKnown whether it was given, or the cluster's metadata tells the broker's release
 * @param config every value that counts, and where it is from
 * @param passes in order; the last may be the one that the cleaner would not make
 * @param listed decisions on batches and records of the first pass, if asked for
 * @param notListed records' decisions beyond the limit
 * @param explanation of the offset that was asked for
 * @param obstacles what keeps the first pass from bytes, or keeps it from being made
 * @param expiredBelowOffset retention deletes the records below it, also those that a pass keeps;
 *     empty if none has expired, or the topic is not compacted
 * @param returningKeys empty if no deleted key comes back, before or after the passes
 * @param failures what was asked for and could not be done
 */
public record CleaningReport(
    Optional<String> partition,
    Optional<CleanedReplica> replica,
    long atMs,
    CleanerProfile profile,
    boolean isProfileKnown,
    List<ConfigValue> config,
    List<PassResult> passes,
    List<ListedBatch> listed,
    long notListed,
    Optional<Explanation> explanation,
    List<String> failures,
    List<NotExamined> notExamined,
    List<Reason> obstacles,
    OptionalLong expiredBelowOffset,
    Optional<ReturningKeys> returningKeys) {

  public CleaningReport {
    obstacles = List.copyOf(obstacles);
    config = List.copyOf(config);
    passes = List.copyOf(passes);
    listed = List.copyOf(listed);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }

  /**
   * An obstacle, as {@code logdiff usage} names it.
   *
   * @param id as in {@code open-transaction}
   * @param bytes that it keeps from being compacted
   * @param outlook what ends it, and when
   */
  public record Reason(String id, long bytes, String why, String outlook) {}

  /**
   * The replica.
   *
   * @param checkpoint first dirty offset as stored; empty without an entry
   * @param activeProducers at the time of the first pass
   * @param remoteStartOffset where the log starts if tiered storage has offsets below {@code
   *     logStartOffset}, which is then the local one
   */
  public record CleanedReplica(
      String name,
      Path directory,
      Optional<Integer> nodeId,
      long logStartOffset,
      long logEndOffset,
      long lastStableOffset,
      Optional<Long> checkpoint,
      int segments,
      long bytes,
      int activeProducers,
      OptionalLong remoteStartOffset) {}

  /** Whether retention deletes an offset of the log, whatever a pass decides. */
  public boolean hasExpired(long offset) {
    return offset < expiredBelowOffset.orElse(Long.MIN_VALUE)
        && offset >= replica.orElseThrow().logStartOffset();
  }

  /** Whether anything that was asked for is missing. */
  public boolean isIncomplete() {
    return !failures.isEmpty()
        || passes.stream().anyMatch(pass -> pass.obstacle().isPresent() && !pass.isRecordTooLarge())
        || notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen);
  }
}
