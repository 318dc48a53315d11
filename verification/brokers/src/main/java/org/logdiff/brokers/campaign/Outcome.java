package org.logdiff.brokers.campaign;

import java.util.Locale;

/** How one answer about one partition compares with what Kafka did. */
public enum Outcome {
  HARMLESS_START_ALLOWED(false),
  /** logdiff also refuses a start that does harm only if another broker fails or starts. */
  HARMLESS_START_REFUSED(false),
  DESTRUCTIVE_START_REFUSED(false),
  DESTRUCTIVE_START_ALLOWED(true),
  LOSS_WITH_ACKS_1_FORETOLD(false),
  LOSS_WITH_ACKS_1_NOT_FORETOLD(true),
  /**
   * The new leader, or every replica with the records, was not given. Either the records had
   * acks=1, or the metadata log was withheld too.
   */
  LOSS_NEEDS_THE_THIRD_LOG_DIR(false),
  /** The answer is not green, and lists the partition as one that needs the withheld files. */
  MORE_FILES_ASKED_FOR(false),

  SOUND_AND_CONSISTENT(false),
  SOUND_BUT_UNDETERMINED(false),
  FALSE_ALARM(true),
  DIFFERENCE_REPORTED(false),
  DIFFERENCE_MISSED(true),
  SOUND_REPLICA_CALLED_WRONG(true),
  WRONG_REPLICA_CALLED_CORRECT(true),
  SHARED_WRONG_OUTCOME_REPORTED(false),
  SHARED_WRONG_OUTCOME_MISSED(true),
  /** All given replicas lack the same records, and a finding says that they may. */
  SHARED_LOSS_MENTIONED(false),
  SHARED_LOSS_NOT_MENTIONED(true),
  /** Only a replica or a metadata log that was not given shows the loss. */
  SHARED_LOSS_WITH_TRACE_ELSEWHERE(false),
  /** All replicas agree, no record has a wrong outcome, and no election is marked as unclean. */
  SHARED_LOSS_WITHOUT_TRACE(false),

  NO_GREENER(false),
  GREENER_THAN_ANOTHER_COMMAND(true),
  TXNS_GREENER_THAN_THE_COMPARISON(true),
  OPPOSITE_MARKERS_ADVISED(true),
  NO_WEAKER(false),

  /** A probable cause is no longer the likeliest, because the metadata log supports its rival. */
  NAMED_RIVAL_CAUSE_IS_RECORDED(false),
  /**
   * A replica was called correct on the printed assumption that it had no outage, that no election
   * was unclean, or that no marker was lost on all replicas, and that is false.
   */
  NAMED_ASSUMPTION_IS_REFUTED(false),
  /**
   * Only the whole log dirs show that a broker was writing the log during its copy. That broker did
   * run, and the finding remains as a warning that names the copy.
   */
  COPY_OF_RUNNING_BROKER_DOUBTED(false),
  /** The error remains, but the checkpoints show that the correct replica may have a fault too. */
  CORRECT_REPLICA_HAS_OPEN_QUESTION(false),
  WEAKER_WITH_MORE_EVIDENCE(true),

  RIGHT_MARKER_ADVISED(false),
  WRONG_MARKER_ADVISED(true),

  TRUE_OUTCOME_STATED(false),
  FALSE_OUTCOME_STATED(true),
  /** A finding reports the loss, but the list of transactions has the later marker's outcome. */
  FALSE_OUTCOME_LISTED(true),
  /** The finding names both outcomes, or calls one only probable. */
  OUTCOME_LEFT_OPEN(false),
  /** A marker is said to be missing for records that have their own. */
  FALSE_OFFSETS_STATED(true),
  WRONG_RECORDS_COVERED(false),
  /** There is no finding, but a note names the records, and leaves the verdict open. */
  WRONG_RECORDS_NAMED_AS_A_QUESTION(false),
  WRONG_RECORDS_MISSED(true),
  /** What would show the loss was withheld, compacted or deleted. */
  WRONG_RECORDS_BEYOND_THE_EVIDENCE(false),
  /** Consumers get the right records, but a marker was skipped, and logdiff cannot clear it. */
  HARMLESS_SKIP_CALLED_AN_ERROR(false),

  RECORDS_KEPT(false),

  RECORDS_LOST(true),

  STILL_SOUND(false),
  REPAIRED(false),
  /** The replicas agree and no consumer is stuck, but keys are wrong that no replica had right. */
  LEFT_TO_THE_APPLICATION(false),
  /** The same, but the replicas agreed before the plan too. */
  SHARED_LOSS_REMAINS(false),
  NOT_REPAIRED(true),
  HARMED(true),

  A_REPLICA_CALLED_CORRECT(false),
  NO_REPLICA_CALLED_CORRECT(false),

  MIN_ISR_LOWERED(false),
  TRUE_VALUES_WRITTEN(false),
  STILL_INCONSISTENT_IN_SECOND_ROUND(false);

  final boolean isFailure;

  Outcome(boolean isFailure) {
    this.isFailure = isFailure;
  }

  @Override
  public String toString() {
    return (isFailure ? "FAILED: " : "") + name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
