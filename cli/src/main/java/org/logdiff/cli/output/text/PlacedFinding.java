package org.logdiff.cli.output.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.ReplicaStates;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;

/**
 * A finding, and where it was made.
 *
 * @param partition null if it is about a log dir, or its summary names the place
 * @param assessment of that partition; null if its replicas were not compared
 */
public record PlacedFinding(String partition, Finding finding, Assessment assessment) {
  /** Those of one partition. */
  public static List<PlacedFinding> of(
      String partition, List<Finding> findings, Assessment assessment) {
    return findings.stream()
        .map(finding -> new PlacedFinding(partition, finding, assessment))
        .toList();
  }

  /** Each is named once. */
  public static List<String> partitions(List<PlacedFinding> findings) {
    return findings.stream()
        .map(PlacedFinding::partition)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Each is named once. */
  public static List<String> replicas(List<PlacedFinding> findings) {
    return findings.stream()
        .map(placed -> placed.finding.replica())
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Whether no replica of its partition is correct, and the plan asks the owners about keys. */
  boolean isAskedAbout() {
    return assessment != null
        && assessment.keyRepair().isPresent()
        && assessment.correct().isEmpty();
  }

  /** As {@link EachMarker#in}, partition by partition. */
  public static List<PlacedFinding> withEachMarker(List<PlacedFinding> findings) {
    if (findings.stream().noneMatch(each -> EachMarker.isExample(each.finding))) {
      return findings;
    }
    return LazyList.concat(
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    PlacedFinding::partition, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(own ->
                LazyList.map(
                    EachMarker.in(LazyList.map(own, PlacedFinding::finding)),
                    each -> new PlacedFinding(own.get(0).partition, each, own.get(0).assessment)))
            .toList());
  }

  /** Of the compared partitions, each once. */
  static List<Assessment> assessments(List<PlacedFinding> findings) {
    return findings.stream()
        .map(PlacedFinding::assessment)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Whether the partitions of these findings have more findings than the report lists. */
  static boolean areUnlistedAmong(List<PlacedFinding> findings) {
    return assessments(findings).stream().anyMatch(Assessment::hasUnlistedFindings);
  }

  /** Whether consumers read a replica that was not compared, which may have the same fault. */
  static boolean hasUnseenLeader(List<PlacedFinding> findings) {
    return assessments(findings).stream().anyMatch(each -> each.unseen().includeLeader());
  }

  /** With the findings that the examples stand for. */
  public static long count(List<PlacedFinding> findings) {
    return FurtherKeys.count(findings.stream().map(PlacedFinding::finding).toList());
  }

  /** Whether a replica lacks a tombstone or a transaction marker, or is about to miss one. */
  public boolean isLoss() {
    KindMeaning meaning = KindMeaning.of(finding);
    return (meaning == KindMeaning.MISSED || meaning.isOfReplicaBehind())
        && finding.replica() != null
        && partition != null
        && !finding.mayBeOfIncompleteCopy();
  }

  /** The finding's own replica; empty if it has none, or that was not assessed. */
  public Optional<AssessedReplica> replica() {
    return assessment == null ? Optional.empty() : assessment.replica(finding.replica());
  }

  boolean isOfTombstone() {
    return KindTable.of(finding.kind()).lack() == Lack.TOMBSTONE;
  }

  /** Whether the evidence shows if the finding's replica is the leader. */
  boolean isLeaderKnown() {
    return replica().filter(own -> own.broker().nodeId() != null).isPresent()
        && assessment.placement().isKnown();
  }

  /** False if that is not known. */
  public boolean isOnLeader() {
    return replica().filter(own -> assessment.placement().isLeader(own.broker())).isPresent();
  }

  /** False if that is not known. */
  boolean isOnPreferredLeader() {
    return replica()
        .filter(own -> assessment.placement().isPreferredLeader(own.broker()))
        .isPresent();
  }

  /** Whether another replica may be at fault instead. */
  public boolean isOnlyProbable() {
    return replica().filter(own -> own.is(ReplicaState.WRONG)).isEmpty()
        && ReplicaStates.isOnlyProbable(finding);
  }

  /** The finding's summary as a sentence. A broker's name keeps its case. */
  public String sentence() {
    String text = summary();
    String word = text.split(" ", 2)[0];
    boolean isName =
        word.equals(finding.replica())
            || (assessment != null && assessment.replica(word).isPresent());
    return Phrases.ended(isName || !word.matches("[a-z]+") ? text : Words.capital(text));
  }

  /** The same sentence, which first names the partition. */
  String sentenceInPartition() {
    return Phrases.ended("In %s, %s".formatted(partition, summary()));
  }

  private String summary() {
    return Times.readableIn(FindingCertainty.summaryOf(finding));
  }

  static boolean areProven(List<PlacedFinding> findings) {
    return findings.stream().allMatch(each -> each.finding.certainty() == FindingCertainty.PROVEN);
  }

  /** Whether consumers fetch from the finding's replica although another one is the leader. */
  FollowerReads.Answer isReadAsFollower() {
    return replica()
        .filter(own -> KindMeaning.of(finding) == KindMeaning.MISSED)
        .map(own -> assessment.placement().isReadAsFollower(own.broker()))
        .orElse(FollowerReads.Answer.NO);
  }

  /** Whether consumers are known to be sent to the finding's replica now. */
  public boolean isServedNow() {
    return Exposure.of(this).isServedNow();
  }

  /** Whether the effect holds only under the most likely cause. A stuck LSO is in the files. */
  public boolean isEffectOnlyProbable() {
    return finding.certainty() != FindingCertainty.PROVEN && Symptom.of(finding) != Symptom.STUCK;
  }
}
