package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** The report and the remedy script as a user asks for them. */
class PageOptionsTest {
  @TempDir Path folder;
  private Path report;
  private Path script;

  @BeforeEach
  void names() {
    report = folder.resolve("report.html");
    script = folder.resolve("remedy.sh");
  }

  @Test
  void bothAreWrittenBesideTheText() throws IOException {
    TestConsole test = compare(1, "lost-tombstone", "--report", report, "--remedy-script", script);
    assertTrue(test.out().contains("error: lost-tombstone"), test.out());
    String page = PageSource.read(report);
    assertTrue(page.startsWith("<!DOCTYPE html>"));
    assertTrue(page.contains("<h1>foo-0: INCONSISTENT. "));
    assertTrue(page.contains("<figure>"));
    assertFalse(page.contains("user-17"), "a key that was not asked for");
    assertTrue(Files.readString(script).contains("\tuser-17\tdelete\n"));
    assertEquals(
        PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(script));
  }

  /** The repair program writes the next round's script into a directory that it then deletes. */
  @Test
  void onlyAUsersOwnRunSaysHowToRunTheScript() {
    String hint = "Then carry out the plan: bash " + script + " --execute";
    assertTrue(compare(1, "lost-tombstone", "--plan-script", script).err().contains(hint));

    TestConsole outer = new TestConsole();
    Path brokers = Samples.named("lost-tombstone").broker("kafka1").getParent();
    assertEquals(
        1,
        Program.run(
            outer.console.within(results -> results, outer.console.interruption()),
            new String[] {brokers.toString(), "-p", "foo-0", "--plan-script", script.toString()}));
    assertFalse(outer.err().contains(hint), outer.err());
  }

  @Test
  void keysAndValuesIfTheyAreAskedFor() throws IOException {
    compare(1, "lost-tombstone", "--report", report, "--show-keys", "--show-values");
    String page = PageSource.read(report);
    assertTrue(page.contains("&quot;user-17&quot; (7 bytes)"));
    assertFalse(page.contains("The header alone"));
  }

  @Test
  void aRedactedPageTellsNoTopicAndNoHashThatCanBeGuessed() throws IOException {
    Path salt = Files.writeString(folder.resolve("salt"), "a secret of this test");
    compare(1, "lost-abort-marker-tv2-killed", "--report", report, "--manifest");
    String open = PageSource.read(report);
    compare(
        1,
        "lost-abort-marker-tv2-killed",
        "--report",
        report,
        "--manifest",
        "--redact",
        salt,
        "--redact-topics");
    String redacted = PageSource.read(report);
    assertTrue(open.matches("(?s).*\\bfoo\\b.*"));
    assertFalse(redacted.matches("(?s).*\\bfoo\\b.*"));
    List<String> hashes =
        Pattern.compile("<code>([0-9a-f]{64})</code>|crc</dt><dd>(0x[0-9a-f]{8})")
            .matcher(open)
            .results()
            .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
            .toList();
    assertTrue(hashes.size() > 20, hashes.size() + " hashes");
    hashes.forEach(hash -> assertFalse(redacted.contains(hash), hash));
  }

  @Test
  void whatIsKnownIsCountedAndNotTold() throws IOException {
    compare(1, "lost-tombstone", "--report", report);
    String page = PageSource.read(report);
    String fingerprint =
        page.replaceAll("(?s).*<dt>fingerprint</dt><dd>([0-9a-f]{24})</dd>.*", "$1");
    Path known = Files.writeString(folder.resolve("known"), fingerprint + "\n");
    compare(0, "lost-tombstone", "--report", report, "--remedy-script", script, "--known", known);
    page = PageSource.read(report);
    assertTrue(page.contains("1 known finding is not shown."));
    assertTrue(page.contains("No findings except 1 known one."));
    assertFalse(page.contains("<article"));
    assertFalse(Files.readString(script).contains("user-17"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--report", "--remedy-script", "--plan-script", "--disputed-keys"})
  void neverBelowADataDirectory(String option) throws IOException {
    Sample sample = Samples.named("lost-tombstone").copyTo(folder.resolve("copy"));
    Path inside = sample.broker("kafka1").resolve("foo-0").resolve("new");
    TestConsole test = new TestConsole();
    List<String> arguments = new ArrayList<>();
    sample.brokers().forEach(broker -> arguments.add(broker.toString()));
    arguments.addAll(List.of("--partition", "foo-0", option, inside.toString()));
    assertEquals(2, Program.run(test.console, arguments.toArray(String[]::new)));
    assertTrue(test.err().contains("which is being examined"), test.err());
    assertEquals("", test.out());
    assertFalse(Files.exists(inside));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--report", "--remedy-script", "--plan-script", "--disputed-keys"})
  void aPlaceThatIsNotThereIsSaidBeforeAnyWork(String option) {
    TestConsole test = compare(2, "healthy", option, folder.resolve("missing/file"));
    assertTrue(test.err().startsWith("logdiff: cannot write "), test.err());
    assertEquals("", test.out());
  }

  @Test
  void notBothIntoOneFile() {
    TestConsole test = compare(2, "healthy", "--report", report, "--remedy-script", report);
    assertTrue(test.err().contains("will not write both"), test.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--report", "--remedy-script", "--plan-script", "--disputed-keys"})
  void nothingOverTheJson(String option) {
    TestConsole test = compare(2, "healthy", "--json", report, option, report);
    assertTrue(test.err().contains("will not write both --json and " + option), test.err());
    assertFalse(Files.exists(report));
  }

  @Test
  void aScriptWithKeysIsNoRedaction() throws IOException {
    Path salt = Files.writeString(folder.resolve("salt"), "a secret of this test");
    TestConsole test = compare(2, "healthy", "--redact", salt, "--remedy-script", script);
    assertTrue(test.err().startsWith("logdiff: --remedy-script needs the real names and keys"));
  }

  private TestConsole compare(int status, String sample, Object... options) {
    List<String> arguments = new ArrayList<>();
    Samples.named(sample).brokers().forEach(broker -> arguments.add(broker.toString()));
    arguments.addAll(List.of("--partition", "foo-0"));
    for (Object option : options) {
      arguments.add(option.toString());
    }
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments.toArray(String[]::new)), test.err());
    return test;
  }
}
