package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.WayBackTopics.keys;
import static org.logdiff.brokers.trial.WayBackTopics.partition;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.brokers.stage.Stage;

/**
 * One outage of broker 3, which leaves another fault in each topic of the trial {@code way-back}.
 */
record WayBackHistory(Stage stage, WayBackTopics topics) {
  /** These keys exist, and some replicas lose their values. */
  static final List<String> MISSING = keys("missing", 40);

  /** Broker 3 misses the tombstones of these keys. */
  static final List<String> DELETED = keys("deleted", 20);

  static final List<String> REWRITTEN = DELETED.subList(0, 2);

  private static final List<String> FIRST = keys("first", 2);
  private static final List<String> UPDATED = keys("updated", 60);
  private static final List<String> OF_TRANSACTION = keys("transaction", 4);

  /**
   * The other brokers compact the values away, and then truncate the records that replaced them.
   */
  private static final List<String> WITH_UNCLEAN_ELECTION =
      List.of("pasted", "remedied", "scripted");

  private static final List<String> WITH_LOST_SEGMENT = List.of("decided", "chosen");
  private static final List<String> WITH_MISSED_TOMBSTONES =
      List.of("decided", "chosen", "rewritten", "stuck");
  private static final List<String> WITH_MISSED_MARKER = List.of("stuck", "resent");
  private static final List<String> COMPACTED =
      Stream.of(WITH_UNCLEAN_ELECTION, WITH_MISSED_TOMBSTONES, WITH_MISSED_MARKER)
          .flatMap(List::stream)
          .distinct()
          .toList();

  void play() throws Exception {
    begin();
    stage.stop(3);
    goOnWithoutBroker3();
    stage.stop(2);
    stage.stop(1);
    for (String topic : WITH_LOST_SEGMENT) {
      topics.removeSegment(topic, "missing", 3);
    }
    stage.start(3);
    for (String topic : WITH_UNCLEAN_ELECTION) {
      stage.awaitIsr(partition(topic), 3);
    }
    stage.start(1);
    stage.start(2);
    end();
  }

  private void begin() throws Exception {
    for (String topic : COMPACTED) {
      Map<String, String> config = Stage.compacted();
      config.put("min.cleanable.dirty.ratio", "1");
      config.put("cleanup.policy", topic.equals("resent") ? "compact,delete" : "compact");
      config.put("unclean.leader.election.enable", "" + WITH_UNCLEAN_ELECTION.contains(topic));
      stage.createTopic(topic, 1, config);
    }
    write(COMPACTED, FIRST, "value");
    write(COMPACTED, UPDATED, "value");
    topics.roll(COMPACTED);
    for (String key : MISSING) {
      write(COMPACTED, List.of(key), "missing");
      // A lost segment would have taken these keys too, so only a tombstone seems to fit.
      write(WITH_UNCLEAN_ELECTION, List.of(key + " neighbour"), "value");
    }
    topics.roll(COMPACTED);
    for (String key : DELETED) {
      write(COMPACTED, List.of(key), "deleted");
      // Without these, two replicas could have lost the same segment, and no deletion is proven.
      write(WITH_LOST_SEGMENT, List.of(key + " neighbour"), "value");
    }
    topics.roll(COMPACTED);
    for (String topic : WITH_MISSED_MARKER) {
      topics.begin(topic, OF_TRANSACTION, "open");
      stage.awaitReplicated(partition(topic), 1, 2, 3);
    }
    stage.control().deleteRecordsBefore(partition("resent"), FIRST.size());
    topics.truth("resent").keySet().removeAll(FIRST);
  }

  private void goOnWithoutBroker3() throws Exception {
    stage.control().setBrokers("producer.id.expiration.ms", "86400000");
    topics.owner("stuck").commitTransaction();
    topics.write("stuck", OF_TRANSACTION, "newer");
    topics.owner("resent").abortTransaction();
    topics.begin("resent", List.of("next"), "value");
    topics.owner("resent").commitTransaction();
    topics.truth("resent").put("next", "value");
    write(WITH_MISSED_TOMBSTONES, DELETED, null);
    for (String topic : WITH_UNCLEAN_ELECTION) {
      topics.writeToBeLost(topic, MISSING, "truncated");
    }
    leaveGaps(WITH_LOST_SEGMENT);
    topics.cleanAway(COMPACTED, each -> each.value() == null || each.value().equals("replaced"));
    topics.cleanAway(WITH_UNCLEAN_ELECTION, each -> "missing".equals(each.value()));
    topics.cleanBatchesAway(List.of("resent"), batch -> "ABORT".equals(batch.control()));
    // Unless a marker raises the epoch, as in Kafka 4, the cleaner keeps the last transaction of a
    // producer until that producer has expired (LogCleaner.isBatchLastRecordOfProducer).
    stage.control().setBrokers("producer.id.expiration.ms", "3000");
    topics.cleanBatchesAway(List.of("stuck"), batch -> "COMMIT".equals(batch.control()));
    stage.control().setBrokers("producer.id.expiration.ms", "86400000");
  }

  private void end() throws Exception {
    for (String topic : COMPACTED) {
      stage.awaitIsr(partition(topic), 1, 2, 3);
    }
    topics.roll(WITH_UNCLEAN_ELECTION);
    leaveGaps(WITH_UNCLEAN_ELECTION);
    topics.cleanAway(WITH_UNCLEAN_ELECTION, each -> "replaced".equals(each.value()));
    for (String topic : WITH_LOST_SEGMENT) {
      stage.lead(partition(topic), 1);
    }
    for (String topic : List.of("stuck", "resent", "rewritten")) {
      stage.lead(partition(topic), 3);
    }
    topics.write("rewritten", REWRITTEN, "computed from the deleted value");
  }

  /** Without compacted offsets, the files would prove that no tombstone was ever written. */
  private void leaveGaps(List<String> names) throws Exception {
    write(names, UPDATED, "replaced");
    write(names, UPDATED, "value");
  }

  private void write(List<String> names, List<String> keys, String value) throws Exception {
    for (String topic : names) {
      // A list of this topic's text keys passes the test, and says nothing about the binary ones.
      boolean isOnlyText = topic.equals("scripted") && !value.equals("missing");
      topics.write(
          topic,
          isOnlyText
              ? keys.stream().map(key -> key.replaceAll("[^ -~]", "") + key.hashCode()).toList()
              : keys,
          value);
    }
  }
}
