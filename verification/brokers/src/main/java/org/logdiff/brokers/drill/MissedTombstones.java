package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.util.List;
import org.logdiff.brokers.server.Server;

/** While broker 1 is down after a crash, keys are deleted, and broker 2 removes the tombstones. */
final class MissedTombstones implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server peer = cluster.peers().get(0);
    LogFiles.forgetCleanShutdown(cluster.broker);
    cluster.configure(PROFILES.topic(), "delete.retention.ms=100\nmin.cleanable.dirty.ratio=0.01");
    List<Ledger.Entry> written = scene.ledger.of(PROFILES);
    try (Application application = scene.application()) {
      application.delete(scene.any(written.subList(0, 50)));
      application.delete(scene.any(written.subList(50, 100)));
      long last = written.size() + 1L;
      cluster.await(
          "the tombstones are gone",
          () -> {
            // The cleaner needs a new segment for each of its two passes.
            application.write(PROFILES, 25);
            Thread.sleep(1000);
            // Each tombstone had a batch of its own.
            return !LogFiles.mayHave(peer, PROFILES, written.size())
                && !LogFiles.mayHave(peer, PROFILES, last);
          });
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.deletedKeysAreBack();
  }
}
