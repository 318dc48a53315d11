package org.logdiff.cli.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTables;
import org.logdiff.analysis.diagnosis.cleaner.table.TableRequest;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.compare.html.CleanerSection;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.output.cleaner.CleanerGrid;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;

/** Reads the cleaners' tables for an HTML page. */
public final class PageCleaners {
  /** Each table reads replicas again, and an outage hits hundreds of partitions alike. */
  private static final int MOST_TABLES = 3;

  private PageCleaners() {}

  /**
   * The tables of the first partitions with a loss; those with an error come first.
   *
   * @param shown the report of the page, which may be redacted or an excerpt
   * @param compared gives a partition's report before redaction, by its name on the page
   */
  public static CleanerSection read(
      Console console,
      ComparisonRequest request,
      ComparisonReport shown,
      Function<String, PartitionReport> compared,
      KeyDisclosure keys,
      long atMs) {
    List<PartitionReport> withLoss =
        shown.partitions().stream()
            .filter(CleanerTables::hasLoss)
            .sorted(Comparator.comparing(partition -> partition.verdict() != Verdict.INCONSISTENT))
            .toList();
    if (withLoss.isEmpty()) {
      return CleanerSection.NONE;
    }
    CleanerTables tables =
        new CleanerTables(
            console.view(), request.directories(), request.brokerNames(), request.config());
    List<CleanerGrid> grids = new ArrayList<>();
    Set<String> omissions = new LinkedHashSet<>();
    for (PartitionReport partition : withLoss.stream().limit(MOST_TABLES).toList()) {
      PartitionReport original = compared.apply(partition.partition());
      if (!tables.hasOwnFiles(original)) {
        omissions.add("Not shown: " + CleanerGrid.NEEDS_OWN_FILES + ".");
        continue;
      }
      try (ProgressLine progress = console.progress()) {
        grids.add(
            CleanerGrid.of(
                tables.of(original, partition, TableRequest.examples(atMs), progress),
                new KeyLine(new Printable(true), keys)));
      } catch (IOException e) {
        // The reason has a path, which a redacted page must not show.
        console.advise("logdiff: the page lacks a table of the cleaners: " + Unreadable.why(e));
        omissions.add(
            "Not shown: a replica of " + partition.partition() + " could not be read again.");
      }
    }
    if (withLoss.size() > MOST_TABLES) {
      omissions.add(
          "For each of the other partitions, run: "
              + console
                  .printable()
                  .inputs()
                  .in(Command.of("logdiff clean", Command.ALL_BROKERS, "--partition NAME"))
                  .command()
                  .text());
    }
    return new CleanerSection(grids, List.copyOf(omissions));
  }

  /** Finds a partition by its redacted name. Redaction keeps the order of the partitions. */
  public static Function<String, PartitionReport> originals(
      ComparisonReport compared, ComparisonReport redacted) {
    List<String> names = redacted.partitions().stream().map(PartitionReport::partition).toList();
    return name -> compared.partitions().get(names.indexOf(name));
  }
}
