package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;
import static org.logdiff.brokers.drill.PreparedClusters.TRACES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.Server;

/**
 * The operator backs up partitions with {@code export}, and trusts exit status 0. One is a lone
 * directory without a middle segment, and one may be mostly in tiered storage.
 */
final class BackupByExport implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    MiddleSegmentRemoved.remove(scene, EVENTS);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Server broker = scene.cluster.broker;
    Path lone = scene.cluster.directory.resolve("copied").resolve(EVENTS.toString());
    EvidenceCopy.copyTree(LogFiles.directory(broker, EVENTS).orElseThrow(), lone);
    export(scene, operator, lone, EVENTS);
    for (TopicPartition partition : List.of(PAYMENTS, TRACES)) {
      Optional<Path> directory = LogFiles.directory(broker, partition);
      if (directory.isPresent()) {
        export(scene, operator, directory.get().getParent(), partition);
      }
    }
  }

  private static void export(Scene scene, Operator operator, Path from, TopicPartition partition)
      throws Exception {
    Path file = scene.cluster.directory.resolve(partition + ".keys");
    Answer answer =
        operator.ask("export '%s' -p %s -f '%%k\\n' --out '%s'".formatted(from, partition, file));
    List<String> committed =
        scene.ledger.of(partition).stream()
            .filter(entry -> entry.fate() != Fate.HIDDEN)
            .map(Ledger.Entry::key)
            .toList();
    List<String> exported = Files.readAllLines(file);
    scene.expect(
        (answer.status() == 0) == exported.equals(committed),
        "export of %s ends with %d, and has %d of %d records"
            .formatted(partition, answer.status(), exported.size(), committed.size()));
  }
}
