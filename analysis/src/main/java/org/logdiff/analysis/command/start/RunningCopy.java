package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;

/**
 * What the simulated start of a broker means if its files were, or may have been, copied while it
 * ran.
 */
record RunningCopy(BrokerCopy copy, boolean isAnyFenced, BrokerCopies copies) {
  /** The files of running brokers are copied one after the other, so their logs look short. */
  private static final Set<Hazard.Cause> OF_LOG_ENDS =
      EnumSet.of(
          Hazard.Cause.LEADS_WITH_SHORT_LOG,
          Hazard.Cause.MAY_LEAD_WITH_SHORT_LOG,
          Hazard.Cause.MISSING_END,
          Hazard.Cause.ELECTS_SHORT_LOG,
          Hazard.Cause.ELECTS_DOUBTFUL_LOG);

  /** Elections and retention go on meanwhile. */
  private static final Set<Hazard.Cause> OF_OTHER_CHANGES =
      EnumSet.of(
          Hazard.Cause.OLDER_THAN_METADATA,
          Hazard.Cause.FILES_DISAGREE,
          Hazard.Cause.DOUBTFUL_DELETED_SEGMENTS,
          Hazard.Cause.MARKED_FOR_DELETION);

  static RunningCopy of(int nodeId, BrokerCopies copies) {
    return new RunningCopy(
        copies.of(nodeId),
        !copies.nodeIds().stream().map(copies::of).allMatch(BrokerCopy::isActive),
        copies);
  }

  static boolean canCause(Hazard hazard) {
    return OF_LOG_ENDS.contains(hazard.cause()) || OF_OTHER_CHANGES.contains(hazard.cause());
  }

  /** In place, the checkpoints are read before the logs, so a log that looks short is short. */
  boolean isOutdated() {
    return copy.stillRuns() && copy.reason() != BrokerCopy.Reason.READ_IN_PLACE;
  }

  /** Empty if the copying explains the finding. */
  Optional<Finding> judged(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    boolean isUntrimmed = hazard != null && isOfUntrimmedIndex(hazard);
    boolean isOfOlderFiles = isUntrimmed || (hazard != null && canCause(hazard));
    if (isOfOlderFiles && isOutdated() && !suggestsRestore(hazard)) {
      return Optional.empty();
    }
    boolean isConditional =
        isUntrimmed
            || (isOfOlderFiles && (isOutdated() || copy.runsAgain()))
            || (needsCrash(finding)
                && !copy.wasRunning()
                && (copy.mayStillRun() || copy.runsAgain()));
    if (isConditional) {
      return Optional.of(
          finding.toBuilder()
              .summary("if the brokers are down: " + finding.summary())
              .doubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN, null)
              .build());
    }
    return Optional.of(
        hazard != null && hazard.concernsPendingDeletion() && isDown()
            ? finding.withDetail(it -> it.files.isBrokerDown = true)
            : finding);
  }

  private boolean isDown() {
    return !copy.wasRunning() && copy.presence() == BrokerCopy.Presence.DOWN;
  }

  /**
   * If the broker started or stopped during the copy, a preallocated time index lies beside the
   * clean shutdown file. A start would take its last zeros for the segment's largest timestamp.
   */
  private boolean isOfUntrimmedIndex(Hazard hazard) {
    if (hazard.cause() != Hazard.Cause.EARLY_RETENTION) {
      return false;
    }
    Path directory = hazard.path().getParent();
    return TopicPartition.parse(directory.getFileName().toString()).stream()
        .flatMap(partition -> copies.sourcesOf(partition).stream())
        .anyMatch(source ->
            source.directory().equals(directory)
                && source.logDir().copy().reason() == BrokerCopy.Reason.RESTARTED);
  }

  /**
   * A restored snapshot of a disk is a copy of a running broker too, and the metadata log has gone
   * on since.
   */
  private boolean suggestsRestore(Hazard hazard) {
    return copy.reason() == BrokerCopy.Reason.NOT_FENCED
        && (isAnyFenced || hazard.cause() == Hazard.Cause.OLDER_THAN_METADATA);
  }

  private static boolean needsCrash(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return hazard == null
        ? finding.kind() == FindingKind.START_SKIPS_MARKER
        : OF_LOG_ENDS.contains(hazard.cause())
            && hazard.offsets() != null
            && hazard.offsets().first() > 0;
  }

  /** The files with which a running broker will start do not exist yet. */
  Optional<NotExamined> note(String broker) {
    return !copy.stillRuns()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                    broker,
                    "the ends of the logs, and the elections",
                    "the broker was running: "
                        + copy.reason().words()
                        + ". Run logdiff start when the broker is down"
                        + (copy.wasSeenRunning()
                            ? ""
                            : ". If it is down with just these files, as after a restore, add --brokers-were down"),
                    isOutdated())
                .withCause(NotExamined.Cause.BROKER_RUNS));
  }
}
