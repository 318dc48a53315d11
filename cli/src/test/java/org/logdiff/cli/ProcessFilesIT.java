package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** What only a process of its own shows: redirections, SIGKILL, and native libraries. */
@Timeout(600)
@Tag(Effort.SLOW)
class ProcessFilesIT {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Path HEALTHY = Samples.named("healthy").directory();

  @TempDir Path folder;

  private record Outcome(int status, String said) {}

  /** Begins a file and a directory, says so, and waits until its input ends. */
  static final class SlowWriter {
    public static void main(String[] arguments) throws IOException {
      Path folder = Path.of(arguments[0]);
      Files.writeString(TemporaryFiles.directory(folder).resolve("segment"), "a record's value");
      OutputFile.at(folder.resolve("records").toString())
          .write(out -> {
            out.write("a record's value");
            out.flush();
            System.out.println();
            System.in.readAllBytes();
          });
    }
  }

  @Test
  void aFileThatTheShellHasOpenedIsAppendedTo() throws Exception {
    TestConsole plain = TestConsole.pipe();
    Program.run(plain.console, "export", HEALTHY + "/kafka1/foo-0");
    for (String redirection :
        List.of("--out /dev/stdout >>log", "--out log >>log", "--out /dev/fd/7 7>>log")) {
      Files.writeString(folder.resolve("log"), "earlier\n");
      Outcome outcome = shell("logdiff export \"$HEALTHY\"/kafka1/foo-0 " + redirection);
      assertEquals(0, outcome.status(), outcome.said());
      assertEquals("earlier\n" + plain.out(), Files.readString(folder.resolve("log")), redirection);
    }
  }

  @Test
  void aDescriptorThatIsOpenForReadingIsNotWritten() throws Exception {
    Files.writeString(folder.resolve("input"), "input");
    Outcome outcome = shell("logdiff export \"$HEALTHY\"/kafka1/foo-0 --out /dev/fd/7 7<input");
    assertEquals(2, outcome.status(), outcome.said());
    assertEquals("input", Files.readString(folder.resolve("input")));
  }

  @Test
  void twoOutputsCannotGoToOneFile() throws IOException {
    String partition = HEALTHY + "/kafka1/foo-0";
    String one = folder + "/same";
    String other = folder + "/./same";
    for (List<String> arguments :
        List.of(
            List.of("export", partition, "--out", one, "--json", other),
            List.of("salvage", partition, "--out", one, "--json", other),
            List.of("usage", partition, "--report", one, "--metrics", other))) {
      TestConsole test = TestConsole.pipe();
      assertEquals(2, Program.run(test.console, arguments.toArray(String[]::new)));
      assertTrue(test.err().contains("will not write both"), test.err());
    }
  }

  @Test
  void theNextRunRemovesTheTemporaryFilesOfAKilledRunOnly() throws Exception {
    Process writer =
        new ProcessBuilder(JAVA, "-cp", CLASS_PATH, SlowWriter.class.getName(), folder.toString())
            .start();
    try {
      assertEquals('\n', writer.getInputStream().read());
      List<String> begun = names();
      TemporaryFiles.removeAbandoned(folder);
      assertEquals(begun, names());
      assertEquals(2, begun.stream().filter(name -> name.endsWith(".tmp")).count());
    } finally {
      writer.toHandle().destroyForcibly();
      writer.waitFor();
    }
    Files.createFile(folder.resolve("logdiff-notes.tmp"));
    assertEquals(5, names().size());
    OutputFile.at(folder.resolve("next").toString()).write(out -> out.write("next"));
    assertEquals(List.of("logdiff-notes.tmp", "next"), names());
  }

  /** The libraries are unpacked to the folder for temporary files, which here is a file. */
  @Test
  void aNativeLibraryThatCannotBeLoadedGetsTheWayOut() throws Exception {
    Files.createFile(folder.resolve("file"));
    Path formats = Samples.named("healthy-message-formats").directory().resolve("kafka1");
    for (String command :
        List.of("check --deep -t '*snappy*' '" + formats + "'", "collect \"$HEALTHY\"/kafka1")) {
      Outcome outcome = shell("OPTIONS=-Djava.io.tmpdir=file logdiff " + command + " >out");
      assertEquals(2, outcome.status(), outcome.said());
      assertTrue(
          outcome.said().matches("(?s).*logdiff: the native library for [^\n]*TMPDIR[^\n]*\n"),
          outcome.said());
    }
  }

  @Test
  void theLauncherMayBeStartedWithSh() throws Exception {
    Path launcher = Files.createDirectory(folder.resolve("bin")).resolve("logdiff");
    Files.copy(Path.of("bin/logdiff"), launcher);
    assertTrue(shell("sh bin/logdiff").said().endsWith("unpack the distribution again.\n"));
    assertTrue(
        shell("bash --posix bin/logdiff").said().endsWith("unpack the distribution again.\n"));
    assertFalse(Files.readString(launcher).contains("BytecodeVerification"));
  }

  private Outcome shell(String command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash",
                "-c",
                "logdiff() { \"$JAVA\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC $OPTIONS "
                    + Main.class.getName()
                    + " \"$@\"; }; "
                    + command)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    builder.environment().put("JAVA", JAVA);
    builder.environment().put("CLASSPATH", CLASS_PATH);
    builder.environment().put("HEALTHY", HEALTHY.toString());
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), said);
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
