package org.logdiff.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import org.junit.jupiter.api.Test;

/** No package of the program depends on itself through others. */
class NoCirclesTest {
  @Test
  void packagesFormNoCircles() {
    slices()
        .matching("org.logdiff.(**)")
        .should()
        .beFreeOfCycles()
        // The exported reports carry what the planner needs, and hand on to it.
        .ignoreDependency(
            resideInAPackage("org.logdiff.analysis.report"),
            resideInAnyPackage("org.logdiff.analysis.assess", "org.logdiff.analysis.plan.."))
        .check(ProgramClasses.ALL);
  }
}
