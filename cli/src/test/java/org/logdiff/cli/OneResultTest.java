package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.advice.plan.SpacePlanner;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.cli.compare.CompareCommand;
import org.logdiff.samples.Effort;

/** Only the commands have partitions assessed and planned. The renderers receive the result. */
@Tag(Effort.SLOW)
class OneResultTest {
  private static final String REPORTS = "org.logdiff.analysis.report";

  /** The renderers, by their packages or by the ends of their names. */
  private static final Pattern RENDERER =
      Pattern.compile(
          "org\\.logdiff\\.cli\\.(.*\\b(output|text|html|json|script)\\..*"
              + "|.*(Renderer|Json|Summary|Section|Page|Words|Lines|Row|Keys|Metrics))");

  /** Every method from which calls lead to an assessment or to the planner. */
  private static final Set<JavaCodeUnit> DECIDING =
      callersOf(Assessment.class, Planner.class, SpacePlanner.class);

  @Test
  void noRendererReachesThePlanner() {
    Set<String> deciding =
        DECIDING.stream()
            .map(method -> outermost(method.getOwner()).getName())
            .collect(Collectors.toCollection(TreeSet::new));
    assertTrue(deciding.contains(CompareCommand.class.getName()), deciding::toString);
    assertEquals(List.of(), deciding.stream().filter(RENDERER.asMatchPredicate()).toList());
  }

  /** {@code Trust.of} assesses a report again, which only the library's users need. */
  @Test
  void theProgramDoesNotUseTrust() {
    assertEquals(
        List.of(),
        ProgramClasses.ALL.get(Trust.class).getAccessesToSelf().stream()
            .filter(call -> !call.getOriginOwner().isEquivalentTo(Trust.class))
            .map(JavaAccess::getDescription)
            .toList());
  }

  @Test
  void theAnalysisDoesNotPatchAReport() {
    assertEquals(
        Set.of(),
        callersInAnalysis(PartitionReport.class, "with|withNotes|withBackground|judgedBy"));
  }

  /** The two callers read and repeat the operator's --away, which may have stored names. */
  @Test
  void theAnalysisLeavesTheNamingOfBrokersToTheRenderers() {
    Set<String> callers =
        new TreeSet<>(callersInAnalysis(BrokerNames.class, "stored|directories|asOption"));
    callers.remove("BrokerNames");
    assertEquals(Set.of("NamedBrokers", "RunAnswers"), callers);
  }

  @Test
  void onlyThePackagePlanMakesSteps() {
    assertEquals(
        List.of(),
        ProgramClasses.ALL.stream()
            .filter(type ->
                Stream.of(
                        Advice.class,
                        Action.class,
                        Operation.class,
                        RescueStep.class,
                        RescuePlan.Step.class)
                    .anyMatch(type::isAssignableTo))
            .flatMap(type -> type.getConstructorCallsToSelf().stream())
            .filter(call ->
                !call.getOriginOwner().getPackageName().startsWith(Planner.class.getPackageName()))
            .map(JavaAccess::getDescription)
            .toList());
  }

  /** {@code ReplicaWords} describes an assessment, and not a step. */
  @Test
  void theWordsOfAStepDoNotJudgeTheEvidence() {
    assertEquals(
        Set.of("ReplicaWords"),
        Stream.of(
                KindMeaning.class, ReplicaState.class, Hazard.Cause.class, Replacement.Topic.class)
            .flatMap(type -> ProgramClasses.ALL.get(type).getAccessesToSelf().stream())
            .map(access -> outermost(access.getOriginOwner()))
            .filter(type -> type.getPackageName().equals(Advice.class.getPackageName()))
            .map(JavaClass::getSimpleName)
            .collect(Collectors.toSet()));
  }

  @Test
  void noJudgementReadsADrawing() {
    assertEquals(Set.of(), callersInAnalysis(Finding.class, "picture"));
  }

  /** The classes of {@code analysis}, apart from the reports, that call some methods. */
  private static Set<String> callersInAnalysis(Class<?> owner, String methodPattern) {
    return ProgramClasses.ALL.get(owner).getMethods().stream()
        .filter(method -> method.getName().matches(methodPattern))
        .flatMap(method -> method.getAccessesToSelf().stream())
        .filter(call -> !isOfReport(call.getOrigin()))
        .map(JavaAccess::getOriginOwner)
        .filter(caller -> caller.getPackageName().startsWith("org.logdiff.analysis"))
        .map(JavaClass::getSimpleName)
        .collect(Collectors.toSet());
  }

  private static boolean isOfReport(JavaCodeUnit method) {
    return method.getOwner().getPackageName().equals(REPORTS);
  }

  /** Follows calls and method references backwards from the classes' constructors and factories. */
  private static Set<JavaCodeUnit> callersOf(Class<?>... classes) {
    Deque<JavaCodeUnit> open = new ArrayDeque<>();
    for (Class<?> each : classes) {
      JavaClass type = ProgramClasses.ALL.get(each);
      open.addAll(type.getConstructors());
      type.getMethods().stream().filter(method -> method.getName().equals("of")).forEach(open::add);
    }
    Set<JavaCodeUnit> callers = new HashSet<>();
    while (!open.isEmpty()) {
      JavaCodeUnit method = open.pop();
      if (callers.add(method)) {
        method.getAccessesToSelf().forEach(call -> open.add(call.getOrigin()));
      }
    }
    return callers;
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(OneResultTest::outermost).orElse(type);
  }
}
