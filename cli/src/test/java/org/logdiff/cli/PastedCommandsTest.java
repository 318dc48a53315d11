package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** A printed command of logdiff has the user's inputs, and works when it is pasted into a shell. */
class PastedCommandsTest {
  private static final String TOMBSTONE = "lost-tombstone";
  private static final String STUCK = "stuck-lso-tv2-killed";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "lost-abort-marker-tv2-killed, 1 2 3 --verbose",
    "tombstone-gone-before-catch-up, 1 2 3 --verbose",
    "last-surviving-tombstone, risk 1 2 3 --verbose",
    "lost-tombstone, start 2 --beside 1 3 --verbose",
    "lost-tombstone, clean 1 2 3 -p foo-0",
    "stuck-lso-tv2-killed, txns 1 2 3 --open"
  })
  @Tag(Effort.SLOW)
  void everyCommandWithTheDirectoriesRuns(String sample, String command) throws Exception {
    String text = run(TestConsole.screen(), words(copy(sample), command)).out();

    assertFalse(text.contains("DIR..."), text);
    List<String> printed = commandsWithInputs(text);
    assertFalse(printed.isEmpty(), text);
    for (String each : printed) {
      TestConsole pasted = TestConsole.pipe();
      // The files that a command writes must not land in the checkout.
      String[] arguments =
          Stream.of(split(each))
              .map(word ->
                  word.matches("[\\w-]+\\.(jsonl|sh)") ? folder.resolve(word).toString() : word)
              .toArray(String[]::new);
      assertNotEquals(2, Program.run(pasted.console, arguments), () -> each + pasted.err());
      assertFalse(pasted.out().isEmpty(), each);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "lost-tombstone, key user-17",
    "stuck-lso-tv2-killed, check --verbose",
    "stuck-lso-tv2-killed, txns --open --plan",
    "healthy-transactions-tv0, txns --aborted",
    "healthy-transactions-tv0, txns --transactional-id slow",
    "last-surviving-tombstone, risk --verbose",
    "lost-abort-marker-tv2-killed, compare --verbose"
  })
  @Tag(Effort.SLOW)
  void noCommandThatNeedsTheValuesGetsSlimCopies(String sample, String command) throws Exception {
    List<Path> slim = SlimRuns.collect(Samples.named(sample).brokers(), folder);

    String text = printed(command, slim);

    Pattern needsValues = Pattern.compile("^ +logdiff (clean |export |.*--disputed-keys )");
    List<String> printed = text.lines().filter(needsValues.asPredicate()).toList();
    assertFalse(printed.isEmpty(), text);
    assertEquals(List.of(), commandsWithInputs(String.join("\n", printed)));
  }

  @ParameterizedTest
  @CsvSource({
    "lost-abort-marker-tv2-killed, --plan",
    "lost-tombstone-and-abort-zookeeper, --plan",
    "lost-tombstone-and-abort-zookeeper, --plan --away 2 --no-unclean-election"
  })
  @Tag(Effort.SLOW)
  void thePlanForSlimCopiesSavesTheSameKeysFromWholeOnes(String name, String options)
      throws Exception {
    Path whole = copy(name);
    List<Path> brokers = Samples.named(name).brokers();

    String ofWhole = savedBy(printed(options, brokers), "", "whole");
    String ofSlim =
        savedBy(
            printed(options, SlimRuns.collect(brokers, folder)),
            "WHOLE_COPIES=" + PosixShell.path(whole) + "; ",
            "slim");

    assertTrue(ofWhole.contains("\"proposal\""), ofWhole);
    assertEquals(ofWhole, ofSlim);
  }

  @Test
  void aSecondSaveKeepsTheFirstAndSaysIfItDecidesLess() throws Exception {
    Path whole = copy("two-late-replicas");
    Path saved = folder.resolve("saved.jsonl");
    String save = "--quiet --also-decided --disputed-keys " + saved;
    String doubt = "The correct replica is unknown in 1 partition.";
    assertFalse(printed(save, List.of(whole)).contains(doubt));
    String first = Files.readString(saved);

    String ofBackup =
        printed(save, Stream.of(1, 2, 3).map(id -> backUp(whole.resolve("kafka" + id))).toList());
    String second = Files.readString(saved);
    SlimRuns.Run mistyped = SlimRuns.run(List.of(save.split(" ")), folder.resolve("nowhere"));

    assertTrue(ofBackup.contains(doubt), ofBackup);
    assertEquals(first, Files.readString(folder.resolve("saved.jsonl.old")));
    assertEquals(second, Files.readString(folder.resolve("saved.jsonl.old2")));
    assertTrue(mistyped.err().contains("is now saved.jsonl.old2"), mistyped.err());
    assertFalse(mistyped.err().contains("the plan leaves"), mistyped.err());
  }

  /** Takes the partition out of its log dir, as the backup of a plan has it. */
  private Path backUp(Path logDir) {
    try {
      Path backup = Files.createDirectory(folder.resolve("copy." + logDir.getFileName()));
      return Files.move(logDir.resolve("foo-0"), backup.resolve("foo-0")).getParent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aSlimCopyAsksForSlimCopiesOfTheOtherBrokers() throws IOException {
    List<Path> slim = SlimRuns.collect(List.of(Samples.named(STUCK).broker("kafka2")), folder);

    String text = printed("check --plan", slim);

    assertTrue(text.contains("For OTHER_DIR... give slim copies of the other brokers."), text);
  }

  @Test
  void aKeyInSlimCopiesIsNotCalledUncommitted() throws IOException {
    String text =
        printed("key user-17", SlimRuns.collect(Samples.named(TOMBSTONE).brokers(), folder));

    assertTrue(text.startsWith("The replicas of foo-0 differ on this key."), text);
  }

  private static String printed(String command, List<Path> evidence) {
    return run(
            TestConsole.pipe(),
            Stream.concat(Stream.of(command.split(" ")), evidence.stream().map(Path::toString))
                .toArray(String[]::new))
        .out();
  }

  private String savedBy(String plan, String variables, String prefix) throws Exception {
    String saving =
        plan.lines()
            .filter(line -> line.contains("--disputed-keys disputed-values.jsonl"))
            .findFirst()
            .orElseThrow();
    Path files = Files.createDirectory(folder.resolve(prefix));
    run(
        TestConsole.pipe(),
        Stream.of(split(variables + saving))
            .map(word ->
                word.matches("[\\w-]+\\.(jsonl|sh)") ? files.resolve(word).toString() : word)
            .toArray(String[]::new));
    return Files.readString(files.resolve("disputed-values.jsonl"));
  }

  @ParameterizedTest
  @CsvSource({"--plan", "-kv"})
  void theCommandThatSavesTheKeysConfirmsThatAndPrintsNoSecondPlan(String option) throws Exception {
    String plan = run(TestConsole.pipe(), words(copy(TOMBSTONE), "1 2 3 " + option)).out();
    String saving =
        commandsWithInputs(plan).stream()
            .filter(each -> each.contains("--disputed-keys"))
            .findFirst()
            .orElseThrow();
    Path saved = folder.resolve("disputed-values.jsonl");
    String[] arguments =
        Stream.of(split(saving))
            .map(word -> word.matches(".*\\.(jsonl|sh)") ? folder.resolve(word).toString() : word)
            .toArray(String[]::new);
    TestConsole pasted = TestConsole.pipe();

    assertEquals(1, Program.run(pasted.console, arguments), pasted.err());
    assertEquals(1, Files.readAllLines(saved).size());
    assertTrue(pasted.out().endsWith("\nSaved 1 key in " + saved + "\n"), pasted.out());
    assertFalse(pasted.out().contains("What to do"), pasted.out());
  }

  @ParameterizedTest
  @CsvSource({"lost-tombstone", "lost-tombstone-and-abort-zookeeper"})
  void aBackupIsNamedAfterItsBroker(String name) throws Exception {
    Path sample = copy(name);
    String backUp =
        run(TestConsole.pipe(), words(sample, "1 2 3 --plan"))
            .out()
            .lines()
            .filter(line -> line.contains("cp -a"))
            .findFirst()
            .orElseThrow();
    Path backups = Files.createDirectory(folder.resolve("the backups"));
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", backUp);
    shell.environment().put("BACKUP_DIR", backups.toString());
    shell.environment().put("BROKER_LOG_DIR", Samples.named(name).broker("kafka2").toString());

    assertEquals(0, shell.start().waitFor());
    try (Stream<Path> made = Files.list(backups)) {
      String names = made.map(each -> each.getFileName().toString()).toList().toString();
      assertTrue(names.matches("\\[copy\\.broker-2\\.\\w{6}]"), names);
    }
  }

  @ParameterizedTest
  @CsvSource({"-k, --key user-17", "-v, --key KEY"})
  void theCommandForTheCleanerHasTheKeyAsFarAsItIsShown(String option, String key)
      throws Exception {
    String[] words = words(copy(TOMBSTONE), "key user-17 1 2 3 " + option);
    String clean = commandsWithInputs(run(TestConsole.pipe(), words).out()).get(1);

    assertTrue(clean.startsWith("logdiff clean ") && clean.endsWith(key), clean);
    String answer = run(TestConsole.pipe(), split(clean.replace("KEY", "user-17"))).out();
    assertTrue(answer.contains("user-17"), answer);
  }

  @Test
  void anArchiveIsNamedAsItWasGiven() throws Exception {
    Path archive = folder.resolve("all brokers.tgz");
    String sample = Samples.named(STUCK).directory().toString();
    bash(
        "tar czf %s -C %s kafka1 kafka2 kafka3"
            .formatted(PosixShell.path(archive), PosixShell.path(sample)));

    String text = run(TestConsole.screen(), "txns", archive.toString(), "--open").out();

    String[] pasted = split(commandsWithInputs(text).get(0));
    assertEquals(List.of(archive.toString(), "-p", "foo-0"), List.of(pasted));
    assertEquals(1, Program.run(TestConsole.pipe().console, pasted));
  }

  @Test
  void aComparisonAsksForTheBrokersThatWereNotGiven() throws IOException {
    Path sample = copy(STUCK);
    String text = run(TestConsole.pipe(), words(sample, "check 2 --plan")).out();

    String given = "logdiff " + PosixShell.path(sample.resolve("kafka2"));
    assertTrue(text.contains(given + " OTHER_DIR... -p foo-0\n"), text);
    assertTrue(text.contains("For OTHER_DIR... give the log dirs of the other brokers."), text);
  }

  @Test
  void settingsGoOnlyToTheCommandsThatTakeThem() throws Exception {
    String[] words =
        words(copy("lost-abort-marker-tv2-killed"), "1 2 3 -v -c cleanup.policy=compact");
    List<String> printed = commandsWithInputs(run(TestConsole.pipe(), words).out());

    assertEquals(
        List.of(true, true, false),
        printed.stream().map(each -> each.contains(" --config cleanup.policy=compact ")).toList(),
        printed::toString);
    assertTrue(printed.get(2).startsWith("logdiff txns "), printed::toString);
  }

  @Test
  void aStatementAboutTheCopiesIsRepeatedOnlyForTheSameCopies() throws Exception {
    String[] words = words(copy(TOMBSTONE), "1 2 3 --plan --brokers-were down");

    List<String> printed = commandsWithInputs(run(TestConsole.pipe(), words).out());

    // The first command saves the keys, and the second compares new copies.
    assertEquals(
        List.of(true, false),
        printed.stream().map(each -> each.contains(" --brokers-were down")).toList(),
        printed::toString);
  }

  @ParameterizedTest
  @CsvSource({"report.json, true", "known, false"})
  void knownFindingsAreRepeatedUnlessTheRunOverwritesThem(String report, boolean isRepeated)
      throws Exception {
    Path known = Files.writeString(folder.resolve("known"), "0123456789abcdef01234567\n");
    String[] words =
        Stream.concat(
                Stream.of(words(copy(TOMBSTONE), "1 2 3 --plan")),
                Stream.of("--known=" + known, "--json=" + folder.resolve(report)))
            .toArray(String[]::new);

    List<String> printed = commandsWithInputs(run(TestConsole.pipe(), words).out());

    assertEquals(isRepeated, printed.get(1).contains(" --known "), printed::toString);
  }

  @ParameterizedTest
  @CsvSource({"'2,3', '--away 2,3 '", "'2,kafka3', ''"})
  void otherFilesGetTheOutagesOnlyByNodeId(String away, String repeated) {
    GivenInputs inputs =
        new GivenInputs(
            List.of("copies"),
            List.of(
                new GivenInputs.Option("--away", away),
                new GivenInputs.Option("--no-unclean-election", null),
                new GivenInputs.Option(GivenInputs.OF_COPIES, "down")),
            (command, option) -> true,
            () -> 3,
            () -> false);

    assertEquals(
        repeated + "--no-unclean-election",
        String.join(" ", inputs.statementsForCluster()).replaceFirst("--away=", "--away "));
    assertEquals(
        "logdiff start /data " + repeated + "--no-unclean-election",
        inputs.stating(Command.of("logdiff start", "/data")).text());
  }

  @Test
  void aClusterTakesThePlaceOfTheDirectories() {
    GivenInputs inputs =
        new GivenInputs(
            List.of(),
            List.of(new GivenInputs.Option(GivenInputs.CLUSTER, "[::1]:9092")),
            (command, option) -> !command.equals("clean"),
            () -> 0,
            () -> false);

    assertEquals(
        "logdiff --bootstrap-server '[::1]:9092'",
        inputs.in(Command.comparison()).command().text());
    GivenInputs.Pasted clean = inputs.in(Command.of("logdiff clean", Command.DIRS));
    assertEquals("logdiff clean DIR...", clean.command().text());
    assertTrue(clean.note().orElseThrow().startsWith("For DIR... give"));
  }

  @Test
  void thePageHasTheDirectoriesAndTheJsonDoesNot() throws IOException {
    Path sample = copy(TOMBSTONE);
    String page = run(TestConsole.pipe(), words(sample, "1 2 3 --report -")).out();
    String json = run(TestConsole.pipe(), words(sample, "1 2 3 --json -")).out();

    assertFalse(page.contains("DIR..."));
    assertTrue(json.contains("\"logdiff DIR DIR... -t foo\""));
  }

  /** The shell's {@code diff} can compare other directories than those of the shell. */
  @ParameterizedTest
  @CsvSource({
    "findings, lost-tombstone",
    "diff samples/captured/two-late-replicas, two-late-replicas"
  })
  void theShellsPageHasTheDirectoriesOfItsComparison(String command, String sample)
      throws IOException {
    Path page = folder.resolve("page.html");
    TestConsole shell = TestConsole.pipe();
    String[] words = {
      "shell", "samples/captured/lost-tombstone", "-c", command, "-c", "export " + page
    };
    run(shell, words);

    String text = Files.readString(page).replaceAll("<[^>]*>", "");
    assertFalse(text.contains("DIR..."));
    assertTrue(text.contains("logdiff samples/captured/" + sample + " -t foo"));
  }

  @Test
  void aRedactedReportKeepsThePlaceholder() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123");
    String[] words =
        Stream.concat(
                Stream.of(words(copy(TOMBSTONE), "1 2 3 -v")),
                Stream.of("--redact", secret.toString()))
            .toArray(String[]::new);
    String text = run(TestConsole.pipe(), words).out();

    assertTrue(text.contains("logdiff DIR DIR... -t foo"), text);
    assertFalse(text.contains(folder.toString()), text);
  }

  /** Into a folder whose name a shell, the wrapping and the naming of brokers could all spoil. */
  private Path copy(String sample) throws IOException {
    return Samples.named(sample).copyTo(folder.resolve("it's  broker 2 $HOME")).directory();
  }

  private static String[] words(Path sample, String command) {
    return Stream.of(command.split(" "))
        .map(word -> word.matches("\\d") ? sample.resolve("kafka" + word).toString() : word)
        .toArray(String[]::new);
  }

  private static TestConsole run(TestConsole test, String... words) {
    assertNotEquals(2, Program.run(test.console, words), test::err);
    return test;
  }

  /**
   * With their continuation lines. The commands for a broker's host use shell variables instead.
   */
  private List<String> commandsWithInputs(String text) {
    List<String> commands = new ArrayList<>();
    for (String line : text.split("(?<!\\\\)\n", -1)) {
      if (line.strip().startsWith("logdiff ") && line.contains(folder.toString())) {
        commands.add(line.strip());
      }
    }
    return commands;
  }

  /** The arguments that a shell makes of a command. */
  private static String[] split(String command) throws Exception {
    return bash("logdiff() { printf '%s\\n' \"$@\"; }\n" + command).lines().toArray(String[]::new);
  }

  private static String bash(String script) throws Exception {
    Process shell = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true).start();
    String out = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), out);
    return out;
  }
}
