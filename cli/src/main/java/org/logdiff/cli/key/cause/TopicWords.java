package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.privacy.Shown;

/** The answer for whole topics: how many values misdirected tombstones have left behind. */
public final class TopicWords {
  private TopicWords() {}

  public static Answer of(KeyDiagnosis diagnosis, boolean writesScript) {
    List<KeyAnswer> answers = diagnosis.answers();
    long values =
        count(answers, KeyCause.TOMBSTONE_IN_OTHER_PARTITION)
            + count(answers, KeyCause.TOMBSTONE_WITH_OTHER_BYTES);
    String searched =
        Phrases.partitions(
            diagnosis.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(each -> Shown.partition(each.partition()))
                .toList());
    Answer answer = new Answer("misdirected-tombstones", Optional.empty());
    answer.summary(
        searched.isEmpty()
            ? "No partition could be searched."
            : values == 0
                ? "No tombstone that is still in " + searched + " has missed a value of its key."
                : "Misdirected tombstones may have left %s behind in %s."
                    .formatted(Figures.count(values, "value"), searched));
    kind(
        answer, count(answers, KeyCause.TOMBSTONE_IN_OTHER_PARTITION), "went to another partition");
    kind(answer, count(answers, KeyCause.TOMBSTONE_WITH_OTHER_BYTES), "has other key bytes");
    if (values > 0) {
      answer.detail(
          "These values are only candidates. A key that was moved on purpose leaves the same records once its old value is compacted away.");
    }
    if (diagnosis.movedKeys() > 0) {
      answer.detail(
          "The list leaves out %s whose tombstone has deleted a value of its own, as when a key is moved to other bytes or another partition."
              .formatted(Figures.count(diagnosis.movedKeys(), "key")));
    }
    Map<KeyAnswer.Doubt, Long> doubts =
        answers.stream()
            .flatMap(each -> each.leftBehind().stream().flatMap(left -> each.doubt(left).stream()))
            .collect(Collectors.groupingBy(doubt -> doubt, TreeMap::new, Collectors.counting()));
    doubts.forEach((doubt, count) ->
        answer.detail(
            "A script leaves out %s, because %s."
                .formatted(Figures.count(count, "value"), MisdirectionWords.of(doubt))));
    long disputed =
        answers.stream().filter(each -> each.cause() == KeyCause.REPLICAS_DIFFER).count();
    if (disputed > 0) {
      answer
          .detail(
              "The replicas differ on "
                  + Figures.count(disputed, "key")
                  + " of this kind, which the list leaves out.")
          .advise(
              "Compare the replicas, and repair them first:",
              Command.comparison()
                  .and(
                      diagnosis.topics().stream()
                          .map(topic -> "-t " + PosixShell.word(Shown.topic(topic.name())))
                          .toList()));
    }
    if (diagnosis.topics().stream().anyMatch(TopicFacts::hasGaps)) {
      answer.detail(
          "Records have been removed from these logs. A tombstone that is gone leaves no trace, so the values that it missed are not counted. logdiff key KEY shows what would make a tombstone miss one key.");
    }
    ReaderWords.limits(diagnosis.topics(), answer);
    if (!writesScript && values > doubts.values().stream().mapToLong(Long::longValue).sum()) {
      answer.advise(
          "Add --remedy-script FILE for a script that lists these values for the application's owner, makes a backup, and deletes only those that the owner has confirmed. Do that before the misdirected tombstones are compacted away.");
    }
    return answer;
  }

  private static long count(List<KeyAnswer> answers, KeyCause cause) {
    return answers.stream()
        .filter(each -> each.cause() == cause)
        .mapToLong(each -> each.leftBehind().size())
        .sum();
  }

  private static void kind(Answer answer, long count, String what) {
    if (count > 0) {
      answer.detail("For %s, the tombstone %s.".formatted(Figures.count(count, "value"), what));
    }
  }
}
