package org.logdiff.cli.manual;

import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All manual pages and completion scripts, by their places below a prefix such as /usr. */
public final class Documents {
  private Documents() {}

  /**
   * Makes them.
   *
   * @param program with all of its commands
   * @param version of the program
   * @param inside of a command, those that can be given while it runs
   * @return texts by relative path
   */
  public static Map<String, String> of(
      CommandLine program, String version, Map<String, Map<String, CommandSpec>> inside) {
    Map<String, String> documents = new TreeMap<>();
    documents.put("share/bash-completion/completions/logdiff", new BashCompletion(program).text());
    documents.put("share/zsh/site-functions/_logdiff", new ZshCompletion(program).text());
    page(documents, program, version, Map.of());
    program.getSubcommands().values().stream()
        .filter(command -> !command.getCommandSpec().helpCommand())
        .forEach(command ->
            page(
                documents,
                command,
                version,
                inside.getOrDefault(command.getCommandName(), Map.of())));
    return documents;
  }

  private static void page(
      Map<String, String> documents,
      CommandLine command,
      String version,
      Map<String, CommandSpec> inside) {
    documents.put(
        "share/man/man1/" + ManualPage.name(command) + ".1",
        new ManualPage(command, version, inside).text());
  }
}
