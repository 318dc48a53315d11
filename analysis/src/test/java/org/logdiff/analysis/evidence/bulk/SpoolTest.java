package org.logdiff.analysis.evidence.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Public, because only public records can be stored. */
public final class SpoolTest {
  private final SplittableRandom random = new SplittableRandom(1);

  public record Lists(List<Long> one, List<Long> other) {
    Lists swapped() {
      return new Lists(other, one);
    }
  }

  private static final class CountingScratch implements Scratch {
    private final Scratch memory = new MemoryScratch();
    private long writtenBytes;

    @Override
    public long put(byte[] block) {
      writtenBytes += block.length;
      return memory.put(block);
    }

    @Override
    public byte[] get(long address) {
      return memory.get(address);
    }
  }

  @Test
  void listsPassThroughSeveralSpoolsAndAreWrittenOnce() {
    List<Lists> given = Stream.generate(() -> new Lists(numbers(), numbers())).limit(200).toList();
    CountingScratch first = new CountingScratch();
    CountingScratch later = new CountingScratch();
    List<Lists> stored = spooled(given, first);
    List<Lists> swapped = spooled(LazyList.map(stored, Lists::swapped), later);

    assertEquals(given.stream().map(Lists::swapped).toList(), swapped);
    assertEquals(given, spooled(LazyList.map(swapped, Lists::swapped), later));
    assertTrue(later.writtenBytes < first.writtenBytes / 2, later.writtenBytes + " bytes");
  }

  /** Of so few values that many equal those of the model. */
  private List<Long> numbers() {
    return random.longs(random.nextInt(400), 1000, 1003).boxed().toList();
  }

  private static List<Lists> spooled(List<Lists> all, Scratch scratch) {
    Spool<Lists> spool = new Spool<>(scratch, Lists.class, 3);
    all.forEach(spool);
    return spool.toList();
  }
}
