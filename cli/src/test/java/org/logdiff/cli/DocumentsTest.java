package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.cli.shell.ShellCommands;
import org.logdiff.samples.Effort;
import picocli.CommandLine;

/** The manual pages and completion scripts that the build makes. */
class DocumentsTest {
  private static final Map<String, String> DOCUMENTS = WriteDocuments.documents();
  private static final String BASH = "share/bash-completion/completions/logdiff";

  @TempDir Path folder;

  static Stream<String> pages() {
    return DOCUMENTS.keySet().stream().filter(name -> name.endsWith(".1"));
  }

  /** Each command has one, and it names all of its options. */
  @Test
  void thereIsAPageForEachCommand() {
    CommandLine program = CommandTree.of(new TestConsole().console, "help");
    program
        .getSubcommands()
        .forEach((name, command) -> {
          if (name.equals("help")) {
            return;
          }
          String page = DOCUMENTS.get("share/man/man1/logdiff-" + name + ".1");
          command
              .getCommandSpec()
              .options()
              .forEach(option ->
                  assertTrue(
                      page.contains(option.longestName().replace("-", "\\-")),
                      name + " " + option.longestName()));
        });
    assertEquals(program.getSubcommands().size(), pages().count()); // help's place is logdiff's own
  }

  @Test
  void theArchiveGetsTheSchemasThatTheProgramPrints() {
    TestConsole test = new TestConsole();
    Program.run(test.console, "schema", "risk");
    assertEquals(test.out(), DOCUMENTS.get("docs/schema/logdiff-risk-1.schema.json"));
  }

  @Test
  void thePageOfTheShellHasItsCommands() {
    String page = DOCUMENTS.get("share/man/man1/logdiff-shell.1");
    ShellCommands.own()
        .keySet()
        .forEach(name -> assertTrue(page.contains(".B \"" + name + "\""), name));
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Tag(Effort.SLOW)
  void aPageRendersWithoutWarnings(String name) throws Exception {
    InstalledTool.assume("groff");
    Path page = folder.resolve("page.1");
    Files.writeString(page, DOCUMENTS.get(name));
    String said = run("groff", "-man", "-Tutf8", "-ww", "-z", page.toString());
    assertEquals("", said);
    String shown = run("groff", "-man", "-Tascii", "-P-cbou", page.toString());
    assertTrue(shown.contains("SYNOPSIS"), shown);
  }

  /** What bash itself gives for words before the cursor. */
  @ParameterizedTest
  @CsvSource({
    "'logdiff che', check",
    "'logdiff kafka', kafka1/ kafka2/ kafka3/",
    "'logdiff explain lost-t', lost-tombstone",
    "'logdiff check --qu', --quick --quiet",
    "'logdiff inspect x --kind t', tombstone",
    "'logdiff kafka1 kafka2 --partit', --partition",
    "'logdiff kafka1 --color n', never",
    "'logdiff help tx', txns",
    "'logdiff txns --limit 1', ''",
    "'logdiff shell kafka1 --sho', --show-keys --show-values"
  })
  void bashCompletes(String words, String completions) throws Exception {
    InstalledTool.assume("bash");
    Path script = folder.resolve("logdiff");
    Files.writeString(script, DOCUMENTS.get(BASH));
    String shown =
        run(
            "bash",
            "--norc",
            "-c",
            ". "
                + script
                + "; cd samples/captured/healthy; COMP_WORDS=("
                + words
                + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1));"
                + " complete -p logdiff >/dev/null; _logdiff; echo \"${COMPREPLY[@]}\"");
    assertEquals(completions + "\n", shown);
  }

  @Test
  void zshAcceptsItsScript() throws Exception {
    InstalledTool.assume("zsh");
    Path script = folder.resolve("_logdiff");
    Files.writeString(script, DOCUMENTS.get("share/zsh/site-functions/_logdiff"));
    assertEquals("", run("zsh", "-f", "-n", script.toString()));
  }

  private static String run(String... command) throws Exception {
    Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String shown = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return shown;
  }
}
