package org.logdiff.cli;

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
        .check(
            new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.logdiff.format", "org.logdiff.analysis", "org.logdiff.cli"));
  }
}
