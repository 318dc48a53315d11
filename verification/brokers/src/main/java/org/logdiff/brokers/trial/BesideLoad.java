package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.logdiff.brokers.application.Load;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.server.Server;

/**
 * Runs logdiff again and again on the directories of a healthy cluster that is under load, cleans,
 * deletes by retention, and has a broker killed or stopped every few minutes. No outage is long
 * enough to lose anything, so every error is a false alarm.
 *
 * <pre>BesideLoad EMPTY_DIRECTORY MINUTES</pre>
 *
 * <p>Keeps what a run has printed if it did not end with 0 or has a finding.
 */
public final class BesideLoad {
  private static final int ROUNDS_BETWEEN_KILLS = 4;
  private static final long PAUSE_MS = 25_000;
  private static final Pattern FINDING = Pattern.compile("(?m)^(error|warning|info): ");

  private final Path work;
  private final Cluster cluster;
  private final Map<String, Object> client;
  private int runs;
  private int alarms;

  private BesideLoad(Path work, Cluster cluster) {
    this.work = work;
    this.cluster = cluster;
    client = Map.of("bootstrap.servers", cluster.bootstrapServers());
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    BesideLoad run;
    try (Cluster cluster =
        new Cluster(
            work,
            ClusterSettings.standard()
                .with("broker.session.timeout.ms", "9000")
                .with("log.retention.check.interval.ms", "2000"))) {
      cluster.formatAndStart();
      run = new BesideLoad(work, cluster);
      run.until(Instant.now().plus(Duration.ofMinutes(Long.parseLong(arguments[1]))));
    }
    System.out.println(run.runs + " runs, " + run.alarms + " alarms");
    System.exit(run.alarms == 0 ? 0 : 1);
  }

  private void until(Instant end) throws Exception {
    try (Admin admin = Admin.create(client)) {
      Load.start(admin, client, end);
      for (int round = 1; Instant.now().isBefore(end); round++) {
        Thread.sleep(PAUSE_MS);
        Server broker = cluster.brokers().get(round % 3);
        // While a broker is away, something is truly at risk.
        if (Load.isInSync(admin)) {
          run("risk", "kafka1", "kafka2", "kafka3");
        }
        if (round % ROUNDS_BETWEEN_KILLS == 0) {
          broker.kill();
        } else if (round % ROUNDS_BETWEEN_KILLS == 1) {
          broker.stop();
        }
        run("check", broker.name());
        run("txns", broker.name(), "--partition", "transactional-0");
        run("clean", broker.name(), "--partition", "plain-0");
        run("inspect", broker.name() + "/plain-1", "--batches");
        if (!broker.isRunning()) {
          run("start", broker.name());
          run("kafka1", "kafka2", "kafka3");
          broker.start();
        }
        run("kafka1", "kafka2", "kafka3");
        for (Server each : cluster.brokers()) {
          run(
              "collect",
              each.name(),
              "--to",
              each.name() + ".tar.zst",
              "-t",
              round % 2 == 0 ? "*" : "transactional");
        }
        run("kafka1.tar.zst", "kafka2.tar.zst", "kafka3.tar.zst");
        run("check", broker.name() + ".tar.zst");
      }
    }
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("logdiff.launcher")));
    command.addAll(List.of(arguments));
    Path printed = work.resolve("run-" + ++runs + ".txt");
    int status =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile())
            .start()
            .waitFor();
    if (status == 0 && !FINDING.matcher(Files.readString(printed)).find()) {
      Files.delete(printed);
    } else {
      alarms += status == 0 ? 0 : 1;
      System.out.println(String.join(" ", arguments) + ": status " + status + ", see " + printed);
    }
  }
}
