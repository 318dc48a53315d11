package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.brokers.mock.ProtocolMock;

/**
 * Measures {@code risk --metadata-only} on 100,000 partitions. The brokers are a {@link
 * ProtocolMock}, so the figures are logdiff's own cost, and say nothing about real brokers' cost.
 *
 * <pre>ManyPartitionsTrial DIRECTORY</pre>
 */
public final class ManyPartitionsTrial {
  private static final int BROKERS = 12;
  private static final int TOPICS = 2_000;
  private static final int PARTITIONS_PER_TOPIC = 50;

  private final Path work;
  private final ProtocolMock brokers;

  private ManyPartitionsTrial(Path work, ProtocolMock brokers) {
    this.work = work;
    this.brokers = brokers;
  }

  /** Throws if a run has the wrong result. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[0])), "mock");
    try (ProtocolMock brokers = new ProtocolMock("mock", BROKERS)) {
      for (int i = 0; i < TOPICS; i++) {
        brokers.createTopic("application-changelog-" + i, PARTITIONS_PER_TOPIC);
      }
      ManyPartitionsTrial trial = new ManyPartitionsTrial(work, brokers);
      trial.measure("first", "all replicas of 100000 compacted partitions are in the ISR");
      trial.measure("second", "all replicas of 100000 compacted partitions are in the ISR");
      brokers.stop(2);
      trial.measure("outage", "Broker 2 has been out of the ISR of");
    }
  }

  private void measure(String name, String expected) throws Exception {
    long requestsBefore = requests();
    long bytesBefore = brokers.sentBytes();
    long startNanos = System.nanoTime();
    LogdiffRun run =
        LogdiffRun.of(
            work,
            name,
            "-Xmx256m",
            List.of(
                "risk",
                "--metadata-only",
                "--bootstrap-server=" + brokers.address(),
                "--state=mock.state",
                "--metrics=mock.prom"));
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    expect(true, run.status() == 0 && run.text().contains(expected), run.text());
    expect(false, brokers.requests().containsKey("FETCH"), "whether a record was asked for");
    System.out.printf(
        "%s run: %.1f s, %d requests, %.1f MB of responses, a state file of %.1f MB%n",
        name,
        seconds,
        requests() - requestsBefore,
        (brokers.sentBytes() - bytesBefore) / 1e6,
        Files.size(work.resolve("mock.state")) / 1e6);
  }

  private long requests() {
    return brokers.requests().values().stream().mapToLong(Long::longValue).sum();
  }
}
