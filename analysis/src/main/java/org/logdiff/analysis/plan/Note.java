package org.logdiff.analysis.plan;

import java.util.List;
import org.logdiff.analysis.report.Effect;

/** Something to look at or to find out. It changes nothing, and has no command of Kafka's. */
public enum Note implements ActionType {
  MAKE_FILES_READABLE(Phase.QUESTION),
  RUN_START(Phase.DECIDE),
  FIND_METADATA(Phase.DECIDE),
  FIND_WRONG_FILE(Phase.DECIDE),
  RESTORE_SEGMENT_FROM_BACKUP(Phase.DECIDE),
  COMMIT_OFFSETS_AGAIN(Phase.DECIDE),
  USE_LAST_RELEASE(Phase.REPAIR_FILES),
  MIGRATE_FIRST(Phase.REPAIR_FILES),
  RAISE_RETENTION(Phase.REPAIR_FILES),
  FIND_MISSING_SEGMENTS(Phase.DECIDE),
  CHECK_STRAY_DIRECTORIES(Phase.DECIDE),
  COPY_WHEN_STOPPED(Phase.REMARKS),
  KEEP_UNCOMMITTED_TAIL(Phase.COPY_AGAIN),
  FIND_OTHER_REPLICAS(Phase.KEEP_STOPPED),
  KEEP_COMMITTED_TRANSACTION(Phase.KEEP_STOPPED),
  WAIT_FOR_TRANSACTION(Phase.KEEP_STOPPED),
  ASK_COORDINATOR(Phase.KEEP_STOPPED),
  STOP_PRODUCER(Phase.KEEP_STOPPED),
  FIND_OUTCOME(Phase.KEEP_STOPPED),
  RESTORE_ISR(Phase.KEEP_STOPPED),
  CHECK_COORDINATOR(Phase.KEEP_STOPPED),
  FINISH_TWO_PHASE_COMMIT(Phase.KEEP_STOPPED),
  LIST_TRANSACTIONS(Phase.REMARKS),
  CHECK_DISK(Phase.REMARKS),
  ASK_ABOUT_LOST_RECORDS(Phase.REMARKS),
  ASK_ABOUT_TRANSACTION(Phase.REMARKS),
  RELEASE_CONSUMERS(Phase.WRITE),
  CHECK_LATER_MARKER(Phase.WRITE),
  CHECK_GROUP_OFFSETS(Phase.REMARKS),
  CHECK_TRANSACTIONAL_IDS(Phase.REMARKS),
  CHECK_OTHER_REPLICAS(Phase.REMARKS),
  SKIP_UNDECODABLE_BATCH(Phase.REMARKS),
  COPY_RECORDS_WITHOUT_KEY(Phase.REMARKS),
  EXPORT_UNCOMPACTED_RECORDS(Phase.EXPORT),
  COMPACT_SCHEMAS_TOPIC(Phase.REMARKS),
  CORRECT_PRODUCER_CLOCK(Phase.REMARKS),
  APPEND_RECORD(Phase.WRITE),
  CHECK_CLEANER(Phase.REMARKS),
  RAISE_MAX_MESSAGE_BYTES(Phase.REMARKS);

  private final Phase phase;

  Note(Phase phase) {
    this.phase = phase;
  }

  @Override
  public Phase phase() {
    return phase;
  }

  @Override
  public Effect effect() {
    return Effect.NONE;
  }

  @Override
  public List<Precondition> preconditions() {
    return List.of();
  }
}
