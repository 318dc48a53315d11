package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_RUNS;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_STOPPED;
import static org.logdiff.analysis.advice.plan.Precondition.COMPARISON_CLEAN;
import static org.logdiff.analysis.advice.plan.Precondition.COPIES_SAVED;
import static org.logdiff.analysis.advice.plan.Precondition.DIRECTORY_DROPPED;
import static org.logdiff.analysis.advice.plan.Precondition.KEYS_NOT_WRITTEN_SINCE;
import static org.logdiff.analysis.advice.plan.Precondition.LISTED_AS_HANGING;
import static org.logdiff.analysis.advice.plan.Precondition.MIN_ISR_HOLDS;
import static org.logdiff.analysis.advice.plan.Precondition.NEW_LEADER_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.NOT_IN_ISR_OR_ELR;
import static org.logdiff.analysis.advice.plan.Precondition.OPEN_ON_ALL_REPLICAS;
import static org.logdiff.analysis.advice.plan.Precondition.REPLICAS_AS_LISTED;
import static org.logdiff.analysis.advice.plan.Precondition.SAME_TOPIC_ID;
import static org.logdiff.analysis.advice.plan.Precondition.SOURCE_LEADS;
import static org.logdiff.analysis.advice.plan.Precondition.START_SIMULATED;
import static org.logdiff.analysis.advice.plan.Precondition.WRITERS_STOPPED;

import java.util.List;
import org.logdiff.analysis.report.Effect;

/** What is done to the replicas of partitions, mostly with Kafka's own tools. */
public enum ClusterAction implements ActionType {
  KEEP_STOPPED(Phase.KEEP_STOPPED, Effect.NONE),
  COPY_AGAIN(Phase.COPY_AGAIN, Effect.NONE),
  /** Strimzi's Topic Operator would revert the pause, and notice the missing replica. */
  PAUSE_RECONCILIATION(Phase.PAUSE_OPERATOR, Effect.CHANGES),
  /** The controller would elect a replica that lacks records of another one. */
  ELECT_COMPLETE_REPLICA(Phase.START_CLUSTER, Effect.DESTROYS, START_SIMULATED),
  /** No order of starts keeps all records, so a short replica gets the batches that it lacks. */
  COPY_LOG_TAILS(Phase.COPY_LOG_TAILS, Effect.CHANGES, BROKER_STOPPED),
  /** No broker runs, and the order of starting decides which records are kept. */
  START_IN_ORDER(Phase.START_CLUSTER, Effect.DESTROYS, START_SIMULATED),
  MOVE_LEADERSHIP(Phase.MOVE_LEADERSHIP, Effect.CHANGES, REPLICAS_AS_LISTED, NEW_LEADER_IN_ISR),
  /** Answer the question that tells which replica is correct. */
  DECIDE(Phase.QUESTION, Effect.NONE),
  /** Only one replica was examined. */
  COMPARE_FIRST(Phase.DECIDE, Effect.NONE),
  /** What was not examined keeps a replica from being called correct. */
  COMPLETE_EVIDENCE(Phase.DECIDE, Effect.NONE),
  PAUSE_COMPACTION(Phase.PRESERVE, Effect.CHANGES),
  SAVE_COPIES(Phase.PRESERVE, Effect.NONE),
  /** They are all that a rebuild can lose, under any cause. */
  SAVE_DISPUTED_VALUES(Phase.PRESERVE, Effect.NONE),
  /** The owners of the data decide each saved key that the files do not decide. */
  DECIDE_KEYS(Phase.ASK_OWNERS, Effect.NONE),
  /** One application's team says whether its framework's topics keep what the sources have. */
  ASK_ABOUT_APPLICATIONS(Phase.ASK_OWNERS, Effect.NONE),

  /** The owners say whether groups or transactional ids need the entries that a rebuild removes. */
  ASK_ABOUT_ENTRIES(Phase.ASK_OWNERS, Effect.NONE),
  /** The owners of the data say whether a few keys should exist. */
  ASK_ABOUT_KEYS(Phase.ASK_OWNERS, Effect.NONE),
  EXPORT_RECORDS(Phase.EXPORT, Effect.NONE),
  /** A rebuild rests on the operator's statement, and destroys the better data if that is false. */
  SAVE_VALUES(Phase.EXPORT, Effect.NONE),
  CATCH_UP(Phase.CATCH_UP, Effect.DESTROYS, START_SIMULATED),
  /** The rebuild would leave fewer in-sync replicas than min.insync.replicas. */
  WIDEN_ISR(Phase.CATCH_UP, Effect.DESTROYS),
  REBUILD_BY_REASSIGNMENT(
      Phase.REBUILD,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      COPIES_SAVED,
      REPLICAS_AS_LISTED,
      SOURCE_LEADS,
      MIN_ISR_HOLDS,
      BROKER_RUNS,
      DIRECTORY_DROPPED),
  REBUILD_ON_DISK(
      Phase.REBUILD,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      MIN_ISR_HOLDS,
      BROKER_STOPPED,
      START_SIMULATED,
      SOURCE_LEADS,
      NOT_IN_ISR_OR_ELR),
  /** Instead of a rebuild, all replicas give up the records that a short one lacks. */
  FINISH_PURGE(
      Phase.REBUILD,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      COPIES_SAVED,
      REPLICAS_AS_LISTED,
      ALL_REPLICAS_IN_ISR,
      Precondition.RECORDS_NOT_NEEDED),
  /** With the files that it has. It truncates what the leader lacks. */
  START_BROKER(Phase.START, Effect.DESTROYS, START_SIMULATED),
  /** In a dynamic quorum, a node with a new directory id takes the place of its former self. */
  REPLACE_VOTER(Phase.WRITE, Effect.CHANGES),
  WRITE_TOMBSTONES(
      Phase.WRITE,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      ALL_REPLICAS_IN_ISR,
      WRITERS_STOPPED,
      KEYS_NOT_WRITTEN_SINCE),
  /** Writes each decided key through the leader, and checks that every replica serves it. */
  WRITE_KEYS(
      Phase.WRITE,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      ALL_REPLICAS_IN_ISR,
      Precondition.DISPUTED_VALUES_SAVED,
      KEYS_NOT_WRITTEN_SINCE),
  /** The application's owner chooses among the replicas' values, and writes them again. */
  CHOOSE_VALUES(Phase.WRITE, Effect.DESTROYS, COPIES_SAVED, ALL_REPLICAS_IN_ISR),
  /** No replica is correct, and writing keys again does not help: somebody picks one to keep. */
  CHOOSE_REPLICA(Phase.WRITE, Effect.DESTROYS, COPIES_SAVED),
  ABORT_TRANSACTION(
      Phase.WRITE, Effect.DESTROYS, SAME_TOPIC_ID, OPEN_ON_ALL_REPLICAS, LISTED_AS_HANGING),
  /** Every replica lacks the COMMIT marker, so it is written again at the end of the log. */
  COMMIT_TRANSACTION(
      Phase.WRITE,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      ALL_REPLICAS_IN_ISR,
      OPEN_ON_ALL_REPLICAS,
      LISTED_AS_HANGING),
  COMPARE(Phase.FINISH, Effect.NONE),
  RESUME_COMPACTION(Phase.FINISH, Effect.DESTROYS, COMPARISON_CLEAN),
  RESTORE_PREFERRED_LEADERS(Phase.FINISH, Effect.CHANGES, COMPARISON_CLEAN),
  RESUME_RECONCILIATION(Phase.FINISH, Effect.CHANGES, COMPARISON_CLEAN),

  /** The replicas agree already. On request, this corrects what consumers have stored. */
  WRITE_FOR_CONSUMERS(
      Phase.WRITE_FOR_CONSUMERS,
      Effect.DESTROYS,
      SAME_TOPIC_ID,
      ALL_REPLICAS_IN_ISR,
      Precondition.DISPUTED_VALUES_SAVED,
      KEYS_NOT_WRITTEN_SINCE);

  private final Phase phase;
  private final Effect effect;
  private final List<Precondition> preconditions;

  ClusterAction(Phase phase, Effect effect, Precondition... preconditions) {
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
    return preconditions;
  }
}
