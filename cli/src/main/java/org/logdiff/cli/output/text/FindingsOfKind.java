package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Consequence;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** Findings of one kind, told by the first few. */
final class FindingsOfKind implements CauseParagraph {
  private static final String SEGMENTS_ARE_MISSING =
      "Segments are missing: either the copy is incomplete, or the broker has lost them.";

  private static final String SEGMENT_IS_CUT =
      "A segment ends too early: either the copy is incomplete, or the broker's own file is cut.";

  private static final int ERRORS_SHOWN = 2;

  /** The first finding speaks for all, and findings of one kind can differ in their verdict. */
  private static final Comparator<PlacedFinding> GRAVEST_FIRST =
      Comparator.comparing(
          placed -> KindTable.of(placed.finding()),
          Comparator.comparing((KindTable row) -> row.verdict() == Verdict.CONSISTENT)
              .thenComparing(row -> row.consequence() == Consequence.CRASH_OR_RUNNING_COPY)
              .thenComparing(row -> row.consequence() != Consequence.END_IS_ON_NO_REPLICA));

  private final List<PlacedFinding> findings;
  private final Finding first;
  private final Set<String> summaries;

  /**
   * @param summaries of all findings: a damaged file's effect may be a finding of its own
   */
  FindingsOfKind(List<PlacedFinding> findings, Set<String> summaries) {
    this.summaries = summaries;
    this.findings =
        findings.stream()
            .sorted(
                GRAVEST_FIRST.thenComparing(each ->
                    each.finding().detail().divergence().is(DivergenceFacts.Type.SENT_AGAIN)))
            .toList();
    first = this.findings.get(0).finding();
  }

  @Override
  public List<PlacedFinding> findings() {
    return findings;
  }

  @Override
  public Urgency urgency() {
    if (first.severity() == Severity.ERROR) {
      KindMeaning meaning = KindMeaning.of(first);
      return (meaning == KindMeaning.CONTRADICTION && first.kind() != FindingKind.DISPUTED_VALUE)
              || meaning == KindMeaning.UNSAFE_TO_START
          ? Urgency.START_DESTROYS_DATA
          : Urgency.OTHER_ERROR;
    }
    if (VerdictRule.of(List.of(first), List.of()) != Verdict.CONSISTENT
        || mayLackMetadata()
        || first.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)) {
      return Urgency.LEAVES_VERDICT_OPEN;
    }
    return first.severity() == Severity.WARNING ? Urgency.WARNING : Urgency.INFO;
  }

  private boolean mayLackMetadata() {
    return findings.stream()
        .map(placed -> placed.finding().detail().hazard())
        .anyMatch(hazard -> hazard != null && hazard.cause() == Hazard.Cause.TOPIC_NOT_CONFIRMED);
  }

  @Override
  public Optional<String> consequence() {
    Consequence consequence = KindTable.of(first).consequence();
    List<String> replicas =
        PlacedFinding.replicas(
            findings.stream()
                .filter(each -> KindTable.of(each.finding()).consequence() == consequence)
                .toList());
    String who = replicas.isEmpty() ? "a broker" : Words.or(replicas);
    if (first.mayBeOfIncompleteCopy() && consequence != Consequence.COPY_MAY_BE_TORN) {
      return Optional.of(
          first.kind() == FindingKind.DAMAGED_BATCH ? SEGMENT_IS_CUT : SEGMENTS_ARE_MISSING);
    }
    if (mayLackMetadata()) {
      return Optional.of("If no controller has its topics, starting " + who + " would lose them.");
    }
    return Optional.ofNullable(
        switch (consequence) {
          case COMMITTED_RECORDS_AT_STAKE ->
              replicas.isEmpty()
                  ? "The replicas hold different records at the same offsets."
                  : "Starting " + who + " would destroy committed records.";
          case POSSIBLY_COMMITTED_RECORDS_AT_STAKE ->
              "Starting "
                  + who
                  + " as a follower would destroy records that may have been committed.";
          case RECORDS_DIFFER -> "The replicas hold different records at the same offsets.";
          case DIVERGED_LOG_REJOINS ->
              "As a follower, " + who + " would keep records that the leader lacks.";
          case RECORDS_DEPEND_ON_LEADER ->
              "Consumers get different records, depending on the leader.";
          case ABORTED_RECORDS_ARE_SERVED ->
              "Consumers that read from "
                  + who
                  + (PlacedFinding.areProven(findings) ? "" : " may")
                  + " get %s.".formatted(Symptom.ABORTED_READ.object(false));
          case FETCHES_MISS_RECORDS -> "Fetches from " + who + " can fail or skip records.";
          case TIME_LOOKUPS_GO_WRONG ->
              "Lookups by timestamp on " + who + " can return the wrong offset.";
          case GROUPS_LOSE_OFFSETS ->
              "Consumer groups lose their offsets once the brokers have restarted.";
          case LOG_END_IS_UNREACHABLE -> "Consumers may never reach the log end.";
          case START_LOSES_RECORDS -> "The next start of " + who + " would lose records.";
          case START_SKIPS_MARKER -> "An open transaction may lose its marker on all replicas.";
          case START_FAILS -> "The next start of " + who + " would fail.";
          case LOG_DIR_GOES_OFFLINE -> "A log dir would go offline at the next start.";
          case METADATA_IS_LOST -> "The cluster's metadata would be lost.";
          case NO_QUORUM_LEADER -> "The controllers cannot elect a leader.";
          case RECORDS_ARE_MISSING -> recordsAreMissing();
          case ELECTION_DELETES_BEGINNING ->
              "Electing "
                  + who
                  + (first.severity() == Severity.ERROR ? " would" : " may")
                  + " delete records on all replicas.";
          case STRAYS_HOLD_RECORDS -> "Stray directories hold records that may exist nowhere else.";
          case RECORDS_ARE_UNACCOUNTED -> "Some records are not accounted for.";
          case FILES_DISAGREE -> "Some files contradict each other.";
          case DELETED_KEYS_COME_BACK ->
              "Deleted keys "
                  + (first.assumptions().isEmpty() && PlacedFinding.areProven(findings)
                      ? "will"
                      : "may")
                  + " come back when their tombstones expire.";
          case COMPACTION_HAS_STALLED -> "Compaction has stalled.";
          case COPY_MAY_BE_TORN ->
              "Either a log changed while its files were copied, or a replica has a fault.";
          case SEGMENT_IS_CORRUPT -> "A log segment is corrupt.";
          case KEYS_ARE_DISPUTED -> "The replicas disagree about some keys.";
          case CONSUMERS_ARE_BLOCKED -> "An open transaction blocks read_committed consumers.";
          case LOST_ON_ALL_REPLICAS -> "Committed records were lost on all replicas.";
          case MAY_BE_LOST_ON_ALL_REPLICAS -> "An election may have lost committed records.";
          case END_IS_ON_NO_REPLICA -> "Committed records are missing on all compared replicas.";
          case CRASH_OR_RUNNING_COPY ->
              "The files fit both a power failure and a copy of running brokers.";
          case SHORT_LOG_CAN_LEAD ->
              "A short log can be elected, and the others would truncate theirs.";
          case SEGMENTS_ARE_MISSING -> SEGMENTS_ARE_MISSING;
          case NONE -> null;
        });
  }

  /** The headline names a broker only if a finding proves that it is at fault. */
  private String recordsAreMissing() {
    List<String> proven =
        PlacedFinding.replicas(
            findings.stream().filter(each -> PlacedFinding.areProven(List.of(each))).toList());
    return proven.isEmpty()
        ? "Some replicas lack records that others have."
        : "Records are missing on " + Words.and(proven) + ".";
  }

  @Override
  public Paragraph paragraph(boolean namesPartitions, boolean isFirst) {
    return withExamples(
        urgency().compareTo(Urgency.WARNING) < 0 ? ERRORS_SHOWN : 1,
        namesPartitions,
        Phrases::partitions);
  }

  @Override
  public Paragraph shortParagraph(boolean namesPartitions, boolean isFirst) {
    return withExamples(1, namesPartitions, Phrases::partitionsInShort);
  }

  private Paragraph withExamples(
      int examples, boolean namesPartitions, Function<List<String>, String> naming) {
    List<String> replicas = PlacedFinding.replicas(findings);
    List<String> partitions = PlacedFinding.partitions(findings);
    List<PlacedFinding> unlike = firstOfEachInvariant();
    int shown = Math.max(examples, unlike.size());
    List<String> points =
        Stream.concat(
                unlike.stream(),
                findings.stream()
                    .filter(each -> !unlike.contains(each))
                    .sorted(
                        Comparator.comparing(
                            each -> Objects.equals(each.partition(), findings.get(0).partition()))))
            .limit(shown)
            .map(placed -> point(placed, partitions.size() > 1))
            .collect(Collectors.toCollection(ArrayList::new));
    if (findings.size() > shown) {
      points.set(
          shown - 1,
          points.get(shown - 1)
              + " ("
              + (PlacedFinding.count(findings) - shown)
              + " more like it.)");
    }
    return new Paragraph(
        Phrases.style(first.severity()),
        Phrases.name(first.severity())
            + ": "
            + first.kind().id()
            + (replicas.isEmpty() ? "" : " on " + Words.some(replicas, FindingGroup.FEW))
            + (namesPartitions && !partitions.isEmpty() ? " in " + naming.apply(partitions) : ""),
        points);
  }

  /** Violations of different invariants are not alike, so none may hide behind another. */
  private List<PlacedFinding> firstOfEachInvariant() {
    Map<Optional<Invariant>, PlacedFinding> firsts = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      firsts.putIfAbsent(
          Optional.ofNullable(placed.finding().detail().hazard()).map(Hazard::invariant), placed);
    }
    return List.copyOf(firsts.values());
  }

  private String point(PlacedFinding placed, boolean namesPartition) {
    Finding finding = placed.finding();
    boolean isGrave =
        finding.severity() == Severity.ERROR
            || finding.isDoubted(CopyDoubt.Reason.CUT_WHILE_RUNNING);
    return (namesPartition
                && placed.partition() != null
                && !StartFindings.namesDirectory(finding, placed.partition())
            ? placed.partition() + ": "
            : "")
        + placed.sentence()
        + finding.effects().stream()
            .filter(effect -> isGrave && !summaries.contains(effect.statement()))
            .filter(effect ->
                finding.replica() != null && effect.replicas().contains(finding.replica()))
            .findFirst()
            .map(effect -> " " + Phrases.ended(EffectLines.of(finding, effect)))
            .orElse("");
  }
}
