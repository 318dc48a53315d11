package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.StatedBrokers;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * A real cleaner has replaced a segment, and a copy has each of its files from before or after that
 * pass. No such copy proves a fault, unless the broker was down.
 */
class ReplacedSegmentLawTest {
  private static final String SEGMENT = "foo-0/00000000000000000000.";
  private static final List<String> SUFFIXES = List.of("log", "timeindex", "index", "txnindex");
  private static final int NEW_LOG = 1;
  private static final int NEW_TIME_INDEX = 2;

  @ParameterizedTest
  @CsvSource({"tv0, first", "tv0, second", "tv2, first", "tv2, second"})
  @Tag(Effort.SLOW)
  void onlyABrokerThatWasDownIsBlamedForIndexesOfAnotherPass(
      String protocol, String pass, @TempDir Path temporary) throws IOException {
    Path before = stage(protocol, pass + "-pass-before");
    Path after = stage(protocol, pass + "-pass-after");
    int doubted = 0;
    for (int newFiles = 0; newFiles < (1 << SUFFIXES.size()); newFiles++) {
      Path copy = mixed(before, after, newFiles, temporary.resolve("copy" + newFiles));
      List<Finding> ofCrashed = aboutIndexes(check(copy, Optional.of(false)));
      assertEquals(FindingCertainty.PROVEN, FindingCertainty.of(ofCrashed));
      for (Optional<Boolean> wasRunning : List.of(Optional.of(true), Optional.<Boolean>empty())) {
        Result<CheckReport> result = check(copy, wasRunning);
        List<Finding> findings = aboutIndexes(result);
        if ((newFiles & (NEW_LOG | NEW_TIME_INDEX)) == NEW_TIME_INDEX) {
          assertFalse(ofCrashed.isEmpty());
          assertEquals(List.of(), findings);
          assertEquals(
              List.of(wasRunning.isEmpty()),
              result.report().partitions().get(0).notExamined().stream()
                  .filter(note -> note.what().equals("the indexes of the segment at 0"))
                  .map(NotExamined::leavesVerdictOpen)
                  .toList());
          continue;
        }
        assertEquals(kinds(ofCrashed), kinds(findings), "a real fault can look the same");
        for (Finding finding : findings) {
          doubted++;
          assertEquals(FindingCertainty.PROBABLE, finding.certainty(), finding.summary());
          assertEquals(ClusterAction.COPY_AGAIN, result.plan().actions().get(0).type());
        }
      }
    }
    assertTrue(doubted > 0);
  }

  /** A copy in the order of the names finds that the later segments have been merged away. */
  @ParameterizedTest
  @CsvSource({"tv0, first", "tv0, second", "tv2, first", "tv2, second"})
  void anOldLogAmongNewFilesIsCopiedAgainBeforeAnyChange(
      String protocol, String pass, @TempDir Path temporary) throws IOException {
    Path before = stage(protocol, pass + "-pass-before");
    Path after = stage(protocol, pass + "-pass-after");
    Path copy = mixed(before, after, (1 << SUFFIXES.size()) - 1, temporary);
    replace(copy, before, SEGMENT + "index");
    replace(copy, before, SEGMENT + "log");

    Result<CheckReport> result = check(copy, Optional.of(true));
    List<Finding> findings = result.report().partitions().get(0).findings();
    assertTrue(kinds(findings).contains(FindingKind.DAMAGED_BATCH), findings::toString);
    findings.forEach(each -> assertNotEquals(Severity.ERROR, each.severity(), each.summary()));
    assertTrue(
        result.report().partitions().get(0).notExamined().stream()
            .anyMatch(NotExamined::leavesVerdictOpen));
    assertEquals(ClusterAction.COPY_AGAIN, result.plan().actions().get(0).type());
  }

  /** The segments that tar had listed are gone, and the active one is newer than that listing. */
  @ParameterizedTest
  @CsvSource({"tv0, first", "tv0, second", "tv2, first", "tv2, second"})
  @Tag(Effort.SLOW)
  void aReplacedSegmentCanBeTheLastOneOfTheCopy(
      String protocol, String pass, @TempDir Path temporary) throws IOException {
    Path before = stage(protocol, pass + "-pass-before");
    Path after = stage(protocol, pass + "-pass-after");
    int doubted = 0;
    for (int newFiles = 0; newFiles < (1 << SUFFIXES.size()); newFiles++) {
      Path copy = mixed(before, after, newFiles, temporary.resolve("copy" + newFiles));
      try (Stream<Path> files = Files.list(copy.resolve("foo-0"))) {
        for (Path file : files.toList()) {
          if (file.getFileName().toString().matches("0+[1-9]\\d*\\..*")) {
            Files.delete(file);
          }
        }
      }
      for (Finding finding : aboutIndexes(check(copy, Optional.of(true)))) {
        doubted++;
        assertEquals(FindingCertainty.PROBABLE, finding.certainty(), finding.summary());
      }
    }
    assertTrue(doubted > 0);
  }

  private static Path stage(String protocol, String name) {
    return Samples.named("cleaned-between-captures-" + protocol)
        .directory()
        .resolve("stages/" + name + "/kafka2");
  }

  /**
   * @param newFiles a bit for each of {@link #SUFFIXES}
   */
  private static Path mixed(Path before, Path after, int newFiles, Path to) throws IOException {
    Files.createDirectories(to.resolve("foo-0"));
    Path base = (newFiles & NEW_LOG) == 0 ? before : after;
    try (Stream<Path> all = Files.walk(base)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        Files.copy(file, to.resolve(base.relativize(file)));
      }
    }
    for (int bit = 0; bit < SUFFIXES.size(); bit++) {
      String file = SEGMENT + SUFFIXES.get(bit);
      replace(to, (newFiles & (1 << bit)) == 0 ? before : after, file);
    }
    Files.delete(to.resolve(CleanShutdownMarker.FILE_NAME));
    // The manual's commands copy this checkpoint last.
    replace(to, after, OffsetCheckpoint.Kind.CLEANER.fileName());
    // A checkpoint that was just written would count as a sign that logdiff reads in place.
    Files.setLastModifiedTime(
        to.resolve(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()), FileTime.fromMillis(0));
    return to;
  }

  private static void replace(Path copy, Path source, String file) throws IOException {
    Files.deleteIfExists(copy.resolve(file));
    if (Files.exists(source.resolve(file))) {
      Files.copy(source.resolve(file), copy.resolve(file));
    }
  }

  private static Result<CheckReport> check(Path logDir, Optional<Boolean> wasRunning) {
    CheckRequest request =
        new CheckRequest(
            List.of(List.of(logDir)),
            List.of(),
            List.of(),
            CheckLevel.NORMAL,
            GivenConfig.NONE,
            1,
            false);
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      StatedBrokers.of(view).set(wasRunning);
      return Checkup.result(view, request, BrokerNames.STORED, Progress.NONE);
    }
  }

  private static List<Finding> aboutIndexes(Result<CheckReport> result) {
    return result.report().partitions().get(0).findings().stream()
        .filter(finding -> finding.kind().id().contains("index"))
        .toList();
  }

  private static List<FindingKind> kinds(List<Finding> findings) {
    return findings.stream().map(Finding::kind).toList();
  }
}
