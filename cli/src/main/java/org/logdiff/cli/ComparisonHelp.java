package org.logdiff.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The options of the comparison, of which an ordinary incident needs only the first dozen. */
final class ComparisonHelp implements IHelpSectionRenderer {
  private static final List<String> ORDINARY =
      List.of(
          "--bootstrap-server",
          "--bootstrap-controller",
          "--command-config",
          "--partition",
          "--topic",
          "--show-keys",
          "--plan",
          "--plan-script",
          "--verbose",
          "--report",
          "--incident",
          "--redact");

  void replaceOptionsOf(CommandLine comparison) {
    comparison.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, this);
  }

  @Override
  public String render(CommandLine.Help help) {
    List<OptionSpec> ordinary = ORDINARY.stream().map(help.commandSpec()::findOption).toList();
    List<OptionSpec> others = new ArrayList<>(help.commandSpec().options());
    others.removeIf(each -> each.hidden() || ordinary.contains(each));
    return list(help, ordinary) + "%nMore options:%n".formatted() + list(help, others);
  }

  private static String list(CommandLine.Help help, List<OptionSpec> options) {
    return help.optionListExcludingGroups(
        options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
  }
}
