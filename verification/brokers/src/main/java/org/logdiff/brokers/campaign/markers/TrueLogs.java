package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.logdiff.brokers.campaign.FailedCommits;
import org.logdiff.brokers.campaign.LogFiles;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;

/** Reads the settled copy with Kafka's own classes, and looks up each record's transaction. */
final class TrueLogs {
  private static final Pattern SKIP =
      Pattern.compile(
          "for partitions \\w*[(\\[](.*)[)\\]] while trying to send transaction markers for (\\S+),");

  private record Skip(String partition, String transactionalId) {}

  private record Data(long offset, String transaction, RecordBatch batch) {}

  private final Told told;
  private final Set<Skip> skips = new HashSet<>();
  private final Map<FailedCommits.Producer, Boolean> lastCommitted = new HashMap<>();

  private TrueLogs(Told told) {
    this.told = told;
  }

  /** By the partition's name. */
  static Map<String, TrueLog> read(Path history, Told told) throws IOException {
    Path copy = Copy.SETTLED.in(history);
    TrueLogs reader = new TrueLogs(told);
    reader.readCoordinators(copy);
    Map<String, TrueLog> logs = new LinkedHashMap<>();
    for (String partition : told.variety().replicas().keySet()) {
      logs.put(partition, reader.log(partition, batches(copy, partition)));
    }
    return logs;
  }

  /** The victim has a replica of every partition. */
  static List<RecordBatch> batches(Path copy, String partition) throws IOException {
    return LogFiles.batches(Questions.logDir(copy, Variety.VICTIM).resolve(partition));
  }

  /** The records of an earlier copy whose batches the settled log lacks. */
  static List<TrueRecord> truncated(Path history, Told told, Copy copy, String partition)
      throws IOException {
    Map<Long, Integer> leaderEpochs = new HashMap<>();
    batches(Copy.SETTLED.in(history), partition)
        .forEach(each -> leaderEpochs.put(each.baseOffset(), each.partitionLeaderEpoch()));
    TrueLogs reader = new TrueLogs(told);
    List<TrueRecord> records = new ArrayList<>();
    for (int broker : Cluster.BROKERS) {
      Path replica = Questions.logDir(copy.in(history), broker).resolve(partition);
      if (Files.isDirectory(replica)) {
        List<RecordBatch> tail =
            LogFiles.batches(replica).stream()
                .filter(each ->
                    leaderEpochs.getOrDefault(each.baseOffset(), -1) != each.partitionLeaderEpoch())
                .toList();
        records.addAll(reader.log(partition, tail).records());
      }
    }
    return records;
  }

  private void readCoordinators(Path copy) throws IOException {
    for (Path node : DataFiles.list(Copy.textLogs(copy))) {
      Matcher line = SKIP.matcher(Files.readString(node.resolve("server.log")));
      while (line.find()) {
        for (String partition : line.group(1).split(", ", -1)) {
          skips.add(new Skip(partition, line.group(2)));
        }
      }
    }
    for (Path log :
        DataFiles.partitions(
            Questions.logDir(copy, Variety.SURVIVOR), Set.of(Nodes.COORDINATORS))) {
      lastCommitted.putAll(FailedCommits.wereCommitted(log));
    }
  }

  private TrueLog log(String partition, List<RecordBatch> batches) {
    List<TrueRecord> records = new ArrayList<>();
    Map<Long, List<Data>> open = new HashMap<>();
    for (RecordBatch batch : batches) {
      List<Data> own = open.computeIfAbsent(batch.producerId(), any -> new ArrayList<>());
      if (batch.isControlBatch()) {
        own.forEach(data -> records.add(ended(partition, data, own.get(own.size() - 1), batch)));
        own.clear();
      } else {
        for (Record record : batch) {
          own.add(new Data(record.offset(), Utils.utf8(record.value()), batch));
        }
      }
    }
    open.values().stream().flatMap(List::stream).map(this::stuck).forEach(records::add);
    records.sort(Comparator.comparingLong(TrueRecord::offset));
    return new TrueLog(records, skips.stream().anyMatch(each -> each.partition.equals(partition)));
  }

  private TrueRecord stuck(Data data) {
    return new TrueRecord(
        data.offset,
        data.batch.producerId(),
        data.transaction,
        endingOf(data),
        Ending.UNKNOWN,
        TrueRecord.NO_MARKER,
        true,
        false);
  }

  /**
   * @param last the producer's last record before the marker
   */
  private TrueRecord ended(String partition, Data data, Data last, RecordBatch marker) {
    Ending served = Ending.valueOf(ControlRecordType.parse(marker.iterator().next().key()).name());
    // The marker of a transaction without data can stand in for the skipped one. The time without a
    // leader has a leader epoch of its own.
    boolean maySpanSkip =
        marker.partitionLeaderEpoch() > data.batch.partitionLeaderEpoch() + 1
            && skips.contains(
                new Skip(partition, data.transaction.substring(0, data.transaction.indexOf('#'))));
    return new TrueRecord(
        data.offset,
        data.batch.producerId(),
        data.transaction,
        endingOf(data),
        served,
        marker.baseOffset(),
        maySpanSkip
            || !last.transaction.equals(data.transaction)
            || served.contradicts(endingOf(data)),
        last.batch.producerEpoch() > data.batch.producerEpoch());
  }

  private Ending endingOf(Data data) {
    Ending ending = told.endings().get(data.transaction);
    Boolean wasCommitted =
        lastCommitted.get(
            new FailedCommits.Producer(data.batch.producerId(), data.batch.producerEpoch()));
    if (ending != Ending.UNKNOWN || wasCommitted == null) {
      return ending;
    }
    return wasCommitted ? Ending.COMMIT : Ending.ABORT;
  }
}
