package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;

/** The steps that the operator does, because the program cannot, or must not decide them. */
record ByHand(Run run, Pause pause, Routing routing, RebuildGate gate, Postponement postponement) {

  static void confirmDone(Run run, Step step) throws IOException {
    run.operator.show(step.text());
    run.operator.confirm("The script can neither do this nor see it. Have you done it?");
  }

  /** For a step that relies on the pause. */
  void whilePaused(Step step) throws IOException {
    pause.check();
    confirmDone(run, step);
  }

  void confirmFault(Step step) throws IOException {
    String question =
        "The copy alone does not prove the fault. Has a new copy, the broker or its own files confirmed it";
    if (step.partitions().isEmpty()) {
      run.operator.confirm(question + "?");
    } else if (!run.operator.agrees(
        question + " for " + Lists.names(step.partitions()) + "?", "Type yes if so:")) {
      postponement.hold(
          step.partitions(),
          "the fault is not confirmed. Check it and run this again, or compare again for a new script.");
    }
  }

  /**
   * @return the partitions in which the transaction is still open
   */
  List<TopicPartition> marker(Step step) throws IOException {
    whilePaused(step);
    List<TopicPartition> unmarked = new ArrayList<>();
    for (TopicPartition partition : run.acts() ? step.targets() : List.<TopicPartition>of()) {
      try {
        long open = run.cluster().firstOpenOffset(partition).orElse(Long.MAX_VALUE);
        if (open <= step.openOffsets().get(partition)) {
          run.operator.leaveOut(
              "this step for %s, where an open transaction still holds the LSO at offset %s. Look at it with logdiff txns, and run this again."
                  .formatted(partition, open));
          unmarked.add(partition);
        }
      } catch (ClusterFailure e) {
        run.operator.warn("  " + e.getMessage());
        run.operator.confirm(
            "The script cannot see the open transactions of %s. Does logdiff txns show that this one has ended?"
                .formatted(partition));
      }
    }
    return unmarked;
  }

  /** For a rebuild of which some sources are not known. */
  void rebuild(Step step, RebuildGate.Way way) throws IOException {
    if (!step.rebuilds().isEmpty()) {
      Map<TopicPartition, Step.Copying> needed =
          gate.pass(way, step.broker(), routing.follow(step.broker(), step.rebuilds(), true));
      if (needed.isEmpty()) {
        return;
      }
      gate.release(step.broker(), needed);
      needed.forEach((partition, copying) -> {
        if (!copying.sources().isEmpty()) {
          run.operator.say(
              "  "
                  + partition
                  + ": the leader must be one of the brokers "
                  + Lists.ids(copying.sources()));
        }
      });
    }
    whilePaused(step);
  }
}
