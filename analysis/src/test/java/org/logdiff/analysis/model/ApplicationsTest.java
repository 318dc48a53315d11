package org.logdiff.analysis.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.model.History.history;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the model knows of coordinators, absences and recoveries. */
class ApplicationsTest {
  private static final HistoryOptions OPTIONS =
      HistoryOptions.small().withTransactions().withLives(Life.ofRandomSteps());

  private static List<String> coordinatorNotes(String text) {
    return history(text).witness().coordinatorNotes().get(1).stream()
        .map(note ->
            note.state() + " " + note.producerEpoch() + " v" + note.clientTransactionVersion())
        .toList();
  }

  @Test
  void theTimeoutOfAnOldClientIsNotedWithTheClustersVersion() {
    String life = " | p1: protocol 1 | p1: begin a commit begin b timeout | coordinator compacted";
    assertEquals(List.of("COMPLETE_ABORT 1 v0"), coordinatorNotes("brokers 3" + life));
    assertEquals(
        List.of(
            "COMPLETE_ABORT 1 v2",
            "EMPTY 2 v2",
            "ONGOING 2 v0",
            "PREPARE_COMMIT 2 v0",
            "COMPLETE_COMMIT 2 v0"),
        coordinatorNotes("brokers 4" + life + " | p1: begin c commit"));
  }

  @Test
  void absencesCountIfTheyAreLongOrTheReplicaIsCopiedAnew() {
    Witnessed life =
        history("brokers 4 | a | kill 1 | back 1 | cut 2 | wait 1000 | back 2 | reassign 3 4")
            .witness();
    assertEquals(List.of(2, 4), life.absences(1000).stream().map(Witnessed.Away::nodeId).toList());
    assertEquals(List.of(1, 2, 4), life.absences(0).stream().map(Witnessed.Away::nodeId).toList());
  }

  @Test
  void theTextOfEveryLifeIsReadAsTheSame() {
    Histories.forEach(OPTIONS, 0, 50, life -> assertEquals(life, history(life.text())));
  }

  @Test
  void aRecoveryOverACleanedSegmentOpensAnEndedTransaction() {
    Aftermath aftermath =
        history(
                "p1: begin a | roll | p1: abort | b | old 1 1 | clean | kill 2 | unflushed 2 1 | back 2")
            .replay();
    assertEquals(List.of(2), aftermath.truth().losses().stream().map(Loss::replica).toList());
    assertTrue(aftermath.replica(2).lastStableOffset() < aftermath.replica(1).lastStableOffset());
  }

  @Test
  void recoveriesLeaveWhatKafkasOwnLeave() {
    int compared = 0;
    for (long seed = 0; seed < 100; seed++) {
      History life = HistoryGenerator.generate(OPTIONS, seed);
      for (int i = 0; i < life.events().size(); i++) {
        if (life.events().get(i) instanceof Event.Unflushed unflushed) {
          ReplicaState killed = after(life, i).replica(unflushed.replica());
          // The oracle opens a log as if its checkpoint had no log start.
          if (killed.logStartOffset() == killed.segments().get(0).baseOffset()) {
            compare(killed, unflushed, after(life, i + 2).replica(unflushed.replica()), seed);
            compared++;
          }
        }
      }
    }
    assertTrue(compared > 10, "compared " + compared);
  }

  private static Aftermath after(History life, int events) {
    return new History(life.config(), life.replicas(), life.events().subList(0, events)).replay();
  }

  private static void compare(
      ReplicaState killed, Event.Unflushed unflushed, ReplicaState recovered, long seed) {
    try (RamDirectory directory = new RamDirectory()) {
      Path partition = ReplicaWriter.write(killed, directory.path()).resolve("foo-0");
      OpenedByKafka kafka = OpenedByKafka.open(partition, false, unflushed.fromOffset());
      Set<Long> offsets = recovered.snapshots().keySet();
      assertEquals(
          open(kafka.producers().values()),
          offsets.isEmpty() ? List.of() : open(recovered.snapshots().lastEntry().getValue()),
          "seed " + seed);
      assertEquals(
          kafka.aborted(),
          recovered.segments().stream()
              .flatMap(segment -> segment.abortedTransactions().stream())
              .map(AbortedTransaction::firstOffset)
              .toList(),
          "seed " + seed);
    }
  }

  private static List<Long> open(Collection<ProducerEntry> producers) {
    return producers.stream()
        .flatMapToLong(producer -> producer.currentTxnFirstOffset().stream())
        .boxed()
        .toList();
  }
}
