package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.advice.plan.RescueStep.ExportAction;
import org.logdiff.analysis.advice.plan.RescueStep.SalvageAction;
import org.logdiff.brokers.drill.DrilledSteps;

/**
 * A new step that changes something needs a drill, unless the manual says why none can be staged.
 */
class DrilledStepsTest {
  private static final Pattern LISTED = Pattern.compile("(?m)^\\| (`[^|]+) \\|");

  @Test
  void eachStepThatChangesSomethingIsInOnePartOfTheTable() {
    List<String> listed =
        Stream.of(DrilledSteps.drilled(), DrilledSteps.NEVER_RUN)
            .flatMap(part -> part.stream())
            .toList();
    Set<String> missing = changingSteps();
    missing.removeAll(Set.copyOf(listed));

    assertEquals(Set.of(), missing, "add a drill, and its row in DrilledSteps");
    assertEquals(List.copyOf(changingSteps()), listed.stream().sorted().toList());
  }

  @Test
  void theManualNamesTheStepsWithoutADrill() throws IOException {
    String page = Files.readString(Path.of("docs/internals/trials.md"));

    assertEquals(new TreeSet<>(DrilledSteps.NEVER_RUN), listedIn(page, "Never run"));
    String count =
        "Of the %d kinds of step that change something, %d are"
            .formatted(changingSteps().size(), DrilledSteps.drilled().size());
    assertTrue(page.contains(count), count);
  }

  /** The ids in the first column of a section's table. */
  private static Set<String> listedIn(String page, String heading) {
    String section = page.split("### " + heading + "\n", -1)[1].split("\n#", -1)[0];
    return LISTED
        .matcher(section)
        .results()
        .flatMap(row -> Stream.of(row.group(1).replace("`", "").split(", ", -1)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> changingSteps() {
    Stream<String> ofPlans =
        Stream.of(ActionType.class.getPermittedSubclasses())
            .flatMap(family -> Stream.of(family.getEnumConstants()))
            .map(ActionType.class::cast)
            .filter(type -> type.effect() != ActionType.Effect.NONE)
            .map(ActionType::id);
    Stream<RescueStep> ofRescues =
        Stream.<Stream<? extends RescueStep>>of(
                Stream.of(
                    new RescueStep.SaveDeletedTopic("foo", List.of(), List.of()),
                    new RescueStep.CreateTopic("foo", null, null)),
                Stream.of(ExportAction.values())
                    .map(action -> new RescueStep.OfExport(action, List.of(), null, List.of())),
                Stream.of(SalvageAction.values())
                    .map(action -> new RescueStep.OfSalvage(action, null, List.of())))
            .flatMap(steps -> steps);
    return Stream.concat(ofPlans, ofRescues.filter(RescueStep::changes).map(RescueStep::id))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
