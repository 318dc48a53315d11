package org.logdiff.analysis.diagnosis.compare.finding;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Premises;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Completes the questions of a run with what follows from the answers that no partition
 * contradicts. None of these answers is recommended: a partition is undecided because the files fit
 * more than one (decision 150).
 */
public final class RunAnswers {
  private static final String AWAY = "--away";
  static final String NO_UNCLEAN_ELECTION = "--no-unclean-election";
  private static final int ANSWERS_SHOWN = 3;
  private static final int CLAUSES_SHOWN = 3;

  /** Each is held against all undecided partitions, of which there can be thousands. */
  private static final int MOST_LISTS_TRIED = 64;

  private final List<PartitionDraft> drafts;
  private final List<PartitionDraft> asking;

  /** Those that ask, and whose answers were not postponed. */
  private final List<PartitionDraft> tried;

  private final OperatorStatement statement;
  private final BrokerNames names;
  private final Set<String> asked;

  /** Whether the files contradict the statement somewhere, so that none of it is repeated. */
  private final boolean isContradicted;

  private RunAnswers(List<PartitionDraft> drafts, OperatorStatement statement, BrokerNames names) {
    this.drafts = drafts;
    this.statement = statement;
    this.names = names;
    asking =
        drafts.stream()
            .filter(draft ->
                draft.premises().question() != null && draft.premises().question().awaitsAnswer())
            .toList();
    tried = asking.stream().filter(draft -> !draft.answers().isPostponed()).toList();
    asked =
        asking.stream()
            .flatMap(draft -> draft.premises().question().options().stream())
            .collect(Collectors.toSet());
    isContradicted = drafts.stream().anyMatch(each -> !each.premises().contradictions().isEmpty());
  }

  /**
   * @param logFolders is asked only if there is a question
   */
  public static void addTo(
      List<PartitionDraft> drafts,
      OperatorStatement statement,
      BrokerNames names,
      Supplier<List<String>> logFolders) {
    RunAnswers run = new RunAnswers(drafts, statement, names);
    if (drafts.stream().anyMatch(draft -> draft.premises().question() != null)) {
      run.add(run.asking.isEmpty() ? List.of() : logFolders.get());
    }
  }

  private void add(List<String> logFolders) {
    List<String> outcomes = tried.isEmpty() ? List.of() : outcomes();
    List<String> stated = stated();
    for (PartitionDraft draft : drafts) {
      Premises premises = draft.premises();
      Premises.Question question = premises.question();
      if (question != null) {
        Premises.Answer answer =
            new Premises.Answer(
                List.of(),
                false,
                statement.commandLine(),
                stated,
                question.likeliest().mayControllersKnow());
        draft.setPremises(
            new Premises(
                premises.stated(),
                premises.contradictions(),
                new Premises.Question(
                    question.text(),
                    question.howToFindOut(),
                    question.options(),
                    statement.cannotAnswer(),
                    answer,
                    question.inquiry().with(outcomes, logFolders)),
                premises.brokerLogs()));
      }
    }
  }

  /** One sentence for each different result. */
  private List<String> outcomes() {
    boolean isClean =
        asked.contains(NO_UNCLEAN_ELECTION)
            || (statement.hadNoUncleanElection() && !isContradicted);
    if (isClean && drafts.stream().anyMatch(draft -> draft.answers().showsUncleanElection())) {
      return aboutOtherTopics();
    }
    Map<String, String> byResult = new LinkedHashMap<>();
    for (Optional<Set<String>> away :
        asked.contains(AWAY) ? lists(isClean) : List.of(Optional.<Set<String>>empty())) {
      result(new TriedAnswers.Answer(away, isClean))
          .filter(any -> byResult.size() < ANSWERS_SHOWN)
          .ifPresent(result -> byResult.putIfAbsent(result, condition(away) + ": " + result + "."));
    }
    return List.copyOf(byResult.values());
  }

  /**
   * A statement holds for a whole run, so the topics without an unclean election need their own.
   */
  private List<String> aboutOtherTopics() {
    List<PartitionDraft> unclean =
        drafts.stream().filter(draft -> draft.answers().showsUncleanElection()).toList();
    Set<String> uncleanTopics = unclean.stream().map(RunAnswers::topic).collect(Collectors.toSet());
    return tried.stream().allMatch(draft -> uncleanTopics.contains(topic(draft)))
        ? List.of()
        : List.of(
            "The evidence shows an unclean election in "
                + Words.some(
                    unclean.stream().map(PartitionDraft::partition).map(Shown::partition).toList(),
                    CLAUSES_SHOWN)
                + ", so --no-unclean-election is refused unless --topic selects only other topics.");
  }

  private static String topic(PartitionDraft draft) {
    return TopicPartition.parse(draft.partition()).orElseThrow().topic();
  }

  /**
   * Each list that decides some partition, with the brokers that the other partitions need. The
   * list of all brokers comes last.
   */
  private List<Optional<Set<String>>> lists(boolean isClean) {
    Set<String> proven =
        drafts.stream()
            .flatMap(draft -> draft.answers().provenAway().stream())
            .collect(Collectors.toSet());
    Stream<Set<String>> deciding =
        tried.stream()
            .flatMap(draft -> draft.answers().results().entrySet().stream())
            .filter(each ->
                each.getValue().isDecided() && each.getKey().hadNoUncleanElection() == isClean)
            .flatMap(each -> each.getKey().away().stream())
            .distinct()
            .limit(MOST_LISTS_TRIED);
    Set<String> all =
        tried.stream()
            .flatMap(draft -> draft.answers().brokers().stream())
            .collect(Collectors.toSet());
    return Stream.concat(deciding, Stream.of(all))
        .map(away -> completed(away, proven, isClean))
        .distinct()
        .sorted(Comparator.comparingInt(Set::size))
        .map(Optional::of)
        .toList();
  }

  private Set<String> completed(Set<String> some, Set<String> proven, boolean isClean) {
    Set<String> away =
        new TreeSet<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    away.addAll(some);
    away.addAll(proven);
    tried.forEach(draft -> draft.answers().shortestListWith(away, isClean).ifPresent(away::addAll));
    return away;
  }

  /** As a clause; empty if a partition contradicts the answer, or has not tried it. */
  private Optional<String> result(TriedAnswers.Answer answer) {
    Map<List<String>, List<String>> byWrong = new LinkedHashMap<>();
    List<String> open = new ArrayList<>();
    for (PartitionDraft draft : tried) {
      Optional<TriedAnswers.Verdict> verdict = draft.answers().under(answer);
      if (verdict.isEmpty()) {
        return Optional.empty();
      }
      (verdict.get().isDecided()
              ? byWrong.computeIfAbsent(verdict.get().wrong(), any -> new ArrayList<>())
              : open)
          .add(draft.partition());
    }
    List<String> clauses = new ArrayList<>();
    byWrong.forEach((wrong, partitions) ->
        clauses.add(
            (wrong.isEmpty()
                    ? "no replica is"
                    : Words.and(wrong) + (wrong.size() == 1 ? " is" : " are"))
                + " wrong"
                + where(partitions)));
    if (!open.isEmpty()) {
      clauses.add("no replica is known to be correct" + where(open));
    }
    return Optional.of(
        clauses.size() > CLAUSES_SHOWN
            ? String.join("; ", clauses.subList(0, CLAUSES_SHOWN)) + "; and so on"
            : String.join("; ", clauses));
  }

  private String where(List<String> partitions) {
    return partitions.size() == tried.size()
        ? ""
        : " in "
            + (partitions.size() > 2
                ? partitions.size() + " partitions"
                : Words.and(partitions.stream().map(Shown::partition).toList()));
  }

  private String condition(Optional<Set<String>> away) {
    List<String> clauses = new ArrayList<>();
    away.map(brokers ->
            brokers.stream()
                .map(broker -> broker.matches("[0-9]+") ? "broker " + broker : broker)
                .toList())
        .ifPresent(brokers ->
            clauses.add(
                "the answers name "
                    + (brokers.isEmpty() ? "no broker" : "just " + Words.and(brokers))));
    if (asked.contains(NO_UNCLEAN_ELECTION)) {
      clauses.add("no election was unclean");
    }
    return "If " + String.join(", and ", clauses);
  }

  /** The statement as options, but for what is asked again. */
  private List<String> stated() {
    List<String> options = new ArrayList<>();
    if (isContradicted) {
      return options;
    }
    if (statement.outages().isPresent() && !asked.contains(AWAY)) {
      List<String> outages = statement.outages().get().stream().map(this::of).toList();
      options.addAll(List.of(AWAY, outages.isEmpty() ? "none" : String.join(",", outages)));
    }
    if (statement.hadNoUncleanElection()) {
      options.add(NO_UNCLEAN_ELECTION);
    }
    return options;
  }

  private String of(OperatorStatement.Outage outage) {
    String from =
        outage.fromMs() == Long.MIN_VALUE ? "" : Instant.ofEpochMilli(outage.fromMs()).toString();
    String until =
        outage.untilMs() == Long.MAX_VALUE ? "" : Instant.ofEpochMilli(outage.untilMs()).toString();
    return names.asOption(outage.broker())
        + (from.isEmpty() && until.isEmpty() ? "" : "=" + from + ".." + until);
  }
}
