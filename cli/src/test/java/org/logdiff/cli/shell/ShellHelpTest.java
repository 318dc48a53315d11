package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.cli.ShellLending;

class ShellHelpTest {
  @Test
  void theHelpNamesEveryCommandOnOneSmallScreen() {
    String help = Sessions.run("healthy", "help").out();
    List<String> words = List.of(help.split("[^a-z-]+"));

    assertEquals(
        List.of(),
        Stream.concat(ShellCommands.names().stream(), ShellLending.commands().names().stream())
            .filter(name -> !words.contains(name))
            .toList());
    assertTrue(help.lines().count() < 24, help);
    assertTrue(help.lines().allMatch(line -> line.length() <= 60), help);
  }

  @Test
  void theHelpOfTheComparisonBeginsWithTheOptionsOfAnOrdinaryIncident() {
    String first =
        Sessions.run("healthy", "help compare").out().replaceFirst("(?s)More options:.*", "");

    assertEquals(
        12,
        first
            .lines()
            .filter(line -> line.matches(" +(-., )?--[a-z].*") && line.indexOf("--") == 6)
            .count(),
        first);
    assertTrue(first.contains("--plan-script"), first);
  }
}
