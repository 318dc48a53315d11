package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;

/**
 * Holds logdiff's answers about one copy against each other, and so needs no truth. The comparison
 * is never greener than {@code start}, {@code check} or {@code txns}, and whole log dirs never tell
 * less than their partition directories.
 *
 * @param returned the brokers that had come back from an outage when the copy was made
 */
public record AgreementJudge(
    Path copies, List<Integer> returned, Questions questions, Tally tally) {

  /**
   * @param stopped the brokers that did not run when the copy was made
   */
  public void judge(List<Integer> stopped) throws Exception {
    String name = copies.getFileName().toString();
    List<Path> all =
        DataFiles.list(copies).stream()
            .filter(each -> Files.exists(each.resolve("meta.properties")))
            .toList();
    Questions.Answer whole = ask(name + "-whole", all.stream());
    againstCheck(whole, ask(name + "-check", all.stream(), "check"));
    againstTxns(whole, ask(name + "-txns", all.stream(), "txns"));
    for (int broker : stopped) {
      Path own = Questions.logDir(copies, broker);
      againstStart(
          whole,
          ask(
              name + "-start-" + broker,
              all.stream().filter(each -> !each.equals(own)),
              "start",
              own,
              "--beside"));
    }
    Path bare = partitionDirectories();
    againstLessEvidence(
        whole, questions.ask(name + "-partitions", List.of(), bare, Cluster.BROKERS), stopped);
    List<Integer> pair = Cluster.BROKERS.subList(0, 2);
    againstLessEvidence(
        questions.ask(name + "-whole-of-2", List.of(), copies, pair),
        questions.ask(name + "-partitions-of-2", List.of(), bare, pair),
        stopped);
  }

  private Questions.Answer ask(String name, Stream<Path> logDirs, Object... words)
      throws Exception {
    return questions.ask(
        name, Stream.concat(Stream.of(words), logDirs).toList(), copies, List.of());
  }

  private void againstCheck(Questions.Answer comparison, Questions.Answer check)
      throws IOException {
    Set<String> faulty =
        check
            .json()
            .path("partitions")
            .valueStream()
            .filter(each -> each.path("findings").findValuesAsText("severity").contains("error"))
            .map(each -> each.path("partition").asText())
            .collect(Collectors.toSet());
    for (Map.Entry<String, JsonNode> each : partitions(comparison).entrySet()) {
      tally.add(
          "the comparison against check",
          check.file(),
          each.getKey(),
          greenness(each.getValue(), faulty.contains(each.getKey())));
    }
  }

  private void againstTxns(Questions.Answer comparison, Questions.Answer txns) throws IOException {
    for (String partition : partitions(comparison).keySet()) {
      tally.add(
          "the comparison against txns",
          txns.file(),
          partition,
          new TransactionAgreement(partition, comparison, txns).outcome());
    }
  }

  private void againstStart(Questions.Answer comparison, Questions.Answer start)
      throws IOException {
    for (Map.Entry<String, JsonNode> each : partitions(comparison).entrySet()) {
      tally.add(
          "the comparison against start",
          start.file(),
          each.getKey(),
          greenness(
              each.getValue(), StartJudge.refuses(StartJudge.idsAbout(each.getKey(), start))));
    }
  }

  private static Outcome greenness(JsonNode compared, boolean doesOtherObject) {
    return doesOtherObject && has(compared, "consistent")
        ? Outcome.GREENER_THAN_ANOTHER_COMMAND
        : Outcome.NO_GREENER;
  }

  private void againstLessEvidence(
      Questions.Answer whole, Questions.Answer bare, List<Integer> stopped) throws IOException {
    Map<String, JsonNode> more = partitions(whole);
    for (Map.Entry<String, JsonNode> less : partitions(bare).entrySet()) {
      if (more.containsKey(less.getKey())) {
        tally.add(
            "whole log dirs against their partition directories",
            whole.file(),
            less.getKey(),
            strength(more.get(less.getKey()), less.getValue(), stopped));
      }
    }
  }

  private Outcome strength(JsonNode more, JsonNode less, List<Integer> stopped) {
    // To know that a lost marker did no harm is to know more.
    if (!has(more, "inconsistent")
        && more.path("findings").findValuesAsText("id").contains("harmless-marker-loss")
        && errors(less).allMatch(each -> each.path("id").asText().contains("marker"))) {
      return Outcome.NO_WEAKER;
    }

    if (has(more, "undetermined")
        && has(less, "inconsistent")
        && errors(less).allMatch(each -> namesRecordedRival(each, more))) {
      return Outcome.NAMED_RIVAL_CAUSE_IS_RECORDED;
    }
    boolean isWeaker =
        has(less, "inconsistent")
            && (!has(more, "inconsistent")
                || (namesCorrectReplica(less) && !namesCorrectReplica(more)));
    Predicate<JsonNode> isRefuted =
        each ->
            deniesOutageThatHappened(each)
                || deniesSharedLoss(each, more)
                || deniesUncleanElection(each, more);
    // An error that rests on nothing refuted must stay an error.
    boolean keepsOtherErrors =
        has(more, "inconsistent")
            || (has(more, "undetermined")
                && errors(less).allMatch(isRefuted.or(each -> namesRecordedRival(each, more))));
    if (isWeaker && keepsOtherErrors && errors(less).anyMatch(isRefuted)) {
      return Outcome.NAMED_ASSUMPTION_IS_REFUTED;
    }
    if (!isWeaker) {
      return Outcome.NO_WEAKER;
    }
    if (has(more, "undetermined") && doubtsCopyOfRunningBroker(more, stopped)) {
      return Outcome.COPY_OF_RUNNING_BROKER_DOUBTED;
    }
    return has(more, "inconsistent") && questionsEachCorrectReplica(more, less)
        ? Outcome.CORRECT_REPLICA_HAS_OPEN_QUESTION
        : Outcome.WEAKER_WITH_MORE_EVIDENCE;
  }

  private static boolean doubtsCopyOfRunningBroker(JsonNode whole, List<Integer> stopped) {
    return whole
        .path("findings")
        .valueStream()
        .filter(each -> each.at("/readings/0/faults/0/event").asText().equals("incomplete-copy"))
        .map(each -> each.at("/readings/0/replica").asText(each.path("replica").asText()))
        .anyMatch(doubted ->
            Cluster.BROKERS.stream()
                .anyMatch(node -> !stopped.contains(node) && doubted.equals("kafka" + node)));
  }

  private static boolean questionsEachCorrectReplica(JsonNode whole, JsonNode less) {
    return less.at("/remedy/truthful")
        .valueStream()
        .allMatch(correct ->
            whole
                .path("notExamined")
                .valueStream()
                .anyMatch(note ->
                    note.path("leavesVerdictOpen").asBoolean()
                        && note.path("replica").equals(correct)));
  }

  private boolean deniesOutageThatHappened(JsonNode finding) {
    return finding
        .path("assumptions")
        .valueStream()
        .map(JsonNode::asText)
        .anyMatch(assumed ->
            returned.stream()
                .anyMatch(node -> assumed.matches(".*kafka" + node + "\\b.* had no outage:.*")));
  }

  private static boolean deniesSharedLoss(JsonNode finding, JsonNode whole) {
    return errors(whole)
            .anyMatch(each -> each.path("id").asText().equals("marker-lost-on-all-replicas"))
        && finding
            .path("assumptions")
            .valueStream()
            .anyMatch(each ->
                each.asText().startsWith("no change of leader has cost all replicas a marker"));
  }

  private static boolean deniesUncleanElection(JsonNode finding, JsonNode whole) {
    return hadUncleanElection(whole)
        && finding
            .path("assumptions")
            .valueStream()
            .anyMatch(each -> each.asText().startsWith("no leader was elected uncleanly"));
  }

  private static boolean hadUncleanElection(JsonNode whole) {
    return whole.path("findings").findValuesAsText("id").stream()
        .anyMatch(Set.of("unclean-election", "last-known-leader-elected")::contains);
  }

  static Stream<JsonNode> errors(JsonNode partition) {
    return partition
        .path("findings")
        .valueStream()
        .filter(each -> each.path("severity").asText().equals("error"));
  }

  /** Whether the election or the outage that another cause of a finding needs has happened. */
  private boolean namesRecordedRival(JsonNode finding, JsonNode whole) {

    return finding.path("certainty").asText().equals("probable")
        && finding
            .path("readings")
            .valueStream()
            .anyMatch(cause ->
                cause.findValuesAsText("event").contains("tail-cut-off")
                    ? hadUncleanElection(whole)
                    : returned.stream()
                        .anyMatch(node -> cause.path("replica").asText().equals("kafka" + node)));
  }

  private static boolean namesCorrectReplica(JsonNode partition) {
    return !partition.at("/remedy/truthful").isEmpty();
  }

  private static boolean has(JsonNode partition, String verdict) {
    return partition.path("verdict").asText().equals(verdict);
  }

  private static Map<String, JsonNode> partitions(Questions.Answer comparison) {
    Map<String, JsonNode> byName = new TreeMap<>();
    comparison
        .json()
        .path("partitions")
        .forEach(each -> byName.put(each.path("partition").asText(), each));
    return byName;
  }

  /** A copy without the checkpoints, meta.properties and Kafka's own topics. */
  private Path partitionDirectories() throws IOException {
    Path bare = questions.folder().resolve(copies.getFileName() + "-partitions");
    for (int broker : Cluster.BROKERS) {
      for (Path each : DataFiles.list(Questions.logDir(copies, broker))) {
        if (Files.isDirectory(each) && !each.getFileName().toString().startsWith("__")) {
          EvidenceCopy.copyTree(each, Questions.logDir(bare, broker).resolve(each.getFileName()));
        }
      }
    }
    return bare;
  }
}
