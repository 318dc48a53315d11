package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.report.Brief;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.analysis.report.Words;

/**
 * The one adapter from a partition's result to the records that the library and the JSON documents
 * were released with. It reads the assessment and the plan, and decides nothing.
 */
public final class ReleasedRecords {
  private static final List<String> NOTHING = List.of("Nothing needs to be done.");

  /** The step itself names all groups. That would repeat them for each finding. */
  private static final String COMMIT_AGAIN =
      "Stop the group's consumers, and set its offsets again with kafka-consumer-groups.sh --reset-offsets. Reset no partition for which --describe shows a current offset. The plan has the commands.";

  private ReleasedRecords() {}

  /** The reported findings of a partition, each with the steps of its plan that are done for it. */
  public static List<Finding> findings(PartitionResult partition) {
    Map<Finding, List<String>> remedies = new IdentityHashMap<>();
    for (Plan.Step step : partition.plan().steps()) {
      step.inOrder().forEach(action -> add(remedies, action, false));
      // A slim copy lacks the positions for that alternative, and must give the same finding.
      step.alternatives().stream()
          .filter(action -> action.type() != ClusterAction.COPY_LOG_TAILS)
          .forEach(action -> add(remedies, action, true));
    }
    return partition.assessment().findings().stream()
        .map(finding -> finding.withRemedy(remedies.getOrDefault(finding, NOTHING)))
        .toList();
  }

  /** The remedies of findings by fingerprint, and those of {@code risk} by partition. */
  public record Remedies(
      Map<String, List<String>> ofFindings, Function<String, List<OverallRemedy.Step>> ofRisks) {
    public static final Remedies NONE = new Remedies(Map.of(), any -> List.of());
  }

  public static Remedies remedies(List<PartitionResult> partitions) {
    Map<String, List<String>> ofFindings = new HashMap<>();
    Map<String, PartitionResult> byName = new HashMap<>();
    for (PartitionResult partition : partitions) {
      byName.put(partition.assessment().partition(), partition);
      if (!partition.assessment().findings().isEmpty()) {
        findings(partition).forEach(each -> ofFindings.put(each.fingerprint(), each.remedy()));
      }
    }
    return new Remedies(
        ofFindings, name -> steps(byName.get(name).plan(), UnaryOperator.identity()));
  }

  /** The report that a result was made from, with the result's {@link #findings}. */
  public static PartitionReport report(PartitionReport report, PartitionResult partition) {
    return partition.assessment().findings().isEmpty()
        ? report
        : report.with(report.evidence(), findings(partition), report.outline());
  }

  /** The risk that a result was made from, with its remedies and its comparison. */
  public static PartitionRisk risk(
      PartitionRisk risk, PartitionReport compared, PartitionResult partition) {
    PartitionReport released = report(compared, partition);
    return new PartitionRisk(
        risk.partition(),
        risk.topicId(),
        risk.answer(),
        risk.replicas(),
        risk.replicasAssigned(),
        risk.settings(),
        risk.atRisk(),
        risk.atRiskNotListed(),
        risk.kept(),
        risk.keptNotListed(),
        risk.held(),
        withRemedies(risk.findings(), released.findings()),
        steps(partition.plan(), UnaryOperator.identity()),
        risk.errorsElsewhere(),
        risk.notExamined(),
        withRemedies(risk.errors(), released.findings()),
        risk.absent(),
        released,
        risk.unreadTombstones(),
        risk.retention());
  }

  /**
   * Gives findings the remedies of those with the same fingerprints. A finding that is known gets
   * no remedy.
   *
   * @param remedied from {@link #findings}
   */
  public static List<Finding> withRemedies(List<Finding> findings, List<Finding> remedied) {
    Map<String, List<String>> remedies = new HashMap<>();
    remedied.forEach(each -> remedies.put(each.fingerprint(), each.remedy()));
    return findings.stream()
        .map(each -> each.withRemedy(remedies.getOrDefault(each.fingerprint(), List.of())))
        .toList();
  }

  /** Empty if no finding is an error or leaves the verdict open. */
  public static Optional<Brief> brief(PartitionResult partition) {
    Assessment assessment = partition.assessment();
    if (VerdictRule.of(assessment.findings(), List.of()) == Verdict.CONSISTENT) {
      return Optional.empty();
    }

    String who = new ReplicaWords(assessment).who();
    String premises = assessment.facts().comparison().premises().inWords();
    return Optional.of(
        new Brief(
            assessment.names(ReplicaState.WRONG),
            assessment.correctNames(),
            premises.isEmpty() ? who : who + (who.endsWith(".") ? " " : ". ") + premises,
            assessment.since().orElse(null),
            String.join("; ", urgent(partition.plan()))));
  }

  /**
   * Null if no finding raises the question which replica is correct.
   *
   * @param stating adds the statements of the run to a command
   */
  public static OverallRemedy overallRemedy(
      PartitionResult partition, UnaryOperator<Command> stating) {
    Assessment assessment = partition.assessment();
    if (assessment.findings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)) {
      return null;
    }
    String premises = assessment.facts().comparison().premises().inWords();
    return new OverallRemedy(
        assessment.correctNames(),
        (new ReplicaWords(assessment).inWords() + " " + premises).strip(),
        actions(partition.plan(), stating));
  }

  private static void add(Map<Finding, List<String>> remedies, Action action, boolean isInstead) {
    String words =
        action.type() == Note.COMMIT_OFFSETS_AGAIN
            ? COMMIT_AGAIN
            : title(action, isInstead) + ". " + particulars(action);
    String stripped = words.strip();
    for (Target target : action.targets()) {
      for (Finding finding : target.findings()) {
        remedies.computeIfAbsent(finding, any -> new ArrayList<>()).add(stripped);
      }
    }
  }

  private static String title(Action action, boolean isInstead) {
    String title = PlanWords.of(action).title();
    return isInstead ? "Or " + PlanWords.asClause(title) : title;
  }

  /** Thousands of findings can share a repair, so that has only its checks here. */
  private static String particulars(Action action) {
    if (action.question().isPresent()) {
      return "The whole plan has the proposal, which depends on the other partitions.";
    }
    // The command depends on the kind of evidence, and a slim copy must give the same finding.
    if (action.type() == Note.SAVE_OPEN_RECORDS || action.type() == Note.SAVE_WRONG_OUTCOMES) {
      return "The plan has the command.";
    }
    if (!(action.type() instanceof ClusterAction)) {
      return PlanWords.of(action).instructions().stream()
          .map(each -> (each.text() + " " + commands(each, UnaryOperator.identity(), "; ")).strip())
          .collect(Collectors.joining(" "));
    }
    Subject subject = new Subject(action);
    if (action.type() == ClusterAction.DECIDE) {
      return "Give the answer with "
          + Words.and(action.targets().get(0).assessment().question().orElseThrow().options())
          + ".";
    }
    List<String> checks =
        action.preconditions().stream()
            .filter(each -> each != Precondition.SAME_TOPIC_ID)
            .map(each -> "that " + PreconditionWords.clause(each, subject))
            .toList();
    return checks.isEmpty() ? "" : "Check " + Words.and(checks) + ".";
  }

  private static String commands(
      Advice.Instruction instruction, UnaryOperator<Command> stating, String separator) {
    return instruction.commands().stream()
        .map(stating)
        .map(Command::text)
        .collect(Collectors.joining(separator));
  }

  /** Alternatives follow what they stand for, with titles that begin with "Or". */
  private static List<OverallRemedy.Action> actions(Plan plan, UnaryOperator<Command> stating) {
    List<OverallRemedy.Action> actions = new ArrayList<>();
    for (Plan.Step step : plan.steps()) {
      step.inOrder().forEach(action -> actions.add(action(action, false, stating)));
      step.alternatives().forEach(action -> actions.add(action(action, true, stating)));
    }
    return actions;
  }

  private static OverallRemedy.Action action(
      Action action, boolean isInstead, UnaryOperator<Command> stating) {
    Advice advice = PlanWords.of(action);
    return new OverallRemedy.Action(
        title(action, isInstead),
        advice.instructions().stream().map(each -> step(each, stating)).toList(),
        advice.risk() == null ? "None." : advice.risk());
  }

  /** Each action's title, and then its instructions. */
  public static List<OverallRemedy.Step> steps(Plan plan, UnaryOperator<Command> stating) {
    List<OverallRemedy.Step> steps = new ArrayList<>();
    for (Action action : plan.actions()) {
      Advice advice = PlanWords.of(action);
      for (int i = 0; i < advice.instructions().size(); i++) {
        OverallRemedy.Step step = step(advice.instructions().get(i), stating);
        steps.add(
            i > 0
                ? step
                : new OverallRemedy.Step(advice.title() + ". " + step.text(), step.command()));
      }
    }
    return steps;
  }

  private static OverallRemedy.Step step(
      Advice.Instruction instruction, UnaryOperator<Command> stating) {
    return new OverallRemedy.Step(
        instruction.text(),
        instruction.commands().isEmpty() ? null : commands(instruction, stating, " && "));
  }

  /** What is to be done at once, as clauses. */
  public static List<String> urgent(Plan plan) {
    return plan.steps().stream()
        .filter(step -> step.phase().isUrgent())
        .flatMap(step -> step.inOrder().stream())
        .map(action -> PlanWords.asClause(PlanWords.of(action).title()))
        .toList();
  }

  /** How a replica is made anew on its broker's disk, as the end of a sentence. */
  public static String rebuildOnDisk(String partition, boolean isMetadataLog) {
    return isMetadataLog
        ? "stop the node, keep a copy of its __cluster_metadata-0, and replace all in it but quorum-state with the files of the node whose metadata log is the latest (logdiff start --beside names it). Never leave a controller without this directory: it can cost all topics."
        : "stop its broker, move the directory "
            + partition
            + " out of the log dir, remove its entry from cleaner-offset-checkpoint (logdiff explain cleaner-checkpoint-out-of-range has the command), check that the broker has left both the ISR and the ELR, and only then start it again.";
  }
}
