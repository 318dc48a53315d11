package org.logdiff.cli.txns;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.TransactionListing;
import org.logdiff.analysis.TransactionsRequest;
import org.logdiff.analysis.WholeTransactions;
import org.logdiff.analysis.advice.plan.OpenTransactionResults;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.diagnosis.transaction.survey.OtherBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.ReplicaChoice;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.option.BrokerOption;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.option.RedactedResult;
import org.logdiff.cli.option.ThreadsOption;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.redact.Redaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows which transactions block consumers, and the transactions of a replica or a producer. */
@Command(
    name = "txns",
    sortOptions = false,
    description = {
      "Shows which transactions block consumers, and whether waiting helps.",
      "For brokers or a cluster: the blocked partitions, the transactions that timed out, and figures."
          + " For one partition of one broker: its transactions. For a transactional id or a producer:"
          + " its transactions across all partitions."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff txns DIR... [--topic GLOB] [--open] [OPTION...]",
      "       logdiff txns --bootstrap-server HOST:PORT [--open] [OPTION...]",
      "       logdiff txns DIR --partition T-P [OPTION...]",
      "       logdiff txns DIR... (--transactional-id ID | --producer N)"
    },
    parameterListHeading = "%nDirectory:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The transactions were listed. None hangs, and no marker is lost.",
      "1:A marker is lost, or a transaction hangs.",
      "2:Something that was asked for could not be done, or part of the log was unreadable.",
      "3:It is not decided whether a replica has missed a marker."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff txns --bootstrap-server HOST:9092 --open",
      "  logdiff txns /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --topic 'orders*'",
      "  logdiff txns /mnt/kafka1 --partition foo-0 --open",
      "  logdiff txns /mnt/kafka1/foo-0 --producer 2000",
      "",
      "With several brokers, txns compares the replicas and names each lost marker.",
      "With one, it shows the outcomes that this broker serves, which may be wrong."
    })
public final class TxnsCommand extends ConsoleCommand {
  /** Each listed transaction is kept on the heap, some hundred bytes. */
  private static final int MOST_LISTED = 100_000;

  private static final int ENDED_ON_SCREEN = 5;
  private static final int WHOLE_ON_SCREEN = 3;
  private static final int SURVEYED_ON_SCREEN = 3;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "A broker's log dir, several of one broker joined by commas, or a partition directory."
      })
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Mixin private BrokerOption broker;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "With --bootstrap-server: read the state file of watch, so that no abort is planned for a transaction that has lost its COMMIT marker.")
  private Path stateFile;

  @Option(
      names = "--open",
      description =
          "Only transactions that are open. From a cluster, only their partitions are fetched.")
  private boolean open;

  @Option(
      names = "--aborted",
      description = "Only transactions aborted by a marker or the .txnindex. With --open: both.")
  private boolean aborted;

  @Option(
      names = "--producer",
      paramLabel = "N",
      description = "Only transactions of this producer id.")
  private Long producerId;

  @Option(
      names = "--transactional-id",
      paramLabel = "ID",
      description = "The transactions of this id across all partitions.")
  private String transactionalId;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description =
          "How many ended transactions, blocked partitions and rows of figures to list. Default: what fits a screen; 100 with --verbose and in JSON.")
  private int limit;

  @Mixin private BrokersWereOption brokersWere;

  @Mixin private DetailOptions details;

  @Mixin private FormOptions output;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description =
          "Write the blocked partitions and the figures for Prometheus' textfile collector; - is standard output.")
  private String metrics;

  @Mixin private RedactOptions redact;

  private Redaction redaction;

  @Mixin private ThreadsOption threads;

  @Mixin private ReadingOptions reading;

  public TxnsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    OptionalInt nodeId = broker.given(spec.commandLine(), cluster);
    if (cluster.isGiven(spec.commandLine()) != directories.isEmpty()) {
      throw problem("name either a broker's log dir or --bootstrap-server HOST:PORT");
    }
    PartitionSelection selection = partitions.given(spec.commandLine());
    TransactionFilter filter = filter();
    if (metrics != null && transactionalId != null) {
      throw problem(
          "--metrics has all transactional ids, and cannot be combined with --transactional-id");
    }
    if (stateFile != null && !directories.isEmpty()) {
      throw problem("--state needs --bootstrap-server HOST:PORT");
    }
    List<List<Path>> brokers = brokers(directories);
    redaction = redact.given(spec.commandLine(), console, brokers).redaction();
    if (directories.isEmpty()) {
      return ofCluster(selection, nodeId, detail);
    }
    if (metrics != null) {
      return survey(brokers, selection, detail);
    }
    if (transactionalId != null) {
      return acrossPartitions(selection, filter, detail).code();
    }
    if (brokers.size() == 1 && isOfOneReplica(brokers.get(0), selection)) {
      return list(request(brokers.get(0), selection), OtherBrokers.NONE, report -> report, detail);
    }
    return producerId != null && selection.takesAll()
        ? acrossPartitions(selection, filter, detail).code()
        : survey(brokers, selection, detail);
  }

  private boolean namesOnePartition(PartitionSelection selection) {
    return selection.partitions().size() == 1 && selection.topicGlobs().isEmpty();
  }

  /**
   * Whether one partition of one broker is named, or is all that there is beside internal topics.
   */
  private boolean isOfOneReplica(List<Path> paths, PartitionSelection selection) {
    return (namesOnePartition(selection) || selection.takesAll())
        && !ReplicaChoice.isAmbiguous(console.view(), paths, !selection.takesAll());
  }

  private int ofCluster(PartitionSelection selection, OptionalInt nodeId, TextLength detail) {
    if (transactionalId != null) {
      throw problem(
          "--transactional-id needs directories; run logdiff collect and give its directories");
    }
    boolean isOfOne = namesOnePartition(selection) && metrics == null;
    try (TransactionFetch fetch =
        TransactionFetch.of(
            console,
            spec.commandLine(),
            cluster,
            selection,
            nodeId,
            open && !aborted && !isOfOne,
            isOfOne)) {
      LostMarkerNotes lost = LostMarkerNotes.of(fetch, stateFile, selection);
      if (cluster.wantsEstimate()) {
        return fetch.printEstimate(console, isOfOne);
      }
      if (isOfOne) {
        OtherBrokers others = fetch.fetchAll();
        Path logDir = fetch.evidence().orElseThrow().oneReplicaOfEach().get(0).getParent();
        return list(request(List.of(logDir), selection), others, lost::addedTo, detail);
      }
      String objection = output.objection(List.of());
      if (objection != null) {
        return refuse(objection);
      }
      SurveyReport found =
          fetch.survey(surveyRequest(List.of(), PartitionSelection.ALL, fetch.statePartitions()));
      return tell(lost.addedTo(found), fetch.directories().stream().map(List::of).toList(), detail);
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private SurveyRequest surveyRequest(
      List<List<Path>> brokers, PartitionSelection selection, OptionalInt statePartitions) {
    return new SurveyRequest(
        brokers,
        selection,
        filter(),
        limit,
        threads.threads(spec.commandLine()),
        statePartitions,
        console.brokerNames());
  }

  private int survey(List<List<Path>> brokers, PartitionSelection selection, TextLength detail) {
    SurveyRequest request = surveyRequest(brokers, selection, OptionalInt.empty());
    String objection = output.objection(brokers);
    if (objection != null) {
      return refuse(objection);
    }
    SurveyReport found;
    try (ProgressLine progress = console.progress()) {
      found = TransactionListing.survey(console.view(), request, progress);
    }
    return tell(found, brokers, detail);
  }

  /**
   * @param brokers none if a running cluster has no open transaction
   */
  private int tell(SurveyReport found, List<List<Path>> brokers, TextLength detail) {
    found.failures().forEach(console::complain);
    if (found.failures().isEmpty() && found.isIncomplete()) {
      console.complain("not everything could be examined; what is listed may be incomplete");
    }
    redaction.numbering(console.view(), brokers);
    Result<SurveyReport> result =
        resultOf(
            found,
            SurveyReport.class,
            brokers,
            each -> OpenTransactionResults.of(console.view(), each));
    SurveyReport report = result.report();
    ExitStatus status = TxnsStatus.of(report);
    boolean written =
        FormOptions.writeTo(
            metrics,
            console,
            out ->
                SurveyMetrics.write(
                    report,
                    MonitoringOptions.runNameOf(metrics),
                    status.code(),
                    Instant.now(),
                    out));
    console.log().monitored(status.code());
    written &=
        output.write(
            console,
            json ->
                JsonDocument.write(
                    SurveyJson.of(result, tool(redaction)), console.brokerNames(), json),
            FormOptions.endingWithVerdict(
                console,
                text ->
                    new SurveyRenderer(
                            output.paint(console),
                            console.printable(),
                            detail,
                            listed(detail, SURVEYED_ON_SCREEN))
                        .render(result, filter(), text)));
    return status.and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private int list(
      TransactionsRequest request,
      OtherBrokers others,
      UnaryOperator<TransactionsReport> completion,
      TextLength detail) {
    String objection = output.objection(List.of(request.directories()));
    if (objection != null) {
      return refuse(objection);
    }
    TransactionsReport report;
    try (ProgressLine progress = console.progress()) {
      report =
          completion.apply(
              TransactionListing.run(
                  console.view(), request, others, console.brokerNames(), progress));
    }
    report.failures().forEach(console::complain);
    if (report.failures().isEmpty() && report.isIncomplete()) {
      console.complain("not everything could be examined; what is listed may be wrong");
    }
    redaction.numbering(console.view(), List.of(request.directories()));
    return TxnsStatus.of(report).and(write(report, request, tool(redaction), detail)).code();
  }

  private ExitStatus acrossPartitions(
      PartitionSelection selection, TransactionFilter filter, TextLength detail) {
    if (!selection.takesAll()) {
      throw problem("--partition and --topic cannot be combined with --transactional-id");
    }
    List<List<Path>> brokers = brokers(directories);
    String objection = output.objection(brokers);
    if (objection != null) {
      console.complain(objection);
      return ExitStatus.NOT_DONE;
    }
    WholeTransactionsReport found =
        WholeTransactions.run(
            console.view(),
            brokers,
            Optional.ofNullable(transactionalId),
            filter,
            limit,
            console.brokerNames());
    found.failures().forEach(console::complain);
    WholeTransactionsReport report = redaction.of(found, WholeTransactionsReport.class);
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(
                    WholeTransactionsJson.of(report, tool(redaction)), console.brokerNames(), json),
            text ->
                new WholeTransactionsRenderer(
                        output.paint(console),
                        console.printable(),
                        detail,
                        listed(detail, WHOLE_ON_SCREEN))
                    .render(report, text));
    return TxnsStatus.of(report).and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  /** The result as it is shown, which may be redacted. */
  private <R extends Record> Result<R> resultOf(
      R found, Class<R> type, List<List<Path>> brokers, Function<R, Result<R>> planned) {
    Result<R> result =
        new GivenCluster(
                console.view(),
                brokers,
                GivenConfig.NONE,
                false,
                console.brokerNames(),
                System.currentTimeMillis())
            .complete(planned.apply(found), Set.of(), Progress.NONE);
    return RedactedResult.of(redaction, result, type, planned);
  }

  private ExitStatus write(
      TransactionsReport found, TransactionsRequest request, ToolJson tool, TextLength detail) {
    Result<TransactionsReport> result =
        resultOf(
            found,
            TransactionsReport.class,
            List.of(request.directories()),
            each -> OpenTransactionResults.of(console.view(), each));
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(TransactionsJson.of(result, tool), console.brokerNames(), json),
            text ->
                new TransactionsRenderer(
                        console.view(),
                        output.paint(console),
                        console.printable(),
                        detail,
                        listed(detail, ENDED_ON_SCREEN))
                    .render(result, request.filter(), text));
    return written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private int listed(TextLength detail, int onScreen) {
    return detail == TextLength.VERBOSE
            || spec.commandLine().getParseResult().hasMatchedOption("--limit")
        ? limit
        : onScreen;
  }

  private TransactionsRequest request(List<Path> logDirs, PartitionSelection selection) {
    return new TransactionsRequest(
        logDirs, selection.partitions().stream().findFirst(), filter(), limit);
  }

  private TransactionFilter filter() {
    if (producerId != null && producerId < 0) {
      throw problem("--producer: " + producerId + " is not a producer id; ids begin at 0");
    }
    if (limit < 0 || limit > MOST_LISTED) {
      throw problem("--limit: " + limit + " is not between 0 and " + MOST_LISTED);
    }
    return new TransactionFilter(
        open, aborted, producerId == null ? OptionalLong.empty() : OptionalLong.of(producerId));
  }
}
