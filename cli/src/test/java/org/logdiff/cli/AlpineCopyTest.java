package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.logdiff.cli.WholeOutageTest.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** The manual's copy command for Alpine images. The trial "healthy" runs it on running brokers. */
@Tag(Effort.EXTERNAL)
class AlpineCopyTest {
  /** Its tar fails at the directory $FAILING, as it does if a file has shrunk. */
  private static final String POD =
      """
      kubectl() {
        busybox sh -c '
          tar() { [ "$4" != "./$FAILING" ] && busybox tar "$@"; }
          find() { busybox find "$@"; }
          sort() { busybox sort; }
          '"${!#}"
      }
      """;

  @TempDir Path folder;

  @BeforeEach
  void needsBusyBox() throws Exception {
    assumeTrue(bash("command -v busybox") == 0, "BusyBox is not installed");
  }

  private int bash(String script) throws Exception {
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    bash.environment()
        .put("SAMPLE", Samples.named("lost-tombstone").directory().toAbsolutePath().toString());
    return bash.start().waitFor();
  }

  private int copy(String pod, String failing) throws Exception {
    Matcher block =
        Pattern.compile("(?s)```sh\npod=kafka-0 \\S+\n(.*?)```")
            .matcher(Files.readString(Path.of("docs/03-evidence.md")));
    assertTrue(block.find());
    return bash(
        POD
            + "export pod=%s dir='\"$SAMPLE\"/$pod' FAILING=%s\n".formatted(pod, failing)
            + block.group(1));
  }

  @Test
  void theCopyIsCompleteAndShowsTheLoss() throws Exception {
    for (String pod : List.of("kafka1", "kafka2", "kafka3")) {
      assertEquals(0, copy(pod, ""));
      assertEquals(0, bash("diff -r -x '*.deleted' {\"$SAMPLE\",copies}/" + pod));
    }
    run(folder.resolve("copies")).assertIs(1, "Broker 2 is wrong");
  }

  @Test
  void aFailureInTheMiddleFailsTheLastLine() throws Exception {
    assertNotEquals(0, copy("kafka1", "foo-0"));
  }
}
