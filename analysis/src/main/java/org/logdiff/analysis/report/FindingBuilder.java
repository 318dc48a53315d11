package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindTable;

/**
 * A finding in the making. What is not said stays empty, as {@link Finding} describes it; it is an
 * observation unless another confidence is given.
 */
public final class FindingBuilder {
  private FindingKind kind;
  private final String fingerprint;
  private String replica;
  private String summary;
  private Confidence confidence = Confidence.OBSERVED;
  private Long offset;
  private List<OffsetRange> candidateOffsets = List.of();
  private KeyEvidence key;
  private Long producerId;
  private List<Step> reasoning = List.of();
  private List<String> assumptions = List.of();
  private List<Effect> effects = List.of();
  private List<Exhibit> exhibits = List.of();
  private List<Reading> causes = List.of();
  private CopyDoubt doubt;
  private Picture picture;
  private FindingDetail detail = FindingDetail.NONE;
  private List<String> aliases = List.of();
  private String earlierFingerprint;
  private LifeEvent event;
  private boolean isPlaceAssumed;
  private List<OffsetRange> records = List.of();
  private List<TimelineEntry> timeline = List.of();

  /**
   * @param replica name of the replica that is at fault; null if it cannot be said
   * @param summary one sentence without keys or values
   */
  public FindingBuilder(FindingKind kind, String fingerprint, String replica, String summary) {
    this.kind = kind;
    this.fingerprint = fingerprint;
    this.replica = replica;
    this.summary = summary;
    event = KindTable.of(kind).event();
  }

  public FindingBuilder kind(FindingKind other) {
    kind = other;
    return this;
  }

  public FindingBuilder replica(String name) {
    replica = name;
    return this;
  }

  public FindingBuilder summary(String other) {
    summary = other;
    return this;
  }

  public FindingBuilder confidence(Confidence howSure) {
    confidence = howSure;
    return this;
  }

  /** The one offset that it can be about. */
  public FindingBuilder at(long only) {
    return among(only, List.of(new OffsetRange(only, only)));
  }

  /**
   * The offsets that it can be about.
   *
   * @param likeliest null if several remain alike
   */
  public FindingBuilder among(Long likeliest, List<OffsetRange> candidates) {
    offset = likeliest;
    candidateOffsets = candidates;
    return this;
  }

  public FindingBuilder key(KeyEvidence evidence) {
    key = evidence;
    return this;
  }

  public FindingBuilder producerId(Long id) {
    producerId = id;
    return this;
  }

  public FindingBuilder reasoning(List<Step> steps) {
    reasoning = steps;
    return this;
  }

  public FindingBuilder assumptions(List<String> all) {
    assumptions = all;
    return this;
  }

  public FindingBuilder effects(List<Effect> all) {
    effects = all;
    return this;
  }

  public FindingBuilder exhibits(List<Exhibit> all) {
    exhibits = all;
    return this;
  }

  public FindingBuilder causes(List<Reading> all) {
    causes = all;
    return this;
  }

  public FindingBuilder doubt(CopyDoubt other) {
    doubt = other;
    return this;
  }

  /**
   * @param copy the replica whose copy is in doubt; null for the finding's own
   */
  public FindingBuilder doubted(CopyDoubt.Reason reason, String copy) {
    return doubt(new CopyDoubt(reason, copy, doubt));
  }

  /** Doubts the copy of the finding's own replica. */
  public FindingBuilder doubtedIf(boolean isSo, CopyDoubt.Reason reason) {
    return isSo ? doubted(reason, null) : this;
  }

  public FindingBuilder picture(Picture drawn) {
    picture = drawn;
    return this;
  }

  /** For logdiff's own planning. */
  public FindingBuilder detail(FindingDetail known) {
    detail = known;
    return this;
  }

  /** The fingerprints that the same fault gets from other evidence. */
  public FindingBuilder aliases(List<String> fingerprints) {
    aliases = fingerprints;
    return this;
  }

  /** The one that releases up to 0.9.0 gave it, if that was another. */
  public FindingBuilder earlierFingerprint(String other) {
    earlierFingerprint = other;
    return this;
  }

  public FindingBuilder timeline(List<TimelineEntry> clauses) {
    timeline = clauses;
    return this;
  }

  /** In place of the one that its kind says. */
  public FindingBuilder event(LifeEvent other) {
    event = other;
    return this;
  }

  public FindingBuilder assumedPlace(boolean isAssumed) {
    isPlaceAssumed = isAssumed;
    return this;
  }

  /** Those that consumers get wrongly, or miss. */
  public FindingBuilder records(List<OffsetRange> all) {
    records = all;
    return this;
  }

  /** The only such record. */
  public FindingBuilder records(long only) {
    return records(List.of(new OffsetRange(only, only)));
  }

  public Finding build() {
    return new Finding(
        kind,
        fingerprint,
        confidence,
        replica,
        offset,
        candidateOffsets,
        key,
        producerId,
        summary,
        reasoning,
        assumptions,
        effects,
        exhibits,
        causes,
        doubt,
        picture,
        timeline,
        event == null
            ? null
            : new Fault(event, producerId, candidateOffsets, isPlaceAssumed, records),
        withOtherFingerprints());
  }

  private FindingDetail withOtherFingerprints() {
    FindingDetail known =
        aliases.isEmpty() ? detail : detail.with(it -> it.aliases = List.copyOf(aliases));
    return earlierFingerprint == null
        ? known
        : known.with(it -> it.earlierFingerprint = earlierFingerprint);
  }
}
