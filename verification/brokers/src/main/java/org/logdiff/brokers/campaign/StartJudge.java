package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.logdiff.brokers.cluster.Cluster;

/** Holds the answer of {@code logdiff start} against the leaders that Kafka then elected. */
record StartJudge(Path directory, Recording recording, Recording.Start start) {
  /** The warnings that keep the exit status from being 0. */
  private static final Set<String> DOUBTS =
      Set.of("unaccounted-records", "possibly-committed-tail", "files-disagree");

  /** The errors that say that the start truncates records. */
  private static final Set<String> REFUSALS = Set.of("start-loses-records", "conflicting-record");

  void judge(Questions questions, Tally tally) throws Exception {
    for (Given given : Given.variants(start.broker() % Cluster.BROKERS.size() + 1)) {
      Questions.Answer answer =
          questions.start(start.folder(), directory.resolve(start.folder()), start.broker(), given);
      new MarkerAdviceJudge(recording).judge(answer, tally);
      for (String partition : recording.writes().keySet()) {
        // A committed offset has no known place in the log.
        if (Files.exists(replica(start.broker(), partition))
            && !partition.equals(Workload.OFFSETS.toString())) {
          tally.add(
              "start, for each partition of the broker, given " + given,
              answer.file(),
              partition,
              outcome(partition, given, answer));
        }
      }
    }
  }

  /**
   * Silence about a loss fails. If only withheld files show the loss, the answer must ask for them
   * because of that very partition.
   */
  private Outcome outcome(String partition, Given given, Questions.Answer answer)
      throws IOException {
    List<String> ids = idsAbout(partition, answer);
    Outcome outcome = outcome(destroyed(partition, Cluster.BROKERS), ids);
    if (!outcome.isFailure || given.equals(Given.ALL)) {
      return outcome;
    }
    JsonNode json = answer.json();
    boolean isGreen = json.path("answer").asText().equals("safe");
    if (!isGreen
        && json.at("/brokers/0/uncheckedElections")
            .valueStream()
            .anyMatch(each -> each.asText().equals(partition))) {
      return Outcome.MORE_FILES_ASKED_FOR;
    }
    // The metadata log shows every election that can cost records with acks=all.
    boolean isForeseeable = given.hasMetadata() && outcome == Outcome.DESTRUCTIVE_START_ALLOWED;
    return isForeseeable
            || (isGreen && !given.hasMetadata())
            || outcome(destroyed(partition, given.brokers()), ids).isFailure
        ? outcome
        : Outcome.LOSS_NEEDS_THE_THIRD_LOG_DIR;
  }

  static List<String> idsAbout(String partition, Questions.Answer answer) {
    Pattern named = Pattern.compile("\\b" + Pattern.quote(partition) + "\\b");
    return answer
        .json()
        .at("/brokers/0/findings")
        .valueStream()
        .filter(each -> named.matcher(withoutWitness(each.path("summary").asText())).find())
        .map(each -> each.path("id").asText())
        .toList();
  }

  /** A finding about a missing marker cites the coordinator's log, and says nothing against it. */
  private static String withoutWitness(String summary) {
    return summary.replaceAll(" and \\S+/__transaction_state-\\S+ disagree: the transaction", " ");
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
   *
   * @param brokers only their replicas count, as the leader too
   */
  List<Recording.Write> destroyed(String partition, List<Integer> brokers) throws IOException {
    Integer leader = start.leadersAfter().get(partition);
    if (leader == null || !brokers.contains(leader)) {
      return List.of();
    }
    boolean isElected = !leader.equals(start.leadersBefore().get(partition));
    List<RecordBatch> led = LogFiles.batches(replica(leader, partition));
    int lastEpoch = led.stream().mapToInt(RecordBatch::partitionLeaderEpoch).max().orElse(-1);
    List<Recording.Write> destroyed = new ArrayList<>();
    for (int broker : brokers) {
      for (RecordBatch batch : LogFiles.batches(replica(broker, partition))) {
        boolean counts =
            broker == start.broker() || (isElected && batch.partitionLeaderEpoch() >= lastEpoch);
        if (counts && broker != leader && !isInHistoryOf(replica(leader, partition), led, batch)) {
          destroyed.addAll(writesIn(partition, batch));
        }
      }
    }
    destroyed.removeIf(write ->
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
            .noneMatch(entry ->
                Integer.parseInt(entry[0]) > batch.partitionLeaderEpoch()
                    && Long.parseLong(entry[1]) <= batch.baseOffset())
        && led.stream()
            .noneMatch(each ->
                each.lastOffset() >= batch.baseOffset()
                    && each.partitionLeaderEpoch() < batch.partitionLeaderEpoch());
  }

  private List<Recording.Write> writesIn(String partition, RecordBatch batch) {
    return recording.writes().get(partition).stream()
        .filter(write -> LogFiles.has(batch, write))
        .toList();
  }

  private Path replica(int broker, String partition) {
    return Questions.logDir(directory.resolve(start.folder()), broker).resolve(partition);
  }
}
