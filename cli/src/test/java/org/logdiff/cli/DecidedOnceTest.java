package org.logdiff.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.samples.Effort;

/** A new kind of finding or type of control record cannot get an answer by default. */
@Tag(Effort.SLOW)
class DecidedOnceTest {
  @Test
  void onlyTheTwoTablesSwitchOnTheKindOfAFinding() {
    // A switch on an enum is compiled to a call of ordinal().
    noClasses()
        .that()
        .haveNameNotMatching(".*[.](KindTable|FindingActions)([$].*)?")
        .should()
        .callMethod(FindingKind.class, "ordinal")
        .check(ProgramClasses.ALL);
  }

  @Test
  void noClassKeepsItsOwnSetOfKinds() {
    assertEquals(
        List.of(),
        ProgramClasses.ALL.stream()
            .flatMap(type -> type.getFields().stream())
            .filter(field -> field.getRawType().isAssignableTo(Set.class))
            .filter(field ->
                field.getAllInvolvedRawTypes().stream()
                    .anyMatch(JavaClass.Predicates.equivalentTo(FindingKind.class)))
            .map(field -> field.getFullName())
            .toList());
  }

  @Test
  void onlyTheTypeOfAControlRecordSaysHowItEndsATransaction() {
    // ControlMessage knows the layout of each type, and DirectoryWriter writes markers.
    noClasses()
        .that()
        .haveNameNotMatching(".*[.](ControlRecord|ControlMessage|DirectoryWriter)([$].*)?")
        .should()
        .getField(ControlRecord.Type.class, "COMMIT")
        .orShould()
        .getField(ControlRecord.Type.class, "ABORT")
        .check(ProgramClasses.ALL);
  }

  @Test
  void onlyOnePackageOpensArchives() {
    noClasses()
        .that()
        .resideOutsideOfPackage("..input.unpack")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(".*(ArchiveInputStream|ZipInputStream|ZipFile|TarFile)")
        .check(ProgramClasses.ALL);
  }

  @Test
  void onlyThePartitionsStateBuildsTheControllersState() {
    noClasses()
        .that()
        .haveNameNotMatching(".*[.](Election|PartitionRoles)")
        .should()
        .callConstructorWhere(
            JavaAccess.Predicates.targetOwner(JavaClass.Predicates.equivalentTo(Election.class)))
        .check(ProgramClasses.ALL);
  }
}
