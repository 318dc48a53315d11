package org.logdiff.cli.usage;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.command.usage.Usage;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.analysis.command.usage.UsageRequest;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.key.KeyDisclosure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Accounts for the bytes of one broker. */
@Command(
    name = "usage",
    sortOptions = false,
    description = {
      "Tells where a broker's bytes are, why they are still there, and what frees them.",
      "The broker may be running or stopped. Only headers and small files are read, unless --deep is given."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff usage DIR [OPTIONS]",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:Everything was accounted for, whatever was found.",
      "2:Something that was asked for could not be done.",
      "3:Something could not be examined, or files hold records that may be needed."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff usage /var/lib/kafka/data --config server.properties",
      "  logdiff usage /var/lib/kafka/data --topic __consumer_offsets --deep -k",
      "  logdiff usage /var/lib/kafka/data --make-room --plan"
    })
public final class UsageCommand extends ConsoleCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "The log dirs of one broker, or a partition's directory.")
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Option(
      names = "--deep",
      description =
          "Read the records of compacted topics, to tell what is superseded and which keys or groups take the most.")
  private boolean deep;

  @Option(
      names = "--make-room",
      description =
          "The disk is too full for the broker to start: tell what can be moved to another volume, checked by a replay of the start.")
  private boolean makesRoom;

  @Option(
      names = "--beside",
      arity = "1..*",
      paramLabel = "DIR",
      description =
          "The log dirs of other nodes, for the cluster's metadata and the uploads to tiered storage.")
  private List<String> beside = new ArrayList<>();

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "Judge as of this time. Default: when the broker last wrote to its files.")
  private Instant at;

  @Mixin private ConfigOption config;
  @Mixin private DetailOptions detail;
  @Mixin private OutputOptions output;

  @Mixin private SchemaOptions schemas;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write one self-contained HTML page with a picture; - is standard output.")
  private String page;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write metrics for Prometheus' textfile collector; - is standard output.")
  private String metrics;

  @Mixin private ReadingOptions reading;

  public UsageCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TextLength shown = detail.given(spec.commandLine(), console);
    UsageRequest request =
        new UsageRequest(
            brokers(directories),
            brokers(beside),
            partitions.given(spec.commandLine()),
            config.given(
                spec.commandLine(),
                console.view(),
                Stream.concat(brokers(directories).stream(), brokers(beside).stream()).toList()),
            at == null ? OptionalLong.empty() : OptionalLong.of(at.toEpochMilli()),
            System.currentTimeMillis(),
            deep,
            makesRoom,
            console.brokerNames());
    String objection =
        output.objection(
            Stream.concat(request.broker().stream(), request.beside().stream()).toList());
    if (objection != null) {
      return refuse(objection);
    }
    KeyDisclosure keys =
        KeyDisclosure.of(output.showsKeys())
            .decodedBy(
                schemas.decoder(
                    console,
                    Stream.concat(request.broker().stream(), request.beside().stream()).toList()));
    UsageReport report;
    try (ProgressLine progress = console.progress()) {
      report = Usage.of(console.view(), request, progress::advanced);
    }
    report.failures().forEach(console::complain);
    ExitStatus status =
        !report.failures().isEmpty()
            ? ExitStatus.NOT_DONE
            : report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen)
                ? ExitStatus.UNDETERMINED
                : ExitStatus.CLEAN;
    boolean isWritten =
        FormOptions.writeTo(
            page, console, out -> new UsagePage(report, keys, console.brokerNames(), out).render());
    isWritten &=
        FormOptions.writeTo(
            metrics,
            console,
            out ->
                UsageMetrics.write(
                    report,
                    console.brokerNames(),
                    MonitoringOptions.runNameOf(metrics),
                    status.code(),
                    Instant.now(),
                    out));
    console.log().monitored(status.code());
    isWritten &=
        output.write(
            console,
            json ->
                JsonDocument.write(UsageJson.of(report, tool(), keys), console.brokerNames(), json),
            text ->
                new UsageRenderer(
                        text, output.paint(console), console.printable(), report, keys, shown)
                    .render());
    return status.and(isWritten ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }
}
