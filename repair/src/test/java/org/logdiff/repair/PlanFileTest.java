package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.compare.script.Script;
import org.logdiff.repair.run.PlanFile;
import org.logdiff.repair.run.Stop;
import org.logdiff.samples.Effort;

/**
 * The file that a person reads, and what the program says about one that is not as it was written.
 */
class PlanFileTest {
  private static final String SAMPLE = "samples/captured/lost-tombstone";

  @TempDir Path directory;

  private final ModelCluster cluster = new ModelCluster();
  private Host host;

  @BeforeEach
  void writeScripts() throws IOException {
    host = new Host(directory, cluster);
    Program.run(
        TestConsole.pipe().console,
        SAMPLE,
        "--partition=foo-0",
        "--plan-script=" + host.file("plan"),
        "--remedy-script=" + host.file("remedy"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "remedy"})
  void theScriptOfTheReadmesSampleIsShortAndPassesShellcheck(String name) throws Exception {
    assertTrue(Files.readAllLines(host.file(name)).size() < 150);
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v shellcheck").start().waitFor() == 0);
    Process check =
        new ProcessBuilder("shellcheck", host.file(name).toString())
            .redirectErrorStream(true)
            .start();
    assertEquals("", check.inputReader(UTF_8).readAllAsString());
  }

  @Test
  void theStepsAtTheTopAreThoseThatTheProgramDoes() throws IOException {
    List<String> top =
        found("(?m)^# +(\\d+[a-z]?)\\. (.{10})", Files.readString(host.file("plan")));
    assertEquals(
        top, found("(?m)^Step (\\d+[a-z]?): (.{10})", host.run("plan", "").ends(0).said()));
    assertTrue(top.size() > 5, top::toString);
    host.run("plan", "", "--help").ends(0, "--put-back-all", "BACKUP_DIR");
  }

  @Test
  void thePlanCarriesTheNumberOfPartitionsWithWhichATopicWasCreated() throws IOException {
    Path copy = directory.resolve("copy");
    FileUtils.copyDirectory(Path.of("samples/captured/not-compacted").toFile(), copy.toFile());
    Path segment = copy.resolve("kafka2/foo-0/00000000000000000000.log");
    byte[] damaged = Files.readAllBytes(segment);
    damaged[65] ^= 1;
    Files.write(segment, damaged);
    Program.run(TestConsole.pipe().console, copy.toString(), "--plan-script=" + host.file("other"));
    assertTrue(Files.readString(host.file("other")).contains("partitionsAtCreation: {foo: 2}"));
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(each -> each.group(1) + each.group(2))
        .toList();
  }

  @Test
  void theScriptStartsTheProgramThatLiesBesideLogdiff() throws Exception {
    String install =
        "mkdir real; printf '#!/bin/sh\\necho \"$@\"; exit 7' >real/logdiff-repair; : >real/logdiff; chmod +x real/*;"
            + " ln -s real/logdiff link; LOGDIFF=./link sh plan --execute 'a b'";
    Process shell =
        new ProcessBuilder("sh", "-c", install).directory(host.file("").toFile()).start();
    assertEquals("apply plan --execute a b\n", shell.inputReader(UTF_8).readAllAsString());
    assertEquals(7, shell.waitFor());
  }

  /** No shell can object to a prefix of the first line. */
  @ParameterizedTest
  @CsvSource({"plan, sh", "remedy, bash"})
  @Tag(Effort.SLOW)
  void aScriptThatIsCutAtAnyByteFails(String name, String shell) throws Exception {
    byte[] whole = Files.readAllBytes(host.file(name));
    String text = new String(whole, ISO_8859_1);
    int fields = text.indexOf(Script.BEGIN);
    Path cuts = Files.createDirectory(host.file("cuts"));
    for (int length = text.indexOf('\n') + 2; length < fields; length++) {
      Files.write(cuts.resolve("" + length), Arrays.copyOf(whole, length));
    }
    String runAll =
        "mkdir real; printf '#!/bin/sh\\nexit 7' >real/logdiff-repair; : >real/logdiff; chmod +x real/*;"
            + " for cut in cuts/*; do LOGDIFF=real/logdiff $0 $cut 2>/dev/null && echo $cut; done;"
            + " $0 cuts/600 2>&1; echo $?";
    Process all =
        new ProcessBuilder("sh", "-c", runAll, shell).directory(host.file("").toFile()).start();
    assertEquals(
        "Stopped: cuts/600 was cut short, so nothing is changed.\n1\n",
        all.inputReader(UTF_8).readAllAsString());

    // The shell hands the longer ones to the program. Without its last line break, all is there.
    for (int length = fields; length < whole.length - 1; length++) {
      Path work = Files.createDirectory(cuts.resolve("work" + length));
      Path cut = Files.write(work.resolve("cut"), Arrays.copyOf(whole, length));
      assertThrows(Stop.class, () -> PlanFile.read(cut.toString(), work), cut.toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "broker: 2 # broker: 1 # was edited",
        "(?s)- number: 2b.*?(?=- number: 2c) # '' # was edited",
        "(?s)rounds:.* # '' # was cut short",
        "(?m)^END-OF:PLAN$ # '' # was cut short",
        "(?s): <<.* # '' # is no script of this release"
      })
  void anEditedPlanIsRefusedBeforeTheClusterIsAsked(String pattern, String other, String reason)
      throws IOException {
    Files.writeString(
        host.file("plan"), Files.readString(host.file("plan")).replaceFirst(pattern, other));
    host.run("plan", "", "--execute", Host.SERVER).ends(1, reason);
    assertEquals(List.of(), cluster.calls);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost-abort-marker-tv2-killed", "lost-commit-marker-tv2-killed"})
  void aFetchWouldShowALostMarkerWhoseRecordsAreLeft(String sample) throws IOException {
    Program.run(
        TestConsole.pipe().console,
        "samples/captured/" + sample,
        "--partition=foo-0",
        "--plan-script=" + host.file("other"));
    assertTrue(Files.readString(host.file("other")).contains("showInFetch: true"));
  }

  @Test
  void aScriptOnStandardInputIsRefused() {
    host.run("bash", "", Host.SERVER).ends(1, "The script must be a file");
  }

  @Test
  void aCommentAndTheLineEndsMayChange() throws IOException {
    Files.writeString(
        host.file("plan"),
        Files.readString(host.file("plan"))
            .replaceFirst("\n", "\n# Reviewed für 17\n")
            .replace("\n", "\r\n"));
    host.run("plan", "").ends(0, "No cluster was asked");
  }

  @Test
  void aFieldOfAnotherReleaseIsRefused() throws IOException {
    host.replan("plan", "rounds:", "later: 1\nrounds:");
    host.run("plan", "", "--execute", Host.SERVER)
        .ends(1, "another release of logdiff", "same STATE_DIR");
  }

  @ParameterizedTest
  @CsvSource({
    "--execute, need HOST:PORT",
    "--force host:1, Unknown option",
    "--throttle 5MB host:1, as in 50M",
    "--restore --put-back-all host:1, Give it alone",
    "--put-back a --put-back b host:1, one key at a time",
    "--only foo host:1, --only goes with",
    "host:1 a b, Give only HOST:PORT"
  })
  void argumentsThatDoNotFitEndWithStatus2(String arguments, String reason) {
    host.run("plan", "", arguments.split(" ")).ends(2, reason, "usage");
    assertEquals(List.of(), cluster.calls);
  }

  @Test
  void anotherClusterAndAMissingFileOfPropertiesAreNamed() {
    host.run("plan", "", "--execute", Host.SERVER).ends(1, "is of cluster " + ModelCluster.ID);
    host.run("remedy", "", Host.SERVER).ends(1, "is of cluster " + ModelCluster.ID);
    host.run("plan", "", "--execute", Host.SERVER, "absent.properties")
        .ends(1, "cannot read absent.properties");
    host.run("plan", "", "127.0.0.1").ends(1, "lacks a port");
    assertEquals(List.of(), cluster.changes);
    assertFalse(Files.exists(host.file(".local")));
  }
}
