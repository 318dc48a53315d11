package org.logdiff.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.deletion.KeyDiagnosis;
import org.logdiff.analysis.deletion.KeyForm;
import org.logdiff.analysis.deletion.KeyInquiry;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.cli.key.cause.Answer;
import org.logdiff.cli.key.cause.AnswerWords;
import org.logdiff.cli.key.cause.ReaderWords;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;

/**
 * Asks for the cause behind each key that a search has found, and behind the key as it was typed.
 */
final class KeyQuestion {
  private final KeyInquiry inquiry;
  private final KeyForm.Reader forms;
  private final Optional<Bytes> typed;
  private final Set<String> topicsWithKey = new HashSet<>();

  /**
   * @param typed the key, if it was given as text
   */
  KeyQuestion(KeyInquiry inquiry, KeyForm.Reader forms, Optional<Bytes> typed) {
    this.inquiry = inquiry;
    this.forms = forms;
    this.typed = typed;
  }

  /** The tombstone may be in any partition of the key's topic, also in one that is not selected. */
  void followInFiles(List<List<Path>> brokers, PartitionSelection selection, KeySearch found) {
    follow(
        brokers,
        partition ->
            found.histories().isEmpty()
                ? selection.takes(partition)
                : topicsWithKey.contains(partition.topic()),
        found);
  }

  void follow(List<List<Path>> brokers, Predicate<TopicPartition> isWanted, KeySearch found) {
    List<KeyForm> keys = new ArrayList<>();
    typed.ifPresent(text -> keys.add(forms.key("", text, List.of())));
    for (KeyHistory history : found.histories()) {
      String topic = TopicPartition.parse(history.partition()).orElseThrow().topic();
      topicsWithKey.add(topic);
      keys.add(forms.key(topic, history.key(), history.headers()));
    }
    inquiry.follow(brokers, isWanted, keys, topicsWithKey);
  }

  void readGroupsIn(List<Path> logDirs) {
    inquiry.readGroupsIn(logDirs);
  }

  KeyDiagnosis diagnosis() {
    return inquiry.diagnosis();
  }

  /** Empty if nothing was searched, or if the records that were found allow no answer. */
  List<Answer> answers(KeyDiagnosis diagnosis, KeySearch search) {
    if (diagnosis.answers().isEmpty() && search.replicasSearched() > 0) {
      return search.histories().isEmpty()
          ? List.of(ReaderWords.of(diagnosis, search.replicasSearched(), search.gaps().isEmpty()))
          : List.of();
    }
    return diagnosis.answers().stream()
        .map(facts -> AnswerWords.of(diagnosis, facts, typed))
        .toList();
  }
}
