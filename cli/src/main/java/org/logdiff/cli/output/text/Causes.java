package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.assess.Consequence;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.compare.evidence.LeaderlessTimes;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** The findings of a run, by cause and the most urgent first. */
public final class Causes {
  /** Errors, and what leaves the verdict open. Any more are named by their ids. */
  private static final int MOST_GRAVE = 6;

  private static final int MOST_WARNINGS = 3;

  private static final List<Map.Entry<Assumption, String>> ASSUMPTIONS_OF_CORRECT =
      List.of(
          Map.entry(
              Assumption.NO_OUTAGE_OF_OTHERS, "a broker had no outage if its files show none"),
          Map.entry(Assumption.NO_MARKER_LOST_ON_ALL, "no election lost a marker"),
          Map.entry(Assumption.CLOCKS_AGREE, ClockSkew.ASSUMED),
          Map.entry(Assumption.CRASH_LOSES_LITTLE, LeaderlessTimes.CRASH_LOSES_LITTLE),
          Map.entry(
              Assumption.STATED_RETENTION,
              "delete.retention.ms was never lower than --config says"));

  private final List<PlacedFinding> findings;
  private final List<CauseParagraph> causes = new ArrayList<>();

  private final Optional<IncidentAccount> account;
  private final Room room;

  public Causes(List<PlacedFinding> findings) {
    this(findings, false);
  }

  /** The causes of a whole comparison, which may share one {@link IncidentAccount}. */
  public static Causes ofComparison(List<PlacedFinding> findings) {
    return new Causes(findings, true);
  }

  /** The same causes of a comparison, told in more or fewer words. */
  public Causes in(Room other) {
    return other == room ? this : new Causes(this, other);
  }

  public Room room() {
    return room;
  }

  /** An error that a torn copy would explain is a warning, and is not counted with the errors. */
  private record Heading(FindingKind kind, Severity severity) {
    static Heading of(PlacedFinding placed) {
      return new Heading(placed.finding().kind(), placed.finding().severity());
    }
  }

  private Causes(Causes ample, Room room) {
    this.room = room;
    findings = ample.findings;
    causes.addAll(ample.causes);
    account = ample.account.or(() -> IncidentAccount.of(causes, room));
  }

  private Causes(List<PlacedFinding> findings, boolean mayHaveAccount) {
    room = Room.AMPLE;
    this.findings = findings;
    causes.addAll(MissedRecords.byBroker(findings));
    Map<Heading, List<PlacedFinding>> others = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      if (!placed.isLoss()) {
        others.computeIfAbsent(Heading.of(placed), any -> new ArrayList<>()).add(placed);
      }
    }
    Set<String> summaries = new HashSet<>();
    findings.forEach(placed -> summaries.add(placed.finding().summary()));
    FindingKind lostOnAll = FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
    Optional.ofNullable(others.remove(new Heading(lostOnAll, lostOnAll.severity())))
        .map(MarkersLostOnAll::new)
        .ifPresent(causes::add);
    others.values().forEach(alike -> causes.add(new FindingsOfKind(alike, summaries)));
    causes.sort(Comparator.comparingInt(CauseParagraph::gravity));
    account = mayHaveAccount ? IncidentAccount.of(causes, room) : Optional.empty();
  }

  /** Whether there is more to say than infos do. */
  public boolean hasErrorsOrWarnings() {
    return !causes.isEmpty() && causes.get(0).urgency() != CauseParagraph.Urgency.INFO;
  }

  /**
   * Of the most urgent cause, of one that affects consumers now, and of any timeout. Each sentence
   * has a space before it.
   */
  public String consequence() {
    return Stream.concat(
                causes.stream().limit(1),
                causes.stream()
                    .filter(
                        cause -> cause.urgency() == CauseParagraph.Urgency.AFFECTS_CONSUMERS_NOW)
                    .limit(1))
            .distinct()
            .map(this::consequenceOf)
            .collect(Collectors.joining())
        + Timeouts.ofFindings(findings);
  }

  private String consequenceOf(CauseParagraph cause) {
    Map<String, Present> onAll =
        causes.stream()
            .filter(MarkersLostOnAll.class::isInstance)
            .map(MarkersLostOnAll.class::cast)
            .filter(any -> sumsUpPartitions())
            .findFirst()
            .map(MarkersLostOnAll::present)
            .orElse(Map.of());
    Optional<String> present =
        account
            .filter(any ->
                isInAccount(cause) || (cause instanceof MarkersLostOnAll && !onAll.isEmpty()))
            .flatMap(own -> own.present(onAll));
    if (present.isPresent()) {
      return " " + present.get();
    }
    return cause instanceof MissedRecords missed
        ? missed.consequenceAmong(findings).map(" "::concat).orElse("")
            + missed.otherBrokers(causes)
        : cause.consequence().map(" "::concat).orElse("");
  }

  boolean isInOnePartition() {
    return PlacedFinding.partitions(findings).size() == 1;
  }

  /**
   * The {@link CauseParagraph#gravity} of the gravest error or open question; empty if there is
   * none.
   */
  public OptionalInt gravity() {
    return causes.stream().filter(Causes::isGrave).mapToInt(CauseParagraph::gravity).findFirst();
  }

  public List<PlacedFinding> findings() {
    return findings;
  }

  /** The errors, and the findings that leave the verdict open; the most urgent first. */
  public List<PlacedFinding> graveFindings() {
    return causes.stream()
        .filter(Causes::isGrave)
        .flatMap(cause -> cause.findings().stream())
        .toList();
  }

  /** The number of findings that are errors. */
  public long errors() {
    return FurtherKeys.count(
        findings.stream().map(PlacedFinding::finding).toList(), Severity.ERROR);
  }

  /** The findings of each cause, the most urgent cause first. */
  public List<List<PlacedFinding>> findingsByCause() {
    return causes.stream().map(CauseParagraph::findings).toList();
  }

  /** The finding that is told first. */
  public Optional<PlacedFinding> gravest() {
    return causes.stream().findFirst().map(cause -> cause.findings().get(0));
  }

  /**
   * One for each cause, as far as a screen goes.
   *
   * @param namesPartitions false if the first line has named the only one
   * @param isConsequenceTold whether the first line has {@link #consequence}
   */
  public List<Paragraph> paragraphs(boolean namesPartitions, boolean isConsequenceTold) {
    List<Paragraph> paragraphs = new ArrayList<>();
    account.ifPresent(own -> paragraphs.add(own.paragraph(namesPartitions, room, false)));
    for (CauseParagraph cause : told()) {
      paragraphs.add(
          paragraphOf(cause, namesPartitions, isConsequenceTold && paragraphs.isEmpty()));
    }
    return paragraphs;
  }

  /** The findings about tombstones and markers that have a paragraph, the gravest first. */
  public List<PlacedFinding> losses() {
    return Stream.concat(causes.stream().filter(this::isInAccount), told().stream())
        .flatMap(cause -> cause.findings().stream())
        .filter(PlacedFinding::isLoss)
        .toList();
  }

  /** The findings about markers that all replicas lack, the gravest first. */
  public List<PlacedFinding> lostOnAll() {
    return told().stream()
        .filter(MarkersLostOnAll.class::isInstance)
        .flatMap(cause -> cause.findings().stream())
        .toList();
  }

  /** As {@link #paragraphs}, below rows that identify the {@link #losses}. */
  public List<Paragraph> paragraphsBelowRows(boolean namesPartitions, boolean isConsequenceTold) {
    List<Paragraph> paragraphs = new ArrayList<>();
    account.ifPresent(own -> paragraphs.add(own.paragraph(namesPartitions, room, true)));
    List<CauseParagraph> left = told();
    while (!left.isEmpty()) {
      CauseParagraph cause = left.remove(0);
      boolean isFirst = isConsequenceTold && paragraphs.isEmpty();
      if (cause instanceof MissedRecords missed) {
        List<MissedRecords> alike = new ArrayList<>(List.of(missed));
        for (CauseParagraph other : left) {
          if (other instanceof MissedRecords next && missed.isWrongLike(next)) {
            alike.add(next);
          }
        }
        left.removeAll(alike);
        paragraphs.add(MissedRecords.paragraphBelowRows(alike, namesPartitions, isFirst, room));
      } else if (cause instanceof MarkersLostOnAll lost) {
        paragraphs.add(lost.paragraphBelowRows(room));
      } else {
        paragraphs.add(paragraphOf(cause, namesPartitions, isFirst));
      }
    }
    return paragraphs;
  }

  private Paragraph paragraphOf(CauseParagraph cause, boolean namesPartitions, boolean isFirst) {
    return room.isTight()
        ? cause.shortParagraph(namesPartitions, isFirst)
        : cause.paragraph(namesPartitions, isFirst);
  }

  public Optional<IncidentAccount> account() {
    return account;
  }

  /** Whether the paragraphs begin with one account of several partitions. */
  public boolean sumsUpPartitions() {
    return account.filter(IncidentAccount::sumsUpPartitions).isPresent();
  }

  private boolean isInAccount(CauseParagraph cause) {
    return account.isPresent() && IncidentAccount.takes(cause);
  }

  /** The findings of one cause, and the cause in words. */
  public record Group(Paragraph paragraph, List<PlacedFinding> findings) {}

  /** All causes, the most urgent first. */
  public List<Group> groups() {
    return causes.stream()
        .map(cause -> new Group(cause.paragraph(!isInOnePartition(), false), cause.findings()))
        .toList();
  }

  public int paragraphCount() {
    return told().size() + (account.isPresent() ? 1 : 0);
  }

  private List<CauseParagraph> told() {
    List<CauseParagraph> told = new ArrayList<>();
    for (CauseParagraph cause : causes) {
      if (isInAccount(cause)) {
        continue;
      }
      if (isGrave(cause)
          ? told.size() < mostGrave()
          : cause.urgency() == CauseParagraph.Urgency.WARNING
              && account.isEmpty()
              && told.size() < MOST_WARNINGS
              && !(isGrave(causes.get(0)) && (isEffectOfError(cause) || room.isTight()))) {
        told.add(cause);
      }
    }
    return told;
  }

  private int mostGrave() {
    return room != Room.LEAST ? MOST_GRAVE : account.isPresent() ? 1 : 2;
  }

  /** Names the findings that have no paragraph; empty if all have one. */
  public Optional<String> rest() {
    List<CauseParagraph> told = told();
    List<CauseParagraph> unnamed = unnamedWarnings(told);
    List<PlacedFinding> rest =
        causes.stream()
            .filter(cause -> !told.contains(cause) && !isInAccount(cause))
            .filter(cause -> !room.isTight() || cause.urgency() != CauseParagraph.Urgency.INFO)
            .filter(cause -> !unnamed.contains(cause))
            .flatMap(cause -> cause.findings().stream())
            .toList();
    // The id alone would not tell that records can be lost.
    Map<Boolean, List<PlacedFinding>> byElection =
        rest.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> each.finding().kind() == FindingKind.LAST_KNOWN_LEADER_ELECTED));
    List<PlacedFinding> elections = byElection.get(true);
    if (paragraphCount() == 0 && !elections.isEmpty()) {
      return Optional.of(
          "In %s, %s.%s%s"
              .formatted(
                  elections.get(0).partition(),
                  elections.get(0).finding().summary(),
                  elections.size() == 1
                      ? ""
                      : " There was such an election in " + elections.size() + " partitions.",
                  byElection.get(false).isEmpty()
                      ? ""
                      : " Also found: " + counted(byElection.get(false)) + "."));
    }
    List<String> parts = new ArrayList<>(rest.isEmpty() ? List.of() : List.of(counted(rest)));
    if (!unnamed.isEmpty()) {
      parts.add(
          unnamed.stream().mapToLong(cause -> PlacedFinding.count(cause.findings())).sum()
              + (rest.isEmpty() ? " warnings" : " other warnings"));
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (paragraphCount() == 0 ? "Found: " : "Also found: ") + Words.and(parts) + ".");
  }

  /**
   * Beside errors, a tight screen has one number for many kinds of warning. An unclean election
   * keeps its name, because records may be lost.
   */
  private List<CauseParagraph> unnamedWarnings(List<CauseParagraph> told) {
    List<CauseParagraph> minor =
        causes.stream()
            .filter(cause ->
                cause.urgency() == CauseParagraph.Urgency.WARNING
                    && !told.contains(cause)
                    && !isInAccount(cause))
            .filter(
                cause -> cause.findings().get(0).finding().kind() != FindingKind.UNCLEAN_ELECTION)
            .toList();
    return room.isTight() && minor.size() >= MOST_WARNINGS && errors() > 0 ? minor : List.of();
  }

  private static boolean isGrave(CauseParagraph cause) {
    return cause.urgency().compareTo(CauseParagraph.Urgency.WARNING) < 0;
  }

  private static boolean isEffectOfError(CauseParagraph cause) {
    return cause.findings().get(0).finding().kind() == FindingKind.SPLIT_TRANSACTION;
  }

  private static String counted(List<PlacedFinding> findings) {
    Map<Heading, Integer> counts = new LinkedHashMap<>();
    findings.forEach(placed ->
        counts.merge(Heading.of(placed), FurtherKeys.count(placed.finding()), Integer::sum));
    return counts.entrySet().stream()
        .map(count -> {
          String severity = Phrases.name(count.getKey().severity());
          return count.getKey().kind().id()
              + " ("
              + Figures.count(count.getValue(), severity)
              + ")";
        })
        .collect(Collectors.joining(", "));
  }

  /** Of the errors and what leaves the verdict open, in a sentence; empty if there are none. */
  public Optional<String> certainty() {
    if (doubt().isEmpty() && isCorrectBySilence()) {
      return Optional.of(
          "no file shows why some keys differ, so a lost file or a faulty cleaner can be the cause instead");
    }
    return doubt()
        .or(() ->
            leastConfidence()
                .map(least ->
                    switch (least) {
                      case OBSERVED -> "certain; the files show it directly";
                      case DERIVED -> "certain; it follows from the files by Kafka's rules";
                      case INFERRED -> assumptions();
                    }));
  }

  /** Whether the plan asks about keys although the diagnosis calls a replica correct. */
  private boolean isCorrectBySilence() {
    return findings.stream()
        .map(PlacedFinding::assessment)
        .filter(Objects::nonNull)
        .distinct()
        .anyMatch(each -> each.restsOnSilence(each.correct()));
  }

  /** The {@link #certainty}, unless it would only repeat the doubt that the account states. */
  Optional<String> certaintyBesideAccount() {
    boolean isOnlyKindOpen =
        sumsUpPartitions()
            && told().isEmpty()
            && findings.stream().noneMatch(each -> each.assessment().restsOnStatement())
            && findings.stream().anyMatch(each -> MissedKinds.choice(each.finding()).isPresent());
    return account.filter(own -> !own.isProven() || isOnlyKindOpen).isPresent()
            && partitionsWithoutCause().isEmpty()
        ? joined(Stream.of(assumptionsOfCorrect(), assumedCrash(), assumedCopy(), rivalSegment()))
        : certainty();
  }

  /** A finding that is certain by itself stays so beside an inferred one. */
  private String assumptions() {
    List<PlacedFinding> grave =
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .toList();
    List<PlacedFinding> inferred =
        grave.stream()
            .filter(placed -> placed.finding().confidence() == Confidence.INFERRED)
            .toList();
    Set<String> others =
        inferred.stream()
            .flatMap(placed -> CommonAssumptions.behind(placed.finding()))
            .collect(Collectors.toCollection(LinkedHashSet::new));
    int all = others.size();
    others.removeAll(
        List.of(
            CommonAssumptions.CLEANERS_KEEP_TOMBSTONES,
            CommonAssumptions.CLEANERS_KEEP_MARKERS,
            CommonAssumptions.INDEXES_WERE_INTACT,
            CommonAssumptions.DISKS_KEEP_SEGMENTS));
    if (all == 0) {
      return "inferred from the files; --verbose has the reasoning";
    }
    if (others.isEmpty()) {
      return "certain, unless Kafka's cleaner is faulty or a disk has lost files";
    }
    List<String> where = PlacedFinding.partitions(inferred);
    boolean isEverywhere =
        where.isEmpty() || where.size() == PlacedFinding.partitions(grave).size();
    return (isEverywhere ? "certain if " : answerFor(where) + " assumes that ")
        + others.iterator().next()
        + (all == 1
            ? ""
            : " (--verbose has " + Figures.count(all - 1, "more assumption)", "more assumptions)"));
  }

  /** Whether the answer rests on no assumption, and no other cause fits. */
  boolean isCertain() {
    return doubt().isEmpty() && leastConfidence().filter(Confidence.INFERRED::equals).isEmpty();
  }

  private Optional<Confidence> leastConfidence() {
    return causes.stream()
        .filter(Causes::isGrave)
        .flatMap(cause -> cause.findings().stream())
        .map(placed -> placed.finding().confidence())
        .max(Comparator.naturalOrder());
  }

  /** The {@link #certainty}, if the files fit more than one cause or "correct" is not proven. */
  private Optional<String> doubt() {
    return joined(
        Stream.of(
            openCause(), assumptionsOfCorrect(), assumedCrash(), assumedCopy(), rivalSegment()));
  }

  private static Optional<String> joined(Stream<Optional<String>> clauses) {
    return clauses.flatMap(Optional::stream).reduce((first, second) -> first + "; " + second);
  }

  private Optional<String> assumedCopy() {
    List<PlacedFinding> grave =
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .toList();
    List<PlacedFinding> doubted =
        grave.stream().filter(placed -> placed.finding().mayBeOfIncompleteCopy()).toList();
    List<String> partitions = PlacedFinding.partitions(doubted);
    boolean areAll =
        partitions.isEmpty() || partitions.containsAll(PlacedFinding.partitions(grave));
    return doubted.stream()
        .findAny()
        .map(any ->
            (areAll ? "" : "in " + Phrases.partitionsInShort(partitions) + ", ")
                + "the copy alone does not prove a fault on the broker");
  }

  /** The repair is the same under both causes, but a lost segment points to the broker's disk. */
  private Optional<String> rivalSegment() {
    return causes.stream()
        .filter(Causes::isGrave)
        .flatMap(cause -> cause.findings().stream())
        .filter(placed -> MissedKinds.isMissedOrLostWithSegment(placed.finding()))
        .findAny()
        .map(any -> "a lost segment on the same broker fits the files too");
  }

  private Optional<String> assumedCrash() {
    return causes.stream()
        .filter(Causes::isGrave)
        .flatMap(cause -> cause.findings().stream())
        .filter(placed ->
            KindTable.of(placed.finding()).consequence() == Consequence.CRASH_OR_RUNNING_COPY)
        .findAny()
        .map(any -> "a short log is a fault only if its broker was down during the copy");
  }

  /** Assumptions about the same partitions share a clause. */
  private Optional<String> assumptionsOfCorrect() {
    Map<List<String>, String> byPartitions = new LinkedHashMap<>();
    for (Map.Entry<Assumption, String> assumption : ASSUMPTIONS_OF_CORRECT) {
      byPartitions.merge(
          partitionsAssuming(assumption.getKey()),
          assumption.getValue(),
          (first, second) -> first + ", and that " + second);
    }
    return byPartitions.entrySet().stream()
        .filter(each -> !each.getKey().isEmpty())
        .map(each -> answerFor(each.getKey()) + " assumes that " + each.getValue())
        .reduce((first, second) -> first + "; " + second);
  }

  /** Those in which replicas are called correct under the assumption. */
  private List<String> partitionsAssuming(Assumption assumption) {
    return PlacedFinding.partitions(
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .filter(placed -> placed.finding().detail().assumes(assumption))
            .filter(
                placed -> placed.assessment() != null && !placed.assessment().correct().isEmpty())
            .toList());
  }

  private String answerFor(List<String> partitions) {
    if (isInOnePartition()) {
      return "the answer";
    }
    return "the answer for "
        + (room == Room.AMPLE || partitions.size() == 1
            ? Phrases.partitions(partitions)
            : partitions.size() + " partitions");
  }

  private Optional<String> openCause() {
    List<Finding> grave =
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .map(PlacedFinding::finding)
            .toList();
    if (grave.isEmpty()) {
      return Optional.empty();
    }
    List<String> withoutCause = partitionsWithoutCause();
    if (!withoutCause.isEmpty()) {
      return Optional.of(
          "no known cause fits both the files and the history of the ISR"
              + (isInOnePartition() ? "" : " in " + Phrases.partitions(withoutCause)));
    }
    List<PlacedFinding> open =
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .filter(placed ->
                placed.isOnlyProbable()
                    || (placed.finding().replica() == null
                        && placed.finding().readings().size() > 1))
            .toList();
    List<String> where = PlacedFinding.partitions(open);
    Optional<String> choice =
        grave.stream().map(MissedKinds.choiceAmong(grave)).flatMap(Optional::stream).findFirst();
    List<String> stated =
        PlacedFinding.partitions(
            causes.stream()
                .filter(Causes::isGrave)
                .flatMap(cause -> cause.findings().stream())
                .filter(
                    placed -> placed.assessment() != null && placed.assessment().restsOnStatement())
                .toList());
    if (open.isEmpty() && !stated.isEmpty()) {
      return Optional.of(
          "only as sure as your statement; the files alone fit more than one cause"
              + (isInOnePartition() ? "" : " in " + Phrases.partitions(stated)));
    }
    if (open.isEmpty() && choice.isPresent()) {
      return Optional.of(
          "the files show which broker is wrong, but "
              + (grave.size() > 1 ? "a missing record" : "the missing record")
              + " may be a "
              + choice.get());
    }
    if (open.isEmpty() && grave.stream().anyMatch(MissedKinds::isMissedOrReopened)) {
      return Optional.of(
          "the files show which replica is wrong, but not "
              + (grave.size() > 1 ? "in every case " : "")
              + "why");
    }
    boolean lacksCorrectReplica =
        causes.stream()
            .filter(Causes::isGrave)
            .flatMap(cause -> cause.findings().stream())
            .anyMatch(PlacedFinding::isAskedAbout);
    if (open.isEmpty() && lacksCorrectReplica) {
      return Optional.of("the files show which broker is wrong, but not that another is correct");
    }
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the files fit more than one cause"
                + (where.isEmpty() || isInOnePartition()
                    ? ""
                    : " in " + Phrases.partitions(where)));
  }

  private List<String> partitionsWithoutCause() {
    return PlacedFinding.partitions(
        causes.stream()
            .flatMap(cause -> cause.findings().stream())
            .filter(placed -> placed.finding().detail().blame() == Blame.NO_CAUSE_FITS)
            .toList());
  }

  /** Of the errors, or else of the warnings; the most urgent first. */
  public List<String> ids() {
    return causes.stream()
        .filter(cause ->
            isGrave(cause)
                || (!isGrave(causes.get(0)) && cause.urgency() == CauseParagraph.Urgency.WARNING))
        .flatMap(cause -> cause.findings().stream())
        .map(placed -> placed.finding().kind().id())
        .distinct()
        .toList();
  }

  /** Those that {@code --known} takes for all errors and warnings. */
  public List<String> fingerprints() {
    Map<String, List<Finding>> byPartition = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      if (placed.finding().severity() != Severity.INFO) {
        byPartition
            .computeIfAbsent(placed.partition(), any -> new ArrayList<>())
            .add(placed.finding());
      }
    }
    return byPartition.values().stream()
        .flatMap(own -> FindingGroup.of(own).stream())
        .flatMap(group ->
            group.isMany()
                ? Stream.of(Aliases.lasting(group))
                : group.findings().stream().map(Finding::fingerprint))
        .distinct()
        .toList();
  }
}
