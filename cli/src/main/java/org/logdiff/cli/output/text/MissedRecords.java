package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** The tombstones and transaction markers that one broker missed, or is about to miss. */
final class MissedRecords implements CauseParagraph {
  private static final String MOST_LIKELY = "Most likely, ";

  private static final String ANY_MARKER_NAME = "transaction marker";

  private static final int SYMPTOMS_SHOWN = 3;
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
    return consequence(broker);
  }

  /**
   * Sentences about the other wrong brokers, each with a space before it, for a first line that
   * would otherwise name this broker as the only one.
   */
  String otherBrokers(List<CauseParagraph> causes) {
    if (consequence("").equals(consequence())) {
      return ""; // it names no broker
    }
    List<String> alike =
        causes.stream()
            .filter(MissedRecords.class::isInstance)
            .map(MissedRecords.class::cast)
            .filter(other -> !other.broker.equals(broker))
            .filter(other -> other.consequence(broker).equals(consequence()))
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
        assessmentsOf(causes.stream().flatMap(cause -> cause.findings().stream()).toList());
    List<String> named = new ArrayList<>(alike);
    named.add(broker);
    for (ReplicaState state : List.of(ReplicaState.WRONG, ReplicaState.PROBABLY_WRONG)) {
      List<String> names = names(all, state);
      names.removeAll(named);
      named.addAll(names);
      if (!names.isEmpty()) {
        sentences.append(
            " %s%s %s too."
                .formatted(
                    Words.some(names, BROKERS_SHOWN),
                    are(names),
                    state == ReplicaState.WRONG ? "wrong" : "probably wrong"));
      }
    }
    return sentences.toString();
  }

  /** For a first line that also speaks for other findings, of which one may be served now. */
  Optional<String> consequenceAmong(List<PlacedFinding> all) {
    return consequence(
        broker,
        all.stream()
            .anyMatch(each ->
                each.finding().kind() == FindingKind.UNEXPLAINED_LOSS && each.isOnLeader()));
  }

  private Optional<String> consequence(String broker) {
    return consequence(broker, false);
  }

  private Optional<String> consequence(String broker, boolean mayLeaderLackRecords) {
    String probably = isOnlyProbable ? "probably " : "";
    if (meaning != KindMeaning.MISSED) {
      return Optional.of(
          broker
              + (meaning == KindMeaning.AT_RISK ? " may " : " will " + probably)
              + "diverge if it rejoins as it is.");
    }
    PlacedFinding gravest = findings.get(0);
    Symptom symptom = Symptom.of(gravest);
    if (symptom == Symptom.NONE_SEEN) {
      return Optional.of(broker + " " + probably + "lacks a transaction marker.");
    }
    boolean isConditional = isOnlyProbable && gravest.isEffectOnlyProbable();
    if (gravest.isReadAsFollower() == FollowerReads.Answer.YES) {
      return Optional.of(
          Present.of(gravest).words()
              + FollowerLines.rack(gravest).map(" in rack "::concat).orElse("")
              + ", where "
              + broker
              + " is read as a follower"
              + ": "
              + symptom.words()
              + ".");
    }
    if (gravest.isReadAsFollower() == FollowerReads.Answer.UNKNOWN && isLeaderKnown(gravest)) {
      return Optional.of(
          (isConditional
                  ? broker + " is probably wrong. If it is wrong, and"
                  : "Possibly happening now: if " + broker)
              + " is read as a follower (client.rack) or becomes the leader, "
              + symptom.words()
              + ".");
    }
    if (isConditional) {
      return Optional.of(
          broker
              + " is probably wrong"
              + (gravest.isOnLeader()
                  ? ", and is the leader. If it is wrong, " + symptom.words()
                  : isLeaderKnown(gravest)
                      ? ". If it is wrong and becomes the leader, " + symptom.future()
                      : ". If so, " + symptom.words() + " while it is the leader")
              + ".");
    }
    if (gravest.isOnLeader()) {
      int led = count(placed -> placed.isOnLeader() && Symptom.of(placed) == symptom);
      return Optional.of(
          Present.of(gravest).words()
              + (led < partitions.size() ? " in " + Figures.count(led, "partition") : "")
              + ": "
              + symptom.words()
              + ".");
    }
    if (isLeaderKnown(gravest)) {
      return Optional.of(
          (hasUnseenLeader(findings) || mayLeaderLackRecords
                  ? "The present effect is unknown, but "
                  : "Not happening now, but ")
              + symptom.future()
              + " if "
              + broker
              + " becomes the leader.");
    }
    String when =
        gravest.assessment() == null
            ? "If %s is or becomes the leader, "
            : "Possibly happening now: if %s is the leader, ";
    return Optional.of(when.formatted(broker) + symptom.words() + ".");
  }

  @Override
  public Paragraph paragraph(boolean namesPartitions, boolean isFirst) {
    boolean isPresent = meaning == KindMeaning.MISSED;
    List<String> points = new ArrayList<>();
    if (isPresent) {
      leadership(isFirst).ifPresent(points::add);
      if (!isFirst || partitions.size() > 1 || symptoms(findings).size() > 1) {
        symptomsNow(points);
        symptomsLater().ifPresent(points::add);
      }
    }
    return new Paragraph(
        Style.PLAIN,
        joined(what(namesPartitions), isPresent ? when() : untilReturn(), whoIsCorrect()),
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
          joined(
              broker
                  + outages().map(" has been out of the ISR "::concat).orElse(" is behind")
                  + where
                  + (meaning == KindMeaning.AT_RISK ? ", and some" : ", and the other")
                  + " replicas have compacted "
                  + theRecords()
                  + " away.",
              whoIsCorrect()));
    }
    List<String> points = new ArrayList<>();
    if (partitions.size() > 1) {
      symptomsNow(points);
    }
    return new Paragraph(
        Style.PLAIN,
        joined(
            verdict(
                broker + (isOnlyProbable ? " is probably wrong" : " is wrong") + where,
                isOnlyMostLikely()),
            past(room),
            leadership(isFirst).filter(any -> !room.isTight()).orElse("")),
        points);
  }

  private boolean isOnlyMostLikely() {
    return assessments().stream().anyMatch(each -> each.onlyMostLikely().contains(broker));
  }

  /** Who is wrong and who is correct, with one "most likely" if both rest on an assumption. */
  private String verdict(String wrong, boolean isAssumed) {
    String correct = whoIsCorrect();
    return isAssumed && correct.startsWith(MOST_LIKELY)
        ? MOST_LIKELY + wrong + ", and " + correct.substring(MOST_LIKELY.length())
        : joined((isAssumed ? MOST_LIKELY : "") + wrong + ".", correct);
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
        joined(
            first.verdict(
                Phrases.brokers(alike.stream().map(each -> each.broker).toList())
                    + (first.isOnlyProbable ? " are probably" : " are")
                    + (alike.size() == 2 ? " both wrong" : " all wrong")
                    + (namesPartitions ? " in " + first.partitions.get(0) : ""),
                first.isOnlyMostLikely()),
            joined(alike.stream().map(each -> each.past(room)).distinct().toArray(String[]::new)),
            joined(
                alike.stream()
                    .filter(any -> !room.isTight())
                    .flatMap(each -> each.leadership(isFirst).stream())
                    .flatMap(sentences -> Stream.of(sentences.split("(?<=\\.) ")))
                    .distinct()
                    .toArray(String[]::new))));
  }

  private static String joined(String... sentences) {
    return Stream.of(sentences)
        .filter(sentence -> !sentence.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private String theRecords() {
    String name =
        findings.stream().allMatch(MissedRecords::isOfTombstone)
            ? "the tombstone"
            : findings.stream().noneMatch(MissedRecords::isOfTombstone)
                ? "the marker"
                : "the missing record";
    return findings.size() > 1 ? name + "s" : name;
  }

  private String what(boolean namesPartitions) {
    if (findings.size() == 1 && meaning == KindMeaning.MISSED) {
      return (namesPartitions ? "In " + partitions.get(0) + ", " : "") + findings.get(0).sentence();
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
    return (areUnlistedAmong(some) ? "at least " : "")
        + (isInDoubt
            ? Figures.count(PlacedFinding.count(some), "record")
                + " (most likely "
                + Words.and(counts)
                + ")"
            : Words.and(counts));
  }

  /** Whether the partitions of these findings have more findings than the report lists. */
  static boolean areUnlistedAmong(List<PlacedFinding> findings) {
    return findings.stream()
        .anyMatch(
            placed -> placed.assessment() != null && placed.assessment().hasUnlistedFindings());
  }

  private static boolean isOfTombstone(PlacedFinding placed) {
    return KindTable.of(placed.finding().kind()).lack() == Lack.TOMBSTONE;
  }

  private static String name(Lack lack) {
    return switch (lack) {
      case TOMBSTONE -> "tombstone";
      case ABORT -> "ABORT marker";
      case COMMIT -> "COMMIT marker";
      case ANY_MARKER, RECORDS, NONE -> ANY_MARKER_NAME;
    };
  }

  private String past(Room room) {
    return room == Room.AMPLE
        ? when()
        : room == Room.SHORT && outages().isPresent() ? outageInShort() : "";
  }

  /** How it came about, as far as all findings agree on that. */
  private String when() {
    if (mayBeReopened()) {
      // The sentence of a single finding has the cause.
      return findings.size() == 1
          ? ""
          : MissedKinds.isReopened(findings.get(0).finding())
              ? "It compacted their markers away, and replayed those segments after a crash."
              : "Either it missed their markers, or it compacted the markers away and replayed those segments after a crash.";
    }
    if (findings.stream()
        .anyMatch(placed -> placed.finding().detail().blame() == Blame.NO_CAUSE_FITS)) {
      return "The state file shows no outage that explains this, so no known cause fits all the evidence.";
    }
    if (findings.stream()
        .allMatch(placed -> placed.finding().detail().marker().mayBeLostWithoutLeader())) {
      return "Either another replica compacted %s away during an outage, or all replicas lost %s while the partition had no leader (KAFKA-20734, or a power failure)."
          .formatted(theRecords(), findings.size() > 1 ? "them" : "it");
    }
    Set<LifeEvent> events = EnumSet.noneOf(LifeEvent.class);
    for (PlacedFinding placed : findings) {
      Fault fault = placed.finding().fault();
      events.add(fault == null || fault.event() == null ? LifeEvent.UNKNOWN : fault.event());
    }
    String it = theRecords();
    Optional<String> outages = outages();
    if (events.equals(EnumSet.of(LifeEvent.MADE_ANEW))) {
      return broker
          + " was reassigned or rebuilt, and fetched from a leader that already lacked "
          + it
          + ".";
    }
    if (areCompleteBeforeOutages()) {
      return outageInShort();
    }
    if (!events.equals(EnumSet.of(LifeEvent.AWAY))) {
      return outages.map(times -> broker + " was out of the ISR " + times + ".").orElse("");
    }
    String missed =
        " compacted "
            + it
            + " away while "
            + broker
            + " was out of the ISR"
            + outages.map(times -> " " + times).orElse("");
    if (findings.stream().anyMatch(placed -> MissedKinds.mayBeSkippedTombstone(placed.finding()))) {
      return (isOnlyProbable ? "If so, either the leader" : "Either the leader")
          + missed
          + ", or a cleaner skipped "
          + (findings.size() > 1 ? "them" : "it")
          + " after its offset map was full (KAFKA-21410), which needs no outage.";
    }
    if (findings.stream()
        .map(PlacedFinding::finding)
        .anyMatch(MissedKinds::isMissedOrLostWithSegment)) {
      return (isOnlyProbable ? "If so, either the leader" : "Either the leader")
          + missed
          + ", or "
          + broker
          + " has lost a segment.";
    }
    return mayBeCopied()
        ? (isOnlyProbable ? "If so, either the leader" : "Either the leader")
            + missed
            + ", or "
            + broker
            + " copied its replica from a broker that had missed "
            + (findings.size() > 1 ? "them." : "it.")
        : (isOnlyProbable ? "If so, the leader" : "The leader") + missed + ".";
  }

  /** When the broker was out of the ISR, or else what the files show of that time. */
  String outageInShort() {
    if (areCompleteBeforeOutages()) {
      return "%s left the ISR after %s, so it %s."
          .formatted(
              broker,
              theRecords(),
              mayBeCopied()
                  ? "lost a segment, or was copied from a broker with that loss"
                  : "probably lost a segment");
    }
    if (findings.stream()
        .map(placed -> placed.finding().fault())
        .allMatch(fault -> fault != null && fault.event() == LifeEvent.MADE_ANEW)) {
      return broker
          + " was reassigned or rebuilt, and fetched from a leader that already lacked the records.";
    }
    Optional<String> outages = outages();
    if (outages.isPresent()) {
      return broker
          + (outages.get().startsWith("since") ? " has been" : " was")
          + " out of the ISR "
          + outages.get()
          + ".";
    }
    return "The files do not show when "
        + broker
        + " was out of the ISR."
        + new WrittenTimes(findings.stream().map(PlacedFinding::finding).toList())
            .inWords()
            .map(times ->
                (PlacedFinding.count(findings) == 1
                        ? " The missed record was"
                        : " The missed records were")
                    + " written "
                    + times
                    + ".")
            .orElse("");
  }

  private boolean mayBeCopied() {
    return findings.stream().anyMatch(placed -> placed.finding().detail().outage().mayBeCopied());
  }

  private boolean areCompleteBeforeOutages() {
    return findings.stream()
        .allMatch(placed -> placed.finding().detail().marker().isCompleteBeforeOutages());
  }

  private String untilReturn() {
    boolean hasTombstones = findings.stream().anyMatch(MissedRecords::isOfTombstone);
    boolean hasMarkers = !findings.stream().allMatch(MissedRecords::isOfTombstone);
    return outages().map(times -> "It has been out of the ISR " + times + ". ").orElse("")
        + (meaning == KindMeaning.AT_RISK
            ? "If it fetches from one of those, it"
            : "If it rejoins as it is, it")
        + (hasTombstones ? " keeps deleted keys for good" : "")
        + (hasTombstones && hasMarkers ? ", and" : "")
        + (hasMarkers ? " never learns how a transaction ended" : "")
        + ".";
  }

  Optional<String> outages() {
    return OutageTimes.of(findings.stream().map(PlacedFinding::finding).toList());
  }

  String whoIsCorrect() {
    List<Assessment> assessments = assessments();
    List<String> unproven =
        assessments.stream()
            .filter(each -> each.restsOnSilence(each.correct()))
            .map(Assessment::partition)
            .toList();
    return whoIsCorrect(assessments)
        + (unproven.isEmpty()
            ? ""
            : " No file proves that"
                + (unproven.size() == assessments.size()
                    ? "."
                    : " in " + Phrases.partitions(unproven) + "."));
  }

  private String whoIsCorrect(List<Assessment> assessments) {
    if (assessments.isEmpty()) {
      return "";
    }
    List<String> without =
        assessments.stream()
            .filter(each -> each.correct().isEmpty())
            .map(Assessment::partition)
            .toList();
    List<String> suspects = names(assessments, ReplicaState.NOT_RULED_OUT);
    suspects.remove(broker);
    suspects.removeAll(names(assessments, ReplicaState.WRONG));
    suspects.removeAll(names(assessments, ReplicaState.PROBABLY_WRONG));
    if (without.size() == assessments.size()) {
      return suspects.isEmpty()
          ? "No replica is known to be correct."
          : isOnlyProbable
              ? "It is less likely, but possible, that "
                  + Words.and(suspects)
                  + are(suspects)
                  + " wrong instead."
              : "No replica is known to be correct: " + Words.and(suspects) + " may be wrong too.";
    }
    List<String> correct = names(assessments, ReplicaState.CORRECT);
    boolean isEachAlike =
        assessments.stream()
            .map(each -> each.correct().size())
            .allMatch(count -> count == 0 || count == correct.size());
    List<String> everywhere = new ArrayList<>(correct);
    for (Assessment each : assessments) {
      if (!each.correct().isEmpty()) {
        everywhere.retainAll(each.correct().stream().map(AssessedReplica::name).toList());
      }
    }
    boolean isInDoubt = assessments.stream().anyMatch(Assessment::isCorrectOnlyMostLikely);
    String doubt = isInDoubt ? MOST_LIKELY : "";
    String every = isInDoubt ? doubt + "each" : "Each";
    if (without.isEmpty()) {
      return isEachAlike
          ? doubt
              + Words.and(correct)
              + are(correct)
              + " correct"
              + (partitions.size() > 1 ? " in these partitions." : ".")
          : everywhere.isEmpty()
              ? every + " partition has a correct replica."
              : doubt + Words.and(everywhere) + are(everywhere) + " correct in all of them.";
    }
    boolean isOneLeft = assessments.size() - without.size() == 1;
    String others = isOneLeft ? "the other partition" : "the other partitions";
    return "No replica is known to be correct in "
        + Phrases.partitions(without)
        + ". "
        + (everywhere.isEmpty()
            ? every + " of " + others + " has a correct replica."
            : (isInDoubt ? doubt + "in " : "In ")
                + others
                + ", "
                + Words.and(everywhere)
                + are(everywhere)
                + " correct.");
  }

  private static String are(List<String> names) {
    return names.size() == 1 ? " is" : " are";
  }

  private static List<String> names(List<Assessment> assessments, ReplicaState state) {
    return assessments.stream()
        .flatMap(each -> each.replicas(state).stream())
        .map(AssessedReplica::name)
        .distinct()
        .sorted()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private List<Assessment> assessments() {
    return assessmentsOf(findings);
  }

  private static List<Assessment> assessmentsOf(List<PlacedFinding> findings) {
    return findings.stream()
        .map(PlacedFinding::assessment)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** When the evidence last showed the leaders; empty if it does not show them. */
  Optional<Long> leadersAsOfMs() {
    return assessments().stream()
        .map(each -> each.placement().asOfMs())
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder());
  }

  /** Whether consumers read a replica that was not compared, which may have the same fault. */
  static boolean hasUnseenLeader(List<PlacedFinding> findings) {
    return assessmentsOf(findings).stream().anyMatch(each -> each.unseen().includeLeader());
  }

  static boolean isLeaderKnown(PlacedFinding placed) {
    return placed.replica().filter(own -> own.broker().nodeId() != null).isPresent()
        && placed.assessment().placement().isKnown();
  }

  /** Whether it is happening now. */
  private Optional<String> leadership(boolean isFirst) {
    List<Assessment> assessments = assessments();
    if (assessments.isEmpty()) {
      return Optional.empty();
    }
    if (findings.stream().noneMatch(MissedRecords::isLeaderKnown)) {
      return isFirst
          ? Optional.of("The files do not show the leader; kafka-topics.sh --describe does.")
          : Optional.empty();
    }
    int led = count(PlacedFinding::isOnLeader);
    int preferred = count(placed -> !placed.isOnLeader() && placed.isOnPreferredLeader());
    String asOf = leadersAsOfMs().map(ms -> " (as of " + Times.readable(ms) + ")").orElse("");
    if (assessments.stream()
        .allMatch(each -> each.placement().isKnown() && each.placement().leader() < 0)) {
      boolean areAllDown =
          assessments.stream()
              .allMatch(each ->
                  each.replicas().stream()
                      .allMatch(replica ->
                          each.placement().presenceOf(replica.broker())
                              == BrokerCopy.Presence.DOWN));
      return Optional.of(
          (areAllDown
                  ? "All brokers are stopped."
                  : partitions.size() == 1
                      ? "The partition has no leader."
                      : "These partitions have no leader.")
              + (preferred == 0
                  ? ""
                  : " "
                      + broker
                      + " is the preferred leader"
                      + (partitions.size() == 1 ? "." : " of " + preferred + " of them.")));
    }
    String present =
        partitions.size() == 1
            ? led == 1 ? " is the leader" : " is not the leader"
            : " leads "
                + (led == 0 ? "none" : led == partitions.size() ? "all" : led)
                + " of these partitions";
    return Optional.of(
        broker
            + present
            + asOf
            + (preferred == 0
                ? "."
                : partitions.size() == 1
                    ? ", but as the preferred leader it can take over at any time."
                    : ". As the preferred leader it can take over "
                        + preferred
                        + (led == 0 ? " of them" : " more")
                        + " at any time."));
  }

  private int count(Predicate<PlacedFinding> which) {
    return PlacedFinding.partitions(findings.stream().filter(which).toList()).size();
  }

  /** By symptom, the gravest first. */
  private static Map<Symptom, List<PlacedFinding>> symptoms(List<PlacedFinding> some) {
    Map<Symptom, List<PlacedFinding>> bySymptom = new EnumMap<>(Symptom.class);
    for (PlacedFinding placed : some) {
      bySymptom.computeIfAbsent(Symptom.of(placed), any -> new ArrayList<>()).add(placed);
    }
    bySymptom.remove(Symptom.NONE_SEEN);
    return bySymptom;
  }

  /** A line for each symptom in the partitions that the broker is the leader of. */
  private void symptomsNow(List<String> points) {
    symptoms(findings.stream().filter(PlacedFinding::isOnLeader).toList())
        .forEach((symptom, alike) ->
            points.add(
                alike.stream().map(Present::of).max(Comparator.naturalOrder()).orElseThrow().words()
                    + (partitions.size() == 1
                        ? ""
                        : " in " + Phrases.partitions(PlacedFinding.partitions(alike)))
                    + ": "
                    + symptom.words()
                    + place(symptom, alike)
                    + "."));
  }

  /** One line for all other partitions. */
  private Optional<String> symptomsLater() {
    List<PlacedFinding> others = findings.stream().filter(placed -> !placed.isOnLeader()).toList();
    List<String> clauses = new ArrayList<>();
    symptoms(others)
        .forEach((symptom, alike) ->
            clauses.add(
                (isLeaderKnown(others.get(0)) ? symptom.future() : symptom.words())
                    + place(symptom, alike)));
    if (clauses.isEmpty()) {
      return partitions.size() == 1 || others.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "No effect on consumers was found in "
                  + Phrases.partitions(PlacedFinding.partitions(others))
                  + ".");
    }
    String names = Phrases.partitions(PlacedFinding.partitions(others));
    String effects = Words.and(clauses.subList(0, Math.min(clauses.size(), SYMPTOMS_SHOWN))) + ".";
    if (!isLeaderKnown(others.get(0))) {
      return Optional.of(
          (partitions.size() == 1 ? "" : "Affected: " + names + ". ")
              + "If "
              + broker
              + " is the leader, "
              + effects);
    }
    if (others.stream().anyMatch(placed -> placed.isReadAsFollower() != FollowerReads.Answer.NO)) {
      return Optional.of(
          (partitions.size() == 1 ? "If " : "In " + names + ", if ")
              + broker
              + " is read as a follower or becomes the leader, "
              + effects);
    }
    return Optional.of(
        (partitions.size() == 1
                ? "If "
                : hasUnseenLeader(others)
                    ? "In " + names + ", if "
                    : "Not happening now in " + names + ", but if ")
            + broker
            + " becomes the leader, "
            + effects);
  }

  private String place(Symptom symptom, List<PlacedFinding> alike) {
    return symptom == Symptom.STUCK && partitions.size() == 1
        ? " at offset " + Symptom.stuckAt(alike.get(0).finding()).orElseThrow()
        : "";
  }
}
