package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.ImpactRuns;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;

/** One partition of a comparison in sentences. Every renderer takes its words from here. */
public final class PartitionSummary {
  /** The partitions with the gravest causes come first, and consistent partitions come last. */
  static final Comparator<PartitionSummary> GRAVEST_FIRST =
      Comparator.comparingInt(PartitionSummary::gravity)
          .thenComparing(each -> each.report.verdict() == Verdict.CONSISTENT)
          .thenComparingLong(each -> -each.errors);

  /** A short label, and the text that follows it. */
  public record Fact(String label, String text) {}

  private final PartitionReport report;
  private final PartitionResult result;
  private final List<PlacedFinding> findings;
  private final Causes causes;
  private final OptionalInt gravity;
  private final long errors;

  public PartitionSummary(PartitionReport report, PartitionResult result) {
    this.report = report;
    this.result = result;
    findings = PlacedFinding.of(report.partition(), report.findings(), result.assessment());
    causes = new Causes(findings);
    gravity = causes.gravity();
    errors = causes.errors();
  }

  public PartitionReport report() {
    return report;
  }

  /** As in {@code foo-0}. */
  public String name() {
    return report.partition();
  }

  Assessment assessment() {
    return result.assessment();
  }

  List<PlacedFinding> placedFindings() {
    return findings;
  }

  /** Orders partitions by their gravest causes. A lower number is graver. */
  public int gravity() {
    return gravity.orElse(Integer.MAX_VALUE);
  }

  /** Whether it has an error or an open verdict. */
  public boolean isBroken() {
    return gravity.isPresent() || report.verdict() != Verdict.CONSISTENT;
  }

  /** The errors, and the findings that leave the verdict open. */
  List<PlacedFinding> graveFindings() {
    return causes.graveFindings();
  }

  public boolean hasErrors() {
    return errors > 0;
  }

  /** Whether the partition is consistent and has no new findings. */
  public boolean isHealthy() {
    return report.verdict() == Verdict.CONSISTENT
        && report.findings().isEmpty()
        && report.findingsNotListed() == 0;
  }

  /** As in {@code foo-0: INCONSISTENT, 1 error}. */
  public String title() {
    String verdict = CoverageLines.verdict(report);
    String tally = Phrases.tally(report.findings());
    return name()
        + ": "
        + (report.verdict() == Verdict.INCONSISTENT ? verdict.toUpperCase(Locale.ROOT) : verdict)
        + (tally.isEmpty() ? "" : ", " + tally)
        + (report.findingsKnown() == 0 ? "" : ", " + report.findingsKnown() + " known");
  }

  /** The effect of the gravest cause on consumers or brokers, as the first line would state it. */
  public Optional<String> consequence() {
    String words =
        failingCoordinator().orElse(causes.consequence()) + PastHarm.of(List.of(this), false);
    return Optional.of(words.strip()).filter(any -> !any.isEmpty());
  }

  /** A coordinator that is down is worse than anything that the consumers of one topic see. */
  Optional<String> failingCoordinator() {
    return ImpactRuns.examples(report.background().impacts()).stream()
        .filter(impact -> impact.kind() == Impact.Kind.COORDINATOR_CANNOT_LOAD && impact.isLeader())
        .findFirst()
        .map(any ->
            "Happening now: the group coordinator cannot load "
                + name()
                + ", so its groups are down.");
  }

  /**
   * Which replicas are wrong, which are correct, and since when. The list is empty if no finding is
   * an error or leaves the verdict open.
   */
  public List<Fact> facts() {
    if (gravity.isEmpty()) {
      return List.of();
    }
    List<Fact> facts = new ArrayList<>(ReplicaFacts.of(result.assessment()));
    result.assessment().since().ifPresent(first -> facts.add(new Fact("Since", first.statement())));
    String logs = report.background().premises().brokerLogs();
    String premises =
        ((logs == null ? "" : "The brokers' logs " + logs + ". ")
                + report.background().premises().inWords())
            .strip();
    if (!premises.isEmpty()) {
      facts.add(new Fact("Note", premises));
    }
    return facts;
  }

  /** The replicas that are wrong under every possible cause. */
  public List<String> wrong() {
    return result.assessment().names(ReplicaState.WRONG);
  }

  /** The titles of the main steps that this partition needs, if it has {@link #facts}. */
  public List<String> steps() {
    return gravity.isEmpty()
        ? List.of()
        : result.plan().steps().stream()
            .filter(step -> step.phase() != Phase.REMARKS)
            .map(PlanWords::title)
            .toList();
  }

  /** The findings, in groups that share a proof and a fingerprint. */
  public List<FindingGroup> groups() {
    return FindingGroup.of(report.findings());
  }

  /** The effects on applications, under conditions such as {@code If kafka2 is the leader}. */
  public Map<String, List<Impact>> impacts() {
    return ImpactRuns.of(report.background().impacts()).stream()
        .collect(
            Collectors.groupingBy(
                run -> condition(run.get(0)),
                LinkedHashMap::new,
                Collectors.collectingAndThen(Collectors.toList(), LazyList::concat)));
  }

  private static String condition(Impact impact) {
    return impact.isLeader()
        ? impact.replica() + " is the leader now"
        : "If " + impact.replica() + " is the leader";
  }

  /** The consumer groups' positions; empty if they are unknown, or there are no findings. */
  public Optional<List<GroupStanding>> readers() {
    return Optional.ofNullable(report.background().readers()).filter(any -> !findings.isEmpty());
  }

  /** Sentences that count the findings which are not shown. */
  public List<String> findingsLeftOut() {
    return findingsLeftOut(report.findingsKnown(), report.findingsNotListed());
  }

  static List<String> findingsLeftOut(long known, long unlisted) {
    List<String> sentences = new ArrayList<>();
    if (known > 0) {
      sentences.add(Figures.count(known, "known finding is", "known findings are") + " not shown.");
    }
    if (unlisted > 0) {
      sentences.add(
          Figures.count(unlisted, "more finding is", "more findings are") + " not listed.");
    }
    return sentences;
  }

  /** As in {@code 3 replicas, offsets 0 to 18 compared}. */
  public String extent() {
    String replicas =
        (report.background().coverage().isTiered() ? "tiered storage, " : "")
            + Figures.count(report.replicas().size(), "replica");
    if (report.compared() != null) {
      OffsetRange compared = report.compared();
      long lastStart =
          report.replicas().stream()
              .map(ReplicaSummary::logStartOffset)
              .filter(Objects::nonNull)
              .reduce(compared.first(), Math::max);
      if (lastStart == compared.first()) {
        return replicas + ", " + Phrases.offsets(compared) + " compared";
      }
      return lastStart > compared.last()
          ? replicas + ", " + Phrases.offsets(compared) + " compared on only some of them"
          : replicas
              + ", "
              + Phrases.offsets(new OffsetRange(lastStart, compared.last()))
              + " compared on all";
    }
    return replicas + (bytes() == 0 ? ", all empty" : ", no offsets in common");
  }

  /** The extent with the size of the replicas, and the topic id if it is known. */
  public List<String> particulars() {
    String extent = extent() + ", " + Figures.count(bytes(), "byte");
    return report.topicId() == null
        ? List.of(extent)
        : List.of(extent, "topic id " + report.topicId());
  }

  /** The size of all replicas together. */
  public long bytes() {
    return report.replicas().stream().mapToLong(ReplicaSummary::bytes).sum();
  }

  /** The replicas that end below the highest high watermark. */
  public List<ReplicaSummary> behind() {
    long committed =
        report.replicas().stream()
            .filter(replica -> replica.highWatermark() != null)
            .mapToLong(ReplicaSummary::highWatermark)
            .max()
            .orElse(0);
    return report.replicas().stream()
        .filter(replica -> replica.logEndOffset() != null && replica.logEndOffset() < committed)
        .toList();
  }

  /** The records behind each last stable offset. Replicas with the same figures share a line. */
  public List<String> heldBack() {
    Map<String, List<String>> alike = new LinkedHashMap<>();
    for (ReplicaSummary replica : report.replicas()) {
      if (replica.beyondStable() != null) {
        alike.computeIfAbsent(heldBack(replica), text -> new ArrayList<>()).add(replica.name());
      }
    }
    return alike.entrySet().stream()
        .map(line -> String.join(", ", line.getValue()) + ": " + line.getKey())
        .toList();
  }

  private static String heldBack(ReplicaSummary replica) {
    BeyondStable beyond = replica.beyondStable();
    return Figures.count(beyond.records(), "record")
        + " in "
        + Figures.count(beyond.batches(), "batch", "batches")
        + ", "
        + Figures.count(beyond.bytes(), "byte")
        + ", are held back behind the LSO at "
        + replica.lastStableOffset();
  }
}
