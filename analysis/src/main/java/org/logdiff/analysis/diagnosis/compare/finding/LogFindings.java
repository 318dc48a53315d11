package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.Conflicts;
import org.logdiff.analysis.diagnosis.compare.scan.DamagedStretches;
import org.logdiff.analysis.diagnosis.compare.scan.DifferenceScan;
import org.logdiff.analysis.diagnosis.compare.scan.EpochOrder;
import org.logdiff.analysis.diagnosis.compare.scan.LonelyBatches;
import org.logdiff.analysis.diagnosis.compare.scan.MisplacedSide;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.privacy.Shown;

/**
 * Findings about logs as such (docs/internals/semantics.md, 5.3): gaps without a cleaner, and
 * damage.
 */
public final class LogFindings {
  private final PartitionContext context;
  private final Survey survey;

  private final List<NotExamined> notes;

  LogFindings(PartitionContext context, Survey survey, List<NotExamined> notes) {
    this.context = context;
    this.survey = survey;

    this.notes = notes;
  }

  List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();

    Set<String> known = new HashSet<>();
    for (Conflicts.Conflict conflict : survey.conflicts.listed()) {
      if (conflict.isHeaderOnly()) {
        headerOnly(conflict)
            .filter(finding -> known.add(finding.fingerprint()))
            .ifPresent(findings::add);
      }
    }
    for (EpochOrder order : survey.epochOrder) {
      for (EpochOrder.OutOfOrder epoch : order.found()) {
        Finding finding = outOfOrder(epoch);
        if (known.add(finding.fingerprint())) {
          findings.add(finding);
        }
      }
    }
    for (LonelyBatches.Misplaced misplaced : survey.lonely.misplaced()) {
      misplaced(misplaced).stream()
          .filter(finding -> known.add(finding.fingerprint()))
          .forEach(findings::add);
    }
    DamageFindings damages = new DamageFindings(context, survey.tails);
    for (DamagedStretches.Stretch stretch : DamagedStretches.of(survey.damages)) {
      findings.add(damages.finding(stretch));
    }
    notesOnWhatWasNotRead();
    return findings;
  }

  /**
   * Row "gap without a cleaner": offsets that a replica lacks although nothing was ever cleaned.
   *
   * @param lacking per replica
   */
  List<Finding> lossesWithoutCleaner(OffsetRanges[] lacking) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      for (OffsetRange range : lacking[r].toList()) {
        long last = Math.min(range.last(), context.ranges().get(r).end() - 1);
        if (range.first() <= last) {
          findings.add(lossWithoutCleaner(r, new OffsetRange(range.first(), last)));
        }
      }
    }
    return findings;
  }

  /** Only the leader epoch differs, which lies outside the checksum: one header is damaged. */
  private Optional<Finding> headerOnly(Conflicts.Conflict conflict) throws IOException {
    Replica a = context.replicas().get(conflict.replica());
    Replica b = context.replicas().get(conflict.other());
    boolean aAgrees = agrees(a, conflict.offset(), conflict.epoch());
    boolean bAgrees = agrees(b, conflict.offset(), conflict.otherEpoch());
    if (aAgrees && bAgrees) {
      return Optional.empty(); // a producer has sent the batch again, to the next leader
    }
    Replica damaged = aAgrees == bAgrees ? null : aAgrees ? b : a;
    return Optional.of(
        headerDamage(
            damaged,
            conflict.offset(),
            "partitionLeaderEpoch is "
                + conflict.epoch()
                + " on "
                + a.name()
                + " and "
                + conflict.otherEpoch()
                + " on "
                + b.name()
                + "; all that the checksum covers is equal, and it does not cover this field",
            new Exhibits()
                .batch(a, conflict.offset(), "leader epoch " + conflict.epoch())
                .batch(b, conflict.offset(), "leader epoch " + conflict.otherEpoch())
                .toList()));
  }

  private Finding outOfOrder(EpochOrder.OutOfOrder epoch) throws IOException {
    Replica replica = context.replicas().get(epoch.replica());
    return headerDamage(
        replica,
        epoch.offset(),
        "partitionLeaderEpoch is "
            + epoch.epoch()
            + ", out of order with the batches around it; leader-epoch-checkpoint says "
            + epoch.expected()
            + " there, and the checksum does not cover this field",
        new Exhibits().batch(replica, epoch.offset(), "leader epoch " + epoch.epoch()).toList());
  }

  private static boolean agrees(Replica replica, long offset, int epoch) {
    return replica.leaderEpochs().epochAt(offset).orElse(Integer.MIN_VALUE) == epoch;
  }

  private List<Finding> misplaced(LonelyBatches.Misplaced misplaced) throws IOException {
    Replica a = context.replicas().get(misplaced.replica());
    if (misplaced.replica() == misplaced.other()) {
      return List.of(
          headerDamage(
              a,
              misplaced.offset(),
              "the last batch of "
                  + a.name()
                  + " is at "
                  + misplaced.otherOffset()
                  + ", and by its broker's checkpoint at "
                  + misplaced.offset()
                  + "; they differ in one bit, and the checksum does not cover baseOffset",
              new Exhibits()
                  .batch(a, misplaced.otherOffset(), "base offset " + misplaced.otherOffset())
                  .toList()));
    }
    Replica b = context.replicas().get(misplaced.other());
    String seen =
        "the same batch is at "
            + misplaced.offset()
            + " on "
            + a.name()
            + " and at "
            + misplaced.otherOffset()
            + " on "
            + b.name()
            + "; the checksum does not cover baseOffset";
    List<Exhibit> exhibits =
        new Exhibits()
            .batch(a, misplaced.offset(), "base offset " + misplaced.offset())
            .batch(b, misplaced.otherOffset(), "base offset " + misplaced.otherOffset())
            .toList();
    MisplacedSide side = MisplacedSide.damaged(misplaced, context.replicas()).orElse(null);
    if (side == null) {
      return List.of(headerDamage(null, misplaced.offset(), seen, exhibits));
    }
    String why =
        side.isTaken()
            ? ". Another replica has a different batch at " + side.first()
            : ". Fewer replicas have it at " + side.first();
    return side.holders().stream()
        .map(r -> headerDamage(context.replicas().get(r), side.first(), seen + why, exhibits))
        .toList();
  }

  private Finding headerDamage(
      Replica replica, long offset, String statement, List<Exhibit> exhibits) {
    return new FindingBuilder(
            FindingKind.DAMAGED_BATCH,
            context.fingerprint(FindingKind.DAMAGED_BATCH, replica, offset),
            replica == null ? null : replica.name(),
            "a batch header is damaged outside its checksum")
        .confidence(Confidence.DERIVED)
        .at(offset)
        .reasoning(List.of(new Step(Confidence.OBSERVED, statement, "5.3 q")))
        .exhibits(exhibits)
        .build();
  }

  private Finding lossWithoutCleaner(int r, OffsetRange range) throws IOException {
    Replica replica = context.replicas().get(r);
    Exhibits exhibits =
        new Exhibits()
            .absence(replica, range.last(), "lacks these offsets; its next batch is here");
    for (int q = 0; q < context.replicas().size(); q++) {
      if (q != r && context.ranges().get(q).covers(range.first())) {
        exhibits.batch(context.replicas().get(q), range.first(), "has the first of them");
      }
    }
    boolean endsWithSegment =
        replica.inventory().has(EvidenceKind.SEGMENT_BORDERS)
            && replica.isSegmentBase(range.last() + 1);
    return new FindingBuilder(
            FindingKind.UNEXPLAINED_LOSS,
            context.fingerprint(FindingKind.UNEXPLAINED_LOSS, replica, range.first()),
            replica.name(),
            replica.name()
                + " lacks "
                + Offsets.named(range)
                + " in a log that was never compacted")
        .confidence(Confidence.DERIVED)
        .among(range.count() == 1 ? range.first() : null, List.of(range))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "another replica has records at "
                        + Offsets.text(range)
                        + "; "
                        + replica.name()
                        + " covers these offsets and has none",
                    null),
                new Step(
                    Confidence.OBSERVED,
                    "no replica's cleaner-offset-checkpoint names this partition, and no batch of"
                        + " it was rewritten by a cleaner",
                    "5.3 p")))
        .assumptions(List.of("the topic has never been compacted"))
        .effects(
            List.of(
                new Effect(
                    replica.name(),
                    null,
                    "consumers never get " + Offsets.text(range) + " from it",
                    null)))
        .doubtedIf(endsWithSegment, CopyDoubt.Reason.SEGMENT_LEFT_OUT)
        .causes(
            endsWithSegment
                ? List.of(
                    new Reading(
                        FindingKind.UNEXPLAINED_LOSS, List.of("it is missing on the broker too")))
                : List.of())
        .exhibits(exhibits.toList())
        .build();
  }

  private void notesOnWhatWasNotRead() {
    for (int r = 0; r < context.replicas().size(); r++) {
      int replica = r;
      long listed = survey.damages.stream().filter(d -> d.replica() == replica).count();
      if (survey.damagedSpans[r] > listed) {
        notes.add(
            new NotExamined(
                context.name(r),
                (survey.damagedSpans[r] - listed) + " more damaged stretches",
                "only the first ones are listed",
                true));
      }
    }
    for (DifferenceScan.UnreadSpan span : survey.unread) {
      notes.add(
          new NotExamined(
              context.name(span.replica()),
              Shown.fileName(span.file())
                  + ", position "
                  + context
                      .replicas()
                      .get(span.replica())
                      .originalPosition(span.file(), span.position())
                  + ", "
                  + span.length()
                  + " bytes",
              span.why(),
              true));
    }
    if (survey.conflicts.notListed() > 0) {
      notes.add(
          new NotExamined(
              null,
              survey.conflicts.notListed() + " more conflicting offsets",
              "only the first ones of each stretch are listed",
              false));
    }
  }
}
