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
 * answers} judges the copies, or those whose names contain one of the other words.
 *
 * <pre>HealthyCluster DIRECTORY [play] [answers] [WORD...]</pre>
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
    LoadedLogdiff logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
    RunTable table = new RunTable();
    if (plays || !answers) {
      if (Files.exists(work.resolve("cluster"))) {
        throw new IllegalArgumentException(
            work + " has been played; give answers, or a new directory");
      }
      OrdinaryDay.play(
          work.resolve("cluster"), copies, new Runs(logdiff, work.resolve("live"), table));
    }
    if (answers || !plays) {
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
}
