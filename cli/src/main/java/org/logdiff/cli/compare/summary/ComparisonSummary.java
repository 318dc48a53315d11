package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.ImpactRuns;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.FollowerLines;
import org.logdiff.cli.output.text.IncidentAccount;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.QuorumLines;
import org.logdiff.cli.output.text.Room;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.Summary.Paragraph;
import org.logdiff.cli.output.text.Symptom;
import org.logdiff.live.state.StateSummary;

/** A comparison in sentences: its first screen, and a summary of each partition. */
public final class ComparisonSummary {
  private static final int MOST_IMPACTS = 3;
  private static final int MOST_EFFECTS = 4;
  private static final int MOST_EFFECTS_BY_TOPIC = 20;

  private static final String OTHER_PARTITIONS =
      "A start concerns the whole broker, so the plan also covers faults of other partitions."
          + " The verdict and its certainty do not apply to those.";

  private final ComparisonReport report;
  private final List<PartitionReport> partitions;
  private final List<PartitionSummary> summaries;
  private final List<PartitionSummary> gravestFirst;
  private final List<PartitionReport> unwell;
  private final Causes causes;
  private final ElectionLines elections;
  private final boolean isFetched;

  /** Whether the simulated start of a broker has added steps for partitions outside the verdict. */
  private final boolean plansForOthers;

  /** Whether the first line leaves it open which partition a sentence is about. */
  private final boolean namesPartitions;

  public ComparisonSummary(Result<ComparisonReport> result) {
    report = result.report();
    partitions = report.partitions();
    elections = new ElectionLines(report);
    isFetched =
        partitions.stream()
            .anyMatch(each -> result.partition(each.partition()).assessment().isFetched());
    Set<String> compared =
        partitions.stream().map(PartitionReport::partition).collect(Collectors.toSet());
    plansForOthers =
        !result.ofStarts().isEmpty()
            && result.plan().assessments().stream()
                .anyMatch(each -> !each.isLogDir() && !compared.contains(each.partition()));
    summaries =
        partitions.stream()
            .map(each -> new PartitionSummary(each, result.partition(each.partition())))
            .toList();
    gravestFirst =
        summaries.stream()
            .filter(each -> !each.isHealthy())
            .sorted(PartitionSummary.GRAVEST_FIRST)
            .toList();
    unwell = gravestFirst.stream().map(PartitionSummary::report).toList();
    causes =
        Causes.ofComparison(
            gravestFirst.stream().flatMap(each -> each.placedFindings().stream()).toList());
    namesPartitions =
        (partitions.size() != 1 || StateSummary.widens(report))
            && (unwell.size() != 1
                || unwell.get(0).verdict() != report.verdict()
                || report.verdict() == Verdict.CONSISTENT);
  }

  private ComparisonSummary(ComparisonSummary ample, Room room) {
    report = ample.report;
    partitions = ample.partitions;
    summaries = ample.summaries;
    gravestFirst = ample.gravestFirst;
    unwell = ample.unwell;
    elections = ample.elections;
    isFetched = ample.isFetched;
    plansForOthers = ample.plansForOthers;
    namesPartitions = ample.namesPartitions;
    causes = ample.causes.in(room);
  }

  /** The same with a first screen of more or fewer words. */
  public ComparisonSummary in(Room room) {
    return new ComparisonSummary(this, room);
  }

  /** All partitions, in the order of the report. */
  public List<PartitionSummary> partitions() {
    return summaries;
  }

  /** The partitions that have findings or an open verdict, the gravest first. */
  public List<PartitionSummary> gravestFirst() {
    return gravestFirst;
  }

  /** A line for each partition that has an error or an open verdict. */
  public PartitionTable table() {
    return PartitionTable.of(gravestFirst);
  }

  /** Every finding and every lost marker, in the order in which all views number them from 1. */
  public Stream<PlacedFinding> numbered() {
    return causes.findingsByCause().stream()
        .flatMap(cause -> PlacedFinding.withEachMarker(cause).stream());
  }

  /** The findings of all partitions. */
  public Causes causes() {
    return causes;
  }

  /** The other partitions, in the order of the report. */
  public List<PartitionSummary> healthy() {
    return summaries.stream().filter(PartitionSummary::isHealthy).toList();
  }

  /**
   * The rows that stand between the verdict and the paragraphs of {@link #screen}; none for many
   * partitions.
   */
  public LossRows rows(KeyLine keys) {
    return causes.sumsUpPartitions() ? LossRows.of(List.of(), false, keys) : gravestRows(keys);
  }

  /**
   * The same for any number of partitions.
   *
   * @param keys null for rows that only count the keys
   */
  public LossRows gravestRows(KeyLine keys) {
    return LossRows.of(
        Stream.concat(causes.lostOnAll().stream(), causes.losses().stream()).toList(),
        namesPartitions || unwell.size() > 1,
        keys);
  }

  /**
   * The first screen, with what the files show of the past.
   *
   * @param keys for names that were read from keys; null for a screen that stands without {@link
   *     #rows}, and has no such names
   */
  public Summary screen(KeyLine keys) {
    return keys == null
        ? screen(
            causes.paragraphs(namesPartitions, failingCoordinator().isEmpty()),
            Optional.empty(),
            TextLength.PLAN,
            null)
        : screen(keys, TextLength.PLAN);
  }

  /** The same below the {@link #rows}. A summary leaves the past to {@code --plan}. */
  public Summary screen(KeyLine keys, TextLength detail) {
    boolean isConsequenceTold = failingCoordinator().isEmpty();
    return screen(
        causes.sumsUpPartitions()
            ? causes.paragraphs(namesPartitions, isConsequenceTold)
            : causes.paragraphsBelowRows(namesPartitions, isConsequenceTold),
        impacts(keys, mostImpacts(detail), detail == TextLength.VERBOSE),
        detail,
        keys);
  }

  /** What consumers get in each topic, and which groups that concerns. */
  public List<ConsumerEffect> effects() {
    return ConsumerEffect.of(causes.losses(), unwell, true);
  }

  public IncidentHistory history() {
    return new IncidentHistory(causes.losses(), unwell);
  }

  /** A screen has each symptom once: where it holds now, or else where an election brings it. */
  private List<ConsumerEffect> effects(TextLength detail) {
    if (!causes.sumsUpPartitions()) {
      return List.of(); // the rows have them
    }
    if (detail == TextLength.VERBOSE) {
      return effects().stream().limit(MOST_EFFECTS_BY_TOPIC).toList();
    }
    Set<Symptom> told = EnumSet.noneOf(Symptom.class);
    return ConsumerEffect.of(causes.losses(), unwell, false).stream()
        .filter(each -> told.add(each.symptom()))
        .filter(each -> !causes.room().isTight() || each.isToldNowhereElse())
        .limit(causes.room() == Room.LEAST ? MOST_EFFECTS / 2 : MOST_EFFECTS)
        .toList();
  }

  /**
   * Each cause takes the room of one impact. An account leaves room only if one has come true. A
   * coordinator that cannot load its partition is always named.
   */
  private int mostImpacts(TextLength detail) {
    List<Impact> all =
        unwell.stream()
            .flatMap(each -> ImpactRuns.examples(each.background().impacts()).stream())
            .toList();
    boolean stopsCoordinator =
        all.stream().anyMatch(each -> each.kind() == Impact.Kind.COORDINATOR_CANNOT_LOAD);
    if (causes.room().isTight()) {
      return stopsCoordinator && failingCoordinator().isEmpty() ? 1 : 0;
    }
    if (detail == TextLength.SUMMARY && causes.sumsUpPartitions()) {
      return stopsCoordinator
              || all.stream().anyMatch(each -> each.leadership() == Impact.Leadership.HAS_LED)
          ? 1
          : 0;
    }
    return namesPartitions && causes.room() == Room.AMPLE
        ? Math.max(1, MOST_IMPACTS - causes.paragraphCount())
        : 1;
  }

  private Summary screen(
      List<Paragraph> ofCauses, Optional<Paragraph> impacts, TextLength detail, KeyLine keys) {
    boolean hasPast = detail != TextLength.SUMMARY;
    List<ConsumerEffect> effects = effects(detail);
    List<Paragraph> paragraphs = new ArrayList<>();
    if (!effects.isEmpty()) {
      List<String> points = effects.stream().map(each -> each.inWords(keys)).toList();
      paragraphs.add(
          causes.room() != Room.LEAST && points.size() > 1
              ? new Paragraph(Style.PLAIN, "", points)
              : new Paragraph(String.join(" ", points)));
    }
    paragraphs.addAll(ofCauses);
    Set<GroupStanding> told = Collections.newSetFromMap(new IdentityHashMap<>());
    effects.forEach(each -> told.addAll(each.readers()));
    FollowerLines.advice(causes.findings()).map(Paragraph::new).ifPresent(paragraphs::add);
    ReaderLines.inShort(unwell, causes.room(), told).map(Paragraph::new).ifPresent(paragraphs::add);
    impacts.ifPresent(paragraphs::add);
    // A file that shows the reason of a loss can spare the question about the keys.
    boolean mayAvoidQuestion =
        causes.losses().stream().anyMatch(loss -> loss.assessment().silence().exists());
    Stream.of(
            elections.offlinePartitions(causes.room()),
            quorum().filter(any -> !causes.room().isTight()),
            brokerLogs(),
            premises(),
            causes.account().filter(any -> hasPast).flatMap(IncidentAccount::times),
            MoreEvidence.ofRunningCluster(causes.findings()),
            MoreEvidence.about(
                hasPast
                        || (causes.account().isEmpty()
                            && (mayAvoidQuestion || !causes.room().isTight()))
                    ? causes.losses()
                    : List.of(),
                hasPast),
            Optional.of(OTHER_PARTITIONS).filter(any -> plansForOthers && !causes.room().isTight()),
            restOfBrokers(),
            unseenBeginnings(),
            known(),
            lagging())
        .flatMap(Optional::stream)
        .map(Paragraph::new)
        .forEach(paragraphs::add);
    NotExaminedLines gaps =
        new NotExaminedLines()
            .add(
                report.notExamined().stream()
                    .filter(note ->
                        !ElectionLines.tells(note) && !note.has(NotExamined.Cause.REST_OF_BROKER))
                    .toList());
    partitions.forEach(
        each -> gaps.add(partitions.size() > 1 ? each.partition() : null, gaps(each)));
    return new Summary(
        Phrases.style(report.verdict()),
        verdict() + elections.headline(),
        coverage(),
        paragraphs,
        causes,
        report.failures(),
        gaps);
  }

  /** The verdict has named the missing replicas. Beside an error, that says enough. */
  private List<NotExamined> gaps(PartitionReport partition) {
    List<NotExamined> gaps = new ArrayList<>();
    for (NotExamined gap : partition.notExamined()) {
      if (!gap.has(NotExamined.Cause.MISSING_REPLICAS)) {
        gaps.add(gap);
      } else if (gap.leavesVerdictOpen() || causes.errors() == 0) {
        gaps.add(new NotExamined(null, "", gap.why(), gap.leavesVerdictOpen()));
      }
    }
    return gaps;
  }

  private List<String> coverage() {
    List<String> sentences = new ArrayList<>(CoverageLines.caveats(report.verdict(), partitions));
    List<String> tiered =
        partitions.stream()
            .filter(each -> each.background().coverage().isTiered())
            .map(PartitionReport::partition)
            .toList();
    if (!tiered.isEmpty() && partitions.size() > 1 && report.verdict() == Verdict.CONSISTENT) {
      sentences.add(
          "Tiered storage: only local segments were read, in " + oneOrCount(tiered) + ".");
    }
    return sentences;
  }

  private String verdict() {
    Verdict verdict = report.verdict();
    String word = CoverageLines.verdict(verdict, partitions);
    if (verdict == Verdict.INCONSISTENT) {
      word = word.toUpperCase(Locale.ROOT);
    }
    String missing = NotCompared.in(report).after(verdict);
    if (verdict == Verdict.INCONSISTENT
        && partitions.stream().noneMatch(each -> each.verdict() == verdict)) {
      word += " by the findings of earlier runs";
    }
    if (partitions.isEmpty()) {
      return "Verdict: " + word + missing + ". No partition was compared.";
    }
    String tally =
        Phrases.tally(unwell.stream().flatMap(each -> each.findings().stream()).toList());
    String remarks = verdict == Verdict.CONSISTENT && !tally.isEmpty() ? ", with " + tally : "";
    String consequence =
        failingCoordinator().orElse(causes.consequence())
            + PastHarm.of(gravestFirst, namesPartitions);
    List<PartitionReport> withErrors = partitions.stream().filter(CoverageLines::hasError).toList();
    int failing = withErrors.size();
    if (partitions.size() == 1 && !StateSummary.widens(report)) {
      PartitionReport only = partitions.get(0);
      return only.partition()
          + ": "
          + word
          + remarks
          + missing
          + "."
          + (unwell.isEmpty() && verdict == Verdict.CONSISTENT
              ? " " + Words.capital(summaries.get(0).extent()) + "."
              : consequence);
    }
    long open = partitions.stream().filter(each -> each.verdict() == Verdict.UNDETERMINED).count();
    if (verdict == Verdict.UNDETERMINED && failing > 0) {
      return "Verdict: ERROR in "
          + (failing == 1
              ? withErrors.get(0).partition() + " (1 of " + partitions.size() + " partitions)"
              : failing + " of " + partitions.size() + " partitions")
          + (open > failing ? ", undetermined in " + (open - failing) : "")
          + missing
          + "."
          + consequence;
    }
    long damaged =
        withErrors.stream().filter(each -> each.verdict() == Verdict.UNDETERMINED).count();
    long affected = partitions.stream().filter(each -> each.verdict() == verdict).count();
    return "Verdict: "
        + word
        + (verdict == Verdict.CONSISTENT || affected == 0
            ? remarks
                + missing
                + ". "
                + Figures.count(partitions.size(), "partition")
                + " compared."
            : (namesPartitions
                    ? " in " + affected + " of " + partitions.size() + " partitions"
                    : " in "
                        + unwell.get(0).partition()
                        + " (1 of "
                        + partitions.size()
                        + " partitions)")
                + (damaged > 0 ? ", ERROR in " + damaged : "")
                + (verdict == Verdict.INCONSISTENT && open > damaged
                    ? ", undetermined in " + (open - damaged)
                    : "")
                + missing
                + ".")
        + consequence;
  }

  private Optional<String> failingCoordinator() {
    return gravestFirst.stream()
        .flatMap(each -> each.failingCoordinator().stream())
        .findFirst()
        .map(" "::concat);
  }

  /** The gravest of each kind, those that hold now first. */
  private Optional<Paragraph> impacts(KeyLine keys, int most, boolean isAboveProof) {
    List<Map.Entry<String, Impact>> all =
        unwell.stream()
            .flatMap(each ->
                ImpactRuns.examples(each.background().impacts()).stream()
                    .map(one -> Map.entry(each.partition(), one)))
            .sorted(
                Map.Entry.comparingByValue(
                    Comparator.comparing(
                            (Impact one) -> one.kind() != Impact.Kind.COORDINATOR_CANNOT_LOAD)
                        .thenComparing(one -> !one.isLeader())
                        .thenComparing(Impact::kind)))
            .toList();
    Set<Impact.Kind> told = EnumSet.noneOf(Impact.Kind.class);
    List<String> points = new ArrayList<>();
    boolean hidesNames = false;
    for (Map.Entry<String, Impact> each : all) {
      Impact impact = each.getValue();
      if (most > 0
          && causes.room() != Room.AMPLE
          && impact.kind() == Impact.Kind.COORDINATOR_CANNOT_LOAD) {
        return Optional.of(
            new Paragraph(
                "The group coordinator cannot load "
                    + each.getKey()
                    + " on "
                    + impact.replica()
                    + "."));
      }
      if (points.size() < most && told.add(impact.kind())) {
        points.add(
            where(each.getKey(), impact) + ": " + Times.readableIn(keys.of(impact.statement())));
        hidesNames |= keys.hidesNames(impact.statement());
      }
    }
    List<String> hints = new ArrayList<>();
    long count = unwell.stream().mapToLong(each -> each.background().impacts().size()).sum();
    if (count > points.size()) {
      hints.add(
          Figures.count(count - points.size(), "more effect")
              + (isAboveProof ? " below" : " with --verbose"));
    }
    if (hidesNames) {
      hints.add("names with --show-keys");
    }
    String hint =
        hints.isEmpty() || causes.room() != Room.AMPLE ? "" : " (" + String.join("; ", hints) + ")";
    return switch (points.size()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(new Paragraph(points.get(0) + hint));
      default ->
          Optional.of(new Paragraph(Style.PLAIN, "Effect on applications" + hint + ":", points));
    };
  }

  private String where(String partition, Impact impact) {
    boolean isProven =
        summaries.stream()
            .anyMatch(
                each -> each.name().equals(partition) && each.wrong().contains(impact.replica()));
    if (!isProven) {
      return "If "
          + impact.replica()
          + " is wrong"
          + (impact.isLeader() ? "" : " and leads")
          + (namesPartitions ? (impact.isLeader() ? " in " : " ") + partition : "");
    }
    if (impact.isLeader()) {
      return namesPartitions
          ? "In " + partition + " on " + impact.replica()
          : "On " + impact.replica() + ", the leader";
    }
    return "If " + impact.replica() + (namesPartitions ? " leads " + partition : " is the leader");
  }

  /** Where the metadata log was asked for by itself, or something is wrong with it. */
  private Optional<String> quorum() {
    return (partitions.size() == 1 ? partitions : unwell)
        .stream()
            .flatMap(each -> QuorumLines.inSentences(each.background().quorum()).stream())
            .findFirst();
  }

  /** What the text logs cover of one partition: an undecided one, if there is any. */
  private Optional<String> brokerLogs() {
    return unwell.stream()
        .filter(each -> each.background().premises().brokerLogs() != null)
        .min(Comparator.comparing(each -> each.background().premises().question() == null))
        .map(each ->
            (partitions.size() > 1 ? "For " + each.partition() + ", the" : "The")
                + " brokers' logs "
                + each.background().premises().brokerLogs()
                + ".");
  }

  /** What the operator has stated, where it made a difference or was contradicted. */
  private Optional<String> premises() {
    List<Premises> all = partitions.stream().map(each -> each.background().premises()).toList();
    return Stream.concat(
            all.stream().filter(each -> !each.contradictions().isEmpty()).limit(1),
            all.stream()
                .filter(each -> each.contradictions().isEmpty() && !each.stated().isEmpty())
                .max(Comparator.comparingInt(each -> each.stated().size()))
                .stream())
        .map(Premises::inWords)
        .map(Times::readableIn)
        .reduce((one, other) -> one + " " + other);
  }

  private Optional<String> restOfBrokers() {
    List<String> brokers =
        report.notExamined().stream()
            .filter(note -> note.has(NotExamined.Cause.REST_OF_BROKER))
            .map(NotExamined::replica)
            .distinct()
            .toList();
    return brokers.isEmpty() || causes.errors() == 0
        ? Optional.empty()
        : Optional.of(
            "Other partitions of %s were not compared, and the same %s may have affected them."
                .formatted(Words.and(brokers), brokers.size() == 1 ? "outage" : "outages"));
  }

  /** Other notes that leave the verdict alone stay off a green screen. */
  private Optional<String> unseenBeginnings() {
    List<String> names =
        partitions.stream()
            .filter(each ->
                each.notExamined().stream()
                    .anyMatch(note -> note.has(NotExamined.Cause.UNSEEN_BEGINNING)))
            .map(PartitionReport::partition)
            .toList();
    return names.isEmpty() || report.verdict() != Verdict.CONSISTENT
        ? Optional.empty()
        : Optional.of(
            "No replica of %s starts at offset 0, although compaction never moves the log start. Unless the topic once had retention, keys were lost; compare the log dirs to tell."
                .formatted(Phrases.partitions(names)));
  }

  private Optional<String> known() {
    long known = partitions.stream().mapToLong(PartitionReport::findingsKnown).sum();
    long unlisted = partitions.stream().mapToLong(PartitionReport::findingsNotListed).sum();
    return PartitionSummary.findingsLeftOut(known, unlisted).stream()
        .reduce((one, other) -> one + " " + other);
  }

  /** No findings, but reasons for another command. */
  private Optional<String> lagging() {
    if (report.verdict() != Verdict.CONSISTENT || causes.hasErrorsOrWarnings()) {
      return Optional.empty();
    }
    Set<String> brokers = new TreeSet<>();
    List<String> behind = new ArrayList<>();
    List<String> open = new ArrayList<>();
    for (PartitionSummary summary : summaries) {
      PartitionReport partition = summary.report();
      // One that is in the ISR was only read earlier than the others.
      List<Integer> isr = partition.background().placement().isr();
      List<ReplicaSummary> late =
          summary.behind().stream()
              .filter(replica -> replica.nodeId() == null || !isr.contains(replica.nodeId()))
              .toList();
      late.forEach(replica -> brokers.add(replica.name()));
      if (!late.isEmpty()) {
        behind.add(partition.partition());
      }
      if (partition.replicas().stream().anyMatch(replica -> replica.beyondStable() != null)) {
        open.add(partition.partition());
      }
    }
    List<String> clauses = new ArrayList<>();
    if (!behind.isEmpty()) {
      clauses.add(
          Words.some(List.copyOf(brokers), 1)
              + (brokers.size() == 1 ? " is" : " are")
              + " behind in "
              + oneOrCount(behind)
              + ": see logdiff risk.");
    }
    if (!isFetched) {
      elections.shortLogsInIsr().ifPresent(clauses::add);
    }
    if (!open.isEmpty()) {
      clauses.add("Open transactions in " + oneOrCount(open) + ": see logdiff txns.");
    }
    return clauses.stream().reduce((one, other) -> one + " " + other);
  }

  private static String oneOrCount(List<String> names) {
    return names.size() == 1 ? names.get(0) : names.size() + " partitions";
  }
}
