package org.logdiff.analysis.advice.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.function.Function;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.Bytes;

/** Finds the number of a saved key by a name for that key. It is kept off the heap. */
public final class SavedIndex implements AutoCloseable {
  private final KeyIndex index;

  public SavedIndex(SavedKeys saved, Function<SavedKey, String> name) throws IOException {
    index = new KeyIndex(PagePool.unlimited(), saved.size());
    saved.forEach(key -> {
      if (!index.add(hash(name.apply(key)))) {
        throw new BadInput(saved.path(), key.number() + 1L, "an earlier line has the same key.");
      }
    });
  }

  /** For {@link #numberOf(String, Bytes)}. */
  public static SavedIndex byBytes(SavedKeys saved) throws IOException {
    return new SavedIndex(saved, key -> name(key.partitionName(), key.key()));
  }

  public static String name(String partition, Bytes key) {
    return partition + " " + new String(key.toArray(), ISO_8859_1);
  }

  public static KeyHash hash(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return KeyHash.of(bytes, 0, bytes.length);
  }

  /** -1 for a key that is not saved. */
  public int numberOf(String name) {
    return index.numberOf(hash(name));
  }

  public int numberOf(String partition, Bytes key) {
    return numberOf(name(partition, key));
  }

  @Override
  public void close() {
    index.close();
  }
}
