package org.logdiff.cli.risk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.OutagePlanner;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.live.Observation;
import org.logdiff.live.Scope;

/** The commands of a pause under Strimzi, pasted into a new shell with a model of kubectl. */
class ForecastStepsTest {
  private static final String KUBECTL =
      """
      case $3 in
        get) printf '%s\\n' 'offsets   __consumer_offsets' 'a.b   <none>' 'a-b   <none>' 'a.b2   <none>' 'orders   other' 'old   <none>   false' ;;
        annotate) echo "kafkatopic/$6" ;;
        wait) echo "$2" "${@:6}" ;;
      esac
      """;

  @TempDir Path folder;

  @Test
  void justTheResourcesOfTheTopicsAreAnnotated() throws Exception {
    assertEquals(
        "kafka kafkatopic/offsets kafkatopic/a.b\n",
        pause("__consumer_offsets-0", "a.b-0", "orders-0"));
  }

  @Test
  void aTopicWithoutAResourceNeedsNothing() throws Exception {
    assertEquals("", pause("__transaction_state-0"));
  }

  @Test
  void anUnmanagedResourceIsNotWaitedFor() throws Exception {
    assertEquals("kafka kafkatopic/a.b\n", pause("old-0", "a.b-0"));
  }

  private String pause(String... partitions) throws Exception {
    install("kubectl", KUBECTL);
    install("kafka-configs.sh", "");
    List<OutagePlanner.Observed> endangered =
        Stream.of(partitions)
            .map(each ->
                new OutagePlanner.Observed(each, null, Placement.UNKNOWN.underStrimzi(), Map.of()))
            .toList();
    List<Action> actions = OutagePlanner.resultOf("", endangered, List.of()).plan().actions();
    Observation observation =
        new Observation(
            "id",
            0,
            Map.of(0, "my-kafka-0.my-kafka-brokers.kafka.svc:9093"),
            Scope.ALL.selection(),
            List.of(),
            List.of(),
            Map.of(),
            List.of());
    String commands =
        ForecastSteps.of(actions, observation, ForecastSteps.forTools("127.0.0.1:1", false))
            .stream()
            .flatMap(each -> each.commands().stream())
            .map(Command::text)
            .collect(Collectors.joining("\n"));
    ProcessBuilder shell = new ProcessBuilder("bash", "-euc", commands).redirectErrorStream(true);
    shell.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
    Process process = shell.start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), printed);
    return printed;
  }

  private void install(String name, String script) throws Exception {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/usr/bin/env bash\n" + script),
        PosixFilePermissions.fromString("rwx------"));
  }
}
