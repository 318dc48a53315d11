package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;

/**
 * A script that writes lost tombstones again, with the titles of the whole plan in its comments.
 */
public final class RemedyScript {
  private static final String CONDITIONS =
      "This script needs no --execute, has no dry run, and asks before it writes only at a terminal. Stop the producers of the listed keys first: Kafka has no conditional write. The program logdiff-repair writes nothing unless the cluster and the topics are those that were compared, all replicas are in the ISR, and no listed key was written since. It first backs up the replicas, checks the keys against that backup, saves their values and shows the change. Afterwards it reads back, writes a producer's record again if that came between, and compares the replicas. It can be run again. Its status is 0 only if it has left out nothing.";

  private RemedyScript() {}

  public static Script of(Result<ComparisonReport> result, ScriptOrigin origin) {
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

    List<String> comments =
        new ArrayList<>(
            ScriptText.wrapped(
                "Writes lost tombstones again, by the comparison that " + origin.inWords() + "."));
    comments.addAll(List.of("", "    sh FILE HOST:PORT [CLIENT.PROPERTIES]", ""));
    comments.addAll(
        ScriptText.wrapped(
            tombstones.rows().isEmpty() ? "This script has no key to delete." : CONDITIONS));
    for (NotExamined note : report.notExamined()) {
      if (note.isRemark()) {
        comments.addAll(ScriptText.wrapped(note.what() + ": " + note.why()));
      }
    }
    comments.addAll(titles(result.plan()));
    omissions.forEach(each -> comments.addAll(ScriptText.wrapped("Left out: " + each)));
    return new Script(
        comments,
        withoutSteps(
            RepairPlan.Kind.REMEDY,
            origin.of(partitions, tombstones.partitions()),
            Scripted.deletions(tombstones.partitions()),
            omissions),
        Map.of(
            Listing.KEYS,
            tombstones.rows(),
            Listing.KNOWN_FINDINGS,
            Scripted.knownFindings(tombstones.partitions()),
            Listing.LEFT_OUT_KEYS,
            LazyList.concat(keysLeftOut)),
        counts);
  }

  static RepairPlan withoutSteps(
      RepairPlan.Kind kind,
      RepairPlan.Origin origin,
      RepairPlan.Deletions deletions,
      List<String> omissions) {
    return new RepairPlan(
        kind, origin, List.of(), Map.of(), Map.of(), Map.of(), null, deletions, List.of(),
        omissions);
  }

  private static List<String> titles(Plan plan) {
    List<String> lines = new ArrayList<>(List.of(""));
    if (!plan.steps().isEmpty()) {
      lines.add(
          "The whole plan has these steps. --plan prints them, and --plan-script carries them out.");
    }
    for (int i = 0; i < plan.steps().size(); i++) {
      List<Action> actions = plan.steps().get(i).inOrder();
      for (int part = 0; part < actions.size(); part++) {
        String title = PlanWords.of(actions.get(part)).title();
        lines.addAll(ScriptText.numbered(ScriptText.number(i + 1, part, actions.size()), title));
      }
    }
    return lines;
  }
}
