package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.CleaningReplay;
import org.logdiff.analysis.CleaningRequest;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTables;
import org.logdiff.analysis.diagnosis.cleaner.table.TableRequest;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.clean.CleanedDirectories;
import org.logdiff.cli.clean.RecordKeys;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.option.BrokerArgument;
import org.logdiff.cli.output.cleaner.CleanerGrid;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.format.layout.PartitionDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Says why an offset is there, or is not. */
@Command(
    name = "why",
    description = {
      "Explains why an offset is present or gone, on each replica.",
      "On all brokers of a partition, it shows the table of 'clean --explain'. On one broker, it simulates a pass. It adds the comparison's findings."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "why [OFFSET]")
final class WhyCommand extends ShowingCommand {
  @Parameters(arity = "0..1", paramLabel = "OFFSET", description = "Default: where you are.")
  private Long offset;

  WhyCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    List<HeldReplica> replicas = session().replicas();
    long asked = session().offset(offset);
    session().move(session().position().at(asked));
    WhyText text =
        new WhyText(session().console().out(), session().paint(), session().printableForReplicas());
    int status = DONE;
    if (areFetched(replicas)) {
      new EntryView(session()).around(asked, 1, 1);
      text.ofFetchedReplicas();
    } else if (!showsTable(replicas, asked, text)) {
      for (HeldReplica replica : replicas) {
        CleaningReport report = replay(replica, asked);
        report.failures().forEach(session().console()::complain);
        status = report.isIncomplete() ? NOT_DONE : status;
        text.replica(replica.broker(), report);
      }
    }
    if (session().holdings().ofPartition(replicas.get(0).partition()).size() > 1) {
      String partition = replicas.get(0).partition().toString();
      text.findings(asked, new Comparisons(session()).about(partition, asked));
    }
    return status;
  }

  /**
   * False if there is only one replica, or if the comparison does not cover just these replicas.
   */
  private boolean showsTable(List<HeldReplica> replicas, long asked, WhyText text)
      throws NotHere, IOException {
    if (replicas.size() < 2) {
      return false;
    }
    Set<Path> directories =
        replicas.stream().map(HeldReplica::directory).collect(Collectors.toSet());
    String partition = replicas.get(0).partition().toString();
    Comparisons.Compared compared = new Comparisons(session()).of(partition);
    Optional<PartitionReport> report =
        compared
            .reportOf(partition)
            .filter(each ->
                each.replicas().stream()
                    .map(ReplicaSummary::directory)
                    .collect(Collectors.toSet())
                    .equals(directories));
    ComparisonRequest request = compared.recipe().request();
    CleanerTables tables =
        new CleanerTables(
            session().view(), request.directories(), request.brokerNames(), request.config());
    if (report.isEmpty() || !tables.hasOwnFiles(report.get())) {
      return false;
    }
    PartitionReport listed = ListedFindings.in(report.get(), request.listedFindings());
    TableRequest rows = TableRequest.examples(session().settings().atMs()).only(List.of(asked));
    CleanerTable table;
    try (ProgressLine progress = session().console().progress()) {
      table = tables.of(listed, rows, progress);
    }
    text.table(
        CleanerGrid.of(
            table,
            new KeyLine(session().console().printable(), session().settings().keys()),
            new RecordKeys(
                    session().console(), replicas.stream().map(HeldReplica::directory).toList())
                .at(rows.offsets().orElseThrow())));
    return true;
  }

  private boolean areFetched(List<HeldReplica> replicas) throws IOException {
    for (HeldReplica replica : replicas) {
      Optional<PartitionDirectory> directory =
          PartitionDirectory.list(session().view(), replica.directory());
      if (directory.isEmpty() || FetchedReplica.in(directory.get()).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private CleaningReport replay(HeldReplica replica, long asked) throws IOException {
    CleaningRequest request;
    try {
      request =
          new CleaningRequest(
              BrokerArgument.paths(
                  session().holdings().argument(session().holdings().placeOf(replica))),
              Optional.of(replica.partition().toString()),
              session().settings().atMs(),
              1,
              Optional.empty(),
              GivenConfig.of(List.of()),
              0,
              OptionalLong.of(asked),
              false);
    } catch (InvalidConfigException e) {
      throw new IllegalStateException(e);
    }
    try (CleanedDirectories nowhere = new CleanedDirectories(Optional.empty());
        ProgressLine progress = session().console().progress()) {
      return CleaningReplay.run(
          session().view(), request, nowhere, session().console().brokerNames(), progress);
    }
  }
}
