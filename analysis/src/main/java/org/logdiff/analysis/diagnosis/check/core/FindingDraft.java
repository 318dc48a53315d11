package org.logdiff.analysis.diagnosis.check.core;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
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

/** A finding about a single replica, to which a check adds the steps of its proof one by one. */
public final class FindingDraft {
  private final CheckContext context;
  private final FindingKind kind;
  private final String summary;
  private final List<Step> reasoning = new ArrayList<>();
  private final List<String> assumptions = new ArrayList<>();
  private final List<Effect> effects = new ArrayList<>();

  private final List<Exhibit> exhibits = new ArrayList<>();
  private final List<Reading> readings = new ArrayList<>();
  private Confidence confidence = Confidence.OBSERVED;
  private Long offset;
  private List<OffsetRange> candidates = List.of();
  private Long producerId;
  private long subject;
  private CopyDoubt doubt;
  private FindingDetail detail = FindingDetail.NONE;

  public FindingDraft(CheckContext context, FindingKind kind, String summary) {
    this.context = context;
    this.kind = kind;
    this.summary = summary;
  }

  /** What tells this fault from others of its kind in the same partition; in doubt the offset. */
  public FindingDraft about(long what) {
    subject = what;
    return this;
  }

  /** The offset that it is about, for certain. */
  public FindingDraft at(long where) {
    offset = where;
    candidates = List.of(new OffsetRange(where, where));
    subject = where;
    return this;
  }

  /** The offsets that it can be about; if it is just one, that is the offset. */
  public FindingDraft among(List<OffsetRange> ranges) {
    candidates = ranges;
    boolean isOne = ranges.size() == 1 && ranges.get(0).count() == 1;
    offset = isOne ? (Long) ranges.get(0).first() : null;
    return this;
  }

  public FindingDraft of(long producer) {
    producerId = producer;
    return this;
  }

  public FindingDraft sure(Confidence howSure) {
    confidence = howSure;
    return this;
  }

  public FindingDraft observed(String statement) {
    reasoning.add(new Step(Confidence.OBSERVED, statement, null));
    return this;
  }

  /**
   * @param rule row or law of docs/internals/semantics.md
   */
  public FindingDraft derived(String statement, String rule) {
    reasoning.add(new Step(Confidence.DERIVED, statement, rule));
    return this;
  }

  public FindingDraft inferred(String statement, String rule) {
    reasoning.add(new Step(Confidence.INFERRED, statement, rule));
    return this;
  }

  public FindingDraft assuming(String assumption) {
    assumptions.add(assumption);
    return this;
  }

  /** What consumers see under both isolation levels. */
  public FindingDraft effect(String statement) {
    effects.add(new Effect(context.name(), null, statement, null));
    return this;
  }

  /** What consumers that read committed data only see. */
  public FindingDraft effectOnCommitted(String statement) {
    effects.add(new Effect(context.name(), "read_committed", statement, null));
    return this;
  }

  /** The same, also as data for the first screen. */
  public FindingDraft effectOnCommitted(String statement, Effect.Seen seen) {
    effects.add(new Effect(context.name(), "read_committed", statement, seen));
    return this;
  }

  public FindingDraft detail(FindingDetail known) {
    detail = known;
    return this;
  }

  public FindingDraft doubtedIf(boolean isSo, CopyDoubt.Reason reason) {
    doubt = isSo ? new CopyDoubt(reason, null, doubt) : doubt;
    return this;
  }

  public FindingDraft exhibit(WalkedBatch batch, String shows) {
    return exhibit(
        batch.file(), batch.position(), batch.header().sizeBytes(), batch.baseOffset(), shows);
  }

  /**
   * @param at log offset; null for a file without one
   */
  public FindingDraft exhibit(Path file, long position, long length, Long at, String shows) {
    exhibits.add(new Exhibit(context.name(), file, position, length, at, shows));
    return this;
  }

  /** A place in another replica's files. */
  public FindingDraft exhibit(Exhibit elsewhere) {
    exhibits.add(elsewhere);
    return this;
  }

  public FindingDraft reading(FindingKind other, String... conditions) {
    readings.add(new Reading(other, List.of(conditions)));
    return this;
  }

  public Finding toFinding() {
    return new FindingBuilder(
            kind,
            Fingerprint.of(
                kind,
                context.partition(),
                context.topicId(),
                Fingerprint.node(context.nodeId(), context.name()),
                null,
                subject),
            context.name(),
            summary)
        .confidence(confidence)
        .among(offset, candidates)
        .producerId(producerId)
        .reasoning(reasoning)
        .assumptions(assumptions)
        .effects(effects)
        .detail(detail)
        .exhibits(exhibits)
        .causes(readings)
        .doubt(doubt)
        .build();
  }
}
