package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;

/** A script that writes lost tombstones again, with the whole plan in its comments. */
public final class RemedyScript {
  private final ToolJson tool;
  private final RunJson run;
  private final Optional<Path> stateFile;
  private GivenInputs inputs = GivenInputs.UNKNOWN;

  /**
   * @param stateFile of the comparison, which the script's own comparison then updates
   */
  public RemedyScript(ToolJson tool, RunJson run, Optional<Path> stateFile) {
    this.stateFile = stateFile;
    this.tool = tool;
    this.run = run;
  }

  /** Has the script's comparisons repeat the statements of a run. */
  public RemedyScript with(GivenInputs given) {
    inputs = given;
    return this;
  }

  /** Writes it. */
  public ScriptedKeys render(Result<ComparisonReport> result, Appendable out) throws IOException {
    ComparisonReport report = result.report();
    List<Assessment> partitions = new ArrayList<>();
    Tombstones tombstones = new Tombstones();
    ScriptedKeys counts = new ScriptedKeys();
    List<String> omissions = new ArrayList<>();
    List<List<String>> keysLeftOut = new ArrayList<>();
    for (PartitionReport compared : report.partitions()) {
      if (compared.findings().isEmpty()) {
        continue;
      }
      Assessment partition = result.partition(compared.partition()).assessment();
      partitions.add(partition);
      List<Finding> deleted = !partition.mayBeWritten() ? List.of() : partition.deletedKeys();
      tombstones.add(partition, deleted);
      LeftOutKeys leftOut =
          new LeftOutKeys(partition, compared.background().differingKeys(), deleted);
      omissions.addAll(leftOut.omissions());
      keysLeftOut.add(leftOut.lines());
      leftOut.countIn(counts);
    }
    omissions.addAll(tombstones.omissions());
    counts.add(tombstones.counts());

    ScriptText script = new ScriptText(out, inputs);
    script.comment(
        "Writes lost tombstones again. Made by %s %s at %s."
            .formatted(tool.name(), tool.version(), run.finishedAt()));
    script.comment(List.of("", "    sh FILE HOST:PORT [CLIENT.PROPERTIES]", ""));
    script.comment(
        "Stop the producers of the listed keys first: Kafka has no conditional write. The script writes nothing unless Kafka's tools are 3.2 or later, the cluster and the topics are those that were compared, all replicas are in the ISR, and no listed key was written since. Then it reads back, and writes a producer's record again if that came between. With logdiff, it first backs up the replicas, checks the keys against that backup, saves their values and shows the change. It compares the replicas afterwards if logdiff is on the PATH. It can be run again. Its status is 0 only if it has left out nothing.");
    if (!tombstones.rows().isEmpty()) {
      FixedPart.REMEDY.describe(script);
    }
    for (NotExamined note : report.notExamined()) {
      if (note.isRemark()) {
        script.comment(note.what() + ": " + note.why());
      }
    }
    plan(result.plan(), script);
    script.line("#");
    for (String omission : omissions) {
      script.comment("Left out: " + omission);
    }
    if (!keysLeftOut.stream().allMatch(List::isEmpty)) {
      script.comment("These are the keys that are left out, as logdiff key takes them:");
      script.comment(LazyList.concat(keysLeftOut));
    }
    if (tombstones.rows().isEmpty()) {
      tombstones.comment(script);
      withoutKeys(omissions, script);
      return counts;
    }
    script.beginCode();
    script.lastComparison(stateFile);
    script.identity(partitions, tombstones.partitions(), List.of());
    Rights rights = new Rights();
    tombstones.partitions().forEach(rights::toWriteTombstones);
    script.table("rights", rights.rows());
    tombstones.comment(script);
    script.table("keys", tombstones.rows());
    script.omissions(omissions);
    script.end(FixedPart.REMEDY);
    return counts;
  }

  static void withoutKeys(List<String> omissions, ScriptText script) throws IOException {
    script.line("# shellcheck disable=SC2016,SC1112");
    for (String omission : omissions) {
      script.line("printf '%s\\n' " + script.word("Left out: " + omission) + " >&2");
    }
    script.line(
        omissions.isEmpty()
            ? "echo 'There are no deletions to be written again.'\nexit 0"
            : "echo 'Nothing was written.' >&2\nexit 1");
  }

  private static void plan(Plan plan, ScriptText script) throws IOException {
    if (plan.steps().isEmpty()) {
      return;
    }
    script.line("#");
    script.comment(
        "The whole plan follows. This script does nothing else of it; that of --plan-script does.");
    int number = 0;
    for (Plan.Step step : plan.steps()) {
      for (Action action : step.inOrder()) {
        advice(++number + ". ", PlanWords.of(action), script);
      }
      for (Action action : step.alternatives()) {
        advice("Instead: ", PlanWords.of(action), script);
      }
    }
  }

  private static void advice(String lead, Advice advice, ScriptText script) throws IOException {
    script.line("#");
    script.comment(lead + advice.title());
    script.comment(script.lines(advice));
  }
}
