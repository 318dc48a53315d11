package org.logdiff.analysis.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is missing, and what is there and not shown, is said. */
class PartitionNotesTest {
  @TempDir Path scratch;

  private List<String> notes(boolean showsAllFiles, String... files) throws IOException {
    Path partition = Files.createDirectories(scratch.resolve("foo-0"));
    for (String file : files) {
      Files.createFile(partition.resolve(file));
    }
    Collected collected = new Collected();
    Inspection.run(
        new InspectionRequest(
            List.of(partition.toString()),
            Selection.ALL,
            Detail.BATCHES_AND_RECORDS,
            Optional.empty(),
            true,
            showsAllFiles,
            false,
            false,
            Optional.empty(),
            false),
        collected);
    assertEquals(List.of(), collected.failures);
    return collected.all(Item.Note.class).stream().map(Item.Note::text).toList();
  }

  @Test
  void ofAWholePartitionThereAreNone() throws IOException {
    assertEquals(
        List.of(),
        notes(
            false,
            "00000000000000000000.log",
            "00000000000000000000.index",
            "00000000000000000000.timeindex",
            "00000000000000000007.snapshot"));
  }

  @Test
  void indexesWithoutTheirLog() throws IOException {
    String[] files = {
      "00000000000000000000.log",
      "00000000000000000005.index",
      "00000000000000000005.timeindex",
      "00000000000000000009.txnindex"
    };
    List<String> expected =
        List.of(
            "the .log file of the segment at offset 5 is missing: there are only its .index, .timeindex",
            "the .log file of the segment at offset 9 is missing: there is only its .txnindex");
    assertEquals(expected, notes(false, files));
    assertEquals(expected, notes(true));
  }

  @Test
  void leftoversThatAreNotShown() throws IOException {
    String[] files = {
      "00000000000000000000.log",
      "00000000000000000000.log.deleted",
      "00000000000000000000.index.deleted",
      "00000000000000000003.timeindex.deleted",
      "00000000000000000000.log.swap",
      "00000000000000000004.log.cleaned",
      "00000000000000000004-0000000001.checkpoint"
    };
    assertEquals(
        List.of("not shown without --all-files: 1 .cleaned, 2 .deleted, 1 .swap, 1 .checkpoint"),
        notes(false, files));
    assertEquals(List.of(), notes(true));
  }
}
