package org.logdiff.analysis;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.format.disk.EvidenceView;

/** The assessment and the plan of one partition, for tests that have only its report. */
public record Planned(PartitionResult result) {
  public static Planned of(PartitionReport report) {
    return new Planned(Planner.resultOf(PartitionFacts.of(report)));
  }

  public static Planned of(PartitionRisk risk) {
    RiskReport report =
        new RiskReport(0, risk.answer(), List.of(risk), List.of(), List.of(), List.of());
    return new Planned(RiskAssessment.resultOf(EvidenceView.shared(), report).partitions().get(0));
  }

  public static Assessment assessmentOf(PartitionReport report) {
    return Assessment.of(PartitionFacts.of(report));
  }

  /** Whether the JSON has a {@code remedy} for the partition. */
  public static boolean asksWhoIsCorrect(PartitionReport report) {
    return report.findings().stream().anyMatch(KindMeaning::asksWhoIsCorrect);
  }

  /** The JSON's {@code truthful}. */
  public static List<String> truthful(PartitionReport report) {
    return asksWhoIsCorrect(report) ? assessmentOf(report).correctNames() : List.of();
  }

  public List<String> remedyOf(Finding finding) {
    return new Remedies(List.of(result)).of(finding);
  }

  /** Of all actions and their alternatives. */
  public List<Advice> advice() {
    return result.plan().steps().stream()
        .flatMap(step -> Stream.concat(step.inOrder().stream(), step.alternatives().stream()))
        .map(PlanWords::of)
        .toList();
  }

  /** Of the first action whose title begins so. */
  public List<String> commands(String title) {
    return advice().stream()
        .filter(each -> each.title().startsWith(title))
        .findFirst()
        .orElseThrow()
        .instructions()
        .stream()
        .flatMap(each -> each.commands().stream())
        .map(Command::text)
        .toList();
  }

  /** All titles, instructions and commands, each on a line. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (Advice advice : advice()) {
      text.append(advice.title()).append('\n');
      for (Advice.Instruction instruction : advice.instructions()) {
        text.append(instruction.text()).append('\n');
        instruction.commands().forEach(command -> text.append(command.text()).append('\n'));
      }
    }
    return text.toString();
  }
}
