package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;

/**
 * For each reported finding, the sentences of the steps that its partition's plan has for it. The
 * JSON documents have them as a finding's {@code remedy}.
 */
public final class Remedies {
  private static final List<String> NOTHING = List.of("Nothing needs to be done.");

  /** The step itself names all groups. That would repeat them for each finding. */
  private static final String COMMIT_AGAIN =
      "Stop the group's consumers, and set its offsets again with kafka-consumer-groups.sh --reset-offsets. Reset no partition for which --describe shows a current offset. The plan has the commands.";

  /** Two copies of one broker can have findings with one fingerprint, but with other paths. */
  private final Map<Finding, List<String>> byFinding = new IdentityHashMap<>();

  /** The planned findings, in the order of their partitions. */
  private final List<Finding> planned = new ArrayList<>();

  /** Null until it is needed, because one finding can stand for very many lost markers. */
  private Map<String, Finding> byFingerprint;

  public Remedies(Result<?> result) {
    this(result.firstPlanned());
  }

  /** If several partitions have one finding, the last of them counts. */
  public Remedies(List<PartitionResult> partitions) {
    for (PartitionResult partition : partitions) {
      if (!partition.assessment().findings().isEmpty()) {
        add(partition);
      }
    }
  }

  /**
   * In the order of the plan. Empty for a finding that is known, or that was not planned.
   *
   * @param finding a planned one, a reworded copy of it, or a lost marker that it stands for
   */
  public List<String> of(Finding finding) {
    List<String> remedy = byFinding.get(finding);
    return remedy != null
        ? remedy
        : byFinding.getOrDefault(byFingerprint().get(finding.fingerprint()), List.of());
  }

  /** The title of an action, which begins with "Or" if the action is an alternative. */
  public static String title(Action action, boolean isInstead) {
    String title = PlanWords.of(action).title();
    return isInstead ? "Or " + PlanWords.asClause(title) : title;
  }

  /** What is to be done at once, as the clauses of one sentence. */
  public static String urgent(Plan plan) {
    return plan.steps().stream()
        .filter(step -> step.phase().isUrgent())
        .flatMap(step -> step.inOrder().stream())
        .map(action -> PlanWords.asClause(PlanWords.of(action).title()))
        .collect(Collectors.joining("; "));
  }

  private void add(PartitionResult partition) {
    Map<Finding, List<String>> remedies = new IdentityHashMap<>();
    for (Plan.Step step : partition.plan().steps()) {
      step.inOrder().forEach(action -> add(remedies, action, false));
      // A slim copy lacks the positions for that alternative, and must give the same finding.
      step.alternatives().stream()
          .filter(action -> action.type() != ClusterAction.COPY_LOG_TAILS)
          .forEach(action -> add(remedies, action, true));
    }
    for (Finding finding : partition.assessment().findings()) {
      byFinding.put(finding, remedies.getOrDefault(finding, NOTHING));
      planned.add(finding);
    }
  }

  private Map<String, Finding> byFingerprint() {
    if (byFingerprint == null) {
      byFingerprint = new HashMap<>();
      for (Finding finding : planned) {
        byFingerprint.put(finding.fingerprint(), finding);
        if (EachMarker.isExample(finding)) {
          FurtherKeys.of(finding)
              .forEach(each -> byFingerprint.put(each.fingerprint().get(), finding));
        }
      }
    }
    return byFingerprint;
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
          .map(each -> (each.text() + " " + commands(each)).strip())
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

  private static String commands(Advice.Instruction instruction) {
    return instruction.commands().stream().map(Command::text).collect(Collectors.joining("; "));
  }
}
