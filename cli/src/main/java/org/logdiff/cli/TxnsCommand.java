package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.logdiff.analysis.TransactionListing;
import org.logdiff.analysis.TransactionsRequest;
import org.logdiff.analysis.WholeTransactions;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.select.PartitionSelection;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.cluster.FetchedEvidence;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.json.ToolJson;
import org.logdiff.cli.json.TransactionsJson;
import org.logdiff.cli.json.WholeTransactionsJson;
import org.logdiff.cli.option.BrokerOption;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.OnePartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.redact.Redaction;
import org.logdiff.cli.text.TransactionsRenderer;
import org.logdiff.cli.text.WholeTransactionsRenderer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the transactions of one replica. */
@Command(
    name = "txns",
    sortOptions = false,
    description = {
      "Shows the transactions of one replica.",
      "Also what blocks its read_committed consumers. With several directories or a"
          + " transactional id: one producer's transactions across all partitions."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff txns DIR [--partition T-P] [--open] [OPTION...]",
      "       logdiff txns DIR DIR... (--transactional-id ID | --producer N)"
    },
    parameterListHeading = "%nDirectory:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The transactions were listed, even if some are stuck.",
      "2:Something that was asked for could not be done, or part of the log was unreadable."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff txns /mnt/kafka1 --partition foo-0 --open",
      "  logdiff txns /mnt/kafka1/foo-0 --producer 2000",
      "",
      "Outcomes are shown as this replica serves them. If it missed a marker, they are",
      "wrong; only comparing the replicas can show that."
    })
final class TxnsCommand extends ConsoleCommand {
  /** Each listed transaction is kept on the heap, some hundred bytes. */
  private static final int MOST_LISTED = 100_000;

  private static final int ENDED_ON_SCREEN = 5;
  private static final int WHOLE_ON_SCREEN = 3;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "A broker's log dir, several of one broker joined by commas, or a partition directory."
      })
  private List<String> directories = new ArrayList<>();

  @Mixin private OnePartitionOptions partition;

  @Mixin private ClusterOptions cluster;

  @Mixin private BrokerOption broker;

  @Option(names = "--open", description = "Only transactions that are open.")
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
          "How many ended transactions to list, the last ones; open ones always are. Default: what fits a screen; 100 with --verbose and in JSON.")
  private int limit;

  @Mixin private DetailOptions details;

  @Mixin private FormOptions output;

  @Mixin private RedactOptions redact;

  @Mixin private ReadingOptions reading;

  TxnsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    Detail detail = details.given(spec.commandLine(), console);
    OptionalInt nodeId = broker.given(spec.commandLine(), cluster);
    if (cluster.isGiven(spec.commandLine()) != directories.isEmpty()) {
      throw problem("name either a broker's log dir or --bootstrap-server HOST:PORT");
    }
    if (directories.isEmpty()) {
      return ofRunningBroker(nodeId, detail);
    }
    TransactionsRequest request = request(paths(directories.get(0)));
    if (directories.size() > 1 || transactionalId != null) {
      return acrossPartitions(request.filter(), detail).code();
    }
    return list(request, detail);
  }

  private int ofRunningBroker(OptionalInt nodeId, Detail detail) {
    Optional<String> name = request(List.of()).partition();
    if (name.isEmpty() || transactionalId != null) {
      throw problem(
          "--bootstrap-server needs --partition T-P here; for one producer in all partitions, run logdiff collect and give its directories");
    }
    PartitionSelection selection = new PartitionSelection(List.of(name.get()), List.of());
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.planOne(selection, nodeId, cluster.wantsCoordinators()))) {
      return list(request(List.of(fetched.oneReplicaOfEach().get(0).getParent())), detail);
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private int list(TransactionsRequest request, Detail detail) {
    String objection = output.objection(List.of(request.directories()));
    if (objection != null) {
      return refuse(objection);
    }
    RedactOptions.Privacy privacy = redact.given(spec.commandLine(), console::complain);
    TransactionsReport report;
    try (ProgressLine progress = console.progress()) {
      report = TransactionListing.run(request, progress);
    }
    report.failures().forEach(console::complain);
    if (report.failures().isEmpty() && report.isIncomplete()) {
      console.complain("part of the log was unreadable; what is listed may be wrong");
    }
    Redaction redaction = privacy.redaction(request, report);
    return ExitStatus.of(report)
        .and(
            write(redaction.of(report, TransactionsReport.class), request, tool(redaction), detail))
        .code();
  }

  private ExitStatus acrossPartitions(TransactionFilter filter, Detail detail) {
    if (transactionalId == null && producerId == null) {
      throw problem("several directories need --transactional-id ID or --producer N");
    }
    if (partition.given(spec.commandLine()).isPresent()) {
      throw problem(
          "--partition needs a single DIR, and cannot be combined with --transactional-id");
    }
    List<List<Path>> brokers = brokers(directories);
    String objection = output.objection(brokers);
    if (objection != null) {
      console.complain(objection);
      return ExitStatus.NOT_DONE;
    }
    RedactOptions.Privacy privacy = redact.given(spec.commandLine(), console::complain);
    WholeTransactionsReport found =
        WholeTransactions.run(brokers, Optional.ofNullable(transactionalId), filter, limit);
    found.failures().forEach(console::complain);
    Redaction redaction = privacy.redaction(brokers, Optional.ofNullable(transactionalId), found);
    WholeTransactionsReport report = redaction.of(found, WholeTransactionsReport.class);
    boolean written =
        output.write(
            console,
            json -> WholeTransactionsJson.of(report, tool(redaction)).write(json),
            text ->
                new WholeTransactionsRenderer(
                        output.paint(console),
                        console.printable(),
                        detail,
                        listed(detail, WHOLE_ON_SCREEN))
                    .render(report, text));
    return written && report.failures().isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private ExitStatus write(
      TransactionsReport report, TransactionsRequest request, ToolJson tool, Detail detail) {
    boolean written =
        output.write(
            console,
            json -> TransactionsJson.of(report, tool).write(json),
            text ->
                new TransactionsRenderer(
                        output.paint(console),
                        console.printable(),
                        detail,
                        listed(detail, ENDED_ON_SCREEN))
                    .render(report, request.filter(), text));
    return written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private int listed(Detail detail, int onScreen) {
    return detail == Detail.VERBOSE
            || spec.commandLine().getParseResult().hasMatchedOption("--limit")
        ? limit
        : onScreen;
  }

  private TransactionsRequest request(List<Path> logDirs) {

    if (producerId != null && producerId < 0) {
      throw problem("--producer: " + producerId + " is not a producer id; ids begin at 0");
    }
    if (limit < 0 || limit > MOST_LISTED) {
      throw problem("--limit: " + limit + " is not between 0 and " + MOST_LISTED);
    }
    return new TransactionsRequest(
        logDirs,
        partition.given(spec.commandLine()),
        new TransactionFilter(
            open, aborted, producerId == null ? OptionalLong.empty() : OptionalLong.of(producerId)),
        limit);
  }
}
