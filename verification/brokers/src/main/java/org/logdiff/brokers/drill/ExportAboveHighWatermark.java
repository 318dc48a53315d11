package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.util.List;
import org.logdiff.brokers.drill.Ledger.Fate;

/**
 * The operator exports the replica of a crashed leader, whose last records were never committed.
 * The report must name those records. An export of the topic from both brokers must lack them.
 */
final class ExportAboveHighWatermark implements Mishap {
  @Override
  public void whileRunning(Scene scene) throws Exception {
    new UnreplicatedTail().whileRunning(scene);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    List<Ledger.Entry> written = scene.ledger.of(INVOICES);
    // The new leader has given these offsets to other records.
    long reused =
        written.stream()
            .dropWhile(entry -> entry.fate() == Fate.SERVED)
            .dropWhile(entry -> entry.fate() == Fate.LOST)
            .findFirst()
            .orElseThrow()
            .offset();
    List<Ledger.Entry> uncommitted =
        written.stream()
            .filter(entry -> entry.fate() == Fate.LOST && entry.offset() >= reused)
            .toList();

    Answer answer =
        operator.ask(
            "export %s -p %s -f '%%k\\n' --out own.keys"
                .formatted(operator.logDirs(scene.cluster.broker), INVOICES));
    JsonNode named = answer.json().findPath("aboveHighWatermark");
    scene.expect(
        !uncommitted.isEmpty() && keysIn(scene, "own.keys").containsAll(keysOf(uncommitted)),
        "the export of the crashed leader lacks its last records");
    scene.expect(
        answer.text().contains("high watermark")
            && named.path("first").asLong(Long.MAX_VALUE) <= reused
            && uncommitted.stream()
                .allMatch(entry -> entry.offset() <= named.path("last").asLong()),
        "export does not say that the offsets from " + reused + " are above the high watermark");

    operator.ask(
        "export %s --topic %s -f '%%k\\n' --out all.keys"
            .formatted(operator.allLogDirs(), INVOICES.topic()));
    scene.expect(
        keysIn(scene, "all.keys")
            .equals(keysOf(written.stream().filter(each -> !uncommitted.contains(each)).toList())),
        "the export of the topic from both brokers differs from the committed records");
  }

  private static List<String> keysOf(List<Ledger.Entry> entries) {
    return entries.stream().map(Ledger.Entry::key).toList();
  }

  private static List<String> keysIn(Scene scene, String file) throws Exception {
    return Files.readAllLines(scene.cluster.directory.resolve(file));
  }
}
