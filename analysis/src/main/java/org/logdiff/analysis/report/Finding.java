package org.logdiff.analysis.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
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
 * @param causes what can have happened on the brokers if several causes remain, the likelier first;
 *     else empty
 * @param doubt null unless the finding may be a fault of the copy
 * @param picture null if there is nothing to draw
 * @param timeline when it happened, as far as is known: the clauses of one sentence, in order
 * @param fault the most likely cause as data; null if it implies no event in a replica's life
 * @param detail for logdiff's own planning; its type is not exported
 */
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
    List<Reading> causes,
    CopyDoubt doubt,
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
    causes = LazyList.copyOf(causes);
    timeline = LazyList.copyOf(timeline);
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
   * All possible causes if several remain, or else none. An incomplete copy comes first, because it
   * must be checked before all else.
   */
  public List<Reading> readings() {
    if (!mayBeOfIncompleteCopy()) {
      return causes;
    }
    Stream<Reading> ofBrokers =
        causes.isEmpty() && isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)
            ? Stream.of(new Reading(kind, List.of("the brokers' own files are the same")))
            : causes.stream();
    return Stream.concat(Stream.of(doubt.listed().asCause()), ofBrokers).toList();
  }

  /**
   * The same finding with other causes. If something else can have happened, or on another replica,
   * the finding is no more than inferred.
   */
  public Finding withCauses(List<Reading> others) {
    Finding changed = toBuilder().causes(others).build();
    boolean isOneOfSeveral =
        changed.readings().stream()
            .anyMatch(each ->
                each.kind() != kind || (each.replica() != null && !each.replica().equals(replica)));
    return isOneOfSeveral ? changed.inferredFrom(assumptions) : changed;
  }

  /** The same finding with another detail. */
  public Finding withDetail(FindingDetail other) {
    return toBuilder().detail(other).build();
  }

  /** The same finding with a changed detail. */
  public Finding withDetail(Consumer<FindingDetail.Draft> change) {
    return withDetail(detail.with(change));
  }

  /** The same finding with another form of its key. */
  public Finding withKey(KeyEvidence other) {
    return toBuilder().key(other).build();
  }

  /** The same finding with other effects. */
  public Finding withEffects(List<Effect> others) {
    return toBuilder().effects(others).build();
  }

  /** Whether the evidence proves that the finding's replica is at fault. */
  public FindingCertainty certainty() {
    return FindingCertainty.of(this);
  }

  public boolean isDoubted(CopyDoubt.Reason reason) {
    return doubt != null && doubt.has(reason);
  }

  /** Whether it is a possible cause that files were not copied whole, and no broker is at fault. */
  public boolean mayBeOfIncompleteCopy() {
    return doubt != null && doubt.listed() != null;
  }

  /** The replica whose copy may be incomplete; empty if none may be. */
  public Optional<String> incompleteCopy() {
    return Optional.ofNullable(doubt)
        .map(CopyDoubt::listed)
        .map(each -> each.replica() == null ? replica : each.replica());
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
    return toBuilder().summary(other).build();
  }

  /** The same finding, with another name for its replica. */
  public Finding withReplica(String name) {
    return toBuilder().replica(name).build();
  }

  public FindingBuilder toBuilder() {
    return new FindingBuilder(kind, fingerprint, replica, summary)
        .confidence(confidence)
        .among(offset, candidateOffsets)
        .key(key)
        .producerId(producerId)
        .reasoning(reasoning)
        .assumptions(assumptions)
        .effects(effects)
        .exhibits(exhibits)
        .causes(causes)
        .doubt(doubt)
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
            && (isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)
                || isDoubted(CopyDoubt.Reason.CUT_WHILE_RUNNING))
        ? Severity.WARNING
        : kind.severity();
  }
}
