package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * After an upgrade to Kafka 4.2.1, a transaction times out at the last usable producer epoch, and
 * its producer begins another one, which the coordinator cannot end (KAFKA-20090).
 */
final class ProducerEpochExhausted implements Mishap {
  private static final String ID = "payments";
  private static final int TIMEOUT_MS = 5000;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    for (String topic : cluster.admin().listTopics().names().get()) {
      cluster.configure(topic, "segment.bytes=1048576"); // Kafka 4 does not start with less
    }
    cluster.stopAll();
    // The last entry has the producer id and then the epoch. This saves 32,000 transactions.
    LogFiles.rewrite(
        LogFiles.lastBatch(cluster.broker, new TopicPartition("__transaction_state", 0)),
        bytes ->
            MemoryRecords.readableRecords(bytes.duplicate())
                .records()
                .forEach(entry ->
                    entry
                        .value()
                        .putShort(Short.BYTES + Long.BYTES, (short) (Short.MAX_VALUE - 2))));
    cluster.broker.install(KafkaRelease.old("4.2.1"));
    cluster.startAll();
    upgrade(cluster, "metadata.version", 25);
    upgrade(cluster, "transaction.version", 2);
    try (Application application =
        new Application(
            cluster,
            scene.ledger,
            Map.of("transactional.id", ID, "transaction.timeout.ms", TIMEOUT_MS))) {
      application.leaveTransactionOpen(PAYMENTS);
      cluster.await(
          "the transaction has timed out",
          () -> describe(cluster).state() == TransactionState.COMPLETE_ABORT);
      application.abortAndBeginAgain(PAYMENTS);
    }
    scene.expect(
        describe(cluster).producerEpoch() == Short.MAX_VALUE, "the epoch is not exhausted");
    cluster.await(
        "the coordinator has failed to abort",
        () -> Files.readString(cluster.broker.output()).contains("Cannot fence producer"));
  }

  private static void upgrade(Site cluster, String feature, int level) throws Exception {
    cluster
        .admin()
        .updateFeatures(
            Map.of(feature, new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE)),
            new UpdateFeaturesOptions())
        .all()
        .get();
    cluster.await(
        "the broker has " + feature,
        () ->
            cluster
                .admin()
                .describeFeatures()
                .featureMetadata()
                .get()
                .finalizedFeatures()
                .containsKey(feature));
  }

  private static TransactionDescription describe(Site cluster) throws Exception {
    return cluster.admin().describeTransactions(List.of(ID)).description(ID).get();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.follow(operator.ask("txns --bootstrap-server \"$BOOTSTRAP_SERVER\" --open --plan"));
  }
}
