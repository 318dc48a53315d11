package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * Divides the findings about many lost markers into losses: findings that differ only in their
 * transactions. A few of each loss are its examples. The others stay in scratch space, as the
 * {@link FurtherKeys} of the first example.
 */
final class MarkerLosses {
  /** In a loss of up to so many markers, each is an example. */
  private static final int SMALL_LOSS = 10;

  private final PartitionContext context;
  private final ScanRequest request;
  private final List<Finding> findings;

  /**
   * @param index in {@link #findings}
   */
  private record Row(int index, String fingerprint, long firstOffset, Long offset) {
    /** That of a report, within one loss. */
    static final Comparator<Row> ORDER =
        Comparator.comparing(Row::offset, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(Row::fingerprint);

    void write(Block out) {
      out.putLong(index)
          .putText(fingerprint)
          .putLong(firstOffset)
          .putLong(Objects.requireNonNullElse(offset, Long.MIN_VALUE));
    }

    static Row read(Block in) {
      return new Row(in.getInt(), in.getText(), in.getLong(), orNull(in.getLong()));
    }

    private static Long orNull(long offset) {
      return offset == Long.MIN_VALUE ? null : offset;
    }

    FurtherKeys.Member asMemberOf(List<Finding> all) {
      return new FurtherKeys.Member(
          null,
          firstOffset,
          () -> fingerprint,
          new FurtherKeys.Stored(offset, () -> all.get(index)));
    }
  }

  /**
   * The examples have the lowest and the highest of each measure, so they bound every offset and
   * time of the loss.
   */
  private static final class Loss {
    final List<Row> rows = new ArrayList<>();

    /** The lowest value and its row, for each measure and for its negation. */
    final Map<Integer, Map.Entry<Long, Row>> lowest = new HashMap<>();

    void add(Row row, long[] measures) {
      rows.add(row);
      for (int i = 0; i < 2 * measures.length; i++) {
        long value = i % 2 == 0 ? measures[i / 2] : ~measures[i / 2];
        lowest.merge(
            i,
            Map.entry(value, row),
            (known, other) -> other.getKey() < known.getKey() ? other : known);
      }
    }
  }

  /**
   * @param findings of any kinds, in any order
   */
  MarkerLosses(PartitionContext context, ScanRequest request, List<Finding> findings) {
    this.context = context;
    this.request = request;
    this.findings = findings;
  }

  /** The examples, and all findings that are about no marker. */
  List<Finding> examples(List<LossOptions.Choice> setApart) {
    if (findings.stream()
        .filter(MarkerLosses::mayHaveExample)
        .skip(request.listing().options().fewKeys())
        .findAny()
        .isEmpty()) {
      return List.copyOf(findings);
    }
    List<Predicate<String>> choices = setApart.stream().map(this::withAliases).toList();
    List<Finding> examples = new ArrayList<>();
    Map<List<Object>, Loss> losses = new LinkedHashMap<>();
    for (int i = 0; i < findings.size(); i++) {
      Finding finding = findings.get(i);
      if (mayHaveExample(finding)) {
        List<Boolean> chosen =
            choices.stream().map(each -> each.test(finding.fingerprint())).toList();
        losses
            .computeIfAbsent(List.of(formOf(finding), chosen), any -> new Loss())
            .add(
                new Row(i, finding.fingerprint(), FindingOffsets.of(finding), finding.offset()),
                measuresOf(finding));
      } else {
        examples.add(finding);
      }
    }
    losses.values().forEach(loss -> examples.addAll(examplesOf(loss)));
    return examples;
  }

  /** A transaction that is open on all replicas gets a step of its own in the plan. */
  private static boolean mayHaveExample(Finding finding) {
    return KindTable.of(finding).lack().isMarker()
        && finding.key() == null
        && finding.replica() != null
        && finding.fault() != null
        && !finding.fault().records().isEmpty()
        && !finding.detail().open().isOnAllReplicas();
  }

  private Predicate<String> withAliases(LossOptions.Choice choice) {
    Set<String> byAlias = Aliases.muted(findings, choice.fingerprints(), UnaryOperator.identity());
    byAlias.addAll(Aliases.muted(findings, choice.fingerprints(), choice.redaction()));
    return each -> choice.has(each) || byAlias.contains(each);
  }

  /**
   * All of a finding that the assessment, the plan and the summary depend on, apart from its
   * measures.
   */
  private List<Object> formOf(Finding finding) {
    int replica =
        context.replicas().stream().map(Replica::name).toList().indexOf(finding.replica());
    return List.of(
        FindingGroup.cause(finding),
        finding.confidence(),
        finding.detail().facts(),
        finding.fault().event(),
        finding.hasAssumedPlace(),
        finding.offset() == null,
        finding.candidateOffsets().isEmpty(),
        finding.producerId() == null,
        finding.detail().loss().written() == null,
        finding.detail().loss().decidedMs() == null,
        finding.fault().records().stream()
            .anyMatch(each -> each.first() < context.lastStableOffsets()[replica]),
        finding.readings().stream()
            .map(each -> each.faults().stream().map(Fault::event).distinct().toList())
            .toList(),
        finding.timeline().stream().map(TimelineEntry::confidence).toList(),
        finding.effects().stream()
            .filter(each -> each.seen() != null)
            .map(each ->
                Arrays.asList(each.replicas(), each.seen().kind(), each.seen().isCommitted()))
            .collect(Collectors.toSet()));
  }

  /** Findings of one form have as many, and those of one index correspond. */
  private static long[] measuresOf(Finding finding) {
    LongStream.Builder all = LongStream.builder();
    Stream.of(finding.fault().records(), finding.candidateOffsets())
        .filter(ranges -> !ranges.isEmpty())
        .forEach(
            ranges -> all.add(ranges.get(0).first()).add(ranges.get(ranges.size() - 1).last()));
    Stream.ofNullable(finding.offset()).forEach(all::add);
    finding
        .timeline()
        .forEach(each ->
            all.add(each.fromMs()).add(Objects.requireNonNullElse(each.untilMs(), each.fromMs())));
    LossDetail.Offsets.possibleFor(finding)
        .ifPresent(offsets -> all.add(offsets.span().first()).add(offsets.span().last()));
    return all.build().toArray();
  }

  private List<Finding> examplesOf(Loss loss) {
    ScanRequest.Listing listing = request.listing();
    loss.rows.sort(Row.ORDER);
    boolean isSmall =
        loss.rows.size()
            <= Math.max(FindingGroup.FEW, Math.min(SMALL_LOSS, listing.options().fewKeys()));
    Set<Row> chosen =
        new LinkedHashSet<>(isSmall ? loss.rows : loss.rows.subList(0, FindingGroup.FEW));
    loss.lowest.values().forEach(each -> chosen.add(each.getValue()));
    ListWriter<Row> others = new ListWriter<>(listing.scratch(), Row::write, Row::read);
    loss.rows.stream()
        .filter(row -> !chosen.contains(row))
        .sorted(Comparator.comparingLong(Row::firstOffset))
        .forEach(others::add);
    List<Finding> examples = new ArrayList<>();
    chosen.forEach(row -> examples.add(findings.get(row.index)));
    examples.set(0, withFurther(examples.get(0), others.toList(), findings));
    return examples;
  }

  private static Finding withFurther(Finding example, List<Row> others, List<Finding> all) {
    return example.withDetail(
        example.detail().with(new FurtherKeys(LazyList.map(others, row -> row.asMemberOf(all)))));
  }
}
