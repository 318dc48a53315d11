package org.logdiff.brokers.campaign.healthy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.trial.LoadedLogdiff;

/**
 * Takes evidence from a healthy, busy cluster in each way of the manual, and fails on any alarm.
 * The part {@code play} runs the brokers, asks what needs them, and keeps copies. The part {@code
 * answers} judges the copies, or those whose names contain one of the other words. The parts {@code
 * retention} and {@code upgrade} each run and judge a cluster of their own.
 *
 * <pre>HealthyCluster DIRECTORY [play] [answers] [retention] [upgrade] [WORD...]</pre>
 */
public final class HealthyCluster {
  static final String FAILED_COLLECTS = "failed-collects.txt";

  private HealthyCluster() {}

  /**
   * @throws IllegalStateException at the end, if any run has failed
   */
  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    Path copies = work.resolve("copies");
    List<String> words = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    boolean plays = words.remove("play");
    boolean answers = words.remove("answers");
    boolean changesRetention = words.remove("retention");
    boolean upgrades = words.remove("upgrade");
    boolean doesAll = !plays && !answers && !changesRetention && !upgrades;
    LoadedLogdiff logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
    RunTable table = new RunTable();
    Runs live = new Runs(logdiff, work.resolve("live"), table);
    if (plays || doesAll) {
      OrdinaryDay.play(unused(work.resolve("cluster")), copies, live);
    }
    if (changesRetention || doesAll) {
      RetentionChanges.play(unused(work.resolve("retention")), live);
    }
    if (upgrades || doesAll) {
      Upgrade.play(unused(work.resolve("upgrade")), live);
    }
    if (answers || doesAll) {
      Runs runs = new Runs(logdiff, work.resolve("answers"), table);
      for (Evidence copy : Evidence.keptIn(copies)) {
        if (words.isEmpty() || words.stream().anyMatch(copy.name()::contains)) {
          runs.aboutFiles(copy, DataFiles.list(copies.resolve(copy.name())));
        }
      }
    }
    if (table.isEmpty()) {
      throw new IllegalArgumentException("no copy in " + copies + " matches " + words);
    }
    table.print();
    if (table.failures() > 0) {
      throw new IllegalStateException(
          table.failures() + " runs failed; their screens are in " + work);
    }
    if (Files.exists(copies.resolve(FAILED_COLLECTS))) {
      throw new IllegalStateException("collect has failed; see " + copies.resolve(FAILED_COLLECTS));
    }
  }

  private static Path unused(Path cluster) {
    if (Files.exists(cluster)) {
      throw new IllegalArgumentException(
          cluster + " has been played; give answers, or a new directory");
    }
    return cluster;
  }
}
