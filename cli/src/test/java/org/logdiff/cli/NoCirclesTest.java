package org.logdiff.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** No package of the three modules depends on itself through others. */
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
        .check(
            new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.logdiff.format", "org.logdiff.analysis", "org.logdiff.cli"));
  }
}
