package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.scan.LackedRecords;
import org.logdiff.analysis.diagnosis.compare.scan.LackedRecords.Count;
import org.logdiff.analysis.diagnosis.compare.scan.LackedRecords.Split;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Compaction excuses a difference only while the topic is compacted (docs/internals/semantics.md,
 * 5.3). After that, no cleaner makes the replicas equal, and each record counts. A record without a
 * key always counts: no later record supersedes it, and yet a cleaner removes it.
 *
 * <p>A finding names a replica that has the records, and has an effect for each replica that lacks
 * some of them. Together, the named replicas have all such records.
 *
 * <p>To count all records needs evidence of today's {@code cleanup.policy}. Kafka's default counts
 * only if the metadata log shows that the topic's own {@code compact} was removed, because a
 * broker's properties file can change the default.
 */
public final class UnevenCompaction {
  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final TopicConfiguration configuration;
  private final List<Finding> others;
  private final boolean isUncompacted;

  /**
   * @param others the partition's other findings
   */
  public UnevenCompaction(PartitionEvidence evidence, List<Finding> others) {
    this.evidence = evidence;
    this.others = others;
    context = evidence.context();
    configuration = context.cluster().configuration();
    isUncompacted =
        context.replicas().stream()
            .allMatch(replica -> configuration.isShownUncompacted(replica.nodeId()));
  }

  /** Reads the logs again, but only if they differ in records that count. */
  public List<Finding> findings(ScanRequest request, ParallelWalk walk) throws IOException {
    OffsetRanges[] lacking =
        isUncompacted ? evidence.survey().lacking : evidence.survey().lackingKeyless;
    if (Arrays.stream(lacking).allMatch(OffsetRanges::isEmpty)
        || !(isUncompacted || wasCompacted())) {
      return List.of();
    }
    int judged = numbers().filter(r -> !hasLostOtherwise(r)).map(r -> 1 << r).sum();
    Map<Split, Count> all = new HashMap<>();
    walk.walk(
        () -> new LackedRecords(context.ranges(), judged, !isUncompacted, this::isCommitted),
        scan -> scan.counts().forEach((split, count) -> all.merge(split, count, Count::plus)),
        request.progress().apply("counting the records that differ"));
    List<Finding> findings = new ArrayList<>();
    while (!all.isEmpty()) {
      int fullest =
          numbers()
              .boxed()
              .max(Comparator.comparingLong(r -> records(all, split -> has(split.holders(), r))))
              .orElseThrow();
      Map<Split, Count> own = new HashMap<>(all);
      own.keySet().removeIf(split -> !has(split.holders(), fullest));
      findings.add(finding(fullest, own));
      all.keySet().removeAll(own.keySet());
    }
    return findings;
  }

  private boolean hasLostOtherwise(int r) {
    return others.stream()
        .filter(finding -> context.name(r).equals(finding.replica()))
        .anyMatch(finding ->
            finding.kind() == FindingKind.UNEXPLAINED_LOSS
                || finding.kind() == FindingKind.MISSING_SEGMENT);
  }

  /** The ledger caches the transactions that it has read, so one thread asks it at a time. */
  private synchronized boolean isCommitted(SegmentCursor batch) {
    return evidence.transactions().ledger().of(batch.producerId(), batch.baseOffset())
        == Outcomes.Outcome.COMMITTED;
  }

  private Finding finding(int holder, Map<Split, Count> counts) throws IOException {
    Replica replica = context.replicas().get(holder);
    Count total = counts.values().stream().reduce(Count::plus).orElseThrow();
    OffsetRange offsets = new OffsetRange(total.firstOffset(), total.lastOffset());
    int holders = counts.keySet().stream().mapToInt(Split::holders).reduce(-1, (a, b) -> a & b);
    int lacking = counts.keySet().stream().mapToInt(Split::lacking).reduce(0, (a, b) -> a | b);
    boolean lackAll = counts.keySet().stream().allMatch(split -> split.lacking() == lacking);
    String difference =
        "%s %s %s that %s %s"
            .formatted(
                Words.and(names(holders)),
                Integer.bitCount(holders) == 1 ? "has" : "have",
                inWords(total.records()),
                lackAll ? Words.and(names(lacking)) : Words.or(names(lacking)),
                lackAll && Integer.bitCount(lacking) > 1 ? "lack" : "lacks");
    List<String> assumptions = assumptions(replica);
    return new FindingBuilder(
            FindingKind.UNEVEN_COMPACTION,
            // Without an offset, because retention deletes the first records one after another.
            context.fingerprint(FindingKind.UNEVEN_COMPACTION, replica, 0),
            replica.name(),
            difference + " (within " + Offsets.named(offsets) + "). " + outlook())
        .confidence(assumptions.isEmpty() ? Confidence.DERIVED : Confidence.INFERRED)
        .among(offsets.first(), List.of(offsets))
        .reasoning(
            List.of(
                new Step(Confidence.OBSERVED, difference, null),
                new Step(
                    Confidence.DERIVED,
                    isUncompacted
                        ? "cleanup.policy does not include compact now, so consumers expect every record, and no cleaner runs"
                        : "a cleaner removes every record without a key, although no later record supersedes it",
                    "5.3")))
        .assumptions(assumptions)
        .effects(
            numbers()
                .filter(r -> has(lacking, r))
                .mapToObj(r -> effect(r, records(counts, split -> has(split.lacking(), r))))
                .toList())
        .exhibits(
            new Exhibits().batch(replica, offsets.first(), "the first of these records").toList())
        .build();
  }

  private String outlook() {
    if (!isUncompacted) {
      return "Compaction removes such records, so the next pass can destroy their last copy";
    }
    return "The topic "
        + (wasCompacted() ? "was" : "was probably")
        + " compacted, but is not now, so no cleaner will make the replicas equal";
  }

  private Effect effect(int r, long lacked) {
    return new Effect(
        context.name(r),
        null,
        "consumers get " + inWords(lacked) + " fewer",
        List.of(context.name(r)),
        null);
  }

  private List<String> assumptions(Replica replica) {
    List<String> assumptions = new ArrayList<>();
    if (!wasCompacted()) {
      assumptions.add("the topic was compacted at a time that the evidence does not show");
    }
    if (isUncompacted
        && !configuration.last(replica.nodeId()).value(ConfigKey.CLEANUP_POLICY).isKnown()) {
      assumptions.add("the brokers' properties files do not set log.cleanup.policy=compact");
    }
    return assumptions;
  }

  private boolean wasCompacted() {
    return evidence.survey().cleanedMask != 0
        || configuration.wasSetToCompact(Optional.empty())
        || context.replicas().stream().anyMatch(replica -> replica.cleanedTo().isPresent());
  }

  private static long records(Map<Split, Count> counts, Predicate<Split> which) {
    return counts.entrySet().stream()
        .filter(each -> which.test(each.getKey()))
        .mapToLong(each -> each.getValue().records())
        .sum();
  }

  private String inWords(long records) {
    return Figures.count(records, "record") + (isUncompacted ? "" : " without a key");
  }

  private List<String> names(int mask) {
    return numbers().filter(r -> has(mask, r)).mapToObj(context::name).toList();
  }

  private IntStream numbers() {
    return IntStream.range(0, context.replicas().size());
  }

  private static boolean has(int mask, int r) {
    return (mask & 1 << r) != 0;
  }
}
