package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The offset at which a missing marker or tombstone can be seen.
 *
 * @param found its finding, or for a key without one the finding that explains it
 * @param isOwn whether that finding is about this very record
 */
record LossPlace(long offset, Supplier<Comparisons.Numbered> found, boolean isOwn) {
  /** Those of a finding, and of all that it stands for. */
  static List<LossPlace> of(Comparisons.Numbered numbered) {
    Lack lack = Lack.of(numbered.finding());
    if (!KindTable.of(numbered.finding()).isLoss()
        || !(lack.isMarker() || lack == Lack.TOMBSTONE)) {
      return List.of();
    }
    List<LossPlace> places = new ArrayList<>();
    List<Finding> own = EachMarker.in(List.of(numbered.finding()));
    for (int i = 0; i < own.size(); i++) {
      int index = i; // Thousands of findings are read again, and not kept on the heap.
      offsetOf(numbered.with(own.get(i)))
          .ifPresent(offset ->
              places.add(new LossPlace(offset, () -> numbered.with(own.get(index)), true)));
    }
    if (!EachMarker.isExample(numbered.finding())) {
      for (FurtherKeys.Member key : FurtherKeys.of(numbered.finding())) {
        places.add(new LossPlace(key.valueOffset(), () -> numbered, false));
      }
    }
    return places;
  }

  /** A marker is where {@code markers} lists it, and any other loss where {@code finding} goes. */
  private static Optional<Long> offsetOf(Comparisons.Numbered numbered) {
    return markerOffsets(numbered)
        .map(OffsetRange::first)
        .or(() -> FindingCommand.offset(numbered).stream().boxed().findFirst());
  }

  private static Optional<OffsetRange> markerOffsets(Comparisons.Numbered numbered) {
    return AffectedTransaction.of(numbered.finding()).flatMap(AffectedTransaction::markerOffsets);
  }

  String sentence() {
    Comparisons.Numbered numbered = found.get();
    if (!isOwn) {
      return "The key at offset %d has the same cause as another key. %s"
          .formatted(offset, numbered.sentence());
    }
    return numbered.sentence()
        + markerOffsets(numbered)
            .filter(span -> span.first() < span.last())
            .map(span ->
                " The marker was somewhere in offsets %d-%d.".formatted(span.first(), span.last()))
            .orElse("");
  }
}
