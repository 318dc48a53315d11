package org.logdiff.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.KeyForm;
import org.logdiff.analysis.command.key.KeyInquiry;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.CompactOnlyTopic;
import org.logdiff.analysis.diagnosis.assess.UnseenReplicas;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.key.cause.Answer;
import org.logdiff.cli.key.cause.AnswerWords;
import org.logdiff.cli.key.cause.ComparisonWords;
import org.logdiff.cli.key.cause.GroupOffsetWords;
import org.logdiff.cli.key.cause.KeyForms;
import org.logdiff.cli.key.cause.LongerKeys;
import org.logdiff.cli.key.cause.MissingReplicaWords;
import org.logdiff.cli.key.cause.ReaderWords;
import org.logdiff.cli.key.cause.StableOffsetWords;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Asks for the cause behind each key that a search has found, and behind the key as it was typed.
 */
final class KeyQuestion {
  private static final int MOST_OBJECTIONS = 3;

  private final KeyInquiry inquiry;
  private final KeyForms forms;
  private final Optional<Bytes> typed;
  private final PartitionSelection selection;
  private final Optional<LongerKeys> longer;
  private final Set<String> topicsWithKey = new HashSet<>();
  private Map<String, Assessment> compared = Map.of();
  private List<CheckedPartition> checked = List.of();
  private List<TopicFacts> topics = List.of();

  /** The partitions that a reader of an absent key may be told to read again. */
  private List<TopicFacts.Searched> reloaded = List.of();

  /**
   * @param typed the key, if it was given as text
   */
  KeyQuestion(
      KeyInquiry inquiry, KeyForms forms, Optional<Bytes> typed, PartitionSelection selection) {
    this.selection = selection;
    this.inquiry = inquiry;
    this.forms = forms;
    this.typed = typed;
    longer = typed.map(LongerKeys::new);
    longer.ifPresent(keys ->
        inquiry.showKeysTo(
            (partition, key) -> keys.note(partition, forms.readable(partition.topic(), key))));
  }

  /** The tombstone may be in any partition of the key's topic, also in one that is not selected. */
  void followInFiles(List<List<Path>> brokers, KeySearch found) {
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

  /**
   * Compares the partitions that have the key, so that the answer is no surer than that. For an
   * absent key, it compares the topics that a reader may be told to read again.
   */
  void compare(Console console, List<List<Path>> brokers, KeySearch found, KeyDiagnosis diagnosis) {
    topics = diagnosis.topics();
    if (found.histories().isEmpty()
        && diagnosis.answers().isEmpty()
        && diagnosis.mayHaveLostValues().isEmpty()) {
      reloaded =
          diagnosis.topicsOf(diagnosis.mayHaveLostTombstones()).stream()
              .flatMap(topic -> topic.partitions().stream())
              .toList();
    }
    List<String> partitions =
        Stream.of(
                reloaded(replicas -> replicas > 1),
                found.histories().stream()
                    .filter(
                        each -> each.replicas().size() > 1 || ComparisonWords.mayLackRecord(each))
                    .map(KeyHistory::partition),
                diagnosis.answers().stream()
                    .map(KeyAnswer::subject)
                    .filter(key -> !key.stops().isEmpty())
                    .map(key -> key.partition().toString()))
            .flatMap(Function.identity())
            .distinct()
            .toList();
    try (ProgressLine progress = console.progress()) {
      compared =
          Comparison.assessments(
              console.view(), brokers, partitions, console.brokerNames(), progress);
    }
  }

  private Stream<String> reloaded(IntPredicate hasReplicas) {
    return reloaded.stream()
        .filter(each -> hasReplicas.test(each.replicas()))
        .map(each -> each.partition().toString());
  }

  /** A replica that cannot be compared with another one is checked by itself. */
  void check(Console console, List<List<Path>> brokers, KeySearch found, GivenConfig config) {
    CheckRequest.Builder request = CheckRequest.builder().config(config);
    List<String> alone =
        Stream.concat(
                reloaded(replicas -> replicas == 1),
                found.histories().stream()
                    .filter(each -> each.replicas().size() == 1)
                    .map(KeyHistory::partition))
            .distinct()
            .toList();
    if (alone.isEmpty()) {
      return;
    }
    brokers.forEach(each -> request.broker(each.toArray(Path[]::new)));
    alone.forEach(request::partition);
    try (ProgressLine progress = console.progress()) {
      checked =
          Checkup.result(console.view(), request.build(), console.brokerNames(), progress)
              .report()
              .partitions();
    }
  }

  /** What the comparison or the check has left open in the partitions that the answer is about. */
  List<String> doubts(KeySearch found) {
    return Stream.of(
            found.histories().stream()
                .map(KeyHistory::partition)
                .distinct()
                .flatMap(partition -> assessment(partition).stream())
                .flatMap(partition -> ComparisonWords.doubtAbout(partition).stream()),
            ofRetention(found),
            reloaded(_ -> true)
                .flatMap(partition -> assessment(partition).stream())
                .flatMap(partition -> ComparisonWords.objectionTo(partition).stream())
                .limit(MOST_OBJECTIONS),
            doubtsOfCheck())
        .flatMap(Function.identity())
        .toList();
  }

  /** Retention takes the latest value of a key too, and leaves no tombstone to be found. */
  private Stream<String> ofRetention(KeySearch found) {
    Set<String> withKey =
        found.histories().stream().map(KeyHistory::partition).collect(Collectors.toSet());
    return topics.stream()
        .filter(topic -> CompactOnlyTopic.hasRetention(topic.config()))
        .flatMap(topic ->
            CompactOnlyTopic.named(topic.name()).stream()
                .flatMap(kind ->
                    topic.partitions().stream()
                        .filter(each -> each.startOffset() > 0)
                        .filter(each ->
                            withKey.isEmpty() || withKey.contains(each.partition().toString()))
                        .limit(1)
                        .map(each ->
                            "In %s, %s. %s. Set cleanup.policy=compact, and %s"
                                .formatted(
                                    Shown.partition(each.partition()),
                                    kind.summary(topic.config(), each.startOffset()),
                                    Words.capital(kind.effect()),
                                    kind.rescue()))));
  }

  private Stream<String> doubtsOfCheck() {
    return checked.stream().flatMap(each -> ComparisonWords.doubtAbout(each).stream());
  }

  void readGroupsIn(List<Path> logDirs) {
    inquiry.readGroupsIn(logDirs);
  }

  KeyDiagnosis diagnosis() {
    return inquiry.diagnosis();
  }

  /** Empty if nothing was searched, or if the records that were found allow no answer. */
  List<Answer> answers(KeyDiagnosis diagnosis, KeySearch search, KeyDisclosure keys) {
    if (diagnosis.answers().isEmpty() && search.replicasSearched() > 0) {
      return search.histories().isEmpty()
          ? List.of(ofAbsentKey(diagnosis, search, keys))
          : search.histories().stream()
              .flatMap(history ->
                  assessment(history.partition())
                      .flatMap(partition -> ComparisonWords.ofUncommitted(history, partition, keys))
                      .stream())
              .limit(1)
              .toList();
    }
    // A group's reset comes before its ordinary keys, of which the screen has room for only a few.
    List<KeyAnswer> ordered =
        diagnosis.answers().stream()
            .sorted(
                Comparator.comparing(facts ->
                    facts.cause().compareTo(KeyCause.WRITTEN_AGAIN) >= 0
                        && GroupOffsetWords.of(diagnosis, facts, search.histories()).isEmpty()))
            .toList();
    List<Answer> answers = new ArrayList<>();
    for (KeyAnswer facts : ordered) {
      Optional<KeyAnswer> asked = facts.onlyOf(selection::takes);
      if (asked.isPresent()) {
        answers.add(withComparison(inWords(diagnosis, asked.get(), search), search, keys));
      }
      Answer answer = inWords(diagnosis, facts, search);
      answers.add(asked.isPresent() ? answer : withComparison(answer, search, keys));
    }
    return answers;
  }

  private Answer inWords(KeyDiagnosis diagnosis, KeyAnswer facts, KeySearch search) {
    return GroupOffsetWords.of(diagnosis, facts, search.histories())
        .orElseGet(() -> AnswerWords.of(diagnosis, facts, typed));
  }

  /**
   * The comparison's status for the selected partitions in which a loss bears on the key. A fault
   * of other keys does not count.
   */
  ExitStatus status(List<Answer> answers, KeySearch search) {
    ExitStatus status = ExitStatus.CLEAN;
    for (KeyHistory history : search.histories()) {
      String name = history.partition();
      if (answers.stream().anyMatch(answer -> answer.dependsOnLossIn(name))) {
        status =
            status.and(
                assessment(name)
                    .map(each -> ExitStatus.of(each.facts().verdict(), each.findings()))
                    .orElse(ExitStatus.UNDETERMINED));
      }
    }
    return status;
  }

  private Answer ofAbsentKey(KeyDiagnosis diagnosis, KeySearch search, KeyDisclosure keys) {
    Answer answer =
        ReaderWords.of(
            diagnosis, search.replicasSearched(), search.gaps().isEmpty(), logs(diagnosis, search));
    longer.ifPresent(each -> each.addTo(answer, keys));
    return answer;
  }

  private ReaderWords.Logs logs(KeyDiagnosis diagnosis, KeySearch search) {
    if (doubtsOfCheck().findAny().isPresent()) {
      return ReaderWords.Logs.NOT_WHOLE;
    } else if (!doubts(search).isEmpty()
        || !search.gaps().isEmpty()
        || diagnosis.topics().stream().anyMatch(each -> !each.unread().isEmpty())
        || MissingReplicaWords.mayAnyLackTombstones(diagnosis)
        || reloaded.stream().anyMatch(each -> each.missingLeader().isPresent())
        || unseenReplicas().anyMatch(UnseenReplicas::exist)) {
      return ReaderWords.Logs.IN_DOUBT;
    }
    return reloaded.isEmpty()
            || reloaded.stream().anyMatch(each -> each.replicas() == 1)
            || unseenReplicas().anyMatch(UnseenReplicas::areLikely)
        ? ReaderWords.Logs.NOT_COMPARED
        : ReaderWords.Logs.WHOLE_AND_EQUAL;
  }

  private Stream<UnseenReplicas> unseenReplicas() {
    return reloaded(_ -> true)
        .flatMap(partition -> assessment(partition).stream())
        .map(Assessment::unseen);
  }

  private Answer withComparison(Answer answer, KeySearch search, KeyDisclosure keys) {
    StoredKey key = answer.facts().orElseThrow().subject();
    String name = key.partition().toString();
    StableOffsetWords.addTo(answer, assessment(name));
    for (KeyHistory history : search.histories()) {
      if (isOf(key, history)) {
        assessment(name)
            .ifPresentOrElse(
                partition -> ComparisonWords.addTo(answer, history, partition, keys),
                () -> ComparisonWords.addDoubtTo(answer, history));
      }
    }
    search.histories().stream()
        .filter(history ->
            !isOf(key, history)
                && answer.facts().orElseThrow().all().stream()
                    .anyMatch(other -> isOf(other, history)))
        .forEach(history ->
            assessment(history.partition())
                .ifPresent(partition ->
                    ComparisonWords.addOtherTo(
                        answer, history, partition, search.histories().size() == 1)));
    return answer;
  }

  private Optional<Assessment> assessment(String partition) {
    return Optional.ofNullable(compared.get(partition));
  }

  private static boolean isOf(StoredKey key, KeyHistory history) {
    return history.partition().equals(key.partition().toString())
        && history.key().equals(key.key().bytes());
  }
}
