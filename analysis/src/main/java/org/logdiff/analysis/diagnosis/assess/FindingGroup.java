package org.logdiff.analysis.diagnosis.assess;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * What one cause has done in a partition: findings of one kind on one replica, from one absence,
 * with the same readings.
 *
 * @param findings in the report's order; not empty
 */
public record FindingGroup(List<Finding> findings) {
  /** So few are told one by one. */
  public static final int FEW = 3;

  public FindingGroup {
    findings = List.copyOf(findings);
  }

  /** Each finding is in one of them; in the order of their first findings. */
  public static List<FindingGroup> of(List<Finding> findings) {
    return findings.stream()
        .collect(
            Collectors.groupingBy(FindingGroup::cause, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(FindingGroup::new)
        .toList();
  }

  /** Equal for the findings of one group. */
  public static String cause(Finding finding) {
    return finding.kind()
        + " "
        + finding.replica()
        + finding.timeline().stream()
            .filter(TimelineEntry::isAbsence)
            .map(TimelineEntry::fromMs)
            .toList()
        + finding.readings().stream()
            .map(reading -> reading.kind() + " " + reading.replica())
            .toList();
  }

  public Finding first() {
    return findings.get(0);
  }

  public boolean isMany() {
    return count() > FEW;
  }

  /** With the findings that the examples stand for. */
  public long count() {
    return FurtherKeys.count(findings);
  }

  /** Stands for just these findings: with one more or one fewer it is another. */
  public String fingerprint() {
    return FurtherKeys.groupFingerprint(findings);
  }

  /** In one sentence. */
  public String summary() {
    if (count() == 1) {
      return FindingCertainty.summaryOf(first());
    }
    String alike = count() + " findings like this one: " + FindingCertainty.summaryOf(first());
    if (MissedKinds.choice(first()).isPresent()) {
      return alike;
    }
    KindTable kind = KindTable.of(first());
    if (kind.lack() != Lack.TOMBSTONE || !kind.isLoss()) {
      return alike;
    }
    String verb = kind.meaning() == KindMeaning.MISSED ? " missed " : " can no longer fetch ";
    return first().replica()
        + (FindingCertainty.of(findings) == FindingCertainty.PROVEN ? "" : " probably")
        + verb
        + count()
        + " tombstones"
        + written();
  }

  private String written() {
    List<TimelineEntry> times =
        findings.stream()
            .flatMap(
                finding -> finding.timeline().stream().filter(entry -> !entry.isAbsence()).limit(1))
            .toList();
    LongSummaryStatistics span =
        times.stream()
            .flatMapToLong(entry ->
                LongStream.of(
                    entry.fromMs(), Objects.requireNonNullElse(entry.untilMs(), entry.fromMs())))
            .summaryStatistics();
    return times.size() < findings.size()
        ? ""
        : " written between "
            + Instant.ofEpochMilli(span.getMin())
            + " and "
            + Instant.ofEpochMilli(span.getMax());
  }

  /** The fingerprints of the findings that are known, by themselves or as members of a group. */
  public static Set<String> knownAmong(List<Finding> findings, Set<String> known) {
    Set<String> fingerprints = new HashSet<>();
    if (known.isEmpty()) {
      return fingerprints;
    }
    findings.stream()
        .filter(finding -> EarlierFingerprints.isEachAmong(finding, known))
        .map(Finding::fingerprint)
        .forEach(fingerprints::add);
    // A group was shown without the findings that were known by then.
    for (List<Finding> shown :
        List.of(
            findings,
            findings.stream().filter(f -> !fingerprints.contains(f.fingerprint())).toList())) {
      of(shown).stream()
          .filter(group -> EarlierFingerprints.isAmong(group, known))
          .forEach(group -> group.findings().forEach(f -> fingerprints.add(f.fingerprint())));
    }
    Set<String> byAlias = Aliases.muted(findings, known, UnaryOperator.identity());
    findings.stream()
        .filter(finding -> byAlias.containsAll(FurtherKeys.fingerprints(List.of(finding))))
        .forEach(finding -> fingerprints.add(finding.fingerprint()));
    return fingerprints;
  }
}
