package org.logdiff.analysis.evidence.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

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
    blocks.add(decoded(store(scratch, open.drain()), count, decoder));
    count = 0;
  }

  private static Supplier<byte[]> store(Scratch scratch, byte[] bytes) {
    if (bytes.length <= SHORT_BYTES) {
      return () -> bytes;
    }
    long address = scratch.put(bytes);
    return () -> scratch.get(address);
  }

  private static <T> List<T> decoded(
      Supplier<byte[]> bytes, int count, Function<Block, T> decoder) {
    return LazyList.readTogether(
        count,
        () -> {
          Block block = new Block(bytes.get());
          return IntStream.range(0, count).mapToObj(any -> decoder.apply(block)).toList();
        });
  }
}
