package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.MissingSegmentFinding;
import org.logdiff.analysis.diagnosis.check.account.SegmentTraces;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.DamagedStretches;
import org.logdiff.analysis.diagnosis.compare.scan.DamagedTails;
import org.logdiff.analysis.diagnosis.compare.scan.DifferenceScan;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.CutShort;
import org.logdiff.analysis.evidence.replica.LastStop;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.TailCase;
import org.logdiff.analysis.evidence.replica.walk.SegmentOverlap;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.Damage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Turns damaged stretches of logs into findings (docs/internals/semantics.md, 5.3, row "damaged
 * log").
 */
final class DamageFindings {
  private final PartitionContext context;
  private final DamagedTails tails;

  DamageFindings(PartitionContext context, DamagedTails tails) {
    this.context = context;
    this.tails = tails;
  }

  Finding finding(DamagedStretches.Stretch stretch) throws IOException {
    DifferenceScan.DamagedSpan span = stretch.first();
    Replica replica = context.replicas().get(span.replica());
    Damage damage = span.damage();
    Optional<Entry> missing = SegmentTraces.behind(replica, span.file(), damage);
    if (missing.isPresent()) {
      return MissingSegmentFinding.of(
          context.partition(), context.topicId(), replica, missing.get());
    }
    long position = replica.originalPosition(span.file(), damage.position());
    Optional<TailCase> tail = tails.caseOf(stretch.source());
    boolean isTorn = tail.map(TailCase::isTorn).orElse(false);
    FindingKind kind = isTorn ? FindingKind.TORN_TAIL : FindingKind.DAMAGED_BATCH;
    Optional<SegmentOverlap> overlap = SegmentOverlap.behind(replica, span.file(), damage);
    Optional<OffsetRange> blocking = isTorn ? Optional.empty() : blockingOffsets(span);
    boolean isUnknownTail = tail.equals(Optional.of(TailCase.UNKNOWN));
    List<Reading> ifCut =
        isTorn || isUnknownTail || replica.copy().wasSeenRunning()
            ? List.of()
            : ifCutShort(replica.view(), span);
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            Shown.fileName(span.file())
                + ", position "
                + position
                + ": "
                + damage.contrast()
                + (stretch.spans() > 1 ? "; likewise for " + stretch.spans() + " batches" : ""),
            "5.3 q"));
    tail.flatMap(t -> step(t, replica.lastStop(), span.expectedOffset())).ifPresent(steps::add);
    return new FindingBuilder(
            kind,
            Fingerprint.of(
                kind,
                context.partition() + "/" + span.file().getFileName(),
                context.topicId(),
                Fingerprint.node(replica.nodeId(), replica.name()),
                null,
                position),
            replica.name(),
            overlap
                .map(SegmentOverlap::inWords)
                .orElse(
                    summary(
                        replica,
                        replica.originalLength(span.file(), damage.position(), damage.length()),
                        isTorn)))
        .among(null, blocking.stream().toList())
        .detail(
            FindingDetail.of(it -> {
              it.files.doSegmentsOverlap = overlap.isPresent();
              it.files.blocksFollower = blocking.isPresent();
            }))
        .reasoning(steps)
        .effects(
            List.of(
                new Effect(
                    replica.name(),
                    null,
                    overlap.isPresent() ? SegmentOverlap.EFFECT : effect(tail, span.damage()),
                    null)))
        .exhibits(
            List.of(
                new Exhibit(
                    replica.name(),
                    span.file(),
                    damage.position(),
                    damage.length(),
                    null,
                    damage.fieldAsStored())))
        .causes(isUnknownTail ? bothReadings() : ifCut)
        .doubtedIf(
            !ifCut.isEmpty(),
            replica.copy().mayHaveRun()
                ? CopyDoubt.Reason.CUT_WHILE_RUNNING
                : CopyDoubt.Reason.FILE_CUT_SHORT)
        .build();
  }

  /**
   * The damaged offsets, if another replica has yet to fetch them. A follower rejects a response
   * with a corrupt batch, and asks for the same offset again ({@code
   * AbstractFetcherThread.processFetchRequest}, Kafka 4.4.0).
   */
  private Optional<OffsetRange> blockingOffsets(DifferenceScan.DamagedSpan span) {
    Replica damaged = context.replicas().get(span.replica());
    long first = span.expectedOffset();
    long last =
        context.ranges().get(span.replica()).unknown().stream()
            .filter(range -> range.contains(first))
            .mapToLong(OffsetRange::last)
            .max()
            .orElse(first);
    return context.replicas().stream()
        .filter(other -> other != damaged)
        .flatMap(other -> {
          long lastNeeded = Math.min(last, endToFetch(damaged, other) - 1);
          return Stream.of(lastNeeded)
              .filter(offset -> offset >= Math.max(first, other.logEndOffset()));
        })
        .max(Long::compare)
        .map(offset -> new OffsetRange(first, offset));
  }

  /** A replica that can lead, or has followed a later leader, needs only the committed records. */
  private long endToFetch(Replica damaged, Replica other) {
    Placement placement =
        context.cluster().placement(TopicPartition.parse(context.partition()).orElseThrow());
    boolean canDoWithout =
        placement.isKnown()
            ? other
                .nodeId()
                .filter(node -> placement.isr().contains(node) || placement.elr().contains(node))
                .isPresent()
            : other.leaderEpochs().latest().orElse(-1)
                > damaged.leaderEpochs().latest().orElse(Integer.MAX_VALUE);
    long committed = damaged.committedBelow();
    return canDoWithout ? committed : Math.max(committed, damaged.logEndOffset());
  }

  private static List<Reading> ifCutShort(EvidenceView view, DifferenceScan.DamagedSpan span) {
    Damage damage = span.damage();
    return CutShort.of(view, span.file(), damage, damage.position(), damage.length())
        .map(cut ->
            List.of(
                new Reading(
                    FindingKind.DAMAGED_BATCH,
                    List.of("the broker's file has " + cut.sizeBytes() + " bytes too"))))
        .orElse(List.of());
  }

  private static String summary(Replica replica, long damagedBytes, boolean isTorn) {
    if (isTorn) {
      return "the last batch of " + replica.name() + " is incomplete";
    }
    return damagedBytes > 0
        ? damagedBytes + " bytes of " + replica.name() + " are damaged"
        : "a segment of " + replica.name() + " is truncated between two batches";
  }

  /** How the last stop tells what damage at the end of the log is. */
  private static Optional<Step> step(TailCase tail, LastStop stop, long firstOffset) {
    String point =
        "the recovery point is "
            + (stop.recoveryPoint().isPresent()
                ? Long.toString(stop.recoveryPoint().getAsLong())
                : "not recorded")
            + ", and the damage begins at offset "
            + firstOffset;
    return switch (tail) {
      case UNFLUSHED ->
          observed(
              "it is the end of the log; the log dir has no clean shutdown marker, "
                  + point
                  + ": it was not flushed yet when the broker stopped");
      case FLUSHED ->
          observed(
              "it is the end of the log; the log dir has no clean shutdown marker, but "
                  + point
                  + ": it had been flushed whole");
      case STOPPED_CLEANLY ->
          observed(
              "it is the end of the log, and the log dir has the clean shutdown marker: it had been"
                  + " written whole");
      case CUT_SHORT, UNKNOWN -> Optional.empty();
    };
  }

  private static Optional<Step> observed(String statement) {
    return Optional.of(new Step(Confidence.OBSERVED, statement, "5.3 q"));
  }

  private static String effect(Optional<TailCase> tail, Damage damage) {
    if (tail.isEmpty()) {
      return CutShort.effectOf(damage.kind(), damage.length());
    }
    return switch (tail.get()) {
      case UNFLUSHED, CUT_SHORT -> "none: " + AtStart.CUTS_TORN_BATCH.words();
      case FLUSHED -> AtStart.CUTS_DAMAGE.words() + "; records that were safe are lost with it";
      case STOPPED_CLEANLY ->
          AtStart.OVERLOOKS_DAMAGE.words()
              + "; reads that reach"
              + " it fail, and followers cannot copy it";
      case UNKNOWN ->
          "if the broker was stopped cleanly, reads that reach the damage fail, and followers"
              + " cannot copy it; else "
              + AtStart.CUTS_DAMAGE.words();
    };
  }

  private static List<Reading> bothReadings() {
    return List.of(
        new Reading(
            FindingKind.DAMAGED_BATCH,
            List.of("it had been written and flushed whole before the broker stopped")),
        new Reading(
            FindingKind.TORN_TAIL,
            List.of("the broker or its host crashed, and it had not been flushed")));
  }
}
