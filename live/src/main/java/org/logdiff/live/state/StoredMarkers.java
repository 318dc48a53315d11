package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Step;
import org.logdiff.live.state.StoredVerdict.StoredFindings;
import org.logdiff.live.state.Symptoms.Transaction;

/**
 * Adds to a partition's report what earlier runs know of the markers of its transactions.
 *
 * @param stored the findings of that partition
 */
record StoredMarkers(List<StoredFindings> stored) {

  PartitionReport addedTo(PartitionReport report) {
    if (stuck().findAny().isEmpty()) {
      return report;
    }
    List<Finding> findings = new ArrayList<>(withKnownMarkers(report).findings());
    unreported(report).ifPresent(findings::add);
    findings.replaceAll(each -> each.withDetail(withOutcome(each)));
    return report.with(report.evidence(), findings, report.outline());
  }

  /** A lost marker whose type an earlier run has found out keeps that type, and is stored once. */
  PartitionReport withKnownMarkers(PartitionReport report) {
    return report.with(
        report.evidence(),
        report.findings().stream().flatMap(this::withKnownMarkers).toList(),
        report.outline());
  }

  /**
   * An example cannot stand for markers of another type, so its loss is then listed marker by
   * marker.
   */
  private Stream<Finding> withKnownMarkers(Finding example) {
    if (example.kind() != FindingKind.LOST_END_MARKER || stuck().findAny().isEmpty()) {
      return Stream.of(example);
    }
    List<Finding> typed = LazyList.map(EachMarker.in(List.of(example)), this::withKnownMarker);
    return typed.stream().allMatch(each -> each.kind() == example.kind())
        ? Stream.of(example)
        : typed.stream();
  }

  private Finding withKnownMarker(Finding finding) {
    if (finding.kind() != FindingKind.LOST_END_MARKER
        || finding.fault() == null
        || finding.fault().records().isEmpty()) {
      return finding;
    }
    return markerOf(finding.producerId(), finding.fault().records().get(0).first())
        .map(marker -> withMarker(finding, marker))
        .orElse(finding);
  }

  private static Finding withMarker(Finding finding, Lack marker) {
    // The other steps weigh the two outcomes, or ask for the coordinator's log.
    List<Step> reasoning = new ArrayList<>(finding.reasoning());
    reasoning.removeIf(step -> step.confidence() != Confidence.OBSERVED);
    reasoning.add(fromState(marker));
    return finding.toBuilder()
        .kind(
            marker == Lack.COMMIT ? FindingKind.LOST_COMMIT_MARKER : FindingKind.LOST_ABORT_MARKER)
        .confidence(Confidence.INFERRED)
        .summary(finding.summary() + "; an earlier run found that it is the " + marker + " marker")
        .reasoning(reasoning)
        .causes(List.of())
        .doubt(finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY) ? finding.doubt() : null)
        .build();
  }

  private static Step fromState(Lack marker) {
    return new Step(
        Confidence.INFERRED,
        "the state file says that an earlier run found the transaction's "
            + (marker.isKnownMarker() ? marker + " marker" : "marker")
            + " missing on a replica",
        "section 6");
  }

  /** Without the state file, a transaction that all replicas have open may just be running. */
  private Optional<Finding> unreported(PartitionReport report) {
    if (report.background().coverage().replicasNotCompared() > 0) {
      return Optional.empty();
    }
    Set<Long> reported =
        EachMarker.in(report.findings()).stream()
            .map(Finding::producerId)
            .collect(Collectors.toSet());
    return perhapsCommitted()
        .filter(each -> !reported.contains(each.producerId()))
        .filter(each ->
            report.replicas().stream()
                .allMatch(replica ->
                    replica.beyondStable() != null
                        && Objects.equals(replica.lastStableOffset(), each.firstOffset())))
        .findFirst()
        .map(each -> openOnAll(report, each));
  }

  private Finding openOnAll(PartitionReport report, Transaction open) {
    FindingKind kind = FindingKind.OPEN_ON_ALL_REPLICAS;
    long offset = open.firstOffset();
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, report.partition(), report.topicId(), "", null, offset),
            null,
            "a transaction of producer %d is open from offset %d on all replicas; read_committed consumers are stuck, and waiting does not help: its marker is lost"
                .formatted(open.producerId(), offset))
        .confidence(Confidence.INFERRED)
        .at(offset)
        .producerId(open.producerId())
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "no replica has a transaction marker after its data",
                    "section 4"),
                fromState(markerOf(open.producerId(), offset).orElse(Lack.NONE))))
        .effects(
            report.replicas().stream()
                .map(replica ->
                    new Effect(
                        replica.name(),
                        "read_committed",
                        "the last stable offset is stuck at " + offset,
                        null))
                .toList())
        .detail(FindingDetail.of(it -> it.open.wasOutcomeSought = true))
        .build();
  }

  /** A marker that is written by hand ends all open data of its producer, from an offset on. */
  private FindingDetail withOutcome(Finding finding) {
    FindingDetail detail = finding.detail();
    if (!detail.open().wasOutcomeSought() || finding.producerId() == null) {
      return detail;
    }
    long producerId = finding.producerId();
    long offset = Objects.requireNonNullElse(finding.offset(), -1L);
    boolean isCommitted =
        markerOf(producerId, offset).equals(Optional.of(Lack.COMMIT))
            && stored.stream()
                .filter(each -> each.lack() == Lack.ABORT)
                .flatMap(each -> each.symptoms().stuck().stream())
                .noneMatch(each -> isEndedWith(each, producerId, offset));
    // The coordinator has written its marker once, and does not write it again.
    return isCommitted
        ? detail.with(it -> {
          it.open.mayBeCommitted = false;
          it.open.isCommitted = true;
          it.open.isAbandoned = true;
        })
        : detail.with(it ->
            it.open.mayBeCommitted |=
                !detail.open().isCommitted()
                    && perhapsCommitted().anyMatch(each -> isEndedWith(each, producerId, offset)));
  }

  private static boolean isEndedWith(Transaction transaction, long producerId, long offset) {
    return transaction.producerId() == producerId && offset <= transaction.lastOffset();
  }

  /** COMMIT or ABORT, if the stored findings about the data at an offset agree on it. */
  private Optional<Lack> markerOf(long producerId, long offset) {
    Transaction data = new Transaction(producerId, offset, offset);
    Set<Lack> markers =
        stored.stream()
            .filter(each -> each.symptoms().stuck().stream().anyMatch(data::overlaps))
            .filter(each -> !each.isProbable())
            .map(StoredFindings::lack)
            .filter(Lack::isKnownMarker)
            .collect(Collectors.toSet());
    return markers.size() == 1 ? markers.stream().findAny() : Optional.empty();
  }

  private Stream<Transaction> stuck() {
    return stored.stream().flatMap(each -> each.symptoms().stuck().stream());
  }

  private Stream<Transaction> perhapsCommitted() {
    return stored.stream().flatMap(each -> each.stuckAndPerhapsCommitted().stream());
  }
}
