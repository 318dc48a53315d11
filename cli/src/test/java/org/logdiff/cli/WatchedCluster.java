package org.logdiff.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.brokers.capture.ProtocolMock;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterObserver;
import org.logdiff.live.Observation;
import org.logdiff.live.state.StateFile;

/** A mock of three brokers with the topic orders, and a state file for it. */
public final class WatchedCluster implements AutoCloseable {
  /** Of the three replicas of one partition of orders, a little rounded up. */
  static final int PARTITION_BYTES = 3300;

  public final ProtocolMock brokers;
  public final ProtocolMock.Topic orders;
  final Path state;
  private final Path folder;

  /** What a run has printed and written. */
  public record Run(int status, String out, String err, JsonNode json, String metrics) {
    /** The text without its line breaks and indentation. */
    String text() {
      return out.replaceAll("\\s+", " ");
    }
  }

  public WatchedCluster(Path folder, int partitions) throws IOException {
    this.folder = folder;
    state = folder.resolve("orders.state");
    brokers = new ProtocolMock("cluster-a", 3);
    orders = brokers.createTopic("orders", partitions);
    orders.partitions().forEach(each -> each.append("kept", "v".repeat(900)));
  }

  /** Records the cluster's present state as if a run had seen it some time ago. */
  public void observed(Duration ago) throws IOException {
    Observation now =
        ClusterObserver.once(
            new ClientSettings(List.of(brokers.address()), Map.of(), List.of()),
            PartitionSelection.ALL,
            GivenConfig.NONE);
    Observation then =
        new Observation(
            now.clusterId(),
            now.atMs() - ago.toMillis(),
            now.addresses(),
            now.partitions(),
            now.settings(),
            now.unmatched());
    new StateFile(state).update(now.clusterId(), content -> content.add(then));
  }

  /** Broker 2 was last seen in the ISR that long ago, and has been down since. */
  public void brokerIsDownFor(Duration time) throws IOException {
    observed(time);
    brokers.stop(2);
    observed(time.minusMinutes(1));
  }

  /** Broker 2 keeps a value whose tombstone is gone. */
  public void loseTombstone(int partition) {
    ProtocolMock.Partition log = orders.partitions().get(partition);
    log.append("secret-key", "secret-value", 2);
    log.skipOffset();
    log.append("later", "1");
  }

  public Run watch(String... options) throws IOException {
    return run(Stream.concat(Stream.of("risk", "--metadata-only"), withState(options)));
  }

  public Run compare(String... options) throws IOException {
    return run(withState(options));
  }

  private Stream<String> withState(String... options) {
    return Stream.concat(Stream.of("--state=" + state), Stream.of(options));
  }

  Run run(Stream<String> words) throws IOException {
    Path json = folder.resolve("run.json");
    Path metrics = folder.resolve("run.prom");
    Files.deleteIfExists(json);
    Files.deleteIfExists(metrics);
    TestConsole test = TestConsole.pipe();
    int status =
        Program.run(
            test.console,
            Stream.concat(
                    words,
                    Stream.of(
                        "--bootstrap-server=" + brokers.address(),
                        "--json=" + json,
                        "--metrics=" + metrics))
                .toArray(String[]::new));
    return new Run(
        status,
        test.out(),
        test.err(),
        new ObjectMapper().readTree(Files.exists(json) ? Files.readString(json) : ""),
        Files.exists(metrics) ? Files.readString(metrics) : "");
  }

  @Override
  public void close() throws IOException {
    brokers.close();
  }
}
