package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;

/**
 * The findings as the JSON and the library list them: one for each key, up to a number of keys.
 * Each is read from scratch space when it is asked for. The findings beyond that number remain the
 * {@link FurtherKeys} of a listed one, so that each group keeps its count and its fingerprint.
 */
public final class ListedFindings {
  /** As {@link PartitionReport#ORDER}. */
  static final Comparator<Entry> ORDER =
      Comparator.comparing((Entry each) -> each.example.severity())
          .thenComparing(each -> each.example.kind())
          .thenComparing(
              each -> each.stored.offset(), Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(
              each -> each.example.replica(), Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(Entry::fingerprint);

  private final List<FindingGroup> groups;
  private final List<Entry> entries = new ArrayList<>();
  private final long notListed;

  record Entry(int group, Finding example, String fingerprint, FurtherKeys.Stored stored) {
    Finding finding() {
      return stored.finding().get();
    }
  }

  /** A group with the fingerprints of its listed findings. */
  public record Group(FindingGroup group, List<String> fingerprints) {}

  /**
   * @param mostKeys the keys with the lowest offsets are listed, and one finding of each group
   */
  public ListedFindings(List<Finding> findings, int mostKeys) {
    groups = FindingGroup.of(findings);
    long endOffset =
        findings.stream()
            .filter(each -> each.key() != null)
            .flatMap(
                each -> Stream.concat(Stream.of(asMember(each)), FurtherKeys.of(each).stream()))
            .filter(member -> member.stored() != null)
            .mapToLong(FurtherKeys.Member::valueOffset)
            .sorted()
            .distinct()
            .skip(mostKeys)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    for (int group = 0; group < groups.size(); group++) {
      add(group, member -> member.stored() != null && member.valueOffset() < endOffset);
    }
    notListed = FurtherKeys.count(findings) - entries.size();
    entries.sort(ORDER);
  }

  /** The partition's report with its findings listed one by one. */
  public static PartitionReport in(PartitionReport report, int mostKeys) {
    PartitionBackground background = report.background();
    long count = FurtherKeys.count(report.findings());
    if (count == report.findings().size()
        && Math.max(count, background.differingKeys().listed().size()) <= mostKeys) {
      return report;
    }
    ListedFindings listed = new ListedFindings(report.findings(), mostKeys);
    background =
        background
            .withDifferingKeys(first(background.differingKeys(), mostKeys))
            .withImpacts(LazyList.map(background.impacts(), ListedFindings::listed));
    return new PartitionReport(
        report.partition(),
        report.topicId(),
        report.verdict(),
        report.replicas(),
        listed.findings(),
        report.findingsNotListed() + listed.notListed(),
        report.findingsKnown(),
        report.compared(),
        report.notExamined(),
        report.evidence(),
        report.transactions(),
        report.outline(),
        background.readers() == null
            ? background
            : background.withReaders(
                background.readers().stream().map(ListedFindings::listed).toList()));
  }

  /** The same for a partition's risk. */
  public static PartitionRisk in(PartitionRisk risk, int mostKeys) {
    return new PartitionRisk(
        risk.partition(),
        risk.topicId(),
        risk.answer(),
        risk.replicas(),
        risk.replicasAssigned(),
        risk.settings(),
        risk.atRisk(),
        risk.atRiskNotListed(),
        risk.kept(),
        risk.keptNotListed(),
        risk.held(),
        allOf(risk.findings()),
        risk.errorsElsewhere(),
        risk.notExamined(),
        allOf(risk.errors()),
        risk.absent(),
        in(risk.compared(), mostKeys),
        risk.unreadTombstones(),
        risk.retention());
  }

  /** Each stored finding, in the given order if there are no further ones. */
  public static List<Finding> allOf(List<Finding> findings) {
    return allOf(findings, (listed, example) -> listed);
  }

  /** Maps each stored finding together with its example, as {@link #map} does. */
  public static <T> List<T> allOf(List<Finding> findings, BiFunction<Finding, Finding, T> mapper) {
    return FurtherKeys.count(findings) == findings.size()
        ? LazyList.map(findings, each -> mapper.apply(each, each))
        : new ListedFindings(findings, Integer.MAX_VALUE).map(mapper);
  }

  public static DifferingKeys first(DifferingKeys keys, int mostKeys) {
    int size = Math.min(mostKeys, keys.listed().size());
    return new DifferingKeys(
        keys.listed().subList(0, size),
        keys.notListed() + keys.listed().size() - size,
        keys.hasUnreadableRecords(),
        keys.disputes());
  }

  private static Impact listed(Impact impact) {
    return new Impact(
        impact.kind(),
        impact.replica(),
        impact.isLeader(),
        CitedFindings.listed(impact.fingerprints()),
        impact.statement(),
        impact.offset(),
        impact.expectedOffset(),
        impact.leadership());
  }

  private static GroupStanding listed(GroupStanding reader) {
    return new GroupStanding(
        reader.group(),
        reader.isShareGroup(),
        reader.standing(),
        reader.replica(),
        CitedFindings.listed(reader.fingerprints()),
        reader.position(),
        reader.atMs(),
        reader.statement(),
        reader.lag(),
        reader.exhibits(),
        reader.joins());
  }

  private void add(int group, Predicate<FurtherKeys.Member> isListed) {
    List<Finding> examples = groups.get(group).findings();
    Finding first =
        Collections.min(examples, Comparator.comparingLong(ListedFindings::valueOffset));
    List<List<FurtherKeys.Member>> unlisted = new ArrayList<>();
    for (Finding example : examples) {
      List<FurtherKeys.Member> members =
          LazyList.concat(
              List.of(
                  example == first ? List.of() : List.of(asMember(example)),
                  FurtherKeys.of(example)));
      BitSet leftOut = new BitSet();
      for (int i = 0; i < members.size(); i++) {
        FurtherKeys.Member member = members.get(i);
        if (example.key() == null || isListed.test(member)) {
          entries.add(new Entry(group, example, member.fingerprint().get(), member.stored()));
        } else {
          leftOut.set(i);
        }
      }
      unlisted.add(LazyList.select(members, leftOut));
    }
    Finding withRest =
        first.withDetail(first.detail().with(new FurtherKeys(LazyList.concat(unlisted))));
    entries.add(
        new Entry(
            group,
            first,
            first.fingerprint(),
            new FurtherKeys.Stored(first.offset(), () -> withRest)));
  }

  private static FurtherKeys.Member asMember(Finding finding) {
    return new FurtherKeys.Member(
        finding.key() == null ? null : finding.key().bytes(),
        valueOffset(finding),
        finding::fingerprint,
        () -> EarlierFingerprints.of(finding),
        new FurtherKeys.Stored(
            finding.offset(), () -> finding.withDetail(finding.detail().with(FurtherKeys.NONE))));
  }

  /** A disputed value has no fault. MAX_VALUE for a finding without a key. */
  private static long valueOffset(Finding finding) {
    if (finding.key() == null) {
      return Long.MAX_VALUE;
    }
    return finding.fault() == null || finding.fault().records().isEmpty()
        ? Objects.requireNonNullElse(finding.offset(), 0L)
        : finding.fault().records().get(0).first();
  }

  public List<Finding> findings() {
    return LazyList.map(entries, Entry::finding);
  }

  /** Maps each listed finding together with its example, which stands for it in the plan. */
  public <T> List<T> map(BiFunction<Finding, Finding, T> mapper) {
    return LazyList.map(entries, each -> mapper.apply(each.finding(), each.example));
  }

  public long notListed() {
    return notListed;
  }

  /** In the order of their first findings. */
  public List<Group> groups() {
    Map<Integer, Group> listed = new LinkedHashMap<>();
    for (Entry each : entries) {
      listed
          .computeIfAbsent(each.group, group -> new Group(groups.get(group), new ArrayList<>()))
          .fingerprints
          .add(each.fingerprint);
    }
    return List.copyOf(listed.values());
  }
}
