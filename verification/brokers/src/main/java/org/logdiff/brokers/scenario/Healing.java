package org.logdiff.brokers.scenario;

import java.util.List;
import org.logdiff.brokers.stage.Diagnosis;
import org.logdiff.brokers.stage.Stage;

/**
 * What logdiff says is to be done, done on the running cluster with Kafka's own tools, word by
 * word.
 */
final class Healing {
  private final Stage stage;
  private final Diagnosis diagnosis;

  private Healing(Stage stage, Diagnosis diagnosis) {
    this.stage = stage;
    this.diagnosis = diagnosis;
  }

  /**
   * Lets logdiff look at the replicas, and keeps the cleaners off as it says.
   *
   * @throws IllegalStateException if it does not find just that
   */
  static Healing of(Stage stage, String... findings) throws Exception {
    stage.settle();
    Diagnosis diagnosis = stage.diagnose();
    stage.truth().event("logdiff finds " + diagnosis.findings());
    if (!diagnosis.findings().equals(List.of(findings))) {
      throw new IllegalStateException("findings: " + diagnosis.findings());
    }
    for (String command : diagnosis.commands("Pause compaction")) {
      stage.run(command);
    }
    stage.confirmCleanersStandStill();
    return new Healing(stage, diagnosis);
  }

  /** Runs the remedy script. */
  void writeDeletionsAgain() throws Exception {
    stage.run("sh '" + diagnosis.script() + "' \"$BOOTSTRAP_SERVER\"");
    stage.awaitReplicated(1, 2, 3);
  }

  /** Aborts the transaction that is open on the leader; the plan would rather rebuild. */
  void endTransaction() throws Exception {
    String tool = "kafka-transactions.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" ";
    String partition = " --topic foo --partition 0";
    String said = stage.run(tool + "find-hanging --max-transaction-timeout 0" + partition);
    String[] hanging =
        said.lines()
            .filter(line -> line.startsWith("foo"))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("nothing is listed as hanging: " + said))
            .split("\\s+", -1);
    stage.run(tool + "abort --start-offset " + hanging[5] + partition);
    stage.awaitReplicated(1, 2, 3);
  }

  /** Has a broker copy foo-0 from its leader. */
  void rebuild(int broker) throws Exception {
    stage.run(diagnosis.commands("Rebuild foo-0 on kafka" + broker).get(0));
    stage.stop(broker);
    stage.deleteReplica(broker);
    stage.start(broker);
    stage.awaitIsr(1, 2, 3);
    stage.awaitReplicated(1, 2, 3);
  }

  /**
   * Lets the cleaners at it again.
   *
   * @throws IllegalStateException if logdiff still finds anything, before or after
   */
  void finish() throws Exception {
    confirmHealed();
    for (String command : diagnosis.commands("Resume compaction")) {
      stage.run(command);
    }
    stage.settle();
    confirmHealed();
  }

  private void confirmHealed() throws Exception {
    List<String> left = stage.diagnose().findings();
    stage.truth().event("logdiff finds " + left);
    if (!left.isEmpty()) {
      throw new IllegalStateException("not healed: " + left);
    }
  }
}
