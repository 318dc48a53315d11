package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.OffsetRange;

/** Offsets as they stand in sentences. */
public final class Offsets {
  private static final int SHOWN = 8;

  private Offsets() {}

  public static String text(OffsetRange range) {
    return range.count() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last();
  }

  /** As in "offset 5" and "offsets 5-7". */
  public static String named(OffsetRange range) {
    return (range.count() == 1 ? "offset " : "offsets ") + text(range);
  }

  /** As of a list, and that it was cut, if so. */
  public static String text(CandidateOffsets candidates) {
    return text(candidates.ranges())
        + (candidates.isCut()
            ? " (the last range covers many gaps and the records between them)"
            : "");
  }

  public static String text(List<OffsetRange> ranges) {
    String text = ranges.stream().limit(SHOWN).map(Offsets::text).collect(Collectors.joining(", "));
    return ranges.size() > SHOWN ? text + " and " + (ranges.size() - SHOWN) + " more" : text;
  }
}
