package org.logdiff.cli.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The manual page of a command, in section 1. */
final class ManualPage {
  private static final String PROGRAM = "logdiff";
  private static final String UNDER_USAGE = " ".repeat("Usage: ".length());

  private final CommandLine command;
  private final String version;
  private final Map<String, CommandSpec> inside;

  /**
   * @param inside commands that can be given while it runs
   */
  ManualPage(CommandLine command, String version, Map<String, CommandSpec> inside) {
    this.command = command;
    this.version = version;
    this.inside = inside;
  }

  /** As in {@code logdiff-check}. */
  static String name(CommandLine command) {
    return command.getParent() == null ? PROGRAM : PROGRAM + "-" + command.getCommandName();
  }

  /** The page of the program names its commands, theirs the program. */
  String text() {
    CommandSpec spec = command.getCommandSpec();
    UsageMessageSpec usage = spec.usageMessage();
    Roff page = new Roff();
    String name = name(command);
    page.request("TH", name.toUpperCase(Locale.ROOT), "1", "", PROGRAM + " " + version, "");
    page.request("SH", "NAME").text(name + " - " + summary(usage));
    page.request("SH", "SYNOPSIS").literal(synopsis(usage));
    page.request("SH", "DESCRIPTION").text(description(usage));
    arguments(page, spec);
    options(page, spec);
    commands(page);
    exitStatus(page, usage.exitCodeList());
    footer(page, usage.footer());
    seeAlso(page);
    return page.toString();
  }

  /** Lines after the first are indented by what stands before the first in the help. */
  private static List<String> synopsis(UsageMessageSpec usage) {
    return Arrays.stream(usage.customSynopsis())
        .map(line -> line.startsWith(UNDER_USAGE) ? line.substring(UNDER_USAGE.length()) : line)
        .toList();
  }

  static String description(UsageMessageSpec usage) {
    List<String> lines = new ArrayList<>(Arrays.asList(usage.header()));
    lines.addAll(Arrays.asList(usage.description()));
    return String.join(" ", lines).replace("%n", " ").replaceAll("\\s+", " ").strip();
  }

  /** The first sentence, as an index of pages shows it. */
  private static String summary(UsageMessageSpec usage) {
    String whole = description(usage);
    int end = Math.min(position(whole, ". "), position(whole, ": "));
    String first = whole.substring(0, Math.min(end, position(whole, ", from the")));
    String shown = first.endsWith(".") ? first.substring(0, first.length() - 1) : first;
    return shown.substring(0, 1).toLowerCase(Locale.ROOT) + shown.substring(1);
  }

  private static int position(String text, String sought) {
    int found = text.indexOf(sought);
    return found < 0 ? text.length() : found;
  }

  private static void arguments(Roff page, CommandSpec spec) {
    if (spec.positionalParameters().isEmpty()) {
      return;
    }
    page.request("SH", "ARGUMENTS");
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      page.request("TP").request("I", parameter.paramLabel()).text(description(parameter));
    }
  }

  private static void options(Roff page, CommandSpec spec) {
    page.request("SH", "OPTIONS");
    for (OptionSpec option : spec.options()) {
      String names = String.join(", ", option.names());
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      page.request("TP").request("B", names + value).text(description(option));
    }
  }

  private static String description(ArgSpec argument) {
    return String.join(" ", argument.description()).replace("%n", " ");
  }

  private void commands(Roff page) {
    Map<String, CommandSpec> commands = new LinkedHashMap<>();
    command.getSubcommands().forEach((name, each) -> commands.put(name, each.getCommandSpec()));
    commands("COMMANDS", commands, page);
    commands("COMMANDS IN THE SHELL", inside, page);
  }

  private static void commands(String title, Map<String, CommandSpec> commands, Roff page) {
    if (!commands.isEmpty()) {
      page.request("SH", title);
      commands.forEach((name, each) ->
          page.request("TP").request("B", name).text(description(each.usageMessage())));
    }
  }

  private static void exitStatus(Roff page, Map<String, String> codes) {
    if (codes.isEmpty()) {
      return;
    }
    page.request("SH", "EXIT STATUS");
    codes.forEach((code, meaning) -> page.request("TP").request("B", code.strip()).text(meaning));
  }

  private static void footer(Roff page, String[] footer) {
    if (footer.length > 0) {
      page.request("SH", "EXAMPLES AND NOTES").literal(Arrays.asList(footer));
    }
  }

  private void seeAlso(Roff page) {
    if (command.getParent() != null) {
      page.request("SH", "SEE ALSO").request("BR", PROGRAM, "(1)");
      return;
    }
    page.request("SH", "SEE ALSO");
    List<CommandLine> others =
        command.getSubcommands().values().stream()
            .filter(each -> !each.getCommandSpec().helpCommand())
            .toList();
    for (int i = 0; i < others.size(); i++) {
      page.request("BR", name(others.get(i)), "(1)" + (i + 1 < others.size() ? "," : ""));
    }
  }
}
