package org.logdiff.fuzz;

import static org.logdiff.fuzz.Laws.require;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexLookup;
import org.logdiff.format.index.TransactionIndex;

/** The input is read as each kind of index. A lookup never leads beyond what was asked for. */
public final class Indexes {
  private static final int ASKED = 100;

  private Indexes() {}

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    OffsetIndex.decode(input).value().ifPresent(Indexes::offsets);
    TimeIndex.decode(input).value().ifPresent(Indexes::times);
    TransactionIndex.decode(input);
    if (input.length >= TransactionIndex.ENTRY_SIZE_BYTES) {
      TransactionIndex.layout(input, 0);
    }
    Path file = Scratch.write("index", input);
    try (OffsetIndexLookup offsets = OffsetIndexLookup.open(EvidenceView.shared(), file);
        TimeIndexLookup times = TimeIndexLookup.open(EvidenceView.shared(), file)) {
      offsets.entries(0, ASKED);
      require(
          offsets.floor(ASKED).stream().allMatch(entry -> entry.relativeOffset() <= ASKED)
              && offsets.floorByPosition(ASKED).stream().allMatch(e -> e.position() <= ASKED)
              && times.lastBelow(ASKED).stream().allMatch(entry -> entry.timestamp() < ASKED),
          "a lookup does not lead too far");
      times.last();
    }
  }

  private static void offsets(OffsetIndex index) {
    for (int i = 0; i < index.entryCount(); i++) {
      index.layout(i);
      int offset = index.entry(i).relativeOffset();
      require(
          index.floor(offset).stream().allMatch(entry -> entry.relativeOffset() <= offset),
          "a floor does not lead too far");
    }
  }

  private static void times(TimeIndex index) {
    for (int i = 0; i < index.entries().size(); i++) {
      index.layout(i);
    }
  }
}
