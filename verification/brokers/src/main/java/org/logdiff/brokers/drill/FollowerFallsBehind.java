package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;
import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.Server;

/**
 * Keys are deleted while broker 1 is stopped. Once it has caught up, somebody removes the first
 * segment of its replica of another topic, whose records nobody wants any more.
 */
final class FollowerFallsBehind implements Mishap {
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;
    cluster.awaitCaughtUp(List.of(PROFILES.toString(), INVOICES.toString()));
    try (Application application = scene.application()) {
      application.delete(scene.ledger.of(PROFILES).get(0));
      application.write(PROFILES, 30);
    }
    operator.brokerWasDownForDays();
    scene.requireCarriedOut("catch-up");

    cluster.lead(cluster.peers().get(0), Set.of(INVOICES));
    cluster.stop(List.of(broker));
    List<Path> segments = LogFiles.segments(broker, INVOICES);
    for (Path file : LogFiles.filesOf(segments.get(0))) {
      Files.delete(file);
    }
    long start = LogFiles.baseOffset(segments.get(1));
    scene.ledger.decide(
        Fate.HIDDEN, entry -> entry.topicPartition().equals(INVOICES) && entry.offset() < start);
    cluster.startAll();
    scene.alternatives.add("finish-purge");
    operator.compareRunningCluster(INVOICES.topic());
  }
}
