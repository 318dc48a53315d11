package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.core.CheckContext;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.disk.EvidenceView;

/** What seems wrong only while a broker writes is not told. */
class RepeatedCheckupTest {
  private static final CheckContext CONTEXT =
      new CheckContext("kafka1", Optional.of(1), "foo-0", null, null, Set.of());

  @TempDir Path directory;
  private final List<String> failures = new ArrayList<>();
  private int looks;

  @BeforeEach
  void beginLog() throws IOException {
    Files.createFile(log());
  }

  private Path log() {
    return directory.resolve("00000000000000000000.log");
  }

  @Test
  void looksOnceWhereNothingIsFound() throws IOException {
    assertEquals(List.of(), check(true));
    assertEquals(1, looks);
  }

  @Test
  void looksOnceWhereNobodyWrites() throws IOException {
    assertEquals(List.of(5L), check(false, 5));
    assertEquals(1, looks);
  }

  @Test
  void dropsWhatIsNotFoundAgain() throws IOException {
    assertEquals(List.of(), check(true, 5));
    assertEquals(2, looks);
  }

  @Test
  void keepsWhatIsFoundAgain() throws IOException {
    assertEquals(List.of(5L), check(true, 5, 5));
    assertEquals(2, looks);
  }

  @Test
  void saysSoIfEachLookFindsSomethingElse() throws IOException {
    CheckedPartition checked = run(true, 5, 6, 7);
    assertEquals(List.of(), offsets(checked));
    assertEquals(1, checked.notExamined().stream().filter(NotExamined::leavesVerdictOpen).count());
    assertEquals(3, looks);
  }

  @Test
  void looksAgainIfAFileHasGone() throws IOException {
    CheckedPartition checked =
        new RepeatedCheckup(EvidenceView.shared(), directory)
            .run(
                complaints -> {
                  if (looks++ == 0) {
                    write();
                    throw new NoSuchFileException("00000000000000000000.index");
                  }
                  return found();
                },
                failures);
    assertEquals(List.of(), offsets(checked));
    assertThrows(
        NoSuchFileException.class,
        () ->
            new RepeatedCheckup(EvidenceView.shared(), directory)
                .run(
                    complaints -> {
                      throw new NoSuchFileException("nobody writes");
                    },
                    failures));
  }

  private List<Long> check(boolean isWritten, long... found) throws IOException {
    return offsets(run(isWritten, found));
  }

  /** Each look finds one thing, at the offsets given, and then nothing. */
  private CheckedPartition run(boolean isWritten, long... found) throws IOException {
    return new RepeatedCheckup(EvidenceView.shared(), directory)
        .run(
            complaints -> {
              if (isWritten) {
                write();
              }
              looks++;
              return looks <= found.length ? found(found[looks - 1]) : found();
            },
            failures);
  }

  private void write() throws IOException {
    Files.write(log(), new byte[] {1}, StandardOpenOption.APPEND);
  }

  private static CheckedPartition found(long... offsets) {
    List<Finding> findings = new ArrayList<>();
    for (long offset : offsets) {
      findings.add(
          new FindingDraft(CONTEXT, FindingKind.OFFSET_OUT_OF_ORDER, "found")
              .at(offset)
              .toFinding());
    }
    ReplicaSummary replica =
        new ReplicaSummary(
            "kafka1", Path.of("foo-0"), 1, 0L, 9L, null, 9L, null, 1, 1L, 0L, null, null);
    return new CheckedPartition("foo-0", null, replica, findings, 0, List.of(), Placement.UNKNOWN);
  }

  private static List<Long> offsets(CheckedPartition checked) {
    return checked.findings().stream().map(Finding::offset).toList();
  }
}
