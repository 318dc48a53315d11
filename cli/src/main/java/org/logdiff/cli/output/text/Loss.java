package org.logdiff.cli.output.text;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.LossDetail.Keys;
import org.logdiff.analysis.diagnosis.assess.LossDetail.Offsets;
import org.logdiff.analysis.diagnosis.assess.LossDetail.Period;
import org.logdiff.analysis.diagnosis.assess.MarkerKeyCount;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * What one replica of one partition lacks: a tombstone, a transaction marker, or several of one
 * kind. The screen, the shell, both JSON documents, the HTML page and the Markdown summary take the
 * facts of a loss from here.
 *
 * @param findings the listed ones, which have the same partition, replica and kind; not empty
 */
public record Loss(List<PlacedFinding> findings) {
  public Loss {
    findings = List.copyOf(findings);
  }

  /** Empty unless the findings are about tombstones or markers that a replica lacks. */
  public static Optional<Loss> of(List<PlacedFinding> findings) {
    PlacedFinding first = findings.get(0);
    return first.isLoss() || first.finding().kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS
        ? Optional.of(new Loss(findings))
        : Optional.empty();
  }

  /** Of one finding, without those that it is the example of. */
  public static Optional<Loss> ofOnly(PlacedFinding placed) {
    Finding alone = placed.finding().withDetail(placed.finding().detail().with(FurtherKeys.NONE));
    return of(PlacedFinding.of(placed.partition(), List.of(alone), placed.assessment()));
  }

  /** A loss for each finding. */
  public Stream<Loss> oneByOne() {
    return findings.stream().map(each -> new Loss(List.of(each)));
  }

  public PlacedFinding first() {
    return findings.get(0);
  }

  public String partition() {
    return first().partition();
  }

  /** The name of the replica that lacks the records. */
  public String replica() {
    return first().finding().replica();
  }

  /** The most likely kind of the missing records. */
  public Lack kind() {
    return all()
        .map(Lack::of)
        .reduce((one, other) -> one == other ? one : Lack.ANY_MARKER)
        .orElseThrow();
  }

  /** Empty if it is unknown, or all replicas lack the marker. */
  public Optional<Integer> brokerId() {
    return first().replica().map(own -> own.broker().nodeId());
  }

  /** Whether it is this replica that lacks the records. */
  public FindingCertainty certainty() {
    return FindingCertainty.of(all().toList());
  }

  /**
   * The {@link #certainty} in words; empty for a mere warning. The first screen's words are about a
   * replica and its plan, and serve only where they say the same of this loss.
   */
  public Optional<String> howSure() {
    Optional<String> ofReplica = new Causes(findings).certainty();
    Assessment partition = first().assessment();
    if (!first().isLoss() || partition == null || partition.restsOnStatement()) {
      return ofReplica;
    }
    if (certainty() != FindingCertainty.PROVEN) {
      return findings.stream().anyMatch(PlacedFinding::isOnlyProbable)
          ? ofReplica
          : ofReplica.map(any -> "this loss is probable, but not proven");
    }
    boolean hasOpenType = kind() == Lack.ANY_MARKER || isKindInDoubt();
    if (all().anyMatch(MissedKinds::isMissedOrReopened)
        || all().anyMatch(MissedKinds::mayBeTombstone)) {
      return ofReplica;
    }
    return ofReplica.map(words ->
        hasOpenType
            ? "the loss is proven, but the marker's type is not"
            : partition.keyRepair().isPresent() && partition.correct().isEmpty()
                ? "the loss is proven"
                : words);
  }

  /** Whether the files fit another kind too. The other facts hold for {@link #kind}. */
  public boolean isKindInDoubt() {
    return all().anyMatch(finding -> MissedKinds.choice(finding).isPresent());
  }

  /** Whether the files also fit a marker of a producer that is not named. */
  public boolean isProducerInDoubt() {
    return all().anyMatch(each -> each.detail().assumes(Assumption.PRODUCER_HAS_LATER_MARKER));
  }

  /** Whether the replica may have lost a segment, and missed nothing. */
  public boolean mayBeLostSegment() {
    return all().anyMatch(MissedKinds::isMissedOrLostWithSegment);
  }

  /** How many tombstones or markers are missing. */
  public long count() {
    return PlacedFinding.count(findings);
  }

  /** False if there are more than {@link #count}. The other facts then cover only those counted. */
  public boolean isCountExact() {
    return first().assessment() == null || !first().assessment().hasUnlistedFindings();
  }

  /** The offsets that the missing records can have had, without any guess. */
  public Optional<Offsets> offsets() {
    if (findings.size() == 1) {
      return Offsets.possibleFor(first().finding());
    }
    return LossDetail.span(
            all().flatMap(finding -> Offsets.possibleFor(finding).stream()).map(Offsets::span))
        .map(span -> new Offsets(span, span.count(), false));
  }

  /** The part of {@link #offsets} that the assumptions leave; empty if they narrow nothing. */
  public Optional<OffsetRange> likeliestOffsets() {
    return LossDetail.span(
            all()
                .flatMap(finding ->
                    finding.offset() == null
                        ? finding.candidateOffsets().stream()
                        : Stream.of(new OffsetRange(finding.offset(), finding.offset()))))
        .filter(span -> !offsets().map(Offsets::span).equals(Optional.of(span)));
  }

  /** When the missing records were probably written. */
  public WrittenTimes written() {
    return new WrittenTimes(all().toList());
  }

  /** When the coordinators decided the outcomes; empty unless that is known of each. */
  public Optional<Period> decided() {
    return Period.span(
        all()
            .map(finding -> finding.detail().loss().decidedMs())
            .map(ms -> ms == null ? null : new Period(ms, ms))
            .toList());
  }

  /** Of the markers, as far as they are known; empty for tombstones. */
  public List<Long> producerIds() {
    return eachMarker()
        .filter(any -> kind().isMarker())
        .map(Finding::producerId)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Empty unless all markers are known to have the same one. */
  public Optional<String> transactionalId() {
    if (first().finding().detail().loss().transactionalId() == null) {
      return Optional.empty(); // without reading each marker
    }
    List<String> ids =
        eachMarker()
            .map(finding -> finding.detail().loss().transactionalId())
            .distinct()
            .limit(2)
            .toList();
    return Optional.ofNullable(ids.size() == 1 ? ids.get(0) : null);
  }

  /**
   * From the first to the last of the deleted values, or of the transactions' records. Other
   * records may lie between them. Empty if none is left.
   */
  public Optional<OffsetRange> records() {
    return LossDetail.span(all().flatMap(finding -> LossDetail.recordsOf(finding).stream()));
  }

  /** The deleted keys, or those of the transactions. */
  public Keys keys() {
    if (!kind().isMarker()) {
      return new Keys(
          all().map(Finding::key).filter(Objects::nonNull).limit(Keys.MOST_EXAMPLES).toList(),
          count(),
          isCountExact(),
          null);
    }
    Keys keys = MarkerKeyCount.of(all().toList());
    return new Keys(
        keys.examples(),
        keys.count(),
        keys.isCountExact() && (count() == 1 || isCountExact()),
        null);
  }

  /** The evidence of the first findings, whose records have the example {@link #keys}. */
  public List<Exhibit> exampleExhibits() {
    return findings.stream()
        .limit(Keys.MOST_EXAMPLES)
        .flatMap(each -> each.finding().exhibits().stream())
        .toList();
  }

  /** The gravest effect on consumers while the replica is the leader. */
  public Symptom symptom() {
    return all().map(Symptom::of).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** The replica's last stable offset, if one of these transactions holds it. */
  public Optional<Long> heldOffset() {
    return all().flatMap(finding -> Symptom.heldAt(finding).stream()).findFirst();
  }

  /** Whether the replica hides only records that the others have compacted away. */
  public boolean hidesOnlyObsoleteRecords() {
    return all().allMatch(each -> each.detail().marker().hidesOnlyObsoleteRecords());
  }

  public Present present() {
    return Present.of(findings);
  }

  /** The partition's leader and ISR, as last known. */
  public Placement placement() {
    return first().assessment().placement();
  }

  /**
   * Since when the replica has led without a break; empty if it does not lead, or that is unknown.
   */
  public Optional<Long> leaderSinceMs() {
    return Optional.ofNullable(placement().leaderSinceMs()).filter(any -> first().isOnLeader());
  }

  /** When the replica first became the leader after its outage, as far as the evidence shows. */
  public Optional<Long> firstLedMs() {
    return all()
        .map(each -> each.detail().loss().firstLedMs())
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder());
  }

  /**
   * When the replica was the leader after the loss; empty if the evidence shows no such time, or
   * its consumers would not have noticed.
   */
  public Optional<Long> ledMs() {
    return all()
        .filter(each ->
            Symptom.of(each) != Symptom.NONE_SEEN && !KindMeaning.of(each).isOfReplicaBehind())
        .map(each -> each.detail().loss().ledMs())
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder());
  }

  public Optional<RemovedValues> removedValues() {
    return RemovedValues.of(findings);
  }

  /** Those of the first marker's transaction. */
  public List<LossDetail.IndexEntry> indexEntries() {
    return first().finding().detail().loss().indexEntries();
  }

  public Stream<Finding> all() {
    return findings.stream().map(PlacedFinding::finding);
  }

  private Stream<Finding> eachMarker() {
    return EachMarker.in(all().toList()).stream();
  }
}
