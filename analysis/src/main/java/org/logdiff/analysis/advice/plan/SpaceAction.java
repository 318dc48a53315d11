package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_STOPPED;
import static org.logdiff.analysis.advice.plan.Precondition.RECORDS_NOT_NEEDED;
import static org.logdiff.analysis.advice.plan.Precondition.SAME_TOPIC_ID;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Effect;

/**
 * What frees a broker's disk. Files are only ever moved; records are deleted by the broker. What
 * makes compaction come sooner needs a full ISR, or a replica that is away may miss tombstones.
 */
public enum SpaceAction implements ActionType {
  /** All that a stopped broker starts as well without, by the replay of its start. */
  MAKE_ROOM(Phase.REPAIR_FILES, Effect.CHANGES, BROKER_STOPPED),
  ENLARGE_VOLUME(Phase.REPAIR_FILES, Effect.NONE),
  /** Of a broker with several log dirs, of which logdiff cannot tell the full one. */
  ENLARGE_VOLUME_IF_FULL(Phase.REPAIR_FILES, Effect.NONE),
  CHECK_UNSERVED_RECORDS(Phase.DECIDE, Effect.NONE),
  CONFIRM_RETENTION(Phase.DECIDE, Effect.NONE),
  GIVE_SETTINGS(Phase.DECIDE, Effect.NONE),
  CHECK_DAMAGE(Phase.DECIDE, Effect.NONE),
  MOVE_STRAY_DIRECTORIES(Phase.REPAIR_FILES, Effect.CHANGES, BROKER_STOPPED),
  MOVE_FOREIGN_FILES(Phase.REPAIR_FILES, Effect.CHANGES),
  RESUME_UPLOADS(Phase.WRITE, Effect.CHANGES),
  ENABLE_UPLOADS(Phase.WRITE, Effect.CHANGES),
  RESTART_FOR_RETENTION(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR, RECORDS_NOT_NEEDED),
  FINISH_LOG_DIR_MOVE(Phase.WRITE, Effect.DESTROYS, RECORDS_NOT_NEEDED),
  ADVANCE_HIGH_WATERMARK(Phase.WRITE, Effect.DESTROYS, RECORDS_NOT_NEEDED),
  RESUME_METADATA_SNAPSHOTS(Phase.WRITE, Effect.CHANGES),
  LIMIT_LOCAL_BYTES(Phase.WRITE, Effect.CHANGES),
  ROLL_FOR_RETENTION(Phase.WRITE, Effect.DESTROYS),
  ROLL_FOR_COMPACTION(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  WRITE_TO_ROLL(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  LOWER_DIRTY_RATIO(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  LIMIT_COMPACTION_LAG(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  DROP_COMPACTION_LAG(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR, RECORDS_NOT_NEEDED),
  ENLARGE_OFFSET_MAP(Phase.WRITE, Effect.CHANGES),
  ENABLE_CLEANER(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  SPEED_UP_CLEANER(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  RAISE_RECORD_LIMIT(Phase.WRITE, Effect.DESTROYS, ALL_REPLICAS_IN_ISR),
  DELETE_RECORDS(Phase.WRITE, Effect.DESTROYS, SAME_TOPIC_ID, RECORDS_NOT_NEEDED),
  ENABLE_DELETION(Phase.WRITE, Effect.DESTROYS, SAME_TOPIC_ID, RECORDS_NOT_NEEDED),
  DIVIDE_RETENTION_BYTES(Phase.WRITE, Effect.DESTROYS, SAME_TOPIC_ID, RECORDS_NOT_NEEDED);

  private final Phase phase;
  private final Effect effect;
  private final List<Precondition> preconditions;

  SpaceAction(Phase phase, Effect effect, Precondition... preconditions) {
    this.phase = phase;
    this.effect = effect;
    this.preconditions = List.of(preconditions);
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
    return hastens() == Hastens.NOTHING
        ? preconditions
        : Stream.concat(preconditions.stream(), Stream.of(Precondition.NO_DAMAGED_BATCH)).toList();
  }

  /** The logs that compaction or retention reaches sooner because of an action. */
  public enum Hastens {
    NOTHING,
    ITS_TOPICS,
    WHOLE_BROKER
  }

  public Hastens hastens() {
    return switch (this) {
      case ENABLE_CLEANER, SPEED_UP_CLEANER, ENLARGE_OFFSET_MAP, RESTART_FOR_RETENTION ->
          Hastens.WHOLE_BROKER;
      case LIMIT_LOCAL_BYTES -> Hastens.ITS_TOPICS;
      default -> effect == Effect.DESTROYS ? Hastens.ITS_TOPICS : Hastens.NOTHING;
    };
  }
}
