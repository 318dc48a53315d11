package org.logdiff.analysis.evidence.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects similar records: a few on the heap, and all of them in scratch space once they are many.
 */
public final class Spool<T extends Record> implements Consumer<T> {
  private final Scratch scratch;
  private final Class<T> type;
  private final long mostOnHeap;
  private final List<T> onHeap = new ArrayList<>();
  private SimilarRecords<T> stored;
  private ListWriter<Long> addresses;

  public Spool(Scratch scratch, Class<T> type, long mostOnHeap) {
    this.scratch = scratch;
    this.type = type;
    this.mostOnHeap = mostOnHeap;
  }

  @Override
  public void accept(T record) {
    onHeap.add(record);
    if (stored == null && onHeap.size() > mostOnHeap) {
      stored = new SimilarRecords<>(scratch, type, record);
      addresses = new ListWriter<>(scratch, (address, out) -> out.putLong(address), Block::getLong);
    }
    if (stored != null) {
      onHeap.forEach(each -> addresses.add(stored.put(each)));
      onHeap.clear();
    }
  }

  /** The records that were added so far. */
  public List<T> toList() {
    return stored == null ? List.copyOf(onHeap) : LazyList.map(addresses.toList(), stored::get);
  }
}
