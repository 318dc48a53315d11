package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.deletion.KeyCause;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.Shell;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.format.Bytes;
import org.logdiff.format.privacy.Shown;

/** Adds to the answer about a key what the comparison of the replicas has found. */
public final class ComparisonWords {
  private ComparisonWords() {}

  /**
   * Whether a replica may have missed a tombstone of the key, or the marker of one of its records.
   */
  public static boolean isWorthComparing(KeyHistory history) {
    return !history.endsAlike()
        || history.replicas().stream().anyMatch(KeyHistory.OnReplica::mayLackMarker)
        || history.replicas().stream()
                .map(
                    replica ->
                        replica.versions().stream()
                            .filter(each -> each.outcome() != Explained.Outcome.NONE)
                            .map(each -> Map.entry(each.offset(), each.outcome()))
                            .toList())
                .distinct()
                .count()
            > 1;
  }

  /**
   * For a key that has no committed record, and so no other answer; empty if no loss concerns it.
   */
  public static Optional<Answer> ofUncommitted(
      KeyHistory history, Assessment partition, KeyDisclosure keys) {
    Answer answer =
        new Answer(Names.hyphenated(KeyCause.REPLICAS_DIFFER), Optional.empty())
            .summary(
                "No replica of "
                    + Shown.partition(history.partition())
                    + " serves this key as committed, but the replicas differ on its transaction.");
    addTo(answer, history, partition, keys);
    return Optional.of(answer).filter(any -> !answer.details().isEmpty());
  }

  /** Leaves the answer as it is if no finding of the comparison concerns this key. */
  public static void addTo(
      Answer answer, KeyHistory history, Assessment partition, KeyDisclosure keys) {
    partition.findings(FindingKind.MARKER_LOST_ON_ALL_REPLICAS).stream()
        .filter(finding -> isInTransaction(history, finding))
        .limit(FindingGroup.FEW)
        .forEach(finding -> addLossOnAll(answer, history, finding));
    addLossesOnSome(answer, history, partition, keys);
  }

  /** The records of other producers can lie between those of the transaction. */
  private static boolean isInTransaction(KeyHistory history, Finding finding) {
    return history.replicas().stream()
        .flatMap(replica -> replica.versions().stream())
        .anyMatch(
            each ->
                each.producerId() == finding.producerId()
                    && finding.fault().records().get(0).contains(each.offset()));
  }

  /** The outcome that the brokers serve is not the transaction's, so no advice can rest on it. */
  private static void addLossOnAll(Answer answer, KeyHistory history, Finding finding) {
    boolean isSuperseded =
        history.replicas().stream()
            .allMatch(
                replica ->
                    replica.latest().stream()
                        .anyMatch(
                            latest -> latest.offset() > finding.fault().records().get(0).last()));
    String loss =
        "In %s, %s, so %s."
            .formatted(
                Shown.partition(history.partition()),
                finding.summary(),
                finding.effects().get(0).statement());
    if (isSuperseded) {
      answer.detail(loss + " The key has a later record.");
      return;
    }
    answer
        .summary("This key has a record in a transaction whose marker is lost. " + loss)
        .detail("The history below has the outcome that each replica serves.");
    adviseOnlyPlan(answer, history);
  }

  private static void adviseOnlyPlan(Answer answer, KeyHistory history) {
    answer.advice().clear();
    answer.advise(
        "Follow the plan of the comparison, and then look at the key again:",
        Command.comparison().and(selected(history), "--plan"));
  }

  private static String selected(KeyHistory history) {
    return "-p " + Shell.word(Shown.partition(history.partition()));
  }

  private static void addLossesOnSome(
      Answer answer, KeyHistory history, Assessment partition, KeyDisclosure keys) {
    List<PlacedFinding> losses =
        PlacedFinding.withEachMarker(
                PlacedFinding.of(history.partition(), partition.findings(), partition))
            .stream()
            .filter(
                placed ->
                    placed.isLoss()
                        && placed.finding().severity() == Severity.ERROR
                        && concerns(placed.finding(), history))
            .limit(FindingGroup.FEW)
            .toList();
    List<String> wrong = partition.names(ReplicaState.WRONG);
    boolean differs =
        answer.facts().filter(facts -> facts.cause() == KeyCause.REPLICAS_DIFFER).isPresent();
    if (losses.isEmpty() && (wrong.isEmpty() || !differs)) {
      return;
    }
    for (PlacedFinding loss : losses) {
      answer.detail(
          summary(loss.finding(), history)
              + "."
              + (loss.finding().key() == null
                  ? " The history below has the outcome that each replica serves."
                  : ""));
    }
    if (!wrong.isEmpty()) {
      List<String> correct = partition.correctNames();
      answer.detail(
          "By the comparison of "
              + Shown.partition(history.partition())
              + ", "
              + are(wrong)
              + " wrong"
              + (correct.isEmpty() ? "" : ", and " + are(correct) + " correct")
              + ".");
    }
    // Other advice may rest on a record that the wrong replica alone takes for committed.
    adviseOnlyPlan(answer, history);
    if (!losses.isEmpty()) {
      answer.advise(
          "See what each broker's cleaner has done with the key:",
          Command.of(
              "logdiff clean",
              Command.DIRS,
              selected(history),
              "--key " + argument(history.key(), keys)));
    }
  }

  /** A hidden key is given by its hash, but {@code clean} does not take the hash of --redact. */
  private static String argument(Bytes key, KeyDisclosure keys) {
    if (keys.salt().isPresent()) {
      return "KEY";
    }
    return keys.shows(key) ? Shell.word(KeyArgument.of(key)) : keys.lineDigest(key);
  }

  /** The sentence of an example has the offsets of another key. */
  private static String summary(Finding finding, KeyHistory history) {
    return finding.key() == null || finding.key().bytes().equals(history.key())
        ? FindingCertainty.summaryOf(finding)
        : finding.replica()
            + (FindingCertainty.of(finding) == FindingCertainty.PROVEN ? "" : " probably")
            + " has the finding "
            + finding.kind().id()
            + " for this key, and for many others";
  }

  private static String are(List<String> brokers) {
    return Words.and(brokers) + (brokers.size() == 1 ? " is" : " are");
  }

  private static boolean concerns(Finding finding, KeyHistory history) {
    if (finding.key() != null) {
      return FurtherKeys.keys(List.of(finding)).contains(history.key());
    }
    boolean isNamed =
        Stream.ofNullable(finding.detail().loss().keys())
            .flatMap(keys -> keys.examples().stream())
            .anyMatch(key -> key.bytes().equals(history.key()));
    List<Long> offsets = history.offsets(Integer.MAX_VALUE);
    return isNamed
        || Stream.ofNullable(finding.fault())
            .flatMap(fault -> fault.records().stream())
            .anyMatch(range -> offsets.stream().anyMatch(range::contains));
  }
}
