package org.logdiff.spark;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.spark.SparkFiles;
import org.apache.spark.TaskContext;
import org.apache.spark.util.SerializableConfiguration;
import org.logdiff.cli.fleet.Bundle;
import org.logdiff.cli.fleet.ClusterPlanner;
import org.logdiff.cli.fleet.FleetResults;
import org.logdiff.cli.fleet.FleetSettings;
import org.logdiff.cli.fleet.FleetWorker;
import org.logdiff.cli.input.unpack.Unpacker;
import org.logdiff.format.disk.EvidenceView;

/**
 * What runs on the executors. A task stores each bundle under its id, so it may run twice.
 *
 * @param tries how often Spark runs a task that fails
 * @param largeThreads for a partition that is a task by itself
 */
record FleetTasks(
    String evidence,
    String out,
    SerializableConfiguration hadoop,
    FleetSettings settings,
    int tries,
    int taskCpus,
    int largeThreads,
    long memoryBytes)
    implements Serializable {
  /** For Netty, and the buffers that files are read through. */
  private static final long RESERVE_BYTES = 128L << 20;

  /** One for the executor, so that all its tasks share one limit for temporary files. */
  private static Unpacker unpacker;

  /**
   * What is to be said if this executor has too little direct memory; else empty.
   *
   * @param cores of an executor; 0 for all of its machine
   */
  String lackOfMemory(int cores) {
    long limit =
        Long.parseLong(
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize")
                .getValue());
    long has = limit > 0 ? limit : Runtime.getRuntime().maxMemory();
    int slots =
        Math.max(1, (cores > 0 ? cores : Runtime.getRuntime().availableProcessors()) / taskCpus);
    long needs = slots * memoryBytes + RESERVE_BYTES;
    return needs <= has
        ? ""
        : "%d tasks times --memory, and a reserve, need %d MiB of direct memory; an executor has %d MiB. Lower --memory, or raise -XX:MaxDirectMemorySize in spark.executor.extraJavaOptions (local mode: --driver-java-options) and spark.executor.memoryOverhead"
            .formatted(slots, needs >> 20, has >> 20);
  }

  FleetTasks withTries(int fewer) {
    return new FleetTasks(
        evidence, out, hadoop, settings, fewer, taskCpus, largeThreads, memoryBytes);
  }

  List<Bundle> plan(String cluster) throws IOException {
    EvidenceView view = new EvidenceView(unpacker());
    List<Bundle> bundles = ClusterPlanner.bundles(view, begin(view).resolve(cluster), settings);
    failBeforeLastTry(troubleOfStore());
    return bundles;
  }

  /** Gives how many bundles it has compared. */
  int compare(List<Bundle> bundles) throws IOException {
    EvidenceView view = new EvidenceView(unpacker());
    FleetResults results = new FleetResults(HadoopResultFiles.at(out, hadoop.value()));
    List<Bundle> left = results.notDone(bundles);
    int threads =
        bundles.size() == 1 && bundles.get(0).partitions().size() <= 1 ? largeThreads : taskCpus;
    new FleetWorker(view, begin(view), settings, threads, memoryBytes)
        .compare(
            left,
            (bundle, result) -> {
              if (result.firstFailure().isEmpty()) {
                troubleOfStore().ifPresent(result.failures()::add);
              }
              failBeforeLastTry(result.firstFailure());
              results.store(bundle, result);
            });
    return left.size();
  }

  private Path begin(EvidenceView view) throws IOException {
    HadoopStore.TROUBLE.set(new AtomicReference<>());
    return HadoopStore.mounted(view, evidence, hadoop.value());
  }

  /**
   * Archives go to the application's own directory, which Spark clears also after an executor was
   * killed.
   */
  private static synchronized Unpacker unpacker() {
    if (unpacker == null) {
      String own =
          Objects.requireNonNullElse(
              System.getenv("SPARK_EXECUTOR_DIRS"), SparkFiles.getRootDirectory());
      unpacker = new Unpacker(Path.of(own.split(File.pathSeparator)[0]));
    }
    return unpacker;
  }

  private static Optional<String> troubleOfStore() {
    return Optional.ofNullable(HadoopStore.TROUBLE.get().get()).map(IOException::getMessage);
  }

  private void failBeforeLastTry(Optional<String> failure) throws IOException {
    if (failure.isPresent() && TaskContext.get().attemptNumber() + 1 < tries) {
      throw new IOException(failure.get());
    }
  }
}
