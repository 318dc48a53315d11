package org.logdiff.repair.step;

import java.io.IOException;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.repair.run.Run;

/** What a script of one kind does. */
public sealed interface Job permits PlanJob, TombstoneJob {
  static Job of(Run run) {
    return run.plan.kind() == RepairPlan.Kind.PLAN ? new PlanJob(run) : new TombstoneJob(run);
  }

  /** Throws a {@link Stop}, or has noted with the operator what it has left out. */
  void carryOut() throws IOException;

  /** Says what is still changed, however the run has ended. */
  void sayWhatIsLeft() throws IOException;

  /** Compares the backups that have no incident document yet. */
  default void describeBackups() throws IOException {}
}
