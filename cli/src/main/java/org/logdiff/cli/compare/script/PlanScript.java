package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.repair.Differences;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.decode.RecordDecoder;

/**
 * The script of a plan, without its alternatives. Even without steps, it undoes what the scripts of
 * earlier rounds have changed.
 */
public final class PlanScript {
  private static final String USAGE =
      """

          bash FILE HOST:PORT [CLIENT.PROPERTIES]             checks, and shows what it would do
          bash FILE --execute HOST:PORT [CLIENT.PROPERTIES]   does it; --throttle 50M limits a rebuild
          bash FILE --restore HOST:PORT [CLIENT.PROPERTIES]   gives up, and undoes the changes
          bash FILE --help                                    lists the other options and the variables

      The program logdiff-repair does the work, by the fields below. It checks the cluster before each
      step. After a stop or an interruption, run this again. Do not edit the fields.
      """;

  private PlanScript() {}

  public static Script of(Plan plan, ScriptOrigin origin, RecordDecoder decoder) {
    KeyFacts facts = new KeyFacts(plan, decoder);
    PlanSteps collected = new PlanSteps(plan, new Calls(plan, facts, origin.inputs()));
    List<Step> steps = collected.steps();
    List<String> omissions = new ArrayList<>(collected.tombstones.omissions());
    plan.assessments().stream()
        .filter(partition -> partition.hasUnlistedFindings() && partition.provenSources().isEmpty())
        .forEach(partition -> omissions.add(Scripted.unlisted(partition)));
    omissions.addAll(withoutGivenReplica(plan, collected));
    // No repair ends these findings, so the last comparison must accept them.
    List<String> lasting =
        Stream.concat(
                plan.actions().stream()
                    .flatMap(action -> action.targets(Provision.ACCEPT_REPLACED_MARKERS).stream())
                    .flatMap(target -> target.replacedMarkers().stream()),
                plan.assessments().stream()
                    .flatMap(partition -> partition.findings().stream())
                    .filter(finding -> finding.kind() == FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS)
                    .map(Finding::fingerprint))
            .toList();
    return new Script(
        comments(origin, steps),
        new RepairPlan(
            RepairPlan.Kind.PLAN,
            origin.of(plan.assessments(), collected.partitions),
            steps,
            facts.keys(),
            facts.reasons(),
            facts.samples(),
            rounds(plan, collected),
            steps.stream().anyMatch(step -> step.task() == Task.DELETE_KEYS)
                ? Scripted.deletions(collected.partitions)
                : null,
            OtherWays.of(plan),
            omissions),
        Map.of(
            Listing.KEYS,
            collected.tombstones.rows(),
            Listing.DIFFERENCES,
            differences(collected.partitions),
            Listing.KNOWN_FINDINGS,
            LazyList.concat(List.of(Scripted.knownFindings(collected.partitions), lasting))),
        collected.tombstones.counts());
  }

  /** A broker that serves its other partitions can refuse one, for example for a corrupt batch. */
  private static List<String> withoutGivenReplica(Plan plan, PlanSteps steps) {
    Set<Integer> given =
        plan.assessments().stream()
            .flatMap(each -> each.replicas().stream())
            .map(each -> each.broker().nodeId())
            .collect(Collectors.toSet());
    Set<String> topics =
        steps.partitions.stream().map(Assessment::topic).collect(Collectors.toSet());
    return plan.assessments().stream()
        .filter(each ->
            each.facts().verdict() == Verdict.UNDETERMINED
                && topics.contains(each.topic())
                && !steps.partitions.contains(each)
                && each.facts().comparison().coverage().missing().stream()
                    .anyMatch(missing -> given.contains(missing.nodeId())))
        .map(each ->
            "%s, of which a replica could not be read. Compare it with --partition %s to see why."
                .formatted(each.partition(), each.partition()))
        .toList();
  }

  private static List<String> differences(Collection<Assessment> partitions) {
    return partitions.stream()
        .flatMap(each ->
            Differences.of(each).lines().stream().map(line -> each.partition() + " " + line))
        .toList();
  }

  private static List<String> comments(ScriptOrigin origin, List<Step> steps) {
    List<String> lines =
        new ArrayList<>(ScriptText.wrapped("Carries out the plan that " + origin.inWords() + "."));
    lines.add("");
    if (steps.isEmpty()) {
      lines.add("The plan has no steps. The script only undoes the changes of earlier scripts.");
    }
    steps.forEach(step -> lines.addAll(ScriptText.numbered(step.number(), step.title())));
    lines.addAll(USAGE.lines().toList());
    return lines;
  }

  private static RepairPlan.Rounds rounds(Plan plan, PlanSteps steps) {
    Postponable postponable = new Postponable(plan);
    Set<String> paused = steps.paused().stream().map(Assessment::topic).collect(Collectors.toSet());
    return new RepairPlan.Rounds(
        Scripted.partitions(steps.repaired),
        Scripted.partitions(postponable.waitingForAnswer()),
        Scripted.partitions(
            postponable.needingAllBrokers().stream().filter(steps.partitions::contains).toList()),
        Scripted.partitions(
            plan.assessments().stream()
                .filter(each -> paused.contains(each.topic()) && Scripted.isOfTopic(each))
                .filter(each -> !steps.repaired.contains(each))
                .toList()),
        postponable.startedBrokers());
  }
}
