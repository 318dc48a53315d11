package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.bulk.LazyList;

/**
 * One producer id's entries from all copies of a partition, with one entry for each offset. Only a
 * few pages of them exist as objects, so a producer may have written millions. Serves several
 * threads.
 */
final class MergedEntries {
  private static final int PAGE_ENTRIES = 64;
  private static final int KEPT_PAGES = 4;

  private final List<Source> sources;
  private final long highWatermark;
  private final long commonEnd;
  private final long[] pageOffsets;
  private final int size;

  /** A page is immutable, so a race only builds it twice. */
  private final Page[] kept = new Page[KEPT_PAGES];

  /**
   * @param endOffset from where on the copy has diverged from the others
   */
  record Source(PackedEntries entries, long endOffset) {}

  private record Page(int number, List<CoordinatorEntry> entries) {}

  private record Cursor(Source source, PackedRows.Reader row) {
    long offset() {
      return row.key() < source.endOffset() ? row.key() : Long.MAX_VALUE;
    }
  }

  static List<CoordinatorEntry> of(List<Source> sources, long highWatermark, long commonEnd) {
    MergedEntries merged = new MergedEntries(sources, highWatermark, commonEnd);
    return LazyList.of(merged.size, merged::get);
  }

  private MergedEntries(List<Source> sources, long highWatermark, long commonEnd) {
    this.sources = sources;
    this.highWatermark = highWatermark;
    this.commonEnd = commonEnd;
    LongStream.Builder offsets = LongStream.builder();
    Cursor[] cursors = cursorsFrom(0);
    int count = 0;
    for (long offset = lowest(cursors); offset != Long.MAX_VALUE; offset = pass(cursors, offset)) {
      if (count++ % PAGE_ENTRIES == 0) {
        offsets.add(offset);
      }
    }
    pageOffsets = offsets.build().toArray();
    size = count;
  }

  private CoordinatorEntry get(int index) {
    int number = index / PAGE_ENTRIES;
    Page page = kept[number % KEPT_PAGES];
    if (page == null || page.number() != number) {
      page = page(number);
      kept[number % KEPT_PAGES] = page;
    }
    return page.entries().get(index % PAGE_ENTRIES);
  }

  private Page page(int number) {
    CoordinatorEntry[] entries =
        new CoordinatorEntry[Math.min(PAGE_ENTRIES, size - number * PAGE_ENTRIES)];
    long offset = pageOffsets[number];
    Cursor[] cursors = cursorsFrom(offset);
    for (int i = 0; i < entries.length; i++) {
      entries[i] = joined(cursors, offset);
      offset = pass(cursors, offset);
    }
    return new Page(number, List.of(entries));
  }

  /** If the copies differ although their lineages agree, the later leader epoch counts. */
  private CoordinatorEntry joined(Cursor[] cursors, long offset) {
    Cursor chosen = null;
    List<Sighting> sightings = new ArrayList<>(3);
    for (Cursor each : cursors) {
      if (each.offset() != offset) {
        continue;
      }
      if (chosen == null || replaces(each.row(), chosen.row())) {
        chosen = each;
        sightings.clear();
      }
      if (PackedEntries.haveSameState(each.row(), chosen.row())) {
        sightings.add(each.source().entries().sightingAt(each.row()));
      }
    }
    boolean isReplicated = offset < highWatermark || (sightings.size() > 1 && offset < commonEnd);
    return chosen.source().entries().entryAt(chosen.row(), isReplicated, sightings);
  }

  private static boolean replaces(PackedRows.Reader row, PackedRows.Reader other) {
    return PackedEntries.leaderEpochAt(row) > PackedEntries.leaderEpochAt(other)
        && !PackedEntries.haveSameState(row, other);
  }

  private Cursor[] cursorsFrom(long offset) {
    return sources.stream()
        .filter(each -> each.entries().rows().lastKey() >= offset)
        .map(each -> new Cursor(each, each.entries().rows().from(offset)))
        .toArray(Cursor[]::new);
  }

  /** Moves beyond an offset, and returns the next one. */
  private static long pass(Cursor[] cursors, long offset) {
    for (Cursor each : cursors) {
      if (each.offset() == offset) {
        each.row().next();
      }
    }
    return lowest(cursors);
  }

  private static long lowest(Cursor[] cursors) {
    long lowest = Long.MAX_VALUE;
    for (Cursor each : cursors) {
      lowest = Math.min(lowest, each.offset());
    }
    return lowest;
  }
}
