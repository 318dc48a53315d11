package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A replica has got the leader-epoch-checkpoint of a longer log, and the operator salvages it. */
final class ForeignLeaderEpochs implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Path directory = LogFiles.directory(scene.cluster.broker, scene.take(INVOICES)).orElseThrow();
    int records = scene.ledger.of(INVOICES).size();
    Files.write(
        directory.resolve("leader-epoch-checkpoint"),
        List.of("0", "3", "0 0", "1 " + records / 2, "2 " + 2 * records));
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.salvage(INVOICES);
    scene.expect(
        scene.ledger.of(INVOICES).stream().noneMatch(scene.warnings::cover),
        "salvage says that records are lost");
  }

  @Override
  public void verify(Scene scene) throws Exception {
    List<Ledger.Entry> written = scene.ledger.of(INVOICES);
    scene.expect(
        written.get(written.size() - 1).offset() == written.size() - 1,
        "the log has grown to an offset that only the foreign checkpoint had");
  }
}
