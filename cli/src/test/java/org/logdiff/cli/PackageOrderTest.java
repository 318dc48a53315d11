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

/** Each top-level package of {@code analysis} uses only the packages that come before it. */
class PackageOrderTest {
  private static final String ANALYSIS = "org.logdiff.analysis";

  /** The entry points, which are in the package {@code org.logdiff.analysis} itself. */
  private static final String ROOT = "the root";

  private static final List<String> ORDER =
      List.of(
          "report",
          "fetched",
          "replica",
          "witness",
          "config",
          "assess",
          "transaction",
          "cleaner",
          "inspect",
          "plan",
          "check",
          "compare",
          ROOT,
          "usage",
          "rescue",
          "collect");

  @Test
  void theOrderHasEveryPackage() {
    assertEquals(
        new TreeSet<>(ORDER),
        ProgramClasses.ALL.stream()
            .filter(PackageOrderTest::isOfAnalysis)
            .map(PackageOrderTest::top)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void noPackageUsesALaterOne() {
    Set<String> wrong =
        ProgramClasses.ALL.stream()
            .filter(PackageOrderTest::isOfAnalysis)
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> isOfAnalysis(use.getTargetClass()) && !isRequiredByReleasedApi(use))
            .filter(
                use ->
                    ORDER.indexOf(top(use.getTargetClass()))
                        > ORDER.indexOf(top(use.getOriginClass())))
            .map(use -> use.getOriginClass().getName() + " uses " + use.getTargetClass().getName())
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(Set.of(), wrong);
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

  private static boolean isOfAnalysis(JavaClass type) {
    return type.getPackageName().startsWith(ANALYSIS);
  }

  private static String top(JavaClass type) {
    String below = type.getPackageName().substring(ANALYSIS.length());
    return below.isEmpty() ? ROOT : below.substring(1).replaceFirst("[.].*", "");
  }
}
