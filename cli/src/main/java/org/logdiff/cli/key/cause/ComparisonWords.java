package org.logdiff.cli.key.cause;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.CorrectReplicas;
import org.logdiff.cli.output.text.OutcomeWords;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.format.Bytes;
import org.logdiff.format.privacy.Shown;

/** Adds to the answer about a key what the comparison of the replicas has found. */
public final class ComparisonWords {
  private ComparisonWords() {}

  /**
   * Whether a replica may have missed a tombstone of the key, or the marker of one of its records.
   */
  public static boolean mayLackRecord(KeyHistory history) {
    return !history.endsAlike()
        || history.replicas().stream().anyMatch(KeyHistory.OnReplica::mayLackMarker)
        || history.replicas().stream()
                .map(replica ->
                    replica.versions().stream()
                        .filter(each -> each.outcome() != Explained.Outcome.NONE)
                        .map(each -> Map.entry(each.offset(), each.outcome()))
                        .toList())
                .distinct()
                .count()
            > 1;
  }

  /** Empty unless the verdict of the comparison is undetermined. */
  public static Optional<String> doubtAbout(Assessment partition) {
    return Optional.of(
            "The comparison of %s is undetermined, so a fault may hide there. Compare the replicas with logdiff to see why"
                .formatted(Shown.partition(partition.partition())))
        .filter(_ -> partition.isCompared() && partition.facts().verdict() == Verdict.UNDETERMINED);
  }

  /** For a key that no replica has. Empty if the replicas are consistent. */
  public static Optional<String> objectionTo(Assessment partition) {
    return partition.facts().verdict() == Verdict.INCONSISTENT
        ? Optional.of(
            "The replicas of %s are inconsistent, although none has this key. Compare them with logdiff to see how"
                .formatted(Shown.partition(partition.partition())))
        : doubtAbout(partition);
  }

  /** Empty unless the check of the only given replica has an error, or leaves something open. */
  public static Optional<String> doubtAbout(CheckedPartition checked) {
    return checked.findings().stream()
        // The comparison has this finding too, and knows whether it concerns the key.
        .filter(each -> each.kind() != FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
        .filter(each -> each.severity() == Severity.ERROR || VerdictRule.leavesOpen(each))
        .map(FindingCertainty::summaryOf)
        .findFirst()
        .or(() ->
            checked.notExamined().stream()
                .filter(NotExamined::leavesVerdictOpen)
                .map(each -> each.what() + ": " + each.why())
                .findFirst())
        .map(why ->
            "The answer may be wrong, because logdiff check finds this in %s: %s"
                .formatted(Shown.partition(checked.partition()), why));
  }

  /**
   * For a key that has no other answer, because it has no committed record or is in a slim copy.
   * Empty if no loss concerns it.
   */
  public static Optional<Answer> ofUncommitted(
      KeyHistory history, Assessment partition, KeyDisclosure keys) {
    Answer answer =
        new Answer(Names.hyphenated(KeyCause.REPLICAS_DIFFER), Optional.empty())
            .summary(
                (partition.isOfSlimCopy()
                        ? "The replicas of %s differ on this key."
                        : "No replica of %s serves this key as committed, but the replicas differ on its transaction.")
                    .formatted(Shown.partition(history.partition())));
    addTo(answer, history, partition, keys);
    return Optional.of(answer)
        .filter(any -> !answer.details().isEmpty() || !answer.advice().isEmpty());
  }

  /** Leaves the answer as it is if no finding of the comparison concerns this key. */
  public static void addTo(
      Answer answer, KeyHistory history, Assessment partition, KeyDisclosure keys) {
    List<KeyHistory.Version> versions = versionsOf(history);
    List<AffectedTransaction> affected =
        AffectedTransaction.among(
            partition.findings(),
            each -> versions.stream().anyMatch(version -> isIn(each, version)));
    answer.concerns(history.partition(), affected);
    // A later record decides the key only if it counts on every replica.
    long decidedFrom =
        history.replicas().stream()
            .mapToLong(replica -> replica.latest().map(KeyHistory.Version::offset).orElse(-1L))
            .min()
            .orElse(-1);
    Set<String> shown = new HashSet<>();
    for (KeyHistory.Version version : versions) {
      for (AffectedTransaction each : affected) {
        if (shown.size() < FindingGroup.FEW
            && isIn(each, version)
            && shown.add(each.finding().fingerprint())) {
          addOutcome(
              answer, history, version, each, shown.size() == 1 && version.offset() >= decidedFrom);
        }
      }
    }
    addLossesOnSome(answer, history, partition, keys);
    addIndexTo(answer, history);
  }

  /** The answer so far goes by the markers, but consumers go by the leader's transaction index. */
  private static void addIndexTo(Answer answer, KeyHistory history) {
    for (KeyHistory.OnReplica replica : history.replicas()) {
      Optional<KeyHistory.Version> found =
          Stream.concat(replica.latest().stream(), replica.versions().stream())
              .filter(KeyHistory.Version::contradictsMarker)
              .max(Comparator.comparingLong(KeyHistory.Version::offset));
      if (found.isEmpty()) {
        continue;
      }
      String sentence =
          "%s %s %s at offset %d of %s, because its transaction index contradicts its marker."
              .formatted(
                  replica.name(),
                  found.get().outcome() == Explained.Outcome.COMMITTED
                      ? "serves the aborted"
                      : "hides the committed",
                  found.get().value().isPresent() ? "value" : "tombstone",
                  found.get().offset(),
                  Shown.partition(history.partition()));
      if (history.endsAlike() || differs(answer)) {
        answer.detail(sentence);
      } else {
        answer.replaceBy(
            Names.hyphenated(KeyCause.REPLICAS_DIFFER),
            "What consumers get depends on the leader: " + sentence);
      }
      if (!history.endsAlike()) {
        adviseOnlyPlan(answer, history.partition());
      }
    }
  }

  /**
   * For the same key in another partition, or with other bytes.
   *
   * @param leads whether the answer is so far about a partition that the user has not asked for
   */
  public static void addOtherTo(
      Answer answer, KeyHistory history, Assessment partition, boolean leads) {
    List<KeyHistory.Version> versions = versionsOf(history);
    List<AffectedTransaction> affected =
        AffectedTransaction.among(
            partition.findings(),
            each -> versions.stream().anyMatch(version -> isIn(each, version)));
    answer.concerns(history.partition(), affected);
    affected.stream()
        .filter(each -> isIn(each, versions.get(0)))
        .forEach(each -> {
          if (leads) {
            addOutcome(answer, history, versions.get(0), each, true);
          } else {
            answer.detail(outcome(history, versions.get(0), each));
          }
        });
  }

  private static String outcome(
      KeyHistory history, KeyHistory.Version version, AffectedTransaction transaction) {
    return OutcomeWords.of(
        "The %s at offset %d of %s"
            .formatted(
                version.value().isPresent() ? "value" : "tombstone",
                version.offset(),
                Shown.partition(history.partition())),
        transaction);
  }

  /** For the replicas of a running cluster, which are not compared. */
  public static void addDoubtTo(Answer answer, KeyHistory history) {
    if (mayLackRecord(history)
        && versionsOf(history).stream()
            .limit(1)
            .anyMatch(each -> each.outcome() != Explained.Outcome.NONE)) {
      answer.detail(
          "These are the outcomes that the brokers serve. Only the comparison of the replicas shows whether a lost marker has made one wrong.");
    }
    addIndexTo(answer, history);
  }

  /** The latest first. */
  private static List<KeyHistory.Version> versionsOf(KeyHistory history) {
    return history.replicas().stream()
        .flatMap(replica -> Stream.concat(replica.versions().stream(), replica.latest().stream()))
        .sorted(Comparator.comparingLong(KeyHistory.Version::offset).reversed())
        .toList();
  }

  private static boolean isIn(AffectedTransaction transaction, KeyHistory.Version version) {
    return transaction.hasRecordIn(
        version.producerId(), new OffsetRange(version.offset(), version.offset()));
  }

  /**
   * @param decidesKey if so, the answer so far rests on an outcome that need not be the true one
   */
  private static void addOutcome(
      Answer answer,
      KeyHistory history,
      KeyHistory.Version version,
      AffectedTransaction transaction,
      boolean decidesKey) {
    String outcome = outcome(history, version, transaction);
    if (decidesKey && !differs(answer)) {
      answer.replaceBy(
          transaction.isLostOnAllReplicas()
              ? transaction.finding().kind().id()
              : Names.hyphenated(KeyCause.REPLICAS_DIFFER),
          outcome);
    } else {
      answer.detail(outcome);
    }
    if (transaction.isLostOnAllReplicas()) {
      Finding finding = transaction.finding();
      answer.detail(
          Words.capital(finding.summary())
              + ", so "
              + finding.effects().get(0).statement()
              + (decidesKey ? "." : ". The key has a later record."));
    }
    if (decidesKey) {
      adviseOnlyPlan(answer, history.partition());
    }
  }

  private static boolean differs(Answer answer) {
    return answer.facts().filter(facts -> facts.cause() == KeyCause.REPLICAS_DIFFER).isPresent();
  }

  static void adviseOnlyPlan(Answer answer, String partition) {
    answer.restsOnFindingIn(partition);
    answer.advice().clear();
    answer.advise(
        "Follow the plan of the comparison, and then look at the key again:",
        Command.comparison().and(selected(partition), "--plan"));
  }

  static String selected(String partition) {
    return "-p " + PosixShell.word(Shown.partition(partition));
  }

  private static void addLossesOnSome(
      Answer answer, KeyHistory history, Assessment partition, KeyDisclosure keys) {
    List<PlacedFinding> losses =
        PlacedFinding.withEachMarker(
                PlacedFinding.of(history.partition(), partition.findings(), partition))
            .stream()
            .filter(placed ->
                placed.isLoss()
                    && placed.finding().severity() == Severity.ERROR
                    && concerns(placed.finding(), history))
            .limit(FindingGroup.FEW)
            .toList();
    // A damaged replica is wrong too, but that does not say which replica is right about a key.
    List<String> wrong =
        partition.facts().verdict() == Verdict.INCONSISTENT
            ? partition.names(ReplicaState.WRONG)
            : List.of();
    if (losses.isEmpty() && (wrong.isEmpty() || !differs(answer))) {
      if (partition.facts().verdict() == Verdict.INCONSISTENT
          && history.endsAlike()
          && !answer.dependsOnLossIn(history.partition())
          && answer.affectedIn(history.partition()).isEmpty()) {
        answer.detail(
            "The replicas agree on this key, but the comparison finds %s inconsistent."
                .formatted(Shown.partition(history.partition())));
      }
      return;
    }
    for (PlacedFinding loss : losses) {
      String sentence = summary(loss.finding(), history) + ".";
      if (answer.details().stream().noneMatch(each -> each.endsWith(sentence))) {
        answer.detail(sentence);
      }
    }
    if (!wrong.isEmpty()) {
      CorrectReplicas correct = CorrectReplicas.in(List.of(partition));
      answer.detail(
          "The comparison of "
              + Shown.partition(history.partition())
              + (partition.onlyMostLikely().stream().anyMatch(wrong::contains)
                  ? " suggests that "
                  : " shows that ")
              + Phrases.are(wrong)
              + " wrong"
              + (correct.exist()
                  ? (correct.isAssumed() ? ", and most likely " : ", and ") + correct.clause()
                  : "")
              + "."
              + correct.lackOfProof());
    }
    // Other advice may rest on a record that the wrong replica alone takes for committed.
    adviseOnlyPlan(answer, history.partition());
    if (!losses.isEmpty()) {
      // clean refuses fetched replicas, also those that collect has kept.
      answer.advise(
          "See what each broker's cleaner has done with the key"
              + (partition.isFetched() ? ". For LOG_DIR... give the brokers' own log dirs:" : ":"),
          Command.of(
              "logdiff clean",
              partition.isFetched() ? "LOG_DIR..." : Command.DIRS,
              selected(history.partition()),
              "--key " + argument(history.key(), keys)));
    }
  }

  /** The user knows a key that is not shown, and fills it in. */
  private static String argument(Bytes key, KeyDisclosure keys) {
    return keys.salt().isEmpty() && keys.shows(key) ? PosixShell.word(KeyArgument.of(key)) : "KEY";
  }

  /** The sentence of an example has the offsets of another key. */
  private static String summary(Finding finding, KeyHistory history) {
    return finding.key() == null || finding.key().bytes().equals(history.key())
        ? FindingCertainty.summaryOf(finding)
        : finding.replica()
            + (finding.certainty() == FindingCertainty.PROVEN ? "" : " probably")
            + " has the finding "
            + finding.kind().id()
            + " for this key, and for many others";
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
