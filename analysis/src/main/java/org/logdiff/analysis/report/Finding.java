package org.logdiff.analysis.report;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.evidence.bulk.LazyList;

/**
 * One fault that was found, with everything that is needed to check it by hand.
 *
 * @param fingerprint the same for the same fault on the same evidence, whatever the order of the
 *     directories and their paths
 * @param replica name of the replica that is at fault; null if it cannot be said
 * @param offset where the missing or conflicting thing is: the only candidate, or the likeliest
 *     under the assumptions; null if several remain alike
 * @param candidateOffsets all offsets it can have, smallest first; one range of one offset if
 *     {@code offset} is certain
 * @param key null if the finding is about no key
 * @param producerId null if the finding is about no producer
 * @param summary what is missing or wrong, where, in one sentence without keys or values
 * @param reasoning why we say so, in order
 * @param assumptions what an inference rests on; empty for an observation
 * @param effects what consumers see
 * @param readings if several remain: all of them, the likelier first; else empty
 * @param picture null if there is nothing to draw
 * @param timeline when it happened, as far as is known: the clauses of one sentence, in order
 * @param fault the likeliest story as data; null if it tells of no event in a replica's life
 * @param detail for logdiff's own planning; its type is not exported
 */
@SuppressWarnings("exports")
public record Finding(
    FindingKind kind,
    String fingerprint,
    Confidence confidence,
    String replica,
    Long offset,
    List<OffsetRange> candidateOffsets,
    KeyEvidence key,
    Long producerId,
    String summary,
    List<Step> reasoning,
    List<String> assumptions,
    List<Effect> effects,
    List<Exhibit> exhibits,
    List<Reading> readings,
    Picture picture,
    List<TimelineEntry> timeline,
    Fault fault,
    FindingDetail detail) {

  public Finding {
    candidateOffsets = LazyList.copyOf(candidateOffsets);
    reasoning = LazyList.copyOf(reasoning);
    assumptions = LazyList.copyOf(assumptions);
    effects = LazyList.copyOf(effects);
    exhibits = LazyList.copyOf(exhibits);
    readings = LazyList.copyOf(readings);
    timeline = LazyList.copyOf(timeline);
  }

  /** Without a detail. */
  public Finding(
      FindingKind kind,
      String fingerprint,
      Confidence confidence,
      String replica,
      Long offset,
      List<OffsetRange> candidateOffsets,
      KeyEvidence key,
      Long producerId,
      String summary,
      List<Step> reasoning,
      List<String> assumptions,
      List<Effect> effects,
      List<Exhibit> exhibits,
      List<Reading> readings,
      Picture picture,
      List<TimelineEntry> timeline,
      Fault fault) {
    this(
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
        readings,
        picture,
        timeline,
        fault,
        FindingDetail.NONE);
  }

  /** Without a fault. */
  public Finding(
      FindingKind kind,
      String fingerprint,
      Confidence confidence,
      String replica,
      Long offset,
      List<OffsetRange> candidateOffsets,
      KeyEvidence key,
      Long producerId,
      String summary,
      List<Step> reasoning,
      List<String> assumptions,
      List<Effect> effects,
      List<Exhibit> exhibits,
      List<Reading> readings,
      Picture picture,
      List<TimelineEntry> timeline) {
    this(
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
        readings,
        picture,
        timeline,
        null);
  }

  /** The same finding by another event. */
  public Finding by(LifeEvent event) {
    return toBuilder().event(event).build();
  }

  /** Whether its offset or its candidates rest on an assumption. */
  public boolean hasAssumedPlace() {
    return fault != null && fault.isPlaceAssumed();
  }

  /** The same finding with another timeline and other exhibits. */
  public Finding with(List<TimelineEntry> otherTimeline, List<Exhibit> otherExhibits) {
    return toBuilder().timeline(otherTimeline).exhibits(otherExhibits).build();
  }

  /**
   * The same finding with other readings. If one of them says that something else has happened, or
   * on another replica, the finding is no more than inferred.
   */
  public Finding with(List<Reading> otherReadings) {
    boolean isOneOfSeveral =
        otherReadings.stream()
            .anyMatch(
                reading ->
                    reading.kind() != kind
                        || (reading.replica() != null && !reading.replica().equals(replica)));
    return toBuilder()
        .readings(otherReadings)
        .confidence(isOneOfSeveral ? Confidence.INFERRED : confidence)
        .build();
  }

  /** The same finding with another detail. */
  public Finding withDetail(FindingDetail other) {
    return toBuilder().detail(other).build();
  }

  /** The same finding with another form of its key. */
  public Finding withKey(KeyEvidence other) {
    return toBuilder().key(other).build();
  }

  /** The same finding with other effects. */
  public Finding withEffects(List<Effect> others) {
    return toBuilder().effects(others).build();
  }

  /** Whether by its first reading nothing is wrong with a broker: files were not copied whole. */
  public boolean mayBeOfIncompleteCopy() {
    return !readings.isEmpty() && readings.get(0).kind() == FindingKind.MISSING_SEGMENT;
  }

  /** The same finding, no surer than what it rests on. */
  public Finding inferredFrom(List<String> otherAssumptions) {
    return toBuilder().confidence(Confidence.INFERRED).assumptions(otherAssumptions).build();
  }

  /** The same finding with one more assumption, and the same confidence. */
  public Finding withAssumption(String further) {
    return toBuilder()
        .assumptions(Stream.concat(assumptions.stream(), Stream.of(further)).toList())
        .build();
  }

  /** The same finding in other words. */
  public Finding withSummary(String other) {
    return toBuilder(replica, other).build();
  }

  /** The same finding, with another name for its replica. */
  public Finding withReplica(String name) {
    return toBuilder(name, summary).build();
  }

  private FindingBuilder toBuilder() {
    return toBuilder(replica, summary);
  }

  private FindingBuilder toBuilder(String name, String otherSummary) {
    return new FindingBuilder(kind, fingerprint, name, otherSummary)
        .confidence(confidence)
        .among(offset, candidateOffsets)
        .key(key)
        .producerId(producerId)
        .reasoning(reasoning)
        .assumptions(assumptions)
        .effects(effects)
        .exhibits(exhibits)
        .readings(readings)
        .picture(picture)
        .timeline(timeline)
        .detail(detail)
        .event(fault == null ? null : fault.event())
        .assumedPlace(hasAssumedPlace())
        .records(fault == null ? List.of() : fault.records());
  }

  /**
   * That of its kind, but only a warning if a copy of healthy, running brokers can show the same.
   */
  public Severity severity() {
    return kind.severity() == Severity.ERROR
            && (detail.has(FindingDetail.Fact.COPY_MAY_BE_TORN)
                || detail.has(FindingDetail.Fact.CUT_IN_RUNNING_COPY))
        ? Severity.WARNING
        : kind.severity();
  }
}
