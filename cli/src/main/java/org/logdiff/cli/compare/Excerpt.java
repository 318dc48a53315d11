package org.logdiff.cli.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.EarlierFingerprints;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Phrases;

/**
 * The evidence of chosen findings, small enough for a ticket. Only the lists get shorter. A
 * partition's verdict, its wrong and correct replicas and the plan still follow from all findings.
 */
public final class Excerpt {
  private Excerpt() {}

  /**
   * The fingerprints of the findings that a word chooses.
   *
   * @param word a finding's id or fingerprint, or the fingerprint of a group
   */
  public static List<String> chosenBy(String word, ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(partition -> FindingGroup.of(partition.findings()).stream())
        .flatMap(group -> {
          boolean isGroup =
              EarlierFingerprints.isAmong(group, Set.of(word))
                  || Aliases.lasting(group).equals(word);
          return group.findings().stream()
              .filter(finding ->
                  isGroup
                      || finding.kind().id().equals(word)
                      || (word.length() == finding.fingerprint().length()
                          && (FurtherKeys.fingerprints(List.of(finding)).contains(word)
                              || EarlierFingerprints.of(List.of(finding)).contains(word))));
        })
        .map(Finding::fingerprint)
        .toList();
  }

  /** The result with the findings that these words choose; all of it if there are no words. */
  public static Result<ComparisonReport> of(Result<ComparisonReport> whole, List<String> words) {
    ComparisonReport report = whole.report();
    Set<String> chosen = new HashSet<>();
    words.forEach(word -> chosen.addAll(chosenBy(word, report)));
    if (chosen.isEmpty()) {
      return whole;
    }
    List<PartitionReport> kept = new ArrayList<>();
    List<PartitionReport> leftOut = new ArrayList<>();
    for (PartitionReport partition : report.partitions()) {
      List<Finding> own =
          partition.findings().stream().filter(f -> chosen.contains(f.fingerprint())).toList();
      if (own.isEmpty()) {
        leftOut.add(partition);
      } else {
        kept.add(of(partition, own, chosen));
      }
    }
    List<NotExamined> notes = new ArrayList<>(report.notExamined());
    if (!leftOut.isEmpty()) {
      notes.add(0, noteOn(leftOut, report.verdict()));
    }
    return Results.excerpt(
        whole,
        new ComparisonReport(
            ComparisonReport.verdict(kept, report.failures(), notes),
            kept,
            report.failures(),
            notes,
            report.otherReplicasNotCompared(),
            List.of(),
            report.otherMissingNodeIds()));
  }

  /** An excerpt must not look healthier than the whole, so the note can leave the verdict open. */
  private static NotExamined noteOn(List<PartitionReport> leftOut, Verdict whole) {
    long findings =
        leftOut.stream().mapToLong(partition -> FurtherKeys.count(partition.findings())).sum();
    return new NotExamined(
        null,
        Figures.count(leftOut.size(), "other partition")
            + " with "
            + Figures.count(findings, "finding"),
        "this report has only chosen findings. The verdict over all partitions is "
            + Phrases.name(whole)
            + ", and the plan covers all of them",
        whole != Verdict.CONSISTENT);
  }

  private static PartitionReport of(
      PartitionReport partition, List<Finding> findings, Set<String> chosen) {
    List<TouchedTransaction> all = partition.transactions().listed();
    List<TouchedTransaction> transactions =
        all.stream().filter(each -> findings.stream().anyMatch(f -> cites(f, each))).toList();
    Set<Path> cited =
        findings.stream()
            .flatMap(finding -> finding.exhibits().stream())
            .map(Exhibit::file)
            .collect(Collectors.toSet());
    return new PartitionReport(
        partition.partition(),
        partition.topicId(),
        partition.verdict(),
        partition.replicas(),
        findings,
        partition.findingsNotListed()
            + FurtherKeys.count(partition.findings())
            - FurtherKeys.count(findings),
        partition.findingsKnown(),
        partition.compared(),
        partition.notExamined(),
        partition.evidence().stream().map(each -> of(each, cited)).toList(),
        new TouchedTransactions(
            transactions, partition.transactions().notListed() + all.size() - transactions.size()),
        partition.outline(),
        of(partition.background(), findings, chosen));
  }

  private static boolean cites(Finding finding, TouchedTransaction transaction) {
    return finding.exhibits().stream()
        .map(Exhibit::offset)
        .filter(Objects::nonNull)
        .anyMatch(offset ->
            (transaction.data() != null && transaction.data().contains(offset))
                || (transaction.end() != null && transaction.end().offset() == offset));
  }

  /** A file with a SHA-256 stays, because the user has asked for a manifest. */
  private static ReplicaEvidence of(ReplicaEvidence evidence, Set<Path> cited) {
    return new ReplicaEvidence(
        evidence.replica(),
        evidence.lineage(),
        evidence.configuration(),
        evidence.files().stream()
            .filter(
                file -> cited.contains(file.path()) || file.sha256() != null || file.hasChanged())
            .toList(),
        evidence.metadataVersion());
  }

  private static PartitionBackground of(
      PartitionBackground background, List<Finding> findings, Set<String> chosen) {

    DifferingKeys all = background.differingKeys();
    List<DifferingKeys.Key> differing =
        KeyLists.within(all.listed(), each -> each.key().bytes(), FurtherKeys.keys(findings));
    PartitionBackground part =
        background
            .withImpacts(
                LazyList.filter(
                    background.impacts(),
                    impact -> !Collections.disjoint(chosen, impact.fingerprints())))
            .withDifferingKeys(
                new DifferingKeys(
                    differing,
                    all.notListed() + all.listed().size() - differing.size(),
                    all.hasUnreadableRecords(),
                    all.disputes()));
    return background.readers() == null
        ? part
        : part.withReaders(
            background.readers().stream()
                .filter(reader -> !Collections.disjoint(chosen, reader.fingerprints()))
                .toList());
  }
}
