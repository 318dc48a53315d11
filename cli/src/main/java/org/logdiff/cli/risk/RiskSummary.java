package org.logdiff.cli.risk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.LossOutlook;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** What is about to be lost, on one screen. */
final class RiskSummary {
  private static final int MOST_BROKERS = 4;

  /** A record that one replica needs. */
  private record Needed(PartitionRisk risk, RecordAtRisk record, RecordAtRisk.Need need) {}

  private final RiskReport report;
  private final List<PartitionRisk> partitions;
  private final boolean namesPartitions;
  private final List<Needed> soonestFirst = new ArrayList<>();
  private final Causes causes;

  private RiskSummary(Result<RiskReport> result) {
    report = result.report();
    partitions = report.partitions();
    namesPartitions = partitions.size() != 1;
    List<PlacedFinding> findings = new ArrayList<>();
    for (PartitionRisk risk : partitions) {
      Assessment assessment = result.partition(risk.partition()).assessment();
      for (RecordAtRisk record : risk.atRisk()) {
        record.needs().forEach(need -> soonestFirst.add(new Needed(risk, record, need)));
      }
      findings.addAll(PlacedFinding.of(risk.partition(), risk.findings(), assessment));
      findings.addAll(PlacedFinding.of(risk.partition(), risk.errors(), assessment));
    }
    soonestFirst.sort(Comparator.comparingLong(each -> each.record().earliestRemovalMs()));
    causes = new Causes(findings);
  }

  static Summary of(Result<RiskReport> result, TextLength detail) {
    return new RiskSummary(result).summary(detail);
  }

  private Summary summary(TextLength detail) {
    long errors = partitions.stream().mapToLong(PartitionRisk::errorsElsewhere).sum();
    List<Paragraph> paragraphs = new ArrayList<>();
    Map<String, List<Needed>> byBroker = new LinkedHashMap<>();
    for (Needed each : soonestFirst) {
      byBroker
          .computeIfAbsent(each.need().reason() + each.need().replica(), any -> new ArrayList<>())
          .add(each);
    }
    byBroker.values().stream().limit(MOST_BROKERS).map(this::needed).forEach(paragraphs::add);
    if (byBroker.size() > MOST_BROKERS) {
      paragraphs.add(
          new Paragraph("More brokers need tombstones or markers: " + detail.seeProof() + "."));
    }
    paragraphs.addAll(
        causes.certainty().isPresent() ? 0 : paragraphs.size(),
        causes.paragraphs(namesPartitions, false));
    transactionsAtRisk().ifPresent(paragraphs::add);
    absences().forEach(sentence -> paragraphs.add(new Paragraph(sentence)));
    long kept =
        partitions.stream().mapToLong(risk -> risk.kept().size() + risk.keptNotListed()).sum();
    if (kept > 0) {
      paragraphs.add(
          new Paragraph(
              Figures.count(
                      kept,
                      "tombstone or marker that a replica needs is",
                      "tombstones or markers that replicas need are")
                  + " safe from compaction as long as the settings stay as they are."));
    }
    retention().ifPresent(paragraphs::add);
    GroupWords.paragraph(report).ifPresent(paragraphs::add);
    NotExaminedLines gaps = new NotExaminedLines().add(report.notExamined());
    partitions.forEach(
        risk -> gaps.add(namesPartitions ? risk.partition() : null, risk.notExamined()));
    return new Summary(
        errors > 0 ? Style.BAD : RiskSection.style(report.answer()),
        verdict(errors),
        List.of("As of " + Times.readable(report.atMs()) + "."),
        paragraphs,
        causes,
        report.failures(),
        gaps);
  }

  private String verdict(long errors) {
    String answer = RiskSection.name(report.answer(), errors);
    String urgency = urgency(errors);
    if (!namesPartitions) {
      PartitionRisk only = partitions.get(0);
      return only.partition()
          + ": "
          + answer
          + (only.isMissingReplicas()
              ? "; " + only.replicas().size() + " of " + only.replicasAssigned() + " replicas given"
              : "")
          + "."
          + urgency;
    }
    long affected = partitions.stream().filter(risk -> risk.answer() == report.answer()).count();
    boolean isAtRisk = report.answer() == PartitionRisk.Answer.AT_RISK;
    if (errors > 0) {
      return "Verdict: the replicas already have %s, in %d of %d partitions%s.%s"
          .formatted(
              Figures.count(errors, "ERROR", "ERRORS"),
              partitions.stream().filter(risk -> risk.errorsElsewhere() > 0).count(),
              partitions.size(),
              RiskSection.further(report.answer())
                  + (isAtRisk ? " in " + Figures.count(affected, "partition") : ""),
              urgency);
    }
    return "Verdict: "
        + answer
        + (isAtRisk
            ? " in " + affected + " of " + partitions.size() + " partitions."
            : ". " + partitions.size() + " partitions assessed.")
        + missingReplicas()
        + urgency;
  }

  private String missingReplicas() {
    long count = partitions.stream().filter(PartitionRisk::isMissingReplicas).count();
    return count == 0 || report.answer() != PartitionRisk.Answer.UNDETERMINED
        ? ""
        : " Replicas of %s were not given: add the other brokers."
            .formatted(Figures.count(count, "partition"));
  }

  /** The worst: what is lost, then what may be lost already, then the nearest deadline. */
  private String urgency(long errors) {
    if (errors > 0 || isTooLate()) {
      return causes.consequence();
    }
    List<String> late =
        partitions.stream()
            .flatMap(risk -> risk.absent().stream())
            .filter(absent -> absent.mayBeTooLate(report.atMs()))
            .map(RiskSection::name)
            .distinct()
            .sorted()
            .toList();
    String tooLate =
        late.isEmpty()
            ? ""
            : " It may be too late already for " + Words.some(late, MOST_BROKERS) + ".";
    if (soonestFirst.isEmpty()) {
      return tooLate + causes.consequence();
    }
    Needed first = soonestFirst.get(0);
    return "%s %s needs %s that %s."
        .formatted(
            tooLate,
            first.need().replica(),
            RiskSection.what(first.record().kind()),
            removal(first.record()));
  }

  /** Whether a replica can no longer catch up without diverging. */
  private boolean isTooLate() {
    return causes
        .gravest()
        .filter(placed -> KindMeaning.of(placed.finding()) == KindMeaning.GONE_BEFORE_CATCH_UP)
        .isPresent();
  }

  private String removal(RecordAtRisk record) {
    long ms = record.earliestRemovalMs();
    if (ms == Long.MAX_VALUE) {
      return "not every replica has any more";
    }
    return "can be compacted away "
        + (ms <= report.atMs() ? "at any moment" : "in " + Figures.duration(ms - report.atMs()));
  }

  private Paragraph needed(List<Needed> all) {
    Needed first = all.get(0);
    RecordAtRisk record = first.record();
    long tombstones =
        all.stream().filter(each -> each.record().kind() == RecordAtRisk.Kind.TOMBSTONE).count();
    List<String> counts = new ArrayList<>();
    if (tombstones > 0) {
      counts.add(Figures.count(tombstones, "tombstone"));
    }
    if (tombstones < all.size()) {
      counts.add(Figures.count(all.size() - tombstones, "transaction marker"));
    }
    List<String> points = new ArrayList<>();
    points.add(
        (all.size() == 1 ? "It is " : "The most urgent is ")
            + RiskSection.what(record.kind())
            + " at offset "
            + record.offset()
            + (namesPartitions ? " of " + first.risk().partition() : "")
            + (record.isLastCopy() ? ", now only on " : ", still on ")
            + Words.and(record.copies().stream().map(RecordAtRisk.Copy::replica).toList())
            + "."
            + (record.earliestRemovalMs() == Long.MAX_VALUE
                ? ""
                : record.earliestRemovalMs() <= report.atMs()
                    ? " It can be compacted away at any moment."
                    : " It can be compacted away from "
                        + Times.readable(record.earliestRemovalMs())
                        + "."));
    first.risk().settings().stream()
        .filter(setting -> setting.name().equals(ConfigKey.DELETE_RETENTION_MS.kafkaName()))
        .findFirst()
        .ifPresent(setting ->
            points.add(
                "Tombstones and markers are kept for "
                    + (setting.value().matches("\\d{1,18}")
                        ? Figures.duration(Long.parseLong(setting.value())) + ", by "
                        : "")
                    + setting.name()
                    + "="
                    + setting.value()
                    + " ("
                    + setting.from()
                    + ")."));
    boolean isBehind = first.need().reason() == RecordAtRisk.Reason.BEHIND;
    return new Paragraph(
        Style.PLAIN,
        (isBehind && isTooLate() ? "Not yet lost: " : "")
            + first.need().replica()
            + (isBehind ? " is behind and has not yet fetched " : " missed ")
            + (all.stream().anyMatch(each -> each.risk().atRiskNotListed() > 0) ? "at least " : "")
            + Words.and(counts)
            + (namesPartitions
                ? " in "
                    + Phrases.partitions(
                        all.stream().map(each -> each.risk().partition()).distinct().toList())
                : "")
            + (isBehind
                ? ". If the others compact "
                    + (all.size() == 1 ? "it" : "them")
                    + " away first, it "
                    + LossOutlook.withoutCatchingUp(tombstones > 0, tombstones < all.size())
                    + "."
                : ", which another replica still has. Once that replica compacts "
                    + (all.size() == 1 ? "it" : "them")
                    + " away, the proof is gone."),
        points);
  }

  /** The screen has room for one replica, of the most urgent partition. */
  private Optional<Paragraph> retention() {
    Stream<PartitionRisk> shown =
        soonestFirst.isEmpty() ? partitions.stream() : Stream.of(soonestFirst.get(0).risk());
    return shown
        .flatMap(risk ->
            risk.retention().entrySet().stream()
                .map(deletion ->
                    new Paragraph(
                        "%s %s: %s A replica needs no tombstone for a value below its leader's log start offset."
                            .formatted(
                                namesPartitions ? "In " + risk.partition() + " on" : "On",
                                deletion.getKey(),
                                deletion.getValue()))))
        .findFirst();
  }

  private Optional<Paragraph> transactionsAtRisk() {
    Map<String, Set<String>> byDanger = new LinkedHashMap<>();
    for (PartitionRisk risk : partitions) {
      for (AffectedTransaction each :
          AffectedTransaction.among(risk.errors(), AffectedTransaction::hasRecordsAtRisk)) {
        byDanger.computeIfAbsent(danger(each), any -> new LinkedHashSet<>()).add(risk.partition());
      }
    }
    return byDanger.entrySet().stream()
        .map(each ->
            (namesPartitions
                    ? "In "
                        + Phrases.partitions(List.copyOf(each.getValue()))
                        + ", "
                        + each.getKey()
                    : Words.capital(each.getKey()))
                + ".")
        .reduce((one, other) -> one + " " + other)
        .map(Paragraph::new);
  }

  private static String danger(AffectedTransaction transaction) {
    return switch (transaction.lacking().get(0).served()) {
      case ABORTED -> "compaction or retention will erase the hidden records on all replicas";
      case COMMITTED ->
          "compaction or retention will erase the earlier values of the transaction's keys";
      case OPEN, UNKNOWN ->
          "the producer's next marker can give the open records the wrong outcome for good";
    };
  }

  /** For each broker that is out of the ISR or behind, its earliest time. */
  private List<String> absences() {
    Comparator<PartitionRisk.AbsentReplica> worstFirst =
        Comparator.comparing(
                (PartitionRisk.AbsentReplica absent) -> !absent.mayBeTooLate(report.atMs()))
            .thenComparingLong(PartitionRisk.AbsentReplica::losesFromMs);
    Map<String, List<String>> names = new TreeMap<>();
    Map<String, PartitionRisk.AbsentReplica> earliest = new TreeMap<>();
    for (PartitionRisk partition : partitions) {
      for (PartitionRisk.AbsentReplica absent : partition.absent()) {
        names.computeIfAbsent(absent.name(), name -> new ArrayList<>()).add(partition.partition());
        earliest.merge(absent.name(), absent, BinaryOperator.minBy(worstFirst));
      }
    }
    // For these the screen has a nearer deadline already, or says that it has passed.
    soonestFirst.forEach(each -> earliest.remove(each.need().replica()));
    partitions.stream()
        .flatMap(risk -> risk.findings().stream())
        .filter(finding -> KindMeaning.of(finding) == KindMeaning.GONE_BEFORE_CATCH_UP)
        .forEach(finding -> earliest.remove(finding.replica()));
    return earliest.values().stream()
        .sorted(worstFirst)
        .map(absent ->
            RiskSection.absence(
                absent,
                namesPartitions ? " for " + Phrases.partitions(names.get(absent.name())) : "",
                report.atMs()))
        .toList();
  }
}
