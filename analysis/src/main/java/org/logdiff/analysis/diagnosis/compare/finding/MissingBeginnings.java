package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.LogStartFacts;
import org.logdiff.analysis.diagnosis.check.account.CompactedLogStart;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.finding.LogStarts.Gap;
import org.logdiff.analysis.diagnosis.compare.finding.LogStarts.Proof;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Reports the replicas that lack the beginning of the log. A follower raises its log start to its
 * leader's, and never fetches below it ({@code ReplicaFetcherThread.processPartitionData}, Kafka
 * 4.2.1). So nothing heals such a replica, and its election deletes the records everywhere.
 */
public final class MissingBeginnings {
  private final PartitionContext context;
  private final List<Gap> gaps;

  public MissingBeginnings(PartitionContext context, List<NotExamined> notes) throws IOException {
    this.context = context;
    gaps =
        context.replicas().stream().mapToLong(Replica::logStartOffset).distinct().count() == 1
            ? List.of()
            : new LogStarts(context, notes).unexplained();
  }

  /** Whether {@link #addTo} needs the keys that differ. */
  public boolean dependOnKeys() {
    return gaps.stream().anyMatch(MissingBeginnings::dependsOnKeys);
  }

  private static boolean dependsOnKeys(Gap gap) {
    return gap.proof() != Proof.NONE && gap.retention().isCompacted();
  }

  /** For each replica, the offset from which it should have the latest value of every key. */
  public long[] dueFromOffsets() {
    long[] offsets = context.ranges().stream().mapToLong(ReplicaRange::start).toArray();
    gaps.stream()
        .filter(MissingBeginnings::dependsOnKeys)
        .forEach(gap -> offsets[context.replicas().indexOf(gap.replica())] = gap.firstKeptOffset());
    return offsets;
  }

  public void addTo(PartitionDraft draft) throws IOException {
    LostBeginning.addTo(draft, context);
    for (Gap gap : gaps) {
      if (gap.proof() == Proof.NONE) {
        if (!gap.retention().refusesDeleteRecords() || mayHaveLostCompact(gap)) {
          draft.addNotes(List.of(unknownRetention(gap)));
        }
        continue;
      }
      long keys = dependsOnKeys(gap) ? lackedKeys(gap, draft.differingKeys()) : 0;
      if (keys > 0 || !dependsOnKeys(gap)) {
        draft.addFindings(List.of(finding(gap, keys)));
        draft.removeNotes(
            CompactedLogStart.notes(context.replicas(), context.cluster().configuration()).stream()
                .filter(note -> gap.replica().name().equals(note.replica()))
                .toList());
      }
    }
  }

  /**
   * Whether the topic has its policy from the brokers, and {@link CompactedLogStart} has no note. A
   * topic whose own settings are not known may well have {@code compact,delete}.
   */
  private boolean mayHaveLostCompact(Gap gap) {
    TopicConfiguration topic = context.cluster().configuration();
    return topic.areOwnSettingsKnown()
        && gap.holder().logEndOffset() >= gap.replica().logEndOffset()
        && CompactedLogStart.notes(context.replicas(), topic).stream()
            .noneMatch(note -> gap.replica().name().equals(note.replica()));
  }

  /** If only the cleaner's checkpoint tells the policy, the records are probably live values. */
  private NotExamined unknownRetention(Gap gap) {
    TopicConfiguration topic = context.cluster().configuration();
    boolean mayBeOnlyCompacted =
        gap.retention().refusesDeleteRecords() || topic.losesCompaction(gap.holder().nodeId());
    return new NotExamined(
            gap.replica().name(),
            Offsets.named(gap.offsets()),
            gap.holder().name()
                + " still has them, and the retention that would explain this is not known; give the settings of the topic and the broker with --config",
            mayBeOnlyCompacted)
        .withCause(NotExamined.Cause.FAULT_FITS_TOO);
  }

  /**
   * Row "only superseded values". Counts the values that neither a later record nor retention makes
   * obsolete.
   */
  private long lackedKeys(Gap gap, DifferingKeys keys) throws IOException {
    int holder = context.replicas().indexOf(gap.holder());
    int own = context.replicas().indexOf(gap.replica());
    Batches batches = new Batches(gap.holder(), gap.offsets().first());
    SegmentCursor batch = batches.next();
    long count = 0;
    for (DifferingKeys.Key key : keys.listed()) {
      long offset = key.valueOffsets().get(holder);
      if (gap.offsets().contains(offset)
          && key.valueOffsets().get(own) < 0
          && isUndisputed(key, offset)) {
        while (batch != null && batch.lastOffset() < offset) {
          batch = batches.next();
        }
        count +=
            batch != null && gap.retention().hasExpired(batch.maxTimestamp(), gap.atMs()) ? 0 : 1;
      }
    }
    return count;
  }

  /** A value that another complete log has dropped may be one whose tombstone the holder missed. */
  private boolean isUndisputed(DifferingKeys.Key key, long offset) {
    return IntStream.range(0, context.replicas().size())
        .noneMatch(r ->
            context.ranges().get(r).covers(offset)
                && !context.ranges().get(r).mayHide(offset, offset)
                && key.valueOffsets().get(r) < 0);
  }

  private Finding finding(Gap gap, long keys) throws IOException {
    Replica replica = gap.replica();
    FindingKind kind =
        gap.proof() == Proof.PROVEN
            ? FindingKind.MISSING_BEGINNING
            : FindingKind.POSSIBLY_MISSING_BEGINNING;
    boolean mayLackFiles = LogStarts.mayBeLeftOutOfCopy(replica);
    String offsets = Offsets.named(gap.offsets());
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            "the log starts at offset %d on %s, and at offset %d on %s"
                .formatted(
                    replica.logStartOffset(),
                    replica.name(),
                    gap.holder().logStartOffset(),
                    gap.holder().name()),
            null));
    steps.add(
        new Step(
            Confidence.DERIVED,
            "with "
                + gap.retention().presentSettings()
                + (gap.unequal().isPresent()
                    ? ", " + gap.holder().name() + " does not delete"
                    : ", no broker deletes")
                + " all of these records yet",
            "5.5"));
    gap.earlier()
        .ifPresent(settings ->
            steps.add(
                new Step(
                    Confidence.OBSERVED,
                    settings.inWords() + ", and each broker checks its retention at its own time",
                    null)));
    steps.add(
        new Step(
            Confidence.DERIVED,
            "a follower adopts its leader's log start offset, and never fetches below its own",
            "section 5"));
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, replica, replica.logStartOffset()),
            replica.name(),
            (mayLackFiles ? "the copy of " : "")
                + replica.name()
                + " lacks "
                + offsets
                + (keys == 0
                    ? ""
                    : keys == 1
                        ? " (the latest value of 1 key)"
                        : " (the latest values of " + Figures.count(keys, "key") + ")")
                + ", which "
                + gap.holder().name()
                + " has. "
                + cause(gap))
        .confidence(gap.assumptions().isEmpty() ? Confidence.DERIVED : Confidence.INFERRED)
        .among(gap.offsets().first(), List.of(gap.offsets()))
        .reasoning(steps)
        .assumptions(gap.assumptions())
        .effects(
            List.of(
                new Effect(
                    replica.name(),
                    null,
                    "once it has been the leader, no consumer gets " + offsets,
                    List.of(replica.name()),
                    null)))
        .doubtedIf(mayLackFiles, CopyDoubt.Reason.FIRST_SEGMENTS_LEFT_OUT)
        .detail(FindingDetail.of(it -> it.logStart = factsOf(gap)))
        .exhibits(
            new Exhibits()
                .batch(
                    gap.holder(),
                    gap.firstKeptOffset(),
                    "the first of these records that the present settings keep")
                .toList())
        .build();
  }

  private String cause(Gap gap) {
    if (gap.unequal().isPresent()) {
      return "The brokers' settings differ: "
          + gap.unequal().get().inWords()
          + (gap.unequal().get().other().isDeleted()
              ? ". If that limit is being raised broker by broker, these records had only expired"
              : "");
    }
    if (gap.retention().earlyDeletion().isPresent() && gap.proof() != Proof.EXPIRED) {
      LogLine line = gap.retention().earlyDeletion().get();
      return "Its retention deleted them although they were younger than retention.ms=%d (%s)"
          .formatted(RetentionOfStart.retentionMsIn(line), line.place());
    }
    return switch (gap.proof()) {
      case EXPIRED ->
          "These records had expired, because "
              + gap.earlier().orElseThrow().inWords()
              + ", and each broker checks its retention at its own time";
      case WITHOUT_HISTORY ->
          "Either the retention was raised after these records had expired, which is harmless, or a short purge deleted them on only some brokers; the evidence has no history of the settings to tell";
      case PROVEN, OPEN, NONE ->
          (gap.retention().assumedSettings().isPresent() ? "The assumed" : "The present")
              + " settings do not explain this"
              + gap.earlier()
                  .map(settings -> ", but " + settings.inWords())
                  .orElse(
                      mayBeRaisedInFile(gap)
                          ? ", but a lower retention in the broker's earlier properties file would, which is harmless"
                          : "");
    };
  }

  private boolean mayBeRaisedInFile(Gap gap) {
    return gap.proof() == Proof.OPEN
        && !gap.retention().refusesDeleteRecords()
        && !LogStarts.mayLackFiles(gap.replica())
        && context
            .cluster()
            .configuration()
            .isOfBrokerFile(ConfigKey.RETENTION_MS, gap.replica().nodeId());
  }

  /** The only given file stands in for the others, but the broker's own may be the cause. */
  private Optional<String> unknownSettings(Gap gap) {
    ConfigKey key =
        gap.retention().refusesDeleteRecords() ? ConfigKey.CLEANUP_POLICY : ConfigKey.RETENTION_MS;
    return gap.replica()
        .nodeId()
        .filter(_ ->
            gap.earlier().isEmpty()
                && gap.retention().earlyDeletion().isEmpty()
                && !LogStarts.mayLackFiles(gap.replica()))
        .filter(
            node -> context.cluster().configuration().isOfOtherBrokersFile(key, Optional.of(node)))
        .map(node -> "the properties file of broker " + node + " was not given");
  }

  private LogStartFacts factsOf(Gap gap) {
    return new LogStartFacts(
        gap.proof() == Proof.EXPIRED
            ? LogStartFacts.Retention.WAS_RAISED
            : gap.proof() == Proof.WITHOUT_HISTORY
                ? LogStartFacts.Retention.MAY_BE_RAISED
                : LogStartFacts.Retention.OTHER,
        gap.retention().refusesDeleteRecords(),
        gap.unequal().map(UnequalRetention::inWords).or(() -> unknownSettings(gap)).orElse(null));
  }
}
