package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.TRACES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.logdiff.brokers.drill.Ledger.Fate;

/**
 * Tiered topics keep their local segments: one because its uploads hang, and then another because
 * its first record has a timestamp in the future.
 */
final class LocalSegmentsStay implements Mishap {
  private static final TopicPartition SPANS = new TopicPartition("spans", 0);

  @Override
  public void whileRunning(Scene scene) throws Exception {
    scene.cluster.broker.settings.put(BrokerSettings.DELETE_DELAY, "1000");
    scene.cluster.startAll();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    try (Application application = scene.application()) {
      Path gate = Files.createFile(cluster.uploadGate());
      long firstWaiting = scene.ledger.of(TRACES).size();
      application.write(TRACES, 150, Duration.ofDays(1), Fate.SERVED);
      scene.byHand.put("resume-uploads", () -> Files.delete(gate));
      operator.diskFills(TRACES.topic());
      scene.requireCarriedOut("resume-uploads");
      awaitGone(cluster, TRACES, firstWaiting);

      cluster.create(
          SPANS.topic(),
          1,
          List.of(cluster.broker),
          "remote.storage.enable=true\nlocal.retention.ms=3600000\nmessage.timestamp.after.max.ms="
              + Long.MAX_VALUE);
      application.write(SPANS, 3, Duration.ofDays(-180), Fate.SERVED);
      application.write(SPANS, 100, Duration.ofDays(2), Fate.SERVED);
      application.write(SPANS, 30);
      cluster.await(SPANS + " is uploaded", () -> cluster.isUploaded(SPANS));
      scene.byHand.put(
          "correct-producer-clock",
          () -> cluster.configure(SPANS.topic(), "message.timestamp.after.max.ms=3600000"));
      operator.diskFills(SPANS.topic());
      scene.requireCarriedOut("limit-local-bytes", "correct-producer-clock");
      awaitGone(cluster, SPANS, 50);
      try {
        application.write(SPANS, 1, Duration.ofDays(-180), Fate.SERVED);
        scene.failures.add("the broker still takes a timestamp in the future");
      } catch (ExecutionException e) {
        scene.expect(e.getCause() instanceof InvalidTimestampException, "a write fails: " + e);
      }
    }
  }

  private static void awaitGone(Site cluster, TopicPartition partition, long offset)
      throws Exception {
    cluster.await(
        "offset " + offset + " of " + partition + " has left the disk",
        () -> !LogFiles.mayHave(cluster.broker, partition, offset));
  }
}
