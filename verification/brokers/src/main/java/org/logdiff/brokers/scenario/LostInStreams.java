package org.logdiff.brokers.scenario;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.StreamsApplication;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.ClientProcess;
import org.logdiff.brokers.stage.ConsumerGroups;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * A Streams application dies in a transaction, and its successor deletes a key, while broker 2 is
 * down: the ABORT is lost in the changelog and in {@code __consumer_offsets}, the tombstone in the
 * changelog.
 */
final class LostInStreams implements Scenario {
  private static final TopicPartition CHANGELOG =
      new TopicPartition(StreamsApplication.ID + "-" + StreamsApplication.STORE + "-changelog", 0);
  private static final TopicPartition OFFSETS = ConsumerGroups.OFFSETS;
  private static final long WAIT_MS = 600_000;
  private static final long FILLER_PAUSE_MS = 800;

  private final Variant variant = new Variant(2, true, true, true);
  private final Map<Integer, String> told = new TreeMap<>();
  private long inputEnd;

  @Override
  public String name() {
    return "lost-in-streams-changelog";
  }

  @Override
  public String title() {
    return "broker 2 lost a tombstone and an ABORT of a Streams application with exactly_once_v2";
  }

  @Override
  public ClusterSettings settings() {
    return variant.remembering().forApplications();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.createTopic(CHANGELOG.topic(), 1, Stage.compacted());
    try (ConsumerGroups groups = new ConsumerGroups(stage.bootstrapServers())) {
      play(stage, groups);
    }
  }

  private void play(Stage stage, ConsumerGroups groups) throws Exception {
    String transactionalId;
    try (ClientProcess application = start(stage)) {
      stage.write("cart-1", "tea");
      awaitProcessed(stage, groups, stage.write("cart-2", "milk"));
      application.ask("stand still");
      stage.write("cart-2", "milk, bread");
      transactionalId = application.answer();
      stage.awaitReplicated(CHANGELOG, 1, 2, 3);
      stage.awaitReplicated(OFFSETS, 1, 2, 3);
    }
    stage.truth().event("SIGKILL the application, before it commits TX1");
    long value = lastOf(stage, "cart-1");
    ReplicaLog.Batch changed = lastTransactional(stage, CHANGELOG);
    ReplicaLog.Batch sent = lastTransactional(stage, OFFSETS);
    variant.takeBroker2Away(stage);
    long changeAborted = awaitAbort(stage, transactionalId, CHANGELOG, changed);
    long offsetAborted = awaitAbort(stage, transactionalId, OFFSETS, sent);

    long tombstone;
    ClientProcess successor = start(stage);
    try (successor) {
      awaitProcessed(stage, groups, stage.delete("cart-1"));
      tombstone = lastOf(stage, "cart-1");
      cleanAway(
          stage,
          Map.of(
              CHANGELOG, new long[] {value, tombstone, changed.baseOffset(), changeAborted},
              OFFSETS, new long[] {sent.baseOffset(), offsetAborted}));
      inputEnd = stage.leaderLog(Stage.FOO_0).logEndOffset();
      awaitProcessed(stage, groups, inputEnd - 1);
    }
    stage.truth().event("SIGKILL the application, which has no transaction open");
    variant.bringBroker2Back(stage);
    stage.awaitIsr(CHANGELOG, 1, 2, 3);
    stage.awaitIsr(OFFSETS, 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      stage.lead(OFFSETS, broker);
      told.put(broker, groups.committed(StreamsApplication.ID));
      stage.truth().event("coordinator " + broker + " tells the group: " + told.get(broker));
    }
    tell(stage.truth(), value, tombstone);
  }

  private static ClientProcess start(Stage stage) throws IOException {
    stage.truth().event("start the application");
    return new ClientProcess(
        ClientProcess.java(
            stage.release(),
            StreamsApplication.class,
            stage.bootstrapServers(),
            stage.aside().resolve("state").toString()),
        stage.aside().resolve("application.out"));
  }

  private static void awaitProcessed(Stage stage, ConsumerGroups groups, long offset)
      throws Exception {
    Waiting.until(
        "the application has committed its work up to " + offset,
        WAIT_MS,
        () -> groups.committed(StreamsApplication.ID).equals(Long.toString(offset + 1)));
    stage.truth().event("the application has committed its work up to " + offset + " of foo-0");
  }

  private static long lastOf(Stage stage, String key) throws Exception {
    return stage.leaderLog(CHANGELOG).batches().stream()
        .flatMap(batch -> batch.records().stream())
        .filter(record -> key.equals(record.key()))
        .mapToLong(ReplicaLog.Entry::offset)
        .max()
        .orElseThrow();
  }

  /** TX1's batch, of which broker 2 must not have the marker. */
  private static ReplicaLog.Batch lastTransactional(Stage stage, TopicPartition partition)
      throws IOException {
    List<ReplicaLog.Batch> batches =
        stage.log(partition, 2).batches().stream().filter(ReplicaLog.Batch::transactional).toList();
    ReplicaLog.Batch last = batches.get(batches.size() - 1);
    if (last.control() != null) {
      throw new IllegalStateException("TX1 ended too early: " + last);
    }
    return last;
  }

  private static long awaitAbort(
      Stage stage, String transactionalId, TopicPartition partition, ReplicaLog.Batch data)
      throws Exception {
    ReplicaLog.Batch marker = stage.awaitMarker(partition, data.producerId(), data.lastOffset());
    long abort = marker.baseOffset();
    if (!"ABORT".equals(marker.control()) || stage.log(partition, 2).logEndOffset() > abort) {
      throw new IllegalStateException("TX1 did not time out while broker 2 was down: " + marker);
    }
    Truth truth = stage.truth();
    truth.event("TX1 timed out: ABORT at " + abort + " of " + partition);
    truth.transaction(
        new Truth.Transaction(
            "TX1",
            transactionalId,
            partition.toString(),
            data.producerId(),
            data.producerEpoch(),
            data.baseOffset(),
            data.lastOffset(),
            "ABORT",
            abort,
            marker.producerEpoch()));
    truth.finding(
        "lost-abort-marker",
        2,
        "partition",
        partition.toString(),
        "offset",
        abort,
        "firstOffset",
        data.baseOffset(),
        "lastOffset",
        data.lastOffset());
    return abort;
  }

  /** The application goes on working, so that segments roll and cleaners have work. */
  private static void cleanAway(Stage stage, Map<TopicPartition, long[]> offsets) throws Exception {
    stage.cleanEagerly(OFFSETS.topic());
    for (TopicPartition partition : offsets.keySet()) {
      stage.rollQuickly(partition.topic(), true);
    }
    Waiting.until(
        "brokers 1 and 3 have removed all of it",
        WAIT_MS,
        () -> {
          stage.fill(Stage.FOO_0);
          Thread.sleep(FILLER_PAUSE_MS);
          boolean isGone = true;
          for (Map.Entry<TopicPartition, long[]> gone : offsets.entrySet()) {
            for (int broker : List.of(1, 3)) {
              ReplicaLog log = stage.log(gone.getKey(), broker);
              for (long offset : gone.getValue()) {
                isGone &= log.noRecordAt(offset) && !"ABORT".equals(log.controlAt(offset));
              }
            }
          }
          return isGone;
        });
    for (TopicPartition partition : offsets.keySet()) {
      stage.rollQuickly(partition.topic(), false);
    }
    stage.truth().event("brokers 1 and 3 have removed cart-1, TX1's records and its ABORTs");
  }

  private static void tell(Truth truth, long value, long tombstone) {
    truth.verdict("divergent");
    truth.fact(
        "A Streams application with exactly_once_v2 keeps foo as a table. It was killed in TX1, after it had written cart-2 to the changelog and sent its offset of foo-0; all three brokers had both.");
    truth.fact(
        "While broker 2 was down (SIGKILL), TX1 timed out, and a new instance did its work again and deleted cart-1: value at %d, tombstone at %d of the changelog."
            .formatted(value, tombstone));
    truth.fact(
        "Brokers 1 and 3 removed cart-1 and TX1's records, and emptied both ABORTs, before broker 2 was back. foo-0 itself is healthy.");
    truth.fact(
        "With broker 2 as leader, a reader of the changelog's committed records gets cart-1 and stops at TX1. With broker 2 as coordinator, the group gets no offset: it waits for the end of TX1.");
    truth.finding(
        "lost-tombstone",
        2,
        "partition",
        CHANGELOG.toString(),
        "key",
        "cart-1",
        "valueOffset",
        value,
        "offset",
        tombstone);
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      boolean isWrong = broker == 2;
      new Expectation(truth.view(CHANGELOG.toString(), broker, "read_committed"))
          .key("cart-1", isWrong ? "tea" : null)
          .key("cart-2", isWrong ? "milk" : "milk, bread");
      if (!told.get(broker).equals(isWrong ? ConsumerGroups.WAITS : Long.toString(inputEnd))) {
        throw new IllegalStateException("coordinators tell " + told);
      }
    }
  }
}
