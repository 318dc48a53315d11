package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.scenario.SkippedMarkers;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Lets a coordinator skip markers, asks the running cluster, runs every command of the plan as it
 * is printed, and reads every record from each broker.
 *
 * <pre>SkippedMarkerTrial EMPTY_DIRECTORY</pre>
 */
public final class SkippedMarkerTrial {
  private final Path work;
  private final Stage stage;

  private SkippedMarkerTrial(Path work, Stage stage) {
    this.work = work;
    this.stage = stage;
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    SkippedMarkers scenario = new SkippedMarkers();
    try (Cluster cluster = new Cluster(work, scenario.settings())) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        scenario.play(stage);
        new SkippedMarkerTrial(work, stage).run();
      }
    }
    System.out.println(
        "PASSED: the open transactions have their true outcomes, and the other records are saved");
  }

  private void run() throws Exception {
    LogdiffRun lost = compare("lost");
    expect(SkippedMarkers.APPLICATIONS.size(), lost.findings().size(), lost.text());
    Path backup = Files.createDirectory(work.resolve("backup"));
    follow(lost, backup);
    for (SkippedMarkers.Application application : SkippedMarkers.APPLICATIONS) {
      if (application.goesOn()) {
        expectSaved(application, backup);
      } else {
        expectTrueOutcome(application);
      }
    }
    LogdiffRun after = compare("after");
    expect(
        SkippedMarkers.APPLICATIONS.stream().filter(SkippedMarkers.Application::goesOn).count(),
        (long) after.findings().size(),
        after.text());
  }

  private void follow(LogdiffRun run, Path backup) throws Exception {
    KafkaTools tools =
        new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
    tools.set("BACKUP_DIR", backup.toString());
    for (JsonNode commands : run.json().at("/plan/steps").findValues("commands")) {
      for (JsonNode command : commands) {
        String said = tools.run(KafkaTools.allowingHang(command.asText()));
        if (command.asText().startsWith("logdiff txns")) {
          expect(true, said.contains("--start-offset 2"), "whether the same abort is in " + said);
        }
      }
    }
    // The producers have been idle meanwhile, which is all that hold-producer asks for.
    run.json().at("/plan/steps").findValues("actions").stream()
        .flatMap(JsonNode::valueStream)
        .forEach(action -> DrilledSteps.carriedOut(action.path("type").asText()));
  }

  private static void expectSaved(SkippedMarkers.Application application, Path backup)
      throws IOException {
    String name = application.partition() + "\\.[\\d-]+\\.jsonl";
    try (Stream<Path> files = Files.walk(backup)) {
      List<String> lines =
          Files.readAllLines(
              files
                  .filter(file -> file.getFileName().toString().matches(name))
                  .findAny()
                  .orElseThrow());
      expect(
          List.of(true, true),
          lines.stream().map(line -> line.contains("TX2")).toList(),
          "the saved records " + lines);
    }
  }

  /** The same producer goes on with the opposite outcome, which must no longer reach back. */
  private void expectTrueOutcome(SkippedMarkers.Application application) throws Exception {
    OpenTransaction next = stage.begin("TX3", application.id());
    next.write(application.partition(), List.of(KeyValue.of("order-5", "TX3")));
    if (application.isCommit()) {
      next.abort();
    } else {
      next.commit();
    }
    stage.awaitReplicated(application.partition(), 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      stage.lead(application.partition(), broker);
      expect(
          application.isCommit()
              ? List.of("TX1", "TX2", "TX2", "plain")
              : List.of("TX1", "plain", "TX3"),
          stage.readCommitted(application.partition(), broker).records().stream()
              .map(seen -> seen.value())
              .toList(),
          "the committed records of " + application.partition() + " on broker " + broker);
    }
  }

  private LogdiffRun compare(String name) throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        List.of(
            "--bootstrap-server=" + stage.bootstrapServers(),
            "--topic=foo",
            "--topic=table",
            "--plan",
            "--json=" + name + ".json"));
  }
}
