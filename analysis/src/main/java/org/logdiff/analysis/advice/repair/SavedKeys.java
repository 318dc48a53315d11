package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * The keys of one file of {@code --disputed-keys}. They may not fit on the heap, so each pass reads
 * them again.
 */
public interface SavedKeys {
  /** Takes the keys, one at a time. */
  interface Listener {
    void accept(SavedKey key) throws IOException;
  }

  Path path();

  int size();

  void forEach(Listener listener) throws IOException;

  /** The same keys, each passed through a function. */
  default SavedKeys map(UnaryOperator<SavedKey> change) {
    SavedKeys all = this;
    return new SavedKeys() {
      @Override
      public Path path() {
        return all.path();
      }

      @Override
      public int size() {
        return all.size();
      }

      @Override
      public void forEach(Listener listener) throws IOException {
        all.forEach(key -> listener.accept(change.apply(key)));
      }
    };
  }

  default void forEachOf(String topic, Listener listener) throws IOException {
    forEach(key -> {
      if (key.topic().equals(topic)) {
        listener.accept(key);
      }
    });
  }
}
