package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.logdiff.brokers.cluster.Cluster;

/** Holds the answer of {@code logdiff start} against the leaders that Kafka then elected. */
record StartJudge(Path directory, Recording recording, Recording.Start start) {
  /** The warnings that keep the exit status from being 0. */
  private static final Set<String> DOUBTS =
      Set.of("unaccounted-records", "possibly-committed-tail", "files-disagree");

  /** The errors that say that the start truncates records. */
  private static final Set<String> REFUSALS = Set.of("start-loses-records", "conflicting-record");

  void judge(Questions questions, Tally tally) throws Exception {
    Questions.Answer answer =
        questions.start(start.folder(), directory.resolve(start.folder()), start.broker());
    for (String partition : recording.writes().keySet()) {
      if (Files.exists(replica(start.broker(), partition))) {
        List<String> ids = idsAbout(partition, answer);
        tally.add(
            "start, for each partition of the broker",
            answer.file(),
            partition,
            outcome(destroyed(partition), ids));
      }
    }
  }

  static List<String> idsAbout(String partition, Questions.Answer answer) {
    Pattern named = Pattern.compile("\\b" + Pattern.quote(partition) + "\\b");
    return answer
        .json()
        .at("/brokers/0/findings")
        .valueStream()
        .filter(each -> named.matcher(each.path("summary").asText()).find())
        .map(each -> each.path("id").asText())
        .toList();
  }

  static boolean refuses(List<String> ids) {
    return ids.stream().anyMatch(id -> REFUSALS.contains(id) || DOUBTS.contains(id));
  }

  static Outcome outcome(List<Recording.Write> destroyed, List<String> ids) {
    boolean isRefused = refuses(ids);
    if (destroyed.isEmpty()) {
      return isRefused ? Outcome.HARMLESS_START_REFUSED : Outcome.HARMLESS_START_ALLOWED;
    }
    if (destroyed.stream().anyMatch(Recording.Write::acksAll)) {
      return isRefused ? Outcome.DESTRUCTIVE_START_REFUSED : Outcome.DESTRUCTIVE_START_ALLOWED;
    }
    return isRefused || ids.contains("diverged-tail")
        ? Outcome.LOSS_WITH_ACKS_1_FORETOLD
        : Outcome.LOSS_WITH_ACKS_1_NOT_FORETOLD;
  }

  /**
   * The acknowledged records that a replica had before the start, that the leader after the start
   * lacked, and that no consumer got at the end. Those of other brokers count only if this start's
   * election has doomed them.
   */
  List<Recording.Write> destroyed(String partition) throws IOException {
    Integer leader = start.leadersAfter().get(partition);
    if (leader == null) {
      return List.of();
    }
    boolean isElected = !leader.equals(start.leadersBefore().get(partition));
    List<RecordBatch> led = LogFiles.batches(replica(leader, partition));
    int lastEpoch = led.stream().mapToInt(RecordBatch::partitionLeaderEpoch).max().orElse(-1);
    List<Recording.Write> destroyed = new ArrayList<>();
    for (int broker : Cluster.BROKERS) {
      for (RecordBatch batch : LogFiles.batches(replica(broker, partition))) {
        boolean counts =
            broker == start.broker() || (isElected && batch.partitionLeaderEpoch() >= lastEpoch);
        if (counts && broker != leader && !isInHistoryOf(replica(leader, partition), led, batch)) {
          destroyed.addAll(writesIn(partition, batch));
        }
      }
    }
    destroyed.removeIf(
        write ->
            write.value() != null
                && recording.views().get(partition).values().stream()
                    .anyMatch(view -> view.values().containsValue(write.value())));
    return destroyed;
  }

  /** The leader may have compacted the batch away, so its leader epochs decide. */
  private static boolean isInHistoryOf(Path leader, List<RecordBatch> led, RecordBatch batch)
      throws IOException {
    return led.stream().anyMatch(each -> each.lastOffset() >= batch.baseOffset())
        && Files.readAllLines(leader.resolve("leader-epoch-checkpoint")).stream()
            .skip(2)
            .map(line -> line.split(" ", -1))
            .noneMatch(
                entry ->
                    Integer.parseInt(entry[0]) > batch.partitionLeaderEpoch()
                        && Long.parseLong(entry[1]) <= batch.baseOffset())
        && led.stream()
            .noneMatch(
                each ->
                    each.lastOffset() >= batch.baseOffset()
                        && each.partitionLeaderEpoch() < batch.partitionLeaderEpoch());
  }

  private List<Recording.Write> writesIn(String partition, RecordBatch batch) {
    List<Recording.Write> found = new ArrayList<>();
    for (Record record : batch.isControlBatch() ? List.<Record>of() : batch) {
      String value = record.hasValue() ? Utils.utf8(record.value()) : null;
      recording.writes().get(partition).stream()
          .filter(
              write ->
                  write.offset() == record.offset()
                      && write.key().equals(Utils.utf8(record.key()))
                      && Objects.equals(write.value(), value))
          .forEach(found::add);
    }
    return found;
  }

  private Path replica(int broker, String partition) {
    return Questions.logDir(directory.resolve(start.folder()), broker).resolve(partition);
  }
}
