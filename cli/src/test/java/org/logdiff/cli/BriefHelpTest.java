package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import picocli.CommandLine.Model.CommandSpec;

class BriefHelpTest {
  static List<String> commands() {
    return CommandTree.names().stream().filter(name -> !name.equals("help")).toList();
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Tag(Effort.SLOW)
  void fitsOneScreen(String command) {
    String brief = help(command, "-h");
    assertTrue(
        brief.lines().count() <= 23 && brief.lines().allMatch(line -> line.length() <= 80), brief);
    assertEquals(BriefHelp.of(command).isPresent(), !brief.equals(help(command, "--help")), brief);
  }

  /** The prompt takes the 24th line. */
  @Test
  void theListOfCommandsFitsOneScreen() {
    String help = help("--help");
    assertTrue(
        help.lines().count() <= 23 && help.lines().allMatch(line -> line.length() <= 80), help);
  }

  @ParameterizedTest
  @CsvSource({"compare,-k, --show-keys", "compare,--incident,FILE", "clean,--key,KEY"})
  void listsTheCommonOptions(String command, String option, String next) {
    String brief = help(command, "-h");
    assertTrue(brief.matches("(?s).* " + option + ",? " + next + " .*"), brief);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void examplesAreAccepted(String command) {
    for (String example : BriefHelp.of(command).map(BriefHelp::examples).orElse(List.of())) {
      String[] words = example.substring("logdiff ".length()).split(" ");
      var parsed = CommandTree.of(new TestConsole().console, words).parseArgs(words);
      assertEquals(
          command, parsed.hasSubcommand() ? parsed.subcommand().commandSpec().name() : "compare");
    }
  }

  @ParameterizedTest
  @CsvSource({"clean,--out,--write", "collect,--out,--to", "clean,--release,--profile"})
  void theCommonerNameIsAcceptedToo(String command, String commoner, String own) {
    CommandSpec spec = CommandTree.command(command, new TestConsole().console).getCommandSpec();
    assertSame(spec.findOption(own), spec.findOption(commoner));
  }

  private static String help(String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(0, Program.run(test.console, arguments), test::err);
    return test.out();
  }
}
