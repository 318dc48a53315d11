package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.disk.EvidenceView;

/** A group's offset is that of its last valid record, whatever the order of markers and clocks. */
class CommittedOffsetsTest {
  @TempDir Path folder;

  /** The log, and the valid commits by the offsets of their records. */
  private static final class Commits {
    final InternalLog log = new InternalLog();
    final TreeMap<Long, Map.Entry<String, Long>> valid = new TreeMap<>();
    final Map<Long, Map<Long, Map.Entry<String, Long>>> pending = new HashMap<>();
    long next;

    /** Producer 0 commits without a transaction, and offset -1 is a tombstone. */
    void commit(long producerId, String group, long offset, long atMs) {
      byte[] key =
          MessageUtil.toCoordinatorTypePrefixedBytes(
              new OffsetCommitKey().setGroup(group).setTopic("foo").setPartition(0));
      byte[] value =
          offset < 0
              ? null
              : MessageUtil.toVersionPrefixedBytes(
                  (short) 3,
                  new OffsetCommitValue()
                      .setOffset(offset)
                      .setMetadata("")
                      .setCommitTimestamp(atMs));
      if (producerId == 0) {
        log.record(next, atMs, key, value);
      } else {
        log.add(
            MemoryRecords.withTransactionalRecords(
                next,
                Compression.NONE,
                producerId,
                (short) 0,
                0,
                0,
                new SimpleRecord(atMs, key, value)));
      }
      (producerId == 0 ? valid : pending.computeIfAbsent(producerId, any -> new HashMap<>()))
          .put(next++, Map.entry(group, offset));
    }

    void end(long producerId, boolean isCommit) {
      log.add(
          MemoryRecords.withEndTransactionMarker(
              next++,
              0,
              0,
              producerId,
              (short) 0,
              new EndTransactionMarker(
                  isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0)));
      Map<Long, Map.Entry<String, Long>> sent = pending.remove(producerId);
      if (isCommit && sent != null) {
        valid.putAll(sent);
      }
    }

    GroupLogs writtenTo(Path logDir) {
      log.writeTo(logDir, "__consumer_offsets-0");
      return new GroupLogs(EvidenceView.shared(), Map.of(logDir, "kafka1"), new ArrayList<>());
    }

    Map<String, Long> last() {
      Map<String, Long> last = new HashMap<>();
      valid.values().forEach(each -> last.put(each.getKey(), each.getValue()));
      last.values().removeIf(offset -> offset < 0);
      return last;
    }
  }

  private static Map<String, Long> offsetsIn(GroupLogs logs) {
    return new CommittedOffsets(logs, any -> true)
        .in("foo-0").stream()
            .collect(
                Collectors.toMap(CommittedOffsets.Commit::group, CommittedOffsets.Commit::offset));
  }

  @Test
  void everyValidCommitCountsInTheOrderOfTheRecords() {
    long first = Long.getLong("logdiff.seed", 0);
    for (long seed = first; seed < first + 60; seed++) {
      Random random = new Random(seed);
      Commits commits = new Commits();
      commits.commit(0, "a", 0, 0);
      for (int i = 0; i < 20; i++) {
        long producerId = random.nextInt(4);
        if (producerId > 0 && random.nextInt(5) < 2) {
          commits.end(producerId, random.nextInt(3) > 0);
        } else {
          long offset = producerId == 0 && random.nextInt(6) == 0 ? -1 : random.nextInt(1000);
          commits.commit(
              producerId, random.nextBoolean() ? "a" : "b", offset, random.nextInt(1000));
        }
      }
      GroupLogs logs = commits.writtenTo(folder.resolve("kafka" + seed));

      assertEquals(commits.last(), offsetsIn(logs), "seed " + seed);
      Map<String, List<Long>> read = new HashMap<>();
      Consumer<GroupPosition> sink =
          each -> read.computeIfAbsent(each.group(), any -> new ArrayList<>()).add(each.offset());
      logs.readInto(Map.of("foo-0", sink)::get);
      assertEquals(
          commits.valid.values().stream()
              .collect(
                  Collectors.groupingBy(
                      Map.Entry::getKey,
                      Collectors.mapping(Map.Entry::getValue, Collectors.toList()))),
          read,
          "seed " + seed);
    }
  }

  @Test
  void aTransactionThatEndsAfterManyLaterCommitsChangesNothing() {
    Commits commits = new Commits();
    commits.commit(0, "a", 0, 0);
    commits.commit(1, "a", 5000, 0);
    for (int i = 1; i <= 300; i++) {
      commits.commit(0, "a", i, i);
    }
    commits.end(1, true);
    assertEquals(Map.of("a", 300L), offsetsIn(commits.writtenTo(folder)));
  }
}
