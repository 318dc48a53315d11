package org.logdiff.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.util.SerializableConfiguration;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.fleet.Bundle;
import org.logdiff.cli.fleet.FleetOptions;
import org.logdiff.cli.fleet.FleetPlan;
import org.logdiff.cli.fleet.FleetRenderer;
import org.logdiff.cli.fleet.FleetResults;
import org.logdiff.cli.fleet.FleetSettings;
import org.logdiff.cli.fleet.FleetSummary;
import org.logdiff.cli.fleet.LocalResultFiles;
import org.logdiff.cli.fleet.ResultFiles;
import org.logdiff.cli.option.MemorySize;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code logdiff fleet} with Spark's tasks as the shards. */
@Command(
    name = "logdiff-spark.jar",
    exitCodeOnExecutionException = 2,
    description = "Compares the partitions of many clusters, as logdiff fleet does.")
public final class FleetJob implements Callable<Integer> {
  private static final String ROW =
      "cluster STRING, partition STRING, verdict STRING, bytes BIGINT, gravity INT, consequence STRING, wrong ARRAY<STRING>, probablyWrong ARRAY<STRING>, right ARRAY<STRING>, now STRING, "
          + "findings ARRAY<STRUCT<id: STRING, fingerprint: STRING, severity: STRING, confidence: STRING, certainty: STRING, replica: STRING, offset: BIGINT, sinceMs: BIGINT, summary: STRING, broker: STRING, loss: STRUCT<fingerprint: STRING, notListed: INT>>>, "
          + "findingsNotListed BIGINT, findingsKnown INT, notExamined ARRAY<STRING>, failures ARRAY<STRING>";
  private static final Pattern LOCAL = Pattern.compile("local(?:\\[(\\d+|\\*)(?:, *(\\d+))?])?");

  /** Each task reads its cluster's witnesses, so it should have enough to do. */
  private static final long TASK_WEIGHT = 4L << 30;

  @Parameters(
      paramLabel = "EVIDENCE",
      description = "Laid out as CLUSTER/BROKER: a path, or a URI with s3a, hdfs or file.")
  private String evidence;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "OUT",
      description = "Where the results go; all executors must reach it.")
  private String out;

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      converter = MemorySize.class,
      description = "Direct memory for each task. Default: 128m.")
  private long memoryBytes = 128L << 20;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "For a large partition, or a cluster of archives. Default: 4.")
  private int threads = 4;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Mixin private FleetOptions options;
  @Spec private CommandSpec spec;
  private final Console console = Console.ofProcess();

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT);
    int status = new CommandLine(new FleetJob()).execute(arguments);
    if (status != 0) {
      System.exit(status);
    }
  }

  /**
   * As of a shard, the status does not depend on the rows: Spark's managers would run the job
   * again.
   */
  @Override
  public Integer call() {
    FleetSettings settings =
        options.settings(spec.commandLine(), Build.current().toString(), console::complain);
    SparkConf conf = new SparkConf().setIfMissing("spark.app.name", "logdiff");
    int tries = conf.getInt("spark.task.maxFailures", 4);
    int cores = conf.getInt("spark.executor.cores", 0);
    Matcher local = LOCAL.matcher(conf.get("spark.master", "local[*]"));
    if (local.matches()) { // by itself, local mode tries a task only once
      String slots = Objects.requireNonNullElse(local.group(1), "1");
      tries = local.group(2) == null ? tries : Integer.parseInt(local.group(2));
      cores = slots.equals("*") ? 0 : Integer.parseInt(slots);
      conf.setMaster("local[" + slots + "," + tries + "]");
    }
    try (SparkSession spark = SparkSession.builder().config(conf).getOrCreate()) {
      Configuration hadoop = hadoopOf(conf);
      run(
          spark,
          new FleetTasks(
              qualified(evidence, hadoop),
              qualified(out, hadoop),
              new SerializableConfiguration(hadoop),
              settings,
              tries,
              (int) Math.ceil(conf.getDouble("spark.task.cpus", 1)),
              Math.max(1, threads),
              memoryBytes),
          cores);
      return 0;
    } catch (IOException e) {
      console.complain(e.getMessage());
      return 2;
    } finally {
      console.finish();
    }
  }

  private void run(SparkSession spark, FleetTasks tasks, int cores) throws IOException {
    ResultFiles files = HadoopResultFiles.at(tasks.out(), tasks.hadoop().value());
    java.nio.file.Path root =
        HadoopStore.mounted(console.view(), tasks.evidence(), tasks.hadoop().value());
    if ((tasks.out() + "/").startsWith(tasks.evidence().replaceFirst("/?$", "/"))
        || (files instanceof LocalResultFiles local
            && EvidenceGuard.of(List.of(List.of(root))).objection(local.folder()) != null)) {
      throw new IOException("will not write to " + out + ": it lies in evidence");
    }
    String lack = each(spark, List.of(cores), String.class, tasks::lackOfMemory).get(0);
    if (!lack.isEmpty()) {
      throw new IOException(lack);
    }
    FleetPlan plan =
        FleetPlan.of(
            console.view(),
            root,
            clusters ->
                each(
                        spark,
                        clusters,
                        Bundle[].class,
                        cluster -> tasks.plan(cluster).toArray(Bundle[]::new))
                    .stream()
                    .flatMap(Stream::of)
                    .toList());
    FleetResults results = new FleetResults(files);
    results.begin(plan);
    try {
      each(spark, tasksOf(plan), Integer.class, tasks::compare);
    } catch (Exception e) { // Scala throws SparkException without declaring it
      // An executor may have died under the last try of a task that had used the others up.
      console.complain(
          "Spark has given up a task; what is left is tried once more: "
              + e.toString().lines().findFirst().orElse(""));
      each(
          spark,
          tasksOf(plan),
          Integer.class,
          tasks.withTries(Math.max(1, tasks.tries() / 2))::compare);
    }
    FleetSummary summary = results.merge();
    spark
        .read()
        .schema(ROW)
        .option("mode", "FAILFAST")
        .json(
            plan.bundles().stream()
                .map(bundle ->
                    (tasks.out() + "/" + FleetResults.rowsOf(bundle.cluster()))
                        .replaceAll("[\\[\\]{}*?\\\\]", "\\\\$0"))
                .distinct()
                .toArray(String[]::new))
        .write()
        .mode("overwrite")
        .parquet(tasks.out() + "/rows.parquet");
    FleetRenderer.publish(summary, files, console);
  }

  /** One task for each input. */
  private static <I, O> List<O> each(
      SparkSession spark, List<I> inputs, Class<O> type, MapFunction<I, O> work) {
    return spark
        .range(0, inputs.size(), 1, inputs.size())
        .map(
            (MapFunction<Long, O>) number -> work.call(inputs.get(number.intValue())),
            Encoders.javaSerialization(type))
        .collectAsList();
  }

  /** The largest first. */
  private static List<List<Bundle>> tasksOf(FleetPlan plan) {
    List<List<Bundle>> tasks = new ArrayList<>();
    for (List<Bundle> cluster : FleetPlan.byCluster(plan.bundles())) {
      List<Bundle> task = null;
      for (Bundle bundle : cluster) {
        if (task == null || FleetPlan.weightOf(task) >= TASK_WEIGHT) {
          task = new ArrayList<>();
          tasks.add(task);
        }
        task.add(bundle);
      }
    }
    tasks.sort(Comparator.comparingLong(task -> -FleetPlan.weightOf(task)));
    return tasks;
  }

  /** As Spark makes it; its own is behind the SparkContext. */
  private static Configuration hadoopOf(SparkConf conf) {
    Configuration hadoop = new Configuration();
    hadoop.set("fs.s3a.experimental.input.fadvise", "random");
    Stream.of(conf.getAllWithPrefix("spark.hadoop."))
        .forEach(setting -> hadoop.set(setting._1(), setting._2()));
    return hadoop;
  }

  private static String qualified(String place, Configuration hadoop) throws IOException {
    Path path = new Path(place);
    return path.getFileSystem(hadoop).makeQualified(path).toString();
  }
}
