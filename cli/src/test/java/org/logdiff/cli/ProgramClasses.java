package org.logdiff.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The program's classes as ArchUnit sees them, read once for all tests. */
final class ProgramClasses {
  static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(
              "org.logdiff.format", "org.logdiff.analysis", "org.logdiff.live", "org.logdiff.cli");

  private ProgramClasses() {}
}
