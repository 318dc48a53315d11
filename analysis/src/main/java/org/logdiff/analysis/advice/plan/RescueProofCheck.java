package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.advice.plan.RescueStep.ExportAction;
import org.logdiff.analysis.advice.plan.RescueStep.SalvageAction;
import org.logdiff.analysis.diagnosis.assess.FactSource;

/**
 * As {@link ProofCheck}, for the steps of {@code export} and {@code salvage}. They have no
 * preconditions, so a fact that the evidence does not show needs an earlier step.
 */
final class RescueProofCheck {
  private final RescueStep step;
  private final List<RescueStep> earlier;

  private RescueProofCheck(RescueStep step, List<RescueStep> earlier) {
    this.step = step;
    this.earlier = earlier;
  }

  /**
   * @throws IllegalStateException if a fact has no source that it accepts
   */
  static List<RescueStep> checked(List<RescueStep> steps) {
    for (int i = 0; i < steps.size(); i++) {
      RescueStep step = steps.get(i);
      for (NeededFact fact : NeededFact.of(step)) {
        fact.require(new RescueProofCheck(step, steps.subList(0, i)).sourceOf(fact), step.id());
      }
    }
    return steps;
  }

  private FactSource sourceOf(NeededFact fact) {
    return switch (fact) {
      case BROKER_IS_STOPPED -> checkedBy(step.has(Operation.Type.STOP));
      case START_LOSES_NOTHING_ELSE -> checkedBy(step.has(Operation.Type.SIMULATE_START));
      default -> {
        if (step instanceof RescueStep.OfSalvage salvage) {
          yield ofSalvage(fact, salvage.replacement());
        }
        if (step instanceof RescueStep.OfExport export) {
          yield ofExport(fact, export.files());
        }
        yield step instanceof RescueStep.CreateTopic creation
                && fact == NeededFact.OLD_TOPIC_IS_SAVED
            ? ofOldTopic(creation.topic(), creation.origin())
            : FactSource.ASSUMPTION;
      }
    };
  }

  private FactSource ofSalvage(NeededFact fact, Replacement replacement) {
    return switch (fact) {
      case NEW_LOG_IS_SOUND ->
          replacement.objections().isEmpty() ? FactSource.EVIDENCE : FactSource.ASSUMPTION;
      case NO_BETTER_COPY ->
          shownOr(
              replacement.nodesNotGiven().filter(List::isEmpty).isPresent(),
              SalvageAction.CHECK_OTHER_COPIES);
      case NO_WANTED_RECORD_IS_LEFT_OUT ->
          shownOr(replacement.deletedLeftOut().isEmpty(), SalvageAction.DECIDE_ON_DELETED_SEGMENTS);
      case OLD_TOPIC_IS_SAVED -> ofOldTopic(replacement.partition().topic(), replacement.origin());
      default -> FactSource.ASSUMPTION;
    };
  }

  private FactSource ofExport(NeededFact fact, List<ExportedFile> files) {
    return switch (fact) {
      case NO_WANTED_RECORD_IS_LEFT_OUT ->
          shownOr(
              files.stream().allMatch(ExportedFile::isComplete),
              ExportAction.ACCEPT_REFUSED_RECORDS);
      case TOPIC_IS_NOT_INTERNAL ->
          files.stream().anyMatch(file -> file.topic().startsWith("__"))
              ? FactSource.ASSUMPTION
              : FactSource.EVIDENCE;
      default -> FactSource.ASSUMPTION;
    };
  }

  private FactSource ofOldTopic(String topic, Origin origin) {
    return origin.needsSaving()
        ? checkedBy(
            earlier.stream()
                .anyMatch(step ->
                    step instanceof RescueStep.SaveDeletedTopic save && save.topic().equals(topic)))
        : FactSource.EVIDENCE;
  }

  private FactSource shownOr(boolean isShown, Enum<?> check) {
    return isShown
        ? FactSource.EVIDENCE
        : checkedBy(
            earlier.stream().map(RescueStep::id).anyMatch(ActionType.id(check.name())::equals));
  }

  private static FactSource checkedBy(boolean hasCheck) {
    return hasCheck ? FactSource.CHECK : FactSource.ASSUMPTION;
  }
}
