package org.logdiff.repair;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Lists every place that can drop a replica or write a record, and shows that logdiff reaches none.
 * The other tests show that the gate stops each of them.
 */
class OneGateTest {
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages(
              "org.logdiff.format",
              "org.logdiff.analysis",
              "org.logdiff.live",
              "org.logdiff.cli",
              "org.logdiff.repair");

  /**
   * reorder takes no replica away, and Readmission only a spare, and resume ends a batch that the
   * gate released.
   */
  @ParameterizedTest
  @CsvSource({
    "Admin.alterPartitionReassignments, KafkaCluster.cancelReassignments KafkaCluster.reassign",
    "Changes.cancelReassignments, Removal.cancel",
    "Cluster.reassign, Changes.reassign",
    "Changes.reassign, Leadership.reassign",
    "Leadership.reassign, Leadership.reorder Readmission.finish Reassignments.drop",
    "Reassignments.drop, Reassignments.rebuildBatch",
    "Reassignments.rebuildBatch, Reassignments.rebuild",
    "Starts.haveDirectoriesMoved, Starts.rebuildOnDisk",
    "RebuildGate.pass, ByHand.rebuild Reassignments.rebuild Starts.rebuildOnDisk",
    "KeyWriter.write, KeyWrites.writeRows",
    "KeyWrites.writeRows, Deletion.write KeyWrites.send",
    "KeyWrites.send, KeyWrites.write KeyWrites.writeBeforeDropping",
    "Deletion.passGate, Deletion.write",
    "KafkaConnection.exchange, CommitMarker.send KafkaWire.exchange",
    "GateResult.handOn, KeyGate.pass"
  })
  void onlyTheseMethodsDropOrWrite(String called, String callers) {
    assertEquals(
        callers,
        ALL.stream()
            .flatMap(type -> type.getMethodCallsFromSelf().stream())
            .filter(
                call -> called.equals(call.getTargetOwner().getSimpleName() + "." + call.getName()))
            .map(call -> call.getOriginOwner().getSimpleName() + "." + call.getOrigin().getName())
            .distinct()
            .sorted()
            .collect(Collectors.joining(" ")));
  }

  @Test
  void logdiffCannotReachTheRepairOrAClientThatWrites() {
    noClasses()
        .that()
        .resideOutsideOfPackage("org.logdiff.repair..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "org\\.logdiff\\.repair\\..*|org\\.apache\\.kafka\\.clients\\.(producer\\.\\w*Producer|admin\\.\\w*Admin(Client)?)")
        .check(ALL);
  }
}
