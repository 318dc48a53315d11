package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.Prompt;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Hints at the prompt name the shell's commands. */
class PromptHintsTest {
  private static final String LOST_ABORT = "lost-abort-marker-tv2-killed";

  private static final List<String> COMMANDS =
      List.of(
          ("diff; diff --verbose; findings; ls; txns; risk; check; key ghost; finding 1; around;"
                  + " why; txn; explain; diff --plan; cd /; cd foo-0; goto 1; diff; why; txn;"
                  + " batches; markers; next; prev; show; hex; find poison; clean; txns --open;"
                  + " key poison; inspect; set; mark; note seen; history; cd /; cd broker 2; start;"
                  + " start --verbose; usage; check; cd foo-0; txns; clean; key ghost")
              .split("; ", -1));

  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'[^']*'(?!\\w)");

  private static final Pattern OF_THE_COMMAND_LINE =
      Pattern.compile(
          "logdiff (compare|start|check|usage|risk|txns|key|clean|inspect|explain|-|\\S*/)"
              + "(?!.* on the broker)"
              + "|[ (](--plan|--verbose|--by-partition|--show-keys|--show-values|-k)(?![\\w-])");

  /** Below a step's title, and below the last step. */
  private static final Pattern IN_A_PLAN = Pattern.compile(" {4,}.*|  - .*");

  static Stream<String> samples() {
    return Stream.concat(
            Stream.of(LOST_ABORT),
            Effort.oneIn(
                6, 4, Samples.names().stream().filter(name -> !name.contains("-tv")).toList())
                .stream())
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("samples")
  @Tag(Effort.SLOW)
  void noHintIsSpelledForTheCommandLine(String name) {
    Sample sample = Samples.named(name);
    Sessions.Result said = Sessions.echoed(sample.brokers(), COMMANDS);
    Set<String> wrong = new TreeSet<>();
    int commands = 0;
    String command = "";
    boolean isPlan = false;
    for (String line : (said.out() + "\n> \n" + said.err()).lines().toList()) {
      if (line.matches("\\S*> .*")) {
        command = line.substring(line.indexOf(' ') + 1);
        commands++;
        isPlan = false;
        continue;
      }
      isPlan |= line.equals("  What to do") && command.matches(".* --(plan|verbose)");
      boolean isForTheTerminal =
          (isPlan && IN_A_PLAN.matcher(line).matches())
              || (command.equals("explain") && line.startsWith("    "));
      boolean isTyped = line.matches(" +(diff|check|txns|clean|usage|key|start|risk) .*");
      if (!isForTheTerminal
          && !isTyped
          && !command.equals("history")
          && OF_THE_COMMAND_LINE.matcher(QUOTED.matcher(line).replaceAll("")).find()) {
        wrong.add(command + ": " + line);
      }
    }
    assertTrue(commands > COMMANDS.size(), said.out());
    assertEquals(Set.of(), wrong);
  }

  @Test
  void aHintRepeatsTheArgumentsOfItsCommand() {
    String said = Sessions.run(LOST_ABORT, "diff -p foo-0").out();
    assertTrue(said.contains("('diff -p foo-0 --plan' adds"), said);
    assertTrue(said.contains("Keys: 'set keys'. Proof: 'diff -p foo-0 --verbose'."), said);
  }

  @Test
  void anOfferedCommandKeepsTheDirectoriesThatThePositionWouldNarrow() {
    String everywhere = Sessions.run(LOST_ABORT, "cd foo-0", "key ghost").out();
    assertTrue(everywhere.contains("  diff -p foo-0 --plan\n"), everywhere);
    assertTrue(everywhere.contains("  clean -p foo-0 --key "), everywhere);
    String onOne = Sessions.run(LOST_ABORT, "cd kafka2/foo-0", "key ghost").out();
    assertTrue(onOne.contains("/kafka3 -p foo-0 --key "), onOne);
  }

  @Test
  void theCommandsOfAPlanStayThoseOfTheTerminal() {
    String said = Sessions.run(LOST_ABORT, "diff -p foo-0 --plan").out();
    assertTrue(said.contains("  logdiff " + Sessions.CAPTURED.resolve(LOST_ABORT)), said);
    assertFalse(said.contains("with 'start'"), said);
  }

  @Test
  void theListOfDeletedKeysIsOfferedAsACommand() {
    Prompt prompt =
        new Prompt(List.of("diff"), List.of("diff"), any -> true, List.of(), (any, named) -> true);
    assertEquals(
        "It has 5 keys ('diff --deleted-keys FILE').",
        new Printable(true).at(prompt).spelled("It has 5 keys (--deleted-keys FILE)."));
  }

  @Test
  void anUnknownOptionIsNotSoughtAmongTheCommandsOfTheCommandLine() {
    String said = Sessions.run(LOST_ABORT, "findings --kind foo").err();
    assertTrue(said.contains("Unknown option: '--kind'") && !said.contains("inspect"), said);
  }

  @Test
  void aKeyIsNotTakenForAHint() {
    Prompt prompt =
        new Prompt(List.of("start"), List.of("ls"), any -> false, List.of(), (any, named) -> false);
    assertEquals(
        "The broker's key is \"a\\\" logdiff start -k\". Run 'cd BROKER; start', or logdiff start on the broker.",
        new Printable(true)
            .at(prompt)
            .spelled(
                "The broker's key is \"a\\\" logdiff start -k\". Run logdiff start, or logdiff start on the broker."));
  }
}
