package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.report.Effect;

/**
 * A step that needs the operator's judgement. Its effect is the gravest that any of its
 * instructions can have, including a wait for a transaction's timeout.
 */
public enum Note implements ActionType {
  MAKE_FILES_READABLE(Phase.QUESTION, Effect.NONE),
  GIVE_OTHER_REPLICAS(Phase.ASK_FOR_REPLICAS, Effect.NONE),
  RUN_START(Phase.DECIDE, Effect.NONE),
  ASK_WHETHER_RUNNING(Phase.CHECK_FIRST, Effect.NONE),
  CHECK_BROKERS_ARE_DOWN(Phase.CHECK_FIRST, Effect.NONE),
  ASK_CONTROLLERS(Phase.CHECK_FIRST, Effect.NONE),
  SIMULATE_ALL_STARTS(Phase.KEEP_STOPPED, Effect.NONE),
  FIND_METADATA(Phase.DECIDE, Effect.NONE),
  FIND_WRONG_FILE(Phase.DECIDE, Effect.CHANGES),
  RESTORE_SEGMENT_FROM_BACKUP(Phase.DECIDE, Effect.CHANGES),
  SEND_LOST_KEYS_AGAIN(Phase.DECIDE, Effect.NONE),
  COMMIT_OFFSETS_AGAIN(Phase.DECIDE, Effect.DESTROYS),
  USE_LAST_RELEASE(Phase.REPAIR_FILES, Effect.DESTROYS),
  MIGRATE_FIRST(Phase.REPAIR_FILES, Effect.CHANGES),
  RAISE_RETENTION(Phase.REPAIR_FILES, Effect.CHANGES),
  EQUALIZE_RETENTION(Phase.REPAIR_FILES, Effect.CHANGES),
  RAISE_SEGMENT_BYTES(Phase.REPAIR_FILES, Effect.CHANGES),
  FIND_MISSING_SEGMENTS(Phase.DECIDE, Effect.CHANGES),
  CHECK_STRAY_DIRECTORIES(Phase.DECIDE, Effect.CHANGES),
  COPY_WHEN_STOPPED(Phase.REMARKS, Effect.NONE),
  KEEP_UNCOMMITTED_TAIL(Phase.COPY_AGAIN, Effect.NONE),
  SAVE_OPEN_RECORDS(Phase.KEEP_STOPPED, Effect.NONE),
  FIND_OTHER_REPLICAS(Phase.KEEP_STOPPED, Effect.NONE),
  HOLD_PRODUCER(Phase.KEEP_STOPPED, Effect.DESTROYS),
  SAVE_WRONG_OUTCOMES(Phase.KEEP_STOPPED, Effect.NONE),
  COPY_BEFORE_ELECTION(Phase.COPY_AGAIN, Effect.NONE),
  START_LEADERS_FIRST(Phase.COPY_AGAIN, Effect.DESTROYS),
  KEEP_COMMITTED_TRANSACTION(Phase.KEEP_STOPPED, Effect.DESTROYS),
  WAIT_FOR_TRANSACTION(Phase.KEEP_STOPPED, Effect.DESTROYS),
  KEEP_SHARED_PRODUCER(Phase.KEEP_STOPPED, Effect.DESTROYS),
  // A producer that is retrying commits as soon as one of the later steps has started a broker.
  STOP_PRODUCER(Phase.KEEP_STOPPED, Effect.DESTROYS),
  DECIDE_BEFORE_COORDINATOR(Phase.KEEP_STOPPED, Effect.DESTROYS),
  COMMIT_BEFORE_COORDINATOR(Phase.KEEP_STOPPED, Effect.DESTROYS),
  ASK_COORDINATOR(Phase.KEEP_STOPPED, Effect.DESTROYS),
  FIND_OUTCOME(Phase.KEEP_STOPPED, Effect.DESTROYS),
  RESTORE_ISR(Phase.KEEP_STOPPED, Effect.DESTROYS),
  COMMIT_LATER_TRANSACTION(Phase.KEEP_STOPPED, Effect.DESTROYS),
  CHECK_COORDINATOR(Phase.KEEP_STOPPED, Effect.DESTROYS),
  FINISH_TWO_PHASE_COMMIT(Phase.KEEP_STOPPED, Effect.DESTROYS),
  LIST_TRANSACTIONS(Phase.REMARKS, Effect.NONE),
  /** Other partitions need another run first. */
  REPAIR_WITH_NEXT_PLAN(Phase.REMARKS, Effect.NONE),
  CHECK_DISK(Phase.REMARKS, Effect.NONE),
  ASK_ABOUT_LOST_RECORDS(Phase.REMARKS, Effect.CHANGES),
  ASK_ABOUT_TRANSACTION(Phase.REMARKS, Effect.NONE),
  RELEASE_CONSUMERS(
      Phase.WRITE,
      Effect.DESTROYS,
      Precondition.SAME_TOPIC_ID,
      Precondition.OPEN_ON_ALL_REPLICAS,
      Precondition.LISTED_AS_HANGING),
  CHECK_LATER_MARKER(Phase.WRITE, Effect.DESTROYS),
  TELL_OWNERS(Phase.APPLICATIONS, Effect.NONE),
  CORRECT_WRONG_OUTCOMES(Phase.APPLICATIONS, Effect.DESTROYS),
  CHECK_GROUP_OFFSETS(Phase.REMARKS, Effect.NONE),
  CHECK_TRANSACTIONAL_IDS(Phase.REMARKS, Effect.NONE),
  CHECK_OTHER_REPLICAS(Phase.REMARKS, Effect.NONE),
  SKIP_UNDECODABLE_BATCH(Phase.REMARKS, Effect.NONE),
  COPY_RECORDS_WITHOUT_KEY(Phase.REMARKS, Effect.NONE),
  EXPORT_UNCOMPACTED_RECORDS(Phase.EXPORT, Effect.NONE),
  AVOID_ELECTIONS(Phase.KEEP_STOPPED, Effect.NONE),
  CONFIRM_LOG_STARTS(Phase.COPY_AGAIN, Effect.NONE),
  EXPORT_BEGINNING(Phase.EXPORT, Effect.NONE),
  COMPACT_SCHEMAS_TOPIC(Phase.REMARKS, Effect.DESTROYS),
  COMPACT_STATE_TOPIC(Phase.REMARKS, Effect.DESTROYS),
  CORRECT_PRODUCER_CLOCK(Phase.REMARKS, Effect.CHANGES),
  APPEND_RECORD(Phase.WRITE, Effect.CHANGES),
  CHECK_CLEANER(Phase.REMARKS, Effect.DESTROYS),
  RAISE_MAX_MESSAGE_BYTES(Phase.REMARKS, Effect.DESTROYS);

  private final Phase phase;
  private final Effect effect;
  private final List<Precondition> preconditions;

  Note(Phase phase, Effect effect, Precondition... preconditions) {
    this.effect = effect;
    this.preconditions = List.of(preconditions);
    this.phase = phase;
  }

  @Override
  public Phase phase() {
    return phase;
  }

  @Override
  public Effect effect() {
    return effect;
  }

  @Override
  public List<Precondition> preconditions() {
    return preconditions;
  }
}
