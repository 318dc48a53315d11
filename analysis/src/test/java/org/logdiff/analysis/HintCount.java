package org.logdiff.analysis;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;

/**
 * How often the offsets that findings give as "probably" hold the record that was really missed. A
 * hint that rests on several assumptions counts for each.
 */
final class HintCount {
  /** With the words by which a finding states the assumption. */
  enum Hint {
    TOMBSTONE_AFTER_STOP(true, "went offline with log end offset"),
    TOMBSTONE_IN_LOGGED_OUTAGE(true, "in an outage that the brokers' logs show"),
    MARKER_AFTER_STOP(false, "went offline with log end offset"),
    MARKER_AT_STOP(false, "the marker was the one "),
    MARKER_OTHERWISE(false, null);

    private final boolean isOfTombstone;
    private final String words;

    Hint(boolean isOfTombstone, String words) {
      this.isOfTombstone = isOfTombstone;
      this.words = words;
    }

    static List<Hint> of(Finding finding) {
      boolean isOfTombstone =
          finding.kind() == FindingKind.LOST_TOMBSTONE
              || finding.kind() == FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP;
      List<Hint> stated =
          Stream.of(values())
              .filter(hint -> hint.isOfTombstone == isOfTombstone && hint.words != null)
              .filter(hint -> finding.assumptions().stream().anyMatch(a -> a.contains(hint.words)))
              .toList();
      if (stated.isEmpty() && isOfTombstone) {
        throw new IllegalStateException("a new kind of hint: " + finding.assumptions());
      }
      return stated.isEmpty() ? List.of(MARKER_OTHERWISE) : stated;
    }
  }

  record Share(int right, int given) {
    Share plus(Share other) {
      return new Share(right + other.right, given + other.given);
    }

    boolean isAtLeast19In20() {
      return 20L * right >= 19L * given;
    }

    @Override
    public String toString() {
      return right + " of " + given;
    }
  }

  final Map<Hint, Share> shares = new EnumMap<>(Hint.class);

  /** A finding whose first cause is false has no true offset. {@link ClaimCheck} counts those. */
  void add(Witnessed life, PartitionReport partition) {
    for (Finding finding : partition.findings()) {
      Set<Long> missed =
          finding.hasAssumedPlace() ? new ClaimCheck(life).missed(finding) : Set.of();
      if (!missed.isEmpty()) {
        boolean isRight = missed.stream().anyMatch(offset -> isHinted(offset, finding));
        Hint.of(finding)
            .forEach(hint -> shares.merge(hint, new Share(isRight ? 1 : 0, 1), Share::plus));
      }
    }
  }

  void add(HintCount other) {
    other.shares.forEach((hint, share) -> shares.merge(hint, share, Share::plus));
  }

  /** The kinds that were right less than 19 times in 20. */
  Map<Hint, Share> wrongTooOften() {
    Map<Hint, Share> wrong = new EnumMap<>(shares);
    wrong.entrySet().removeIf(each -> each.getValue().isAtLeast19In20());
    return wrong;
  }

  private static boolean isHinted(long offset, Finding finding) {
    return finding.offset() != null
        ? finding.offset() == offset
        : finding.candidateOffsets().stream().anyMatch(range -> range.contains(offset));
  }

  @Override
  public String toString() {
    return shares.toString();
  }
}
