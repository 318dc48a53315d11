package org.logdiff.analysis.diagnosis.check;

import static java.util.Objects.requireNonNull;
import static org.logdiff.analysis.evidence.replica.slim.Stored.each;
import static org.logdiff.analysis.evidence.replica.slim.Stored.eachValue;
import static org.logdiff.analysis.evidence.replica.slim.Stored.ifAny;
import static org.logdiff.analysis.evidence.replica.slim.Stored.orEmpty;

import java.util.List;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.check.start.StartMapping;
import org.logdiff.analysis.evidence.replica.slim.Stored;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Step;

/** Maps the result of a check to its form in a slim copy, and back. */
public final class CheckMapping {
  private CheckMapping() {}

  public static Stored.Check stored(QuotedCheck check) {
    return new Stored.Check(
        eachValue(check.logDirs(), findings -> each(findings, CheckMapping::stored)),
        eachValue(check.partitions(), CheckMapping::stored),
        each(check.notes(), CheckMapping::stored));
  }

  public static QuotedCheck restored(Stored.Check check) {
    return new QuotedCheck(
        eachValue(check.logDirs(), findings -> each(findings, CheckMapping::restored)),
        eachValue(check.partitions(), CheckMapping::restored),
        each(check.notes(), CheckMapping::restored));
  }

  private static Stored.CheckedPartition stored(CheckedPartition it) {
    return new Stored.CheckedPartition(
        it.partition(),
        it.topicId(),
        stored(it.replica()),
        each(it.findings(), CheckMapping::stored),
        it.findingsNotListed(),
        each(it.notExamined(), CheckMapping::stored));
  }

  private static CheckedPartition restored(Stored.CheckedPartition it) {
    return new CheckedPartition(
        requireNonNull(it.partition()),
        it.topicId(),
        restored(it.replica()),
        each(it.findings(), CheckMapping::restored),
        it.findingsNotListed(),
        each(it.notExamined(), CheckMapping::restored),
        Placement.UNKNOWN);
  }

  private static Stored.ReplicaSummary stored(ReplicaSummary it) {
    return new Stored.ReplicaSummary(
        it.name(),
        it.directory(),
        it.nodeId(),
        it.logStartOffset(),
        it.logEndOffset(),
        it.highWatermark(),
        it.lastStableOffset(),
        it.cleanedTo(),
        it.segments(),
        it.bytes(),
        it.damagedBytes(),
        ifAny(it.beyondStable(), b -> new Stored.BeyondStable(b.records(), b.batches(), b.bytes())),
        it.remoteStartOffset());
  }

  private static ReplicaSummary restored(Stored.ReplicaSummary it) {
    return new ReplicaSummary(
        it.name(),
        requireNonNull(it.directory()),
        it.nodeId(),
        it.logStartOffset(),
        it.logEndOffset(),
        it.highWatermark(),
        it.lastStableOffset(),
        it.cleanedTo(),
        it.segments(),
        it.bytes(),
        it.damagedBytes(),
        ifAny(it.beyondStable(), b -> new BeyondStable(b.records(), b.batches(), b.bytes())),
        it.remoteStartOffset());
  }

  private static Stored.NotExamined stored(NotExamined it) {
    return new Stored.NotExamined(
        it.replica(),
        it.what(),
        it.why(),
        it.leavesVerdictOpen(),
        it.isRemark(),
        it.cause().name());
  }

  private static NotExamined restored(Stored.NotExamined it) {
    return new NotExamined(
        it.replica(),
        requireNonNull(it.what()),
        requireNonNull(it.why()),
        it.leavesVerdictOpen(),
        it.isRemark(),
        it.cause() == null ? NotExamined.Cause.OTHER : NotExamined.Cause.valueOf(it.cause()));
  }

  private static Stored.Finding stored(Finding it) {
    return new Stored.Finding(
        it.kind().name(),
        it.fingerprint(),
        it.confidence().name(),
        it.replica(),
        it.offset(),
        it.candidateOffsets(),
        it.producerId(),
        it.summary(),
        each(it.reasoning(), s -> new Stored.Step(s.confidence().name(), s.statement(), s.rule())),
        it.assumptions(),
        each(it.effects(), CheckMapping::stored),
        each(it.exhibits(), CheckMapping::stored),
        each(it.readings(), CheckMapping::stored),
        ifAny(it.fault(), CheckMapping::stored),
        stored(it.detail(), FactMapping.namesOf(it)));
  }

  private static Finding restored(Stored.Finding it) {
    Fault fault = ifAny(it.fault(), CheckMapping::restored);
    Finding finding =
        new FindingBuilder(
                FindingKind.valueOf(it.kind()),
                requireNonNull(it.fingerprint()),
                it.replica(),
                requireNonNull(it.summary()))
            .confidence(Confidence.valueOf(it.confidence()))
            .among(it.offset(), it.candidateOffsets())
            .producerId(it.producerId())
            .reasoning(each(it.reasoning(), CheckMapping::restored))
            .assumptions(it.assumptions())
            .effects(each(it.effects(), CheckMapping::restored))
            .exhibits(each(it.exhibits(), CheckMapping::restored))
            .causes(each(it.readings(), CheckMapping::restored))
            .event(ifAny(fault, Fault::event))
            .assumedPlace(fault != null && fault.isPlaceAssumed())
            .records(fault == null ? List.of() : fault.records())
            .detail(it.detail() == null ? FindingDetail.NONE : restored(it.detail()))
            .build();
    return FactMapping.addedTo(finding, orEmpty(ifAny(it.detail(), Stored.Detail::facts)));
  }

  private static Step restored(Stored.Step it) {
    return new Step(Confidence.valueOf(it.confidence()), it.statement(), it.rule());
  }

  private static Stored.Effect stored(Effect it) {
    return new Stored.Effect(
        it.replica(),
        it.isolationLevel(),
        it.statement(),
        it.replicas(),
        ifAny(it.seen(), s -> new Stored.Seen(s.kind().name(), s.offset(), s.isCommitted())));
  }

  private static Effect restored(Stored.Effect it) {
    return new Effect(
        it.replica(),
        it.isolationLevel(),
        it.statement(),
        it.replicas(),
        ifAny(it.seen(), CheckMapping::restored));
  }

  private static Effect.Seen restored(Stored.Seen it) {
    return new Effect.Seen(Effect.Kind.valueOf(it.kind()), it.offset(), it.isCommitted(), null);
  }

  private static Stored.Exhibit stored(Exhibit it) {
    return new Stored.Exhibit(
        it.replica(), it.file(), it.position(), it.length(), it.offset(), it.shows());
  }

  private static Exhibit restored(Stored.Exhibit it) {
    return new Exhibit(
        it.replica(), it.file(), it.position(), it.length(), it.offset(), it.shows());
  }

  private static Stored.Reading stored(Reading it) {
    return new Stored.Reading(
        it.kind().name(), it.replica(), it.assumptions(), each(it.faults(), CheckMapping::stored));
  }

  private static Reading restored(Stored.Reading it) {
    return new Reading(
        FindingKind.valueOf(it.kind()),
        it.replica(),
        it.assumptions(),
        each(it.faults(), CheckMapping::restored));
  }

  private static Stored.Fault stored(Fault it) {
    return new Stored.Fault(
        it.event().name(), it.producerId(), it.place(), it.isPlaceAssumed(), it.records());
  }

  private static Fault restored(Stored.Fault it) {
    return new Fault(
        LifeEvent.valueOf(it.event()),
        it.producerId(),
        it.place(),
        it.isPlaceAssumed(),
        it.records());
  }

  private static Stored.Detail stored(FindingDetail it, List<String> facts) {
    return new Stored.Detail(
        ifAny(it.hazard(), StartMapping::stored),
        facts,
        each(it.citations(), c -> new Stored.Citation(c.file(), c.line(), c.shows())),
        each(it.commits(), c -> new Stored.LostCommit(c.group(), c.partition(), c.offset())),
        each(it.shortIsrs(), CheckMapping::stored),
        ifAny(it.timeout(), CheckMapping::stored));
  }

  private static FindingDetail restored(Stored.Detail it) {
    return FindingDetail.ofCommits(each(orEmpty(it.commits()), CheckMapping::restored))
        .with(it.hazard() == null ? null : StartMapping.restored(it.hazard()))
        .citing(each(orEmpty(it.citations()), CheckMapping::restored))
        .withShortIsrs(each(orEmpty(it.shortIsrs()), CheckMapping::restored))
        .withTimeout(ifAny(it.timeout(), CheckMapping::restored));
  }

  private static FindingDetail.Citation restored(Stored.Citation it) {
    return new FindingDetail.Citation(it.file(), it.line(), it.shows());
  }

  private static FindingDetail.LostCommit restored(Stored.LostCommit it) {
    return new FindingDetail.LostCommit(it.group(), it.partition(), it.offset());
  }

  private static Stored.ShortIsr stored(ShortIsr it) {
    return new Stored.ShortIsr(
        it.statePartition(), it.isr(), it.awaited(), it.minIsr(), it.asOfMs());
  }

  private static ShortIsr restored(Stored.ShortIsr it) {
    return new ShortIsr(it.statePartition(), it.isr(), it.awaited(), it.minIsr(), it.asOfMs());
  }

  private static Stored.Timeout stored(FindingDetail.Timeout it) {
    return new Stored.Timeout(it.producerId(), it.atMs(), it.records(), it.hasPassed());
  }

  private static FindingDetail.Timeout restored(Stored.Timeout it) {
    return new FindingDetail.Timeout(it.producerId(), it.atMs(), it.records(), it.hasPassed());
  }
}
