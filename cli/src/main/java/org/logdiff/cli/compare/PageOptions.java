package org.logdiff.cli.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.compare.script.Script;
import org.logdiff.cli.compare.script.ScriptFile;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.decide.DecisionTable;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.key.history.AffectedKeys;
import org.logdiff.cli.key.history.DisputedKeysFile;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import picocli.CommandLine.Option;

/** Files for people that are written beside the results. */
public final class PageOptions {
  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the report as one self-contained HTML page; - is standard output.")
  private String report;

  @Option(
      names = "--remedy-script",
      paramLabel = "FILE",
      description =
          "Write a script that checks the cluster, and then writes the lost tombstones again. It holds the keys.")
  private String remedyScript;

  @Option(
      names = "--plan-script",
      paramLabel = "FILE",
      description =
          "Write the whole plan as a script that checks the cluster before each step. It changes nothing unless it is given --execute.")
  private String planScript;

  @Option(
      names = "--disputed-keys",
      paramLabel = "FILE",
      description =
          "Write the keys that the plan saves, with each replica's record, as lines of JSON.")
  private String disputedKeys;

  @Option(
      names = "--decision-table",
      paramLabel = "FILE",
      description =
          "Write the keys that the topics' teams have to decide, as a CSV table for the script's --decisions.")
  private String decisionTable;

  @Option(
      names = "--also-decided",
      description =
          "Have --disputed-keys write every key on which the logs differ, also in partitions for which this run's plan saves no keys. Use it when you compare a plan's backup.")
  private boolean isAlsoDecided;

  @Option(
      names = "--keys",
      paramLabel = "FILE",
      description =
          "Write every key on which consumers of the replicas disagree, live keys too, one per line: the partition, a tab, and the key as text or as 0x and hex; - is standard output.")
  private String keys;

  @Option(
      names = "--deleted-keys",
      paramLabel = "FILE",
      description =
          "Write only the keys whose tombstone a replica lacks, as --keys does, with a third column that says deleted or probably-deleted.")
  private String deletedKeys;

  /**
   * Writes the affected and the disputed keys, if they are wanted.
   *
   * @param confirm is told how many disputed keys are saved, if their file is complete
   * @return false if they could not all be written; this has then been complained about
   */
  public boolean writeKeys(
      Console console,
      Result<ComparisonReport> result,
      RecordDecoder decoder,
      Consumer<String> confirm) {
    Set<String> gaps = new LinkedHashSet<>();
    boolean written =
        FormOptions.writeTo(
            keys, true, console, out -> AffectedKeys.write(result.report(), out, gaps));
    written &=
        FormOptions.writeTo(
            deletedKeys, true, console, out -> AffectedKeys.writeDeleted(result, out, gaps));
    String option = keys == null ? "--deleted-keys" : "--keys";
    gaps.forEach(gap -> console.complain(option + ": the list may be incomplete: " + gap));
    written &= writeDecisionTable(console, result, decoder);
    return writeDisputedKeys(console, result, decoder, confirm) && written && gaps.isEmpty();
  }

  private boolean writeDecisionTable(
      Console console, Result<ComparisonReport> result, RecordDecoder decoder) {
    Set<String> gaps = new LinkedHashSet<>();
    DisputedKeysFile keysFile =
        new DisputedKeysFile(console.view(), console.brokerNames(), decoder);
    boolean written =
        FormOptions.writeTo(
            decisionTable,
            true,
            console,
            out -> {
              Path scratch =
                  TemporaryFiles.directory(Path.of(System.getProperty("java.io.tmpdir")));
              try {
                Path saved = scratch.resolve("saved.jsonl");
                writeScratch(saved, lines -> keysFile.write(result, false, lines, gaps));
                if (DecisionTable.write(console.view(), result.plan(), saved, decoder, out) == 0
                    && gaps.isEmpty()) {
                  console.complain(
                      "--decision-table: the table is empty, because the plan asks about no key");
                }
              } finally {
                TemporaryFiles.remove(scratch);
              }
            });
    gaps.forEach(gap -> console.complain("--decision-table: the table may be incomplete: " + gap));
    return written && gaps.isEmpty();
  }

  /** A failure here must not be held against the disk of the output. */
  private static void writeScratch(Path file, OutputFile.Content content) throws IOException {
    try {
      OutputFile.at(file.toString()).write(content);
    } catch (IOException e) {
      throw new IOException(
          "its temporary file in TMPDIR failed (%s); set TMPDIR to a folder with free space"
              .formatted(OutputFile.reason(e)),
          e);
    }
  }

  private boolean writeDisputedKeys(
      Console console,
      Result<ComparisonReport> result,
      RecordDecoder decoder,
      Consumer<String> confirm) {
    if (disputedKeys == null) {
      return true;
    }
    Optional<EarlierSave> earlier;
    try {
      earlier = EarlierSave.setAside(disputedKeys);
    } catch (IOException e) {
      console.notWritten(disputedKeys, OutputFile.reason(e), "the file there is of an EARLIER run");
      return false;
    }
    Set<String> gaps = new LinkedHashSet<>();
    long[] saved = {0};
    boolean written =
        FormOptions.writeTo(
            disputedKeys,
            true,
            console,
            out ->
                saved[0] =
                    new DisputedKeysFile(console.view(), console.brokerNames(), decoder)
                        .write(result, isAlsoDecided, out, gaps));
    if (earlier.isPresent() && !(written && earlier.get().deleteIfWithin(Path.of(disputedKeys)))) {
      console.advise(
          "--disputed-keys: the file of an earlier run is now "
              + earlier.get().aside().getFileName()
              + ". Keep it, because it may have values that a rebuild has removed since.");
    }
    if (written && gaps.isEmpty()) {
      if (saved[0] == 0) {
        console.complain(
            "--disputed-keys: the list is empty: "
                + (result.report().failures().isEmpty()
                        && result.report().verdict() != Verdict.UNDETERMINED
                    ? "the plan leaves no key's value to be chosen"
                    : "not everything could be compared"));
      } else {
        confirm.accept(
            "Saved " + Figures.count(saved[0], "key") + " in " + disputedKeys + doubt(result));
      }
    }
    gaps.forEach(gap -> console.complain("--disputed-keys: the list may be incomplete: " + gap));
    return written && gaps.isEmpty();
  }

  /** A plan for slim copies has its reader check that the whole copies prove as much. */
  private static String doubt(Result<ComparisonReport> result) {
    long unknown =
        result.partitions().stream()
            .map(PartitionResult::assessment)
            .filter(each -> !each.disputes().keys().isEmpty() && each.provenSources().isEmpty())
            .count();
    return unknown == 0
        ? ""
        : ". The correct replica is unknown in "
            + Figures.count(unknown, "partition.", "partitions.");
  }

  /** Whether a file that is wanted is made from a partition's replicas, and not from its report. */
  public boolean needsReplicasOf(PartitionReport partition) {
    return (disputedKeys != null || decisionTable != null)
        && DisputedKeysFile.mayHaveKeysOf(partition);
  }

  /** Whether a file is wanted by which keys can be deleted. */
  public boolean mayDeleteKeys() {
    return remedyScript != null
        || planScript != null
        || disputedKeys != null
        || decisionTable != null;
  }

  public boolean wantsReport() {
    return report != null;
  }

  /**
   * Writes those that are wanted.
   *
   * @return false if one could not be written; this has then been complained about
   */
  public boolean write(
      Console console, FormOptions.Rendering page, Supplier<Script> remedy, Supplier<Script> plan) {
    boolean isPageWritten = FormOptions.writeTo(report, console, page);
    boolean isRemedyWritten = ScriptFile.write("--remedy-script", remedyScript, console, remedy);
    return ScriptFile.write("--plan-script", planScript, console, plan)
        && isRemedyWritten
        && isPageWritten;
  }

  /** Says how to run the script of the plan, if that is in a file. */
  void tellHowToRun(Console console) {
    if (planScript != null && OutputFile.at(planScript).isStored() && !console.isWithin()) {
      String start = "bash " + PosixShell.word(planScript);
      console.advise(
          "See what the script would change: " + start + " HOST:PORT [CLIENT.PROPERTIES]");
      console.advise(
          "Then carry out the plan: " + start + " --execute HOST:PORT [CLIENT.PROPERTIES]");
    }
  }
}
