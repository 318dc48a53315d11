package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each layer of {@code analysis} uses only the layers below it, and each stage of the comparison
 * uses only the stages before it.
 */
class LayersTest {
  private static final String ANALYSIS = "org.logdiff.analysis";
  private static final String COMPARE = ANALYSIS + ".diagnosis.compare";

  /** The classes that are in the parent package itself. */
  private static final String ROOT = "the root";

  private static final List<String> LAYERS = List.of("evidence", "diagnosis", "advice", "command");

  /** The packages that library.md promises cannot have the name of their layer. */
  private static final Map<String, String> LAYER_OF_LIBRARY_PACKAGE =
      Map.of(
          ROOT,
          "command",
          "report",
          "diagnosis",
          "check",
          "diagnosis",
          "inspect",
          "diagnosis",
          "transaction",
          "diagnosis");

  /** The types of those packages that belong to another layer than the rest of their package. */
  private static final Map<String, String> LAYER_OF_LIBRARY_TYPE =
      Map.ofEntries(
          Map.entry("Progress", "diagnosis"),
          Map.entry("check.Checkup", "command"),
          Map.entry("report.BeyondStable", "evidence"),
          Map.entry("report.Confidence", "evidence"),
          Map.entry("report.Coverage", "evidence"),
          Map.entry("report.Exhibit", "evidence"),
          Map.entry("report.ExhibitContent", "evidence"),
          Map.entry("report.GroupJoin", "evidence"),
          Map.entry("report.NotExamined", "evidence"),
          Map.entry("report.OffsetRange", "evidence"),
          Map.entry("report.ReplicaSummary", "evidence"));

  /** As the table in the {@code package-info.java} of {@code compare} has them. */
  private static final List<String> STAGES =
      List.of(
          "outline",
          "scan",
          "logged",
          "evidence",
          "cluster",
          "served",
          "diagnosis",
          "finding",
          ROOT,
          "coverage",
          "reader",
          "impact",
          "risk",
          "job");

  @Test
  void noLayerUsesAHigherOne() {
    assertEquals(Set.of(), usesOfLaterParts(ANALYSIS, LAYERS, LayersTest::layer));
  }

  @Test
  void noStageOfTheComparisonUsesALaterOne() {
    assertEquals(Set.of(), usesOfLaterParts(COMPARE, STAGES, type -> below(COMPARE, type)));
  }

  private static Set<String> usesOfLaterParts(
      String parent, List<String> order, Function<JavaClass, String> part) {
    assertEquals(Set.copyOf(order), classesIn(parent).map(part).collect(Collectors.toSet()));
    return classesIn(parent)
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(use -> use.getTargetClass().getPackageName().startsWith(parent))
        .filter(use ->
            order.indexOf(part.apply(use.getTargetClass().getBaseComponentType()))
                > order.indexOf(part.apply(use.getOriginClass())))
        .map(use -> use.getOriginClass().getName() + " uses " + use.getTargetClass().getName())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<JavaClass> classesIn(String parent) {
    return ProgramClasses.ALL.stream().filter(type -> type.getPackageName().startsWith(parent));
  }

  private static String layer(JavaClass type) {
    String topLevel = type.getName().substring(ANALYSIS.length() + 1).replaceFirst("[$].*", "");
    String top = below(ANALYSIS, type);
    return LAYER_OF_LIBRARY_TYPE.getOrDefault(
        topLevel, LAYER_OF_LIBRARY_PACKAGE.getOrDefault(top, top));
  }

  private static String below(String parent, JavaClass type) {
    String below = type.getPackageName().substring(parent.length());
    return below.isEmpty() ? ROOT : below.substring(1).replaceFirst("[.].*", "");
  }
}
