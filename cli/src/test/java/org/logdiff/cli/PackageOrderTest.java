package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.Progress;

/**
 * Each top-level package of {@code analysis} uses only the packages that come before it, and so
 * does each package of {@code compare}.
 */
class PackageOrderTest {
  private static final String ANALYSIS = "org.logdiff.analysis";

  /** The classes that are in the parent package itself. */
  private static final String ROOT = "the root";

  private static final List<String> ORDER =
      List.of(
          "bulk",
          "report",
          "fetched",
          "replica",
          "brokerlog",
          "witness",
          "config",
          "assess",
          "invariant",
          "transaction",
          "cleaner",
          "inspect",
          "plan",
          "repair",
          "check",
          "compare",
          ROOT,
          "examination",
          "readiness",
          "deletion",
          "usage",
          "rescue",
          "collect");

  private static final String COMPARE = ANALYSIS + ".compare";

  /** As the table in the {@code package-info.java} of {@code compare} has them. */
  private static final List<String> ORDER_IN_COMPARE =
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
  void theOrderInCompareHasEveryPackage() {
    assertEquals(
        new TreeSet<>(ORDER_IN_COMPARE),
        ProgramClasses.ALL.stream()
            .filter(type -> isIn(COMPARE, type))
            .map(type -> below(COMPARE, type))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void noStageOfTheComparisonUsesALaterOne() {
    assertEquals(Set.of(), usesOfLaterPackages(COMPARE, ORDER_IN_COMPARE));
  }

  @Test
  void theOrderHasEveryPackage() {
    assertEquals(
        new TreeSet<>(ORDER),
        ProgramClasses.ALL.stream()
            .filter(type -> isIn(ANALYSIS, type))
            .map(PackageOrderTest::top)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void noPackageUsesALaterOne() {
    assertEquals(Set.of(), usesOfLaterPackages(ANALYSIS, ORDER));
  }

  private static Set<String> usesOfLaterPackages(String parent, List<String> order) {
    return ProgramClasses.ALL.stream()
        .filter(type -> isIn(parent, type))
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(use -> isIn(parent, use.getTargetClass()) && !isRequiredByReleasedApi(use))
        .filter(
            use ->
                order.indexOf(below(parent, use.getTargetClass()))
                    > order.indexOf(below(parent, use.getOriginClass())))
        .map(use -> use.getOriginClass().getName() + " uses " + use.getTargetClass().getName())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Released classes cannot move. Those in {@code report} have methods that assess and plan, and
   * the released {@code Checkup} takes a {@code Progress}.
   */
  private static boolean isRequiredByReleasedApi(Dependency use) {
    return (top(use.getOriginClass()).equals("report")
            && Set.of("assess", "plan").contains(top(use.getTargetClass())))
        || use.getTargetClass().getName().startsWith(Progress.class.getName());
  }

  private static boolean isIn(String parent, JavaClass type) {
    return type.getPackageName().startsWith(parent);
  }

  private static String top(JavaClass type) {
    return below(ANALYSIS, type);
  }

  private static String below(String parent, JavaClass type) {
    String below = type.getPackageName().substring(parent.length());
    return below.isEmpty() ? ROOT : below.substring(1).replaceFirst("[.].*", "");
  }
}
