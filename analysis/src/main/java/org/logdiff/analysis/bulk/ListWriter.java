package org.logdiff.analysis.bulk;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Writes a list to scratch space in blocks. A short list stays on the heap, as its bytes. */
public final class ListWriter<T> {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int SHORT_BYTES = 2 << 10;

  private final Scratch scratch;
  private final BiConsumer<T, Block> encoder;
  private final Function<Block, T> decoder;
  private final List<List<T>> blocks = new ArrayList<>();
  private final Block open = new Block();
  private int count;

  public ListWriter(Scratch scratch, BiConsumer<T, Block> encoder, Function<Block, T> decoder) {
    this.scratch = scratch;
    this.encoder = encoder;
    this.decoder = decoder;
  }

  public void add(T element) {
    encoder.accept(element, open);
    count++;
    if (open.sizeBytes() >= BLOCK_BYTES) {
      flush();
    }
  }

  /** The elements that were added so far. */
  public List<T> toList() {
    flush();
    return LazyList.concat(blocks);
  }

  private void flush() {
    blocks.add(LazyList.of(count, new Stored<>(store(scratch, open.drain()), count, decoder)));
    count = 0;
  }

  private static Supplier<byte[]> store(Scratch scratch, byte[] bytes) {
    if (bytes.length <= SHORT_BYTES) {
      return () -> bytes;
    }
    long address = scratch.put(bytes);
    return () -> scratch.get(address);
  }

  /** One block, which stays decoded until the next garbage collection. */
  private static final class Stored<T> implements IntFunction<T> {
    private final Supplier<byte[]> bytes;
    private final int count;
    private final Function<Block, T> decoder;
    private volatile WeakReference<List<T>> decoded = new WeakReference<>(null);

    Stored(Supplier<byte[]> bytes, int count, Function<Block, T> decoder) {
      this.bytes = bytes;
      this.count = count;
      this.decoder = decoder;
    }

    @Override
    public T apply(int index) {
      List<T> elements = decoded.get();
      if (elements == null) {
        Block block = new Block(bytes.get());
        elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
          elements.add(decoder.apply(block));
        }
        decoded = new WeakReference<>(elements);
      }
      return elements.get(index);
    }
  }
}
