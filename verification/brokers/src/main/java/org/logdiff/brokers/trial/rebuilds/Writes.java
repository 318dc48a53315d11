package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Part.THREE_REPLICAS;
import static org.logdiff.brokers.trial.rebuilds.Site.expect;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.ReplicaLog;

/** The writer of keys, {@code logdiff-repair produce}, and a script that is cut short. */
final class Writes {
  private static final String RACED = "created-again";

  private Writes() {}

  /** The cleaner gets its chance between the kill of the writer and the next run. */
  static void racedRecord(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    String options = killWriterBehindProducer(part, topic);
    if (!part.site.control.topicConfig(topic.name).containsKey("min.compaction.lag.ms")) {
      topic.cleanUntil(record -> RACED.equals(record.value()));
    }
    expect(0, part.engineer.execute(options), "the status of the second run");
    part.expectRepaired();
  }

  /** Somebody lifts the pause, so the producer's record is lost, and the run must not hide that. */
  static void racedRecordWithoutPause(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    String options = killWriterBehindProducer(part, topic);
    topic.set("min.compaction.lag.ms", null);
    topic.set("max.compaction.lag.ms", null);
    topic.cleanUntil(record -> RACED.equals(record.value()));
    expect(1, part.engineer.run("--execute " + options), "the status of the second run");
  }

  /** A producer's record lands between the check and the write. Returns the writer's options. */
  private static String killWriterBehindProducer(Part part, Topic topic) throws Exception {
    part.missTombstones();
    part.engineer.plan("plan.sh", topic);
    expect(0, part.engineer.execute(""), "the status of the repair");
    Path saved = part.engineer.newest(".*disputed-values\\.jsonl").orElseThrow();
    String options = "--write-keys " + saved + " <<<approve";
    AtomicInteger notes = new AtomicInteger();
    part.engineer
        .executeHeld("saved[12]", options)
        .until(
            "its tombstones are acknowledged",
            () -> {
              if (notes.incrementAndGet() == 1) {
                topic.write(List.of(Topic.GONE.getFirst()), RACED);
              }
              return notes.get() == 2;
            })
        .kill();
    expect(true, topic.wrongKeys(1).contains(Topic.GONE.getFirst()), "the record is overwritten");
    return options;
  }

  /**
   * After DeleteRecords, a lookup by time finds nothing in the first segment, and looks no further.
   */
  static void produceAfterDeleteRecords(Part part) throws Exception {
    Site site = part.site;
    TopicPartition partition = new TopicPartition("produce-twice", 0);
    site.control.createTopic(partition.topic(), 1, Map.of("segment.ms", "4000"));
    List<String> keys = Topic.keys("record", 6);
    for (String key : keys) {
      Thread.sleep(key.equals(keys.get(3)) ? 5000 : 0);
      site.producer.send(new ProducerRecord<>(partition.topic(), key, "value")).get();
    }
    Path log = site.cluster.node(1).home().resolve(partition.toString());
    part.engineer.shell("\"$LOGDIFF\" export '%s' --out all.jsonl".formatted(log));
    site.control.deleteRecordsBefore(partition, 3);
    for (int run = 0; run < 2; run++) {
      String command = "logdiff-repair produce \"$BOOTSTRAP_SERVER\" /dev/null all.jsonl";
      expect(0, part.engineer.shell(command), "the status of produce");
    }
    List<String> served =
        ReplicaLog.read(log).batches().stream()
            .flatMap(batch -> batch.records().stream())
            .filter(record -> record.offset() >= 3)
            .map(ReplicaLog.Entry::key)
            .sorted()
            .toList();
    expect(keys, served, "the records in the log");
  }

  static void scriptCutShort(Part part) throws Exception {
    Topic topic = part.topic(THREE_REPLICAS);
    part.missTombstones();
    part.engineer.plan("plan.sh", topic);
    for (int bytes : List.of(600, 300, 1000, 1500)) {
      String command = "head -c %d plan.sh >cut.sh; bash cut.sh --execute".formatted(bytes);
      expect(true, part.engineer.shell(command) != 0, "a script of " + bytes + " bytes fails");
    }
    topic.expectUntouched();
  }
}
