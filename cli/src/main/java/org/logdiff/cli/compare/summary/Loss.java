package org.logdiff.cli.compare.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.EachMarker;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.LossDetail;
import org.logdiff.analysis.assess.LossDetail.Keys;
import org.logdiff.analysis.assess.LossDetail.Offsets;
import org.logdiff.analysis.assess.LossDetail.Period;
import org.logdiff.analysis.assess.MarkerKeyCount;
import org.logdiff.analysis.assess.MissedKinds;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Symptom;

/**
 * What one replica of one partition lacks: a tombstone, a transaction marker, or several of one
 * kind. The screen and the HTML page take a row's facts from here.
 *
 * @param findings the listed ones, which have the same partition, replica and kind; not empty
 */
public record Loss(List<PlacedFinding> findings) {
  public Loss {
    findings = List.copyOf(findings);
  }

  /** A loss for each finding. */
  Stream<Loss> oneByOne() {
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
    return KindTable.of(first().finding()).lack();
  }

  /** Whether the files fit another kind too. The other facts hold for {@link #kind}. */
  public boolean isKindInDoubt() {
    return all().anyMatch(finding -> MissedKinds.choice(finding).isPresent());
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
                .flatMap(
                    finding ->
                        finding.offset() == null
                            ? finding.candidateOffsets().stream()
                            : Stream.of(new OffsetRange(finding.offset(), finding.offset()))))
        .filter(span -> !offsets().map(Offsets::span).equals(Optional.of(span)));
  }

  /** When the missing records were probably written; empty unless that is known of each. */
  public Optional<Period> written() {
    List<Period> periods = all().map(finding -> finding.detail().loss().written()).toList();
    return periods.stream().anyMatch(Objects::isNull)
        ? Optional.empty()
        : periods.stream()
            .reduce(
                (one, other) ->
                    new Period(
                        Math.min(one.fromMs(), other.fromMs()),
                        Math.max(one.untilMs(), other.untilMs())));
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

  /** The gravest effect on consumers while the replica is the leader. */
  public Symptom symptom() {
    return all().map(Symptom::of).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** The replica's last stable offset, if one of these transactions holds it. */
  public Optional<Long> heldOffset() {
    return all().flatMap(finding -> Symptom.heldAt(finding).stream()).findFirst();
  }

  private Stream<Finding> all() {
    return findings.stream().map(PlacedFinding::finding);
  }

  private Stream<Finding> eachMarker() {
    return EachMarker.in(all().toList()).stream();
  }
}
