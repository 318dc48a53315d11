package org.logdiff.cli.key.cause;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;

/** An answer in whole sentences, for the text and the JSON alike. */
public final class Answer {
  private String cause;
  private final Optional<KeyAnswer> facts;
  private final List<String> details = new ArrayList<>();
  private final List<Step> advice = new ArrayList<>();
  private final Map<String, List<AffectedTransaction>> affected = new HashMap<>();
  private final Set<String> faulty = new HashSet<>();
  private String summary = "";
  private Optional<ByteDifference> difference = Optional.empty();

  /** Sentences of advice. If they offer a command, they end with a colon. */
  public record Step(String text, Optional<Command> command) {
    /** On one line. */
    public String inWords() {
      return text + command.map(each -> " " + each.text()).orElse("");
    }
  }

  /**
   * @param facts empty for an answer that is not about one stored key
   */
  Answer(String cause, Optional<KeyAnswer> facts) {
    this.cause = cause;
    this.facts = facts;
  }

  Answer summary(String sentence) {
    summary = sentence;
    return this;
  }

  /** Takes back all that was said so far. */
  void replaceBy(String otherCause, String otherSummary) {
    cause = otherCause;
    summary = otherSummary;
    details.clear();
    advice.clear();
    difference = Optional.empty();
  }

  /** The earlier summary becomes the first detail. */
  void leadWith(String sentences) {
    details.addFirst(summary);
    summary = sentences;
  }

  /** What consumers get, and why. */
  public String summary() {
    return summary;
  }

  Answer detail(String sentences) {
    details.add(sentences);
    return this;
  }

  Answer advise(String sentences) {
    advice.add(new Step(sentences, Optional.empty()));
    return this;
  }

  Answer advise(String sentences, Command command) {
    advice.add(new Step(sentences, Optional.of(command)));
    return this;
  }

  void concerns(String partition, List<AffectedTransaction> transactions) {
    affected.computeIfAbsent(partition, any -> new ArrayList<>()).addAll(transactions);
  }

  /** The transactions of the key's records in a partition whose marker is lost. */
  public List<AffectedTransaction> affectedIn(String partition) {
    return affected.getOrDefault(partition, List.of());
  }

  /** Notes that a finding of the comparison decides what consumers get for the key. */
  void restsOnFindingIn(String partition) {
    faulty.add(partition);
  }

  /** Whether the replicas of a partition differ on the key, or a finding there decides it. */
  public boolean dependsOnLossIn(String partition) {
    return faulty.contains(partition)
        || facts
            .filter(each ->
                each.cause() == KeyCause.REPLICAS_DIFFER
                    && each.subject().partition().toString().equals(partition))
            .isPresent();
  }

  void show(ByteDifference bytes) {
    difference = Optional.of(bytes);
  }

  public String cause() {
    return cause;
  }

  public Optional<KeyAnswer> facts() {
    return facts;
  }

  public List<String> details() {
    return details;
  }

  public List<Step> advice() {
    return advice;
  }

  public Optional<ByteDifference> difference() {
    return difference;
  }
}
