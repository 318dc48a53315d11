package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Reads the segments that the copies of a partition of {@code __transaction_state} have at one base
 * offset. Of a segment that begins with the bytes of a shorter one, only the rest is decoded.
 */
final class StateSegments {
  private final EvidenceView view;
  private final StatePass pass;
  private final List<StateStretch> decoded = new ArrayList<>();

  private record Segment(StateLogCopy copy, SegmentFiles files) {}

  private StateSegments(EvidenceView view, StatePass pass) {
    this.view = view;
    this.pass = pass;
  }

  /** Gives each copy the stretches of all its segments, in order. */
  static void readAll(EvidenceView view, StatePass pass, List<StateLogCopy> copies) {
    Map<Long, List<Segment>> byBaseOffset = new TreeMap<>();
    for (StateLogCopy copy : copies) {
      for (SegmentFiles files : copy.segments()) {
        byBaseOffset
            .computeIfAbsent(files.baseOffset(), any -> new ArrayList<>())
            .add(new Segment(copy, files));
      }
    }
    for (List<Segment> segments : byBaseOffset.values()) {
      segments.sort(Comparator.comparingLong(each -> each.files().log().sizeBytes()));
      Iterator<Segment> unread = segments.iterator();
      while (unread.hasNext()) {
        new StateSegments(view, pass).read(unread);
      }
    }
  }

  /** Each file stays open while the later ones are compared with it. Stops at the first error. */
  private void read(Iterator<Segment> unread) {
    Segment segment = unread.next();
    try (ReadOnlyFile file = segment.files().log().open(view).orElse(null)) {
      if (file == null) {
        segment
            .copy()
            .note(Shown.path(segment.files().log().path()) + " at byte 0", RecordWalk.DISAPPEARED);
      } else {
        read(segment.copy(), file, segment.files().baseOffset());
      }
      if (unread.hasNext()) {
        read(unread);
      }
    } catch (IOException e) {
      segment.copy().fail(e);
    }
  }

  private void read(StateLogCopy copy, ReadOnlyFile file, long baseOffset) throws IOException {
    long position = 0;
    long offset = baseOffset;
    for (StateStretch known : decoded) {
      if (known.isRepeatedIn(file, position)) {
        copy.add(known, file.path());
        position = known.endPosition();
        offset = known.endOffset();
      }
    }
    if (position < file.sizeBytes()) {
      StateStretch rest = new StateStretch(pass, file, position, copy::note);
      new RecordWalk(view, rest).walk(file, baseOffset, position, offset);
      rest.rowsByProducer().values().forEach(PackedRows::finish);
      decoded.add(rest);
      copy.add(rest, file.path());
    }
  }
}
