package org.logdiff.cli.compare.script;

import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.diagnosis.assess.Assessment;

/** The ACLs that a script needs beside DescribeConfigs on its topics; rights.sh tries them. */
final class Rights {
  private final Set<String> rows = new TreeSet<>();

  void add(ClusterAction type, Assessment partition) {
    switch (type) {
      case MOVE_LEADERSHIP, RESTORE_PREFERRED_LEADERS -> toReassign();
      case PAUSE_COMPACTION, RESUME_COMPACTION -> {
        rows.add("AlterConfigs " + partition.topic());
        toFetch(partition);
      }
      case SAVE_COPIES, SAVE_VALUES, SAVE_DISPUTED_VALUES, COMPARE -> toFetch(partition);
      case REBUILD_BY_REASSIGNMENT -> {
        toReassign();
        toThrottle(partition);
      }
      case REBUILD_ON_DISK -> {
        rows.add("Describe - throttle");
        toThrottle(partition);
      }
      // The ACL Write is checked once keys are decided, because the answer none does without it.
      case WRITE_KEYS -> toFetch(partition);
      case WRITE_TOMBSTONES -> toWriteTombstones(partition);
      default -> {}
    }
  }

  void toWriteTombstones(Assessment partition) {
    rows.add("Read " + partition.topic());
    rows.add("Write " + partition.topic());
  }

  private void toFetch(Assessment partition) {
    rows.add("Read " + partition.topic() + " logdiff");
  }

  /** Without Describe, kafka-topics.sh silently leaves out the reassignments that are under way. */
  private void toReassign() {
    rows.add("Describe -");
    rows.add("Alter -");
  }

  private void toThrottle(Assessment partition) {
    rows.add("AlterConfigs " + partition.topic() + " throttle");
    rows.add("AlterConfigs - throttle");
  }

  /** The operation, the topic or - for the cluster, and the optional feature that needs it. */
  Set<String> rows() {
    return rows;
  }
}
