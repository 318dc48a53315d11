package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.server.Server;

/**
 * Both replicas have only the empty batches of a COMMIT and of an ABORT marker. Each producer's
 * next marker is of the other type, so committed records are hidden, and aborted ones are served.
 */
final class MarkersReplaced implements Mishap {
  private List<Ledger.Entry> affected;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    cluster.configure(PROFILES.topic(), "min.cleanable.dirty.ratio=0.01");
    int first = scene.ledger.of(PROFILES).size();
    for (boolean commitsFirst : List.of(true, false)) {
      try (Application application =
          new Application(
              cluster, scene.ledger, Map.of("transactional.id", "profiles-" + commitsFirst))) {
        application.writeTransactions(PROFILES, List.of(commitsFirst, !commitsFirst));
      }
      long marker = last(scene.ledger.of(PROFILES)).offset() + 1;
      for (Server broker : cluster.brokers) {
        cluster.await(
            broker.name() + " has the marker",
            () -> LogFiles.lastBatch(broker, PROFILES).first() == marker);
      }
    }
    List<Ledger.Entry> all = scene.ledger.of(PROFILES);
    List<Ledger.Entry> hidden = all.subList(first, first + 5);
    List<Ledger.Entry> exposed = all.subList(first + 10, first + 15);
    affected = Stream.concat(hidden.stream(), exposed.stream()).toList();
    cluster.stopAll();
    for (Server broker : cluster.brokers) {
      emptyMarkerAfter(last(hidden), broker);
      emptyMarkerAfter(last(exposed), broker);
      for (Path snapshot :
          LogFiles.list(LogFiles.directory(broker, PROFILES).orElseThrow(), ".snapshot")) {
        Files.delete(snapshot);
      }
      LogFiles.forgetCleanShutdown(broker);
    }
    cluster.startAll();
  }

  private static Ledger.Entry last(List<Ledger.Entry> entries) {
    return entries.get(entries.size() - 1);
  }

  private static void emptyMarkerAfter(Ledger.Entry entry, Server broker) throws IOException {
    for (Path segment : LogFiles.segments(broker, PROFILES)) {
      for (LogFiles.Batch batch : LogFiles.batches(segment)) {
        if (batch.first() == entry.offset() + 1) {
          LogFiles.removeRecords(batch);
        }
      }
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.byHand.put("check-later-marker", () -> writeSavedKeysAgain(scene));
    operator.follow(compareCopies(scene, operator, "copies"));
    scene.requireCarriedOut("check-later-marker");
    // "The finding ends when compaction has removed the transaction's records."
    try (Application application = scene.application()) {
      application.write(PROFILES, 60);
    }
    for (Server broker : scene.cluster.brokers) {
      scene.cluster.await(
          broker.name() + " has compacted the transactions away",
          () ->
              affected.stream()
                  .noneMatch(each -> LogFiles.mayHave(broker, PROFILES, each.offset())));
    }
    scene.expect(
        compareCopies(scene, operator, "later-copies").status() == 0,
        "the finding has outlasted the transaction's records");
    scene.expect(
        operator.ask("--bootstrap-server \"$BOOTSTRAP_SERVER\" --topic profiles").status() == 0,
        "the running cluster is not called consistent");
  }

  /** The coordinator's log would show the true outcomes, and lead to another plan. */
  private static Answer compareCopies(Scene scene, Operator operator, String folder)
      throws Exception {
    for (Server broker : scene.cluster.brokers) {
      EvidenceCopy.copyFromRunningBroker(
          LogFiles.directory(broker, PROFILES).orElseThrow(),
          scene.cluster.directory.resolve(folder + "/" + broker.name() + "/" + PROFILES));
    }
    return operator.ask("%1$s/kafka1 %1$s/kafka2 --plan".formatted(folder));
  }

  /** "Have the application write or delete the keys of the saved records again." */
  private static void writeSavedKeysAgain(Scene scene) throws Exception {
    Set<String> keys = new HashSet<>();
    try (Stream<Path> files = Files.walk(scene.cluster.directory.resolve("backup"))) {
      for (Path file : files.filter(each -> each.toString().matches(".*\\d\\.jsonl")).toList()) {
        for (String line : Files.readAllLines(file)) {
          keys.add(new ObjectMapper().readTree(line).path("key").asText());
        }
      }
    }
    try (Application application = scene.application()) {
      for (Ledger.Entry entry : scene.ledger.of(PROFILES)) {
        if (keys.contains(entry.key())) {
          application.writeAgain(entry);
        }
      }
    }
  }
}
