package org.logdiff.analysis.diagnosis.assess;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * Whether the files leave open which kind of record a finding's replica has missed.
 *
 * <p>If so, the finding's first sentence names both kinds, and the summary does not claim that the
 * finding follows from the files.
 */
public final class MissedKinds {
  private static final String TOMBSTONE_OR_ANY = "tombstone or transaction marker";

  private MissedKinds() {}

  /**
   * The kinds that fit, as in "tombstone or ABORT marker"; empty if only that of the finding does.
   */
  public static Optional<String> choice(Finding finding) {
    return choiceOf(finding).map(Choice::words);
  }

  /** Whether a possible cause is that a cleaner has skipped the tombstone (KAFKA-21410). */
  public static boolean mayBeSkippedTombstone(Finding finding) {
    return finding.readings().stream()
        .filter(cause -> cause.kind() == FindingKind.LOST_TOMBSTONE)
        .flatMap(cause -> cause.faults().stream())
        .anyMatch(fault -> fault.event() == LifeEvent.CLEANER_BUG);
  }

  private record Choice(String words, boolean mayBeTombstone) {}

  private static Optional<Choice> choiceOf(Finding finding) {
    Optional<Lack> own = kind(finding.kind());
    if (own.isEmpty() || finding.replica() == null) {
      return Optional.empty();
    }
    Set<Lack> kinds = EnumSet.of(own.get());
    finding.readings().stream()
        .filter(cause -> cause.replica() == null || cause.replica().equals(finding.replica()))
        .flatMap(cause -> kind(cause.kind()).stream())
        .forEach(kinds::add);
    boolean mayBeTombstone = kinds.remove(Lack.TOMBSTONE);
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    if (!mayBeTombstone) {
      return kinds.equals(EnumSet.of(Lack.COMMIT, Lack.ABORT))
          ? Optional.of(new Choice("COMMIT or ABORT marker", false))
          : Optional.empty();
    }
    // A marker that is missing for certain has tombstones beside it, not in its place.
    if (finding.kind() == FindingKind.LOST_END_MARKER) {
      return Optional.empty();
    }
    return Optional.of(
        new Choice(
            kinds.size() == 1 && !kinds.contains(Lack.ANY_MARKER)
                ? "tombstone or " + kinds.iterator().next() + " marker"
                : TOMBSTONE_OR_ANY,
            true));
  }

  /**
   * As {@link #choice}, for a sentence about several findings. Where these name different markers
   * beside a tombstone, one wording covers them all.
   */
  public static Function<Finding, Optional<String>> choiceAmong(List<Finding> findings) {
    boolean differ =
        findings.stream()
                .flatMap(finding -> choiceOf(finding).stream())
                .filter(Choice::mayBeTombstone)
                .distinct()
                .count()
            > 1;
    return finding ->
        choiceOf(finding)
            .map(own -> differ && own.mayBeTombstone() ? TOMBSTONE_OR_ANY : own.words());
  }

  /** Whether the replica had received the marker, and has opened the transaction again. */
  public static boolean isReopened(Finding finding) {
    return finding.fault() != null && finding.fault().event() == LifeEvent.CRASH_RECOVERY;
  }

  /** Whether the files fit that as well as a missed marker. */
  public static boolean isMissedOrReopened(Finding finding) {
    return finding.readings().stream()
        .flatMap(cause -> cause.faults().stream())
        .anyMatch(fault -> fault.event() == LifeEvent.CRASH_RECOVERY);
  }

  /** Whether the replica of a missed record may have lost a segment instead. */
  public static boolean isMissedOrLostWithSegment(Finding finding) {
    return kind(finding.kind()).isPresent()
        && finding.readings().stream()
            .filter(cause -> cause.replica() == null || cause.replica().equals(finding.replica()))
            .flatMap(cause -> cause.faults().stream())
            .anyMatch(fault -> fault.event() == LifeEvent.LOST_SEGMENT);
  }

  public static boolean mayBeTombstone(Finding finding) {
    return choiceOf(finding).filter(Choice::mayBeTombstone).isPresent();
  }

  private static Optional<Lack> kind(FindingKind kind) {
    KindTable row = KindTable.of(kind);
    return row.isLoss() && row.lack() != Lack.RECORDS ? Optional.of(row.lack()) : Optional.empty();
  }
}
