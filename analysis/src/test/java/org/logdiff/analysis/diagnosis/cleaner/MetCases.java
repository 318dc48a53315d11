package org.logdiff.analysis.diagnosis.cleaner;

import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.RecordCursor;

/** How often passes met each row of the cleaner's tables, and rewrote each kind of batch. */
final class MetCases implements PassListener {
  private final TreeMap<String, Integer> counts = new TreeMap<>();
  private TreeSet<Long> unmappedTombstones = new TreeSet<>();

  @Override
  public void record(RecordCursor record, RecordCase row, long latestOffset) {
    count("record " + row.letter());
    if (row.keeps() && !record.hasValue() && latestOffset < record.offset()) {
      unmappedTombstones.add(record.offset());
    }
  }

  /** The tombstones that were kept since the last call, although the offset map lacked them. */
  SortedSet<Long> takeUnmappedTombstones() {
    SortedSet<Long> taken = unmappedTombstones;
    unmappedTombstones = new TreeSet<>();
    return taken;
  }

  @Override
  public void batch(BatchDecision decision) {
    count("batch " + decision.row().letter());
    if (decision.fate() == BatchFate.EMPTIED) {
      count("emptied " + decision.keptFor().letter());
    }
    if (decision.fate() == BatchFate.REWRITTEN) {
      count(rewritten(decision.header().magic(), codec(decision)));
    }
  }

  private static Compression codec(BatchDecision decision) {
    return Compression.of(decision.header().compressionId()).orElseThrow();
  }

  private static String rewritten(int magic, Compression codec) {
    return "rewritten magic " + magic + " " + codec;
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  /** What was not met although a version's cleaner can meet it in a log without KRaft records. */
  Set<String> missing(CleanerProfile profile) {
    Set<String> expected = new TreeSet<>();
    for (BatchCase row : EnumSet.complementOf(EnumSet.of(BatchCase.D))) {
      expected.add("batch " + row.letter());
    }
    for (RecordCase row : RecordCase.values()) {
      expected.add("record " + row.letter());
    }
    for (KeptFor row : EnumSet.complementOf(EnumSet.of(KeptFor.NOTHING))) {
      if (row != KeptFor.LOG_END || profile != CleanerProfile.V3_9) {
        expected.add("emptied " + row.letter());
      }
    }
    for (Compression codec : Compression.values()) {
      for (int magic = codec == Compression.ZSTD ? 2 : 0; magic <= 2; magic++) {
        // An uncompressed message is one record: only a change of format rewrites it.
        if (magic == 2 || codec != Compression.NONE || profile.convertsLegacy()) {
          expected.add(rewritten(magic, codec));
        }
      }
    }
    expected.removeAll(counts.keySet());
    return expected;
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
