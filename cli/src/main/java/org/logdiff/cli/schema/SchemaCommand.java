package org.logdiff.cli.schema;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.verify.PublishedSchema;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the schemas of what {@code --json} writes. */
@Command(
    name = "schema",
    sortOptions = false,
    description = "Prints the JSON Schema of what --json writes.",
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff schema [NAME]",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n")
public final class SchemaCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      defaultValue = "evidence",
      description =
          "The name of a command; or evidence (compare, the default), inspection (a line of inspect), record (a line of export), survey, transactions and producer (txns), outages (risk --metadata-only), pages (explain), verification (verify-evidence).")
  private String name;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  private final Console console;

  public SchemaCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Optional<PublishedSchema> schema = PublishedSchema.named(name);
    if (schema.isEmpty()) {
      console.complain(
          "there is no schema '"
              + name
              + "'; there are: "
              + String.join(", ", PublishedSchema.words()));
      return ExitStatus.NOT_DONE.code();
    }
    console.out().print(schema.get().text());
    return ExitStatus.CLEAN.code();
  }
}
