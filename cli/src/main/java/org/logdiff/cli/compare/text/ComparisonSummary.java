package org.logdiff.cli.compare.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.Overview;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.QuorumLines;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.Summary.Paragraph;
import org.logdiff.cli.output.text.Times;
import org.logdiff.live.state.StateSummary;

/** A comparison on one screen. */
public final class ComparisonSummary {
  private static final int MOST_IMPACTS = 3;

  private final ComparisonReport report;
  private final List<PartitionReport> partitions;
  private final List<PartitionReport> unwell;
  private final Causes causes;

  /** Whether the first line leaves it open which partition a sentence is about. */
  private final boolean namesPartitions;

  private ComparisonSummary(Result<ComparisonReport> result) {
    report = result.report();
    partitions = report.partitions();
    unwell = Overview.of(partitions).gravestFirst();
    causes =
        new Causes(
            unwell.stream()
                .flatMap(
                    each ->
                        PlacedFinding.of(
                            each.partition(),
                            each.findings(),
                            result.partition(each.partition()).assessment())
                            .stream())
                .toList());
    namesPartitions =
        (partitions.size() != 1 || StateSummary.widens(report))
            && (unwell.size() != 1
                || unwell.get(0).verdict() != report.verdict()
                || report.verdict() == Verdict.CONSISTENT);
  }

  /**
   * Sums it up.
   *
   * @param keys for names that were read from keys; null to leave out the sentences that have any
   */
  public static Summary of(Result<ComparisonReport> result, KeyLine keys) {
    return new ComparisonSummary(result).summary(keys);
  }

  private Summary summary(KeyLine keys) {
    List<Paragraph> paragraphs =
        new ArrayList<>(causes.paragraphs(namesPartitions, failingCoordinator().isEmpty()));
    ReadersSection.inShort(unwell).map(Paragraph::new).ifPresent(paragraphs::add);
    if (keys != null) {
      impacts(keys).ifPresent(paragraphs::add);
    }
    Stream.of(quorum(), premises(), known(), lagging())
        .flatMap(Optional::stream)
        .map(Paragraph::new)
        .forEach(paragraphs::add);
    NotExaminedLines gaps = new NotExaminedLines().add(report.notExamined());
    partitions.forEach(
        each -> gaps.add(partitions.size() > 1 ? each.partition() : null, each.notExamined()));
    return new Summary(
        Phrases.style(report.verdict()),
        verdict(),
        coverage(),
        paragraphs,
        causes,
        report.failures(),
        gaps);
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
    String missing =
        CoverageLines.replicas(partitions, report.otherReplicasNotCompared())
            .map("; "::concat)
            .orElse("");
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
    String consequence = failingCoordinator().orElse(causes.consequence()) + harmDone();
    if (partitions.size() == 1 && !StateSummary.widens(report)) {
      PartitionReport only = partitions.get(0);
      return only.partition()
          + ": "
          + word
          + remarks
          + missing
          + "."
          + (unwell.isEmpty() && verdict == Verdict.CONSISTENT
              ? " " + Phrases.capital(PartitionSection.extent(only)) + "."
              : consequence);
    }
    long affected = partitions.stream().filter(each -> each.verdict() == verdict).count();
    long open = partitions.stream().filter(each -> each.verdict() == Verdict.UNDETERMINED).count();
    return "Verdict: "
        + word
        + (verdict == Verdict.CONSISTENT || affected == 0
            ? remarks
                + missing
                + ". "
                + Phrases.count(partitions.size(), "partition", "partitions")
                + " compared."
            : (namesPartitions
                    ? " in " + affected + " of " + partitions.size() + " partitions"
                    : " in "
                        + unwell.get(0).partition()
                        + " (1 of "
                        + partitions.size()
                        + " partitions)")
                + (verdict == Verdict.INCONSISTENT && open > 0 ? ", undetermined in " + open : "")
                + missing
                + ".")
        + consequence;
  }

  /** A fault that is latent now may have been served before. */
  private String harmDone() {
    return unwell.stream()
            .map(each -> each.background().readers())
            .filter(Objects::nonNull)
            .flatMap(List::stream)
            .anyMatch(reader -> reader.standing() == GroupStanding.Standing.HAS_READ)
        ? " Wrong data has already been read."
        : "";
  }

  /** Worse than anything that consumers of one topic see. */
  private Optional<String> failingCoordinator() {
    return unwell.stream()
        .filter(
            each ->
                each.background().impacts().stream()
                    .anyMatch(
                        impact ->
                            impact.kind() == Impact.Kind.COORDINATOR_CANNOT_LOAD
                                && impact.isLeader()))
        .findFirst()
        .map(
            each ->
                " Happening now: the group coordinator cannot load "
                    + each.partition()
                    + ", so its groups are down.");
  }

  /** The gravest of each kind, those that hold now first. */
  private Optional<Paragraph> impacts(KeyLine keys) {
    List<Map.Entry<String, Impact>> all =
        unwell.stream()
            .flatMap(
                each ->
                    each.background().impacts().stream()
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
    // Each cause takes the room of one.
    int most = namesPartitions ? Math.max(1, MOST_IMPACTS - causes.paragraphCount()) : 1;
    boolean hidesNames = false;
    for (Map.Entry<String, Impact> each : all) {
      Impact impact = each.getValue();
      if (points.size() < most && told.add(impact.kind())) {
        points.add(
            (namesPartitions ? each.getKey() + ", " : "")
                + (impact.isLeader()
                    ? namesPartitions ? "now" : "Now"
                    : (namesPartitions ? "if " : "If ") + impact.replica() + " is the leader")
                + ": "
                + Times.readableIn(keys.of(impact.statement())));
        hidesNames |= keys.hidesNames(impact.statement());
      }
    }
    List<String> hints = new ArrayList<>();
    if (all.size() > points.size()) {
      hints.add((all.size() - points.size()) + " more with --verbose");
    }
    if (hidesNames) {
      hints.add("names with --show-keys");
    }
    return points.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Paragraph(
                Style.PLAIN,
                "Effect on applications"
                    + (hints.isEmpty() ? "" : " (" + String.join("; ", hints) + ")")
                    + ":",
                points));
  }

  /** Where the metadata log was asked for by itself, or something is wrong with it. */
  private Optional<String> quorum() {
    return (partitions.size() == 1 ? partitions : unwell)
        .stream()
            .flatMap(each -> QuorumLines.inSentences(each.background().quorum()).stream())
            .findFirst();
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
        .reduce((one, other) -> one + " " + other);
  }

  private Optional<String> known() {
    long known = partitions.stream().mapToLong(PartitionReport::findingsKnown).sum();
    long unlisted = partitions.stream().mapToLong(PartitionReport::findingsNotListed).sum();
    return Stream.of(
            known == 0
                ? ""
                : Phrases.count(known, "known finding is", "known findings are") + " not shown.",
            unlisted == 0
                ? ""
                : Phrases.count(unlisted, "more finding is", "more findings are") + " not listed.")
        .filter(sentence -> !sentence.isEmpty())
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
    for (PartitionReport partition : partitions) {
      // One that is in the ISR was only read earlier than the others.
      List<Integer> isr = partition.background().placement().isr();
      List<ReplicaSummary> late =
          PartitionSection.behind(partition).stream()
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
    if (!open.isEmpty()) {
      clauses.add("Open transactions in " + oneOrCount(open) + ": see logdiff txns.");
    }
    return clauses.stream().reduce((one, other) -> one + " " + other);
  }

  private static String oneOrCount(List<String> names) {
    return names.size() == 1 ? names.get(0) : names.size() + " partitions";
  }
}
