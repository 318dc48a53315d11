package org.logdiff.cli.key;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.FetchSchedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the history of a key on all replicas. */
@Command(
    name = "key",
    sortOptions = false,
    description = {
      "Shows the history of a key, side by side on all replicas.",
      "'-' is a replica without a record at that offset. 'latest' is the last record that is neither aborted nor in an open transaction."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff key KEY DIR... [OPTION...]",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The replicas were searched, whatever they hold.",
      "2:Something that was asked for could not be done.",
      "3:Some records could not be read, so the history may be incomplete."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff key order-17 /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 -t orders",
      "  logdiff key sha256:9da2aeb24657b466 /mnt/kafka* -p foo-0 --show-keys",
      "  logdiff key order-17 --bootstrap-server HOST:9092 -t orders"
    })
public final class KeyCommand extends ConsoleCommand {
  @Parameters(
      index = "0",
      paramLabel = "KEY",
      description =
          "Its text or decoded JSON, 0x and its bytes in hex, the sha256:... that a report printed, or /REGEX/.")
  private String key;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "DIR",
      description =
          "A broker's log dir, several of one broker joined by commas, or a partition directory.")
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show the key's last N offsets. Default: 20.")
  private int limit = 20;

  @Option(names = "--show-values", description = "Show the values too.")
  private boolean showsValues;

  @Option(
      names = "--secret",
      paramLabel = "FILE",
      description =
          "To find a key by the hash in a redacted report: the file that --redact was given.")
  private Path secret;

  @Mixin private SchemaOptions schemas;

  @Mixin private OutputOptions output;

  @Mixin private ReadingOptions reading;

  private RecordDecoder decoder;

  public KeyCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if (limit < 1) {
      throw problem("--limit must be at least 1");
    }
    if (directories.isEmpty() && !cluster.isGiven(spec.commandLine())) {
      throw problem("name the brokers' log dirs after the key, or --bootstrap-server HOST:PORT");
    }
    List<List<Path>> brokers = brokers(directories);
    decoder = schemas.decoder(console, brokers);
    KeyFilter filter = filter();
    String objection = output.objection(brokers);
    if (objection != null) {
      return refuse(objection);
    }
    PartitionSelection selection = partitions.given(spec.commandLine());
    if (!cluster.isGiven(spec.commandLine())) {
      return tell(
          KeySearch.run(console.view(), brokers, selection, filter, limit, console.brokerNames()));
    }
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.planRecords(console.view(), selection, brokers))) {
      ClusterStream stream = fetched.stream(FetchSchedule.ALL);
      if (cluster.wantsEstimate()) {
        return fetched.print(stream.estimate());
      }
      if (selection.takesAll()) {
        console.advise(
            "Only the compacted topics of the cluster are searched; name others with --topic.");
      }
      return tell(
          fetched.showing(
              () ->
                  ClusterKeySearch.run(
                      console.view(),
                      stream,
                      brokers,
                      selection,
                      filter,
                      limit,
                      console.brokerNames())));
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private int tell(KeySearch found) {
    KeySearch search =
        found.histories().isEmpty()
            ? KeySearch.joined(
                List.of(found, new KeySearch(List.of(), 0, List.of(), decoder.undecodedKeys())))
            : found;
    search.failures().forEach(console::complain);
    KeyDisclosure keys = KeyDisclosure.of(output.showsKeys()).decodedBy(decoder);
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(
                    KeyHistoryJson.of(search, tool(), keys, showsValues),
                    console.brokerNames(),
                    json),
            text ->
                new KeyHistoryRenderer(
                        output.paint(console), console.printable(), keys, showsValues)
                    .render(search, limit, text));
    return (written && search.failures().isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE)
        .and(search.gaps().isEmpty() ? ExitStatus.CLEAN : ExitStatus.UNDETERMINED)
        .code();
  }

  private KeyFilter filter() {
    try {
      return KeyArgument.parse(
          key,
          secret == null ? Optional.empty() : Optional.of(Salt.read(secret, console::complain)),
          decoder);
    } catch (IOException e) {
      throw problem("--secret " + secret + ": " + OutputFile.reason(e));
    } catch (IllegalArgumentException e) {
      throw problem(e.getMessage());
    }
  }
}
