package org.logdiff.analysis.evidence.bulk;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** An unmodifiable list whose elements are made each time that they are read. */
public final class LazyList<T> extends AbstractList<T> {
  private final int size;
  private final IntFunction<T> elements;

  private LazyList(int size, IntFunction<T> elements) {
    this.size = size;
    this.elements = elements;
  }

  /**
   * @param elements always returns equal elements for one index
   */
  public static <T> List<T> of(int size, IntFunction<T> elements) {
    return size == 0 ? List.of() : new LazyList<>(size, elements);
  }

  /**
   * Elements that are read together, and then stay on the heap until the next garbage collection.
   */
  static <T> List<T> readTogether(int size, Supplier<List<T>> reader) {
    Supplier<List<T>> cached = new WeaklyKept<>(reader);
    return of(size, index -> cached.get().get(index));
  }

  /** As {@link List#copyOf}, but a lazy list is not loaded into the heap. */
  public static <T> List<T> copyOf(List<T> list) {
    return list instanceof LazyList ? list : List.copyOf(list);
  }

  public static <S, T> List<T> map(List<S> source, Function<S, T> change) {
    return of(source.size(), index -> change.apply(source.get(index)));
  }

  /** Reads the source once, and keeps one bit for each element. */
  public static <T> List<T> filter(List<T> source, Predicate<T> isKept) {
    BitSet kept = new BitSet();
    for (int i = 0; i < source.size(); i++) {
      kept.set(i, isKept.test(source.get(i)));
    }
    return select(source, kept);
  }

  /** The elements at some indexes. The caller must not change the indexes afterwards. */
  public static <T> List<T> select(List<T> source, BitSet indexes) {
    int size = indexes.cardinality();
    if (indexes.nextClearBit(0) == size) {
      return of(size, source::get);
    }
    int stride = 32;
    int[] starts = new int[size / stride + 1];
    for (int i = 0, at = indexes.nextSetBit(0); at >= 0; i++, at = indexes.nextSetBit(at + 1)) {
      if (i % stride == 0) {
        starts[i / stride] = at;
      }
    }
    return of(
        size,
        index -> {
          int at = starts[index / stride];
          for (int i = index % stride; i > 0; i--) {
            at = indexes.nextSetBit(at + 1);
          }
          return source.get(at);
        });
  }

  public static <T> List<T> concat(List<List<T>> lists) {
    List<List<T>> parts = lists.stream().filter(list -> !list.isEmpty()).toList();
    int[] starts = new int[parts.size() + 1];
    for (int i = 0; i < parts.size(); i++) {
      starts[i + 1] = Math.addExact(starts[i], parts.get(i).size());
    }
    return of(
        starts[parts.size()],
        index -> {
          int found = Arrays.binarySearch(starts, index);
          int part = found >= 0 ? found : -found - 2;
          return parts.get(part).get(index - starts[part]);
        });
  }

  /** What makes the elements. */
  IntFunction<T> elements() {
    return elements;
  }

  @Override
  public T get(int index) {
    return elements.apply(Objects.checkIndex(index, size));
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public List<T> subList(int from, int to) {
    Objects.checkFromToIndex(from, to, size);
    return of(to - from, index -> elements.apply(from + index));
  }
}
