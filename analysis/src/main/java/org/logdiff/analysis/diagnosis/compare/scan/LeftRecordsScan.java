package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.Map;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.NoteWriter;
import org.logdiff.analysis.evidence.replica.key.TouchedKeyFilter;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;

/**
 * Notes the records of one chunk that the first pass has not decoded, because no replica lacks
 * them.
 */
public final class LeftRecordsScan extends QuietScan {
  private final KeyNotes notes;
  private final NoteWriter writer;
  private final Map<Long, Long> leftOffsets;

  /** Of this chunk; null until its first batch shows which chunk it is. */
  private Long lastLeftOffset;

  /**
   * @param filter the keys whose records are wanted
   */
  public LeftRecordsScan(Survey survey, KeyNotes notes, TouchedKeyFilter filter) {
    this.notes = notes;
    writer = new NoteWriter(notes, filter);
    leftOffsets = survey.lastLeftOffsets;
  }

  @Override
  public boolean isDoneAt(long baseOffset) {
    if (lastLeftOffset == null) {
      lastLeftOffset = leftOffsets.getOrDefault(baseOffset, Long.MAX_VALUE);
    }
    return baseOffset > lastLeftOffset || !notes.isKept();
  }

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return DifferenceScan.hasData(first.span())
        && !DifferenceScan.isLackedBySome(mask, first, alignment);
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    ReplicaCursor first = alignment.cursor(Alignment.lowestOf(mask));
    if (areEqualBytes && first.records().hasKey()) {
      writer.write(first, mask, false);
    }
  }

  @Override
  public void end() {
    writer.flush();
  }
}
