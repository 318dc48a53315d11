package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.brokers.campaign.AgreementJudge;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.campaign.Tally;

/**
 * Asks logdiff about one history, and has each partition judged.
 *
 * @param logs by the partition's name
 */
record Answers(
    Path history, Told told, Map<String, TrueLog> logs, Questions questions, Tally tally) {

  Variety variety() {
    return told.variety();
  }

  void judgeCopy(Copy copy) throws Exception {
    new AgreementJudge(copy.in(history), List.of(Variety.VICTIM, Variety.PARTNER), questions, tally)
        .judge(copy == Copy.OFFLINE ? List.of(Variety.VICTIM) : List.of());
    for (Evidence evidence : Evidence.values()) {
      List<Object> arguments =
          evidence.arguments(copy.in(history), questions.folder().resolve(copy + "-" + evidence));
      for (String command : evidence.commands()) {
        judge(copy, evidence, command, arguments);
      }
    }
  }

  Questions.Answer judge(Copy copy, Evidence evidence, String command, List<Object> arguments)
      throws Exception {
    List<Object> words = new ArrayList<>(List.of(command));
    words.addAll(arguments);
    Variety.TOPICS.forEach(topic -> words.add("--topic=" + topic));
    Questions.Answer answer =
        questions.ask(copy + "-" + command + "-" + evidence, words, history, List.of());
    for (Map.Entry<String, TrueLog> log : logs.entrySet()) {
      String partition = log.getKey();
      if (evidence.withholdsMetadata() && variety().replicas().get(partition).size() == 1) {
        // The comparison cannot know that this is the only replica, and lists it as not examined.
        continue;
      }
      PartitionJudge judge =
          new PartitionJudge(
              log.getValue(),
              Shown.of(history, told, copy, evidence, partition),
              Said.about(partition, answer));
      for (PartitionJudge.Ruling ruling : judge.rulings()) {
        tally.add(
            evidence == Evidence.ALL_LOG_DIRS && copy.isAtRest()
                ? command + " of all log dirs, " + copy
                : command + " of other evidence",
            answer.file(),
            partition + " " + ruling.subject() + ":",
            ruling.outcome());
      }
    }
    return answer;
  }

  /** For whoever looks into a failure. */
  void listLosses() throws IOException {
    List<String> lines = new ArrayList<>();
    logs.forEach((partition, log) ->
        log.records().stream()
            .filter(TrueRecord::lacksMarker)
            .forEach(each -> lines.add(partition + " " + each)));
    Files.write(history.resolve("losses.txt"), lines);
  }
}
