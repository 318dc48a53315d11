package org.logdiff.brokers.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;
import org.logdiff.brokers.stage.Writer;

/**
 * One replica in one run, copied while its broker is stopped, before and after each of two passes
 * of its own cleaner.
 */
final class CleanedBetweenCaptures implements Scenario {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  private static final int ROUNDS = 3;
  private static final Map<String, String> CLEANER_ON = Map.of("log.cleaner.enable", "true");

  private final int transactionVersion;
  private final Map<String, String> expected = new TreeMap<>();

  CleanedBetweenCaptures(int transactionVersion) {
    this.transactionVersion = transactionVersion;
  }

  @Override
  public String name() {
    return "cleaned-between-captures-tv" + transactionVersion;
  }

  @Override
  public String title() {
    return "no divergence: broker 2 was copied before and after each of two passes of its own cleaner";
  }

  @Override
  public ClusterSettings settings() {
    return ClusterSettings.standard()
        .withTransactionVersion(transactionVersion)
        .with("log.cleaner.enable", "false");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo(Map.of("index.interval.bytes", "128"));
    for (int round = 0; round < ROUNDS; round++) {
      write(stage, round);
      stage.roll();
    }
    passOfBroker2(stage, "first");
    stage.startWithoutCleaner(2);
    stage.awaitIsr(1, 2, 3);
    write(stage, ROUNDS);
    stage.roll();
    passOfBroker2(stage, "second");
    stage.startWithoutCleaner(2);
    stage.awaitIsr(1, 2, 3);
    stage.awaitReplicated(1, 2, 3);
    Truth truth = stage.truth();
    truth.fact("No divergence. The cleaners of brokers 1 and 3 were off all the time.");
    truth.fact(
        "Broker 2's cleaner made two passes, the second after the first one's delete horizons. stages/ holds its replica before and after each, copied while the broker was stopped (SIGTERM).");
  }

  private void write(Stage stage, int round) throws Exception {
    for (String codec : CODECS) {
      Writer writer =
          stage.writer(
              codec,
              Map.of(
                  ProducerConfig.COMPRESSION_TYPE_CONFIG,
                  codec,
                  ProducerConfig.LINGER_MS_CONFIG,
                  20));
      List<KeyValue> records = new ArrayList<>();
      records.add(put(codec, "round " + round));
      records.add(put(codec + "-" + round, "stays"));
      records.add(put(codec + "-" + (round + 1) % 2, null));
      writer.write(Stage.FOO_0, records);
    }
    OpenTransaction committed = stage.begin("committed-" + round, "committer");
    committed.write(
        Stage.FOO_0,
        List.of(put("committed", "round " + round), put("none-" + (round + 1) % 3, null)));
    committed.commit();
    OpenTransaction aborted = stage.begin("aborted-" + round, "aborter");
    aborted.write("committed", "never, round " + round);
    aborted.write("ghost", "never");
    aborted.abort();
  }

  private KeyValue put(String key, String value) {
    if (value == null) {
      expected.remove(key);
    } else {
      expected.put(key, value);
    }
    return KeyValue.of(key, value);
  }

  private static void passOfBroker2(Stage stage, String which) throws Exception {
    stage.awaitReplicated(1, 2, 3);
    stage.stop(2);
    stage.keep(which + "-pass-before", 2);
    stage.awaitIsr(1, 3);
    stage.start(2, CLEANER_ON);
    stage.awaitCleaned(2);
    stage.awaitIsr(1, 2, 3);
    stage.stop(2);
    stage.keep(which + "-pass-after", 2);
    stage.awaitIsr(1, 3);
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      Map<String, String> state = truth.view("foo-0", broker, "read_committed").finalState();
      if (!state.equals(expected)) {
        throw new IllegalStateException("broker " + broker + ": " + state + " but " + expected);
      }
      Expectation.of(truth, broker).nothingOpen();
    }
  }
}
