package org.logdiff.analysis.evidence.bulk;

import java.lang.ref.WeakReference;
import java.util.function.Supplier;

/** A value that is read again if a garbage collection has taken it. Serves several threads. */
final class WeaklyKept<T> implements Supplier<T> {
  private final Supplier<T> reader;
  private volatile WeakReference<T> kept;

  WeaklyKept(Supplier<T> reader) {
    this.reader = reader;
  }

  @Override
  public T get() {
    T value = kept == null ? null : kept.get();
    if (value == null) {
      value = reader.get();
      kept = new WeakReference<>(value);
    }
    return value;
  }
}
