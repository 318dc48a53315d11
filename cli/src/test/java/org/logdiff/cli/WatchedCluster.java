package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterObserver;
import org.logdiff.live.Observation;
import org.logdiff.live.Scope;
import org.logdiff.live.state.StateFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A mock of three brokers with the topic orders, and a state file for it. */
public final class WatchedCluster implements AutoCloseable {
  /** Of the three replicas of one partition of orders, a little rounded up. */
  static final int PARTITION_BYTES = 3300;

  /** Milliseconds since 1970 have 13 digits. */
  private static final Pattern TIME = Pattern.compile("(?<=[\\[,:])\\d{13}(?=[\\],}])");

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

    /** The sum of the series whose name and labels match a regular expression. */
    long gauge(String series) {
      return metrics
          .lines()
          .filter(line -> line.matches(series + ".* \\d+"))
          .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }

  static Run expect(int status, Run run, String... sentences) {
    assertEquals(status, run.status(), run.out() + run.err());
    for (String sentence : sentences) {
      assertTrue((run.text() + run.err()).contains(sentence), run.out() + run.err());
    }
    return run;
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
    Observation now;
    try (ClusterObserver observer =
        ClusterObserver.of(new ClientSettings(List.of(brokers.address()), Map.of(), List.of()))) {
      now = observer.observe(Scope.ALL, Set.of(), GivenConfig.NONE);
    }
    Observation then =
        new Observation(
            now.clusterId(),
            now.atMs() - ago.toMillis(),
            now.addresses(),
            now.selection(),
            now.partitions(),
            now.others(),
            now.settings(),
            now.unmatched());
    new StateFile(state).update(now.clusterId(), content -> content.add(then));
  }

  /** Moves every time in the state file into the past, as if no run had been made for so long. */
  public void idleFor(Duration time) throws IOException {
    if (Files.notExists(state)) {
      return;
    }
    String text = Files.readString(state);
    String content =
        TIME.matcher(text.substring(0, text.lastIndexOf("\n,\"crc32c\"")))
            .replaceAll(found -> Long.toString(Long.parseLong(found.group()) - time.toMillis()));
    CRC32C checksum = new CRC32C();
    checksum.update(content.getBytes(StandardCharsets.UTF_8));
    Files.writeString(state, content + "\n,\"crc32c\":\"%08x\"}\n".formatted(checksum.getValue()));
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
