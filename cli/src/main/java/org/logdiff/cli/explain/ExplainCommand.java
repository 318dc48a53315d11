package org.logdiff.cli.explain;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.ToolJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows the pages of findings. */
@Command(
    name = "explain",
    sortOptions = false,
    description = {
      "Shows what a finding means, and what to do.",
      "Also how it happens, how to confirm it by hand, and what not to conclude."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {"logdiff explain FINDING_ID...", "       logdiff explain [WORD...]"},
    parameterListHeading = "%nFindings:%n",
    optionListHeading = "%nOptions:%n")
public final class ExplainCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FINDING_ID",
      arity = "0..*",
      description =
          "The id of a finding, such as lost-tombstone; or words, to list the findings whose pages have them all.")
  private List<String> ids = new ArrayList<>();

  @Option(
      names = "--list",
      description = "List all findings, one per line. The default without arguments.")
  private boolean list;

  @Mixin private FormOptions form;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Spec private CommandSpec spec;

  private final Console console;

  public ExplainCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (list && !ids.isEmpty()) {
      throw problem("--list takes no arguments");
    }
    List<FindingPage> pages = ids.stream().flatMap(id -> page(id).stream()).toList();
    list = ids.isEmpty() || pages.size() < ids.size();
    List<FindingPage> shown = list ? FindingPage.search(ids) : pages;
    if (shown.isEmpty()) {
      throw problem(
          "no finding has the id or the words '%s'; logdiff explain lists them all"
              .formatted(String.join(" ", ids)));
    }
    String objection = form.objection(List.of());
    if (objection != null) {
      console.complain(objection);
      return ExitStatus.NOT_DONE.code();
    }

    boolean written =
        form.write(
            console,
            json ->
                JsonDocument.write(FindingPagesJson.of(shown, tool()), console.brokerNames(), json),
            text -> show(shown, text));
    return (written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private void show(List<FindingPage> pages, Appendable out) throws IOException {
    FindingPageRenderer renderer =
        new FindingPageRenderer(form.paint(console), console.printable());
    if (list) {
      renderer.list(pages, out);
    } else {
      renderer.render(pages, out);
    }
  }

  private ToolJson tool() {
    return Build.current().tool(spec.root().commandLine().getParseResult().originalArgs());
  }

  /** A word of some id is looked for; it is no near miss of one. */
  private static Optional<FindingPage> page(String id) {
    List<String> all = Stream.of(FindingKind.values()).map(FindingKind::id).toList();
    boolean isWord = all.stream().anyMatch(each -> List.of(each.split("-", -1)).contains(id));
    return isWord ? Optional.empty() : NearMiss.of(id, all).flatMap(FindingPage::of);
  }

  private ParameterException problem(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
