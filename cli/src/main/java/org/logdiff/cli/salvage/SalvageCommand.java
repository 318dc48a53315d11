package org.logdiff.cli.salvage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescuePlanner;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.command.export.LogOutcome;
import org.logdiff.analysis.command.salvage.Salvage;
import org.logdiff.analysis.command.salvage.SalvageReport;
import org.logdiff.analysis.command.salvage.SalvageRequest;
import org.logdiff.analysis.diagnosis.check.account.Conclusion;
import org.logdiff.analysis.diagnosis.cleaner.UnwritableOutputException;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.OnePartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.RescueJson;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.layout.LogDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a new partition directory from a damaged or deleted one. */
@Command(
    name = "salvage",
    sortOptions = false,
    description = {
      "Writes a new partition directory that a broker loads, with every intact batch.",
      "It says what is lost, checks the result, and gives the steps to put it in place."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff salvage DIR... [--partition T-P] --out NEW [OPTION]...",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:NEW is written, and nothing is lost.",
      "1:NEW is written, but offsets are lost or its check has found an error.",
      "2:Nothing is written; the message says why.",
      "3:NEW is written, but it may lack records; the report says which."
    },
    footerHeading = "%nExamples:%n",
    footer = "  logdiff salvage /mnt/kafka1 -p foo-0 --out salvaged/foo-0 --beside /mnt/kafka2")
public final class SalvageCommand extends ConsoleCommand {
  private static final Map<String, LogOutcome> OUTCOMES =
      Map.of("commit", LogOutcome.COMMITTED, "abort", LogOutcome.ABORTED, "open", LogOutcome.OPEN);

  @Parameters(
      paramLabel = "DIR",
      arity = "1..*",
      description = "A broker's log dirs, a partition directory of any name, or one segment.")
  private List<String> directories;

  @Mixin private OnePartitionOptions partition;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "NEW",
      description = "The new partition directory. It must not exist, nor lie in a log dir.")
  private Path out;

  @Option(
      names = "--beside",
      arity = "1..*",
      paramLabel = "DIR",
      description = "The other brokers that have the partition. Their replicas fill holes.")
  private List<String> beside = new ArrayList<>();

  @Option(
      names = "--with-deleted",
      description =
          "Also bring back the records that retention or DeleteRecords has deleted and the broker has not yet erased, as in .log.deleted files.")
  private boolean withDeleted;

  @Option(
      names = "--topic-id",
      paramLabel = "ID",
      description = "The id of the topic that NEW is for, if it was created again.")
  private String topicId;

  @Option(
      names = "--outcome",
      paramLabel = "OFFSET=END",
      description =
          "How the transaction that begins at OFFSET has ended, if nothing proves it: commit,"
              + " abort or open. May be repeated.")
  private List<String> outcomes = new ArrayList<>();

  @Option(
      names = "--keep-stopped",
      description =
          "End the steps with this broker still stopped. A plan adds this if it starts the broker itself.")
  private boolean keepsStopped;

  @Mixin private ConfigOption config;
  @Mixin private FormOptions form;
  @Mixin private ReadingOptions reading;

  public SalvageCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    SalvageRequest request = request();
    List<List<Path>> all = new ArrayList<>(request.beside());
    all.add(request.directories());
    all.add(request.emptyLogDirs());
    List<String> failures = new ArrayList<>();
    Optional<SalvageReport> report = Optional.empty();
    try (SalvagedDirectory output = new SalvagedDirectory(out);
        ProgressLine progress = console.progress()) {
      Stream.of(output.objection(EvidenceGuard.of(all)), form.objection(all))
          .filter(Objects::nonNull)
          .forEach(failures::add);
      if (failures.isEmpty()) {
        report = Salvage.run(console.view(), request, output, progress, failures);
      }
      if (report.isPresent()) {
        output.publish();
      }
    } catch (IOException e) {
      IOException cause = e instanceof UnwritableOutputException ? (IOException) e.getCause() : e;
      failures.add(out + " was not written: " + Unreadable.why(cause));
    }
    failures.forEach(console::complain);
    return failures.isEmpty() ? tell(report.orElseThrow()).code() : ExitStatus.NOT_DONE.code();
  }

  private ExitStatus tell(SalvageReport report) {
    RescuePlan plan = RescuePlanner.ofSalvage(report.replacement(), keepsStopped);
    RescuePlan withoutDowntime = RescuePlanner.withoutDowntime(report.replacement());
    boolean isTold =
        form.write(
            console,
            json ->
                JsonDocument.write(
                    RescueJson.of(report, withoutDowntime, plan, tool()),
                    console.brokerNames(),
                    json),
            text ->
                new SalvageRenderer(text, form.paint(console), console.printable())
                    .render(report, PlanWords.of(withoutDowntime), PlanWords.of(plan)));
    Conclusion conclusion = report.conclusion();
    return (conclusion.hasError() ? ExitStatus.ERROR_FOUND : ExitStatus.CLEAN)
        .and(conclusion.isOpen() ? ExitStatus.UNDETERMINED : ExitStatus.CLEAN)
        .and(isTold ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  /**
   * The log dir of a replaced disk has no records, and nothing that says whose it is. If nothing
   * else is given, the empty directories are read, which fails with the reason.
   */
  private List<Path> emptyLogDirs(List<List<Path>> given) {
    List<Path> all = given.stream().flatMap(List::stream).toList();
    List<Path> empty = all.stream().filter(this::isEmpty).toList();
    return empty.size() == all.size() ? List.of() : empty;
  }

  private boolean isEmpty(Path directory) {
    try {
      return LogDirectory.list(console.view(), directory)
          .filter(listing -> listing.entries().isEmpty())
          .isPresent();
    } catch (IOException e) {
      return false; // reading the log dirs reports it
    }
  }

  private List<Path> ofOneBroker(List<List<Path>> all, List<Path> empty) {
    List<List<Path>> given =
        all.stream()
            .map(paths -> paths.stream().filter(path -> !empty.contains(path)).toList())
            .filter(paths -> !paths.isEmpty())
            .toList();
    if (given.size() > 1 && Intake.of(console.view(), given).brokers().size() != 1) {
      throw problem(
          "these are not the log dirs of one broker; give the other brokers after --beside");
    }
    return given.stream().flatMap(List::stream).toList();
  }

  private SalvageRequest request() {
    Map<Long, LogOutcome> stated = new HashMap<>();
    for (String outcome : outcomes) {
      if (!outcome.matches("[0-9]{1,18}=(commit|abort|open)")) {
        throw problem("--outcome: '" + outcome + "' is not as in 3=commit, 3=abort or 3=open");
      }
      String[] parts = outcome.split("=", 2);
      if (stated.put(Long.parseLong(parts[0]), OUTCOMES.get(parts[1])) != null) {
        throw problem("--outcome: offset " + parts[0] + " is given twice");
      }
    }
    Optional<KafkaUuid> id =
        Optional.ofNullable(topicId)
            .flatMap(KafkaUuid::parse)
            .filter(x -> !x.equals(KafkaUuid.ZERO));
    if (topicId != null && id.isEmpty()) {
      throw problem(
          "--topic-id: '" + topicId + "' is not a topic id, as in c0qhth5BTCiYb1kfZt6KVw");
    }
    List<List<Path>> given = brokers(directories);
    List<Path> empty = emptyLogDirs(given);
    return new SalvageRequest(
        ofOneBroker(given, empty),
        empty,
        partition.given(spec.commandLine()),
        out,
        brokers(beside),
        id,
        stated,
        withDeleted,
        config.given(
            spec.commandLine(),
            console.view(),
            Stream.concat(given.stream(), brokers(beside).stream()).toList()),
        System.currentTimeMillis(),
        console.brokerNames());
  }
}
