package org.logdiff.analysis.advice.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

class ScratchKeysTest {
  private final Random random = new Random(1);

  @Test
  void eachKeyComesBackAsItWasAndInItsOrder() throws IOException {
    List<SavedKey> keys = IntStream.range(0, 3000).mapToObj(this::key).toList();
    ScratchKeys parsed = new ScratchKeys(new MemoryScratch());
    keys.forEach(parsed::add);
    for (Set<String> topics : List.of(Set.of("t0"), Set.of("t1"), Set.of("t0", "t1"))) {
      List<SavedKey> read = new ArrayList<>();
      parsed.forEach(topics::contains, read::add);
      assertEquals(keys.stream().filter(key -> topics.contains(key.topic())).toList(), read);
    }
  }

  private SavedKey key(int number) {
    return new SavedKey(
        number,
        "t" + ((number / 700) % 2),
        random.nextInt(9),
        maybe("id").orElse(null),
        bytes(),
        "größe",
        Long.MAX_VALUE - number,
        List.of(version(), version()),
        random.nextBoolean() ? OptionalLong.of(random.nextInt(3) - 1L) : OptionalLong.empty(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private SavedKey.Version version() {
    return new SavedKey.Version(
        "replica",
        random.nextInt(4) - 1,
        random.nextBoolean(),
        random.nextLong(),
        random.nextLong(),
        maybe(bytes()),
        "value",
        maybe(List.of(new RecordHeader(bytes(), maybe(bytes())))),
        maybe(random.nextBoolean()));
  }

  private Bytes bytes() {
    byte[] bytes = new byte[random.nextInt(4)];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  private <T> Optional<T> maybe(T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }
}
