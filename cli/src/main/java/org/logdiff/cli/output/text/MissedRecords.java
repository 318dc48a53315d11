package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Summary.Paragraph;

/**
 * The tombstones and transaction markers that one broker missed, or is about to miss. It chooses
 * among the facts of {@link LossOutlook}, {@link CorrectReplicas}, {@link LossOrigin}, {@link
 * LeaderFact} and {@link SymptomLines}, which have the sentences.
 */
final class MissedRecords implements CauseParagraph {
  private static final String ANY_MARKER_NAME = "transaction marker";

  private static final int BROKERS_SHOWN = 3;

  private final List<PlacedFinding> findings;
  private final String broker;
  private final KindMeaning meaning;
  private final boolean isOnlyProbable;
  private final List<String> partitions;

  /**
   * @param findings all with the same {@link #key}
   */
  MissedRecords(List<PlacedFinding> findings) {
    this.findings =
        findings.stream()
            .sorted(
                Comparator.comparing(
                        (PlacedFinding placed) -> Symptom.of(placed) == Symptom.NONE_SEEN)
                    .thenComparing(placed -> !placed.isOnLeader())
                    .thenComparing(PlacedFinding::isReadAsFollower, Comparator.reverseOrder())
                    .thenComparing(placed -> Symptom.of(placed)))
            .toList();
    PlacedFinding first = findings.get(0);
    broker = first.finding().replica();
    meaning = KindMeaning.of(first.finding());
    isOnlyProbable = first.isOnlyProbable();
    partitions = PlacedFinding.partitions(this.findings);
  }

  /** One for each broker and kind of loss. Findings of other sorts are left out. */
  static List<MissedRecords> byBroker(List<PlacedFinding> findings) {
    Map<String, List<PlacedFinding>> alike = new LinkedHashMap<>();
    findings.forEach(placed ->
        key(placed)
            .ifPresent(key -> alike.computeIfAbsent(key, any -> new ArrayList<>()).add(placed)));
    return alike.values().stream().map(MissedRecords::new).toList();
  }

  /** The same for findings that belong together; empty if the finding is of another sort. */
  private static Optional<String> key(PlacedFinding placed) {
    Finding finding = placed.finding();
    KindMeaning meaning = KindMeaning.of(finding);
    return placed.isLoss()
        ? Optional.of(
            List.of(
                    meaning,
                    placed.isOnlyProbable(),
                    MissedKinds.isReopened(finding),
                    MissedKinds.isMissedOrReopened(finding),
                    finding.replica())
                .toString())
        : Optional.empty();
  }

  @Override
  public List<PlacedFinding> findings() {
    return findings;
  }

  /** What the broker has missed, as a sentence. */
  String inShort() {
    return what(false);
  }

  @Override
  public Urgency urgency() {
    if (meaning != KindMeaning.MISSED) {
      return meaning == KindMeaning.AT_RISK ? Urgency.WARNING : Urgency.DIVERGES_ON_RETURN;
    }
    return findings.get(0).isServedNow()
        ? Urgency.AFFECTS_CONSUMERS_NOW
        : Urgency.AFFECTS_CONSUMERS_LATER;
  }

  @Override
  public Optional<String> consequence() {
    return Optional.of(outlook(false).sentence(broker));
  }

  /**
   * Sentences about the other wrong brokers, each with a space before it, for a first line that
   * would otherwise name this broker as the only one.
   */
  String otherBrokers(List<CauseParagraph> causes) {
    LossOutlook outlook = outlook(false);
    if (!outlook.namesBroker()) {
      return "";
    }
    List<String> alike =
        causes.stream()
            .filter(MissedRecords.class::isInstance)
            .map(MissedRecords.class::cast)
            .filter(other -> !other.broker.equals(broker))
            .filter(other -> other.outlook(false).equals(outlook))
            .map(other -> other.broker)
            .distinct()
            .sorted()
            .toList();
    StringBuilder sentences =
        new StringBuilder(
            alike.isEmpty()
                ? ""
                : " The same applies to " + Words.some(alike, BROKERS_SHOWN) + ".");
    List<Assessment> all =
        PlacedFinding.assessments(
            causes.stream().flatMap(cause -> cause.findings().stream()).toList());
    List<String> named = new ArrayList<>(alike);
    named.add(broker);
    for (ReplicaState state : List.of(ReplicaState.WRONG, ReplicaState.PROBABLY_WRONG)) {
      List<String> names = new ArrayList<>(CorrectReplicas.names(all, state));
      names.removeAll(named);
      named.addAll(names);
      if (!names.isEmpty()) {
        sentences.append(
            " %s%s %s too."
                .formatted(
                    Words.some(names, BROKERS_SHOWN),
                    names.size() == 1 ? " is" : " are",
                    state == ReplicaState.WRONG ? "wrong" : "probably wrong"));
      }
    }
    return sentences.toString();
  }

  /** For a first line that also speaks for other findings, of which one may be served now. */
  Optional<String> consequenceAmong(List<PlacedFinding> all) {
    boolean mayLeaderLackRecords =
        all.stream()
            .anyMatch(
                each -> each.finding().kind() == FindingKind.UNEXPLAINED_LOSS && each.isOnLeader());
    return Optional.of(outlook(mayLeaderLackRecords).sentence(broker));
  }

  private LossOutlook outlook(boolean mayLeaderLackRecords) {
    return LossOutlook.of(findings, isOnlyProbable, mayLeaderLackRecords);
  }

  @Override
  public Paragraph paragraph(boolean namesPartitions, boolean isFirst) {
    boolean isPresent = meaning == KindMeaning.MISSED;
    List<String> points = new ArrayList<>();
    if (isPresent) {
      Optional.of(leadership(List.of(this), isFirst))
          .filter(words -> !words.isEmpty())
          .ifPresent(points::add);
      SymptomLines symptoms = new SymptomLines(broker, findings);
      if (!isFirst || partitions.size() > 1 || symptoms.areSeveral()) {
        points.addAll(symptoms.now());
        symptoms.later().ifPresent(points::add);
      }
    }
    return new Paragraph(
        Style.PLAIN,
        Phrases.joined(
            what(namesPartitions), isPresent ? origin().sentence() : untilReturn(), whoIsCorrect()),
        points);
  }

  /** Without the facts that the rows of the losses have. */
  Paragraph paragraphBelowRows(boolean namesPartitions, boolean isFirst, Room room) {
    if (mayBeReopened()) {
      return paragraph(namesPartitions, isFirst);
    }
    String where = namesPartitions ? " in " + Phrases.partitions(partitions) : "";
    if (meaning != KindMeaning.MISSED) {
      return new Paragraph(
          Phrases.joined(
              broker
                  + outages()
                      .map(times -> " has been out of the ISR " + times.words())
                      .orElse(" is behind")
                  + where
                  + (meaning == KindMeaning.AT_RISK ? ", and some" : ", and the other")
                  + " replicas have compacted "
                  + LossOrigin.Missing.of(findings).name()
                  + " away.",
              whoIsCorrect()));
    }
    return new Paragraph(
        Style.PLAIN,
        Phrases.joined(
            verdict(
                broker + (isOnlyProbable ? " is probably wrong" : " is wrong") + where,
                isOnlyMostLikely()),
            past(room).sentence(),
            room.isTight() ? "" : leadership(List.of(this), isFirst)),
        partitions.size() > 1 ? new SymptomLines(broker, findings).now() : List.of());
  }

  private boolean isOnlyMostLikely() {
    return assessments().stream().anyMatch(each -> each.onlyMostLikely().contains(broker));
  }

  private String verdict(String wrong, boolean isAssumed) {
    return CorrectReplicas.in(assessments()).after(wrong, isAssumed, suspects());
  }

  String whoIsCorrect() {
    return CorrectReplicas.in(assessments()).sentences(suspects());
  }

  private CorrectReplicas.Suspects suspects() {
    return CorrectReplicas.Suspects.beside(broker, isOnlyProbable, assessments());
  }

  /** Whether one paragraph can call this broker and another one wrong. */
  boolean isWrongLike(MissedRecords other) {
    return meaning == KindMeaning.MISSED
        && other.meaning == meaning
        && !mayBeReopened()
        && !other.mayBeReopened()
        && other.isOnlyProbable == isOnlyProbable
        && other.isOnlyMostLikely() == isOnlyMostLikely()
        && partitions.size() == 1
        && other.partitions.equals(partitions);
  }

  /** One paragraph for several brokers, of which each {@link #isWrongLike} the first. */
  static Paragraph paragraphBelowRows(
      List<MissedRecords> alike, boolean namesPartitions, boolean isFirst, Room room) {
    MissedRecords first = alike.get(0);
    if (alike.size() == 1) {
      return first.paragraphBelowRows(namesPartitions, isFirst, room);
    }
    return new Paragraph(
        Phrases.joined(
            first.verdict(
                Phrases.brokers(alike.stream().map(each -> each.broker).toList())
                    + (first.isOnlyProbable ? " are probably" : " are")
                    + (alike.size() == 2 ? " both wrong" : " all wrong")
                    + (namesPartitions ? " in " + first.partitions.get(0) : ""),
                first.isOnlyMostLikely()),
            Phrases.joined(
                alike.stream()
                    .map(each -> each.past(room))
                    .distinct()
                    .map(LossOrigin::sentence)
                    .toArray(String[]::new)),
            room.isTight() ? "" : leadership(alike, isFirst)));
  }

  /** A fact that holds for several brokers is told once. Only the first paragraph names a gap. */
  private static String leadership(List<MissedRecords> alike, boolean isFirst) {
    return alike.stream()
        .flatMap(each -> LeaderFact.of(each.broker, each.findings).stream())
        .filter(fact -> isFirst || !(fact instanceof LeaderFact.Unknown))
        .distinct()
        .map(LeaderFact::sentence)
        .collect(Collectors.joining(" "));
  }

  private String what(boolean namesPartitions) {
    if (findings.size() == 1 && meaning == KindMeaning.MISSED) {
      return namesPartitions
          ? findings.getFirst().sentenceInPartition()
          : findings.getFirst().sentence();
    }
    String probably = PlacedFinding.areProven(findings) ? "" : " probably";
    String where =
        !namesPartitions
            ? ""
            : " in "
                + (partitions.size() > 1 && meaning == KindMeaning.MISSED
                    ? partitions.size() + " partitions"
                    : Phrases.partitions(partitions));
    return broker
        + switch (meaning) {
          case GONE_BEFORE_CATCH_UP ->
              " is behind"
                  + where
                  + ". The other replicas have"
                  + probably
                  + " already compacted away "
                  + counts(findings)
                  + " that it needs.";
          case AT_RISK ->
              " is behind"
                  + where
                  + ". Some replicas have"
                  + probably
                  + " already compacted away "
                  + counts(findings)
                  + " that it needs.";
          default ->
              mayBeReopened()
                  ? " has "
                      + PlacedFinding.count(findings)
                      + " transactions open"
                      + where
                      + " that have"
                      + probably
                      + " ended."
                  : missed() + where + ".";
        };
  }

  boolean mayBeReopened() {
    Finding first = findings.get(0).finding();
    return MissedKinds.isReopened(first) || MissedKinds.isMissedOrReopened(first);
  }

  /** A proven loss stays so beside probable ones. */
  private String missed() {
    Map<Boolean, List<PlacedFinding>> byProof =
        findings.stream()
            .collect(Collectors.partitioningBy(each -> PlacedFinding.areProven(List.of(each))));
    if (byProof.get(true).isEmpty()) {
      return " probably missed " + counts(findings);
    }
    return " missed "
        + counts(byProof.get(true))
        + (byProof.get(false).isEmpty() ? "" : ", and probably " + counts(byProof.get(false)));
  }

  /** Counts each record as its most likely kind, since "How sure" names the alternatives. */
  private String counts(List<PlacedFinding> some) {
    Map<String, Long> byName = new LinkedHashMap<>();
    some.stream()
        .map(PlacedFinding::finding)
        .sorted(Comparator.comparing(Finding::kind))
        .forEach(
            each -> byName.merge(name(Lack.of(each)), (long) FurtherKeys.count(each), Long::sum));
    List<String> counts = new ArrayList<>();
    byName.forEach((name, count) ->
        counts.add(
            Figures.count(count, name)
                + (meaning == KindMeaning.MISSED && name.equals(ANY_MARKER_NAME)
                    ? " of unknown outcome"
                    : "")));
    boolean isInDoubt =
        PlacedFinding.areProven(some)
            && some.stream().anyMatch(placed -> MissedKinds.choice(placed.finding()).isPresent());
    return (PlacedFinding.areUnlistedAmong(some) ? "at least " : "")
        + (isInDoubt
            ? Figures.count(PlacedFinding.count(some), "record")
                + " (most likely "
                + Words.and(counts)
                + ")"
            : Words.and(counts));
  }

  private static String name(Lack lack) {
    return switch (lack) {
      case TOMBSTONE -> "tombstone";
      case ABORT -> "ABORT marker";
      case COMMIT -> "COMMIT marker";
      case ANY_MARKER, RECORDS, NONE -> ANY_MARKER_NAME;
    };
  }

  private LossOrigin past(Room room) {
    if (room == Room.AMPLE) {
      return origin();
    }
    return room == Room.SHORT && outages().isPresent()
        ? LossOrigin.inShort(broker, findings)
        : new LossOrigin.Untold();
  }

  private LossOrigin origin() {
    return LossOrigin.of(broker, findings, isOnlyProbable);
  }

  String outageInShort() {
    return LossOrigin.inShort(broker, findings).sentence();
  }

  private String untilReturn() {
    return "%s%s, it %s."
        .formatted(
            outages()
                .map(times -> "It has been out of the ISR %s. ".formatted(times.words()))
                .orElse(""),
            meaning == KindMeaning.AT_RISK
                ? "If it fetches from one of those"
                : "If it rejoins as it is",
            LossOutlook.withoutCatchingUp(
                findings.stream().anyMatch(PlacedFinding::isOfTombstone),
                !findings.stream().allMatch(PlacedFinding::isOfTombstone)));
  }

  Optional<OutageTimes> outages() {
    return OutageTimes.of(findings.stream().map(PlacedFinding::finding).toList());
  }

  private List<Assessment> assessments() {
    return PlacedFinding.assessments(findings);
  }
}
