package org.logdiff.cli.fleet;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.CapacityOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.ReadingOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the partitions of many clusters. */
@Command(
    name = "fleet",
    sortOptions = false,
    description = {
      "Compares the partitions of many clusters.",
      "Writes a row for each partition, and a summary. A second run skips what is already"
          + " done, unless files or options have changed."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff fleet EVIDENCE --out DIR [--shard I/N] [OPTION...]",
      "       logdiff fleet --merge --out DIR"
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The replicas agree. With --shard: the rows were stored, whatever their verdicts.",
      "1:At least one finding of severity error.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but a verdict is undetermined."
    })
public final class FleetCommand extends ConsoleCommand {
  private static final Pattern SHARD = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

  private static final Set<String> OF_MERGE =
      Set.of("--merge", "--out", "--metrics", "--run-name", "--markdown", "--junit");

  @Parameters(
      arity = "0..1",
      paramLabel = "EVIDENCE",
      description =
          "A folder laid out as CLUSTER/BROKER, with log dirs or archives from logdiff collect.")
  private Path evidence;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "The directory for the results, outside EVIDENCE.")
  private Path out;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Do only part I of N, counting from 0.")
  private String shard;

  @Option(names = "--merge", description = "Merge the results of the shards in DIR.")
  private boolean merges;

  @Mixin private FleetOptions options;
  @Mixin private MonitoringOptions monitoring;

  @Mixin private CapacityOptions capacity;
  @Mixin private ReadingOptions reading;

  public FleetCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    List<String> given =
        spec.commandLine().getParseResult().matchedOptions().stream()
            .map(OptionSpec::longestName)
            .toList();
    if (merges && !OF_MERGE.containsAll(given)) {
      throw problem(
          "--merge takes only --out, --metrics, --markdown and --junit; give the other options to the shards");
    }
    if (!merges && evidence == null) {
      throw problem("name the folder that holds CLUSTER/BROKER");
    }
    if (shard != null && !FormOptions.outputs(spec).isEmpty()) {
      throw problem("a shard has no summary: give --metrics, --markdown and --junit to --merge");
    }
    String refusal = FormOptions.objection(spec, List.of(Stream.ofNullable(evidence).toList()));
    if (refusal != null) {
      return refuse(refusal);
    }
    ResultFiles files = new LocalResultFiles(out.toAbsolutePath());
    FleetResults results = new FleetResults(files);
    try {
      String objection =
          EvidenceGuard.of(List.of(Stream.ofNullable(evidence).toList())).objection(out);
      if (objection != null) {
        return refuse("will not write to " + objection);
      }
      if (!merges) {
        compare(evidence.toAbsolutePath().normalize(), results, new ShardStates(files));
      }
      if (shard != null) {
        return ExitStatus.CLEAN.code();
      }
      FleetSummary summary = results.merge();
      if (merges) {
        if (!new ShardStates(files).merge(summary)) {
          console.complain(
              "no shard has run since the last merge, so these are the same results again");
        }
      }
      if (FormOptions.outputs(spec).containsValue("-")) {
        FleetRenderer.store(summary, files);
      } else {
        FleetRenderer.publish(summary, files, console);
      }
      ExitStatus status = FleetOutcome.status(summary);
      boolean written =
          monitoring.write(console, () -> FleetOutcome.forMonitoring(summary), status.code());
      return status.and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
    } catch (IOException e) {
      return refuse(
          (e instanceof FileSystemException failure ? failure.getFile() + ": " : "")
              + OutputFile.reason(e));
    }
  }

  private void compare(Path root, FleetResults results, ShardStates states) throws IOException {
    Matcher part = SHARD.matcher(Objects.requireNonNullElse(shard, "0/1"));
    if (!part.matches() || Integer.parseInt(part.group(1)) >= Integer.parseInt(part.group(2))) {
      throw problem(
          "--shard: '" + shard + "' is not a shard; four shards are 0/4, 1/4, 2/4 and 3/4");
    }
    int index = Integer.parseInt(part.group(1));
    int count = Integer.parseInt(part.group(2));
    states.started(index, count);
    FleetSettings settings =
        options.settings(spec.commandLine(), Build.current().toString(), console::complain);
    int threads = capacity.threads(spec.commandLine());
    FleetPlan plan =
        FleetPlan.of(
            console.view(),
            root,
            clusters -> {
              Queue<Bundle> bundles = new ConcurrentLinkedQueue<>();
              WorkThreads.share(
                  threads,
                  clusters.size(),
                  i ->
                      bundles.addAll(
                          ClusterPlanner.bundles(
                              console.view(), root.resolve(clusters.get(i)), settings)));
              return List.copyOf(bundles);
            });
    results.begin(plan);
    List<Bundle> own = plan.shard(index, count);
    List<Bundle> left = results.notDone(own);
    console.advise(
        (shard == null ? "" : "Shard " + shard + ": ")
            + Figures.count(left.size(), "group")
            + " of partitions to compare, "
            + (own.size() - left.size())
            + " done already.");
    try (ProgressLine progress = console.progress()) {
      progress.planned("", () -> FleetPlan.weightOf(left));
      Map<String, Long> done = new HashMap<>();
      new FleetWorker(console.view(), root, settings, threads, capacity.memoryBytes())
          .compare(
              left,
              (bundle, result) -> {
                results.store(bundle, result);
                progress.advanced(
                    bundle.cluster(), done.merge(bundle.cluster(), bundle.weight(), Long::sum), 0);
              });
    }
    states.finished(index, count);
  }
}
