package org.logdiff.cli;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import org.junit.jupiter.api.Test;
import org.logdiff.analysis.check.Checkup;

/** No package of the program depends on itself through others. */
class NoCirclesTest {
  @Test
  void packagesFormNoCircles() {
    slices()
        .matching("org.logdiff.(**)")
        .should()
        .beFreeOfCycles()
        // The library's reports hold facts of the assessment, which in turn reads the reports.
        .ignoreDependency(
            resideInAPackage("org.logdiff.analysis.report"),
            resideInAPackage("org.logdiff.analysis.diagnosis.assess"))
        // Checkup shares its package with the request and the report that the checks use.
        .ignoreDependency(nameStartingWith(Checkup.class.getName()), alwaysTrue())
        .check(ProgramClasses.ALL);
  }
}
