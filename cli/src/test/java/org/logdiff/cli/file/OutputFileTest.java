package org.logdiff.cli.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.clean.CleanedDirectories;

class OutputFileTest {
  @TempDir Path folder;

  /** The JDK's own image is a read-only file system that every machine has. */
  @Test
  void aReadOnlyFileSystemIsNotCalledAMissingPermission() {
    Path file = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/orders.state");
    assertEquals(Optional.of("the file system is read-only"), OutputFile.whyNotWritable(file));
    assertEquals(Optional.empty(), OutputFile.whyNotWritable(folder.resolve("orders.state")));
  }

  @Test
  void nothingIsWrittenBelowEvidenceHoweverItIsReached() throws IOException {
    Path evidence = Files.createDirectories(folder.resolve("kafka1/foo-0"));
    Files.writeString(evidence.resolve("old.json"), "evidence");
    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
    Path linkToFolder = Files.createSymbolicLink(folder.resolve("link"), evidence);
    Path linkToFile =
        Files.createSymbolicLink(elsewhere.resolve("file.json"), evidence.resolve("old.json"));
    Path given = Files.createSymbolicLink(folder.resolve("alias"), folder.resolve("kafka1"));
    EvidenceGuard guard = EvidenceGuard.of(List.of(List.of(given, folder.resolve("missing"))));

    for (Path target :
        List.of(
            folder.resolve("kafka1/x.json"),
            evidence.resolve("x.json"),
            evidence.resolve("old.json"),
            elsewhere.resolve("../kafka1/x.json"),
            linkToFolder.resolve("x.json"),
            linkToFile)) {
      String objection = OutputFile.at(target.toString()).objection(guard);
      assertTrue(
          String.valueOf(objection).endsWith("which is being examined"), target + ": " + objection);
    }
    assertNull(OutputFile.at(elsewhere.resolve("x.json").toString()).objection(guard));
    assertNull(OutputFile.at(folder.resolve("kafka1.json").toString()).objection(guard));
  }

  @Test
  void theLogDirAroundAPartitionDirectoryIsEvidenceToo() throws IOException {
    Path partition = Files.createDirectories(folder.resolve("kafka1/foo-0"));
    List<List<Path>> directories = List.of(List.of(partition));
    OutputFile file = OutputFile.at(folder.resolve("kafka1/x.json").toString());
    assertNull(file.objection(EvidenceGuard.of(directories)));
    Files.createFile(folder.resolve("kafka1/cleaner-offset-checkpoint"));
    assertNotNull(file.objection(EvidenceGuard.of(directories)));
  }

  private String objectionTo(String place) {
    return OutputFile.at(folder.resolve(place).toString()).objection(EvidenceGuard.of(List.of()));
  }

  private void create(String file) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.createFile(folder.resolve(file));
  }

  /** What somebody else examines, or a broker works with. */
  @Test
  void whatLooksLikeABrokersIsLeftAloneThoughNobodyExaminesIt() throws IOException {
    create("other/kafka1/meta.properties");
    create("other/kafka1/notes/old.txt");
    create("bare/kafka1/foo-0/00000000000000000000.log");
    create("bare/kafka1/bar-12/00000000000000000007.log");
    create("home/foo-0/00000000000000000000.log");
    Files.createDirectory(folder.resolve("home/work"));
    for (String place :
        List.of(
            "other/kafka1/x.json",
            "other/kafka1/notes/x.json",
            "bare/kafka1/x.json",
            "bare/kafka1/foo-0/x.json",
            "home/foo-0/x.json")) {
      String objection = objectionTo(place);
      assertTrue(
          String.valueOf(objection).endsWith("which looks like a broker's log dir"),
          place + ": " + objection);
    }
    for (String place : List.of("other/x.json", "bare/x.json", "home/x.json", "home/work/x.json")) {
      assertNull(objectionTo(place));
    }
  }

  /** As when one partition after the other is cleaned into directories side by side. */
  @Test
  void aCleanedPartitionMayLieBesideOthersButNotInALogDir() throws IOException {
    create("cleaned/foo-0/00000000000000000000.log");
    create("kafka1/cleaner-offset-checkpoint");
    EvidenceGuard guard = EvidenceGuard.of(List.of());
    for (String place : List.of("cleaned/foo-1", "kafka1/foo-1", "cleaned/foo-0/again")) {
      String objection =
          new CleanedDirectories(Optional.of(folder.resolve(place).toString())).objection(guard);
      assertEquals(place.equals("cleaned/foo-1"), objection == null, place + ": " + objection);
    }
  }

  @Test
  void aFailureLeavesTheOldFileAndNoOther() throws IOException {
    Path file = folder.resolve("x.json");
    Files.writeString(file, "old");
    assertThrows(
        IOException.class,
        () ->
            OutputFile.at(file.toString())
                .write(out -> {
                  out.write("half");
                  throw new IOException("No space left on device");
                }));
    assertEquals("old", Files.readString(file));
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(file), files.toList());
    }
  }

  @Test
  void aFileThatIsReplacedKeepsItsPermissions() throws IOException {
    Path file = Files.createFile(folder.resolve("records.jsonl"));
    for (String mode : List.of("rw-------", "rw-r-----", "rwxrwxr-x")) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      OutputFile.at(file.toString()).write(out -> out.write(mode), false);
      assertEquals(mode, Files.readString(file));
      assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
    OutputFile.at(file.toString()).write(out -> out.write("keys"));
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void oneFileIsRecognisedUnderAllItsNames() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
    OutputFile file = OutputFile.at(folder + "/same");
    for (String name : List.of(folder + "/./same", link + "/same", folder + "//same")) {
      assertTrue(file.isSameAs(OutputFile.at(name)), name);
    }
    assertFalse(file.isSameAs(OutputFile.at(folder + "/other")));
    assertFalse(OutputFile.at("/dev/null").isSameAs(OutputFile.at("/dev/null")));
  }

  @Test
  void aLinkIsWrittenThrough() throws IOException {
    Path file = Files.createFile(folder.resolve("real.json"));
    Path link = Files.createSymbolicLink(folder.resolve("link.json"), file);
    OutputFile.at(link.toString()).write(out -> out.write("new"));
    assertTrue(Files.isSymbolicLink(link));
    assertEquals("new", Files.readString(file));
  }

  /** A pipe without a name, which {@code >(...)} of a shell gives by a link that leads nowhere. */
  @Test
  void aPipeOfTheShellsMayBeWritten() throws Exception {
    Process reader = new ProcessBuilder("cat").start();
    try {
      Path pipe = Path.of("/proc/" + reader.pid() + "/fd/0");
      assumeTrue(Files.exists(pipe), "no /proc here");
      OutputFile file = OutputFile.at(pipe.toString());
      assertNull(file.objection(EvidenceGuard.of(List.of())));
      file.write(out -> out.write("through"));
      reader.getOutputStream().close();
      assertEquals("through", new String(reader.getInputStream().readAllBytes()));
    } finally {
      reader.destroyForcibly();
    }
  }

  @Test
  void devicesAreWrittenDirectly() throws IOException {
    OutputFile.at("/dev/null").write(out -> out.write("gone"));
    assertTrue(Files.exists(Path.of("/dev/null")));
  }
}
